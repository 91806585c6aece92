/** The log against a Map, and what its commits and compactions cost. */
import 'fake-indexeddb/auto';
import { openDB } from 'idb';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import type { Stored } from '../../api/ports.ts';
import type { Dot } from '../../core/ids.ts';
import type { Entry, Write } from '../../core/storage.ts';
import type { NodeData } from '../../runtime/host.ts';
import * as compaction from './compaction.ts';
import { Log } from './log.ts';
import { peek, peekKey } from './peek.ts';
import { isPageKey, nameOf } from './schema.ts';
import { IdbStorage } from './storage.ts';
import { unsyncedIn } from './unsynced.ts';

vi.setConfig({ testTimeout: 120_000 });

type KeyWrite = Extract<Write, { kind: 'key' }>;

/** The keys that begin with `own` are unsynced. */
const note: Write = {
  kind: 'alive',
  alive: { uptime: 0, at: 0, holds: ['own/'], synced: { by: 'devices', upTo: 5, except: [] } },
};

const dotOf = (seq: number): Dot => ['aaaaaaaaaa', seq];
const bytesOf = ({ dot, size }: Entry['live'][number]) => new Uint8Array(size).fill(dot[1]);

let lastSeq = 0;
let name = '';
let storage: IdbStorage;

/** Replaces the key's versions but `kept` with one of this size, or with none. */
function writeOf(key: string, size?: number, before?: Entry, kept: Entry['live'] = []): KeyWrite {
  const seq = ++lastSeq;
  const added = size === undefined ? [] : [{ dot: dotOf(seq), size, time: seq }];
  const entry: Entry = { seen: [['aaaaaaaaaa', 3, [1, seq]]], live: [...kept, ...added], hintFor: [] };
  return {
    kind: 'key',
    key,
    entry: key.startsWith('own') ? { ...entry, serial: 6 } : entry,
    values: added.map((version) => [version.dot, bytesOf(version)]),
    drop: (before?.live ?? []).filter((version) => !kept.includes(version)).map(({ dot }) => dot),
  };
}

const removalOf = (key: string): KeyWrite => ({ kind: 'key', key, entry: undefined, values: [], drop: [] });
const write = (writes: readonly Write[]) => storage.write({ id: 0, writes, strict: false });
const keysOf = (prefix: string, length: number) => Array.from({ length }, (_, at) => `${prefix}${1000 + at}`);

async function reopen(): Promise<Stored> {
  await storage.close();
  await compactionsEnded();
  storage = new IdbStorage(name);
  return storage.open(() => undefined);
}

const compactionsEnded = () => Promise.allSettled(vi.mocked(compaction.compact).mock.results.map(({ value }) => value));

async function rest(): Promise<void> {
  vi.advanceTimersByTime(10_000);
  await compactionsEnded();
}

async function entriesOf({ entries, rest }: Stored): Promise<Map<string, Entry>> {
  const all = [...entries];
  for await (const part of rest ?? []) all.push(...part);
  const found = new Map(all.map(([key, { preloaded, ...entry }]) => [key, entry]));
  expect(found.size).toBe(all.length);
  return found;
}

async function recordsIn(store: string): Promise<[IDBValidKey, Uint8Array][]> {
  const database = await openDB(name);
  const transaction = database.transaction(store);
  const [keys, records] = await Promise.all([transaction.store.getAllKeys(), transaction.store.getAll()]);
  database.close();
  return keys.map((key, at) => [key, records[at]]);
}

/** Undefined deletes the record. */
async function replace(store: string, key: IDBValidKey, record: unknown): Promise<void> {
  const database = await openDB(name);
  await (record === undefined ? database.delete(store, key) : database.put(store, record, key));
  database.close();
}

const diskBytes = async (): Promise<number> =>
  [...(await recordsIn('entries')), ...(await recordsIn('spares'))].reduce((sum, [, { length }]) => sum + length, 0);

