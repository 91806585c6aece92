import { expect, test } from 'vitest';
import { RoundTrip } from './round-trip.ts';

/** Pings a peer that usually answers in 10 ms. Its messages arrive at these times, and the last one is the pong. */
function isSample(trip: RoundTrip, sentAt: number, arrivals: readonly number[]): boolean {
  trip.ms ??= 10;
  let lastAt = sentAt;
  for (const now of arrivals) {
    trip.heard(lastAt, now, [{ sentAt }]);
    lastAt = now;
  }
  return trip.ponged(sentAt, lastAt);
}

test('[MEM-36] the pong after a pause is no sample, also if the peer halts again in its backlog', () => {
  expect(isSample(new RoundTrip(), 1000, [4000])).toBe(false);
  expect(isSample(new RoundTrip(), 1000, [4000, 4010, 4600])).toBe(false);
});

test('[MEM-36] the late pong of a congested link is a sample', () => {
  const everyTenth = Array.from({ length: 30 }, (_, at) => 1100 + 100 * at);
  expect(isSample(new RoundTrip(), 1000, everyTenth)).toBe(true);
});

test('[MEM-36] if the next pong is late too, the link has become slow', () => {
  const trip = new RoundTrip();
  expect([isSample(trip, 1000, [1400]), isSample(trip, 1400, [1800])]).toEqual([false, true]);
});
