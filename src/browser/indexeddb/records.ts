/**
 * Reads and writes the records of a node's database, each within one
 * transaction. The database itself, and when it is open, is in storage.ts.
 */
import { type IDBPTransaction, unwrap } from 'idb';
import { dotName } from '../../core/ids.ts';
import type { Entry, Found, Read, Write, WriteBatch } from '../../core/storage.ts';
import { lastShards } from '../../runtime/last-shards.ts';
import { atOnce } from './at-once.ts';
import { checksumOf, isIntact, withChecksum } from './checksums.ts';
import type { Damage } from './damage.ts';
import { deletedKey } from './record-keys.ts';
import type { Database, KeyRecord, Schema } from './schema.ts';

/** The most bytes of a small value. Larger ones have records of their own, which an opening does not read. */
const smallMax = 512;

/** Begins the transaction for these batches. If one of them is strict, the browser flushes to the disk before `complete`. */
function begin(database: Database, batches: readonly WriteBatch[]): IDBTransaction {
  const durability = batches.some(({ strict }) => strict) ? 'strict' : 'relaxed';
  // An idle tab writes only notes. If it is stopped before their commit, other tabs can still read the files that it lends.
  const hasKeys = batches.some(({ writes }) => writes.some(({ kind }) => kind === 'key'));
  return unwrap(database).transaction(hasKeys ? ['meta', 'entries', 'values'] : ['meta'], 'readwrite', { durability });
}

/**
 * Writes the batches, all or none. Resolves at the transaction's `complete` event. `begun` gets the transaction, and all batches in it.
 * Its requests are all made at once: a tab that is frozen between two of them would block the other tabs' reads.
 */
export async function commit(
  database: Database,
  given: readonly WriteBatch[],
  damage: Damage,
  begun: (transaction: IDBTransaction, batches: readonly WriteBatch[]) => void,
): Promise<void> {
  const writes = given.flatMap(({ writes }) => writes);
  const changes = [...changesOf(writes)];
  const keeping = changes.filter(([, change]) => keptIn(change).length > 0).map(([key]) => key);
  const before = keeping.length > 0 ? await recordsOf(database, keeping, damage) : undefined;
  const removals = damage.hasExposed ? await damage.keep(database, new Set(changes.map(([key]) => key))) : [];
  const batches = [...given, { id: 0, writes: removals, strict: false }];
  const transaction = begin(database, batches);
  const ended = endOf(transaction);
  try {
    begun(transaction, batches);
    for (const [key, change] of [...changes, ...changesOf(removals)])
      putKey(transaction, key, change, before?.get(key));
    for (const write of writes) if (write.kind !== 'key') putMeta(transaction, write);
    for (const shard of lastShards(batches))
      transaction.objectStore('meta').put(withChecksum('reaped', shard), `reaped ${shard.shard}`);
    transaction.commit();
  } catch (error) {
    // Without this the writes before the one that failed would be committed.
    ended.catch(() => undefined);
    transaction.abort();
    throw error;
  }
  await ended;
}

/** Undefined if the record is damaged. The driver checks the shape of the others. */
export function intact(key: string, record: KeyRecord | undefined, damage: Damage): KeyRecord | undefined {
  if (isIntact(key, record)) return record;
  damage.inKey(key, record);
  return undefined;
}

/** The record without its values and checksums. */
export function entryOf({ values, large, checksum, ...entry }: KeyRecord): Entry {
  return entry;
}

/** A transaction that reads keys. */
export type Reading = IDBPTransaction<Schema, ('entries' | 'values')[]>;

/** It takes requests until the next microtask, and is then committed, for the reason in at-once.ts. */
export function beginReading(database: Database): Reading {
  const transaction = database.transaction(['entries', 'values']);
  transaction.done.catch(() => undefined);
  Promise.resolve()
    .then(() => transaction.commit())
    .catch(() => undefined);
  return transaction;
}

