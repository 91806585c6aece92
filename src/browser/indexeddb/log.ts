/**
 * The rows of a database, for its owner and for other tabs. A key's present row is its last one in the log, or else the one in its segment.
 * An opening reads the whole log into memory, the *tail*, and only the keys of the segments.
 *
 * The invariant: a reader takes a key's row from the tail before it reads segments. Compaction may replace a segment meanwhile, but only with
 * newer rows. So the reader looks for the new segment, and finds a state that is at least as new as its tail ([ID-11]).
 */
import { placeIn } from '../../core/basics/sorted.ts';
import type { SyncNote } from '../../core/notes/sync-note.ts';
import type { Damage } from './damage.ts';
import { type Earlier, isUpgraded, mayHaveEarlier, readEarlier } from './migrations/reader.ts';
import { hasAll, readAtOnce, readEach, readRuns, SharedReads } from './reading.ts';
import { addRecord, type Copied, intactRow, intactRows, salvage, weightOf } from './records.ts';
import { byKey, over, type Row } from './rows.ts';
import { isSegmentKey, nameOf, numberOf, type SegmentKey } from './schema.ts';
import { placeOf, runsOf, type Span, spansOf } from './segments.ts';

/** The keys from `from` on, and before `to`. */
export interface Range {
  readonly from: string;
  readonly to?: string;
}

export interface LogRecord {
  readonly key: IDBValidKey;
  readonly rows: readonly Row[];
}

/** A scan reads this many segments in one transaction. */
const segmentsAtOnce = 32;

/** A record that is gone has been replaced, so each further try needs another step of the owner's compaction. */
const triesMax = 20;

/** Only damage gives a record a higher number. */
const numberMax = 2 ** 48;

