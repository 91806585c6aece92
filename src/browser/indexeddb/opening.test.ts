import 'fake-indexeddb/auto';
import { afterEach, expect, test, vi } from 'vitest';
import type { Store } from '../../api/api.ts';
import { openStore } from '../../store/open-store.ts';
import { MemoryHub } from '../../testing/index.ts';
import { IdbStorage } from './storage.ts';

afterEach(() => {
  vi.restoreAllMocks();
});

const openOn = (storage: IdbStorage) =>
  openStore({ room: 'test', signaling: '', ports: { transport: new MemoryHub().transport(), storage } });

/** The number of keys in the first result of the list's watch. */
async function firstShown(store: Store<unknown>): Promise<number> {
  for await (const { changes } of store.watchPrefix('todo/', { hold: true })) return changes.size;
  return 0;
}

/** A list of 520 items, with 300 other keys before it and 300 after it. */
async function filled(name: string): Promise<IdbStorage> {
  const store = await openOn(new IdbStorage(name));
  await firstShown(store);
  const items = Array.from({ length: 520 }, (_, at) => `todo/${at || '\uffff😀'}`);
  const others = Array.from({ length: 600 }, (_, at) => `${at % 2 ? 'a' : 'todo0'}${at}`);
  const entries = [...items, ...others].map((key) => [key, Uint8Array.of(1)] as const);
  for await (const { status } of store.putMany(entries)) expect(status).toBe('fulfilled');
  await store.close();
  return new IdbStorage(name);
}

test('[STO-7] a list shows and takes edits before any other key is read, and all keys follow', async () => {
  const storage = await filled('held back');
  let release = (): void => undefined;
  const released = new Promise<void>((resolve) => {
    release = resolve;
  });
  const open = storage.open.bind(storage);
  vi.spyOn(storage, 'open').mockImplementation(async (onLost) => {
    const stored = await open(onLost);
    async function* later() {
      await released;
      yield* stored.rest ?? [];
    }
    return { ...stored, rest: later() };
  });
  const store = await openOn(storage);
  expect([await firstShown(store), store.view().keys]).toEqual([520, 520]);
  await store.delete('todo/1');
  release();
  await expect.poll(() => store.view().keys).toBe(1119);
  await store.close();
});

test('[STO-7] if its prefix cannot be read, a list shows whole with the other keys', async () => {
  const storage = await filled('failing');
  vi.spyOn(storage, 'readPrefix').mockImplementation(() => {
    throw new Error('unreadable');
  });
  const store = await openOn(storage);
  expect(await firstShown(store)).toBe(520);
  await store.close();
});
