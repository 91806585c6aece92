/**
 * In format 1, each element of an array that merges has the stamps of the writes that have added it, its *tags*. A tag that an item has seen
 * and no longer has was removed. An array that was written as a whole has *wildcard* tags, which remove no other tag.
 */
import * as v from '../../../wire/validation/valibot.ts';
import { checksumsOf, joined, keptOf } from '../arrays.ts';
import { type Stamp, stampIn, stampPattern, stampText } from '../stamp.ts';

/** The sorted tags of each element, by its checksum. */
export type Tags = Map<string, readonly string[]>;

interface ArrayWrite {
  readonly stamp: Stamp;
  readonly value: unknown;
}

const wildcard = '*';
export const isWildcard = (tag: string): boolean => tag.startsWith(wildcard);

const stampTextOf = (tag: string): string => (isWildcard(tag) ? tag.slice(1) : tag);

const distinctIn = (lists: Iterable<readonly string[]>): string[] => [...new Set([...new Set(lists)].flat())];
export const stampsIn = (lists: Iterable<readonly string[]>): Stamp[] => distinctIn(lists).map(stampOf);

export const stampOf = (tag: string): Stamp => stampIn(stampTextOf(tag));
const elementsIn = ({ value }: ArrayWrite): unknown[] => (Array.isArray(value) ? value : []);

const unionOfLists = (one: readonly string[] | undefined, other: readonly string[]): readonly string[] =>
  one ? [...new Set([...one, ...other])].sort() : other;

export function unionOfTags(all: readonly Tags[]): Tags {
  const union: Tags = new Map();
  for (const each of all)
    for (const [element, tags] of each) union.set(element, unionOfLists(union.get(element), tags));
  return union;
}

export function wildcardsOf(writes: readonly ArrayWrite[]): Tags {
  const ofWrite = (write: ArrayWrite): Tags => {
    const tags = [wildcard + stampText(write.stamp)];
    return new Map(checksumsOf(elementsIn(write)).map((element) => [element, tags]));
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
  return keptOf(writes.toReversed().map(elementsIn).reduce(joined), (element) => tags.has(element));
}

/** A list for each element. n > 0 stands for the previous tag, n ms later, and n < 0 for −n copies of the previous list. */
export type PackedTags = (readonly string[] | number)[];

const isTag = (tag: unknown): boolean => typeof tag === 'string' && stampPattern.test(stampTextOf(tag));
const isEntry = (entry: unknown): boolean => (Array.isArray(entry) ? entry.every(isTag) : Number.isSafeInteger(entry));

export const packedTagsSchema = v.pipe(
  v.unknown(),
  v.check((entries) => Array.isArray(entries) && entries.every(isEntry)),
);

/** Undefined unless each of `length` elements has a tag. */
export function unpacked(entries: PackedTags, length: number): (readonly string[])[] | undefined {
  const lists: (readonly string[])[] = [];
  for (const entry of entries) {
    const previous = lists.at(-1) ?? [];
    if (typeof entry !== 'number') lists.push(entry);
    else if (entry > 0) lists.push(laterTags(previous, entry));
    else for (let left = -entry; left > 0 && lists.length < length; left--) lists.push(previous);
  }
  const ofElements = lists.slice(0, length);
  return ofElements.length === length && ofElements.every((list) => list.length > 0) ? ofElements : undefined;
}

function laterTags([tag, other]: readonly string[], pause: number): string[] {
  const stamp = tag !== undefined && other === undefined && !isWildcard(tag) ? stampIn(tag) : undefined;
  return stamp && stamp.time + pause < 36 ** 10 ? [stampText({ editor: stamp.editor, time: stamp.time + pause })] : [];
}