export class Log {
  readonly database: IDBDatabase;
  readonly damage: Damage;
  readonly reads: SharedReads;
  readonly tail = new Map<string, Row>();
  /** In their order. Commits append to this array, and compaction replaces it. */
  records: LogRecord[] = [];
  /** The weight of all records that the log has got in this opening, also of those that are gone. */
  appendedWeight = 0;
  spans: readonly Span[] = [];
  /** Rows between the log and the segments, which are in the tail too. */
  earlier: Earlier | undefined;
  /** By the numbers of records, what their sidecars are known to have. */
  readonly copies = new Map<number, Copied>();
  /** The numbers of failed commits' records, which the browser may have stored all the same. */
  readonly doubtful = new Set<number>();
  /** The records that compaction should replace, by their names. */
  readonly damaged = new Map<string, IDBValidKey>();
  onDamaged = (): void => undefined;
  /** Called for each part of the earlier records. An opening reads all of them, however many there are. */
  onProgress: (() => void) | undefined;
  /** Resolves when `spans` has the result of the owner's last transaction that replaces segments. */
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
    for (let tries = 1; tries <= triesMax; tries++) {
      const [{ keys, records }] = await Promise.all([this.#readLog(), noted]);
      const all = await Promise.all(keys.map((key, at) => this.#rowsOf(key, records[at])));
      if (all.includes(undefined)) continue;
      // Rows move only into segments. So in this order, a row that the owner moves meanwhile is found in one of its places.
      if (mayHaveEarlier(this.database)) {
        this.earlier = await readEarlier(this.database, this.damage, only, this.onProgress);
        await this.readKeys();
        this.apply(this.earlier?.rows ?? []);
      }
      for (const [at, key] of keys.entries()) this.appended(key, all[at] ?? []);
      return this;
    }
    return gone();
  }

  /** Whether the database has no row with an entry, as far as that is known without reading. */
  get isEmpty(): boolean {
    return !this.earlier && this.spans.length === 0 && [...this.tail.values()].every(({ kind }) => kind === 'removed');
  }

  /** The highest number of a record or a segment. */
  get lastNumber(): number {
    return this.#lastNumber;
  }

  nextNumber(): number {
    return ++this.#lastNumber;
  }

  /** Makes the requests that store a record of the log or a segment. `note`: what is synced. */
  add(transaction: IDBTransaction, key: IDBValidKey, rows: readonly Row[], note: SyncNote | undefined): void {
    this.copies.set(numberOf(key), addRecord(transaction, key, rows, { note, tail: this.tail }));
  }

  /** Only the segments have these rows now. */
  forget(rows: readonly Row[]): void {
    for (const row of rows) if (this.tail.get(row.key) === row) this.tail.delete(row.key);
  }

  /** The log on the disk has this record. */
  appended(key: IDBValidKey, rows: readonly Row[]): void {
    this.records.push({ key, rows });
    this.appendedWeight += weightOf(rows);
    this.apply(rows);
  }

  /** These rows are newer than all others. */
  apply(rows: readonly Row[]): void {
    for (const row of rows) this.tail.set(row.key, over(row, this.tail.get(row.key)));
  }

  async #readLog(): Promise<{ keys: IDBValidKey[]; records: unknown[] }> {
    if (!isUpgraded(this.database)) return { keys: [], records: [] };
    const numbers = IDBKeyRange.upperBound(numberMax);
    const [own, beside, all] = await readAtOnce(this.database, ['entries', 'spares'], (transaction) => [
      ...askForKeys(transaction),
      transaction.objectStore('entries').getAll(numbers),
    ]).catch(() => readAtOnce(this.database, ['entries', 'spares'], askForKeys));
    const keys = this.#learn(own, beside);
    return { keys, records: hasAll(all, keys) ? all : await readEach(this.database, 'entries', keys) };
  }

  /** Learns which segments and numbers the database has, and reads no record. */
  async readKeys(): Promise<void> {
    if (!isUpgraded(this.database)) return;
    this.#learn(...(await readAtOnce(this.database, ['entries', 'spares'], askForKeys)));
  }

  /** Takes the keys of all records and of their sidecars. Returns those of the log, in order. */
  #learn(...found: unknown[]): IDBValidKey[] {
    const keys = [...new Map((found as IDBValidKey[][]).flat().map((key) => [nameOf(key), key])).values()];
    for (const key of keys) {
      const number = numberOf(key);
      if (number < numberMax) this.#lastNumber = Math.max(this.#lastNumber, Math.ceil(number));
    }
    this.spans = spansOf(keys.filter(isSegmentKey));
    return keys.filter((key) => !isSegmentKey(key)).sort((a, b) => indexedDB.cmp(a, b));
  }

  /** Undefined if compaction has removed the record. */
  async #rowsOf(key: IDBValidKey, record: unknown): Promise<Row[] | undefined> {
    const isObject = typeof record === 'object' && record !== null;
    if (isObject && !this.#parsed.has(record)) this.#parsed.set(record, intactRows(key, record));
    const intact = isObject ? this.#parsed.get(record) : undefined;
    if (intact) return intact;
    // One transaction reads both, so that neither is missing because of compaction alone.
    const [again, sidecar] = await Promise.all([this.reads.read(['entries', key]), this.reads.read(['spares', key])]);
    if (again === undefined && sidecar === undefined) return undefined;
    const { rows, loss } = salvage(key, again, sidecar);
    if (loss) this.damage.found(loss);
    this.damaged.set(nameOf(key), key);
    this.onDamaged();
    return rows.sort(byKey);
  }

  /** The sorted rows of these spans, or perhaps just that of `only`. Undefined if compaction has replaced one of their segments. */
  async rowsIn(spans: readonly Span[], only?: string): Promise<Row[] | undefined> {
    const keys = spans.flatMap(({ segments }) => segments);
    // A single segment shares the transaction of the turn's other reads ([STO-19]).
    const records = await (spans.length > 1
      ? readRuns(this.database, 'entries', runsOf(keys))
      : Promise.all(keys.map((key) => this.reads.read(['entries', key]))));
    const read = async (key: SegmentKey, at: number): Promise<Row[] | undefined> => {
      const record = records[at];
      const row = only === undefined ? undefined : intactRow(key, record, only);
      return row ? [row] : this.#rowsOf(key, record);
    };
    const segments = await Promise.all(keys.map(read));
    if (!segments.every((rows) => rows !== undefined)) return undefined;
    if (segments.length === 1) return segments[0];
    return keys.length === spans.length ? segments.flat() : segments.flat().sort(byKey);
  }

  /** Calls `read` again, with the new spans, for as long as it finds segments gone. One compaction may replace a segment many times. */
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
    const segmentd = row?.key === key ? row : undefined;
    return last ? over(last, segmentd) : segmentd;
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
        const rows = await this.rowsIn(ahead.slice(0, segmentsAtOnce));
        const last = ahead.length > segmentsAtOnce ? ahead[segmentsAtOnce - 1]?.last : undefined;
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
  throw new Error('records vanished from the database while it was being read');
}
