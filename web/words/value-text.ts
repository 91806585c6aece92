/**
 * Any value that a codec may return, as text. Invariant: the text is no longer than is asked for, also of values that contain
 * themselves.
 */

import { msg } from '@lit/localize';
import { bytesToHex } from '@noble/hashes/utils.js';
import { readFields } from '../../src/collection/item/item-format.ts';
import { isItem } from '../../src/history/contents.ts';
import { addWinsMap } from '../../src/index.ts';
import { clipped } from './graphemes.ts';

export interface ValueText {
  readonly text: string;
  /** Whether the value has more than the text shows. */
  readonly isCut: boolean;
  /** `item`: of a collection, without its metadata. `binary`: bytes that are no text, in hex. */
  readonly kind: 'plain' | 'item' | 'binary';
}

const deepest = 20;
const unitsPerCharacter = 4;
/** The member in which an item of a collection has its metadata ([COLL-10]). */
const metadataName = '$tabring';
/** A shorter value stays on one line. */
const lineLength = 48;

const decoder = new TextDecoder('utf-8', { fatal: true });

/** `hasLines`: a long list or object gets a line for each member. */
export function valueText(given: unknown, most: number, hasLines = false): ValueText {
  if (given instanceof Uint8Array) return bytesText(given, most, hasLines);
  if (given instanceof ArrayBuffer) return bytesText(new Uint8Array(given), most, hasLines);
  if (addWinsMap.isAddWinsMap(given)) {
    const lines = addWinsMap.entries(given).map(({ item, quantity }) => `${quantity} × ${item}`);
    return { kind: 'plain', ...firstOf([lines.join(', ') || msg('no items')], most) };
  }
  const kind = isItem(given) ? 'item' : 'plain';
  const value = isItem(given) ? fieldsOf(given) : given;
  const isLong = hasLines && firstOf(partsOf(value, 0, false), lineLength).isCut;
  return { kind, ...firstOf(partsOf(value, 0, isLong), most) };
}

/** The JSON or the text in the bytes, or else the bytes. */
export function decoded(bytes: Uint8Array): unknown {
  const text = textIn(bytes);
  return text === undefined ? bytes : (jsonIn(text) ?? text);
}

/** The fields that a collection reads from these siblings; undefined unless all of them are items. */
export function mergedItem(siblings: readonly unknown[]): Readonly<Record<string, unknown>> | undefined {
  const values = siblings.map((value) => (value instanceof Uint8Array ? decoded(value) : value));
  return values.every(isItem) ? readFields(values.map((value) => JSON.stringify(value))) : undefined;
}

function bytesText(bytes: Uint8Array, most: number, hasLines: boolean): ValueText {
  const text = textIn(bytes);
  if (text === undefined) {
    const pairs = bytesToHex(bytes.subarray(0, most)).match(/../g) ?? [];
    return { kind: 'binary', ...firstOf([pairs.join(' ')], most) };
  }
  const json = jsonIn(text);
  return json ? valueText(json, most, hasLines) : { kind: 'plain', ...firstOf([text], most) };
}

function textIn(bytes: Uint8Array): string | undefined {
  try {
    const text = decoder.decode(bytes);
    return /(?![\t\n\r])\p{Cc}/u.test(text) ? undefined : text;
  } catch {
    return undefined;
  }
}

/** Only lists and objects: a number would lose digits. */
function jsonIn(text: string): object | undefined {
  try {
    return /^[[{]/.test(text) ? JSON.parse(text) : undefined;
  } catch {
    return undefined;
  }
}

const fieldsOf = (item: object): object =>
  Object.fromEntries(Object.entries(item).filter(([name]) => name !== metadataName));

function firstOf(parts: Iterable<string>, most: number): Omit<ValueText, 'kind'> {
  let text = '';
  let hasMore = false;
  for (const part of parts) {
    // A character may have many UTF-16 units.
    hasMore = text.length > unitsPerCharacter * most;
    if (hasMore) break;
    text += part;
  }
  const head = clipped(text, most);
  return hasMore || head !== text ? { text: `${head}…`, isCut: true } : { text, isCut: false };
}

/** JSON where the value is JSON, and otherwise as a browser's console writes it. */
function* partsOf(value: unknown, depth: number, hasLines: boolean): Generator<string> {
  if (typeof value === 'string') yield JSON.stringify(value);
  else if (typeof value === 'bigint') yield `${value}n`;
  else if (typeof value !== 'object' || value === null) yield String(value);
  else if (value instanceof Date) yield value.toJSON() ?? String(value);
  else if (depth === deepest) yield '…';
  else {
    const isList = Symbol.iterator in value && !(value instanceof Map);
    const gap = hasLines ? '\n  ' : '';
    let separator = gap;
    yield `${classOf(value)}${isList ? '[' : '{'}`;
    for (const [name, member] of membersOf(value)) {
      yield separator;
      separator = `,${gap || ' '}`;
      if (!isList) yield* [...partsOf(typeof name === 'object' ? '…' : name, deepest, false), ': '];
      yield* partsOf(member, depth + 1, false);
    }
    yield `${hasLines ? '\n' : ''}${isList ? ']' : '}'}`;
  }
}

function classOf(value: object): string {
  const name: unknown = Object.getPrototypeOf(value)?.constructor?.name;
  return typeof name === 'string' && !['Object', 'Array', ''].includes(name) ? `${name} ` : '';
}

function* membersOf(value: object): Generator<readonly [name: unknown, member: unknown]> {
  if (value instanceof Map) yield* value;
  else if (Symbol.iterator in value) for (const member of value as Iterable<unknown>) yield [undefined, member];
  else yield* Object.entries(value);
}
