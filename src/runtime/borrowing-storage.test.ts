import { expect, test, vi } from 'vitest';
import type { Dot } from '../core/ids.ts';
import type { Entry, WriteBatch } from '../core/storage.ts';
import { BorrowingStorage, type FindValue } from './borrowing-storage.ts';

const dot: Dot = ['writer', 1];
const bytes = Uint8Array.of(1, 2, 3);
const owed: Entry = { seen: [], live: [{ dot, size: 3, time: 0 }], hintFor: [] };

const batchOf = (key: string, entry: Entry | undefined, value?: Uint8Array): WriteBatch => ({
  id: 1,
  strict: true,
  writes: [{ kind: 'key', key, entry, values: value ? [[dot, value]] : [], drop: [] }],
});

async function borrowed(find: FindValue) {
  const write = vi.fn(async (_: WriteBatch) => undefined);
  const own = { write, open: vi.fn(), read: vi.fn(), readPrefix: vi.fn(), close: vi.fn(), destroy: vi.fn() };
  const storage = new BorrowingStorage(own, find);
  await storage.write(batchOf('chunk', { ...owed, heldOnly: true }, new Uint8Array()));
  return { storage, written: () => write.mock.calls.flatMap(([{ writes }]) => writes) };
}

test('[ID-13] a borrowed chunk that the node comes to owe is stored with its bytes, before later writes', async () => {
  const { storage, written } = await borrowed(async () => bytes);
  await Promise.all([storage.write(batchOf('chunk', owed)), storage.write(batchOf('other', undefined))]);
  expect(written()).toMatchObject([{ key: 'chunk', values: [[dot, bytes]] }, { key: 'other' }]);
});

test('[ID-13] a chunk that its lender no longer has counts as lost, and the database never names it', async () => {
  const { storage, written } = await borrowed(async () => undefined);
  await storage.write(batchOf('chunk', owed));
  const { values } = await storage.read({ id: 1, key: 'chunk', dots: [dot], withEntry: false });
  expect([values, storage.lapses, written()]).toEqual([[undefined], 1, []]);
});

test('[ID-13] a takeover does not bring back a borrowed chunk that was deleted', async () => {
  const { storage, written } = await borrowed(async () => bytes);
  await Promise.all([storage.write(batchOf('chunk', undefined)), storage.redeem(async () => bytes)]);
  expect(written()).toMatchObject([{ entry: undefined }]);
});

test('[ID-13] a chunk that is fetched before the loans are made is stored only if no other database has it', async () => {
  const { storage, written } = await borrowed(async (key) => (key.endsWith('known') ? bytes : undefined));
  storage.checksFetched = true;
  for (const name of ['known', 'new'])
    await storage.write(batchOf(`tabring.files/chunk/${name}`, { ...owed, heldOnly: true }, bytes));
  expect(written()).toMatchObject([{ key: 'tabring.files/chunk/new', values: [[dot, bytes]] }]);
});
