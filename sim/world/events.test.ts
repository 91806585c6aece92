import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { EventHeap } from './events.ts';

fc.configureGlobal({ seed: 20_071_014 });

test('events run in the order of time, then in the order of scheduling', async () => {
  await fc.assert(
    fc.property(fc.array(fc.nat({ max: 20 }), { maxLength: 200 }), (times) => {
      const heap = new EventHeap();
      const ran: [number, number][] = [];
      for (const [index, time] of times.entries()) heap.at(time, () => ran.push([time, index]));
      while (heap.runNext());
      expect(ran).toEqual([...times.entries()].map(([index, time]) => [time, index]).sort(byTimeThenIndex));
    }),
  );
});

const byTimeThenIndex = ([a = 0, i = 0]: number[], [b = 0, j = 0]: number[]): number => a - b || i - j;

test('an event for the past runs now, after those that were due already', () => {
  const heap = new EventHeap();
  const ran: string[] = [];
  heap.at(10, () => {
    ran.push('first');
    heap.at(3, () => ran.push(`late at ${heap.now}`));
  });
  heap.at(10, () => ran.push('second'));
  while (heap.runNext());
  expect(ran).toEqual(['first', 'second', 'late at 10']);
});
