import { expect, test } from 'vitest';
import type { Send } from '../ready.ts';
import { WaitingSends } from './waiting-sends.ts';

const send = (to: string, after?: number): Send => {
  const message = { type: 'ping', seq: 1 } as const;
  return after === undefined ? { to, message } : { to, message, after };
};
const writes = (id: number) => ({ id, writes: [], strict: true });
const receivers = (sends: readonly Send[]) => sends.map(({ to }) => to);

test('[STO-1] messages that wait for a write leave when it is complete', () => {
  const waiting = new WaitingSends();
  expect(receivers(waiting.take({ writes: writes(1), sends: [send('a'), send('b', 1)] }))).toEqual(['a']);
  expect(waiting.take({ writes: undefined, sends: [send('c', 1)] })).toEqual([]);
  expect([waiting.writes(), waiting.size]).toEqual([[1], 2]);
  expect(receivers(waiting.release(1, true))).toEqual(['b', 'c']);
  expect(waiting.release(1, true)).toEqual([]);
});

test('[STO-2] messages that wait for a failed write never leave', () => {
  const waiting = new WaitingSends();
  waiting.take({ writes: writes(1), sends: [send('a', 1)] });
  expect(waiting.release(1, false)).toEqual([]);
  expect(waiting.take({ writes: undefined, sends: [send('b', 1)] })).toEqual([]);
  expect([waiting.isUnderWay(1), waiting.size]).toEqual([false, 0]);
});
