import { expect, test } from 'vitest';
import type { RoomModel } from '../state/room-model.ts';
import { sentences } from './moments.ts';

test.each(['empty', 'together', 'synced'] as const)('a student is not told to cut the network: %s', (moment) => {
  const said = (mayCut: boolean) => sentences[moment]({} as RoomModel, { mayCut, ring: '', lessons: '' });
  expect(said(true)).toMatch(/\bcut\b/);
  expect(said(false)).not.toMatch(/\bcut\b/);
});
