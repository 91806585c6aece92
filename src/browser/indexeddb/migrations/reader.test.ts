/** A database of version 4 becomes a log, whatever ends or refuses a step. e2e/compatibility has profiles that the releases have written. */
import 'fake-indexeddb/auto';
import { deleteDB, openDB } from 'idb';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { type Dot, dotName } from '../../../core/ids.ts';
import type { Entry, StoredEntries, Write } from '../../../core/storage.ts';
import type { NodeData } from '../../../runtime/host.ts';
import { checksumOf, withChecksum } from '../checksums.ts';
import { moveToSegments } from '../compaction.ts';
import { jobsEnded } from '../compactor.fixture.ts';
import { contentsOf } from '../contents.ts';
import { peek, peekKey } from '../peek.ts';
import { IdbStorage } from '../storage.ts';
import { summaryOf } from '../summary.ts';
import { unsyncedIn } from '../unsynced.ts';
import * as earlierRecords from './reader.ts';

// These tests hold the clock, and their disk frees space at once.
vi.mock('../../../async/sleep.ts', () => ({ sleep: async () => undefined }));

vi.mock('../compaction.ts', { spy: true });
vi.mock('../compactor.ts', { spy: true });
vi.setConfig({ testTimeout: 120_000 });

const name = 'tabring/pantry/aaaaaaaaaaaa';
const ignore = (): void => undefined;
const dot = (seq: number): Dot => ['aaaaaaaaaa', seq];

/** The entry of a key, and its values in their order. */
type Contents = Map<string, readonly [Entry, readonly (Uint8Array | undefined)[]]>;

const syncedUpTo = 10;
const alive = { uptime: 1, at: 1, synced: { by: 'keeper', upTo: syncedUpTo, except: [] } };

/** The versions have the numbers from `firstSeq` on. */
function stateOf(serial: number, lengths: readonly number[], firstSeq = 1): [Entry, Uint8Array[]] {
  const live = lengths.map((size, at) => ({ dot: dot(firstSeq + at), size, time: 1 }));
  const seen: Entry['seen'] = [['aaaaaaaaaa', 3, [1, firstSeq + lengths.length]]];
  return [{ seen, live, hintFor: [], serial }, lengths.map((length) => new Uint8Array(length).fill(serial))];
}

function contentsWith(items: number): Contents {
  return new Map([
    ['deleted', stateOf(1, [])],
    ['deleted offline', stateOf(11, [])],
    ['empty', stateOf(2, [0])],
    ['long', stateOf(3, [600])],
    ['offline', stateOf(12, [5])],
    ['siblings', stateOf(4, [5, 600])],
    ['written again', stateOf(5, [5])],
    ...Array.from({ length: items }, (_, at) => [`todo/${at}`, stateOf(6, [1 + (at % 9)])] as const),
  ]);
}

function recordOf(key: string, [entry, bytes]: readonly [Entry, readonly (Uint8Array | undefined)[]]) {
  const all = entry.live.map(({ dot }, at) => [dotName(dot), bytes[at] ?? new Uint8Array()] as const);
  const long = all.filter(([, { length }]) => length > 512);
  const values = new Map(all.filter((value) => !long.includes(value)));
  const large = Object.fromEntries(long.map(([name, value]) => [name, checksumOf(key, value)]));
  return { record: withChecksum(key, { ...entry, values, large }), long };
}

/** The record of a key with a changed date. */
function damagedRecord(key: string, serial: number): object {
  const { record } = recordOf(key, stateOf(serial, [5]));
  return { ...record, live: record.live.map((version) => ({ ...version, time: 3 })) };
}

type Further = readonly (readonly [store: string, key: IDBValidKey, record: unknown])[];

/** As 1.8.0 leaves it. */
async function writeEarlier(contents: Contents, further: Further = []): Promise<void> {
  const database = await openDB(name, 4, {
    upgrade(made, _, __, transaction) {
      for (const store of ['meta', 'entries', 'values']) made.createObjectStore(store);
      const put = (store: string, key: IDBValidKey, record: unknown) =>
        void transaction.objectStore(store).put(record, key);
      put('meta', 'storeId', 'bbbbbbbbbbbb');
      put('meta', 'epoch', 7);
      put('meta', 'alive', withChecksum('alive', alive));
      put('meta', 'packed', '4 7 checked');
      put('meta', ['pack', 'todo/', 'todo0'], { text: '[]', bytes: new Uint8Array() });
      put('entries', ['written again'], withChecksum('written again', stateOf(1, [])[0]));
      for (const [key, state] of contents) {
        const { record, long } = recordOf(key, state);
        put('entries', record.live.length > 0 ? key : [key], record);
        for (const [dot, value] of long) put('values', [key, dot], value);
      }
      for (const record of further) put(...record);
    },
  });
  database.close();
}

