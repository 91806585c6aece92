/** The log against a Map, and what its commits and compactions cost. */
import 'fake-indexeddb/auto';
import { deleteDB, openDB } from 'idb';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import type { Stored } from '../../api/ports.ts';
import { sleep } from '../../async/sleep.ts';
import type { Dot } from '../../core/ids.ts';
import type { Entry, Write } from '../../core/storage.ts';
import type { NodeData } from '../../runtime/host.ts';
import * as compaction from './compaction.ts';
import { jobsEnded } from './compactor.fixture.ts';
import { Log } from './log.ts';
import { peek, peekKey } from './peek.ts';
import { isSegmentKey, nameOf } from './schema.ts';
import { IdbStorage } from './storage.ts';
import { unsyncedIn } from './unsynced.ts';
import * as writing from './writing.ts';

// These tests hold the clock, and their disk frees space at once.
vi.mock('../../async/sleep.ts', () => ({ sleep: vi.fn(async () => undefined) }));

vi.mock('./compactor.ts', { spy: true });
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
  await jobsEnded();
  storage = new IdbStorage(name);
  return storage.open(() => undefined);
}

async function rest(): Promise<void> {
  vi.advanceTimersByTime(10_000);
  await jobsEnded();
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

function refuse(transaction: IDBTransaction): void {
  Object.defineProperty(transaction, 'error', { value: new DOMException('', 'QuotaExceededError') });
  transaction.abort();
}

/** The disk refuses each write transaction for which `refuses` is true. */
function refuseIf(refuses: (transaction: IDBTransaction) => boolean) {
  const { commit } = IDBTransaction.prototype;
  return vi.spyOn(IDBTransaction.prototype, 'commit').mockImplementation(function (this: IDBTransaction) {
    if (this.mode === 'readonly' || !refuses(this)) return commit.call(this);
    refuse(this);
  });
}

const reserve = 'tabring/reserve';
const hasReserve = async (): Promise<boolean> => (await indexedDB.databases()).some(({ name }) => name === reserve);

const page = new EventTarget();

beforeEach(async ({ task }) => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  vi.spyOn(compaction, 'compact');
  await deleteDB(reserve);
  vi.stubGlobal('addEventListener', page.addEventListener.bind(page));
  name = task.id;
  storage = new IdbStorage(name);
  await storage.open(() => undefined);
  await write([note]);
});

