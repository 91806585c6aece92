/**
 * A record of the log, or a segment: rows of different keys, between two equal *seals*. A seal has the number of the rows, and a checksum
 * that covers the record's key. So a reader notices a record that is cut short, or is in another place.
 *
 * A browser may lose a record as a whole. So each has a *sidecar* in the same format, which is read only then ([STO-43]). It has a `lost`
 * row for each key, which hides the key's earlier rows. It also has copies of the unsynced rows, since no other device can repair those.
 */
import { bytesOf } from '../../core/basics/bytes.ts';
import { isUnsynced, type SyncNote } from '../../core/notes/sync-note.ts';
import { checksumOf } from './checksums.ts';
import type { Finding } from './damage.ts';
import { hasEntry, lostRow, type Row, rowAmong, rowAt, sharesVersion, viewOf } from './rows.ts';
import { nameOf } from './schema.ts';

/** A larger record saves little, and a read of one key reads a whole segment. */
export const recordBytes = 16_384;

const sealBytes = 8;

export const bytesIn = (rows: readonly Row[]): number => rows.reduce((sum, { bytes }) => sum + bytes.length, 0);

/** The cost in bytes of a record of the log with these rows. Each record counts 1 KiB, since a browser takes long even for a short one. */
export const weightOf = (rows: readonly Row[]): number => bytesIn(rows) + 1024;

/** Divides the rows among records of about the same size. */
export function divide(rows: readonly Row[]): Row[][] {
  const total = bytesIn(rows);
  const share = total / Math.ceil(total / recordBytes);
  const parts: Row[][] = [];
  let before = 0;
  for (const row of rows) {
    const place = Math.floor(before / share);
    parts[place] ??= [];
    parts[place].push(row);
    before += row.bytes.length;
  }
  // A long row leaves gaps.
  return parts.filter(Boolean);
}

const serialOf = ({ serial }: Row): number => Math.max(0, serial);

/** Tells which rows need a copy. */
export interface Protection {
  readonly note: SyncNote | undefined;
  /** By their keys, the last rows of the log. */
  readonly tail: ReadonlyMap<string, Row>;
}

/** The row is synced when this serial is. The note calls each replaced serial synced, although a later row may keep the row's values. */
function awaitedSerial(row: Row, { tail }: Protection): number {
  const last = tail.get(row.key);
  return serialOf(last && last.serial > row.serial && sharesVersion(last, row) ? last : row);
}

/** The highest serial that the copies in a sidecar wait for. */
export type Copied = number | 'none';

/** A key that is taken fails the transaction, so no tab overwrites what another one has written. */
export function addRecord(
  transaction: IDBTransaction,
  key: IDBValidKey,
  rows: readonly Row[],
  protection: Protection,
): Copied {
  const copies = rows.filter((row) => needsCopy(row, protection));
  const sidecar = [...rows.map((row) => lostRow(row.key, row.serial)), ...copies];
  transaction.objectStore('entries').add(encode(key, rows, rows.length), key);
  transaction.objectStore('spares').add(encode(key, sidecar, rows.length), key);
  return copiedOf(copies, protection);
}

/** A removal has no value, and its copy only avoids a false alarm. */
const needsCopy = (row: Row, protection: Protection): boolean =>
  row.kind === 'removed' || isUnsynced({ serial: awaitedSerial(row, protection) }, protection.note);

function copiedOf(rows: readonly Row[], protection: Protection): Copied {
  const serials = rows.filter(hasEntry).map((row) => awaitedSerial(row, protection));
  return serials.length > 0 ? Math.max(...serials) : 'none';
}

/** The sidecar without the copies of synced rows. It is missing if the stored one has none, or is damaged. */
export function trimmed(
  key: IDBValidKey,
  stored: unknown,
  protection: Protection,
): { sidecar?: Uint8Array; copied: Copied } {
  const { rows, count } = parse(key, stored);
  if (count === undefined || bytesIn(rows) + 2 * sealBytes !== bytesOf(stored)?.length) return { copied: 'none' };
  const left = rows.filter((row) => row.kind === 'lost' || needsCopy(row, protection));
  return {
    ...(left.length < rows.length && { sidecar: encode(key, left, count) }),
    copied: copiedOf(left, protection),
  };
}

