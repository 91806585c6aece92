import { expect, test } from 'vitest';
import { addWinsMap } from '../../src/index.ts';
import { nameNodes } from '../words/animals.ts';
import { addersOf } from './added-by.ts';
import { addedBy } from './merge-words.ts';

const { add, emptyMap, remove } = addWinsMap;

test('an item is added by the tabs whose additions are left, not by those that took some away', () => {
  const both = add(add(emptyMap(), 'honey', 2, 'one.x#1'), 'honey', 1, 'two.y#1');
  expect(addersOf(add(both, 'honey', -1, 'three.z#1')).get('honey')).toEqual(['one', 'two']);
  expect(addersOf(add(remove(both, 'honey'), 'honey', 1, 'three.z#1')).get('honey')).toEqual(['three']);
});

test('a line names all tabs that have added it, or none', () => {
  const names = nameNodes(['you', 'other', 'helper'], { typed: new Map(), simulated: ['helper'], kept: [] });
  expect(addedBy(['helper', 'you'].map(names))).toBe(`added by Helper 1 and ${names('you').name}`);
  expect(addedBy(['other', 'you'].map(names))).toBeUndefined();
});
