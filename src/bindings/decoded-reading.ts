/**
 * Components with different codecs share one watcher of a key's bytes (shared-watch.ts). This file decodes a result of that watcher with one
 * component's codec, including the values within errors, and tells whether a new codec would change the decoded values.
 */
import type { Codec } from '../api/api.ts';
import { DecodeError, SiblingsTooLargeError } from '../api/errors.ts';
import { decoded } from '../store/requests/answers.ts';
import { isSame } from './same.ts';
import type { Reading } from './shared-watch.ts';

/** `reading` must come from a store without a codec, so that its values are bytes. */
export function decodeReading(key: string, reading: Reading, codec: Codec<unknown>): Reading {
  const siblings = (reading.values as Uint8Array[]).map((value) => ({ value }));
  try {
    const values = decoded(key, siblings, codec, reading.state === 'ready' ? reading.context : '');
    return withValues(reading, values);
  } catch (error) {
    if (!(error instanceof DecodeError)) throw error;
    const values = [...error.values];
    return reading.state === 'ready' ? { state: 'failed', values, error } : withValues(reading, values);
  }
}

function withValues(reading: Reading, values: unknown[]): Reading {
  const error = reading.state === 'failed' ? reading.error : undefined;
  if (!(error instanceof SiblingsTooLargeError || error instanceof DecodeError)) return { ...reading, values };
  // The shared store has no codec, so its DecodeError means that a value does not decrypt.
  const HalfRead = error instanceof DecodeError ? DecodeError : SiblingsTooLargeError;
  return { state: 'failed', values, error: new HalfRead(error.message, error.context, values, { cause: error.cause }) };
}

/**
 * Whether the codec `after` decodes these bytes to other values than `before`. An inline codec is a new object at each render. If that counted as
 * a change, the component would render forever. So two instances of one class count as alike, and so do the values of a codec that gives another
 * result at each call, such as one that adds a random id.
 */
export function readsDifferently(
  key: string,
  reading: Reading,
  before: Codec<unknown>,
  after: Codec<unknown>,
): boolean {
  const valuesBy = (codec: Codec<unknown>) => decodeReading(key, reading, codec).values;
  const areOfOneClass = (a: object, b: object) => Object.getPrototypeOf(a) === Object.getPrototypeOf(b);
  const values = valuesBy(after);
  return !isSame(values, valuesBy(before), areOfOneClass) && isSame(values, valuesBy(after), areOfOneClass);
}
