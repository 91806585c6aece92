import { expect, test } from 'vitest';
import { createSecret } from '../room/secret/keys.ts';
import { derivedOf, nameAtServer } from './same-room.ts';

test('[KEEP-7] the stored name of a room counts only with the secret that it was derived from', () => {
  const record = { app: '', room: 'kitchen', secret: createSecret(), usedAt: 0, keys: 0 };
  const derived = derivedOf(record);
  expect(derivedOf({ ...record, derived })).toBe(derived);
  expect(derivedOf({ ...record, derived: { ...derived, name: 'damaged' } })).toEqual(derived);
  const next = { ...record, derived, secret: createSecret() };
  expect(derivedOf(next).name).toBe(nameAtServer(next));
});
