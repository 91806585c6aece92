/**
 * A key as one line of a room's file ([FILE-1]): its values as a person can read and edit them, and its history. The invariant:
 * the history tells an untouched line, which is the very copy that was written, from an edited one.
 *
 *   {"key":"list","value":["tea"],"history":"…"}
 *   {"key":"list","siblings":[{"value":["tea"]},{"text":"no JSON"},{"base64":"AP8="}],"history":"…"}
 *   {"key":"gone","deleted":true,"history":"…"}
 *
 * The first line of an export also has `"room":{"name":"Flat","id":"…"}`, and the last one `"keys":12,"last":true`, or `"incomplete":true`
 * if the export lacks keys. The lines of a document have the number of its keys with updates, as in `"parts":3` ([BACK-9]).
 *
 * A history has up to three parts, with dots between them: the context of the key, a checksum of the values, and, if the line has
 * characters beyond ASCII, a check mark that shows whether they have survived (garbled.ts).
 */

import { json } from '../../api/codec.ts';
import type { KeyCopy } from '../../api/request-options.ts';
import { isDeeperThan } from '../../collection/json.ts';
import { md5Of, utf8Of } from '../../core/basics/utf8.ts';
import { type KeyContext, nothing } from '../../core/dynamo/version/state.ts';
import { isChunk } from '../../core/file-keys.ts';
import { fromBase64, toBase64 } from '../../wire/base64.ts';
import { decodeToken, encodeToken } from '../../wire/token.ts';

/** The bytes of a value: as JSON if `JSON.stringify` writes the same ones, else as text, else in base64. */
type Entry = { readonly value: unknown } | { readonly text: string } | { readonly base64: string };

export const isRecord = (data: unknown): data is Readonly<Record<string, unknown>> =>
  typeof data === 'object' && data !== null && !Array.isArray(data);

const decoder = new TextDecoder('utf-8', { fatal: true, ignoreBOM: true });

const inBase64 = (bytes: Uint8Array): Entry => ({ base64: toBase64(bytes) });

function entryOf(bytes: Uint8Array): Entry {
  try {
    const text = decoder.decode(bytes);
    const value = valueIn(text);
    return value === undefined ? { text } : { value };
  } catch {
    return inBase64(bytes);
  }
}

/** Levels of objects and arrays. The checksum of a deeper value could overflow the stack. */
const depthMax = 1000;

/** Undefined if the value is too deep, or JSON would write it in another way. */
function valueIn(text: string): unknown {
  try {
    const value: unknown = JSON.parse(text);
    return !isDeeperThan(value, depthMax) && JSON.stringify(value) === text ? value : undefined;
  } catch {
    return undefined;
  }
}

/** The codec is slower, and refuses a value that is too deep for a put. */
const bytesOfValue = (value: unknown): Uint8Array =>
  isDeeperThan(value, depthMax) ? json().encode(value) : utf8Of(JSON.stringify(value));

function bytesIn(entry: Readonly<Record<string, unknown>>): Uint8Array {
  const { value, text, base64 } = entry;
  if (value !== undefined) return bytesOfValue(value);
  if (typeof text === 'string') return utf8Of(text);
  if (typeof base64 !== 'string') throw new TypeError('it has neither a "value" nor "deleted"');
  try {
    return fromBase64(base64);
  } catch {
    throw new TypeError('its "base64" is not valid');
  }
}

/** The same in whatever order objects have their members: some programs sort them. */
export const checksumOf = (values: readonly Uint8Array[]): string =>
  nameOf(values.map((value) => JSON.stringify(entryOf(value), inOrder)).join());

const inOrder = (_: string, data: unknown): unknown =>
  isRecord(data) ? Object.fromEntries(Object.entries(data).sort(([one], [other]) => (one < other ? -1 : 1))) : data;

/** Ten letters, as in the names of writers: equal texts have equal names. */
export const nameOf = (text: string): string =>
  Array.from(md5Of(text).subarray(0, 10), (byte) => 'abcdefghijklmnopqrstuvwxyz234567'[byte % 32]).join('');

/** Characters that editors hide, drop or take for the end of a line, and U+FFFD, which stands for a character that was lost. */
const fragile = /[\u007f-\u00a0\u2028-\u202e\u2066-\u2069\ufeff\ufffd-\uffff]/g;

const escaped = (character: string): string => `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`;

export const textOf = (record: object): string => `${JSON.stringify(record).replace(fragile, escaped)}\n`;

export const isAscii = (text: string): boolean => !/[\u0080-\uffff]/.test(text);

export const checkMark = '✓';

export function lineOf(key: string, { values, context }: Pick<KeyCopy, 'values' | 'context'>): string {
  // A tool may sort members or normalize text, and a chunk must keep its hash.
  const entries = values.map(isChunk(key) ? inBase64 : entryOf);
  const [entry = { deleted: true }, ...others] = entries;
  const record = { key, ...(others.length > 0 ? { siblings: entries } : entry) };
  const { seen, live } = decodeToken(context, key) ?? nothing;
  // The times of the dots belong to one room, and two rooms with the same keys have the same file.
  const undated = encodeToken(key, { seen: seen.map(([actor, , spans]) => [actor, 0, spans]), live });
  const history = [undated, checksumOf(values)];
  if (!isAscii(textOf(record))) history.push(checkMark);
  return textOf({ ...record, history: history.join('.') });
}

/** Adds members to a line. They are ASCII, since no checksum would show that they were garbled. */
export const withMembers = (line: string, members: object): string =>
  `${line.slice(0, -2)},${JSON.stringify(members)
    .slice(1)
    .replace(/[\u007f-\uffff]/g, escaped)}\n`;

/** The content of one line of a file. */
export interface KeyLine {
  readonly key: string;
  /** None if the key is deleted. */
  readonly values: Uint8Array[];
  /** The writes that the export had seen. Empty for a line without a history of this key. */
  readonly history: KeyContext;
  /** Whether the values are those of the live versions in `history`. */
  readonly isUntouched: boolean;
}

export function historyIn({ history }: Readonly<Record<string, unknown>>) {
  const [context = '', checksum, mark] = typeof history === 'string' ? history.split('.') : [];
  return { context, checksum, mark };
}

function valuesIn(record: Readonly<Record<string, unknown>>): Uint8Array[] {
  const { deleted, siblings } = record;
  const hasValue = ['value', 'text', 'base64'].some((name) => record[name] !== undefined && record[name] !== null);
  const forms = [hasValue, Array.isArray(siblings), deleted === true].filter(Boolean);
  if (forms.length > 1) throw new TypeError('it has more than one of a value, "siblings" and "deleted": keep one');
  if (deleted === true) return [];
  const entries: unknown[] = Array.isArray(siblings) ? siblings : [record];
  return entries.map((entry) => bytesIn(isRecord(entry) ? entry : {}));
}

/** Throws a TypeError that says what is wrong with the record. */
export function keyLineOf(record: unknown): KeyLine {
  if (!isRecord(record) || typeof record.key !== 'string')
    throw new TypeError('its "key" is missing, or is not a string');
  const { key, error } = record;
  if (error !== undefined) throw new TypeError(`the key could not be read when the file was made: ${error}`);
  const values = valuesIn(record);
  const { context, checksum } = historyIn(record);
  const history = decodeToken(context, key);
  const isUntouched = history?.live.length === values.length && checksum === checksumOf(values);
  return { key, values, history: history ?? nothing, isUntouched };
}
