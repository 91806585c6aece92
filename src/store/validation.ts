/** Checks the arguments of a store's methods. Input that no peer would accept is refused before anything is sent or stored ([KEY-1], [API-1]). */

import type { Codec } from '../api/api.ts';
import { encodedWithin } from '../api/codec.ts';
import { KeyError, ValueTooLargeError } from '../api/errors.ts';
import type { WatchPrefixOptions } from '../api/prefix-changes.ts';
import type { Context, KeysOptions } from '../api/request-options.ts';
import { isSignal } from '../async/on-abort.ts';
import { bytesOf, kindOf } from '../core/basics/bytes.ts';
import { utf8Of } from '../core/basics/utf8.ts';
import type { NodeOptions } from '../core/config.ts';
import { limits } from '../core/limits.ts';
import { isWellFormed } from '../wire/text.ts';

/** The options as given: one that was left out is undefined. */
export type Given<O> = { readonly [K in keyof O]: O[K] | undefined };

export const isObject = (value: unknown): value is object => typeof value === 'object' && value !== null;

/** Half of a surrogate pair at the end would be printed as an escape. */
const beginningOf = (text: string): string =>
  text.length > 100 ? `${text.slice(0, 100).replace(/[\uD800-\uDBFF]$/, '')}…` : text;

/** Describes a value for an error message: a string in quotes, a number or the like as it is, anything else by its type. Calls no method of the value. */
export function describeValue(value: unknown): string {
  if (typeof value === 'string') return JSON.stringify(beginningOf(value));
  if (typeof value === 'bigint') return `${value}n`;
  if (value === null || ['number', 'boolean', 'undefined'].includes(typeof value)) return String(value);
  return typeof value === 'object' ? 'an object' : `a ${typeof value}`;
}

/**
 * Throws a TypeError for an unknown name: a misspelt `secret` would open a room without one, a misspelt `context` would replace nothing.
 */
export function checkNames(
  what: string,
  given: unknown,
  known: readonly string[],
  Refusal: ErrorConstructor = TypeError,
): void {
  if (!isObject(given)) throw new TypeError(`${what} must be an object, not ${describeValue(given)}`);
  for (const name in given) {
    if (known.includes(name) || isFromObjectPrototype(given, name)) continue;
    const [nearest] = known.toSorted((one, other) => distance(name, one) - distance(name, other));
    throw new Refusal(`${what} must not have ${describeValue(name)}: did you mean ${nearest}?`);
  }
}

/**
 * Whether the object has this member only from `Object.prototype`, of whatever window. A script of the page may have
 * added it there, and it is no option ([API-15]).
 */
function isFromObjectPrototype(given: object, name: string): boolean {
  let holder: object | null = given;
  while (holder !== null && !Object.hasOwn(holder, name)) holder = Object.getPrototypeOf(holder);
  if (holder === null || holder === given) return false;
  return Object.getPrototypeOf(holder) === null && Object.hasOwn(holder, 'constructor');
}

/** An option as it was given. It may be inherited or computed. */
export const optionOf = <O extends object, K extends keyof O & string>(options: O, name: K): O[K] | undefined =>
  isFromObjectPrototype(options, name) ? undefined : options[name];

/** Throws a TypeError if an option that narrows a call is there and undefined: a missing id must not widen the call to everything ([API-32]). */
export function checkFilter(call: string, options: unknown, name: string): void {
  if (!isObject(options) || !(name in options) || isFromObjectPrototype(options, name)) return;
  if (Reflect.get(options, name) === undefined)
    throw new TypeError(`${call}: ${name} is undefined: pass a value, or leave the option out if you mean everything`);
}

/** How much two names differ in their letters and their length. The order of letters does not count, since it is the most common typo. */
const distance = (name: string, known: string): number =>
  Math.abs(name.length - known.length) + [...name].filter((letter) => !known.includes(letter)).length;

/** The options of all calls. */
export type CallOptions = KeysOptions &
  WatchPrefixOptions & { r?: number; w?: number; context?: Context; values?: boolean };

/** Each call accepts the options of all calls: one that it does not use does no harm. */
const callOptions = ['signal', 'context', 'r', 'w', 'values', 'prefix', 'deleted', 'known', 'hold', 'within'];

