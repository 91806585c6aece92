/** Ready-made codecs: values as they are, and values as JSON. */
import { bytesOf } from '../core/basics/bytes.ts';
import { utf8Of } from '../core/basics/utf8.ts';
import type { Codec } from './api.ts';
import { ValueTooLargeError } from './errors.ts';

/** Bytes in, bytes out. The store copies both: the caller may go on changing its own. */
export const raw: Codec<Uint8Array> = {
  encode(value) {
    const bytes = bytesOf(value);
    if (bytes === undefined) throw new TypeError('without a codec, a value must be a Uint8Array');
    return bytes;
  },
  decode: (bytes) => bytes,
};

const decoder = new TextDecoder('utf-8', { fatal: true, ignoreBOM: true });

/**
 * A codec for JSON: null, booleans, finite numbers, text, and arrays and plain objects of these. The state objects of MobX, Solid, Vue,
 * Valtio and Immer count as plain. A put of anything else, such as `undefined`, NaN, a Map or a Date, rejects with a TypeError. -0 is read
 * as 0. Values of other nodes are parsed, but not checked against `T`.
 */
export function json<T>(): Codec<T> {
  // Always the same functions, by which components see that they have the same codec.
  return { encode: encodeJson, decode: decodeJson };
}

/** Where the work on a value ends, however large the rest of it is. */
export interface JsonBounds {
  /** A value that is surely longer as JSON is refused with `tooLarge`. The caller checks the exact size of others. */
  readonly bytes: number;
  readonly tooLarge: () => Error;
  readonly depth?: { readonly levels: number; readonly tooDeep: () => Error };
  /** Whether an object's member that is `undefined` is left out, and not refused. */
  readonly omitsUndefined?: boolean;
}

const codecAdvice = 'use other values, or another codec';
const encodeJson = (value: unknown): Uint8Array => utf8Of(jsonOf(value, codecAdvice));
const decodeJson = <T>(bytes: Uint8Array): T => JSON.parse(decoder.decode(bytes));

/** Encodes the value with the codec. Only `json` stops at the bounds: another codec may compress. */
export const encodedWithin = <T>(codec: Codec<T>, value: T, bounds: JsonBounds): Uint8Array =>
  codec.encode === encodeJson ? utf8Of(jsonOf(value, codecAdvice, bounds)) : codec.encode(value);

/** A copy that shares nothing with the value, for items and presence, which have no codec. Throws a TypeError like `json`. */
export const checkedCopyOf = <T>(value: T, bounds?: JsonBounds): T =>
  JSON.parse(jsonOf(value, 'use text, finite numbers, booleans, null, arrays and plain objects', bounds));

/** An error below so many levels is no overflow of the stack. */
const levelsOfOverflow = 500;

/** Throws a TypeError with this advice if JSON cannot represent the value. */
function jsonOf(value: unknown, advice: string, bounds?: JsonBounds): string {
  /** The arrays and objects around the member that is being written. */
  const holders: unknown[] = [];
  let bytes = 0;
  function checked(this: Record<string, unknown>, name: string): unknown {
    // The member itself, not the result of its `toJSON`.
    const member = this[name];
    if (member === undefined && bounds?.omitsUndefined && !Array.isArray(this)) return undefined;
    while (holders.length > 0 && holders.at(-1) !== this) holders.pop();
    if (typeof member === 'object' && member !== null) holders.push(member);
    bytes += leastBytesOf(member) + (Array.isArray(this) || name === '' ? 0 : name.length + '"":0'.length);
    if (bounds && bytes > bounds.bytes) throw bounds.tooLarge();
    if (bounds?.depth && holders.length > bounds.depth.levels) throw bounds.depth.tooDeep();
    const what = unsayable(member);
    if (what === undefined) return member;
    const where = name === '' ? '' : ` (at ${JSON.stringify(name)})`;
    throw new TypeError(`JSON cannot represent ${what}${where}: ${advice}`);
  }
  try {
    return JSON.stringify(value, checked);
  } catch (error) {
    // Firefox reports a full stack by an InternalError.
    if (holders.length < levelsOfOverflow || !/^(Range|Internal)Error$/.test(Object(error).name)) throw error;
    throw new ValueTooLargeError(
      `a value with over ${holders.length} levels of objects and arrays is too deep: flatten it`,
    );
  }
}

/** Without the members of an array or an object. An array counts its commas and one byte for each element. */
const leastBytesOf = (value: unknown): number =>
  typeof value === 'string'
    ? value.length
    : Array.isArray(value)
      ? 2 * value.length
      : typeof value === 'object'
        ? 1
        : 0;

/** An array or object of no class, of whatever window. */
export function isPlain(value: object): boolean {
  // The prototype of arrays is an array itself.
  if (Array.isArray(value)) return Array.isArray(value.constructor?.prototype);
  const prototype: unknown = Object.getPrototypeOf(value);
  if (prototype === null) return true;
  return Object.getPrototypeOf(prototype) === null && Object.hasOwn(Object(prototype), 'constructor');
}

/** MobX and Solid keep notes under symbols that are not enumerable: these do not count. A value with an iterator of its own is a list. */
const hasSymbols = (value: object): boolean =>
  Object.getOwnPropertySymbols(value).some(
    (symbol) => symbol === Symbol.iterator || Object.getOwnPropertyDescriptor(value, symbol)?.enumerable,
  );

/** In words, a value that JSON would change or leave out; undefined if JSON can represent it. */
function unsayable(value: unknown): string | undefined {
  if (value === null || typeof value === 'string' || typeof value === 'boolean') return undefined;
  if (typeof value === 'number') return Number.isFinite(value) ? undefined : String(value);
  if (typeof value !== 'object') return value === undefined ? 'undefined' : `a ${typeof value}`;
  if (hasSymbols(value)) return 'a property with a symbol as its key';
  if (Array.isArray(value) && Object.keys(value).length > value.length) return 'an array with extra properties';
  if (isPlain(value)) return undefined;
  // An object that inherits from nothing has no class, whatever its type says.
  const { constructor: ofClass }: { constructor?: { name?: unknown } } = value;
  return `a ${ofClass?.name || 'class instance'}`;
}
