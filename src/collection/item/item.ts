/**
 * An item as a CRDT ([COLL-5]): a multi-value register for each field, a counter for each field that was incremented, and tags for each set.
 *
 * The rule is that of a key's state, one level down: a write that an item has seen and no longer has was replaced or removed.
 * The invariant: `seen` never claims a write that the item has not merged. For the editors that it forgets, see
 * forgotten-editors.ts.
 */

import { canonicalOf, checksumText, compareTexts, type Fields, isSameJson } from '../json.ts';
import { collectionLimits as limits } from '../limits.ts';
import { type Counter, incremented, mergeCounters, noIncrements, totalOf } from './counter.ts';
import { advanceHorizon, forgetOldDevices, type Horizons, horizonOf } from './forgotten-editors.ts';
import {
  compareStamps,
  confirmedStamp,
  deviceOf,
  isOfCreation,
  isOfSet,
  isSeedEditor,
  isSeedOrigin,
  isWeak,
  type Stamp,
  stampText,
  untaggedSeedStamp,
} from './stamp.ts';
import { elementsOf, mergeTags, onlyWildcards, stampsIn, type Tags, wildcardsOf, withoutTags } from './tagged-set.ts';

export interface Write {
  readonly stamp: Stamp;
  readonly value: unknown;
  /** The total of the field's counter that the editor had seen. The value replaces these increments, and others add to it. */
  readonly counted: number;
  /** That total by device, if it is known (count-since.ts). */
  readonly countedBy?: [device: string, sum: number][];
  /**
   * The number that the tab of the last increment has shown, and the counter's total then. A counter adds in another order than that tab,
   * so its own sum of fractions may round differently, and cross a bound of the schema ([COLL-19]).
   */
  readonly shown?: { readonly number: number; readonly total: number };
  /**
   * Set if a set or a patch has only added or removed elements ([COLL-35]): it names the whole array that these changes began with.
   * All writes of a field have the same base and the same merged value, or none has a base.
   */
  readonly base?: string;
}

export interface Item {
  /** The time of the last write of each editor, and the marks of seeds (stamp.ts). */
  readonly seen: Map<string, number>;
  /** The concurrent writes of each field, at least one. The first is the latest, which all tabs choose. */
  readonly fields: Map<string, readonly Write[]>;
  readonly counters: Map<string, Counter>;
  /** Only of sets and of arrays with a base, and not of each: see `tagsOf`. */
  readonly tags: Map<string, Tags>;
  readonly horizons: Horizons;
  /** The time of the last put that has removed a value and left no later write in its place; 0 if there was none. */
  removedAt: number;
  /** The wall time of the first seed that it has values of; 0, which counts as the earliest, if that is unknown or the room has adopted them. */
  seededAt: number;
}

export const emptyItem = (): Item => ({
  seen: new Map(),
  fields: new Map(),
  counters: new Map(),
  tags: new Map(),
  horizons: new Map(),
  removedAt: 0,
  seededAt: 0,
});

export const hasSeen = ({ seen }: Item, { editor, time }: Stamp): boolean => (seen.get(editor) ?? 0) >= time;

/** Whether a write or a tag that the item does not have was replaced there. `writtenAt`: the time of the item's write of that field. */
const hasReplaced = (item: Item, stamp: Stamp, writtenAt = 0): boolean =>
  hasSeen(item, stamp) ||
  (stamp.time <= horizonOf(item.horizons, stamp.editor) && stamp.time < Math.max(writtenAt, item.removedAt));

export function noteSeen(item: Item, stamp: Stamp): void {
  if (!hasSeen(item, stamp)) item.seen.set(stamp.editor, stamp.time);
}

export function seenStampsOf({ seen }: Item): Stamp[] {
  const stamps: Stamp[] = [];
  for (const [editor, time] of seen) stamps.push({ editor, time });
  return stamps;
}

export const latestFirst = (writes: Write[]): Write[] =>
  writes.length < 2 ? writes : writes.toSorted((one, other) => compareStamps(other.stamp, one.stamp));

/** Whether the arrays among these writes of a field merge. */
export const isSet = (writes: readonly Write[]): boolean => writes.some(({ stamp }) => isOfSet(stamp));

