/**
 * The values with which an edit of fields has created its item ([COLL-40]). They are weak writes, and the item records when it was created.
 *
 * The invariant: beside an item that existed earlier, initial values count for nothing, and the edits on top of them all count.
 */
import type { Fields } from '../json.ts';
import { baseOfValue, hasSeen, type Item, latestFirst, noteSeen, seenStampsOf, sharedBaseOf, tagsOf } from './item.ts';
import { creationStamp, creationTimeOf, initialStamp, isInitial, type Stamp } from './stamp.ts';
import { onlyWildcards, unionOfTags, withoutTags } from './tagged-set.ts';

const creationsOf = (item: Item): Stamp[] => seenStampsOf(item).filter((stamp) => creationTimeOf(stamp) !== undefined);

/** When an edit of fields has created the item. 0 for any other item, which so counts as the earlier one. */
export function createdAt(item: Item): number {
  const times = seenStampsOf(item).flatMap((stamp) => creationTimeOf(stamp) ?? []);
  return times.length > 0 ? Math.min(...times) : 0;
}

export function forgetCreation(item: Item): void {
  for (const { editor } of creationsOf(item)) item.seen.delete(editor);
}

/** The item has no fields. */
export function writeInitial(item: Item, fields: Fields, time: number): void {
  noteSeen(item, creationStamp(time));
  for (const [name, value] of Object.entries(fields)) {
    const stamp = initialStamp(name, baseOfValue(value));
    item.fields.set(name, [{ stamp, value, counted: 0 }]);
    noteSeen(item, stamp);
  }
}

/** Prepares a merge: takes from each item the initial values that an earlier one has not begun with. Changes the items. */
export function keepFirstCreation(items: readonly Item[]): void {
  if (items.length < 2) return;
  const dated = items.map((item) => ({ item, time: createdAt(item) })).sort((one, other) => one.time - other.time);
  const lateItems = dated.map(({ item, time }) => {
    const earlier = dated.filter((other) => other.time < time).map((other) => other.item);
    return { item, earlier, late: lateEditorsOf(item, earlier) };
  });
  for (const { item, earlier, late } of lateItems) {
    if (earlier.length === 0) continue;
    forgetCreation(item);
    rebaseArrays(item, late, earlier);
    dropWrites(item, late);
  }
}

function lateEditorsOf(item: Item, earlier: readonly Item[]): Set<string> {
  // Increments need a number to count from, also if the earlier item lacks their field.
  const isNeededBeside = (other: Item, { editor }: Stamp): boolean =>
    [...item.counters.keys()].some(
      (name) => !other.fields.has(name) && item.fields.get(name)?.[0]?.stamp.editor === editor,
    );
  const isLate = (stamp: Stamp): boolean =>
    isInitial(stamp) && earlier.some((other) => !hasSeen(other, stamp) && !isNeededBeside(other, stamp));
  return new Set(seenStampsOf(item).flatMap((stamp) => (isLate(stamp) ? stamp.editor : [])));
}

/** The elements that a patch has added to a late initial array are meant for the array of the earlier item ([COLL-35]). */
function rebaseArrays({ fields, tags }: Item, late: ReadonlySet<string>, earlier: readonly Item[]): void {
  for (const [name, writes] of fields) {
    const own = sharedBaseOf(writes);
    if (own === undefined || !late.has(initialStamp(name, own).editor)) continue;
    const [first] = latestFirst(earlier.flatMap((other) => other.fields.get(name) ?? []));
    if (!Array.isArray(first?.value)) continue;
    const base = first.base ?? baseOfValue(first.value);
    fields.set(
      name,
      writes.map((write) => ({ ...write, base })),
    );
    // Without the elements of its new base, the item would seem to have removed them.
    const ofBase = earlier.map((other) => onlyWildcards(tagsOf(other, name)));
    tags.set(name, unionOfTags([tags.get(name) ?? new Map(), ...ofBase]));
  }
}

function dropWrites({ seen, fields, tags }: Item, editors: ReadonlySet<string>): void {
  const isDropped = ({ editor }: Stamp): boolean => editors.has(editor);
  for (const editor of editors) seen.delete(editor);
  for (const [name, ofSet] of tags) tags.set(name, withoutTags(ofSet, isDropped));
  for (const [name, writes] of fields) {
    const kept = writes.filter(({ stamp }) => !isDropped(stamp));
    fields.set(name, kept);
  }
}
