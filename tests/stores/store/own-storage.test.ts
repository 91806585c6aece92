/** Storages that an application has written itself ([STO-2]). */
import { expect, test, vi } from 'vitest';
import { StorageError } from '../../../src/api/errors.ts';
import type { StoragePort } from '../../../src/api/ports.ts';
import { newDisk, open, until, within } from '../../../src/store/store.fixture.ts';
import { MemoryStorage } from '../../../src/testing/memory-storage.ts';
import { MemoryHub } from '../../../src/testing/memory-transport.ts';

async function openedOn(storage: StoragePort) {
  return open(new MemoryHub(), undefined, { ports: { transport: new MemoryHub().transport(), storage } });
}

const thrown = (): never => {
  throw new Error('not today');
};

test.each([undefined, {}])('an opening that gives %j is a StorageError', async (opened) => {
  const storage = new MemoryStorage(newDisk());
  vi.spyOn(storage, 'open').mockResolvedValue(opened as never);
  await expect(openedOn(storage)).rejects.toThrow(StorageError);
});

test('[STO-2] a write that throws at once is refused, and the node goes on', async () => {
  const storage = new MemoryStorage(newDisk());
  const store = await openedOn(storage);
  const write = vi.spyOn(storage, 'write').mockImplementation(thrown);
  await expect(within(store.put('cart', ['milk']))).rejects.toThrow(StorageError);
  expect(store.view().alarms).toMatchObject([
    { code: 'storage-failed', message: expect.stringContaining('not today') },
  ]);
  write.mockRestore();
  await until(() => store.view().alarms.length === 0);
  await within(store.put('cart', ['tea']));
});

test.each([
  ['that throws at once', thrown],
  ['with an answer that is none', async () => undefined as never],
])('[STO-2] a read %s has failed, and is asked for again', async (_, broken) => {
  const storage = new MemoryStorage(newDisk());
  const first = await openedOn(storage);
  await within(first.put('cart', ['tea']));
  await within(first.close());
  const store = await openedOn(storage);
  const read = vi.spyOn(storage, 'read').mockImplementation(broken);
  const got = store.get('cart');
  await until(() => store.view().alarms.some(({ code }) => code === 'storage-failed'));
  read.mockRestore();
  expect((await within(got)).values).toEqual([['tea']]);
});

test.each([
  ['is no bytes', (bytes: Uint8Array) => [...bytes].fill(0)],
  ['has another length', (bytes: Uint8Array) => bytes.subarray(1)],
])('[STO-4] if a preloaded value %s, the node reads it', async (_, damaged) => {
  const disk = newDisk();
  const first = await openedOn(new MemoryStorage(disk));
  await within(first.put('cart', ['tea']));
  await within(first.close());
  for (const stored of disk.keys.values()) {
    const preloaded = new Map([...stored.values].map(([name, bytes]) => [name, damaged(bytes)]));
    Object.assign(stored, { entry: { ...stored.entry, preloaded } });
  }
  const store = await openedOn(new MemoryStorage(disk));
  expect((await within(store.get('cart'))).values).toEqual([['tea']]);
});
