/**
 * An item as a CRDT ([COLL-5]). A field is one written value, plus the changes that its writer had not seen. Both are *entries*.
 *
 * The merge is that of a key's state, one level down: it keeps each entry unless a sibling has seen and dropped it. All else happens on
 * reading (field.ts). The invariant: `seen` never claims a put that the item has not merged.
 */
import { canonicalOf, compareTexts, isIdenticalJson } from '../json.ts';
import { checksumsOf, keptOf } from './arrays.ts';
import { mergeCounters, totalOf } from './counter.ts';
import { withInsertions } from './format-1/insertions.ts';
import { hasReplaced, mergeSeen, nothingSeen, type Seen } from './seen.ts';
import { compareStamps, type Stamp, stampText } from './stamp.ts';

/**
 * Of concurrent writes, the first kind shows ([COLL-6]).
 *
 *   edit       a set or a patch                  creation   a set of a missing item
 *   yielding   an unset or an undo               default    a seed, `initial` or a schema's default; it belongs to the item's start
 *   implied    stored for another edit's sake    supplied   a copy of a default or of what `migrate` gives, under changes
 */
export const writeKinds = ['edit', 'yielding', 'implied', 'creation', 'default', 'supplied'] as const;
export type WriteKind = (typeof writeKinds)[number];

export interface Write {
  readonly kind: WriteKind;
  readonly stamp: Stamp;
  /** Undefined removes the field. */
  readonly value: unknown;
  /** The total of the field's counter that the editor had seen. The value replaces these increments, and others add to it. */
  readonly counted: number;
  /** That total by device, if it is known (count-since.ts). */
  readonly countedBy?: [device: string, sum: number][];
}

/** Says that the counter has increments which no write has seen. */
export interface Increment {
  readonly kind: 'increment';
  readonly stamp: Stamp;
  /** A counter adds in another order than its tab, so a sum of fractions may round differently, and cross a bound of the schema. */
  readonly rounding?: readonly [sum: number, shown: number];
}

/** An `add` joins the array unless that has the element. An `append` always does. */
export interface Addition {
  readonly kind: 'add' | 'append';
  readonly stamp: Stamp;
  readonly value: unknown;
  readonly checksum: string;
  /** Orders the additions of a field: the time of the element's first addition, or more. */
  readonly place: number;
}

/** Hides an element in each written array. */
export interface Removal {
  readonly kind: 'removal';
  readonly stamp: Stamp;
  readonly checksum: string;
}

/** A conflict that outlives a later write, since no application had read it. */
export interface Lost {
  readonly kind: 'lost';
  readonly stamp: Stamp;
  readonly value: unknown;
  /** The stamp of the value's edit. If `stamp` is the same, this entry is what remains of a write of the field. */
  readonly origin: Stamp;
}

export type Entry = Write | Increment | Addition | Removal | Lost;

export const isWrite = (entry: Entry): entry is Write => !isAddition(entry) && 'counted' in entry;
export const isAddition = (entry: Entry): entry is Addition => entry.kind === 'add' || entry.kind === 'append';
export const isChange = (entry: Entry): boolean => !isWrite(entry) && entry.kind !== 'lost';
/** Whether a user has chosen the entry's value. */
export const isUsers = ({ kind }: Entry): boolean => kind !== 'implied' && kind !== 'default' && kind !== 'supplied';

/** How an item began: by a set, or from a seed or `initial`. */
export interface Start {
  readonly kind: 'creation' | 'default';
  readonly stamp: Stamp;
}

export interface Item extends Seen {
  start: Start | undefined;
  /** No list is empty. */
  readonly fields: Map<string, readonly Entry[]>;
  /** Whether the id was ever seeded. Its delete then leaves a tombstone ([COLL-14]). */
  isSeeded: boolean;
  /** False for a seed, which a tombstone hides. */
  isEdited: boolean;
}

export const emptyItem = (): Item =>
  Object.assign(nothingSeen(), { start: undefined, fields: new Map(), isSeeded: false, isEdited: false });

/** An item has one start: a creation before any default, and then the earliest ([COLL-47]). */
export const firstStart = (one: Start | undefined, other: Start | undefined): Start | undefined =>
  !one || (other && (compareTexts(one.kind, other.kind) || compareStamps(one.stamp, other.stamp)) > 0) ? other : one;

export const isSameStart = (one: Start | undefined, other: Start | undefined): boolean =>
  firstStart(one, other) === one && firstStart(other, one) === other;

export function setEntries({ fields }: Item, name: string, entries: readonly Entry[]): void {
  if (entries.length > 0) fields.set(name, entries);
  else fields.delete(name);
}

/** A put gives all its entries one stamp. */
export function idOf(entry: Entry): string {
  const id = `${stampText(entry.stamp)} ${entry.kind}`;
  if (entry.kind === 'append') return `${id} ${entry.place}`;
  if (entry.kind === 'lost') return `${id} ${canonicalOf(entry.value)}`;
  return 'checksum' in entry ? `${id} ${entry.checksum}` : id;
}