afterEach(async () => {
  await storage.close();
  await jobsEnded();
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

  async function edit(count: number, some = below(2) ? keys : keys.slice(395, 405)): Promise<void> {
    const after = new Map(model);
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

  /** Short records, which are too light for a compaction. So two sweeps rewrite them, in several steps. */
  async function trickle(): Promise<void> {
    for (const records of [30, 10]) {
      for (let at = 0; at < records; at++) await edit(3, keys.slice(380, 420));
      await rest();
    }
    await peek(name, async (data) => expect(await lostIn(data)).toEqual([]));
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
    // A record and its sidecar are not both damaged.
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
    if (choice < 2) await trickle();
    else if (choice < 9) await edit(pick([1, 1, 3, 30, 500]));
    else if (choice < 13) vi.advanceTimersByTime(pick([1000, 10_000]));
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
  expect((await recordsIn('entries')).some(([key]) => isSegmentKey(key))).toBe(true);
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

/** Returns a function that gives the number of segments that each request has read since. */
function watchSegmentReads(): () => number[] {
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

test('[STO-7] a short list opens without reading the segments of other keys', async () => {
  await write([...keysOf('a/', 1000), ...keysOf('own/', 10), ...keysOf('z/', 1000)].map((key) => writeOf(key, 200)));
  await rest();
  const segmentReads = watchSegmentReads();
  await reopen();
  expect(await keysOfList('own/')).toEqual(keysOf('own/', 10));
  expect([1, 2]).toContain(segmentReads().reduce((sum, segments) => sum + segments, 0));
});

test('[STO-7] a long list reads many segments in each request, and each segment once', async () => {
  const keys = keysOf('own/', 2000);
  await write(keys.map((key) => writeOf(key, 400)));
  await rest();
  await write([writeOf('own/1500', 1), ...keysOf('z/', 400).map((key) => writeOf(key, 400))]);
  await rest();
  const segments = (await recordsIn('entries')).filter(([key]) => isSegmentKey(key) && key[1].startsWith('own/'));
  await reopen();
  const segmentReads = watchSegmentReads();
  expect(await keysOfList('own/')).toEqual(keys);
  expect(segmentReads().reduce((sum, read) => sum + read, 0)).toBe(segments.length);
  expect(segmentReads().length).toBeLessThan(segments.length / 8);
});

test.each([
  ['is missing', undefined],
  ['has other bytes', new Uint8Array(100)],
])('[STO-43] if a segment amid a long list %s, its sidecar makes up for it', async (_, damaged) => {
  const keys = keysOf('own/', 300);
  await write(keys.map((key) => writeOf(key, 400)));
  await rest();
  await storage.close();
  await replace('entries', (await recordsIn('entries'))[3]?.[0] ?? 0, damaged);
  await reopen();
  expect([await keysOfList('own/'), storage.damage.count]).toEqual([keys, 0]);
});

test('[STO-41] many edits of a list leave a short log, and take little more space', async () => {
  const keys = keysOf('own/', 300);
  await write(keys.map((key) => writeOf(key, 400)));
  await rest();
  const fresh = await diskBytes();
  for (let at = 0; at < 1100; at++) {
    await write([writeOf(keys[at % keys.length] ?? '', 400)]);
    // The tab never pauses.
    vi.advanceTimersByTime(20);
  }
  await jobsEnded();
  expect((await recordsIn('entries')).length).toBeLessThan(200);
  expect(await diskBytes()).toBeLessThan(2 * fresh);
});

/** Returns a function that gives the bytes that were written since. */
function watchWrites(): () => number {
  const spies = [vi.spyOn(IDBObjectStore.prototype, 'add'), vi.spyOn(IDBObjectStore.prototype, 'put')];
  return () => spies.flatMap(({ mock }) => mock.calls).reduce((sum, [record]) => sum + (record.byteLength ?? 0), 0);
}

test.for([2000, 8000])('[STO-41] scattered edits among %i keys cost a fixed multiple of their size', async (count) => {
  const keys = keysOf('a/', count);
  await write(keys.map((key) => writeOf(key, 400)));
  await rest();
  const rowBytes = (await diskBytes()) / count;
  const written = watchWrites();
  for (let edits = 100; edits <= count; edits += 100) {
    await write(Array.from({ length: 100 }, (_, at) => writeOf(keys[((edits + at) * 7919) % count] ?? '', 400)));
    await rest();
    expect(written()).toBeLessThan(5 * edits * rowBytes);
  }
  expect(vi.mocked(compaction.compact).mock.calls.length).toBeGreaterThan(2);
});

test('[STO-41] a commit waits for one short step of a compaction at most', async () => {
  await write(keysOf('a/', 3000).map((key) => writeOf(key, 400)));
  const written = watchWrites();
  vi.advanceTimersByTime(1000);
  await write([writeOf('b', 1)]);
  const meanwhile = written();
  await jobsEnded();
  // The next step has begun too.
  expect(meanwhile).toBeLessThan(written() / 3);
});

test('[STO-41] under many small commits, no step of a compaction grows with the log or with their number', async () => {
  const keys = keysOf('a/', 3000);
  await write(keys.map((key) => writeOf(key, 400)));
  await rest();
  const edit = (at: number) => write([writeOf(keys[(at * 7919) % keys.length] ?? '', 400)]);
  for (let at = 0; at < 600; at++) await edit(at);
  const logKeys = (await recordsIn('entries')).map(([key]) => key).filter((key) => !isSegmentKey(key));
  const deletes = vi.spyOn(IDBObjectStore.prototype, 'delete');
  let isOver = false;
  void rest().then(() => {
    isOver = true;
  });
  for (let at = 0; !isOver; at++) await edit(at);

  const calls = deletes.mock.calls.map(([key], at) => ({ key, store: deletes.mock.contexts[at] as IDBObjectStore }));
  const ofEntries = calls.filter(({ store }) => store.name === 'entries');
  const replaced = ofEntries.filter(({ key }) => Array.isArray(key));
  const steps = [...Map.groupBy(replaced, ({ store }) => store.transaction).values()];
  expect(Math.max(...steps.map(({ length }) => length))).toBe(8);
  const gone = ofEntries.flatMap(({ key }) =>
    key instanceof IDBKeyRange ? logKeys.filter((each) => key.includes(each)).length : [],
  );
  expect(gone.at(-1)).toBe(600);
  expect(Math.max(...gone.map((sum, at) => sum - (gone[at - 1] ?? 0)))).toBeLessThanOrEqual(128);
});

test('[OVR-6] a compaction yields after its steps while commits come, and not otherwise', async () => {
  let ms = 0;
  vi.spyOn(performance, 'now').mockImplementation(() => (ms += 20));
  const keys = keysOf('a/', 3000);
  const rewrite = () => write(keys.map((key) => writeOf(key, 400)));
  await rewrite();
  vi.mocked(sleep).mockClear();
  await rest();
  expect(sleep).not.toHaveBeenCalled();
  await rewrite();
  let isOver = false;
  void rest().then(() => {
    isOver = true;
  });
  for (let at = 0; !isOver && at < 10_000; at++) await write([writeOf('b', 1)]);
  expect(sleep).toHaveBeenCalled();
});

test('[STO-41] large commits without a pause do not outrun the compaction', async () => {
  const keys = keysOf('a/', 4000);
  await write(keys.map((key) => writeOf(key, 400)));
  await rest();
  for (let at = 0; at < 60; at++) {
    await write(keys.filter((_, place) => place % 20 === at % 20).map((key) => writeOf(key, 400)));
    vi.advanceTimersByTime(250);
    const records = await recordsIn('entries');
    const segments = records.filter(([key]) => isSegmentKey(key)).length;
    expect(records.length - segments).toBeLessThan(2 * segments);
  }
});

test('[STO-41] a visit of 0.3 s compacts a long log that it finds, although it never pauses', async () => {
  await write(keysOf('a/', 3000).map((key) => writeOf(key, 400)));
  await reopen();
  for (let at = 0; at < 3; at++) {
    await write([writeOf('b', 1)]);
    vi.advanceTimersByTime(100);
    await jobsEnded();
  }
  expect((await recordsIn('entries')).filter(([key]) => !isSegmentKey(key))).toHaveLength(2);
});

test('[STO-41] visits that each end after one step write all segments, and go on to delete the log', async () => {
  const keys = keysOf('a/', 1500);
  await write(keys.map((key) => writeOf(key, 100)));
  let steps = 0;
  refuseIf(({ objectStoreNames }) => objectStoreNames.contains('entries') && ++steps > 1);
  for (let visit = 0; visit < 4; visit++) {
    steps = 0;
    await reopen();
    await rest();
  }
  const stored = (await recordsIn('entries')).map(([key]) => key);
  expect(stored.filter(isSegmentKey).at(-1)?.[2]).toBe(keys.at(-1));
  expect(stored).not.toContain(1);
  expect([...(await entriesOf(await reopen())).keys()]).toEqual(keys);
});

test.for([
  ['a delete', 'within 5 s', (put: KeyWrite) => writeOf(put.key, undefined, put.entry)],
  ['a removal', 'within 5 s', (put: KeyWrite) => removalOf(put.key)],
  ['a delete', 'in the next visit', (put: KeyWrite) => writeOf(put.key, undefined, put.entry)],
] as const)('[STO-46] %s takes its value out of a short log %s', async ([, when, endOf]) => {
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
  vi.advanceTimersByTime(5000);
  await jobsEnded();
  expect(await copies()).toEqual([]);
});

const diskHas = async ({ values }: KeyWrite): Promise<boolean> =>
  [...(await recordsIn('entries')), ...(await recordsIn('spares'))].some(([, bytes]) =>
    Buffer.from(bytes).includes(Buffer.from(values[0]?.[1] ?? [])),
  );

test('[STO-46] a delete takes its values out of a long log and their segment, and rewrites no other segment', async () => {
  const keys = keysOf('own/', 3000);
  // Each value of this length is the only one with its byte.
  const [first, second] = [writeOf('own/2000 password', 500), writeOf('own/2000 password', 500)];
  await write([first, ...keys.map((key) => writeOf(key, 400))]);
  await rest();
  const edits = keys.filter((_, at) => at % 20 === 0).map((key) => writeOf(key, 10));
  await write([...edits, second]);
  await rest();
  expect([await diskHas(first), await diskHas(second)]).toEqual([true, true]);
  const written = watchWrites();
  await write([writeOf(second.key, undefined, second.entry)]);
  // A new value of the key does not keep the deleted ones on the disk.
  await write([writeOf(second.key, 1)]);
  await rest();
  expect([await diskHas(first), await diskHas(second)]).toEqual([false, false]);
  expect(written()).toBeLessThan(80_000);
  const entries = await entriesOf(await reopen());
  for (const { key, entry } of edits) expect(entries.get(key)).toEqual(entry);
  expect(entries.get(second.key)?.live[0]?.size).toBe(1);
});

test('[STO-46] a sweep brings back no row that an earlier sweep of several steps has taken', async () => {
  const [firsts, seconds] = [keysOf('own/a', 20), keysOf('own/b', 20)];
  for (const [at, key] of firsts.entries()) await write([writeOf(key, 10), writeOf(seconds[at] ?? '', 10)]);
  for (const keys of [firsts, seconds]) {
    await write(keys.map((key) => writeOf(key)));
    await rest();
  }
  expect([...(await entriesOf(await reopen())).values()].flatMap(({ live }) => live)).toEqual([]);
});

const noteUpTo = (upTo: number): Write => ({
  kind: 'alive',
  alive: { uptime: 0, at: 0, synced: { by: 'devices', upTo, except: [] } },
});

test.for([
  [300, 'this visit'],
  [300, 'the next visit'],
  [20, 'this visit'],
  [20, 'the next visit'],
] as const)(
  '[STO-46] %i rows that become synced are stored once in %s, and an unsynced row keeps its copy',
  async ([count, when]) => {
    const last = writeOf('own/unsynced', 10);
    await write(keysOf('own/', count).map((key) => writeOf(key, 500)));
    await rest();
    const twice = await diskBytes();
    await write([{ ...last, entry: { ...(last.entry as Entry), serial: 7 } }, noteUpTo(6)]);
    if (when === 'the next visit') await reopen();
    await rest();
    expect(await diskBytes()).toBeLessThan(0.56 * twice);
    await storage.close();
    await replace('entries', (await recordsIn('entries')).findLast(([key]) => !isSegmentKey(key))?.[0] ?? 0, null);
    expect([(await entriesOf(await reopen())).size, storage.damage.count]).toEqual([count + 1, 0]);
  },
);

test.for(['its record', 'a record that a delete rewrites', 'a segment that a delete rewrites'] as const)(
  '[STO-43] [STO-46] a value that a later unsynced row keeps has its copy in %s, until that row is synced',
  async (place) => {
    const [first, other] = [writeOf('own/note', 500), writeOf('own/other', 10)];
    await write([
      first,
      other,
      ...(place.includes('segment') ? keysOf('a/', 300).map((key) => writeOf(key, 500)) : []),
    ]);
    await rest();
    const second = writeOf(first.key, 10, first.entry, first.entry?.live);
    // The note lists only the serials that entries have now.
    const alive = { uptime: 0, at: 0, synced: { by: 'devices', upTo: 7, except: [7, 7] } };
    await write([
      { ...second, entry: { ...(second.entry as Entry), serial: 7 } },
      { kind: 'alive', alive },
    ]);
    if (place !== 'its record') await write([removalOf(other.key)]);
    await rest();
    const value = Buffer.from(first.values[0]?.[1] ?? []);
    const copies = async () => (await recordsIn('spares')).filter(([, bytes]) => Buffer.from(bytes).includes(value));
    expect(await copies()).toHaveLength(1);
    await write([noteUpTo(7)]);
    await rest();
    expect(await copies()).toEqual([]);
  },
);

test('[STO-1] [STO-46] a commit that is stored despite its failure does not undo a later delete', async () => {
  const put = writeOf('own/tea', 10);
  vi.spyOn(writing, 'writeAtOnce').mockImplementationOnce(async (...given) => {
    await writing.writeAtOnce(...given);
    throw new DOMException('the flush has failed', 'UnknownError');
  });
  await expect(write([put])).rejects.toMatchObject({ kind: 'failed' });
  const deletion = writeOf(put.key);
  await write([deletion]);
  await rest();
  expect((await entriesOf(await reopen())).get(put.key)).toEqual(deletion.entry);
});

test('[STO-46] an opening reads no sidecar that an earlier one has looked into, until its rows are synced', async () => {
  await write(keysOf('own/', 300).map((key) => writeOf(key, 500)));
  await rest();
  await reopen();
  await rest();
  const twice = await diskBytes();
  const gets = vi.spyOn(IDBObjectStore.prototype, 'get');
  await reopen();
  await rest();
  expect(gets.mock.contexts.filter((store) => Object(store).name === 'spares')).toEqual([]);
  await write([noteUpTo(6)]);
  await rest();
  expect(await diskBytes()).toBeLessThan(0.56 * twice);
});

test('[STO-41] a compaction that the disk keeps refusing is tried ever more rarely, and again after a delete', async () => {
  await write(keysOf('a/', 300).map((key) => writeOf(key, 500)));
  const full = refuseIf(() => true);
  for (let seconds = 0; seconds < 3600; seconds += 10) await rest();
  expect(vi.mocked(compaction.compact).mock.calls.length).toBeLessThan(20);
  full.mockRestore();
  await write([writeOf('a/1000')]);
  await rest();
  expect((await recordsIn('entries')).every(([key]) => isSegmentKey(key))).toBe(true);
});

test('[STO-41] [STO-30] a full disk gets the space of replaced values back, in small steps', async () => {
  const keys = keysOf('a/', 1000);
  await write(keys.map((key) => writeOf(key, 500)));
  await rest();
  await write(keys.filter((_, at) => at % 2).map((key) => writeOf(key, 1)));
  const before = await diskBytes();
  const deletes = vi.spyOn(IDBObjectStore.prototype, 'delete');
  const adds = vi.spyOn(IDBObjectStore.prototype, 'add');
  const callsOf = ({ mock }: typeof deletes | typeof adds, transaction: IDBTransaction): number =>
    mock.contexts.filter((store) => Object(store).transaction === transaction).length;
  // There is space only to replace one segment and its sidecar.
  refuseIf((transaction) => callsOf(deletes, transaction) === 0 || callsOf(adds, transaction) > 2);
  await expect(write([writeOf('more', 1)])).rejects.toMatchObject({ kind: 'full' });
  await rest();
  expect(await diskBytes()).toBeLessThan(0.7 * before);
  expect((await entriesOf(await reopen())).size).toBe(1000);
});

test('[STO-45] a full disk gives up the reserve for deletes, and takes no new value until it is back', async () => {
  const puts = keysOf('a/', 200).map((key, at) => writeOf(key, at % 2 ? 500 : 600));
  await write(puts);
  await expect.poll(hasReserve).toBe(true);
  const before = await diskBytes();
  const spent = vi.spyOn(indexedDB, 'deleteDatabase');
  refuseIf(() => spent.mock.calls.length === 0);
  const { put } = IDBObjectStore.prototype;
  const noReserve = vi.spyOn(IDBObjectStore.prototype, 'put').mockImplementation(function (
    this: IDBObjectStore,
    ...given
  ) {
    const request = put.apply(this, given);
    if (this.name === 'reserve') refuse(this.transaction);
    return request;
  });
  await expect(write([writeOf('more', 1)])).rejects.toMatchObject({ kind: 'full' });
  await write(puts.slice(1).map(({ key, entry }) => writeOf(key, undefined, entry)));
  await expect(write([writeOf('more', 1)])).rejects.toMatchObject({ kind: 'full' });
  await rest();
  expect(await diskBytes()).toBeLessThan(before / 2);
  expect(await recordsIn('values')).toHaveLength(1);

  noReserve.mockRestore();
  await write([writeOf('more', 1)]);
  expect(await hasReserve()).toBe(true);
  const entries = await entriesOf(await reopen());
  expect([...entries].flatMap(([key, { live }]) => live.map(() => key))).toEqual(['a/1000', 'more']);
});

test('[STO-1] a transaction with a failed request is not stored, even if the browser completes it', async () => {
  await write([writeOf('first', 1)]);
  await replace('entries', 2, new Uint8Array());
  const { add } = IDBObjectStore.prototype;
  vi.spyOn(IDBObjectStore.prototype, 'add').mockImplementation(function (this: IDBObjectStore, ...given) {
    const request = add.apply(this, given);
    request.addEventListener('error', (event) => event.preventDefault());
    return request;
  });
  await expect(write([writeOf('second', 1)])).rejects.toMatchObject({ kind: 'failed' });
});

test('[ID-11] another tab reads all keys although the owner replaces their segments meanwhile', async () => {
  // Far more segments than a scan reads ahead.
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

test('[ID-11] another tab reads a key whose segment the owner replaces before each of many tries', async () => {
  const replaceSegment = async (): Promise<void> => {
    await write([writeOf('a/deleted')]);
    await rest();
  };
  const put = writeOf('a/tea', 1);
  await write([put, ...keysOf('z/', 300).map((key) => writeOf(key, 500))]);
  await rest();
  const { rowsIn } = Log.prototype;
  let tries = 0;
  vi.spyOn(Log.prototype, 'rowsIn').mockImplementation(async function (this: Log, spans, only) {
    if (only !== undefined && ++tries < 30) await replaceSegment();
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

test('[STO-43] the sidecar repairs an unsynced row, without an alarm', async () => {
  const { entry } = await damageLater('own/tea', ['entries'], () => null);
  expect([(await entriesOf(await reopen())).get('own/tea'), storage.damage.count]).toEqual([entry, 0]);
  await rest();
  expect((await recordsIn('entries')).map(([key]) => isSegmentKey(key))).toEqual([true]);
});

test('[STO-43] an unsynced row that is damaged in its sidecar too counts as unsynced for good', async () => {
  await damageLater('own/tea', ['entries', 'spares'], inLastValue);
  expect((await unsyncedIn(name)).damaged).toEqual(['own/tea']);
  expect([[...(await entriesOf(await reopen())).keys()], storage.damage.count]).toEqual([['own/beside'], 1]);
  await rest();
  expect((await unsyncedIn(name)).damaged).toEqual(['own/tea']);
});

test('a lost unsynced write counts in each opening until it is dismissed, and holds up an erasure even then', async () => {
  await damageLater('own/tea', ['entries', 'spares'], inLastValue);
  for (const isLost of [true, true, false]) {
    await reopen();
    await rest();
    expect(storage.damage.hasCostUnsynced).toBe(isLost);
    if (storage.damage.count === 0) await storage.damage.dismiss();
  }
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

test('[STO-43] a segment whose own key has changed hides no other segment', async () => {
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
