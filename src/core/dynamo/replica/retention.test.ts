import { describe, expect, test } from 'vitest';
import { ReapedSet } from '../../forgetting/reaped-set.ts';
import { limits } from '../../limits.ts';
import { Outbox } from '../../step/outbox.ts';
import { latestDate, type Seen } from '../version/seen.ts';
import { nothing } from '../version/state.ts';
import { Retention } from './retention.ts';

const [writersMax, now] = [3, 900_000];

const corrections: Record<string, (retention: Retention, seen: Seen) => Seen> = {
  'has expired': (retention, seen) => {
    retention.oldest = 300_000;
    return retention.redated('cart', nothing, { seen, live: [] }, false, now);
  },
  'comes from a peer whose time is behind': (retention, seen) =>
    retention.redated('cart', nothing, { seen, live: [] }, true, now),
  'arrives just before the time jumps': (retention, seen) => {
    retention.merged([], seen);
    return retention.dated({ seen, live: [] }, now, { from: 500, by: 0 });
  },
};

describe.each([
  ['one version', [1000, 1200, 1400]],
  ['many siblings', [1400, 1400, 1400]],
])('an old deletion of %s', (_, dates) => {
  test.each(Object.entries(corrections))('[REAP-10] that %s lasts, but covers no later write', (_, correct) => {
    const reaped = new ReapedSet(new Outbox('self'), { ...limits, writersMax });
    const retention = new Retention(reaped, writersMax);
    const seen = correct(
      retention,
      dates.map((date, at) => [`writer${at}`, date, [1, 1]]),
    );
    expect(latestDate(seen)).toBe(now);
    reaped.add(retention.recordsOf('cart', { seen, live: [] }, seen));

    const leftOf = (writer: string, date: number): number => {
      const stale = { seen: [[writer, date, [1, 1]]], live: [{ dot: [writer, 1] }] } as const;
      reaped.add(reaped.lacking('cart', stale.seen, 0, 'overwritten'));
      return reaped.applyTo('cart', stale, stale.live, now).live.length;
    };
    expect([leftOf('earlier', 100), leftOf('later', 5000)]).toEqual([0, 1]);
  });
});
