/** Arrays whose elements are known by their checksums. No function changes an array that it is given. */
import { checksumOf } from '../../core/basics/utf8.ts';
import { canonicalOf, frozen, isIdenticalJson } from '../json.ts';

/** It has 64 bits: with 32, a removal from a long array would now and then take a second element. */
export function elementChecksum(element: unknown): string {
  const text = canonicalOf(element);
  // A joined text is flat, so it compares faster than a concatenated one.
  return [checksumOf(text).toString(36), checksumOf(`#${text}`).toString(36)].join('-');
}

const known = new WeakMap<readonly unknown[], readonly string[]>();

/** An array that this module makes inherits its checksums, so an edit of one element does not encode the others again. */
export function checksumsOf(array: readonly unknown[]): readonly string[] {
  const checksums = known.get(array) ?? array.map(elementChecksum);
  known.set(array, checksums);
  return checksums;
}

/** The array itself if it has the element. */
export function withElement(array: unknown[], element: unknown, at = array.length): unknown[] {
  const [checksums, checksum] = [checksumsOf(array), elementChecksum(element)];
  if (checksums.includes(checksum)) return array;
  // `toSpliced` is slow on a frozen array.
  const longer = [...array].toSpliced(at, 0, frozen(element));
  // `frozen` then need not visit the other elements.
  if (Object.isFrozen(array)) Object.freeze(longer);
  known.set(longer, checksums.toSpliced(at, 0, checksum));
  return longer;
}

/** The array itself if all elements are kept. */
export function keptOf(array: unknown[], isKept: (checksum: string) => boolean): unknown[] {
  const checksums = checksumsOf(array);
  if (checksums.every(isKept)) return array;
  const kept = [...array].filter((_, at) => isKept(checksums[at] ?? ''));
  if (Object.isFrozen(array)) Object.freeze(kept);
  known.set(kept, checksums.filter(isKept));
  return kept;
}

/** Removes each copy of the element. */
export function withoutElement(array: unknown[], element: unknown): unknown[] {
  const checksum = elementChecksum(element);
  return keptOf(array, (other) => other !== checksum);
}

/** The union of two arrays. A new element comes before the one that follows it in `other`. */
export function joined(array: unknown[], other: unknown[]): unknown[] {
  const places = new Map<string, number[]>();
  for (const [at, element] of checksumsOf(array).entries()) places.set(element, [...(places.get(element) ?? []), at]);
  const inserted = new Map<number, unknown[]>();
  const waiting: unknown[] = [];
  for (const [at, element] of checksumsOf(other).entries()) {
    const place = places.get(element)?.shift();
    if (place === undefined) waiting.push(other[at]);
    else if (waiting.length > 0) inserted.set(place, waiting.splice(0));
  }
  return array.flatMap((element, at) => [...(inserted.get(at) ?? []), element]).concat(waiting);
}

/** Whether `after` is `before` with one more element at its end ([COLL-35]). A missing field counts as empty. */
export const isAppend = (before: unknown = [], after: unknown): after is unknown[] =>
  Array.isArray(before) &&
  Array.isArray(after) &&
  after.length === before.length + 1 &&
  before.every((element, at) => isIdenticalJson(element, after[at]));