/**
 * Commutative and idempotent. It is associative unless copies of a disk have settled apart ([COLL-31]), or a change has missed the drop of
 * its field ([COLL-17]). Changes none of the items.
 */
export function mergeItems(items: readonly Item[]): Item {
  const merged: Item = {
    ...mergeSeen(items),
    start: items.map(({ start }) => start).reduce(firstStart, undefined),
    fields: new Map(),
    isSeeded: items.some(({ isSeeded }) => isSeeded),
    isEdited: items.some(({ isEdited }) => isEdited),
  };
  for (const name of new Set(items.flatMap(({ fields }) => [...fields.keys()])))
    setEntries(merged, name, mergeEntries(items, name, merged.start));
  return merged;
}

/** One field of one sibling. */
interface Side {
  readonly item: Item;
  readonly entries: readonly Entry[];
  readonly writtenAt: number;
  readonly byId: ReadonlyMap<string, Entry>;
}

function mergeEntries(items: readonly Item[], name: string, start: Start | undefined): Entry[] {
  const sides = items.map((item): Side => {
    const entries = item.fields.get(name) ?? [];
    const writtenAt = Math.max(0, ...entries.filter(isWrite).map(({ stamp }) => stamp.time));
    return { item, entries, writtenAt, byId: new Map(entries.map((entry) => [idOf(entry), entry])) };
  });
  const merged = new Map<string, Entry>();
  const dropping = sides.filter(({ entries }) => entries.length > 0 && entries.every(isDrop));
  let isRevived = false;
  for (const own of sides) {
    const { item, byId } = own;
    const overruled = dropping.filter((side) => hasMissedChange(side, own, name));
    for (const [id, entry] of byId) {
      if (merged.has(id) || (entry.kind === 'default' && !isSameStart(item.start, start))) continue;
      const lacking = sides.filter(
        (side) => !side.byId.has(id) && !hasWriteOf(side.entries, entry) && !overruled.includes(side),
      );
      if (lacking.some((side) => hasReplaced(side.item, entry.stamp, side.writtenAt))) continue;
      merged.set(id, sides.flatMap((side) => side.byId.get(id) ?? []).reduce(common));
      isRevived ||= overruled.length > 0 && isWrite(entry) && entry.value !== undefined;
    }
  }
  const entriesOfSides = sides.map(({ byId }) => byId);
  return [...merged]
    .sort(([one], [other]) => compareTexts(one, other))
    .map(([id, entry]) => {
      if (!isWrite(entry)) return entry;
      return isRevived && isDrop(entry)
        ? overruledDrop(entry.stamp)
        : withInsertions(id, entry, entriesOfSides, merged);
    });
}

/** Whether the entry removes a field for another edit's sake, as a write under the field's new name does ([COLL-17]). */
const isDrop = (entry: Entry): boolean => entry.kind === 'implied' && entry.value === undefined;

/** A drop that hides no value. It still says that the field is an old one. */
export const overruledDrop = (stamp: Stamp): Write => ({ kind: 'supplied', stamp, value: undefined, counted: 0 });

/** No user has asked for a drop, so a concurrent change keeps the value under it. Format 1 has an increment only in its counter. */
function hasMissedChange({ item, writtenAt }: Side, other: Side, name: string): boolean {
  const [known, counter] = [item.counters.get(name), other.item.counters.get(name)];
  return (
    other.entries.some((entry) => isChange(entry) && !hasReplaced(item, entry.stamp, writtenAt)) ||
    (counter !== undefined && totalOf(mergeCounters(known ? [known, counter] : [counter])) !== totalOf(known))
  );
}

/** Whether `entry` remains of a write that these entries have too. A sibling that has dropped that write has ended the conflict. */
const hasWriteOf = (entries: readonly Entry[], entry: Entry): boolean =>
  entry.kind === 'lost' &&
  compareStamps(entry.stamp, entry.origin) === 0 &&
  entries.some((each) => !isChange(each) && compareStamps(each.stamp, entry.stamp) === 0);

/** Two copies of an entry differ if `remove` has taken elements out of a written array. Both orders of the copies give one result. */
function common(one: Entry, other: Entry): Entry {
  if (isIdenticalJson(one, other)) return one;
  const [kept, second] = compareTexts(canonicalOf(one), canonicalOf(other)) > 0 ? [one, other] : [other, one];
  if (!isWrite(kept) || !isWrite(second) || !Array.isArray(kept.value) || !Array.isArray(second.value)) return kept;
  const ofSecond = new Set(checksumsOf(second.value));
  return { ...kept, value: keptOf(kept.value, (checksum) => ofSecond.has(checksum)) };
}
