/** Reads the entries of a node's database in pages: those of a prefix when a list needs them, and all others after that ([STO-7]). */
import { limits } from '../../core/limits.ts';
import type { OpenedEntry, StoredEntries } from '../../core/storage.ts';
import { atOnce } from './at-once.ts';
import type { Damage } from './damage.ts';
import { KeyOrder, type RecordKey } from './record-keys.ts';
import { entryOf, intact } from './records.ts';
import type { Database, KeyRecord } from './schema.ts';

/** Entries that one request to IndexedDB reads. */
export const pageLength = 500;

/** With up to this many entries, a node loads all before a list shows. */
const fewEntries = 100;

/** It sorts after each key with this prefix. */
export const endOf = (prefix: string): string => prefix + '\uffff'.repeat(limits.keyBytes);

export class EntryPages {
  readonly #database: Database;
  readonly #damage: Damage;
  /** The prefixes that were read to their end. */
  readonly #prefixes: string[] = [];
  readonly #order = new KeyOrder();
  /** The first page of the database, which the opening has read. It often has the whole list. */
  #first: Page | undefined;

  constructor(database: Database, damage: Damage) {
    this.#damage = damage;
    this.#database = database;
  }

  async areMany(): Promise<boolean> {
    this.#first = readPage(this.#database, undefined);
    return (await this.#first.keys).length > fewEntries;
  }

  /** A write may outdate the first page. */
  forgetFirst(): void {
    this.#first = undefined;
  }

  /** With their small values, and without deleted keys. */
  async *ofPrefix(prefix: string): AsyncGenerator<StoredEntries, void> {
    const end = endOf(prefix);
    const whole = IDBKeyRange.bound(prefix, end);
    const rangeAfter = (last: RecordKey): IDBKeyRange | undefined => {
      if (typeof last !== 'string' || last > end) return undefined;
      return last < prefix ? whole : IDBKeyRange.bound(last, end, true);
    };
    for await (const page of this.#pages(this.#first ?? readPage(this.#database, whole), rangeAfter))
      yield this.#entriesOf(page, (key) => isIn(prefix, key), [prefix]);
    this.#prefixes.push(prefix);
  }

  /** All entries but those that `ofPrefix` has given. Held keys come with their small values, since a list may show them. */
  async *all(holds: Promise<readonly string[]>): AsyncGenerator<StoredEntries, void> {
    const givenPrefixOf = (key: RecordKey) => this.#prefixes.find((prefix) => isIn(prefix, key));
    const rangeAfter = (last: RecordKey): IDBKeyRange => {
      const given = givenPrefixOf(last);
      return IDBKeyRange.lowerBound(given === undefined ? last : endOf(given), true);
    };
    for await (const page of this.#pages(this.#first ?? readPage(this.#database, undefined), rangeAfter))
      yield this.#entriesOf(page, (key) => givenPrefixOf(key) === undefined, await holds);
    this.forgetFirst();
    this.#order.clear();
  }

  /** A page's keys arrive long before its records, so the browser reads the next page while the caller works on this one. */
  async *#pages(first: Page, rangeAfter: (last: RecordKey) => IDBKeyRange | undefined): AsyncGenerator<ReadPage, void> {
    for (let page: Page | undefined = first; page !== undefined; ) {
      const { records } = page;
      const keys: RecordKey[] = await page.keys;
      const last = keys[pageLength - 1];
      const range = last === undefined ? undefined : rangeAfter(last);
      page = range && readPage(this.#database, range);
      yield { keys, records: await records };
    }
  }

  #entriesOf(
    { keys, records }: ReadPage,
    isWanted: (key: RecordKey) => boolean,
    withValues: readonly string[],
  ): StoredEntries {
    const entries: [string, OpenedEntry][] = [];
    keys.forEach((recordKey, at) => {
      const key = isWanted(recordKey) ? this.#order.keyOf(recordKey) : undefined;
      if (key === undefined) return;
      const record = intact(key, records[at], this.#damage);
      // The driver would report it again.
      if (record === undefined && this.#damage.wasReported(key, records[at])) return;
      const isHeld = withValues.some((prefix) => key.startsWith(prefix));
      entries.push([key, openedEntryOf(record, isHeld)]);
    });
    return entries;
  }
}

/** A damaged record has no entry, so the driver rejects it. */
function openedEntryOf(record: KeyRecord | undefined, withValues: boolean): OpenedEntry {
  if (record === undefined) return record as never;
  const entry = entryOf(record);
  const preloaded = withValues && record.values;
  return preloaded ? Object.assign(entry, { preloaded }) : entry;
}

/** The first page of the keys from `from` on and before `to`, with their small values. It has all keys before `end`. */
export async function readRange(
  database: Database,
  from: string,
  to: string,
  damage: Damage,
): Promise<{ entries: StoredEntries; end: string }> {
  const page = readPage(database, IDBKeyRange.bound(from, to, false, true));
  const [keys, records] = await Promise.all([page.keys, page.records]);
  return {
    entries: keys.map((key, at) => [String(key), openedEntryOf(intact(String(key), records[at], damage), true)]),
    end: keys.length < pageLength ? to : `${keys.at(-1)}\0`,
  };
}

const isIn = (prefix: string, key: RecordKey): boolean => typeof key === 'string' && key.startsWith(prefix);

type ReadPage = { readonly [Part in keyof Page]: Awaited<Page[Part]> };

interface Page {
  readonly keys: Promise<RecordKey[]>;
  readonly records: Promise<readonly (KeyRecord | undefined)[]>;
}

function readPage(database: Database, range: IDBKeyRange | undefined): Page {
  const transaction = database.transaction('entries');
  const { store, done } = transaction;
  const keys = store.getAllKeys(range, pageLength);
  const records = store.getAll(range, pageLength).catch(async () => readEach(database, await keys));
  // The caller may stop before it has awaited this page.
  void Promise.allSettled([done, keys, records]);
  transaction.commit();
  return { keys, records };
}

/** If a block of the disk is damaged, each record is read by itself. An unreadable one is undefined, which is no sound entry ([STO-14]). */
async function readEach(database: Database, keys: RecordKey[]): Page['records'] {
  const read = async (key: RecordKey) =>
    (await atOnce(database.transaction('entries'), ({ store }) => [store.get(key)]))[0];
  const records = keys.map((key) => read(key).catch(() => undefined));
  // No key is empty: this fails only if nothing can be read.
  await read('');
  return Promise.all(records);
}
