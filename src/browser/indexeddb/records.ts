/**
 * Reads and writes the records of a node's database, each within one
 * transaction. The database itself, and when it is open, is in storage.ts.
 */
import { type DBSchema, type IDBPDatabase, type IDBPTransaction, unwrap } from 'idb';
import type { Stored } from '../../api/ports.ts';
import { dotName, isStoreId } from '../../core/ids.ts';
import type { MembershipHistory } from '../../core/ring/history.ts';
import type { Alive, Entry, Found, OpenedEntry, Read, ReapedShard, Write, WriteBatch } from '../../core/storage.ts';
import { lastShards } from '../../runtime/last-shards.ts';
import { randomId } from '../../runtime/random-id.ts';
import { soundAlive } from '../../wire/stored.ts';

export interface Schema extends DBSchema {
  meta: {
    key: 'storeId' | 'epoch' | 'history' | 'alive' | `reaped ${string}`;
    value: string | number | MembershipHistory | Alive | ReapedShard;
  };
  entries: { key: string; value: KeyRecord };
  values: { key: [key: string, dot: string]; value: Uint8Array };
}

/** The entry of a key, and its small values by the names of their dots. They share a record, since two take twice as long to commit. */
interface KeyRecord extends Entry {
  readonly values?: ReadonlyMap<string, Uint8Array>;
}

export type Database = IDBPDatabase<Schema>;

/** The most bytes of a small value. Larger ones have records of their own, which an opening does not read. */
const smallMax = 512;

/** An opening waits for this many keys. The others are read while the node already works ([STO-7]). */
const keysAtOnce = 5000;

/** Entries that one request to IndexedDB reads. */
const pageLength = 500;

/** Begins the transaction for these batches. If one of them is strict, the browser flushes to the disk before `complete`. */
function begin(database: Database, batches: readonly WriteBatch[]): IDBTransaction {
  const durability = batches.some(({ strict }) => strict) ? 'strict' : 'relaxed';
  return unwrap(database).transaction(['meta', 'entries', 'values'], 'readwrite', { durability });
}

/**
 * Writes the batches, all or none. Resolves at the transaction's `complete` event. `begun` gets the transaction, whose requests are all
 * made at once: a tab that is frozen between two of them would block the other tabs' reads.
 */
export async function commit(
  database: Database,
  batches: readonly WriteBatch[],
  begun: (transaction: IDBTransaction) => void,
): Promise<void> {
  const writes = batches.flatMap(({ writes }) => writes);
  const changes = [...changesOf(writes)];
  const keeping = changes.filter(([, change]) => keptSmall(change).length > 0).map(([key]) => key);
  const before = keeping.length > 0 ? await recordsOf(database, keeping) : undefined;
  const transaction = begin(database, batches);
  const ended = endOf(transaction);
  begun(transaction);
  try {
    for (const [key, change] of changes) putKey(transaction, key, change, before?.get(key));
    for (const write of writes) if (write.kind !== 'key') putMeta(transaction, write);
    for (const shard of lastShards(batches)) transaction.objectStore('meta').put(shard, `reaped ${shard.shard}`);
    transaction.commit();
  } catch (error) {
    // Without this the writes before the one that failed would be committed.
    ended.catch(() => undefined);
    transaction.abort();
    throw error;
  }
  await ended;
}

/** Reads all entries and the small values of held prefixes, and takes the next epoch. */
export const readAll = (database: Database): Promise<Stored> => readWith(database, takeEpoch(database));

/** As `readAll`, for the database of another node: it writes nothing, and leaves out the store id and the epoch. */
export function peekAll(database: Database): Promise<Stored> {
  const notes = Promise.all([database.get('meta', 'history'), database.get('meta', 'alive')]);
  return readWith(
    database,
    notes.then(([history, alive]) => ({ storeId: '', epoch: 0, ...notesOf(history, alive) })),
  );
}

async function readWith(database: Database, identity: Promise<Omit<Stored, 'entries'>>): Promise<Stored> {
  // A failure is thrown below, unless a read fails sooner.
  const holds = identity.then(
    ({ alive }) => soundAlive(alive)?.holds ?? [],
    () => [],
  );
  const reaped = readShards(database);
  const pages = readPages(database, holds);
  const entries: Entries = [];
  while (entries.length < keysAtOnce) {
    const { value, done } = await pages.next();
    if (done) return { ...(await identity), ...(await reaped), entries };
    entries.push(...value);
  }
  return { ...(await identity), ...(await reaped), entries, rest: pages };
}

