/**
 * Reads the records of databases 1 to 4 as rows, which compaction then moves into pages ([STO-4]). Their tab may still be open.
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
import { hasLog } from '../schema.ts';
import { entryFromOne, historyFromOne } from './version-one.ts';

export const earlierEntries = 'earlier entries';

/** The browser cannot copy a record that it cannot read, so that one stays in `earlier entries`. This key then says that all others are moved. */
const allMoved = 0;

/** Records that one transaction reads. */
const pageLength = 500;

type Stored = readonly [key: IDBValidKey, record: unknown];

export const notesStoreOf = (database: IDBDatabase): string => (hasLog(database) ? 'notes' : 'meta');

/** The stored history in its present shape. */
export const historyIn = (database: IDBDatabase, history: unknown): unknown =>
  database.version === 1 && Array.isArray(history) ? historyFromOne(history) : history;

const entriesStoreOf = (database: IDBDatabase): string | undefined =>
  (hasLog(database) ? [earlierEntries] : ['entries', 'clocks']).find((name) =>
    database.objectStoreNames.contains(name),
  );

/** The records of an earlier build. Their rows lie below those of the log, and compaction moves them into pages ([STO-4]). */
export interface Earlier {
  readonly rows: readonly Row[];
  /** The object stores that `remove` and `finish` change. */
  readonly stores: readonly string[];
  remove(transaction: IDBTransaction, keys: readonly string[]): void;
  /** Gets the last transaction of the compaction. */
  finish(transaction: IDBTransaction): void;
  /** Whether the owner has committed that transaction since. These rows would then hide newer ones in the pages. */
  isFinished(): Promise<boolean>;
}

/** Whether `readEarlier` may find records. */
export const hasEarlier = (database: IDBDatabase): boolean => entriesStoreOf(database) !== undefined;

/** Undefined if nothing is left to move. `only`: no other key is wanted, and no compaction follows. */
export async function readEarlier(
  database: IDBDatabase,
  damage: Damage,
  only?: string,
  onPage?: () => void,
): Promise<Earlier | undefined> {
  const store = entriesStoreOf(database);
  if (store === undefined) return undefined;
  // A frozen tab may hold up the notes, and still lends its files ([ID-13]).
  const [first, copies] = await Promise.all([
    readPage(database, store, undefined, only === undefined ? pageLength : 1),
    only === undefined ? readCopies(database) : [],
  ]);
  if (first[0]?.[0] === allMoved || first.length + copies.length === 0) return undefined;
  const pages = only === undefined ? pagesFrom(first, database, store) : [readEach(database, store, [only, [only]])];
  const { rows, damaged } = await rowsOf(pages, onPage);
  const findings = await Promise.all(damaged.map((each) => findingOf(database, each, copies)));
  for (const finding of [...copies.map(findingOfCopy), ...findings]) damage.found(finding);
  return {
    rows,
    stores: [earlierEntries, 'notes'],
    remove(transaction, keys) {
      const records = transaction.objectStore(earlierEntries);
      for (const key of keys) for (const place of [[key], key]) records.delete(place);
    },
    finish(transaction) {
      const records = transaction.objectStore(earlierEntries);
      if (damaged.some(([, record]) => record === unreadable)) records.put(true, allMoved);
      else records.clear();
      for (const [key] of copies) transaction.objectStore('notes').delete(key);
    },
    isFinished: async () => first.length > 0 && isMoved(await readPage(database, store, undefined, 1)),
  };
}

const isMoved = ([first]: readonly Stored[]): boolean => first === undefined || first[0] === allMoved;

/** The pages are in the order of IndexedDB, in which arrays follow all texts. */
async function rowsOf(
  pages: AsyncIterable<Stored[]> | Promise<Stored[]>[],
  onPage?: () => void,
): Promise<{ rows: Row[]; damaged: Stored[] }> {
  const met = new Set<string>();
  const rows: Row[] = [];
  const damaged: Stored[] = [];
  for await (const page of pages) {
    onPage?.();
    for (const [place, record] of page) {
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
  const values = await readPage(database, 'values', IDBKeyRange.bound([name], [name, []]));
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
  const copies = await readPage(database, notesStoreOf(database), IDBKeyRange.bound(['damaged'], ['damaged', []]));
  return copies.filter(([, bytes]) => bytes !== unreadable);
}

async function* pagesFrom(first: Stored[], database: IDBDatabase, store: string): AsyncGenerator<Stored[], void> {
  for (let page: Stored[] | undefined = first; page !== undefined;) {
    const last: Stored | undefined = page[pageLength - 1];
    // The browser reads the next page while the caller works on this one.
    const next: Promise<Stored[]> | undefined =
      last && readPage(database, store, IDBKeyRange.lowerBound(last[0], true), pageLength);
    next?.catch(() => undefined);
    yield page;
    page = await next;
  }
}

/** One damaged record fails the request for all, so each is then read by itself ([STO-14]). */
async function readPage(database: IDBDatabase, store: string, range?: IDBKeyRange, count?: number): Promise<Stored[]> {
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
