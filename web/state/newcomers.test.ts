import { expect, test } from 'vitest';
import { FixtureStore } from '../fixtures/fixture-store.ts';
import { Newcomers } from './newcomers.ts';
import { roomModel } from './room-model.ts';

const viewOf = (size: number, isNew = false) =>
  new FixtureStore({ members: Array.from({ length: size }, () => ({ status: 'up' })), isNew }).view();

test('a new tab is news to itself, and a reloaded one or a founder is not', () => {
  expect(new Newcomers().note(viewOf(3, true), 0)).toBe('fixtureaaaaa');
  expect(new Newcomers().note(viewOf(3), 0)).toBeUndefined();
  expect(new Newcomers().note(viewOf(1, true), 0)).toBeUndefined();
});

test('a member that joins is news for some seconds', () => {
  const newcomers = new Newcomers();
  newcomers.note(viewOf(2), 0);
  expect([1000, 5000, 10_000].map((now) => newcomers.note(viewOf(3), now))).toEqual([
    'fixtureccccc',
    'fixtureccccc',
    undefined,
  ]);
});

test('if two rings meet, no member is the newcomer', () => {
  const newcomers = new Newcomers();
  newcomers.note(viewOf(1, true), 0);
  expect(newcomers.note(viewOf(4, true), 1000)).toBeUndefined();
});

test('a new tab is told the part of the keys that it stores, whatever the size of the ring', () => {
  const shares = [2, 3, 4, 12].map((size) => roomModel(viewOf(size), { newcomer: 'fixturebbbbb' }).newcomer?.share);
  expect(shares).toEqual([1, 1, 3 / 4, 3 / 12].map((share) => expect.closeTo(share, 1)));
});