/** Shards that cannot be read do not keep the database from opening: every member has a copy. */
async function readShards(database: Database): Promise<Pick<Stored, 'reaped'>> {
  const records: unknown[] = await database.getAll('meta', IDBKeyRange.bound('reaped ', 'reaped ~')).catch(() => []);
  const reaped = records.filter(
    (record): record is ReapedShard => typeof record === 'object' && record !== null && 'shard' in record,
  );
  return reaped.length > 0 ? { reaped } : {};
}

/** A power cut may take the epoch back, so a writer is not named by it alone ([VER-1]). */
async function takeEpoch(database: Database): Promise<Omit<Stored, 'entries'>> {
  const transaction = database.transaction('meta', 'readwrite', { durability: 'relaxed' });
  transaction.done.catch(() => undefined);
  const { store } = transaction;
  const [storedId, lastEpoch, history, alive] = await Promise.all([
    store.get('storeId'),
    store.get('epoch'),
    store.get('history'),
    store.get('alive'),
  ]);
  const isNew = typeof storedId !== 'string' || !isStoreId(storedId);
  const storeId = isNew ? randomId() : storedId;
  const epoch = !isNew && Number.isSafeInteger(lastEpoch) ? Number(lastEpoch) + 1 : 1;
  await Promise.all([store.put(storeId, 'storeId'), store.put(epoch, 'epoch'), transaction.done]);
  return { storeId, epoch, ...notesOf(history, alive) };
}

type Note = Schema['meta']['value'] | undefined;

function notesOf(history: Note, alive: Note): Pick<Stored, 'history' | 'alive'> {
  const known = typeof alive === 'object' && 'uptime' in alive ? { alive } : {};
  return { history: Array.isArray(history) ? history : [], ...known };
}

type Entries = [key: string, entry: OpenedEntry][];

/** Reads all entries in the order of their keys. A page's keys arrive long before its records, so the next page is requested meanwhile. */
async function* readPages(database: Database, holds: Promise<readonly string[]>): AsyncGenerator<Entries, void> {
  let page: Promise<Entries> | undefined;
  for (let after: string | undefined; ; ) {
    const range = after === undefined ? undefined : IDBKeyRange.lowerBound(after, true);
    const transaction = database.transaction('entries');
    transaction.done.catch(() => undefined);
    const keys = transaction.store.getAllKeys(range, pageLength);
    const records = transaction.store.getAll(range, pageLength);
    const next = Promise.all([keys, records, holds]).then(entriesOf, async () => readEach(database, await keys));
    next.catch(() => undefined);
    if (page) yield await page;
    page = next;
    const found = await keys;
    after = found.at(-1);
    if (found.length < pageLength) return yield await page;
  }
}

/** If a block of the disk is damaged, each record is read by itself. An unreadable one is undefined, which is no sound entry ([STO-14]). */
async function readEach(database: Database, keys: string[]): Promise<Entries> {
  const records = keys.map((key) => database.get('entries', key).catch(() => undefined));
  // No key is empty: this fails only if nothing can be read.
  await database.get('entries', '');
  return entriesOf([keys, (await Promise.all(records)) as KeyRecord[], []]);
}

/** A list is about to show the values of held keys. To read each record again would take longer than the whole opening ([STO-7]). */
const entriesOf = ([keys, records, holds]: [string[], KeyRecord[], readonly string[]]): Entries =>
  records.flatMap((record, index) => {
    const key = keys[index];
    if (key === undefined) return [];
    const preloaded = holds.some((prefix) => key.startsWith(prefix)) && record?.values;
    return [[key, preloaded ? { ...entryOf(record), preloaded } : entryOf(record)]];
  });

/** The record without its values. A damaged record is returned unchanged, and the driver rejects it. */
function entryOf(record: KeyRecord): Entry {
  if (typeof record !== 'object' || record === null) return record;
  const { values, ...entry } = record;
  return entry;
}

/** A transaction that reads keys. */
export type Reading = IDBPTransaction<Schema, ('entries' | 'values')[]>;

export function beginReading(database: Database): Reading {
  const transaction = database.transaction(['entries', 'values']);
  transaction.done.catch(() => undefined);
  return transaction;
}