/** By content, so that two tabs which have each created an empty array have the same base. */
export const baseOfValue = checksumText;

/** The base of changes that began with a set. A set has no single value to begin with, so they merge with the changes of any base. */
export const baseOfSet = '+';

export const sharedBaseOf = ([write]: readonly Write[]): string | undefined => write?.base;

export const withoutBase = ({ base: _, ...write }: Write): Write => write;

/** Whether concurrent changes of the elements all apply. */
export const mergesElements = (writes: readonly Write[]): boolean =>
  isSet(writes) || sharedBaseOf(writes) !== undefined;

export const tagsOf = ({ tags, fields }: Item, name: string): Tags =>
  tags.get(name) ?? wildcardsOf(fields.get(name) ?? []);

/** Later than all writes of the item. */
export function timeAfter({ seen, counters }: Item): number {
  let latest = 0;
  for (const time of seen.values()) latest = Math.max(latest, time);
  for (const { foldedUntil, shares } of counters.values())
    latest = shares.reduce((later, { time }) => Math.max(later, time), Math.max(latest, foldedUntil));
  return latest + 1;
}

/** Commutative and idempotent, and associative unless copies of a disk have settled apart ([COLL-31]). Changes none of the items. */
export function mergeItems(items: readonly Item[]): Item {
  const merged = emptyItem();
  for (const { seen } of items) for (const [editor, time] of seen) noteSeen(merged, { editor, time });
  for (const { horizons, removedAt } of items) {
    for (const [device, time] of horizons) advanceHorizon(merged.horizons, device, time);
    merged.removedAt = Math.max(merged.removedAt, removedAt);
  }
  merged.seededAt = firstSeededAt(items.filter(hasSeededValues));
  for (const name of new Set(items.flatMap(({ counters }) => [...counters.keys()])))
    merged.counters.set(name, mergeCounters(items.flatMap(({ counters }) => counters.get(name) ?? [])));
  for (const name of new Set(items.flatMap(({ fields }) => [...fields.keys()]))) {
    const writes = mergeWrites(items, name, merged);
    if (writes.length === 0) continue;
    merged.fields.set(name, writes.map(withoutBase));
    if (isSet(writes)) merged.tags.set(name, mergedTagsOf(withoutReplacedSeeds(items, name, writes), name));
    else mergeChangesOfElements(items, name, writes, merged);
  }
  return merged;
}

export const isSeeded = ({ stamp }: Write): boolean => isSeedEditor(stamp.editor);

export const hasSeededValues = ({ fields }: Item): boolean =>
  [...fields.values()].some((writes) => writes.some(isSeeded));

export const firstSeededAt = (items: readonly Item[]): number =>
  items.length > 0 ? Math.min(...items.map(({ seededAt }) => seededAt)) : 0;

function mergedTagsOf(items: readonly Item[], name: string): Tags {
  const originsOf = ({ seen }: Item) => [...seen.keys()].filter((editor) => isSeedOrigin(editor, name));
  const origins = new Set(items.length > 1 ? items.flatMap(originsOf) : []);
  const sides = items.map((item) => {
    const { length } = origins.size > 1 ? originsOf(item) : [];
    const lacksSeed = length > 0 && length < origins.size;
    const hasSeenTag = (stamp: Stamp, element: string) =>
      isSeedEditor(stamp.editor)
        ? (!lacksSeed && hasReplaced(item, stamp)) || hasSeen(item, untaggedSeedStamp(name, element))
        : hasReplaced(item, stamp);
    return { tags: tagsOf(item, name), hasSeen: hasSeenTag };
  });
  return mergeTags(sides);
}

/** All seeds of a field have one stamp, so a seed with other elements would seem to have removed those of the set ([COLL-14]). */
function withoutReplacedSeeds(items: readonly Item[], name: string, merged: readonly Write[]): readonly Item[] {
  return merged.some(isSeeded) ? items : items.filter(({ fields }) => !fields.get(name)?.every(isSeeded));
}