/** The disk refuses each write transaction for which `refuses` is true. */
function refuseIf(refuses: (transaction: IDBTransaction) => boolean) {
  const { commit } = IDBTransaction.prototype;
  return vi.spyOn(IDBTransaction.prototype, 'commit').mockImplementation(function (this: IDBTransaction) {
    if (this.mode === 'readonly' || !refuses(this)) return commit.call(this);
    Object.defineProperty(this, 'error', { value: new DOMException('', 'QuotaExceededError') });
    this.abort();
  });
}

const page = new EventTarget();

beforeEach(async ({ task }) => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  vi.spyOn(compaction, 'compact');
  vi.stubGlobal('addEventListener', page.addEventListener.bind(page));
  name = task.id;
  storage = new IdbStorage(name);
  await storage.open(() => undefined);
  await write([note]);
});

afterEach(async () => {
  await storage.close();
  vi.restoreAllMocks();
  vi.useRealTimers();
});

/** Mulberry32. */
function randomOf(seed: number): (end: number) => number {
  let state = seed;
  return (end) => {
    state = (state + 0x6d2b79f5) | 0;
    let mixed = Math.imul(state ^ (state >>> 15), state | 1);
    mixed ^= mixed + Math.imul(mixed ^ (mixed >>> 7), mixed | 61);
    return ((mixed ^ (mixed >>> 14)) >>> 0) % end;
  };
}

const textOf = (data: unknown): string =>
  JSON.stringify(data, (_, value) => (value instanceof Uint8Array ? Buffer.from(value).toString('hex') : value));

const seeds = Array.from({ length: Number(process.env.SEEDS ?? 6) }, (_, at) => at + 1);

test.for(seeds)('[STO-41] [STO-43] the log equals a Map through kills, refusals and damage: seed %i', async (seed) => {
  const below = randomOf(seed);
  const pick = <T>(all: readonly T[]): T => all[below(all.length)] as T;
  const keys = [...keysOf('own/', 400), ...keysOf('their/ü', 400)];
  const model = new Map<string, Entry>();
  const hit = new Set<string>();
  /** The transactions until the tab is killed, after which none reaches the disk. */
  let left = Number.POSITIVE_INFINITY;
  let isFlaky = true;
  refuseIf(() => --left < 0 || (isFlaky && below(8) === 0));

  async function edit(count: number): Promise<void> {
    const after = new Map(model);
    const some = below(2) ? keys : keys.slice(395, 405);
    const writes = Array.from({ length: count }, () => {
      const key = pick(some);
      const kept = after.get(key)?.live.filter(() => below(2)) ?? [];
      const size = pick([undefined, 1, 40, 400, 512, 512, 513]);
      const change = below(12) === 0 ? removalOf(key) : writeOf(key, size, after.get(key), kept);
      if (change.entry) after.set(key, change.entry);
      else after.delete(key);
      return change;
    });
    const isStored = await write(writes).then(
      () => true,
      () => false,
    );
    if (!isStored) return;
    model.clear();
    for (const [key, entry] of after) model.set(key, entry);
  }

  /** The keys that lack their entry or a value. Any other difference fails. */
  async function lostIn({ stored, read }: NodeData): Promise<string[]> {
    const entries = await entriesOf(stored);
    for (const [key, entry] of entries) expect(textOf(entry), key).toBe(textOf(model.get(key)));
    const lost = await Promise.all([...model.keys()].map(async (key) => ((await has(read, key)) ? [] : key)));
    return [...new Set([...lost.flat(), ...[...model.keys()].filter((key) => !entries.has(key))])];
  }

  async function has(read: NodeData['read'], key: string): Promise<boolean> {
    const live = model.get(key)?.live ?? [];
    const { entry, values } = await read({ id: 0, key, dots: live.map(({ dot }) => dot), withEntry: true });
    if (entry) expect(textOf(entry), key).toBe(textOf(model.get(key)));
    const isWrong = live.some((version, at) => values[at] && Buffer.compare(values[at], bytesOf(version)) !== 0);
    expect(isWrong, key).toBe(false);
    return (entry !== undefined) === model.has(key) && values.every(Boolean);
  }

  const own = async (): Promise<NodeData> => ({ stored: await reopen(), read: (read) => storage.read(read) });

  async function damage(): Promise<void> {
    await storage.close();
    const store = pick(['entries', 'entries', 'entries', 'spares', 'values']);
    // A record and its spare are not both damaged.
    const records = (await recordsIn(store)).filter(([key]) => !hit.has(nameOf(key)));
    const [key, bytes] = pick(records) ?? [];
    if (key === undefined || bytes === undefined) return void (await reopen());
    hit.add(nameOf(key));
    const at = pick([below(bytes.length), below(40) % bytes.length]);
    const flipped = bytes.with(at, (bytes[at] ?? 0) ^ (1 << below(8)));
    await replace(store, key, pick([flipped, flipped, flipped, bytes.slice(0, at), null, undefined]));
    const lost = await lostIn(await own());
    if (lost.length > 0) expect(storage.damage.count).toBeGreaterThan(0);
    if (store !== 'values') expect(lost.filter((each) => each.startsWith('own'))).toEqual([]);
    isFlaky = false;
    await write(lost.map(removalOf));
    for (const each of lost) model.delete(each);
    isFlaky = true;
  }

  for (let step = 0; step < 80; step++) {
    const choice = below(20);
    if (choice < 9) await edit(pick([1, 1, 3, 30, 500]));
    else if (choice < 13) vi.advanceTimersByTime(10_000);
    else if (choice < 16) expect(await has((read) => storage.read(read), pick(keys))).toBe(true);
    else if (choice < 17) await peek(name, async (data) => expect(await lostIn(data)).toEqual([]));
    else if (choice < 18) await damage();
    else {
      left = below(3);
      await rest();
      await storage.close();
      left = Number.POSITIVE_INFINITY;
      expect(await lostIn(await own())).toEqual([]);
    }
  }
  isFlaky = false;
  await rest();
  expect(await lostIn(await own())).toEqual([]);
  expect((await recordsIn('entries')).some(([key]) => isPageKey(key))).toBe(true);
});