/** The entry and these values of a key, as they were stored. */
export async function readKey(transaction: Reading, { key, dots, withEntry }: Read): Promise<Found> {
  const record = await transaction.objectStore('entries').get(key);
  const large = transaction.objectStore('values');
  const values = dots.map((dot) => record?.values?.get(dotName(dot)) ?? large.get([key, dotName(dot)]));
  return { entry: withEntry && record ? entryOf(record) : undefined, values: await Promise.all(values) };
}

type KeyWrite = Extract<Write, { kind: 'key' }>;

/** The result of all writes of one transaction for a key. */
interface KeyChange {
  readonly entry: Entry | undefined;
  /** New values, by the names of their dots. */
  readonly values: ReadonlyMap<string, Uint8Array>;
  readonly dropped: ReadonlySet<string>;
  /** Whether a write has removed the key, so that none of its stored values stays. */
  readonly wasRemoved: boolean;
}

function changesOf(writes: readonly Write[]): ReadonlyMap<string, KeyChange> {
  const changes = new Map<string, KeyChange>();
  for (const write of writes)
    if (write.kind === 'key') changes.set(write.key, withWrite(changes.get(write.key), write));
  return changes;
}

function withWrite(before: KeyChange | undefined, { entry, values, drop }: KeyWrite): KeyChange {
  if (entry === undefined) return { entry, values: new Map(), dropped: new Set(), wasRemoved: true };
  const dropped = drop.map(dotName);
  const kept = [...(before?.values ?? [])].filter(([name]) => !dropped.includes(name));
  return {
    entry,
    values: new Map([...kept, ...values.map(([dot, value]) => [dotName(dot), value] as const)]),
    dropped: new Set([...(before?.dropped ?? []), ...dropped]),
    wasRemoved: before?.wasRemoved ?? false,
  };
}

/** The names of the small values that stay. The new record copies them from the old one. */
function keptSmall({ entry, values, wasRemoved }: KeyChange): string[] {
  if (entry === undefined || wasRemoved) return [];
  const small = entry.live.filter(({ size }) => size > 0 && size <= smallMax);
  return small.map(({ dot }) => dotName(dot)).filter((name) => !values.has(name));
}

async function recordsOf(database: Database, keys: readonly string[]): Promise<Map<string, KeyRecord | undefined>> {
  const entries = beginReading(database).objectStore('entries');
  return new Map(await Promise.all(keys.map(async (key) => [key, await entries.get(key)] as const)));
}

function putKey(transaction: IDBTransaction, key: string, change: KeyChange, before: KeyRecord | undefined): void {
  const { entry, values, dropped, wasRemoved } = change;
  const entries = transaction.objectStore('entries');
  const large = transaction.objectStore('values');
  // An array sorts after every string: this is all of the key's values.
  if (wasRemoved) large.delete(IDBKeyRange.bound([key], [key, []]));
  else for (const name of dropped) large.delete([key, name]);
  if (entry === undefined) {
    entries.delete(key);
    return;
  }
  const small = new Map<string, Uint8Array>();
  for (const [name, value] of values)
    if (value.length <= smallMax) small.set(name, compact(value));
    else large.put(compact(value), [key, name]);
  for (const name of before ? keptSmall(change) : []) {
    const value = before?.values?.get(name);
    if (value) small.set(name, value);
  }
  entries.put(small.size > 0 ? { ...entry, values: small } : entry, key);
}

function putMeta(transaction: IDBTransaction, write: Exclude<Write, KeyWrite>): void {
  const meta = transaction.objectStore('meta');
  if (write.kind === 'epoch') meta.put(write.epoch, write.kind);
  else if (write.kind === 'history') meta.put(write.history, write.kind);
  else meta.put(write.alive, write.kind);
}

/** Copies a view of a larger buffer, because IndexedDB would store that whole buffer. */
function compact(value: Uint8Array): Uint8Array {
  return value.byteLength === value.buffer.byteLength ? value : new Uint8Array(value);
}

function endOf(transaction: IDBTransaction): Promise<void> {
  return new Promise((resolve, reject) => {
    transaction.addEventListener('complete', () => resolve());
    transaction.addEventListener('abort', () => reject(transaction.error ?? new DOMException('aborted', 'AbortError')));
  });
}
