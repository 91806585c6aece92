/** Merges siblings of format 1 by the rules that they were written for, so that no stored item changes its value ([COLL-48]). */
import { canonicalOf, checksumText, compareTexts, isSameJson } from '../../json.ts';
import { elementChecksum } from '../arrays.ts';
import { totalOf } from '../counter.ts';
import { hasReplaced, mergeSeen } from '../seen.ts';
import { compareStamps, type Stamp, stampText } from '../stamp.ts';
import {
  emptyOldItem,
  firstSeededAt,
  hasSeededValues,
  isOfSeed,
  isSeeded,
  isSet,
  isWeak,
  latestFirst,
  type OldItem,
  type OldWrite,
  seedEditor,
  tagsOf,
} from './old-item.ts';
import { elementsOf, mergeTags, onlyWildcards, type Tags, withoutTags } from './tags.ts';

/** The base of changes that began with a set. They merge with the changes of any base. */
const baseOfSet = '+';

export function mergeOldItems(items: readonly OldItem[]): OldItem {
  const merged = { ...emptyOldItem(), ...mergeSeen(items), seededAt: firstSeededAt(items.filter(hasSeededValues)) };
  for (const name of new Set(items.flatMap(({ fields }) => [...fields.keys()]))) {
    const writes = mergeWrites(items, name, merged);
    if (writes.length === 0) continue;
    merged.fields.set(
      name,
      writes.map(({ base: _, ...write }) => write),
    );
    if (isSet(writes)) merged.tags.set(name, mergedTagsOf(withoutReplacedSeeds(items, name, writes), name));
    else mergeChangesOfElements(items, name, writes, merged);
  }
  return merged;
}

function mergedTagsOf(items: readonly OldItem[], name: string): Tags {
  const originsOf = ({ seen }: OldItem) =>
    [...seen.keys()].filter((editor) => editor.startsWith(`${seedEditor(name)}:`));
  // The mark of a seeded element that an edit has removed names the element's JSON.
  const arrays = () =>
    items.flatMap(({ fields }) => fields.get(name) ?? []).flatMap(({ value }) => (Array.isArray(value) ? value : []));
  let marks: Map<string, string> | undefined;
  const untaggedMark = (element: string): string => {
    marks ??= new Map(arrays().map((each) => [elementChecksum(each), `!!-${checksumText([name, canonicalOf(each)])}`]));
    return marks.get(element) ?? '';
  };
  const origins = new Set(items.length > 1 ? items.flatMap(originsOf) : []);
  const sides = items.map((item) => {
    const { length } = origins.size > 1 ? originsOf(item) : [];
    const lacksSeed = length > 0 && length < origins.size;
    const hasSeenTag = (stamp: Stamp, element: string) =>
      isOfSeed(stamp)
        ? (!lacksSeed && hasReplaced(item, stamp)) || item.seen.has(untaggedMark(element))
        : hasReplaced(item, stamp);
    return { tags: tagsOf(item, name), hasSeen: hasSeenTag };
  });
  return mergeTags(sides);
}

/** All seeds of a field have one stamp, so a seed with other elements would seem to have removed those of the set. */
function withoutReplacedSeeds(
  items: readonly OldItem[],
  name: string,
  merged: readonly OldWrite[],
): readonly OldItem[] {
  return merged.some(isSeeded) ? items : items.filter(({ fields }) => !fields.get(name)?.every(isSeeded));
}

/** Arrays merge only if they began with the same value. Else they stay whole values, so that parts of two values never mix. */
function mergeChangesOfElements(
  items: readonly OldItem[],
  name: string,
  writes: readonly OldWrite[],
  merged: OldItem,
): void {
  if (!items.some(({ fields }) => fields.get(name)?.[0]?.base !== undefined)) return;
  const stamps = new Set(writes.map(({ stamp }) => stampText(stamp)));
  const writesOf = ({ fields }: OldItem) =>
    (fields.get(name) ?? []).filter(({ stamp }) => stamps.has(stampText(stamp)));
  const sides = items.filter((item) => writesOf(item).length > 0);
  const arrays = sides.flatMap(writesOf);
  // An array that a sibling has merged into a set is no whole value there.
  const basedWritesOf = (item: OldItem): OldWrite[] =>
    writesOf(item).map((write) =>
      Array.isArray(write.value) && isSet(item.fields.get(name) ?? []) ? { ...write, base: baseOfSet } : write,
    );
  const base = commonBaseOf(sides.flatMap(basedWritesOf));
  if (base === undefined) return;
  const tags = tagsAfterRemovals(sides, name);
  if (tags === undefined) return;
  // A merge keeps the stamps of its writes, so two siblings may have different values under one stamp.
  const latest = arrays.sort(
    (one, other) =>
      compareStamps(other.stamp, one.stamp) || compareTexts(canonicalOf(one.value), canonicalOf(other.value)),
  );
  const value = elementsOf(latest, tags);
  merged.fields.set(
    name,
    writes.map(({ stamp }) => ({ stamp, value, counted: 0, base })),
  );
  merged.tags.set(name, tags);
}

