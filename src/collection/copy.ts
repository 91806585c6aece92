/**
 * The copy of a collection in IndexedDB ([COLL-2]). It is a cache: any part of it may be old or missing, since the watch corrects it. So
 * no failure of the database is an error, and the tabs of a profile overwrite each other's records without locks.
 *
 * A browser reads a few large records much faster than many small ones. So items are spread over `bucketCount` records by their ids, and
 * a change rewrites one of them.
 */
import { type DBSchema, type IDBPDatabase, openDB } from 'idb';
import { withTimeout } from '../async/timeout.ts';
import { checksumOf, isRecord } from './json.ts';
import type { StoredItem } from './stored-item.ts';

const bucketCount = 64;

/** The copy keeps the latest deletions, so that a source that is behind does not show these items again. */
const deletionsPerBucket = 64;

/** In ms. If the database has not answered by then, the collection opens or closes without it. */
const answerMs = 5000;

/** The pause after a save, in ms: a fixed part, and a part for each item that was written, which keeps a long load from being quadratic. */
const pauseMs = 100;
const pauseMsPerItem = 0.1;

type Row = [id: string, texts: StoredItem['texts'], dots: StoredItem['dots'], context: string];

interface Schema extends DBSchema {
  /** `rows` is the JSON of a list of rows. */
  buckets: { key: [prefix: string, bucket: number]; value: { rows: string; checksum: number } };
}

export class CollectionCopy {
  readonly #prefix: string;
  readonly #names: () => readonly string[];
  readonly #buckets = Array.from({ length: bucketCount }, () => new Map<string, StoredItem>());
  readonly #unsaved = new Set<number>();
  #database: IDBPDatabase<Schema> | undefined;
  #opening: Promise<void> | undefined;
  /** The transaction of the last save. It never rejects. */
  #saving = Promise.resolve();
  /** Whether a save, or the pause after it, is under way; and whether an item has changed since that save. */
  #isBusy = false;
  #hasNews = false;
  #pause: ReturnType<typeof setTimeout> | undefined;
  #isClosed = false;

  /** `names`: the name of the room's database, then the names that it had under earlier secrets ([SEC-3]). */
  constructor(prefix: string, names: () => readonly string[]) {
    this.#prefix = prefix;
    this.#names = names;
  }

