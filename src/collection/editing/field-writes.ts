/** Writes and changes one field of an item. The invariant: an edit drops only the entries that its author could see ([COLL-6]). */
import { checksumsOf, elementChecksum, keptOf } from '../item/arrays.ts';
import { countedIn } from '../item/count-since.ts';
import { incremented, noIncrements, totalOf } from '../item/counter.ts';
import {
  additionsOf,
  type Field,
  fieldIn,
  type Loser,
  losersOf,
  shownIn,
  withChanges,
  writesOf,
} from '../item/field.ts';
import {
  type Addition,
  type Entry,
  type Item,
  isAddition,
  isChange,
  isUsers,
  isWrite,
  setEntries,
  type WriteKind,
} from '../item/item.ts';
import type { Stamp } from '../item/stamp.ts';
import { isSameJson } from '../json.ts';

export interface Author {
  readonly stamp: Stamp;
  /** Later than all puts of the item, even those of a wrong clock. */
  readonly lastStamp: Stamp;
  /** Whether the tab had this entry when the edit was made. More entries may have come while the edit waited for its put. */
  saw(entry: Entry): boolean;
  /** Whether this opening has made the entry. */
  made(entry: Entry): boolean;
}

/** The field as the author saw it. */
export function seenField(item: Item, name: string, { saw }: Author): Field {
  const { entries, counter } = fieldIn(item, name);
  return { entries: entries.filter(saw), counter };
}

/** Drops the chosen entries among those that the author saw, and enters the new ones. */
function replace(
  item: Item,
  name: string,
  author: Author,
  isChosen: (entry: Entry) => boolean,
  ...entered: Entry[]
): void {
  const kept = fieldIn(item, name).entries.filter((entry) => !isChosen(entry) || !author.saw(entry));
  setEntries(item, name, kept.concat(entered));
}

/** A horizon then covers the entries that the put drops without a later write ([COLL-30]). */
export function noteRemoval(item: Item, { lastStamp }: Author): void {
  item.removedAt = Math.max(item.removedAt, lastStamp.time);
}

/** Makes conflicts of these values that no later write hides. */
export function keepLosers(item: Item, name: string, losers: readonly Loser[], author: Author): void {
  const { entries } = fieldIn(item, name);
  const isNew = ({ value }: Loser): boolean =>
    !entries.some((entry) => entry.kind === 'lost' && isSameJson(entry.value, value));
  const lost = losers
    .filter(isNew)
    .map(({ value, origin, stamp = author.stamp }): Entry => ({ kind: 'lost', stamp, origin, value }));
  setEntries(item, name, [...entries, ...lost]);
}

/** Drops the writes and conflicts with these values, and leaves the write that shows. Returns false if one of them is still a conflict. */
export function dropLosers(item: Item, name: string, values: readonly unknown[], author: Author): boolean {
  const field = seenField(item, name, author);
  const isDropped = (value: unknown): boolean => values.some((each) => isSameJson(each, value));
  const rivals = writesOf(field).slice(1);
  const dropped: Entry[] = [
    ...rivals.filter((write) => isUsers(write) && isDropped(withChanges(field, write))),
    ...field.entries.filter((entry) => entry.kind === 'lost' && isDropped(entry.value)),
  ];
  replace(item, name, author, (entry) => dropped.includes(entry));
  noteRemoval(item, author);
  return !losersOf(seenField(item, name, author)).some(({ value }) => isDropped(value));
}

/** Replaces the value with its changes. Undefined removes the field. `unread`: the values that stay as conflicts. */
export function writeField(
  item: Item,
  name: string,
  kind: WriteKind,
  value: unknown,
  author: Author,
  unread: readonly Loser[] = value === undefined ? [] : losersOf(seenField(item, name, author)),
): void {
  const field = fieldIn(item, name);
  // A field that comes back is the last one, as in a plain object.
  if (field.entries.length === 1 && shownIn(field) === undefined) {
    item.fields.delete(name);
    item.fields.set(name, field.entries);
  }
  const kept = unread.filter((loser) => !isSameJson(loser.value, value));
  const isKept = (entry: Entry): boolean =>
    entry.kind === 'lost' && kept.some((loser) => isSameJson(loser.value, entry.value));
  replace(item, name, author, (entry) => !isKept(entry), {
    kind,
    stamp: author.stamp,
    value,
    ...countedIn(field.counter, value),
  });
  if (kept.length > 0) keepLosers(item, name, kept, author);
  if (value === undefined || author.stamp.time < author.lastStamp.time) noteRemoval(item, author);
}

/** Replaces the value under the field's changes, where no user has written one. */
export function writeUnder(item: Item, name: string, kind: WriteKind, value: unknown, author: Author): void {
  const field = fieldIn(item, name);
  const [write] = writesOf(field);
  if (write?.kind === kind && isSameJson(write.value, value)) return;
  const rivals = losersOf(seenField(item, name, author));
  // The increments of a removed field do not come back.
  const counted = shownIn(field) === undefined ? totalOf(field.counter) : (write?.counted ?? 0);
  replace(item, name, author, isWrite, { kind, stamp: author.stamp, value, counted });
  keepLosers(item, name, rivals, author);
}

