/**
 * Appends batches to the log, all or none. The invariant: a commit reads nothing, and makes all its requests before it returns. So a page
 * that ends right after an edit has handed that edit to the browser ([STO-8]).
 */
import { dotName } from '../../core/ids.ts';
import type { SyncNote } from '../../core/notes/sync-note.ts';
import type { Entry, Write, WriteBatch } from '../../core/storage.ts';
import { lastShards } from '../../runtime/last-shards.ts';
import { checksumOf, withChecksum } from './checksums.ts';
import type { Log } from './log.ts';
import { divide } from './records.ts';
import { type Row, rowOf, type StoredValue } from './rows.ts';
import { isFull, writeAtOnce } from './writing.ts';

/** The most bytes of a short value. Longer ones have records of their own, which an opening does not read. */
const shortMax = 512;

type KeyWrite = Extract<Write, { kind: 'key' }>;

/** The result of some batches. */
export interface Change {
  /** One for each key. */
  readonly rows: readonly Row[];
  /** The object stores that `fill` changes. */
  readonly stores: readonly string[];
  /** Makes the requests for all but the rows. */
  fill(transaction: IDBTransaction): void;
  /** Which entries are synced afterwards. */
  readonly note: SyncNote | undefined;
  readonly isStrict: boolean;
}

export function changeOf({ damage }: Log, batches: readonly WriteBatch[]): Change {
  const writes = batches.flatMap(({ writes }) => writes);
  const changes = [...keyChangesOf(writes)];
  // A full disk must still take the writes of other keys, which may free it.
  const needsCopies = changes.some(([key]) => damage.isExposed(key));
  return {
    rows: changes.map(([key, { entry, values }]) =>
      rowOf(key, entry, (dot) => storedOf(key, values.get(dotName(dot)))),
    ),
    // An idle tab writes only notes. If it is stopped before their commit, other tabs can still read the files that it lends.
    stores: ['notes', ...(changes.length > 0 ? ['values'] : []), ...(needsCopies ? ['damaged'] : [])],
    fill(transaction) {
      if (needsCopies) damage.storeWith(transaction);
      for (const [key, change] of changes) putLongValues(transaction, key, change);
      const notes = transaction.objectStore('notes');
      for (const write of writes) if (write.kind !== 'key') notes.put(recordOf(write), write.kind);
      for (const shard of lastShards(batches)) notes.put(withChecksum('reaped', shard), `reaped ${shard.shard}`);
    },
    note: (writes.findLast((write) => write.kind === 'alive')?.alive ?? { synced: damage.note }).synced,
    isStrict: batches.some(({ strict }) => strict),
  };
}

/** Resolves at the transaction's `complete` event, when the log's tail has the rows too. `begun` gets the transaction. */
export async function commit(log: Log, change: Change, begun: (transaction: IDBTransaction) => void): Promise<void> {
  const records = divide(change.rows).map((rows) => [log.nextNumber(), rows] as const);
  const stores = [...change.stores, ...(records.length > 0 ? ['entries', 'spares'] : [])];
  await writeAtOnce(log.database, stores, change.isStrict, (transaction) => {
    begun(transaction);
    change.fill(transaction);
    for (const [key, rows] of records) log.add(transaction, key, rows, change.note);
  }).catch((error: unknown) => {
    if (!isFull(error)) for (const [key] of records) log.doubtful.add(key);
    throw error;
  });
  log.damage.note = change.note;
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

function keyChangesOf(writes: readonly Write[]): ReadonlyMap<string, KeyChange> {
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

const storedOf = (key: string, value: Uint8Array | undefined): StoredValue | undefined =>
  value === undefined || value.length <= shortMax ? value : { checksum: checksumOf(key, value) };

function putLongValues(transaction: IDBTransaction, key: string, { values, wasRemoved }: KeyChange): void {
  const long = () => transaction.objectStore('values');
  // An array sorts after every string: this is all of the key's values.
  if (wasRemoved) long().delete(IDBKeyRange.bound([key], [key, []]));
  for (const [name, value] of values) {
    if (value === undefined) long().delete([key, name]);
    // IndexedDB would store the whole buffer of a view.
    else if (value.length > shortMax)
      long().put(value.byteLength === value.buffer.byteLength ? value : new Uint8Array(value), [key, name]);
  }
}

function recordOf(write: Exclude<Write, KeyWrite>): unknown {
  if (write.kind === 'epoch') return write.epoch;
  return withChecksum(write.kind, write.kind === 'history' ? write.history : write.alive);
}