async function contentsIn({ stored, read }: NodeData): Promise<Contents> {
  const parts: StoredEntries[] = [stored.entries];
  for await (const part of stored.rest ?? []) parts.push(part);
  const withValues = async ([key, entry]: StoredEntries[number]) => {
    const { values } = await read({ id: 1, key, dots: entry.live.map(({ dot }) => dot), withEntry: false });
    return [key, [entry, values]] as const;
  };
  return new Map(await Promise.all(parts.flat().map(withValues)));
}

/** Compares texts, since a comparison of so many objects takes seconds. */
const textOf = (contents: Contents): string[] => [...contents].map((state) => JSON.stringify(state)).sort();

async function peeked(): Promise<string[]> {
  let contents: Contents = new Map();
  await peek(name, async (data) => {
    contents = await contentsIn(data);
  });
  return textOf(contents);
}

const storages: IdbStorage[] = [];

async function open(onLost = ignore) {
  const storage = new IdbStorage(name);
  storages.push(storage);
  const stored = await storage.open(onLost);
  return {
    storage,
    stored,
    contents: async () => textOf(await contentsIn({ stored, read: (read) => storage.read(read) })),
  };
}

/** Lets the jobs run that follow an opening. Returns whether one has moved rows. */
async function compacted(): Promise<boolean> {
  vi.mocked(moveToSegments).mockClear();
  vi.advanceTimersByTime(1000);
  await jobsEnded();
  return vi.mocked(moveToSegments).mock.calls.length > 0;
}

async function recordsIn(store: string): Promise<[IDBValidKey, unknown][]> {
  const database = await openDB(name);
  const [keys, records] = [await database.getAllKeys(store), await database.getAll(store)];
  database.close();
  return keys.map((key, at) => [key, records[at]]);
}

const notes = async () => (await recordsIn('notes')).map(([key]) => key).filter((key) => key !== 'sidecars');

const unsyncedKeys = async (): Promise<string[]> => {
  const { states, damaged } = await unsyncedIn(name);
  return [...states.map(({ key }) => key), ...damaged].sort();
};

/** `errorOf` gets the number of each transaction that writes, from 1 on, and returns the name of the error that aborts it. */
function failCommits(errorOf: (number: number) => string | undefined) {
  const { commit } = IDBTransaction.prototype;
  const disk = { commits: 0, heal: () => spy.mockRestore() };
  const spy = vi.spyOn(IDBTransaction.prototype, 'commit').mockImplementation(function (this: IDBTransaction) {
    const error = this.mode === 'readonly' ? undefined : errorOf(++disk.commits);
    if (error === undefined) return commit.call(this);
    Object.defineProperty(this, 'error', { value: new DOMException(undefined, error) });
    this.abort();
  });
  return disk;
}

/** Adds a sibling, so the key keeps the values of its earlier record. Changes `contents` if the disk takes it. */
async function edit(storage: IdbStorage, contents: Contents): Promise<void> {
  const sibling = stateOf(13, [5, 600, 7]);
  const writes: Write[] = [
    { kind: 'key', key: 'siblings', entry: sibling[0], values: [[dot(3), new Uint8Array(7).fill(13)]], drop: [] },
    { kind: 'key', key: 'todo/1', entry: undefined, values: [], drop: [] },
  ];
  await storage.write({ id: 1, writes, strict: true });
  contents.set('siblings', [sibling[0], [...stateOf(4, [5, 600])[1], sibling[1][2]]]);
  contents.delete('todo/1');
}

beforeEach(() => void vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] }));
afterEach(async () => {
  vi.restoreAllMocks();
  vi.unstubAllGlobals();
  await Promise.all(storages.splice(0).map((storage) => storage.close()));
  vi.useRealTimers();
  await deleteDB(name);
});

const faults: Record<string, (at: number, number: number) => string | undefined> = {
  'the tab ends': (at, number) => (number >= at ? 'AbortError' : undefined),
  'the disk is full': (at, number) => (number >= at ? 'QuotaExceededError' : undefined),
  'the disk refuses one commit': (at, number) => (number === at ? 'QuotaExceededError' : undefined),
};