test.for([100, 1000])('[STO-8] a commit that keeps a value of %i bytes reads nothing', async (size) => {
  const first = writeOf('own/note', size);
  await write([first]);
  await reopen();
  const begun = vi.spyOn(IDBDatabase.prototype, 'transaction');
  const second = writeOf('own/note', 10, first.entry, first.entry?.live);
  await write([second]);
  expect(begun.mock.calls.map(([, mode]) => mode)).toEqual(['readwrite']);
  const live = second.entry?.live ?? [];
  const found = await storage.read({ id: 0, key: 'own/note', dots: live.map(({ dot }) => dot), withEntry: false });
  expect(found.values).toEqual(live.map(bytesOf));
});

test('[STO-8] at the end of its page, a commit does not wait for the one before, which may fail', async () => {
  let commits = 0;
  const microtasks = async (): Promise<void> => {
    for (let turn = 0; turn < 10; turn++) await Promise.resolve();
  };
  refuseIf(() => ++commits === 1);
  const writes = [write([writeOf('refused', 1)])];
  await microtasks();
  writes.push(write([writeOf('waiting', 1)]));
  page.dispatchEvent(new Event('pagehide'));
  await microtasks();
  writes.push(write([writeOf('last', 1)]));
  await microtasks();
  expect(commits).toBe(3);
  expect((await Promise.allSettled(writes)).map(({ status }) => status)).toEqual([
    'rejected',
    'fulfilled',
    'fulfilled',
  ]);
  expect([...(await entriesOf(await reopen())).keys()]).toEqual(['last', 'waiting']);
});

test('[STO-19] a read gets a long value that the next write drops', async () => {
  const first = writeOf('photo', 1000);
  await write([first]);
  const dots = first.values.map(([dot]) => dot);
  const reading = storage.read({ id: 0, key: 'photo', dots, withEntry: false });
  await write([writeOf('photo', undefined, first.entry)]);
  expect([(await reading).values[0]?.length, storage.damage.count]).toEqual([1000, 0]);
});

