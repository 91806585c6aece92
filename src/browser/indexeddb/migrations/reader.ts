/**
 * The one reader of databases 1 to 4: it gives their notes and records in the present shapes ([STO-4]). Their tab may still be open.
 *
 *   entries   key                     → the entry, with its short `values`, the checksums of its `large` ones, and its own `checksum`
 *             [key]                   → the entry of a deleted key. It is outdated if `key` has a record too
 *   values    [key, dotName]          → as in schema.ts, so they stay where they are
 *   meta      [damaged, key, checksum] → the copy of a damaged key: its two records and its long values
 *
 * The invariants: reading changes nothing. A record is deleted only in the transaction that stores its row, or the copy of its bytes.
 */
import { bytesOf } from '../../../core/basics/bytes.ts';
import { dotName } from '../../../core/ids.ts';
import { isKey, soundEntry } from '../../../wire/stored.ts';
import { checksumOf, isIntact } from '../checksums.ts';
import type { Damage, Finding } from '../damage.ts';
import { readAtOnce, readRecords, unreadable } from '../reading.ts';
import { type Row, rowOf } from '../rows.ts';
import { entryFromOne, historyFromOne } from './version-one.ts';

export const earlierEntries = 'earlier entries';

/** The browser cannot copy a record that it cannot read, so that one stays in `earlier entries`. This key then says that all others are moved. */
const allMoved = 0;

/** Records that one transaction reads. */
const partLength = 500;

type Stored = readonly [key: IDBValidKey, record: unknown];

/** Whether the database has the object stores of schema.ts. */
export const isUpgraded = (database: IDBDatabase): boolean => database.objectStoreNames.contains('spares');

export const notesStoreOf = (database: IDBDatabase): string => (isUpgraded(database) ? 'notes' : 'meta');

/** The stored history in its present shape. */
export const historyIn = (database: IDBDatabase, history: unknown): unknown =>
  database.version === 1 && Array.isArray(history) ? historyFromOne(history) : history;

const entriesStoreOf = (database: IDBDatabase): string | undefined =>
  (isUpgraded(database) ? [earlierEntries] : ['entries', 'clocks']).find((name) =>
    database.objectStoreNames.contains(name),
  );

/** The records of an earlier build. Their rows lie below those of the log, until compaction or conversion.ts moves them into segments ([STO-4]). */
export interface Earlier {
  readonly rows: readonly Row[];
  /** The object stores that `remove` and `finish` change. */
  readonly stores: readonly string[];
  /** Gets the transaction that stores these rows in segments. */
  remove(transaction: IDBTransaction, rows: readonly Row[]): void;
  /** Gets a transaction after all rows are moved. */
  finish(transaction: IDBTransaction): void;
}

/** Whether `readEarlier` may find records. */
export const mayHaveEarlier = (database: IDBDatabase): boolean => entriesStoreOf(database) !== undefined;

/** Undefined if nothing is left to move. `only`: no other key is wanted, and no compaction follows. */
export async function readEarlier(
  database: IDBDatabase,
  damage: Damage,
  only?: string,
  onProgress?: () => void,
): Promise<Earlier | undefined> {
  const store = entriesStoreOf(database);
  if (store === undefined) return undefined;
  // A frozen tab may hold up the notes, and still lends its files ([ID-13]).
  const [first, copies] = await Promise.all([
    readPart(database, store, undefined, only === undefined ? partLength : 1),
    only === undefined ? readCopies(database) : [],
  ]);
  if (first[0]?.[0] === allMoved || first.length + copies.length === 0) return undefined;
  const parts = only === undefined ? partsFrom(first, database, store) : [readEach(database, store, [only, [only]])];
  const { rows, damaged } = await rowsOf(parts, onProgress);
  const findings = await Promise.all(damaged.map((each) => findingOf(database, each, copies)));
  for (const finding of [...copies.map(findingOfCopy), ...findings]) damage.found(finding);
  return {
    rows,
    stores: [earlierEntries, 'notes'],
    remove(transaction, moved) {
      const records = transaction.objectStore(earlierEntries);
      for (const { key } of moved) for (const place of [[key], key]) records.delete(place);
    },
    finish(transaction) {
      const records = transaction.objectStore(earlierEntries);
      if (damaged.some(([, record]) => record === unreadable)) records.put(true, allMoved);
      else records.clear();
      for (const [key] of copies) transaction.objectStore('notes').delete(key);
    },
  };
}