/** The upgrade, the epoch, the copy of the damage, an edit, a sweep of two steps, and a conversion of four. */
const steps = [1, 2, 3, 4, 5, 6, 7, 8, 9, 10];

test.for(Object.keys(faults).flatMap((fault) => steps.map((at) => [fault, at] as const)))(
  '[STO-4] if %s at step %i, each reader finds all data, and the next opening finishes the migration',
  async ([fault, at]) => {
    const contents = contentsWith(600);
    const bytes = damagedRecord('changed', 14);
    await writeEarlier(contents, [['entries', 'changed', bytes]]);
    const disk = failCommits((number) => faults[fault]?.(at, number));
    const first = await open();
    expect(await first.contents()).toEqual(textOf(contents));
    await edit(first.storage, contents).catch(ignore);
    await compacted();
    await first.storage.close();
    disk.heal();
    expect(disk.commits).toBeGreaterThanOrEqual(at);

    const unsynced = ['changed', 'deleted offline', 'offline', ...(contents.has('todo/1') ? [] : ['siblings'])];
    expect([await peeked(), await unsyncedKeys()]).toEqual([textOf(contents), unsynced]);
    const second = await open();
    expect(second.stored).toMatchObject({ storeId: 'bbbbbbbbbbbb', alive });
    await compacted();
    await second.storage.close();

    expect(await recordsIn(earlierRecords.earlierEntries)).toEqual([]);
    expect(await notes()).toEqual(['alive', 'epoch', 'storeId']);
    expect((await recordsIn('damaged')).map(([, kept]) => kept)).toEqual([[bytes, []]]);
    const third = await open();
    expect([await third.contents(), await unsyncedKeys()]).toEqual([textOf(contents), unsynced]);
    expect([third.storage.damage.count, await compacted()]).toEqual([0, false]);
  },
);

test('[STO-4] those are all steps of the migration', async () => {
  const contents = contentsWith(600);
  await writeEarlier(contents, [['entries', 'changed', damagedRecord('changed', 14)]]);
  const disk = failCommits(() => undefined);
  await edit((await open()).storage, contents);
  await compacted();
  expect(disk.commits).toBe(steps.length);
});

test('[STO-4] without enough space, the earlier records stay, and take edits and deletes until a visit has space', async () => {
  const contents = contentsWith(600);
  await writeEarlier(contents);
  vi.stubGlobal('navigator', { storage: { estimate: async () => ({ quota: 1_100_000, usage: 1_000_000 }) } });
  const first = await open();
  await edit(first.storage, contents);
  await compacted();
  await first.storage.close();
  const left = (await recordsIn(earlierRecords.earlierEntries)).map(([key]) => key);
  expect([left.includes('todo/1'), left.includes('todo/2')]).toEqual([false, true]);
  expect(await peeked()).toEqual(textOf(contents));

  vi.unstubAllGlobals();
  await open();
  await compacted();
  expect([await recordsIn(earlierRecords.earlierEntries), await peeked()]).toEqual([[], textOf(contents)]);
});

test('[STO-4] [STO-30] a database whose upgrade is refused fails writes as full, and asks to be opened again once there is space', async () => {
  const contents = contentsWith(3);
  await writeEarlier(contents);
  const disk = failCommits(() => 'QuotaExceededError');
  const onLost = vi.fn();
  const { storage } = await open(onLost);
  await expect(edit(storage, contents)).rejects.toMatchObject({ kind: 'full' });
  expect(onLost).not.toHaveBeenCalled();

  disk.heal();
  await expect(edit(storage, contents)).rejects.toMatchObject({ kind: 'lost' });
  expect(onLost).toHaveBeenCalledOnce();
  await storage.open(ignore);
  await edit(storage, contents);
  expect(await peeked()).toEqual(textOf(contents));
});

test('[STO-4] [ID-11] [ID-13] other tabs read the database of an open tab of version 4, and leave it as it is', async () => {
  const contents = contentsWith(600);
  await writeEarlier(contents);
  const owner = await openDB(name);
  const onVersionChange = vi.fn();
  owner.addEventListener('versionchange', onVersionChange);
  const disk = failCommits(() => undefined);
  expect(await peeked()).toEqual(textOf(contents));
  expect(await unsyncedKeys()).toEqual(['deleted offline', 'offline']);
  expect(await contentsOf(name)).toBe('data');
  expect(await summaryOf(name, 'offline')).toEqual({ isUnused: false, values: contents.get('offline')?.[1] });
  const { values } = await peekKey(name, { id: 1, key: 'long', dots: [dot(1)], withEntry: false });
  expect(values).toEqual(contents.get('long')?.[1]);
  expect([disk.commits, onVersionChange.mock.calls]).toEqual([0, []]);
  owner.close();
});