/** The entry and these values of a key, as they were stored. A damaged one is missing. */
export async function readKey(transaction: Reading, { key, dots, withEntry }: Read, damage: Damage): Promise<Found> {
  const entries = transaction.objectStore('entries');
  const names = dots.map(dotName);
  const [live, deleted, ...large] = await Promise.all([
    entries.get(key),
    withEntry ? entries.get(deletedKey(key)) : undefined,
    ...names.map((name) => transaction.objectStore('values').get([key, name])),
  ]);
  const stored = live === undefined ? deleted : live;
  const record = stored === undefined ? undefined : intact(key, stored, damage);
  const checked = (name: string, value: Uint8Array | undefined): Uint8Array | undefined => {
    const checksum = stored?.large?.[name];
    // An earlier build has stored it, unless damage has removed its checksum.
    if (checksum === undefined) return record === stored ? value : undefined;
    if (checksum === checksumOf(key, value)) return value;
    damage.inKey(key, stored);
    return undefined;
  };
  const values = names.map((name, at) => record?.values?.get(name) ?? checked(name, large[at]));
  return { entry: withEntry && record ? entryOf(record) : undefined, values };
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

/** The names of the values that stay. The new record copies the small ones, and the checksums of the others, from the old one. */
function keptIn({ entry, values, wasRemoved }: KeyChange): string[] {
  if (entry === undefined || wasRemoved) return [];
  const stored = entry.live.filter(({ size }) => size > 0);
  return stored.map(({ dot }) => dotName(dot)).filter((name) => !values.has(name));
}

type Kept = Pick<KeyRecord, 'values' | 'large'>;

/** Leaves out the small values of a damaged record, which would otherwise get a valid checksum. */
async function recordsOf(database: Database, keys: readonly string[], damage: Damage): Promise<Map<string, Kept>> {
  const records = await atOnce(database.transaction('entries'), ({ store }) => keys.map((key) => store.get(key)));
  const keptOf = (key: string, record: KeyRecord | undefined): Kept =>
    (record && intact(key, record, damage)) ?? { large: { ...record?.large } };
  return new Map(keys.map((key, at) => [key, keptOf(key, records[at])]));
}

function putKey(transaction: IDBTransaction, key: string, change: KeyChange, before: Kept | undefined): void {
  const { entry, values, dropped, wasRemoved } = change;
  const entries = transaction.objectStore('entries');
  const large = transaction.objectStore('values');
  // An array sorts after every string: this is all of the key's values.
  if (wasRemoved) large.delete(IDBKeyRange.bound([key], [key, []]));
  else for (const name of dropped) large.delete([key, name]);
  if (entry === undefined || entry.live.length + values.size === 0) {
    entries.delete(key);
    if (entry) entries.put(withChecksum(key, entry), deletedKey(key));
    else entries.delete(deletedKey(key));
    return;
  }
  const small = new Map<string, Uint8Array>();
  const sums: [name: string, checksum: number][] = [];
  for (const [name, value] of values) {
    if (value.length <= smallMax) {
      small.set(name, compact(value));
      continue;
    }
    large.put(compact(value), [key, name]);
    sums.push([name, checksumOf(key, value)]);
  }
  for (const name of before ? keptIn(change) : []) {
    const [value, sum] = [before?.values?.get(name), before?.large?.[name]];
    if (value) small.set(name, value);
    if (sum !== undefined) sums.push([name, sum]);
  }
  const record = {
    ...entry,
    ...(small.size > 0 && { values: small }),
    ...(sums.length > 0 && { large: Object.fromEntries(sums) }),
  };
  entries.put(withChecksum(key, record), key);
}

function putMeta(transaction: IDBTransaction, write: Exclude<Write, KeyWrite>): void {
  const meta = transaction.objectStore('meta');
  if (write.kind === 'epoch') meta.put(write.epoch, write.kind);
  else meta.put(withChecksum(write.kind, write.kind === 'history' ? write.history : write.alive), write.kind);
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