function commonBaseOf(arrays: readonly OldWrite[]): string | undefined {
  const bases = arrays.flatMap(({ base }) => base ?? []);
  if (bases.length === arrays.length && bases.includes(baseOfSet)) return baseOfSet;
  const [first] = bases;
  return arrays.every(({ base, value }) => (base ?? checksumText(value)) === first) ? first : undefined;
}

/**
 * Sides may have their base from different writes, and a removal has seen only one of them. It also removes the element from a weak write.
 * Undefined if a user has written the element in a whole value that the removal has not seen. The arrays then compete.
 */
function tagsAfterRemovals(sides: readonly OldItem[], name: string): Tags | undefined {
  const tags = mergedTagsOf(sides, name);
  if (sides.length === 1) return tags;
  const ofSides = sides.map((side) => tagsOf(side, name));
  const isRemoved = (element: string): boolean => ofSides.some((each) => !each.has(element));
  const chosen = withoutTags(onlyWildcards(tags), isWeak);
  if ([...chosen.keys()].some(isRemoved)) return undefined;
  return withoutTags(tags, (stamp, element) => isWeak(stamp) && isRemoved(element));
}

function mergeWrites(items: readonly OldItem[], name: string, { counters, seen }: OldItem): OldWrite[] {
  const counter = counters.get(name);
  const rankOf = ({ value }: OldWrite): number => seen.get(`!!${checksumText([name, value])}`) ?? 0;
  const writesOf = ({ fields }: OldItem) => fields.get(name) ?? [];
  const seededAt = ({ value }: OldWrite): number =>
    firstSeededAt(
      items.filter((item) => writesOf(item).some((held) => isSeeded(held) && isSameJson(held.value, value))),
    );
  const compareSeeds = (one: OldWrite, other: OldWrite): number =>
    rankOf(one) - rankOf(other) || (isSeeded(one) ? seededAt(other) - seededAt(one) : 0);
  // A shown number stands only if its tab had all increments.
  const currentWritesOf = (item: OldItem): OldWrite[] =>
    writesOf(item).map((write) =>
      write.shown && !isSameJson(item.counters.get(name), counter) ? withoutShown(write) : write,
    );
  const distinct = new Map<string, OldWrite>();
  for (const write of items.flatMap(currentWritesOf)) {
    const known = distinct.get(stampText(write.stamp));
    if (known === undefined || isPreferred(write, known, compareSeeds)) distinct.set(stampText(write.stamp), write);
  }
  const isReplacedIn = (item: OldItem, { stamp }: OldWrite): boolean =>
    hasReplaced(item, stamp, writesOf(item)[0]?.stamp.time) &&
    !writesOf(item).some((held) => compareStamps(held.stamp, stamp) === 0);
  return latestFirst([...distinct.values()].filter((write) => !items.some((item) => isReplacedIn(item, write))));
}

const withoutShown = ({ shown: _, ...write }: OldWrite): OldWrite => write;
const shownOf = ({ shown }: OldWrite): number => shown?.number ?? Number.NEGATIVE_INFINITY;

/** If two writes have one stamp, as seeds do, all tabs keep the same one. A confirmed seed wins, and then the earlier one. */
function isPreferred(
  write: OldWrite,
  known: OldWrite,
  compareSeeds: (one: OldWrite, other: OldWrite) => number,
): boolean {
  if (isSameJson(write.value, known.value))
    return (write.counted - known.counted || shownOf(write) - shownOf(known)) > 0;
  return (compareSeeds(write, known) || compareTexts(canonicalOf(write.value), canonicalOf(known.value))) > 0;
}

/** The values of a field, with the increments that each write has not replaced. The chosen one is first. */
export function valuesOf(item: OldItem, name: string): unknown[] {
  const writes = item.fields.get(name);
  if (writes === undefined) return [];
  const total = totalOf(item.counters.get(name));
  const elements = isSet(writes) ? elementsOf(writes, tagsOf(item, name)) : undefined;
  return writes.map(({ value, counted, shown }) => {
    if (typeof value === 'number') return shown?.total === total ? shown.number : value + (total - counted);
    return elements && Array.isArray(value) ? elements : value;
  });
}