/** Call it before a change. A default vanishes if its start loses, and the change then needs a copy to begin from ([COLL-47]). */
export function copyDefault(item: Item, name: string, { stamp }: Author): void {
  const writes = writesOf(fieldIn(item, name));
  const [write] = writes;
  if (write?.kind !== 'default' || writes.some(({ kind }) => kind === 'supplied')) return;
  if (write.counted === 0 && [0, []].some((nothing) => isSameJson(write.value, nothing))) return;
  item.fields.set(name, [...fieldIn(item, name).entries, { ...write, kind: 'supplied', stamp }]);
}

/** If another tab has written the field since the edit, the undo leaves that value and its changes. */
export function undoField(item: Item, name: string, kind: WriteKind, value: unknown, author: Author): void {
  const isContested = writesOf(fieldIn(item, name)).some((write) => isUsers(write) && !author.saw(write));
  if (isContested) replace(item, name, author, isWrite);
  noteRemoval(item, author);
  if (isContested && isSameJson(shownIn(fieldIn(item, name)), value)) return;
  const saw = (entry: Entry): boolean => author.saw(entry) && !(isContested && isChange(entry));
  writeField(item, name, kind, value, { ...author, saw });
}

/** `shown`: the field's number; undefined if the field is missing. */
export function incrementField(item: Item, name: string, shown: number | undefined, by: number, author: Author): void {
  const { counter = noIncrements } = fieldIn(item, name);
  // The increments of a removed field do not come back.
  if (shown === undefined && totalOf(counter) !== (writesOf(fieldIn(item, name))[0]?.counted ?? 0))
    writeField(item, name, 'implied', undefined, author);
  item.counters.set(name, incremented(counter, by, author.lastStamp));
  const [increment, isIncrement] = [
    { kind: 'increment', stamp: author.stamp } as const,
    ({ kind }: Entry) => kind === 'increment',
  ];
  replace(item, name, author, isIncrement, increment);
  const [sum, wanted] = [Number(shownIn(fieldIn(item, name))), (shown ?? 0) + by];
  if (sum !== wanted) replace(item, name, author, isIncrement, { ...increment, rounding: [sum, wanted] });
}

/** An `add` is entered even if the array has the element, so it wins against a concurrent removal ([COLL-15]). */
export function addElement(item: Item, name: string, kind: 'add' | 'append', value: unknown, author: Author): void {
  const { stamp } = author;
  const checksum = elementChecksum(value);
  const { entries } = fieldIn(item, name);
  const earlier: Addition[] = [];
  let next = stamp.time;
  for (const entry of entries) {
    if (!isAddition(entry)) continue;
    if (kind === 'add' && entry.kind === 'add' && entry.checksum === checksum) earlier.push(entry);
    next = Math.max(next, entry.place + 1);
  }
  const addition = { kind, stamp, value, checksum, place: Math.min(next, ...earlier.map(({ place }) => place)) };
  // `concat` copies six times as fast if its argument is an array.
  if (earlier.length === 0) item.fields.set(name, entries.concat([addition]));
  else replace(item, name, author, (entry) => earlier.some((each) => each === entry), addition);
}

/** Takes the element out of the additions that the author saw, and out of each written array. */
export function removeElement(item: Item, name: string, value: unknown, author: Author): void {
  const field = fieldIn(item, name);
  const checksum = elementChecksum(value);
  const isOfElement = (entry: Entry): boolean => 'checksum' in entry && entry.checksum === checksum;
  const written = writesOf(field)[0]?.value;
  const isAdded = field.entries.some((entry) => isAddition(entry) && isOfElement(entry));
  if (!isAdded && !(Array.isArray(written) && checksumsOf(written).includes(checksum))) return;
  const shrunk = (entry: Entry): Entry =>
    isWrite(entry) && Array.isArray(entry.value)
      ? { ...entry, value: keptOf(entry.value, (other) => other !== checksum) }
      : entry;
  item.fields.set(name, field.entries.map(shrunk));
  replace(item, name, author, isOfElement, { kind: 'removal', stamp: author.stamp, checksum });
  noteRemoval(item, author);
}

/** Drops the author's last append of the element, and no equal element. Returns whether there was one. */
export function retractElement(item: Item, name: string, value: unknown, author: Author): boolean {
  const own = ownAppendOf(fieldIn(item, name), value, author.made);
  if (own) replace(item, name, author, (entry) => entry === own);
  noteRemoval(item, author);
  return own !== undefined;
}

export const ownAppendOf = (field: Field, value: unknown, made: Author['made']): Addition | undefined =>
  additionsOf(field).findLast((entry) => entry.kind === 'append' && made(entry) && isSameJson(entry.value, value));
