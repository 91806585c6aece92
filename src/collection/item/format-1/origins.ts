/** Prepares the merge of siblings of format 1 that began apart: as different seeds, from `initial`, or by two sets. */
import { checksumText } from '../../json.ts';
import { mergeCounters, totalOf } from '../counter.ts';
import { hasSeen, noteSeen, seenStampsOf } from '../seen.ts';
import type { Described } from '../sibling.ts';
import { deviceOf, type Stamp } from '../stamp.ts';
import {
  createdAt,
  creationsOf,
  emptyOldItem,
  firstSeededAt,
  hasSeededValues,
  isInitial,
  isOfSeed,
  isSeeded,
  latestFirst,
  type OldItem,
  type OldWrite,
  seedEditor,
  seededStamp,
  tagsOf,
} from './old-item.ts';
import { onlyWildcards, unionOfTags, withoutTags } from './tags.ts';

export const isSeed = ({ item, foreign }: Described<OldItem>): boolean =>
  foreign.length === 0 && item.seen.size > 0 && seenStampsOf(item).every(isOfSeed);

/** Whether an edit has created the item without knowing of a seed. A seed then counts as the item that existed before. */
const yieldsToSeeds = ({ item }: Described<OldItem>): boolean => createdAt(item) > 0 && !hasSeen(item, seededStamp);

/** Beside any other item, seeds only say that the id was seeded, and which values it began with if they are the earlier ones. */
export function withoutSeeds(all: readonly Described<OldItem>[]): readonly Described<OldItem>[] {
  const others = all.filter((each) => !isSeed(each));
  if (others.length === all.length || others.every(yieldsToSeeds)) return all;
  const item = emptyOldItem();
  noteSeen(item, seededStamp);
  const seeded = others.map((each) => each.item).filter(hasSeededValues);
  const earlier = all.filter((each) => isSeed(each) && each.item.seededAt < firstSeededAt(seeded));
  for (const { fields, seen } of earlier.map((each) => each.item))
    for (const name of fields.keys()) {
      if (seeded.some((other) => other.fields.get(name)?.some(isSeeded))) continue;
      fields.delete(name);
      // A seed that has seen the field and lacks it would seem to have removed the seeded elements of a set.
      seen.delete(seedEditor(name));
    }
  return [...others, ...earlier, { item, foreign: [] }];
}

const areRelated = (one: OldItem, other: OldItem): boolean =>
  one === other ||
  seenStampsOf(one).some(
    (stamp) => stamp.editor !== seededStamp.editor && !isInitial(stamp) && other.seen.has(stamp.editor),
  );

/** Whether the field counts from a seed or from `initial`. Its increments are then meant for the item that may exist elsewhere. */
const isAssumed = ({ fields }: OldItem, name: string): boolean =>
  fields
    .get(name)
    ?.slice(0, 1)
    .some(({ stamp }) => isInitial(stamp) || isOfSeed(stamp)) ?? false;

/** Whether `item` may have got its number after a delete of `old`: the number's device had edited `old`, or may have found its tombstone. */
function mayFollow(item: OldItem, { stamp }: OldWrite, old: OldItem): boolean {
  const earlier = seenStampsOf(old).filter(({ editor, time }) => deviceOf(editor) !== undefined && time < stamp.time);
  const areSeeded = hasSeen(item, seededStamp) && hasSeen(old, seededStamp);
  return earlier.some(({ editor }) => areSeeded || deviceOf(editor) === deviceOf(stamp.editor));
}

const totalIn = (items: readonly OldItem[], name: string): number =>
  totalOf(mergeCounters(items.flatMap(({ counters }) => counters.get(name) ?? [])));

/**
 * An item that is set again after a delete has the old increments in its number, and a concurrent edit still has them in its counter. So
 * a number takes the increments of an unrelated item only if that has counted from the same number, or from an assumed one.
 * Changes the items.
 */
export function keepIncrementsApart(items: readonly OldItem[]): void {
  for (const name of new Set(items.flatMap(({ counters }) => [...counters.keys()]))) {
    const startOf = ({ fields }: OldItem): unknown => fields.get(name)?.[0]?.value;
    for (const item of items) {
      const writes = item.fields.get(name) ?? [];
      const [start] = writes;
      if (typeof start?.value !== 'number') continue;
      const alike = items.filter(
        (other) =>
          (startOf(other) ?? 0) === start.value ||
          areRelated(item, other) ||
          (isAssumed(other, name) && !mayFollow(item, start, other)),
      );
      if (alike.length === items.length) continue;
      const others = totalIn(items, name) - totalIn(alike, name);
      item.fields.set(
        name,
        writes.map((write) => ({ ...write, counted: write.counted + others })),
      );
    }
  }
}

/** Prepares a merge: takes from each item the initial values that an earlier one has not begun with. Changes the items. */
export function keepFirstCreation(items: readonly OldItem[]): void {
  if (items.length < 2) return;
  const dated = items.map((item) => ({ item, time: createdAt(item) })).sort((one, other) => one.time - other.time);
  const lateItems = dated.map(({ item, time }) => {
    const earlier = dated.filter((other) => other.time < time).map((other) => other.item);
    return { item, earlier, late: lateEditorsOf(item, earlier) };
  });
  for (const { item, earlier, late } of lateItems) {
    if (earlier.length === 0) continue;
    for (const mark of creationsOf(item)) item.seen.delete(mark);
    rebaseArrays(item, late, earlier);
    dropWrites(item, late);
  }
}

function lateEditorsOf(item: OldItem, earlier: readonly OldItem[]): Set<string> {
  // Increments need a number to count from, also if the earlier item lacks their field.
  const isNeededBeside = (other: OldItem, { editor }: Stamp): boolean =>
    [...item.counters.keys()].some(
      (name) => !other.fields.has(name) && item.fields.get(name)?.[0]?.stamp.editor === editor,
    );
  const isLate = (stamp: Stamp): boolean =>
    isInitial(stamp) && earlier.some((other) => !hasSeen(other, stamp) && !isNeededBeside(other, stamp));
  return new Set(seenStampsOf(item).flatMap((stamp) => (isLate(stamp) ? stamp.editor : [])));
}

/** The elements that a patch has added to a late initial array are meant for the array of the earlier item. */
function rebaseArrays({ fields, tags }: OldItem, late: ReadonlySet<string>, earlier: readonly OldItem[]): void {
  for (const [name, writes] of fields) {
    const own = writes[0]?.base;
    if (own === undefined || !late.has(`==#${checksumText(name)}-${own}`)) continue;
    const [first] = latestFirst(earlier.flatMap((other) => other.fields.get(name) ?? []));
    if (!Array.isArray(first?.value)) continue;
    const base = first.base ?? checksumText(first.value);
    fields.set(
      name,
      writes.map((write) => ({ ...write, base })),
    );
    // Without the elements of its new base, the item would seem to have removed them.
    const ofBase = earlier.map((other) => onlyWildcards(tagsOf(other, name)));
    tags.set(name, unionOfTags([tags.get(name) ?? new Map(), ...ofBase]));
  }
}

function dropWrites({ seen, fields, tags }: OldItem, editors: ReadonlySet<string>): void {
  const isDropped = ({ editor }: Stamp): boolean => editors.has(editor);
  for (const editor of editors) seen.delete(editor);
  for (const [name, ofSet] of tags) tags.set(name, withoutTags(ofSet, isDropped));
  for (const [name, writes] of fields) {
    const kept = writes.filter(({ stamp }) => !isDropped(stamp));
    fields.set(name, kept);
  }
}
