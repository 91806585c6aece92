/**
 * The rows of a database, for its owner and for other tabs. A key's present row is its last one in the log, or else the one in its page.
 * An opening reads the whole log into memory, the *tail*, and only the keys of the pages.
 *
 * The invariant: a reader takes a key's row from the tail before it reads pages. Compaction may replace a page meanwhile, but only with
 * newer rows. So the reader looks for the new page, and finds a state that is at least as new as its tail ([ID-11]).
 */
import { placeIn } from '../../core/basics/sorted.ts';
import type { Damage } from './damage.ts';
import { type Earlier, hasEarlier, readEarlier } from './migrations/earlier-records.ts';
import { placeOf, runsOf, type Span, spansOf } from './pages.ts';
import { hasAll, readAtOnce, readEach, readRuns, SharedReads } from './reading.ts';
import { bytesIn, intactRow, intactRows, salvage } from './records.ts';
import { byKey, over, type Row } from './rows.ts';
import { hasLog, isPageKey, nameOf, type PageKey } from './schema.ts';

/** The keys from `from` on, and before `to`. */
export interface Range {
  readonly from: string;
  readonly to?: string;
}

/** A scan reads this many pages in one transaction. */
const pagesAtOnce = 32;

/** A record that is gone has been replaced, so each further try needs another step of the owner's compaction. */
const triesMax = 20;

/** Only damage gives a record a higher number. */
const numberMax = 2 ** 48;

export class Log {
  readonly database: IDBDatabase;
  readonly damage: Damage;
  readonly reads: SharedReads;
  readonly tail = new Map<string, Row>();
  /** The keys of the log's records, and the bytes of their rows. */
  records: { readonly key: IDBValidKey; readonly bytes: number }[] = [];
  spans: readonly Span[] = [];
  earlier: Earlier | undefined;
  /** The records that compaction should replace, by their names. */
  readonly damaged = new Map<string, IDBValidKey>();
  onDamaged = (): void => undefined;
  /** Called for each page of earlier records. An opening reads all of them, however many there are. */
  onProgress: (() => void) | undefined;
  /** Resolves when `spans` has the result of the owner's last transaction that replaces pages. */
  replacing: Promise<unknown> | undefined;
  #lastNumber = 0;
  /** Reads of one turn get the same record, and share its rows. */
  readonly #parsed = new WeakMap<object, Row[] | undefined>();

  constructor(database: IDBDatabase, damage: Damage) {
    this.database = database;
    this.damage = damage;
    this.reads = new SharedReads(database);
  }

