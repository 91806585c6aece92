/**
 * The elements of a set as an observed-remove set without tombstones, like Riak's ([COLL-15]). Each element has the stamps of the writes
 * that have added it, its *tags*. A tag that an item has seen and no longer has was removed.
 *
 * An array that was written as a whole, or by 1.0.0, which dropped tags, gets *wildcard* tags with the stamp of its write. An
 * item with a wildcard does not know which tags the element had, so it removes none of them.
 */
import { keptOf, textsOf, unionOf } from './arrays.ts';
import { type Stamp, stampIn, stampText } from './stamp.ts';

/** The sorted tags of each element, by its canonical JSON. */
export type Tags = Map<string, readonly string[]>;

interface ArrayWrite {
  readonly stamp: Stamp;
  readonly value: unknown;
}

const wildcard = '*';
const isWildcard = (tag: string): boolean => tag.startsWith(wildcard);

export const stampTextOf = (tag: string): string => (isWildcard(tag) ? tag.slice(1) : tag);

const distinctIn = (lists: Iterable<readonly string[]>): string[] => [...new Set([...new Set(lists)].flat())];
export const stampsIn = (lists: Iterable<readonly string[]>): Stamp[] => distinctIn(lists).map(stampOf);
/** The stamps of the whole values that elements come from. */
export const wildcardStampsIn = (tags: Tags): Stamp[] => distinctIn(tags.values()).filter(isWildcard).map(stampOf);

const stampOf = (tag: string): Stamp => stampIn(stampTextOf(tag));
const elementsIn = ({ value }: ArrayWrite): unknown[] => (Array.isArray(value) ? value : []);

const unionOfLists = (one: readonly string[] | undefined, other: readonly string[]): readonly string[] =>
  one ? [...new Set([...one, ...other])].sort() : other;

export function unionOfTags(all: readonly Tags[]): Tags {
  const union: Tags = new Map();
  for (const each of all)
    for (const [element, tags] of each) union.set(element, unionOfLists(union.get(element), tags));
  return union;
}

/** Takes those tags from an element that the author has seen. */
export function removeTags(all: Tags, element: string, saw: (stamp: Stamp) => boolean): void {
  const unseen = (all.get(element) ?? []).filter((tag) => !saw(stampOf(tag)));
  if (unseen.length > 0) all.set(element, unseen);
  else all.delete(element);
}

/** The new tag replaces those that the author has seen. */
export function addTag(all: Tags, element: string, stamp: Stamp, saw: (stamp: Stamp) => boolean): void {
  removeTags(all, element, saw);
  all.set(element, unionOfLists(all.get(element), [stampText(stamp)]));
}

export function wildcardsOf(writes: readonly ArrayWrite[]): Tags {
  const ofWrite = (write: ArrayWrite): Tags => {
    const tags = [wildcard + stampText(write.stamp)];
    return new Map(textsOf(elementsIn(write)).map((element) => [element, tags]));
  };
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

export const onlyWildcards = (all: Tags): Tags => withoutTags(all, (_stamp, _element, tag) => !isWildcard(tag));

export function mergeTags(
  sides: readonly { readonly tags: Tags; hasSeen(stamp: Stamp, element: string): boolean }[],
): Tags {
  const [only, other] = sides;
  if (only && !other) return only.tags;
  return withoutTags(unionOfTags(sides.map(({ tags }) => tags)), (stamp, element, tag) =>
    sides.some(
      ({ tags, hasSeen }) =>
        hasSeen(stamp, element) && !tags.get(element)?.some((held) => held === tag || isWildcard(held)),
    ),
  );
}

/** The set as an array, in the order that the oldest write has. `writes`: latest first. */
export function elementsOf(writes: readonly ArrayWrite[], tags: Tags): unknown[] {
  return keptOf(unionOf(writes.toReversed().map(elementsIn)), (text) => tags.has(text));
}
