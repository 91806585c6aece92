import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import type { Input } from '../core/ready.ts';
import { Deadlines } from './deadlines.ts';
import { InputQueue } from './input-queue.ts';
import { timerClock } from './timer-clock.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

/** The turns of a node that wants to be called again a second after each step. */
async function begun() {
  const deadlines = new Deadlines(timerClock());
  const steps: string[] = [];
  const step = ({ type }: { type: string }): number => {
    steps.push(type);
    return deadlines.now() + 1000;
  };
  const turns = new InputQueue(deadlines, { step, turnEnded: () => undefined, failed: () => undefined });
  turns.begin();
  turns.feed({ type: 'hidden', hidden: false });
  await vi.advanceTimersByTimeAsync(0);
  steps.length = 0;
  return { turns, steps };
}

test('[REQ-1] a node is woken in time even after so many inputs that they took several turns', async () => {
  const { turns, steps } = await begun();
  for (let at = 0; at < 1001; at++) turns.feed({ type: 'hidden', hidden: false });
  await Promise.resolve();
  expect(steps).toHaveLength(1000);
  // This begins the next turn at once, so the planned one has nothing left to do.
  turns.feed({ type: 'hidden', hidden: false });
  await vi.advanceTimersByTimeAsync(900);
  expect(steps).toHaveLength(1002);
  await vi.advanceTimersByTimeAsync(200);
  expect(steps.at(-1)).toBe('wake');
});

test('[REQ-1] a node is woken in time after a pause without inputs', async () => {
  const { turns, steps } = await begun();
  turns.pause();
  await vi.advanceTimersByTimeAsync(500);
  turns.resume();
  await vi.advanceTimersByTimeAsync(600);
  expect(steps).toEqual(['wake']);
});

test('[ROUND-1] a get or put is followed only if the same turn takes another one next', async () => {
  const followed: boolean[] = [];
  const step = (input: Input): number => {
    if (input.type === 'request') followed.push(input.isFollowed === true);
    return Number.POSITIVE_INFINITY;
  };
  const turns = new InputQueue(new Deadlines(timerClock()), {
    step,
    turnEnded: () => undefined,
    failed: () => undefined,
  });
  turns.begin();
  const get = { kind: 'get', key: 'k', r: 0, session: { seen: [], live: [] } } as const;
  for (let id = 0; id < 1004; id++) turns.feed({ type: 'request', id, request: id === 2 ? { kind: 'leave' } : get });
  await vi.advanceTimersByTimeAsync(10);
  expect([...followed.keys()].filter((id) => !followed[id])).toEqual([1, 2, 999, 1003]);
});