  /** `noted`: resolves when `damage` knows the database's notes. `only`: no other key will be read. */
  async open(noted: Promise<unknown>, only?: string): Promise<this> {
    const { database, damage } = this;
    for (let tries = 1; tries <= triesMax; tries++) {
      // In this order, a row that the owner moves meanwhile is found in one of its places.
      if (hasEarlier(database))
        this.earlier = await noted.then(() => readEarlier(database, damage, only, this.onProgress));
      const [{ keys, records }] = await Promise.all([this.#readLog(), noted]);
      const all = await Promise.all(keys.map((key, at) => this.#rowsOf(key, records[at])));
      if (all.includes(undefined) || (await this.earlier?.isFinished())) continue;
      this.apply(this.earlier?.rows ?? []);
      for (const [at, key] of keys.entries()) this.appended(key, all[at] ?? []);
      return this;
    }
    return gone();
  }

  /** The highest number of a record or a page. */
  get lastNumber(): number {
    return this.#lastNumber;
  }

  nextNumber(): number {
    return ++this.#lastNumber;
  }

  /** The log on the disk has this record. */
  appended(key: IDBValidKey, rows: readonly Row[]): void {
    this.records.push({ key, bytes: bytesIn(rows) });
    this.apply(rows);
  }

  /** These rows are newer than all others. */
  apply(rows: readonly Row[]): void {
    for (const row of rows) this.tail.set(row.key, over(row, this.tail.get(row.key)));
  }

  async #readLog(): Promise<{ keys: IDBValidKey[]; records: unknown[] }> {
    if (!hasLog(this.database)) return { keys: [], records: [] };
    const numbers = IDBKeyRange.upperBound(numberMax);
    const [own, spared, all] = await readAtOnce(this.database, ['entries', 'spares'], (transaction) => [
      ...askForKeys(transaction),
      transaction.objectStore('entries').getAll(numbers),
    ]).catch(() => readAtOnce(this.database, ['entries', 'spares'], askForKeys));
    const keys = this.#learn(own, spared);
    return { keys, records: hasAll(all, keys) ? all : await readEach(this.database, 'entries', keys) };
  }

  /** Learns which pages and numbers the database has, and reads no record. */
  async readKeys(): Promise<void> {
    this.#learn(...(await readAtOnce(this.database, ['entries', 'spares'], askForKeys)));
  }

  /** Takes the keys of all records and of their spares. Returns those of the log, in order. */
  #learn(...found: unknown[]): IDBValidKey[] {
    const keys = [...new Map((found as IDBValidKey[][]).flat().map((key) => [nameOf(key), key])).values()];
    for (const key of keys) {
      const number = Number(isPageKey(key) ? key[0] : key);
      if (number < numberMax) this.#lastNumber = Math.max(this.#lastNumber, Math.ceil(number));
    }
    this.spans = spansOf(keys.filter(isPageKey));
    return keys.filter((key) => !isPageKey(key)).sort((a, b) => indexedDB.cmp(a, b));
  }

  /** Undefined if compaction has removed the record. */
  async #rowsOf(key: IDBValidKey, record: unknown): Promise<Row[] | undefined> {
    const isObject = typeof record === 'object' && record !== null;
    if (isObject && !this.#parsed.has(record)) this.#parsed.set(record, intactRows(key, record));
    const intact = isObject ? this.#parsed.get(record) : undefined;
    if (intact) return intact;
    // One transaction reads both, so that neither is missing because of compaction alone.
    const [again, spare] = await Promise.all([this.reads.read(['entries', key]), this.reads.read(['spares', key])]);
    if (again === undefined && spare === undefined) return undefined;
    const { rows, loss } = salvage(key, again, spare);
    if (loss) this.damage.found(loss);
    this.damaged.set(nameOf(key), key);
    this.onDamaged();
    return rows.sort(byKey);
  }

  /** The sorted rows of these spans, or perhaps just that of `only`. Undefined if compaction has replaced one of their pages. */
  async rowsIn(spans: readonly Span[], only?: string): Promise<Row[] | undefined> {
    const keys = spans.flatMap(({ pages }) => pages);
    // A single page shares the transaction of the turn's other reads ([STO-19]).
    const records = await (spans.length > 1
      ? readRuns(this.database, 'entries', runsOf(keys))
      : Promise.all(keys.map((key) => this.reads.read(['entries', key]))));
    const read = async (key: PageKey, at: number): Promise<Row[] | undefined> => {
      const record = records[at];
      const row = only === undefined ? undefined : intactRow(key, record, only);
      return row ? [row] : this.#rowsOf(key, record);
    };
    const pages = await Promise.all(keys.map(read));
    if (!pages.every((rows) => rows !== undefined)) return undefined;
    if (pages.length === 1) return pages[0];
    return keys.length === spans.length ? pages.flat() : pages.flat().sort(byKey);
  }

  /** Calls `read` again, with the new spans, for as long as it finds pages gone. One compaction may replace a page many times. */
  async #untilFound<T>(read: () => Promise<T | undefined>): Promise<T> {
    for (let vain = 0; vain < triesMax;) {
      const before = this.#lastNumber;
      const found = await read();
      if (found !== undefined) return found;
      await (this.replacing ?? this.readKeys());
      if (this.#lastNumber === before) vain += 1;
    }
    return gone();
  }

  /** The key's present row. */
  async find(key: string): Promise<Row | undefined> {
    const last = this.tail.get(key);
    if (last && !last.keeps) return last;
    const rows = await this.#untilFound(async () => {
      const span = this.spans[placeOf(this.spans, key)];
      return span && span.first <= key ? this.rowsIn([span], key) : [];
    });
    const row = rows[placeIn(rows, (each) => each.key < key)];
    const paged = row?.key === key ? row : undefined;
    return last ? over(last, paged) : paged;
  }

  /** The present rows of the range, sorted, in parts. `skips`: the caller wants no row of this span. */
  async *scan({ from, to }: Range, skips = (_: Span): boolean => false): AsyncGenerator<Row[], void> {
    const isBeforeEnd = (key: string): boolean => to === undefined || key < to;
    const tail = [...this.tail.values()].filter(({ key }) => key >= from && isBeforeEnd(key)).sort(byKey);
    const readFrom = (start: string) => {
      const reading = this.#untilFound(async () => {
        const ahead = this.spans
          .slice(placeOf(this.spans, start))
          .filter((span) => isBeforeEnd(span.first) && !skips(span));
        const rows = await this.rowsIn(ahead.slice(0, pagesAtOnce));
        const last = ahead.length > pagesAtOnce ? ahead[pagesAtOnce - 1]?.last : undefined;
        return rows && { rows: rows.filter(({ key }) => key >= start && isBeforeEnd(key)), last };
      });
      // The caller may stop before it has awaited this part.
      reading.catch(() => undefined);
      return reading;
    };
    for (let next: ReturnType<typeof readFrom> | undefined = readFrom(from); next;) {
      const { rows, last }: Awaited<typeof next> = await next;
      // The browser reads the next part while the caller works on this one.
      next = last === undefined ? undefined : readFrom(`${last}\0`);
      yield merge(tail.splice(0, last === undefined ? tail.length : placeIn(tail, ({ key }) => key <= last)), rows);
    }
  }
}

/** Both lists are sorted. A newer row replaces the older one of its key. */
export function merge(newer: readonly Row[], older: readonly Row[]): Row[] {
  const rows: Row[] = [];
  let at = 0;
  for (const row of newer) {
    for (let before = older[at]; before && before.key < row.key; before = older[++at]) rows.push(before);
    rows.push(older[at]?.key === row.key ? over(row, older[at++]) : row);
  }
  return rows.concat(older.slice(at));
}

const askForKeys = (transaction: IDBTransaction): IDBRequest[] =>
  ['entries', 'spares'].map((store) => transaction.objectStore(store).getAllKeys());

export function gone(): never {
  throw new Error('records of the database have vanished while they were read');
}