  /** Never rejects. Damaged records are left out. */
  async load(): Promise<[id: string, StoredItem][]> {
    const reading = this.#read().catch(() => []);
    const rows = (await withTimeout<unknown[]>(answerMs, reading, () => [])).flatMap((record) => this.#rowsIn(record));
    return rows.map(([id, texts, dots, context]) => {
      const stored = { texts, dots, context };
      this.#buckets[bucketOf(id)]?.set(id, stored);
      return [id, stored];
    });
  }

  /** `stored` is undefined if the owners have forgotten the key. */
  update(id: string, stored: StoredItem | undefined): void {
    const index = bucketOf(id);
    const bucket = this.#buckets[index];
    if (bucket === undefined || bucket.get(id) === stored) return;
    bucket.delete(id);
    if (stored !== undefined) bucket.set(id, stored);
    this.#unsaved.add(index);
    this.#hasNews = true;
    void this.#saveSoon();
  }

  /** Commits the unsaved buckets without waiting for anything, as a page must that is about to close. Returns how many items they have. */
  save(): number {
    if (this.#database === undefined || this.#unsaved.size === 0) return 0;
    const indexes = [...this.#unsaved];
    this.#unsaved.clear();
    this.#saving = this.#write(this.#database, indexes).catch(() => {
      // They are tried again with the next change.
      for (const index of indexes) this.#unsaved.add(index);
    });
    return indexes.reduce((count, index) => count + (this.#buckets[index]?.size ?? 0), 0);
  }

  /** Saves, but opens no database for that: `leave` may be about to delete it. */
  async close(): Promise<void> {
    // A new database may still be opening.
    if (this.#database === undefined && this.#opening !== undefined && this.#hasNews)
      await withTimeout(answerMs, this.#opening, () => undefined);
    this.save();
    this.#isClosed = true;
    clearTimeout(this.#pause);
    this.#database?.close();
    this.#database = undefined;
    return withTimeout(answerMs, this.#saving, () => undefined);
  }

  async #saveSoon(): Promise<void> {
    if (this.#isBusy || this.#isClosed) return;
    this.#isBusy = true;
    await this.#open();
    const items = this.save();
    this.#hasNews = false;
    await this.#saving;
    if (this.#isClosed) return;
    this.#pause = setTimeout(
      () => {
        this.#isBusy = false;
        if (this.#hasNews) void this.#saveSoon();
      },
      pauseMs + items * pauseMsPerItem,
    );
  }

  async #write(database: IDBPDatabase<Schema>, indexes: readonly number[]): Promise<void> {
    const transaction = database.transaction('buckets', 'readwrite', { durability: 'relaxed' });
    // A failure of a request also rejects `done`.
    transaction.done.catch(() => undefined);
    for (const index of indexes) {
      const rows = JSON.stringify(rowsOf(this.#buckets[index] ?? []));
      transaction.store.put({ rows, checksum: this.#checksumOf(rows) }, [this.#prefix, index]).catch(() => undefined);
    }
    transaction.commit();
    await transaction.done;
  }

  async #read(): Promise<unknown[]> {
    const name = await existingAmong(this.#names());
    const opening = this.#open(name ?? this.#names()[0]);
    // There is nothing to read, so the watch need not wait until the database is made.
    if (name === undefined) return [];
    await opening;
    const range = IDBKeyRange.bound([this.#prefix, 0], [this.#prefix, bucketCount]);
    return (await this.#database?.getAll('buckets', range)) ?? [];
  }

  #rowsIn(record: unknown): Row[] {
    if (!isRecord(record) || typeof record.rows !== 'string') return [];
    return record.checksum === this.#checksumOf(record.rows) ? JSON.parse(record.rows) : [];
  }

  #checksumOf(rows: string): number {
    return checksumOf(rows) ^ checksumOf(this.#prefix);
  }

  /** Never rejects. */
  #open(name?: string): Promise<void> {
    if (this.#isClosed) return Promise.resolve();
    this.#opening ??= this.#connect(name).catch(() => this.#lost());
    return this.#opening;
  }

  async #connect(known: string | undefined): Promise<void> {
    const [newest = ''] = this.#names();
    const name = known ?? (await existingAmong(this.#names())) ?? newest;
    const database = await openDB<Schema>(name, 1, {
      upgrade: (opened) => void opened.createObjectStore('buckets'),
      // Another tab has left the ring, or the site's data are being cleared.
      blocking: () => this.#lost(),
      terminated: () => this.#lost(),
    });
    if (this.#isClosed) database.close();
    else this.#database = database;
  }

  /** The next change opens the database again, and writes the whole copy. */
  #lost(): void {
    this.#database?.close();
    this.#database = undefined;
    this.#opening = undefined;
    for (const index of this.#buckets.keys()) this.#unsaved.add(index);
  }
}

/** A bucket has its items in the order of their last changes. */
function rowsOf(bucket: Iterable<[string, StoredItem]>): Row[] {
  const rows = Array.from(bucket, ([id, { texts, dots, context }]): Row => [id, texts, dots, context]);
  const deleted = rows.filter(([, texts]) => texts.length === 0);
  return [...deleted.slice(-deletionsPerBucket), ...rows.filter(([, texts]) => texts.length > 0)];
}

const bucketOf = (id: string): number => checksumOf(id) % bucketCount;

/** The first of these databases that exists. A database cannot be renamed, so a room keeps the one that it had under an earlier secret. */
async function existingAmong(names: readonly string[]): Promise<string | undefined> {
  const existing = await indexedDB.databases?.().catch(() => undefined);
  // A browser that has no list of its databases tries the newest name.
  if (existing === undefined) return names[0];
  return names.find((name) => existing.some((database) => database.name === name));
}
