import { expect, test } from 'vitest';
import type { TraceEvent } from '../../src/index.ts';
import { traceOfComparison } from '../fixtures/fixture-trace.ts';
import { type SeenComparison, withEvent } from './comparison.ts';

const told = (events: readonly TraceEvent[]) => events.reduce<readonly SeenComparison[]>(withEvent, []);
const found = traceOfComparison('a', 'b', {
  compared: [1, 7, 9],
  partition: 7,
  branch: 3,
  keys: { 50: 'tea', 51: 'milk' },
});
const equal = traceOfComparison('a', 'b', { compared: [1, 7, 9] });

test('[AE-1] a comparison goes from all partitions, by the branches and leaves that differ, to the keys that are sent', () => {
  expect(told(found)).toEqual([
    {
      begunBy: 'a',
      peer: 'b',
      at: expect.any(Number),
      compared: 3,
      differing: [{ partition: 7, branches: [3], leaves: [50, 51] }],
      sent: [
        { key: 'tea', from: 'a', to: 'b' },
        { key: 'milk', from: 'a', to: 'b' },
      ],
      copies: 2,
    },
  ]);
});

test('all comparisons with a difference are kept, and the last one without', () => {
  const all = told([...equal, ...found, ...equal, ...equal]);
  expect(all.map(({ differing }) => differing.length)).toEqual([1, 0]);
});

test('of thousands of copies, the first ones and the number are kept', () => {
  const [copy] = found.slice(-1);
  if (!copy) throw new Error('a copy is sent');
  const [comparison] = told([...found, ...Array.from({ length: 5000 }, () => copy)]);
  expect([comparison?.sent.length, comparison?.copies]).toEqual([100, 5002]);
});

test('two nodes that compare with each other at once have two comparisons', () => {
  const others = traceOfComparison('b', 'a', { compared: [1, 7] });
  const [asked, ...rest] = found;
  if (!asked) throw new Error('a comparison begins');
  expect(told([asked, ...others, ...rest]).map(({ begunBy, differing }) => [begunBy, differing.length])).toEqual([
    ['a', 1],
    ['b', 0],
  ]);
});

test('a copy that leaves after the next comparison has begun belongs to the one that found it', () => {
  const all = told([...found.slice(0, -1), ...equal.slice(0, 1), ...found.slice(-1)]);
  expect(all.map(({ copies }) => copies)).toEqual([2, 0]);
});