async function keysOfList(prefix: string): Promise<string[]> {
  const listed: string[] = [];
  for await (const part of storage.readPrefix(prefix)) listed.push(...part.map(([key]) => key));
  return listed;
}

/** Returns a function that gives the number of pages that each request has read since. */
function watchPageReads(): () => number[] {
  const spies = [vi.spyOn(IDBObjectStore.prototype, 'get'), vi.spyOn(IDBObjectStore.prototype, 'getAll')];
  return () =>
    spies.flatMap(({ mock }) =>
      mock.calls.flatMap(([asked], at) =>
        Array.isArray(asked instanceof IDBKeyRange ? asked.lower : asked)
          ? [mock.results[at]?.value.result].flat().length
          : [],
      ),
    );
}

test('[STO-7] a short list opens without reading the pages of other keys', async () => {
  await write([...keysOf('a/', 1000), ...keysOf('own/', 10), ...keysOf('z/', 1000)].map((key) => writeOf(key, 200)));
  await rest();
  const pageReads = watchPageReads();
  await reopen();
  expect(await keysOfList('own/')).toEqual(keysOf('own/', 10));
  expect([1, 2]).toContain(pageReads().reduce((sum, pages) => sum + pages, 0));
});

test('[STO-7] a long list reads many pages in each request, and each page once', async () => {
  const keys = keysOf('own/', 2000);
  await write(keys.map((key) => writeOf(key, 400)));
  await rest();
  await write([writeOf('own/1500', 1), ...keysOf('z/', 100).map((key) => writeOf(key, 400))]);
  await rest();
  const pages = (await recordsIn('entries')).filter(([key]) => isPageKey(key) && key[1].startsWith('own/'));
  await reopen();
  const pageReads = watchPageReads();
  expect(await keysOfList('own/')).toEqual(keys);
  expect(pageReads().reduce((sum, read) => sum + read, 0)).toBe(pages.length);
  expect(pageReads().length).toBeLessThan(pages.length / 8);
});

test.each([
  ['is missing', undefined],
  ['has other bytes', new Uint8Array(100)],
])('[STO-43] if a page amid a long list %s, its spare makes up for it', async (_, damaged) => {
  const keys = keysOf('own/', 300);
  await write(keys.map((key) => writeOf(key, 400)));
  await rest();
  await storage.close();
  await replace('entries', (await recordsIn('entries'))[3]?.[0] ?? 0, damaged);
  await reopen();
  expect([await keysOfList('own/'), storage.damage.count]).toEqual([keys, 0]);
});

test('[STO-41] many edits of a list leave a short log, and take no more space', async () => {
  const keys = keysOf('own/', 300);
  await write(keys.map((key) => writeOf(key, 100)));
  await rest();
  const fresh = await diskBytes();
  for (let at = 0; at < 1100; at++) {
    await write([writeOf(keys[at % keys.length] ?? '', 100)]);
    // The tab never pauses.
    vi.advanceTimersByTime(1);
  }
  await compactionsEnded();
  expect((await recordsIn('entries')).length).toBeLessThan(128);
  expect(await diskBytes()).toBeLessThan(1.5 * fresh);
});

test('[STO-41] a tab that never pauses takes one short step after each commit', async () => {
  const keys = keysOf('a/', 3000);
  await write(keys.map((key) => writeOf(key, 400)));
  const adds = vi.spyOn(IDBObjectStore.prototype, 'add');
  const pagesPerCommit: number[] = [];
  for (let at = 0; at < 12; at++) {
    adds.mockClear();
    vi.advanceTimersByTime(50);
    await write([writeOf('b', 1)]);
    // Each reading waits for the transactions before it, so steps in a row would run meanwhile.
    for (let readings = 0; readings < 10; readings++) await recordsIn('values');
    const pages = adds.mock.calls.filter(
      ([, key], call) => Array.isArray(key) && Object(adds.mock.contexts[call]).name === 'entries',
    );
    pagesPerCommit.push(pages.length);
  }
  expect(Math.max(...pagesPerCommit)).toBeLessThan(16);
  expect((await recordsIn('entries')).filter(([key]) => !isPageKey(key))).toHaveLength(12);
  expect([...(await entriesOf(await reopen())).keys()]).toEqual([...keys, 'b']);
});

