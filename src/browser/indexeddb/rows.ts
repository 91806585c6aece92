/**
 * A *row* is the state of one key, as bytes with a checksum of their own ([STO-43]). Compaction copies rows without decoding them.
 *
 *   checksum 4 │ length 4 │ serial 8 │ kind 1 │ keeps 1 │ key's length 2 │ text's length 4 │ key │ text (JSON) │ short values
 *
 * A commit reads nothing, so its row lacks the values that earlier commits have stored. It *keeps* those of the key's earlier rows.
 */
import { borrowedUtf8Of } from '../../core/basics/utf8.ts';
import { type Dot, dotName } from '../../core/ids.ts';
import type { Entry, OpenedEntry, StoredEntries } from '../../core/storage.ts';
import { checksumOfBytes } from './checksums.ts';

/** `deleted`: an entry without a value. `removed`: the key has no entry. `lost`: only the key and the serial of the row are known. */
const kinds = ['live', 'deleted', 'removed', 'lost'] as const;

export interface Row {
  readonly key: string;
  readonly kind: (typeof kinds)[number];
  /** The entry's serial, or -1. */
  readonly serial: number;
  /** Whether earlier rows have some of its values. */
  readonly keeps: boolean;
  readonly bytes: Uint8Array;
}

/** The bytes of a short value. A long one is in the object store `values`, where earlier builds have stored some without a checksum. */
export type StoredValue = Uint8Array | { readonly checksum?: number };

/** Where a version has its value: so many bytes of this row, the store `values`, or an earlier row. */
type Place = number | { readonly checksum?: number } | null;

type Text = [
  seen: Entry['seen'],
  live: (readonly [dot: Dot, size: number, time: number, place: Place])[],
  hintFor: Entry['hintFor'],
  heldOnly: 0 | 1,
];

const at = { length: 4, serial: 8, kind: 16, keeps: 17, keyLength: 18, textLength: 20, key: 24 };

const decoder = new TextDecoder('utf-8', { ignoreBOM: true });

export const viewOf = (bytes: Uint8Array): DataView => new DataView(bytes.buffer, bytes.byteOffset, bytes.length);

export const hasEntry = ({ kind }: Row): boolean => kind === 'live' || kind === 'deleted';

export const deletes = ({ kind }: Row): boolean => kind === 'deleted' || kind === 'removed';

/** Without an entry, the row removes its key. `storedOf` is undefined for a value that an earlier row has. */
export function rowOf(key: string, entry: Entry | undefined, storedOf: (dot: Dot) => StoredValue | undefined): Row {
  if (entry === undefined) return encode({ key, kind: 'removed', serial: -1, keeps: false });
  const short: Uint8Array[] = [];
  let keeps = false;
  const live = entry.live.map(({ dot, size, time }): Text[1][number] => {
    const value = storedOf(dot);
    keeps ||= value === undefined && size > 0;
    if (!ArrayBuffer.isView(value)) return [dot, size, time, value ?? null];
    short.push(value);
    return [dot, size, time, value.length];
  });
  const text: Text = [entry.seen, live, entry.hintFor, entry.heldOnly ? 1 : 0];
  const kind = live.length > 0 ? 'live' : 'deleted';
  return encode({ key, kind, serial: entry.serial ?? -1, keeps }, JSON.stringify(text), short);
}

/** Hides the key's earlier rows, which would otherwise count as its present state. */
export const lostRow = (key: string, serial = -1): Row => encode({ key, kind: 'lost', serial, keeps: false });

/** Rows share buffers of this many bytes, since a browser takes longer to allocate a buffer than to fill it. */
const poolBytes = 16_384;
let pool = new Uint8Array();
let poolView = viewOf(pool);
let poolUsed = 0;

function encode({ key, kind, serial, keeps }: Omit<Row, 'bytes'>, text = '', values: readonly Uint8Array[] = []): Row {
  const most = at.key + 3 * (key.length + text.length) + values.reduce((sum, { length }) => sum + length, 0);
  if (poolUsed + most > pool.length) {
    pool = new Uint8Array(Math.max(poolBytes, most));
    poolView = viewOf(pool);
    poolUsed = 0;
  }
  const start = poolUsed;
  const append = (bytes: Uint8Array): number => {
    pool.set(bytes, poolUsed);
    poolUsed += bytes.length;
    return bytes.length;
  };
  poolUsed += at.key;
  poolView.setUint16(start + at.keyLength, append(borrowedUtf8Of(key)));
  poolView.setUint32(start + at.textLength, append(borrowedUtf8Of(text)));
  values.forEach(append);
  poolView.setUint32(start + at.length, poolUsed - start);
  poolView.setFloat64(start + at.serial, serial);
  poolView.setUint8(start + at.kind, kinds.indexOf(kind));
  poolView.setUint8(start + at.keeps, Number(keeps));
  poolView.setInt32(start, checksumOfBytes(poolView, start + at.length, poolUsed));
  return { key, kind, serial, keeps, bytes: pool.subarray(start, poolUsed) };
}

