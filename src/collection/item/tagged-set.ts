/**
 * The elements of a set as an observed-remove set without tombstones, like Riak's ([COLL-15]). Each element has the stamps of the writes
 * that have added it, its *tags*. A tag that an item has seen and no longer has was removed.
 *
 * An array that was written as a whole, or by 1.0.0, which dropped tags, gets *wildcard* tags with the stamp of its write. An
 * item with a wildcard does not know which tags the element had, so it removes none of them.
 */
import { canonicalOf } from '../json.ts';
import { type Stamp, stampIn, stampText } from './stamp.ts';

/** The sorted tags of each element, by its canonical JSON. */
export type Tags = ReadonlyMap<string, readonly string[]>;

interface ArrayWrite {
  readonly stamp: Stamp;
  readonly value: unknown;
}

const wildcard = '*';
const isWildcard = (tag: string): boolean => tag.startsWith(wildcard);

export const stampTextOf = (tag: string): string => (isWildcard(tag) ? tag.slice(1) : tag);
export const stampsIn = (tags: Iterable<readonly string[]>): Stamp[] => [...tags].flat().map(stampOf);

const stampOf = (tag: string): Stamp => stampIn(stampTextOf(tag));
const elementsIn = ({ value }: ArrayWrite): unknown[] => (Array.isArray(value) ? value : []);

export function unionOfTags(all: readonly Tags[]): Tags {
  const union = new Map<string, readonly string[]>();
  for (const [element, tags] of all.flatMap((each) => [...each]))
    union.set(element, [...new Set([...(union.get(element) ?? []), ...tags])].sort());
  return union;
}

export const tagOf = (element: unknown, stamp: Stamp): Tags => new Map([[canonicalOf(element), [stampText(stamp)]]]);

export function wildcardsOf(writes: readonly ArrayWrite[]): Tags {
  const ofWrite = (write: ArrayWrite): Tags =>
    new Map(elementsIn(write).map((element) => [canonicalOf(element), [wildcard + stampText(write.stamp)]]));
  return unionOfTags(writes.map(ofWrite));
}

export function withoutTags(all: Tags, isRemoved: (stamp: Stamp, element: string, tag: string) => boolean): Tags {
  const rest = new Map<string, readonly string[]>();
  for (const [element, tags] of all) {
    const kept = tags.filter((tag) => !isRemoved(stampOf(tag), element, tag));
    if (kept.length > 0) rest.set(element, kept);
  }
  return rest;
}

export function mergeTags(sides: readonly { readonly tags: Tags; hasSeen(stamp: Stamp): boolean }[]): Tags {
  return withoutTags(unionOfTags(sides.map(({ tags }) => tags)), (stamp, element, tag) =>
    sides.some(
      ({ tags, hasSeen }) => hasSeen(stamp) && !tags.get(element)?.some((held) => held === tag || isWildcard(held)),
    ),
  );
}

/** The set as an array, in the order that the oldest write has. `writes`: latest first. */
export function elementsOf(writes: readonly ArrayWrite[], tags: Tags): unknown[] {
  const written = writes.toReversed().flatMap(elementsIn);
  const distinct = new Map(written.map((element) => [canonicalOf(element), element]));
  return [...distinct].filter(([text]) => tags.has(text)).map(([, element]) => element);
}
