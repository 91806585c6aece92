/** Reads the entries of a node's database in pages: those of a prefix when a list needs them, and all others after that ([STO-7]). */
import { limits } from '../../core/limits.ts';
import type { OpenedEntry, StoredEntries } from '../../core/storage.ts';
import { atOnce } from './at-once.ts';
import { KeyOrder, type RecordKey } from './record-keys.ts';
import { type Database, entryOf, type KeyRecord } from './records.ts';

/** Entries that one request to IndexedDB reads. */
const pageLength = 500;

/** With up to this many entries, a node loads all before a list shows. */
const fewEntries = 100;

/** It sorts after each key with this prefix. */
const endOf = (prefix: string): string => prefix + '\uffff'.repeat(limits.keyBytes);

export class EntryPages {
  readonly #database: Database;
  /** The prefixes that were read to their end. */
  readonly #prefixes: string[] = [];
  readonly #order = new KeyOrder();

  constructor(database: Database) {
    this.#database = database;
  }

  async areMany(): Promise<boolean> {
    const [keys] = await atOnce(this.#database.transaction('entries'), ({ store }) => [
      store.getAllKeys(undefined, fewEntries + 1),
    ]);
    return keys.length > fewEntries;
  }

  /** With their small values, and without deleted keys. */
  async *ofPrefix(prefix: string): AsyncGenerator<StoredEntries, void> {
    const end = endOf(prefix);
    yield* this.#pages([prefix], (last) => IDBKeyRange.bound(last ?? prefix, end, last !== undefined));
    this.#prefixes.push(prefix);
  }

  /** All entries, but most of those that `ofPrefix` has given. Held keys come with their small values, since a list may show them. */
  async *all(holds: Promise<readonly string[]>): AsyncGenerator<StoredEntries, void> {
    yield* this.#pages(holds, (last) => {
      if (last === undefined) return undefined;
      const given = this.#prefixes.find((prefix) => typeof last === 'string' && last.startsWith(prefix));
      return IDBKeyRange.lowerBound(given === undefined ? last : endOf(given), true);
    });
    this.#order.clear();
  }

  /** A page's keys arrive long before its records, so the browser reads the next page while the caller works on this one. */
  async *#pages(
    withValues: readonly string[] | Promise<readonly string[]>,
    rangeAfter: (last?: RecordKey) => IDBKeyRange | undefined,
  ): AsyncGenerator<StoredEntries, void> {
    let page: Page | undefined = readPage(this.#database, rangeAfter());
    while (page !== undefined) {
      const { records } = page;
      const keys: RecordKey[] = await page.keys;
      page = keys.length < pageLength ? undefined : readPage(this.#database, rangeAfter(keys.at(-1)));
      yield this.#entriesOf(keys, await records, await withValues);
    }
  }

  #entriesOf(keys: RecordKey[], records: Awaited<Page['records']>, withValues: readonly string[]): StoredEntries {
    const entries: [string, OpenedEntry][] = [];
    for (const [at, recordKey] of keys.entries()) {
      const key = this.#order.keyOf(recordKey);
      if (key === undefined) continue;
      const entry = entryOf(records[at] as KeyRecord);
      const preloaded = withValues.some((prefix) => key.startsWith(prefix)) && records[at]?.values;
      entries.push([key, preloaded ? Object.assign(entry, { preloaded }) : entry]);
    }
    return entries;
  }
}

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