/** The parts are in the order of IndexedDB, in which arrays follow all texts. */
async function rowsOf(
  parts: AsyncIterable<Stored[]> | Promise<Stored[]>[],
  onProgress?: () => void,
): Promise<{ rows: Row[]; damaged: Stored[] }> {
  const met = new Set<string>();
  const rows: Row[] = [];
  const damaged: Stored[] = [];
  for await (const part of parts) {
    onProgress?.();
    for (const [place, record] of part) {
      const key = keyAt(place);
      if (record === undefined || met.has(key)) continue;
      met.add(key);
      const row = intactRowOf(key, record);
      if (row) rows.push(row);
      else damaged.push([place, record]);
    }
  }
  return { rows, damaged };
}

/** Only damage gives a record a key that is no text. */
const keyAt = (place: IDBValidKey): string => String(Array.isArray(place) ? place[0] : place);

function intactRowOf(key: string, record: unknown): Row | undefined {
  const entry = isKey(key) && isIntact(key, record) ? soundEntry(entryFromOne(record)) : undefined;
  if (entry === undefined) return undefined;
  const { values, large } = Object(record);
  return rowOf(key, entry, (dot) => {
    const name = dotName(dot);
    // An empty value may be stored nowhere.
    if (entry.live.some((version) => version.dot === dot && version.size === 0)) return new Uint8Array();
    return bytesOf(values?.get?.(name)) ?? (typeof large?.[name] === 'number' ? { checksum: large[name] } : {});
  });
}

/** A record of which an earlier build has made a copy raises no second alarm. */
async function findingOf(database: IDBDatabase, [place, stored]: Stored, copies: readonly Stored[]): Promise<Finding> {
  const name = keyAt(place);
  const record = stored === unreadable ? undefined : stored;
  const values = await readPart(database, 'values', IDBKeyRange.bound([name], [name, []]));
  const bytes = [record, values.flatMap(([, value]) => bytesOf(value) ?? [])];
  const checksum = checksumOrZero(name, record);
  const isCopy = ([, copy]: Stored): boolean => checksumOrZero(name, recordIn(copy)) === checksum;
  return { name, checksum, bytes, serials: serialsOf(record), isReported: record !== undefined && copies.some(isCopy) };
}

function findingOfCopy([place, bytes]: Stored): Finding {
  const [, name, checksum] = place as [string, string, number];
  return { name, checksum, bytes, serials: serialsOf(recordIn(bytes)), isReported: true };
}

const recordIn = (copy: unknown): unknown => Object(copy)[0] ?? Object(copy)[1];

function checksumOrZero(key: string, record: unknown): number {
  try {
    return checksumOf(key, record);
  } catch {
    // Damage can make a record contain itself.
    return 0;
  }
}

function serialsOf(record: unknown): Finding['serials'] {
  const { serial = 0, seen } = Object(record);
  return seen !== undefined && Number.isSafeInteger(serial) ? [serial] : undefined;
}

/** Leaves out the copies that the browser cannot read, which then stay where they are. */
async function readCopies(database: IDBDatabase): Promise<Stored[]> {
  const copies = await readPart(database, notesStoreOf(database), IDBKeyRange.bound(['damaged'], ['damaged', []]));
  return copies.filter(([, bytes]) => bytes !== unreadable);
}

async function* partsFrom(first: Stored[], database: IDBDatabase, store: string): AsyncGenerator<Stored[], void> {
  for (let part: Stored[] | undefined = first; part !== undefined;) {
    const last: Stored | undefined = part[partLength - 1];
    // The browser reads the next part while the caller works on this one.
    const next: Promise<Stored[]> | undefined =
      last && readPart(database, store, IDBKeyRange.lowerBound(last[0], true), partLength);
    next?.catch(() => undefined);
    yield part;
    part = await next;
  }
}

/** One damaged record fails the request for all, so each is then read by itself ([STO-14]). */
async function readPart(database: IDBDatabase, store: string, range?: IDBKeyRange, count?: number): Promise<Stored[]> {
  const askForKeys = (transaction: IDBTransaction) => [transaction.objectStore(store).getAllKeys(range, count)];
  const [keys, records] = (await readAtOnce(database, [store], (transaction) => [
    ...askForKeys(transaction),
    transaction.objectStore(store).getAll(range, count),
  ]).catch(() => readAtOnce(database, [store], askForKeys))) as [IDBValidKey[], unknown];
  if (!Array.isArray(records) || records.includes(null)) return readEach(database, store, keys);
  return keys.map((key, at) => [key, records[at]]);
}

/** A record that is missing is undefined. */
async function readEach(database: IDBDatabase, store: string, keys: readonly IDBValidKey[]): Promise<Stored[]> {
  const records = await readRecords(
    database,
    keys.map((key) => [store, key]),
  );
  return keys.map((key, at) => [key, records[at]]);
}
