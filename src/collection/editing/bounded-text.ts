/** Bounds the metadata of an item ([COLL-9]), and fits the item into a value. */
import { utf8Of } from '../../core/basics/utf8.ts';
import { limits as storeLimits } from '../../core/limits.ts';
import { fieldIn, losersOf, shownIn, withoutRemoved, writesOf } from '../item/field.ts';
import { type Entry, type Item, isAddition, isUsers, isWrite, setEntries } from '../item/item.ts';
import { textOf } from '../item/item-format.ts';
import { compareStamps } from '../item/stamp.ts';
import type { Fields } from '../json.ts';
import { collectionLimits as limits } from '../limits.ts';
import { type Author, writeField } from './field-writes.ts';

/** A code unit takes at most three bytes, so most texts need not be encoded to be measured. */
const fits = (text: string): boolean =>
  3 * text.length <= storeLimits.valueBytes || utf8Of(text).length <= storeLimits.valueBytes;

const latestFirst = (one: Entry, other: Entry): number => compareStamps(other.stamp, one.stamp);

function changeEntries(item: Item, change: (entry: Entry, name: string) => Entry | []): void {
  for (const [name, entries] of item.fields)
    setEntries(
      item,
      name,
      entries.flatMap((entry) => change(entry, name)),
    );
}

/** Takes the removed elements out of the written arrays, so that an item may forget a removal. */
export function applyRemovals(item: Item): void {
  for (const [name, entries] of item.fields) {
    if (!entries.some(({ kind }) => kind === 'removal')) continue;
    const field = fieldIn(item, name);
    item.fields.set(
      name,
      entries.map((entry) =>
        isWrite(entry) && Array.isArray(entry.value) ? { ...entry, value: withoutRemoved(field, entry.value) } : entry,
      ),
    );
  }
}

/** Drops the oldest conflicts above `conflictsMax` of a field, its oldest removals, and the oldest unsets with their counters. */
function trim(item: Item, conflictsMax: number): void {
  for (const [name, entries] of item.fields) {
    if (entries.length <= 1 + Math.min(conflictsMax, limits.removals)) continue;
    const [, ...rivals] = writesOf(fieldIn(item, name));
    const lost = entries
      .filter((entry) => entry.kind === 'lost')
      .sort((one, other) => compareStamps(other.origin, one.origin));
    const losers = [...rivals.filter(isUsers), ...lost, ...rivals.filter((write) => !isUsers(write))];
    const removals = entries
      .filter(({ kind }) => kind === 'removal')
      .reverse()
      .sort(latestFirst);
    const dropped = new Set<Entry>([...losers.slice(conflictsMax), ...removals.slice(limits.removals)]);
    if (dropped.size > 0)
      item.fields.set(
        name,
        entries.filter((entry) => !dropped.has(entry)),
      );
  }
  if (item.fields.size + item.counters.size <= limits.removedCounters) return;
  const isUnset = (entry: Entry): boolean => isWrite(entry) && entry.value === undefined;
  const unsets = [...item.fields].flatMap(([name, all]) =>
    all.every(isUnset) ? all.slice(0, 1).map((entry) => ({ name, entry })) : [],
  );
  unsets.reverse().sort((one, other) => latestFirst(one.entry, other.entry));
  for (const { name } of unsets.slice(limits.unsets)) item.fields.delete(name);
  const removed = [...item.counters.keys()].filter((name) => fieldIn(item, name).entries.every(isUnset));
  for (const name of removed.slice(0, -limits.removedCounters))
    for (const all of [item.counters, item.fields]) all.delete(name);
}

/** If an item is too large for a value, the writer makes these cuts in order. Only the last one drops what a user has written. */
const cuts: readonly ((item: Item, author: Author) => void)[] = [
  (item) =>
    changeEntries(item, (entry) => {
      if (!isWrite(entry)) return entry;
      const { countedBy: _, ...write } = entry;
      return write.kind === 'supplied' ? { ...write, value: undefined } : write;
    }),
  // An array becomes one written value. Its removals stay, so that their elements do not return.
  (item, author) => {
    for (const [name, entries] of item.fields) {
      const field = fieldIn(item, name);
      if (!entries.some(isAddition) || writesOf(field)[0]?.kind === 'supplied') continue;
      writeField(
        item,
        name,
        'edit',
        shownIn(field),
        { ...author, saw: ({ kind }) => kind !== 'removal' },
        losersOf(field),
      );
    }
  },
  (item) => trim(item, 0),
];

/** Changes the item. `checked`: as in an `Edit`. */
export function boundedTextOf(item: Item, checked: Fields | undefined, author: Author): string {
  applyRemovals(item);
  trim(item, limits.conflicts);
  let text = textOf(item, checked);
  for (const cut of cuts) {
    if (fits(text)) break;
    cut(item, author);
    text = textOf(item);
  }
  return text;
}
