/**
 * The tags of an array in an item's metadata. *Plain* tags are a list for each element. *Packed* tags may also have numbers:
 *
 *   n > 0   the next element has the tag of the previous one, n ms later
 *   n < 0   the next −n elements have the tags of the previous one
 *
 * So the elements of one put take no room of their own, and those that one editor adds one by one take a few bytes each.
 */
import * as v from '../../wire/validation/valibot.ts';
import { stampIn, stampPattern, stampText } from './stamp.ts';
import { stampTextOf } from './tagged-set.ts';

type TagList = readonly string[];
export type PackedTags = (TagList | number)[];

const isTag = (tag: unknown): boolean => typeof tag === 'string' && stampPattern.test(stampTextOf(tag));
const isEntry = (entry: unknown): boolean => (Array.isArray(entry) ? entry.every(isTag) : Number.isSafeInteger(entry));

/** It also accepts plain tags. */
export const packedTagsSchema = v.pipe(
  v.unknown(),
  v.check((entries) => Array.isArray(entries) && entries.every(isEntry)),
);

/** Undefined for a wildcard, and for several tags. */
const onlyStampOf = ([tag, other]: TagList) =>
  tag !== undefined && other === undefined && stampTextOf(tag) === tag ? stampIn(tag) : undefined;

function pauseBetween(previous: TagList, next: TagList): number {
  const [from, to] = [onlyStampOf(previous), onlyStampOf(next)];
  return from && from.editor === to?.editor ? to.time - from.time : 0;
}

export function packed(lists: readonly TagList[]): PackedTags {
  const entries: PackedTags = [];
  for (const [at, list] of lists.entries()) {
    const [previous, last] = [lists[at - 1], entries.at(-1)];
    if (previous?.length !== list.length || list.some((tag, place) => tag !== previous[place])) {
      const pause = previous ? pauseBetween(previous, list) : 0;
      entries.push(pause > 0 ? pause : list);
    } else if (typeof last === 'number' && last < 0) entries[entries.length - 1] = last - 1;
    else entries.push(-1);
  }
  return entries;
}

/** Undefined unless each of `length` elements has a tag. */
export function unpacked(entries: PackedTags, length: number): TagList[] | undefined {
  const lists: TagList[] = [];
  for (const entry of entries) {
    const previous = lists.at(-1) ?? [];
    if (typeof entry !== 'number') lists.push(entry);
    else if (entry > 0) lists.push(laterTags(previous, entry));
    else for (let left = -entry; left > 0 && lists.length < length; left--) lists.push(previous);
  }
  const ofElements = lists.slice(0, length);
  return ofElements.length === length && ofElements.every((list) => list.length > 0) ? ofElements : undefined;
}

function laterTags(previous: TagList, pause: number): TagList {
  const stamp = onlyStampOf(previous);
  return stamp && stamp.time + pause < 36 ** 10 ? [stampText({ editor: stamp.editor, time: stamp.time + pause })] : [];
}