test('[STO-41] large commits without a pause do not outrun the compaction', async () => {
  const keys = keysOf('a/', 4000);
  await write(keys.map((key) => writeOf(key, 400)));
  await rest();
  for (let at = 0; at < 60; at++) {
    await write(keys.filter((_, place) => place % 20 === at % 20).map((key) => writeOf(key, 400)));
    vi.advanceTimersByTime(1);
    const records = await recordsIn('entries');
    const pages = records.filter(([key]) => isPageKey(key)).length;
    // A compaction begins when the log is as large as the pages.
    expect(records.length - pages).toBeLessThan(2 * pages);
  }
});

test('[STO-41] a visit of 0.3 s compacts a long log that it finds, although it never pauses', async () => {
  await write(keysOf('a/', 3000).map((key) => writeOf(key, 400)));
  await reopen();
  for (let at = 0; at < 3; at++) {
    await write([writeOf('b', 1)]);
    vi.advanceTimersByTime(100);
    for (let readings = 0; readings < 10; readings++) await recordsIn('values');
  }
  expect((await recordsIn('entries')).filter(([key]) => !isPageKey(key))).toHaveLength(2);
});

test('[STO-41] visits that each end after one step finish a compaction', async () => {
  const keys = keysOf('a/', 5000);
  await write(keys.map((key) => writeOf(key, 10)));
  let steps = 0;
  refuseIf(({ objectStoreNames }) => objectStoreNames.contains('entries') && ++steps > 1);
  for (let visit = 0; visit < 3; visit++) {
    steps = 0;
    await reopen();
    await rest();
  }
  expect((await recordsIn('entries')).every(([key]) => isPageKey(key))).toBe(true);
  expect([...(await entriesOf(await reopen())).keys()]).toEqual(keys);
});

test.for([
  ['a delete', 'at the next pause', (put: KeyWrite) => writeOf(put.key, undefined, put.entry)],
  ['a removal', 'at the next pause', (put: KeyWrite) => removalOf(put.key)],
  ['a delete', 'in the next visit', (put: KeyWrite) => writeOf(put.key, undefined, put.entry)],
] as const)('[STO-41] %s takes its value out of a short log %s', async ([, when, endOf]) => {
  const put = writeOf('own/password', 100);
  const value = Buffer.from(put.values[0]?.[1] ?? []);
  const copies = async () =>
    [...(await recordsIn('entries')), ...(await recordsIn('spares'))].filter(([, bytes]) =>
      Buffer.from(bytes).includes(value),
    );
  await write([put]);
  await rest();
  expect(await copies()).toHaveLength(2);
  await write([endOf(put)]);
  if (when === 'in the next visit') await reopen();
  await rest();
  expect(await copies()).toEqual([]);
});

test('[STO-41] deletes in a row share a compaction', async () => {
  for (const key of keysOf('a/', 200)) {
    await write([writeOf(key)]);
    vi.advanceTimersByTime(1000);
    await compactionsEnded();
  }
  await rest();
  expect(compaction.compact).toHaveBeenCalledTimes(2);
  expect((await recordsIn('entries')).every(([key]) => isPageKey(key))).toBe(true);
});

test('[STO-41] a compaction that the disk keeps refusing is tried ever more rarely, and again after a delete', async () => {
  await write(keysOf('a/', 100).map((key) => writeOf(key, 500)));
  const full = refuseIf(() => true);
  for (let seconds = 0; seconds < 3600; seconds += 10) await rest();
  expect(vi.mocked(compaction.compact).mock.calls.length).toBeLessThan(20);
  full.mockRestore();
  await write([writeOf('a/1000')]);
  await rest();
  expect((await recordsIn('entries')).every(([key]) => isPageKey(key))).toBe(true);
});

