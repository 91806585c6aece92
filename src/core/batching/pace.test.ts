import { expect, test } from 'vitest';
import { COMMIT_MS, Pace, ROUND_TRIP_WAIT_MS } from './pace.ts';

/** That of a saturated machine with four peers. */
const PAUSE_MS = 60;

/** Returns the pause after each of these commits. */
function pausesAfter(commits: readonly (number | undefined)[], pace = new Pace()): number[] {
  return commits.map((ms, at) => {
    pace.roundEnded(at * 100, ms, 4);
    return pace.nextAt - at * 100;
  });
}

test.each([
  [1, 1],
  [5, PAUSE_MS / 4],
  [10, PAUSE_MS],
  [100, 100],
  [5000, COMMIT_MS],
  [undefined, PAUSE_MS],
])('[ROUND-5] a commit of %d ms is followed by a pause of %d ms', (commit, pause) => {
  expect(pausesAfter([commit])).toEqual([pause]);
});

test('[ROUND-5] one quick commit does not end the pauses of a saturated machine, and many do', () => {
  const pauses = pausesAfter([40, ...Array.from({ length: 50 }, () => 1)]);
  expect([pauses[1], pauses.at(-1)]).toEqual([PAUSE_MS, 1]);
});

test.each([
  [1, 12],
  [6, 4],
  [5000, 2],
])('[OVR-6] beside commits of %d ms, a background job takes %d of 12 turns, and all after the load', (ms, taken) => {
  const pace = new Pace();
  pausesAfter([ms], pace);
  const turnsAt = (now: number) => Array.from({ length: 12 }, () => pace.takesTurn('job', now)).filter(Boolean).length;
  expect([turnsAt(0), turnsAt(5000)]).toEqual([taken, 12]);
});

test('[ROUND-6] the patience for owners follows the slowest recent answer', () => {
  const pace = new Pace();
  pace.answered(100, 0);
  const usual = pace.patienceMs(100);
  pace.answered(1000, 0);
  expect([usual, pace.patienceMs(1000), pace.patienceMs(10_000)]).toEqual([
    ROUND_TRIP_WAIT_MS,
    2000,
    ROUND_TRIP_WAIT_MS,
  ]);
});

test.each([
  [1, 1],
  [20, PAUSE_MS],
])('[ROUND-5] with quick commits and %d calls in 100 ms, the pause is %d ms', (calls, pause) => {
  const pace = new Pace();
  for (let now = 0; now <= 5000; now += 100) pace.roundEnded(now, 1, 4, calls);
  expect(pace.nextAt - 5000).toBe(pause);
});
