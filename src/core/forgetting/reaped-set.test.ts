import { describe, expect, test } from 'vitest';
import { limits } from '../limits.ts';
import { Outbox } from '../step/outbox.ts';
import { ReapedSet } from './reaped-set.ts';

test('[SYNC-4] a reaped write counts as stored only when the disk has its record', () => {
  const reaped = new ReapedSet(new Outbox('self'), limits);
  const sighting = ['writer', 0, [1, 2]] as const;
  reaped.add(reaped.lacking('cart', [sighting], 0));
  const write = reaped.save(false) ?? 0;
  expect(reaped.storedOf('cart', [sighting])).toEqual([]);
  reaped.ended(write, true);
  expect(reaped.storedOf('cart', [sighting])).toEqual([sighting]);
});

test('[REAP-13] a deletion covers a redated record, even if the returning node has moved its own dates', () => {
  const reaped = new ReapedSet(new Outbox('self'), { reapedMax: 16 * 4, writersMax: 3 });
  const keys = Array.from({ length: 500 }, (_, at) => `other${at}`);
  reaped.add(keys.flatMap((key) => reaped.lacking(key, [['writer', 500, [1, 1]]], 0)));
  const stateAt = (at: number) => ({ seen: [['stale', at, [1, 1]]], live: [{ dot: ['stale', 1] }] }) as const;
  const deleted = { seen: [1000, 2000, 3000].map((date) => [`w${date}`, date, [1, 1]] as const), live: [] };
  for (const key of ['cart', 'list']) reaped.add(reaped.lackingDeletion(key, deleted, 2500));
  reaped.add(reaped.lacking('cart', stateAt(100).seen, 2500, 'overwritten'));
  reaped.add(reaped.lacking('list', stateAt(3100).seen, 2500, 'overwritten'));
  const returned = stateAt(4000);
  expect(reaped.applyTo('cart', returned, returned.live, 4000).live).toEqual([]);
  // This value was written after the delete.
  expect(reaped.applyTo('list', returned, returned.live, 4000)).toBe(returned);
});

test.each([
  ['goes if the deleted entry may have forgotten its writer', 100, 0],
  ['stays if the deleted entry would still have its writer, so that the delete has not seen it', 1100, 1],
])('[REAP-10] an overwritten last value %s', (_, at, left) => {
  const reaped = new ReapedSet(new Outbox('self'), { ...limits, writersMax: 3 });
  const stale = { seen: [['stale', at, [1, 1]]], live: [{ dot: ['stale', 1] }] } as const;
  const deleted = { seen: [1000, 1200, 1400].map((date) => [`w${date}`, date, [1, 1]] as const), live: [] };
  reaped.add([...reaped.lacking('cart', stale.seen, 0, 'overwritten'), ...reaped.lackingDeletion('cart', deleted, 0)]);
  expect(reaped.applyTo('cart', stale, stale.live, 2000).live).toHaveLength(left);
});

describe('[REAP-10] the record of a deletion', () => {
  const deletedAt = (last: number) => ({
    seen: [1000, 1200, last].map((date, at) => [`w${at}`, date, [1, 1]] as const),
    live: [],
  });
  const setWith = (last: number): ReapedSet => {
    const reaped = new ReapedSet(new Outbox('self'), { ...limits, writersMax: 3 });
    reaped.add(reaped.lackingDeletion('cart', deletedAt(last), 0));
    return reaped;
  };

  test('ages from the delete, however early its writers are', () => {
    expect(setWith(9000).oldestFirst).toEqual([[expect.any(String), 9000, [1, 940]]]);
  });

  test('takes a later date of the delete only once its own has expired', () => {
    const reaped = setWith(1400);
    expect(reaped.lackingDeletion('cart', deletedAt(9000), 1400)).toEqual([]);
    reaped.add(reaped.lackingDeletion('cart', deletedAt(9000), 1401));
    expect(reaped.oldestFirst).toEqual([[expect.any(String), 9000, [1, 940]]]);
    expect(reaped.lackingDeletion('cart', deletedAt(9000), 20_000)).toEqual([]);
  });
});