test('[STO-41] [STO-30] a full disk gets the space of deleted values back', async () => {
  const keys = keysOf('a/', 1000);
  await write(keys.map((key) => writeOf(key, 500)));
  await write(keys.slice(0, 500).map((key) => writeOf(key)));
  const before = await diskBytes();
  // Only a transaction that deletes the log frees more than it takes.
  const deletes = vi.spyOn(IDBObjectStore.prototype, 'delete');
  refuseIf((transaction) => !deletes.mock.contexts.some((store) => Object(store).transaction === transaction));
  await expect(write([writeOf('more', 1)])).rejects.toMatchObject({ kind: 'full' });
  await rest();
  expect(await diskBytes()).toBeLessThan(0.7 * before);
  expect((await entriesOf(await reopen())).size).toBe(1000);
});

test('[STO-41] a disk that takes no longer log still takes deletes', async () => {
  const puts = keysOf('a/', 200).map((key, at) => writeOf(key, at % 2 ? 500 : 600));
  await write(puts.slice(0, 190));
  await rest();
  await write(puts.slice(190));
  const before = await diskBytes();
  const adds = vi.spyOn(IDBObjectStore.prototype, 'add');
  refuseIf((transaction) =>
    adds.mock.calls.some(
      ([, key], at) => typeof key === 'number' && Object(adds.mock.contexts[at]).transaction === transaction,
    ),
  );
  await expect(write([writeOf('more', 1)])).rejects.toMatchObject({ kind: 'full' });
  for (const some of [puts.slice(100), puts.slice(1, 100)])
    await write(some.map(({ key, entry }) => writeOf(key, undefined, entry)));
  expect(await diskBytes()).toBeLessThan(before / 2);
  expect(await recordsIn('values')).toHaveLength(1);
  const entries = await entriesOf(await reopen());
  expect([...entries].flatMap(([key, { live }]) => live.map(() => key))).toEqual(['a/1000']);
});

test('[ID-11] another tab reads all keys although the owner replaces their pages meanwhile', async () => {
  // Far more pages than a scan reads ahead.
  const keys = keysOf('a/', 4000);
  await write([writeOf('own/list', 1), ...keys.map((key) => writeOf(key, 400))]);
  await rest();
  await peek(name, async ({ stored }) => {
    const found: string[] = [];
    for await (const part of stored.rest ?? []) {
      found.push(...part.map(([key]) => key));
      await write(keys.map((key) => writeOf(key, 100 + Math.floor(found.length / 16))));
      await rest();
    }
    expect(found).toEqual([...keys, 'own/list']);
  });
});

test('[ID-11] another tab reads a key whose page the owner replaces before each of many tries', async () => {
  const replacePage = async (): Promise<void> => {
    await write([writeOf('a/deleted')]);
    await rest();
  };
  const put = writeOf('a/tea', 1);
  await write([put]);
  await replacePage();
  const { rowsIn } = Log.prototype;
  let tries = 0;
  vi.spyOn(Log.prototype, 'rowsIn').mockImplementation(async function (this: Log, spans, only) {
    if (only !== undefined && ++tries < 30) await replacePage();
    return rowsIn.call(this, spans, only);
  });
  const { entry } = await peekKey(name, { id: 0, key: 'a/tea', dots: [], withEntry: true });
  expect([entry, tries]).toEqual([put.entry, 30]);
});

/** Writes the key twice, and damages the second record in these stores. */
async function damageLater(key: string, stores: string[], change: (bytes: Uint8Array) => unknown): Promise<KeyWrite> {
  await write([writeOf(key, 50)]);
  const later = writeOf(key, 60);
  await write([writeOf('own/beside', 1), later]);
  await storage.close();
  for (const store of stores) {
    const [number = 0, bytes = new Uint8Array()] = (await recordsIn(store)).at(-1) ?? [];
    await replace(store, number, change(bytes));
  }
  return later;
}

