/**
 * The values in the parts of a long update. A part has a piece of the update's bytes, or its *remnant*: the whole update without its
 * deleted content. One remnant stands for all parts, so each part can be replaced by itself ([YJS-3]).
 */

import { trailerOf } from '../store/extensions/trailers.ts';

/** A remnant ends with these bytes. Yjs ignores what follows an update. */
const ending = new TextEncoder().encode('\0tabring remnant\0');

export const asRemnant = (update: Uint8Array): Uint8Array => concatenated([update, ending]);

const isRemnant = (value: Uint8Array): boolean => ending.every((byte, at) => value.at(at - ending.length) === byte);

/** Cuts an update into parts of up to this length. No part looks like a remnant or has a trailer, whatever bytes the document has. */
export function partsOf(update: Uint8Array, length: number): Uint8Array[] {
  const parts: Uint8Array[] = [];
  for (let at = 0; at < update.length;) {
    const longest = update.subarray(at, at + length);
    const part = isRemnant(longest) || trailerOf(longest) ? longest.subarray(0, -1) : longest;
    parts.push(part);
    at += part.length;
  }
  return parts;
}

/** The updates of the remnants among these values, one of each length. */
export function remnantsIn(values: readonly Uint8Array[]): Uint8Array[] {
  const remnants = values.filter(isRemnant);
  return [...new Map(remnants.map((value) => [value.length, value.subarray(0, -ending.length)])).values()];
}

export function concatenated(parts: readonly Uint8Array[]): Uint8Array {
  const whole = new Uint8Array(parts.reduce((sum, { length }) => sum + length, 0));
  let at = 0;
  for (const part of parts) {
    whole.set(part, at);
    at += part.length;
  }
  return whole;
}