/** Undefined unless an intact row begins at `start`. `view` is that of `record`. */
export function rowAt(record: Uint8Array, view: DataView, start: number): Row | undefined {
  if (start + at.key > record.length) return undefined;
  const end = start + view.getUint32(start + at.length);
  const keyEnd = start + at.key + view.getUint16(start + at.keyLength);
  const kind = kinds[view.getUint8(start + at.kind)];
  if (kind === undefined || keyEnd > end || end > record.length) return undefined;
  if (view.getInt32(start) !== checksumOfBytes(view, start + at.length, end)) return undefined;
  return {
    key: decoder.decode(record.subarray(start + at.key, keyEnd)),
    kind,
    serial: view.getFloat64(start + at.serial),
    keeps: view.getUint8(start + at.keeps) === 1,
    bytes: record.subarray(start, end),
  };
}

/** Looks from `from` on for the row of one key, and checks no other. Undefined if it is not there, or if damage is in the way. */
export function rowAmong(record: Uint8Array, from: number, key: string): Row | undefined {
  const [view, wanted] = [viewOf(record), borrowedUtf8Of(key)];
  for (let start = from; start + at.key < record.length; start += view.getUint32(start + at.length) || 1) {
    let same = view.getUint16(start + at.keyLength) === wanted.length ? wanted.length : -1;
    // Neighbours differ in their last bytes.
    while (same > 0 && wanted[same - 1] === record[start + at.key + same - 1]) same--;
    if (same === 0) return rowAt(record, view, start);
  }
  return undefined;
}

/** The row with the values that it keeps of the key's row before it. */
export function over(row: Row, before: Row | undefined): Row {
  if (!row.keeps || before?.kind !== 'live') return row;
  const [{ entry, values }, kept] = [decode(row), decode(before).values];
  return rowOf(row.key, entry, (dot) => values.get(dotName(dot)) ?? kept.get(dotName(dot)));
}

interface Decoded {
  readonly entry: Entry;
  /** By the names of their dots. The short ones are views of a whole record. */
  readonly values: Map<string, StoredValue>;
}

/** For a row with an entry. */
export function decode(row: Row): Decoded {
  const values = new Map<string, StoredValue>();
  const entry = entryIn(row, JSON.parse(decoder.decode(textOf(row))), (dot, place, start) => {
    values.set(dotName(dot), typeof place === 'number' ? row.bytes.subarray(start, start + place) : place);
  });
  return { entry, values };
}

const textStartOf = ({ bytes }: Row): number => at.key + numberAt(bytes, at.keyLength, 2);
const valuesStartOf = (row: Row): number => textStartOf(row) + numberAt(row.bytes, at.textLength, 4);
const textOf = (row: Row): Uint8Array => row.bytes.subarray(textStartOf(row), valuesStartOf(row));

type Writable<T> = { -readonly [Field in keyof T]: T[Field] };

/** Calls `found` for each value that the row has. `start`: where a short one begins in the row. */
function entryIn(
  row: Row,
  [seen, versions, hintFor, heldOnly]: Text,
  found: (dot: Dot, place: NonNullable<Place>, start: number) => void,
): Writable<OpenedEntry> {
  let start = valuesStartOf(row);
  const live = versions.map(([dot, size, time, place]) => {
    if (place !== null) found(dot, place, start);
    if (typeof place === 'number') start += place;
    return { dot, size, time };
  });
  const entry: Writable<Entry> = { seen, live, hintFor };
  if (heldOnly) entry.heldOnly = true;
  if (row.serial >= 0) entry.serial = row.serial;
  return entry;
}

/** A view for each row would take longer. */
function numberAt(bytes: Uint8Array, start: number, length: number): number {
  let number = 0;
  for (let index = start; index < start + length; index++) number = number * 256 + (bytes[index] ?? 0);
  return number;
}

const comma = 0x2c;

/** Parses the texts of all rows as one array, since a call of the decoder and the parser takes longer than one text does. */
function textsOf(rows: readonly Row[]): Text[] {
  const texts = rows.map(textOf);
  const joined = new Uint8Array(texts.reduce((sum, { length }) => sum + length + 1, 0)).fill(comma);
  let end = 0;
  for (const text of texts) {
    joined.set(text, end);
    end += text.length + 1;
  }
  return JSON.parse(`[${decoder.decode(joined.subarray(0, -1))}]`);
}

/** For rows with entries. `isPreloaded`: the entry gets copies of its short values. All copies share one buffer, as rows do. */
export function entriesOf(rows: readonly Row[], isPreloaded = (_: Row): boolean => true): StoredEntries {
  const texts = textsOf(rows);
  const copies = new Uint8Array(
    rows.filter(isPreloaded).reduce((sum, row) => sum + row.bytes.length - valuesStartOf(row), 0),
  );
  let end = 0;
  return rows.map((row, index) => {
    const preloaded = new Map<string, Uint8Array>();
    const entry = entryIn(row, texts[index] as Text, (dot, place, start) => {
      if (typeof place !== 'number' || !isPreloaded(row)) return;
      copies.set(row.bytes.subarray(start, start + place), end);
      preloaded.set(dotName(dot), copies.subarray(end, end + place));
      end += place;
    });
    if (preloaded.size > 0) entry.preloaded = preloaded;
    return [row.key, entry];
  });
}

export const entryOf = (row: Row): Entry => decode(row).entry;

export function sharesVersion(a: Row, b: Row): boolean {
  const dotsOf = (row: Row) => (row.kind === 'live' ? entryOf(row).live.map(({ dot }) => dotName(dot)) : []);
  const ofB = new Set(dotsOf(b));
  return dotsOf(a).some((dot) => ofB.has(dot));
}

export const byKey = (a: Row, b: Row): number => (a.key < b.key ? -1 : Number(a.key > b.key));