const inLastValue = (bytes: Uint8Array) => bytes.with(-20, (bytes.at(-20) ?? 0) ^ 1);

test.for([
  ['a changed bit', inLastValue],
  ['a record that cannot be deserialized', () => null],
  ['a missing record', () => undefined],
] as const)('[STO-43] %s uncovers no older value, and is an alarm once', async ([, change]) => {
  await damageLater('theirs', ['entries'], change);
  for (const count of [1, 0, 0]) {
    expect([[...(await entriesOf(await reopen())).keys()], storage.damage.count]).toEqual([['own/beside'], count]);
    if (count === 0) await rest();
  }
  expect((await unsyncedIn(name)).damaged).toEqual([]);
});

test('[STO-43] the spare repairs an unsynced row, without an alarm', async () => {
  const { entry } = await damageLater('own/tea', ['entries'], () => null);
  expect([(await entriesOf(await reopen())).get('own/tea'), storage.damage.count]).toEqual([entry, 0]);
  await rest();
  expect((await recordsIn('entries')).map(([key]) => isPageKey(key))).toEqual([true]);
});

test('[STO-43] an unsynced row that is damaged in its spare too counts as unsynced for good', async () => {
  await damageLater('own/tea', ['entries', 'spares'], inLastValue);
  expect((await unsyncedIn(name)).damaged).toEqual(['own/tea']);
  expect([[...(await entriesOf(await reopen())).keys()], storage.damage.count]).toEqual([['own/beside'], 1]);
  await rest();
  expect((await unsyncedIn(name)).damaged).toEqual(['own/tea']);
});

test('[STO-43] the copy of a damaged record keeps no value of its intact rows', async () => {
  const [password, hit] = [writeOf('own/password', 100), writeOf('theirs', 100)];
  await write([password, hit]);
  await storage.close();
  const [number = 0, bytes = new Uint8Array()] = (await recordsIn('entries')).at(-1) ?? [];
  await replace('entries', number, inLastValue(bytes));
  await reopen();
  await rest();
  const copy = Buffer.concat((await recordsIn('damaged')).flatMap(([, parts]) => parts));
  const isKept = ({ values }: KeyWrite) => copy.includes(Buffer.from(values[0]?.[1] ?? []).subarray(0, 80));
  expect([isKept(password), isKept(hit)]).toEqual([false, true]);
});

test('[STO-43] a page whose own key has changed hides no other page', async () => {
  const keys = keysOf('own/', 300);
  await write(keys.map((key) => writeOf(key, 400)));
  await rest();
  await storage.close();
  const [[key, bytes] = []] = await recordsIn('entries');
  await replace('entries', key ?? 0, undefined);
  await replace('entries', [Object(key)[0], 'own/1000', 'own/9'], bytes);
  for (const _opening of [1, 2]) {
    expect([...(await entriesOf(await reopen())).keys()]).toEqual(keys);
    await rest();
  }
});

test('[STO-14] [STO-19] a result that throws, as in Firefox, costs only its record', async () => {
  await write([writeOf('theirs', 1), writeOf('own/tea', 1)]);
  await write([writeOf('other', 1)]);
  await storage.close();
  const { get, getAll } = IDBObjectStore.prototype;
  const throwing = (request: IDBRequest) =>
    Object.defineProperty(request, 'result', {
      get: () => {
        throw new DOMException('', 'DataCloneError');
      },
      set: () => undefined,
    });
  vi.spyOn(IDBObjectStore.prototype, 'getAll').mockImplementation(function (this: IDBObjectStore, ...given) {
    return throwing(getAll.apply(this, given));
  });
  vi.spyOn(IDBObjectStore.prototype, 'get').mockImplementation(function (this: IDBObjectStore, key) {
    const isDamaged = (this.name === 'entries' && key === 1) || key === 'history';
    return isDamaged ? throwing(get.call(this, key)) : get.call(this, key);
  });
  expect([[...(await entriesOf(await reopen())).keys()], storage.damage.count]).toEqual([['other', 'own/tea'], 2]);
});