test.for(['before', 'after'])(
  '[STO-4] [ID-11] if the owner converts %s another tab has read the earlier records, that tab finds all rows',
  async (when) => {
    const contents = contentsWith(3);
    await writeEarlier(contents);
    await edit((await open()).storage, contents);
    const { readEarlier } = earlierRecords;
    vi.spyOn(earlierRecords, 'readEarlier').mockImplementationOnce(async (...given) => {
      const earlier = when === 'after' ? await readEarlier(...given) : undefined;
      expect(await compacted()).toBe(true);
      return earlier ?? readEarlier(...given);
    });
    expect(await peeked()).toEqual(textOf(contents));
  },
);

test('[STO-4] [STO-43] damage that 1.8.0 has reported keeps its bytes, raises no alarm, and holds up an erasure only if it is unsynced', async () => {
  const [synced, unsynced] = [damagedRecord('synced', 7), damagedRecord('unsynced', 14)];
  const copies = [
    [synced, undefined, []],
    [unsynced, undefined, []],
  ];
  await writeEarlier(new Map(), [
    ['entries', 'unsynced', unsynced],
    ['meta', ['damaged', 'synced', 1], copies[0]],
    ['meta', ['damaged', 'unsynced', 2], copies[1]],
  ]);
  const { storage } = await open();
  await compacted();
  expect([storage.damage.count, [...new Set(await unsyncedKeys())]]).toEqual([0, ['unsynced']]);
  expect((await recordsIn('damaged')).map(([, kept]) => kept)).toEqual(expect.arrayContaining(copies));
  expect(await notes()).toEqual(['alive', 'epoch', 'storeId']);
});

test('[STO-4] [STO-43] a damaged record uncovers no earlier delete, and the copy has its long values', async () => {
  const long = new Uint8Array(600).fill(9);
  const record = damagedRecord('written again', 7);
  await writeEarlier(new Map(), [
    ['entries', 'written again', record],
    ['values', ['written again', dotName(dot(2))], long],
  ]);
  const { storage, stored } = await open();
  await compacted();
  expect([stored.entries, await peeked(), storage.damage.count]).toEqual([[], [], 1]);
  expect((await recordsIn('damaged')).map(([, kept]) => kept)).toEqual([[record, [long]]]);
});

test('[STO-4] [STO-14] a record that the browser cannot deserialize costs no other, stays on the disk, and counts as unsynced', async () => {
  const contents = contentsWith(3);
  // Chromium gives null for it.
  await writeEarlier(contents, [['entries', 'unreadable', null]]);
  const first = await open();
  expect([await first.contents(), first.storage.damage.count]).toEqual([textOf(contents), 1]);
  await compacted();
  await first.storage.close();
  expect(await recordsIn(earlierRecords.earlierEntries)).toContainEqual(['unreadable', null]);
  const second = await open();
  expect([await second.contents(), second.storage.damage.count]).toEqual([textOf(contents), 0]);
  expect([await unsyncedKeys(), await compacted()]).toEqual([['deleted offline', 'offline', 'unreadable'], false]);
});

test('[STO-4] [ID-2] an heir gets the damaged bytes of a database that was never migrated', async () => {
  const bytes = damagedRecord('changed', 14);
  await writeEarlier(new Map(), [['entries', 'changed', bytes]]);
  const heir = new IdbStorage('heir');
  storages.push(heir);
  await heir.open(ignore);
  const orphan = new IdbStorage(name, undefined, heir);
  await orphan.open(ignore);
  await orphan.destroy();
  expect([(await unsyncedIn('heir')).damaged, await contentsOf(name)]).toEqual([['changed'], 'nothing']);
});

test('[STO-4] an opening reports its progress through the earlier records', async () => {
  await writeEarlier(contentsWith(1100));
  const storage = new IdbStorage(name);
  const onProgress = vi.fn();
  await storage.open(ignore, onProgress);
  await storage.close();
  expect(onProgress).toHaveBeenCalledTimes(3);
});
