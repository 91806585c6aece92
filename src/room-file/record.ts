/**
 * A key as one line of a room's file ([FILE-1]): its values as a person can read and edit them, and its history. The invariant:
 * an unchanged line is the very copy that was written. A changed one is a write that replaces what the line had seen.
 *
 *   {"key":"list","value":["tea"],"history":"…"}
 *   {"key":"list","siblings":[{"value":["tea"]},{"text":"no JSON"},{"base64":"AP8="}],"history":"…"}
 *   {"key":"gone","deleted":true,"history":"…"}
 */
import type { KeyCopy } from '../api/request-options.ts';
import { compareDots, type Dot } from '../core/ids.ts';
import { md5Of, utf8Of } from '../core/utf8.ts';
import { joinSeen, seenOf } from '../core/version/seen.ts';
import { nothing } from '../core/version/state.ts';
import { decodeToken, encodeToken } from '../wire/token.ts';

/** The bytes of a value: as JSON if `JSON.stringify` writes the same ones, else as text, else in base64. */
type Entry = { readonly value: unknown } | { readonly text: string } | { readonly base64: string };

const isRecord = (data: unknown): data is Readonly<Record<string, unknown>> =>
  typeof data === 'object' && data !== null && !Array.isArray(data);

const decoder = new TextDecoder('utf-8', { fatal: true, ignoreBOM: true });

function entryOf(bytes: Uint8Array): Entry {
  try {
    const text = decoder.decode(bytes);
    const value = valueIn(text);
    return value === undefined ? { text } : { value };
  } catch {
    return { base64: btoa(Array.from(bytes, (byte) => String.fromCharCode(byte)).join('')) };
  }
}

/** Undefined if JSON would write the same value in another way. */
function valueIn(text: string): unknown {
  try {
    const value: unknown = JSON.parse(text);
    return JSON.stringify(value) === text ? value : undefined;
  } catch {
    return undefined;
  }
}

function bytesIn(entry: Readonly<Record<string, unknown>>): Uint8Array {
  const { value, text, base64 } = entry;
  if (value !== undefined) return utf8Of(JSON.stringify(value));
  if (typeof text === 'string') return utf8Of(text);
  if (typeof base64 !== 'string') throw new TypeError('it has no "value", and is not "deleted" either');
  try {
    return Uint8Array.from(atob(base64), (character) => character.charCodeAt(0));
  } catch {
    throw new TypeError('its "base64" is not valid');
  }
}

/** The same in whatever order objects have their members: some programs sort them. */
const checkOf = (values: readonly Uint8Array[]): string =>
  nameOf(values.map((value) => JSON.stringify(entryOf(value), inOrder)).join());

const inOrder = (_: string, data: unknown): unknown =>
  isRecord(data) ? Object.fromEntries(Object.entries(data).sort(([one], [other]) => (one < other ? -1 : 1))) : data;

/** Ten letters, as in the names of writers: equal texts have equal names. */
const nameOf = (text: string): string =>
  Array.from(md5Of(text).subarray(0, 10), (byte) => 'abcdefghijklmnopqrstuvwxyz234567'[byte % 32]).join('');

/** Without the times of the dots: these belong to one room, and two rooms with the same keys have the same file. */
function historyOf(key: string, { values, context }: KeyCopy): string {
  const { seen, live } = decodeToken(context, key) ?? nothing;
  return `${encodeToken(key, { seen: seen.map(([actor, , spans]) => [actor, 0, spans]), live })}.${checkOf(values)}`;
}

export function lineOf(key: string, copy: KeyCopy): string {
  const entries = copy.values.map(entryOf);
  const [entry = { deleted: true }, ...others] = entries;
  const record = { key, ...(others.length > 0 ? { siblings: entries } : entry), history: historyOf(key, copy) };
  return textOf(record);
}

export const textOf = (record: object): string =>
  // A character that is lost when the file is saved must not be taken for one that was there.
  `${JSON.stringify(record).replaceAll('\uFFFD', '\\ufffd')}\n`;

/** `isDoubtful`: some of its characters may have been lost. Throws a TypeError that says what is wrong with the record. */
export function copyIn(record: unknown, isDoubtful: boolean): { readonly key: string; readonly copy: KeyCopy } {
  if (!isRecord(record) || typeof record.key !== 'string') throw new TypeError('it has no "key" that is text');
  const { key, siblings, history, error } = record;
  if (error !== undefined) throw new TypeError(`the key could not be read when the file was made: ${error}`);
  const entries = record.deleted === true ? [] : Array.isArray(siblings) ? siblings : [record];
  const values = entries.map((entry: unknown) => bytesIn(isRecord(entry) ? entry : {}));
  const [context = '', check] = typeof history === 'string' ? history.split('.') : [];
  const known = decodeToken(context, key);
  if (known?.live.length === values.length && check === checkOf(values)) return { key, copy: { values, context } };
  if (isDoubtful) throw new TypeError('some of its characters were lost when the file was saved: save it as UTF-8');
  return { key, copy: edited(key, values, known?.seen ?? []) };
}

/** A write for a line that a person has changed. Its name comes from its content, so that the same line is the same write each time. */
function edited(key: string, values: readonly Uint8Array[], seen: (typeof nothing)['seen']): KeyCopy {
  const writes = new Map(values.map((value) => [nameOf(`${key} ${checkOf([value])}`), value]));
  if (writes.size + seen.length === 0)
    throw new TypeError('it deletes what it does not name: delete the key in the room');
  const live = [...writes]
    .map(([actor, value]) => ({ dot: [actor, 1] as Dot, value }))
    .sort((a, b) => compareDots(a.dot, b.dot));
  const dots = live.map(({ dot }) => dot);
  return {
    values: live.map(({ value }) => value),
    context: encodeToken(key, { seen: joinSeen(seen, seenOf(dots.toSorted(compareDots), 0)), live }),
  };
}
