import { expect, test } from 'vitest';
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
