import { expect, test } from 'vitest';
import { afterVisit } from './ownership.ts';

test('a room without an owner goes to the first visitor whose quota has a place', () => {
  const record = { app: '', room: 'kitchen', usedAt: 0, keys: 1 };
  const kept = { roomsOf: () => 1 };
  expect(afterVisit(record, { owner: 'ben', quota: { rooms: 1 } }, kept)).toBeUndefined();
  expect(afterVisit(record, { owner: 'ada', quota: { rooms: 2 } }, kept)).toEqual({ ...record, owner: 'ada' });
  expect(afterVisit({ ...record, owner: 'ada' }, { owner: 'ben' }, kept)).toBeUndefined();
});