export function deleteRecords(transaction: IDBTransaction, keys: IDBValidKey | IDBKeyRange): void {
  transaction.objectStore('entries').delete(keys);
  transaction.objectStore('spares').delete(keys);
}

function encode(key: IDBValidKey, rows: readonly Row[], count: number): Uint8Array {
  const record = new Uint8Array(bytesIn(rows) + 2 * sealBytes);
  let end = sealBytes;
  for (const { bytes } of rows) {
    record.set(bytes, end);
    end += bytes.length;
  }
  const view = viewOf(record);
  for (const start of [0, end]) {
    view.setUint32(start, count);
    view.setInt32(start + 4, checksumOf(nameOf(key), count));
  }
  return record;
}

interface Parsed {
  /** The intact ones. */
  readonly rows: Row[];
  /** The number of keys that were written. Undefined if both seals are broken: the rows then do not count. */
  readonly count: number | undefined;
}

/** The number of rows that an intact seal names. */
function countIn(key: IDBValidKey, record: Uint8Array): number | undefined {
  if (record.length < 2 * sealBytes) return undefined;
  const view = viewOf(record);
  const isIntact = (start: number) => view.getInt32(start + 4) === checksumOf(nameOf(key), view.getUint32(start));
  const seal = [0, record.length - sealBytes].find(isIntact);
  return seal === undefined ? undefined : view.getUint32(seal);
}

function parse(key: IDBValidKey, stored: unknown): Parsed {
  const record = bytesOf(stored);
  const count = record && countIn(key, record);
  if (record === undefined || count === undefined) return { rows: [], count: undefined };
  const view = viewOf(record);
  const end = record.length - sealBytes;
  const rows: Row[] = [];
  for (let start = sealBytes; start < end;) {
    const row = rowAt(record, view, start);
    if (row) rows.push(row);
    // The length of a damaged row may be wrong too.
    start += row?.bytes.length ?? 1;
  }
  return { rows, count };
}

/** A shortcut to one row. If it finds none, only the whole record tells whether the row is absent or damaged. */
export function intactRow(key: IDBValidKey, stored: unknown, wanted: string): Row | undefined {
  const record = bytesOf(stored);
  return record && countIn(key, record) !== undefined ? rowAmong(record, sealBytes, wanted) : undefined;
}

/** Undefined if a row is damaged or missing. */
export function intactRows(key: IDBValidKey, record: unknown): Row[] | undefined {
  const { rows, count } = parse(key, record);
  return rows.length === count ? rows : undefined;
}

/** The rows of a damaged record, in no order. `loss` is missing if its sidecar has made up for all damage. */
export function salvage(key: IDBValidKey, record: unknown, sidecar: unknown): { rows: Row[]; loss?: Finding } {
  const [own, beside] = [parse(key, record), parse(key, sidecar)];
  const rows = [...new Map([...beside.rows, ...own.rows].map((row) => [row.key, row])).values()];
  const lost = rows.filter(({ kind }) => kind === 'lost');
  const areAllKnown = rows.length === (own.count ?? beside.count);
  if (areAllKnown && lost.length === 0) return { rows };
  const bytes = [...withoutIntact(record, own), ...withoutIntact(sidecar, beside)];
  const serials = areAllKnown ? lost.map(serialOf) : undefined;
  return {
    rows,
    loss: { name: lost[0]?.key ?? nameOf(key), checksum: checksumOf(nameOf(key), bytes), bytes, serials },
  };
}

/** A copy with zeros for the intact rows, whose values would otherwise outlast their deletion. `lost` rows have no value, and stay. */
function withoutIntact(stored: unknown, { rows }: Parsed): Uint8Array[] {
  const record = bytesOf(stored);
  if (record === undefined) return [];
  const copy = new Uint8Array(record);
  for (const { kind, bytes } of rows) {
    const start = bytes.byteOffset - record.byteOffset;
    if (kind !== 'lost') copy.fill(0, start, start + bytes.length);
  }
  return [copy];
}
