import { describe, expect, test } from 'vitest';
import { halve, isCutCommand, type SplitCommand, secondsLeft, sideOf } from './network-partition.ts';
import { newestOf } from './room-commands.ts';

const command = (change: Partial<SplitCommand> = {}): SplitCommand => ({
  type: 'split',
  id: 'x',
  halves: [['a'], ['b']],
  seconds: 10,
  at: 1000,
  ...change,
});

describe('halves', () => {
  test('are the same in every tab, in whatever order it knows the nodes', () => {
    expect(halve(['d', 'a', 'c', 'b'], [])).toEqual([
      ['a', 'b'],
      ['c', 'd'],
    ]);
    expect(halve(['b', 'c', 'd', 'a'], [])).toEqual(halve(['a', 'b', 'c', 'd'], []));
  });

  test('differ by at most one node, also in nodes with data, and contain all nodes', () => {
    for (let count = 2; count < 12; count++) {
      const all = Array.from({ length: count }, (_, index) => `n${index}`);
      for (let keeping = 1; keeping <= count; keeping++) {
        const keepers = all.slice(-keeping);
        const halves = halve(keepers, all);
        const [first, second] = halves.map((half) => half.length);
        expect(Math.abs((first ?? 0) - (second ?? 0))).toBeLessThanOrEqual(1);
        const [kept, others] = halves.map((half) => half.filter((node) => keepers.includes(node)).length);
        expect(Math.abs((kept ?? 0) - (others ?? 0))).toBeLessThanOrEqual(1);
        expect(halves.flat().toSorted()).toEqual(all.toSorted());
      }
    }
  });

  test('include nodes that join later, more of them on the larger side', () => {
    const halves = [['first'], ['b', 'c', 'd', 'e']] as const;
    expect([sideOf(halves, 'first'), sideOf(halves, 'd')]).toEqual([0, 1]);
    const late = Array.from({ length: 1000 }, (_, at) => sideOf(halves, `late${at.toString(36).padStart(8, 'a')}`));
    const there = late.filter((side) => side === 0).length;
    expect(there).toBeGreaterThan(150);
    expect(there).toBeLessThan(250);
  });
});

describe('the command', () => {
  test('if two were given apart, the later one counts everywhere; a heal command ends a split', () => {
    const early = command({ id: 'e' });
    const late = { type: 'heal', id: 'l', at: 2000 };
    expect(newestOf([early, late], isCutCommand)).toBe(late);
    expect(newestOf([late, early], isCutCommand)).toBe(late);
  });

  test('has less and less time left, and never more than its own, whatever the clocks say', () => {
    expect([0, 1000, 7000, 12_000].map((now) => secondsLeft(command(), now))).toEqual([10, 10, 4, -1]);
  });

  test.each([
    null,
    'split',
    {},
    { type: 'heal', id: 'h' },
    { ...command(), halves: [['a']] },
    { ...command(), halves: [['a'], [1]] },
    { ...command(), halves: [[], []] },
    { ...command(), seconds: -1 },
  ])('ignores any other value under its key: %j', (value) => {
    expect(newestOf([value], isCutCommand)).toBeUndefined();
  });
});
