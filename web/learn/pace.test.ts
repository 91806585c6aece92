import { expect, test } from 'vitest';
import { busySpans, timeAt, watchMs } from './pace.ts';

const message = (at: number, arrivedAt: number | undefined) => ({
  from: 'Ant',
  to: 'Bee',
  type: 'store' as const,
  at,
  arrivedAt,
});
const spansOf = (from: number, at: number, ...messages: ReturnType<typeof message>[]) =>
  busySpans({ messages, from, at });

test('a step plays only the time in which messages are under way', () => {
  const spans = spansOf(0, 5000, message(4000, 4005), message(0, 5), message(3, 8), message(7, 9));
  expect(spans).toEqual([
    { from: 0, to: 9 },
    { from: 4000, to: 4005 },
  ]);
  expect([0, 0.5, 0.9, 1].map((part) => timeAt(spans, part))).toEqual([0, 7, expect.closeTo(4003.6), 4005]);
});

test('of a message that began earlier or ends later, a step plays its own part', () => {
  expect(spansOf(10, 20, message(8, 13), message(18, 300))).toEqual([
    { from: 10, to: 13 },
    { from: 18, to: 20 },
  ]);
});

test('a lost message plays for a moment, a slow one not for ever, and an empty step not at all', () => {
  expect(spansOf(0, 100, message(0, undefined))).toEqual([{ from: 0, to: 8 }]);
  expect(watchMs(spansOf(0, 1000, message(0, 900)))).toBe(3500);
  expect(watchMs(spansOf(0, 1000))).toBe(0);
});
