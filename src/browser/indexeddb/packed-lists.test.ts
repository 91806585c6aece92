import 'fake-indexeddb/auto';
import { openDB } from 'idb';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import type { Alive, StoredEntries, Write } from '../../core/storage.ts';
import { IdbStorage } from './storage.ts';

beforeEach(() => void vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] }));

afterEach(() => {
  vi.useRealTimers();
  vi.restoreAllMocks();
});

const writer = 'aaaaaaaaaaaa';
const keyAt = (at: number): string => `todo/${String(at).padStart(4, '0')}`;

function put(key: string, seq = 1): Write {
  const dot = [writer, seq] as const;
  const entry = { seen: [[writer, 0, [1, seq]]], live: [{ dot, size: 2, time: 0 }], hintFor: [], serial: seq } as const;
  return { kind: 'key', key, entry, values: [[dot, Uint8Array.of(seq, key.charCodeAt(8))]], drop: [] };
}

const write = (storage: IdbStorage, ...writes: Write[]) => storage.write({ id: 1, writes, strict: false });

async function textOf(pages: AsyncIterable<StoredEntries> | undefined): Promise<string> {
  const lines: string[] = [];
  for await (const page of pages ?? [])
    for (const [key, { preloaded = [], ...entry }] of page) lines.push(JSON.stringify([key, entry, [...preloaded]]));
  return lines.join('\n');
}

async function packsIn(name: string): Promise<IDBValidKey[]> {
  const database = await openDB(name);
  return database.getAllKeys('meta', IDBKeyRange.lowerBound([])).finally(() => database.close());
}

/** By default a list in two packs and a short rest, whose timer has yet to ring. */
async function filled(name: string, length = 1010): Promise<IdbStorage> {
  const storage = new IdbStorage(name);
  await storage.open(() => undefined);
  const alive: Alive = { uptime: 0, at: 0, holds: ['todo/'] };
  await write(storage, { kind: 'alive', alive }, put('other'), ...Array.from({ length }, (_, at) => put(keyAt(at))));
  return storage;
}

async function untilPacked(name: string, packs = 2): Promise<void> {
  await vi.waitFor(async () => expect(await packsIn(name)).toHaveLength(packs), { timeout: 20_000 });
}

/** Opens the database again, and holds its packed list against its records. */
async function expectCurrent(storage: IdbStorage, prefix = 'todo/'): Promise<void> {
  await storage.open(() => undefined);
  expect(await textOf(storage.readPacked(prefix))).toBe(await textOf(storage.readPrefix(prefix)));
}

test('[STO-41] a packed list equals its records after a change, a new key and a removal', async () => {
  const storage = await filled('changed');
  await untilPacked('changed');
  await expectCurrent(storage, 'todo/05');
  await write(storage, put(keyAt(499), 2), put('todo/0001a'), {
    kind: 'key',
    key: keyAt(7),
    entry: undefined,
    values: [],
    drop: [],
  });
  expect(await packsIn('changed')).toHaveLength(1);
  await expectCurrent(storage);
  vi.runOnlyPendingTimers();
  await untilPacked('changed');
  await expectCurrent(storage);
  await storage.close();
});

test('[STO-41] single edits read and pack nothing until over a quarter of the packs are gone', async () => {
  const storage = await filled('edited', 1900);
  await untilPacked('edited', 4);
  await write(storage, put(keyAt(0), 2));
  const transactions = vi.spyOn(IDBDatabase.prototype, 'transaction');
  await vi.runOnlyPendingTimersAsync();
  expect(transactions).not.toHaveBeenCalled();
  await write(storage, put(keyAt(700), 2));
  vi.runOnlyPendingTimers();
  await untilPacked('edited', 4);
  await expectCurrent(storage);
  await storage.close();
});

test('[STO-41] a write between the reading and the storing of a pack is not missed', async () => {
  const storage = await filled('raced');
  const { getAll } = IDBObjectStore.prototype;
  vi.spyOn(IDBObjectStore.prototype, 'getAll').mockImplementationOnce(function (this: IDBObjectStore, ...range) {
    void write(storage, put(keyAt(3), 2));
    return getAll.apply(this, range);
  });
  await untilPacked('raced');
  await expectCurrent(storage);
  await storage.close();
});

test('[STO-41] a damaged pack is left out, and all go after an opening by an earlier build', async () => {
  const storage = await filled('foreign');
  await untilPacked('foreign');
  const database = await openDB('foreign');
  await database.put('meta', { text: '[' }, (await packsIn('foreign'))[0]);
  await expectCurrent(storage);
  await storage.close();
  await database.put('meta', (await database.get('meta', 'epoch')) + 1, 'epoch');
  database.close();
  await storage.open(() => undefined);
  expect([storage.readPacked('todo/'), await packsIn('foreign')]).toEqual([undefined, []]);
  await storage.close();
});
