import { expect, test } from 'vitest';
import { ConcurrencyLimit, firstLimit, leastLimit, mostLimit } from './concurrency-limit.ts';

/** A ring that completes `perSecond` requests a second, however many are under way. Each takes at least `leastMs`. */
function ring(perSecond: number, leastMs: number) {
  const limit = new ConcurrencyLimit();
  const underWay: number[] = [];
  let now = 0;
  let longest = 0;
  /** Runs for this many ms, while `wait` requests wait for room. */
  const run = (ms: number, wait: number): number => {
    longest = 0;
    let left = wait;
    for (const end = now + ms; now < end; now += 1000 / perSecond) {
      for (; underWay.length < limit.value && left > 0; left--) underWay.push(now);
      const [begunAt] = underWay;
      if (begunAt === undefined || now - begunAt < leastMs) continue;
      underWay.shift();
      longest = Math.max(longest, now - begunAt);
      limit.answered(begunAt, now, left > 0);
    }
    return longest;
  };
  return { limit, run };
}

test('[OVR-1] a quick ring soon gets the highest limit', () => {
  const { limit, run } = ring(10_000, 20);
  expect(limit.value).toBe(firstLimit);
  run(1000, 1e6);
  expect(limit.value).toBe(mostLimit);
});

test('[OVR-2] a slow ring gets only as many requests as it answers in time', () => {
  const { limit, run } = ring(100, 20);
  run(10_000, 1e6);
  expect(run(10_000, 1e6)).toBeLessThan(1500);
  expect(limit.value).toBeLessThan(firstLimit);
  const slower = ring(10, 20);
  slower.run(60_000, 1e6);
  expect(slower.limit.value).toBe(leastLimit);
});

test('[OVR-1] the limit does not grow while nothing waits', () => {
  const { limit, run } = ring(1000, 5);
  run(10_000, 0);
  run(10_000, 50);
  expect(limit.value).toBe(firstLimit);
});

test('[OVR-1] a change is judged by requests that began after it', () => {
  const limit = new ConcurrencyLimit();
  for (let at = 0; at < 10; at++) limit.answered(0, 1000, true);
  const cut = limit.value;
  expect(cut).toBeLessThan(firstLimit);
  for (let at = 0; at < 100; at++) limit.answered(999, 2500, true);
  expect(limit.value).toBe(cut);
  for (let at = 0; at < 10; at++) limit.answered(1000, 2500, true);
  expect(limit.value).toBeLessThan(cut);
});

test('[OVR-1] a ring that has become far too slow gets a large step back', () => {
  const limit = new ConcurrencyLimit();
  for (let at = 0; limit.value < mostLimit; at++) limit.answered(at, at, true);
  for (let at = 0; at < 10; at++) limit.answered(2000, 2010, true);
  for (let at = 0; at < 10; at++) limit.answered(2000, 6000, true);
  expect(limit.value).toBe(mostLimit / 8);
});

test('[OVR-1] the limit grows for a caller that waits only until the first of many answers, as putMany does', () => {
  const limit = new ConcurrencyLimit();
  for (let at = 0; at < 10; at++) limit.answered(0, 10, at === 0);
  expect(limit.value).toBeGreaterThan(firstLimit);
});
