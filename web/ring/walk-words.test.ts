import { expect, test } from 'vitest';
import type { Placement } from '../../src/index.ts';
import { oncePerNode, rulesOf, stopText } from './walk-words.ts';

const walk: Placement['walk'] = [
  { node: 'a', role: 'primary' },
  { node: 'b', role: 'skipped', reason: 'same zone as stop 1' },
  { node: 'c', role: 'skipped', reason: 'on probation' },
  { node: 'd', role: 'primary' },
  { node: 'e', role: 'fallback' },
  { node: 'f', role: 'fallback' },
];

test('[RING-3] each stop of a walk names the tab, and why it keeps the key or does not', () => {
  const names = (id: string) => ({ id, name: id.toUpperCase(), initials: '', code: id, label: id, slot: 0 });
  const isThere = (node: string) => !['d', 'e'].includes(node);
  expect(walk.map((_, at) => stopText({ walk }, at + 1, names, isThere, 600_000))).toEqual([
    'A is owner 1 of 2',
    'B is skipped for now: same browser as copy 1',
    'C is skipped for now: joined less than 10 min ago',
    'D is owner 2 of 2, but away',
    'E cannot stand in: it is away, too',
    'F stands in for an owner that is away',
  ]);
});

test('[RING-3] the rules of a walk are those by which it has skipped tabs before the last owner', () => {
  expect(rulesOf(walk, 600_000)).toBe('other browsers first, tabs younger than 10 min last');
  expect(rulesOf(walk.toSpliced(1, 1), 60_000)).toBe('tabs younger than 1 min last');
  expect(rulesOf(walk.toSpliced(2, 1), 600_000)).toBe('other browsers first');
  expect(rulesOf([...walk.slice(3), ...walk.slice(1, 3)], 600_000)).toBeUndefined();
});

test('a node that the walk skips and takes later is listed once, with the stop that takes it', () => {
  const stops: Placement['walk'] = [
    { node: 'a', role: 'primary' },
    { node: 'kept', role: 'skipped' },
    { node: 'b', role: 'skipped', reason: 'first' },
    { node: 'b', role: 'skipped', reason: 'again' },
    { node: 'kept', role: 'primary' },
  ];
  expect(oncePerNode(stops)).toEqual([stops[0], stops[2], stops[4]]);
});
