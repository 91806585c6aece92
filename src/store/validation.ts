/** Checks the arguments of a store's methods. Input that no peer would accept is refused before anything is sent or stored ([KEY-1]). */

import type { Codec } from '../api/api.ts';
import { encodedWithin } from '../api/codec.ts';
import { KeyError, ValueTooLargeError } from '../api/errors.ts';
import { describeValue, isObject } from '../api/options.ts';
import { isSignal } from '../async/on-abort.ts';
import { bytesOf, kindOf } from '../core/basics/bytes.ts';
import { utf8Of } from '../core/basics/utf8.ts';
import type { NodeOptions } from '../core/config.ts';
import { limits } from '../core/limits.ts';
import { isWellFormed } from '../wire/text.ts';

/** Anything else would fail only when the request has ended, in the middle of other work. */
export function checkSignal(signal: unknown): void {
  if (signal === undefined || isSignal(signal)) return;
  throw new TypeError(`signal must be an AbortSignal, not ${describeValue(signal)}`);
}

export function checkKey(key: unknown): asserts key is string {
  if (typeof key !== 'string') throw new KeyError(`a key must be a string, not ${typeof key}`);
  if (key === '') throw new KeyError('a key must have at least one character');
  if (key.length <= limits.keyBytes && !isWellFormed(key))
    throw new KeyError('a key must be well-formed text: this one has a lone surrogate');
  // A character has at most three bytes.
  if (3 * key.length <= limits.keyBytes) return;
  // A character has at least one byte: a key with too many of them is refused without being encoded.
  const bytes = key.length > limits.keyBytes ? key.length : utf8Of(key).length;
  if (bytes > limits.keyBytes)
    throw new KeyError(`a key can have at most ${limits.keyBytes} bytes of UTF-8, not ${bytes}`);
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
  new ValueTooLargeError(`a value can have at most ${limits.valueBytes} bytes, not ${bytes}: split it`);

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
