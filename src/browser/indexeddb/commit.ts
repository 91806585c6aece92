/**
 * Appends batches to the log, all or none. The invariant: a commit reads nothing, and makes all its requests before it returns. So a page
 * that ends right after an edit has handed that edit to the browser ([STO-8]).
 */
import { type Dot, dotName } from '../../core/ids.ts';
import type { Entry, Write, WriteBatch } from '../../core/storage.ts';
import { lastShards } from '../../runtime/last-shards.ts';
import { checksumOf, withChecksum } from './checksums.ts';
import type { Log } from './log.ts';
import { addRecord, divide } from './records.ts';
import { type Row, rowOf, type StoredValue } from './rows.ts';
import { writeAtOnce } from './writing.ts';

/** The most bytes of a short value. Longer ones have records of their own, which an opening does not read. */
const shortMax = 512;

type KeyWrite = Extract<Write, { kind: 'key' }>;

/** Resolves at the transaction's `complete` event, when the log's tail has the rows too. `begun` gets the transaction. */
export async function commit(
  log: Log,
  batches: readonly WriteBatch[],
  begun: (transaction: IDBTransaction) => void,
): Promise<void> {
  const { database, damage } = log;
  const writes = batches.flatMap(({ writes }) => writes);
  const changes = [...changesOf(writes)];
  const note = (writes.findLast((write) => write.kind === 'alive')?.alive ?? { synced: damage.note }).synced;
  // A full disk must still take the writes of other keys, which may free it.
  const needsCopies = changes.some(([key]) => damage.isExposed(key));
  // An idle tab writes only notes. If it is stopped before their commit, other tabs can still read the files that it lends.
  const stores = [
    'notes',
    ...(changes.length > 0 ? ['entries', 'spares', 'values'] : []),
    ...(needsCopies ? ['damaged'] : []),
  ];
  const isStrict = batches.some(({ strict }) => strict);
  let records: (readonly [key: number, rows: Row[]])[] = [];
  await writeAtOnce(database, stores, isStrict, (transaction) => {
    begun(transaction);
    if (needsCopies) damage.storeWith(transaction);
    const all = changes.map(([key, change]) => putValues(transaction, key, change));
    records = divide(all).map((rows) => [log.nextNumber(), rows]);
    for (const [key, rows] of records) addRecord(transaction, key, rows, note);
    const notes = transaction.objectStore('notes');
    for (const write of writes) if (write.kind !== 'key') notes.put(recordOf(write), write.kind);
    for (const shard of lastShards(batches)) notes.put(withChecksum('reaped', shard), `reaped ${shard.shard}`);
  });
  damage.note = note;
  for (const [key, rows] of records) log.appended(key, rows);
}

/** The result of all writes of one transaction for a key. */
interface KeyChange {
  entry: Entry | undefined;
  /** By the names of their dots: the new values, and undefined for the dropped ones. */
  readonly values: Map<string, Uint8Array | undefined>;
  /** Whether a write has removed the key, so that none of its stored values stays. */
  readonly wasRemoved: boolean;
}

function changesOf(writes: readonly Write[]): ReadonlyMap<string, KeyChange> {
  const changes = new Map<string, KeyChange>();
  for (const write of writes) {
    if (write.kind !== 'key') continue;
    const { key, entry, values, drop } = write;
    const change = (entry && changes.get(key)) ?? { entry, values: new Map(), wasRemoved: entry === undefined };
    changes.set(key, change);
    if (entry === undefined) continue;
    change.entry = entry;
    for (const dot of drop) change.values.set(dotName(dot), undefined);
    for (const [dot, value] of values) change.values.set(dotName(dot), value);
  }
  return changes;
}

/** Stores and deletes the long values. Returns the key's row. */
function putValues(transaction: IDBTransaction, key: string, { entry, values, wasRemoved }: KeyChange): Row {
  const long = () => transaction.objectStore('values');
  // An array sorts after every string: this is all of the key's values.
  if (wasRemoved) long().delete(IDBKeyRange.bound([key], [key, []]));
  else for (const [name, value] of values) if (value === undefined) long().delete([key, name]);
  return rowOf(key, entry, (dot: Dot): StoredValue | undefined => {
    const name = dotName(dot);
    const value = values.get(name);
    if (value === undefined || value.length <= shortMax) return value;
    // IndexedDB would store the whole buffer of a view.
    long().put(value.byteLength === value.buffer.byteLength ? value : new Uint8Array(value), [key, name]);
    return { checksum: checksumOf(key, value) };
  });
}

function recordOf(write: Exclude<Write, KeyWrite>): unknown {
  if (write.kind === 'epoch') return write.epoch;
  return withChecksum(write.kind, write.kind === 'history' ? write.history : write.alive);
}