/** Arrays merge only if they began with the same value. Else they stay whole values, so that parts of two values never mix ([COLL-35]). */
function mergeChangesOfElements(items: readonly Item[], name: string, writes: readonly Write[], merged: Item): void {
  if (!items.some(({ fields }) => sharedBaseOf(fields.get(name) ?? []) !== undefined)) return;
  const stamps = new Set(writes.map(({ stamp }) => stampText(stamp)));
  const writesOf = ({ fields }: Item) => (fields.get(name) ?? []).filter(({ stamp }) => stamps.has(stampText(stamp)));
  const sides = items.filter((item) => writesOf(item).length > 0);
  const arrays = sides.flatMap(writesOf);
  // An array that a sibling has merged into a set is no whole value there.
  const basedWritesOf = (item: Item): Write[] =>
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

function commonBaseOf(arrays: readonly Write[]): string | undefined {
  const bases = arrays.flatMap(({ base }) => base ?? []);
  if (bases.length === arrays.length && bases.includes(baseOfSet)) return baseOfSet;
  const [first] = bases;
  return arrays.every(({ base, value }) => (base ?? baseOfValue(value)) === first) ? first : undefined;
}

/**
 * Sides may have their base from different writes, and a removal has seen only one of them. It also removes the element from a weak write.
 * Undefined if a user has written the element in a whole value that the removal has not seen. The arrays then compete.
 */
function tagsAfterRemovals(sides: readonly Item[], name: string): Tags | undefined {
  const tags = mergedTagsOf(sides, name);
  if (sides.length === 1) return tags;
  const ofSides = sides.map((side) => tagsOf(side, name));
  const isRemoved = (element: string): boolean => ofSides.some((each) => !each.has(element));
  const chosen = withoutTags(onlyWildcards(tags), isWeak);
  if ([...chosen.keys()].some(isRemoved)) return undefined;
  return withoutTags(tags, (stamp, element) => isWeak(stamp) && isRemoved(element));
}

function mergeWrites(items: readonly Item[], name: string, { counters, seen }: Item): Write[] {
  const counter = counters.get(name);
  const rankOf = ({ value }: Write): number => seen.get(confirmedStamp(name, value).editor) ?? 0;
  const writesOf = ({ fields }: Item) => fields.get(name) ?? [];
  const seededAt = ({ value }: Write): number =>
    firstSeededAt(
      items.filter((item) => writesOf(item).some((held) => isSeeded(held) && isSameJson(held.value, value))),
    );
  const compareSeeds = (one: Write, other: Write): number =>
    rankOf(one) - rankOf(other) || (isSeeded(one) ? seededAt(other) - seededAt(one) : 0);
  // A shown number stands only if its tab had all increments.
  const currentWritesOf = (item: Item): Write[] =>
    writesOf(item).map((write) =>
      write.shown && !isSameJson(item.counters.get(name), counter) ? withoutShown(write) : write,
    );
  const distinct = new Map<string, Write>();
  for (const write of items.flatMap(currentWritesOf)) {
    const known = distinct.get(stampText(write.stamp));
    if (known === undefined || isPreferred(write, known, compareSeeds)) distinct.set(stampText(write.stamp), write);
  }
  const isReplacedIn = (item: Item, { stamp }: Write): boolean =>
    hasReplaced(item, stamp, writesOf(item)[0]?.stamp.time) &&
    !writesOf(item).some((held) => compareStamps(held.stamp, stamp) === 0);
  return latestFirst([...distinct.values()].filter((write) => !items.some((item) => isReplacedIn(item, write))));
}

const withoutShown = ({ shown: _, ...write }: Write): Write => write;
const shownOf = ({ shown }: Write): number => shown?.number ?? Number.NEGATIVE_INFINITY;

/** If two writes have one stamp, as seeds do, all tabs keep the same one. A confirmed seed wins, and then the earlier one ([COLL-14]). */
function isPreferred(write: Write, known: Write, compareSeeds: (one: Write, other: Write) => number): boolean {
  if (isSameJson(write.value, known.value))
    return (write.counted - known.counted || shownOf(write) - shownOf(known)) > 0;
  return (compareSeeds(write, known) || compareTexts(canonicalOf(write.value), canonicalOf(known.value))) > 0;
}

/** The values of a field, with the increments that each write has not replaced. The chosen one is first. */
export function valuesOf(item: Item, name: string): unknown[] {
  const writes = item.fields.get(name);
  if (writes === undefined) return [];
  const total = totalOf(item.counters.get(name));
  const elements = isSet(writes) ? elementsOf(writes, tagsOf(item, name)) : undefined;
  return writes.map(({ value, counted, shown }) => {
    if (typeof value === 'number') return shown?.total === total ? shown.number : value + (total - counted);
    return elements && Array.isArray(value) ? elements : value;
  });
}

export const fieldsOf = (item: Item): Fields =>
  Object.fromEntries([...item.fields.keys()].map((name) => [name, valuesOf(item, name)[0]]));

/** For each field with concurrent values that differ from the chosen one: these values, latest first. */
export function conflictsOf(item: Item): Map<string, unknown[]> {
  const conflicts = new Map<string, unknown[]>();
  for (const [name, writes] of item.fields) {
    const counts = writes.map(({ stamp }, at) => at === 0 || !isWeak(stamp));
    const values = valuesOf(item, name).filter((_, at) => counts[at]);
    const [, ...others] = new Map(values.map((value) => [canonicalOf(value), value])).values();
    if (others.length > 0) conflicts.set(name, others);
  }
  return conflicts;
}

/** The field has a number. */
export function incrementField(item: Item, name: string, by: number, stamp: Stamp): void {
  const number = Number(valuesOf(item, name)[0]) + by;
  item.counters.set(name, incremented(item.counters.get(name) ?? noIncrements, by, stamp));
  noteShown(item, name, number);
}

/** Makes this number the value of a counter, until further increments come. */
export function noteShown(item: Item, name: string, number: number): void {
  const writes = (item.fields.get(name) ?? []).map(withoutShown);
  const [chosen] = writes;
  const total = totalOf(item.counters.get(name));
  if (typeof chosen?.value === 'number' && chosen.value + (total - chosen.counted) !== number)
    writes[0] = { ...chosen, shown: { number, total } };
  item.fields.set(name, writes);
}

/**
 * Makes room for a new editor ([COLL-9]). Call it before that editor's first write: the item then still remembers the editors whose
 * values the write replaces.
 */
export function forgetOldEditors(item: Item): void {
  if (item.seen.size > limits.editors) forgetSurplusEditors(item);
  forgetOldDevices(item.horizons);
}

function forgetSurplusEditors({ seen, fields, tags, horizons }: Item): void {
  const holders = new Set([...fields.values()].flat().map(({ stamp }) => stamp.editor));
  for (const ofSet of tags.values()) for (const { editor } of stampsIn(ofSet.values())) holders.add(editor);
  // The first editor stays. By it, siblings know that they are the same item, however long they were apart (unrelated-items.ts).
  const others = [...seen]
    .slice(1)
    .filter(([editor]) => !holders.has(editor) && !isSeedEditor(editor) && !isOfCreation(editor))
    .sort(([, one], [, other]) => other - one);
  // Editors without a device leave no horizon, so page loads must not push them out.
  const withDevice = others.filter(([editor]) => deviceOf(editor) !== undefined);
  const withoutDevice = others.filter(([editor]) => deviceOf(editor) === undefined);
  for (const [editor, time] of [...withDevice.slice(limits.editors), ...withoutDevice.slice(limits.editors)]) {
    seen.delete(editor);
    const device = deviceOf(editor);
    if (device !== undefined) advanceHorizon(horizons, device, time);
  }
}

/** Drops the oldest conflicts above `valuesMax` values of a field, and counters of fields that were removed ([COLL-9]). */
export function trim({ fields, counters }: Item, valuesMax: number): void {
  for (const [name, writes] of fields) if (writes.length > valuesMax) fields.set(name, writes.slice(0, valuesMax));
  if (counters.size <= limits.removedCounters) return;
  const removed = [...counters.keys()].filter((name) => !fields.has(name));
  for (const name of removed.slice(0, -limits.removedCounters)) counters.delete(name);
}
