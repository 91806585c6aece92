/**
 * Each row, long value and note has a checksum, since SQLite, in which browsers keep IndexedDB, notices no changed bit ([STO-43]).
 *
 * The invariants: a note without a checksum is valid, since earlier builds wrote none. The
 * functions never change, or all stored records would count as damaged.
 */
import { bytesOf } from '../../core/basics/bytes.ts';

export interface Checked {
  readonly checksum?: number;
}

/** Returns a copy. An array gets the checksum as a property, which IndexedDB keeps. */
export function withChecksum<T extends object>(key: string, record: T): T & Checked {
  const checksum = checksumOf(key, record);
  return Array.isArray(record) ? Object.assign(record.slice() as T, { checksum }) : { ...record, checksum };
}

export function isIntact(key: string, record: unknown): boolean {
  if (typeof record !== 'object' || record === null) return false;
  try {
    return !('checksum' in record) || record.checksum === checksumOf(key, record);
  } catch {
    // Damage can make a record contain itself.
    return false;
  }
}

/** 32 bits, of data that IndexedDB can clone. It leaves out fields named `checksum`, and is no protection against forgery. */
export const checksumOf = (key: string, data: unknown): number => add(addText(0x811c9dc5, key), data);

/** As `checksumOf`, for a part of a record, and several times as fast. */
export function checksumOfBytes(view: DataView, start: number, end: number): number {
  let sum = addWord(0x811c9dc5, end - start);
  let at = start;
  for (; at + 4 <= end; at += 4) sum = addWord(sum, view.getInt32(at, true));
  for (; at < end; at++) sum = addWord(sum, view.getUint8(at));
  return sum;
}

/** Each step is one-to-one in both arguments, so a change within a single word always changes the result. */
function addWord(sum: number, word: number): number {
  const mixed = Math.imul(sum ^ word, 0x9e3779b1);
  return mixed ^ (mixed >>> 15);
}

function addText(before: number, text: string): number {
  let sum = addWord(before, text.length);
  for (let at = 0; at < text.length; at++) sum = addWord(sum, text.charCodeAt(at));
  return sum;
}

function addBytes(before: number, bytes: Uint8Array): number {
  let sum = addWord(before, bytes.length);
  for (let at = 0; at < bytes.length; at += 4) {
    const word =
      (bytes[at] ?? 0) | ((bytes[at + 1] ?? 0) << 8) | ((bytes[at + 2] ?? 0) << 16) | ((bytes[at + 3] ?? 0) << 24);
    sum = addWord(sum, word);
  }
  return sum;
}

const double = new DataView(new ArrayBuffer(8));

function add(before: number, data: unknown): number {
  if (typeof data === 'string') return addText(before, data);
  if (typeof data === 'number') {
    // -0 counts as 0.
    double.setFloat64(0, data + 0);
    return addWord(addWord(before, double.getInt32(0)), double.getInt32(4));
  }
  if (typeof data !== 'object' || data === null) return addText(~before, String(data));
  const bytes = bytesOf(data);
  if (bytes) return addBytes(before, bytes);
  return Symbol.iterator in data ? addItems(before, data as Iterable<unknown>) : addFields(before, data);
}

/** Of an array or a map. */
function addItems(before: number, items: Iterable<unknown>): number {
  let sum = addWord(before, 1);
  for (const item of items) sum = add(sum, item);
  return addWord(sum, 2);
}

/** The order of the fields does not count. */
function addFields(before: number, fields: object): number {
  let sum = 0;
  for (const name of Object.keys(fields)) {
    const field: unknown = Reflect.get(fields, name);
    if (name !== 'checksum' && field !== undefined) sum ^= add(addText(3, name), field);
  }
  return addWord(before, sum);
}
