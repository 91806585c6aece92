/**
 * Format 1 could add an element anywhere in an array. Such an element has an `add`, and has its place in its sibling's copy of the written
 * array. A sibling that has not seen the `add` has not removed the element, so the merge keeps that place ([COLL-48]).
 */
import { canonicalOf, compareTexts, isIdenticalJson } from '../../json.ts';
import { checksumsOf, joined, keptOf } from '../arrays.ts';
import type { Stamp } from '../stamp.ts';

/** The part of an item's entry that counts here. */
interface Entry {
  readonly kind: string;
  readonly stamp: Stamp;
  readonly value?: unknown;
  readonly checksum?: string;
}

/** A field's entries by their ids. */
type Entries = ReadonlyMap<string, Entry>;

/** `write`: the entry `id`, with the elements that all its copies have. */
export function withInsertions<Write extends Entry>(
  id: string,
  write: Write,
  siblings: readonly Entries[],
  merged: Entries,
): Write {
  const copies = siblings.flatMap((entries) => {
    const copy = entries.get(id);
    return Array.isArray(copy?.value) ? [{ array: copy.value, entries }] : [];
  });
  if (!Array.isArray(write.value) || copies.every(({ array }) => isIdenticalJson(array, write.value))) return write;
  const removed = new Set([...merged.values()].flatMap((entry) => (entry.kind === 'removal' ? entry.checksum : [])));
  const isNews = (addId: string): boolean => merged.has(addId) && copies.some(({ entries }) => !entries.has(addId));
  const kept = new Set(checksumsOf(write.value));
  const inserting = copies.flatMap(({ array, entries }) => {
    const written = new Set(checksumsOf(array));
    let time = 0;
    for (const [addId, { kind, stamp, checksum = '' }] of entries) {
      if (kind !== 'add' || !isNews(addId) || !written.has(checksum) || removed.has(checksum)) continue;
      kept.add(checksum);
      time = Math.max(time, stamp.time);
    }
    return time > 0 ? [{ array, time }] : [];
  });
  if (inserting.length === 0) return write;
  const union = inserting
    .sort((one, other) => one.time - other.time || compareTexts(canonicalOf(one.array), canonicalOf(other.array)))
    .map(({ array }) => array)
    .reduce(joined);
  return { ...write, value: keptOf(union, (checksum) => kept.has(checksum)) };
}