/** Checks the options of one call, once. `n` is the ring's. */
export function givenOptions(options: CallOptions, n: number): Given<CallOptions> {
  // The result of a get or a put may be passed as options, for its context.
  if (!isObject(options) || !('quorum' in options)) checkNames('options', options, callOptions);
  const signal = optionOf(options, 'signal');
  const r = optionOf(options, 'r');
  const w = optionOf(options, 'w');
  const context = optionOf(options, 'context');
  const values = optionOf(options, 'values');
  const prefix = optionOf(options, 'prefix');
  const deleted = optionOf(options, 'deleted');
  const known = optionOf(options, 'known');
  const hold = optionOf(options, 'hold');
  const within = optionOf(options, 'within');
  checkSignal(signal);
  checkQuorums('', { n, r: r ?? 1, w: w ?? 1 });
  return { signal, r, w, context, values, prefix, deleted, known, hold, within };
}

/** Anything else would fail only when the request has ended, in the middle of other work. */
export function checkSignal(signal: unknown): void {
  if (signal === undefined || isSignal(signal)) return;
  throw new TypeError(`signal must be an AbortSignal, not ${describeValue(signal)}`);
}

export function checkKey(key: unknown): asserts key is string {
  if (typeof key !== 'string') throw new KeyError(`a key is a string, not ${typeof key}`);
  if (key === '') throw new KeyError('a key has at least one character');
  if (key.length <= limits.keyBytes && !isWellFormed(key))
    throw new KeyError('a key is well-formed text: this one has a lone surrogate');
  // A character has at most three bytes.
  if (3 * key.length <= limits.keyBytes) return;
  // A character has at least one byte: a key with too many of them is refused without being encoded.
  const bytes = key.length > limits.keyBytes ? key.length : utf8Of(key).length;
  if (bytes > limits.keyBytes) throw new KeyError(`a key has at most ${limits.keyBytes} bytes of UTF-8, not ${bytes}`);
}

/** A promise would be stored as whatever the codec makes of it, and read back as no value. */
export function checkSettled(value: unknown): void {
  if (!isObject(value) || !('then' in value) || typeof value.then !== 'function') return;
  // No other code may handle this promise, so its rejection is ignored here.
  if (kindOf(value) === 'Promise') value.then(undefined, () => undefined);
  throw new TypeError(
    'a value must not be a promise: await it first (neither a codec nor the function of update() may be async)',
  );
}

const valueTooLarge = (bytes: number | string): ValueTooLargeError =>
  new ValueTooLargeError(`a value has at most ${limits.valueBytes} bytes, not ${bytes}: split it`);

export function checkValue(bytes: Uint8Array): void {
  if (bytes.length > limits.valueBytes) throw valueTooLarge(bytes.length);
}

export const valueBounds = { bytes: limits.valueBytes, tooLarge: () => valueTooLarge('more') };

/** A codec may reuse its buffer, and a caller its bytes: so the copy is checked, and stored. */
export function copyOf(encoded: Uint8Array): Uint8Array {
  checkSettled(encoded);
  const given = bytesOf(encoded);
  if (given === undefined) throw new TypeError('the codec must encode to a Uint8Array');
  checkValue(given);
  const bytes = new Uint8Array(given);
  checkValue(bytes);
  return bytes;
}

/** A value as it is stored under this key. Throws what the codec throws. */
export function encodedBy<T>(codec: Codec<T>, key: string, value: T): Uint8Array {
  checkKey(key);
  checkSettled(value);
  return copyOf(encodedWithin(codec, value, valueBounds));
}

/** Checks N, and R and W against it. */
export function checkQuorums(
  where: string,
  { n, r, w }: NodeOptions['replication'],
  Refusal: ErrorConstructor = TypeError,
): void {
  const bounds = [
    ['n', n, limits.copiesMax, ''],
    ['r', r, n, 'n, '],
    ['w', w, n, 'n, '],
  ] as const;
  for (const [name, count, most, saying] of bounds) {
    if (Number.isInteger(count) && count >= 1 && count <= most) continue;
    throw new Refusal(`${where}${name} must be a whole number from 1 to ${saying}${most}, not ${describeValue(count)}`);
  }
}
