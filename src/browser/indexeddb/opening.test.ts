import 'fake-indexeddb/auto';
import { openDB } from 'idb';
import { afterEach, expect, test, vi } from 'vitest';
import { writeDatabases } from '../../../tests/releases/databases.ts';
import { recordedList } from '../../../tests/releases/recording.ts';
import type { Store } from '../../api/api.ts';
import { openCollection } from '../../collection/open-collection.ts';
import { openStore } from '../../store/open-store.ts';
import { MemoryHub } from '../../testing/index.ts';
import { storageOfTest } from './storage.fixture.ts';
import type { IdbStorage } from './storage.ts';
import { unsyncedIn } from './unsynced.ts';

afterEach(() => {
  vi.restoreAllMocks();
});

const openOn = (storage: IdbStorage, hub = new MemoryHub()) =>
  openStore({ room: 'test', signaling: '', ports: { transport: hub.transport(), storage } });

/** The number of keys in the first result of the list's watch. */
async function firstShown(store: Store<unknown>): Promise<number> {
  for await (const { changes } of store.watchPrefix('todo/', { hold: true })) return changes.size;
  return 0;
}

/** A list of 520 items, with 300 other keys before it and 300 after it. */
async function filled(name: string): Promise<IdbStorage> {
  const store = await openOn(storageOfTest(name));
  await firstShown(store);
  const items = Array.from({ length: 520 }, (_, at) => `todo/${at || '\uffff😀'}`);
  const others = Array.from({ length: 600 }, (_, at) => `${at % 2 ? 'a' : 'todo0'}${at}`);
  const entries = [...items, ...others].map((key) => [key, Uint8Array.of(1)] as const);
  for await (const { status } of store.putMany(entries)) expect(status).toBe('fulfilled');
  await store.close();
  return storageOfTest(name);
}

/** The storage gives only prefixes until the returned function is called. */
function delayRest(storage: IdbStorage): () => void {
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
  return release;
}

test('[STO-7] a list shows and takes edits before any other key is read, and all keys follow', async () => {
  const storage = await filled('held back');
  const release = delayRest(storage);
  const store = await openOn(storage);
  expect([await firstShown(store), store.view().keys]).toEqual([520, 0]);
  await expect.poll(() => store.view().keys).toBe(520);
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

/** The long list of tests/releases/README.md, in a database of version 3. */
async function recorded(name: string): Promise<IdbStorage> {
  await writeDatabases([name, recordedList()]);
  return storageOfTest(name);
}

async function keysIn(parts: AsyncIterable<readonly (readonly [string, unknown])[]> | undefined): Promise<string[]> {
  const keys: string[] = [];
  for await (const part of parts ?? []) keys.push(...part.map(([key]) => key));
  return keys;
}

test('[STO-4] [STO-7] a list of database 3 opens whole, and takes edits before its node has loaded it', async () => {
  const store = await openOn(await recorded('upgraded'));
  const todos = await openCollection(store, 'todo/');
  expect([todos.snapshot().items.size, store.view().keys]).toEqual([540, 0]);
  expect(todos.get('1')).toEqual({ title: '1'.repeat(1000) });
  await Promise.all([todos.patch('99', { done: true }), todos.delete('98')]);
  await expect.poll(() => todos.snapshot().status).toBe('live');
  expect([todos.snapshot().items.size, todos.snapshot().unsynced.size]).toEqual([539, 600]);
  expect(todos.get('99')).toEqual({ title: '99', done: true });
  expect((await store.get('todo/99')).values).toHaveLength(1);
  for (const id of ['10', '98']) expect((await store.get(`todo/${id}`)).found).toBe('deleted');
  await store.close();
});

test('[STO-7] [STO-14] a watch never shows a damaged record, and after its first result yields only new writes', async () => {
  const storage = await recorded('damaged');
  const database = await openDB('damaged');
  await database.put('entries', { ...(await database.get('entries', 'todo/7')), seen: 'damaged' }, 'todo/7');
  database.close();
  const store = await openOn(storage);
  const later: string[] = [];
  let sibling: Promise<unknown> | undefined;
  for await (const { changes, status } of store.watchPrefix('todo/', { hold: true })) {
    if (sibling) later.push(...Array.from(changes, ([key, { values }]) => `${key} has ${values.length}`));
    else expect([changes.size, changes.has('todo/7')]).toEqual([539, false]);
    sibling ??= store.put('todo/99', Uint8Array.of(1));
    if (status === 'live' && later.length > 0) break;
  }
  await sibling;
  expect(later).toEqual(['todo/99 has 2']);
  await store.close();
});

test('[STO-7] a list reads no deleted key, and a key that is written again has one entry', async () => {
  const store = await openOn(await recorded('deleted'));
  for (const key of ['todo/2', 'todo/3']) await store.delete(key);
  await store.update('todo/3', () => Uint8Array.of(1));
  await store.close();
  const ofBoth = (keys: string[]) => keys.filter((key) => /^todo.[23]$/.test(key));
  const storage = storageOfTest('deleted');
  const { rest } = await storage.open(() => undefined);
  expect(ofBoth(await keysIn(rest))).toEqual(['todo/2', 'todo/3']);
  expect(ofBoth(await keysIn(storage.readPrefix('todo/')))).toEqual(['todo/3']);
  const versionsOf = async (key: string) =>
    (await storage.read({ id: 1, key, dots: [], withEntry: true })).entry?.live.length;
  expect([await versionsOf('todo/2'), await versionsOf('todo/3')]).toEqual([0, 1]);
  await storage.close();
  expect(ofBoth((await unsyncedIn('deleted')).states.map(({ key }) => key))).toEqual(['todo/2', 'todo/3']);
});

test('[STO-7] [COPY-1] an import shows no deleted item while the deleted keys are not loaded', async () => {
  const earlier = await openOn(await recorded('imported'));
  const copy = await earlier.getCopy('todo/2');
  await earlier.delete('todo/2');
  await earlier.close();
  const storage = storageOfTest('imported');
  const release = delayRest(storage);
  const store = await openOn(storage);
  const todos = await openCollection(store, 'todo/');
  await store.putCopy('todo/2', copy);
  await todos.patch('3', { done: true });
  expect(todos.get('2')).toBeUndefined();
  release();
  await store.close();
});

test('[STO-7] a list of 200 items shows before its node has loaded it, with its unsynced ids', async () => {
  const earlier = await openOn(storageOfTest('short'));
  const written = await openCollection(earlier, 'todo/');
  await Promise.all(Array.from({ length: 200 }, (_, at) => written.set(`${at}`, {})));
  await earlier.close();
  const hub = new MemoryHub();
  const store = await openOn(storageOfTest('short'), hub);
  const todos = await openCollection(store, 'todo/');
  expect([todos.snapshot().items.size, todos.snapshot().unsynced.size, store.view().keys]).toEqual([200, 200, 0]);
  const other = await openOn(storageOfTest('of another device'), hub);
  await expect.poll(() => todos.snapshot().unsynced.size).toBe(0);
  await Promise.all([store.close(), other.close()]);
  const later = await openOn(storageOfTest('short'));
  expect((await openCollection(later, 'todo/')).snapshot().unsynced.size).toBe(0);
  await later.close();
});

test("[STO-7] an application that changes the bytes of its watch does not change the store's values", async () => {
  const store = await openOn(await filled('changed'));
  for await (const { changes, status } of store.watchPrefix('todo/', { hold: true })) {
    for (const { values } of changes.values()) values[0]?.fill(9);
    if (status === 'live') break;
  }
  expect((await store.get('todo/1')).values).toEqual([Uint8Array.of(1)]);
  await store.close();
});
