/** Reads one field of an item: which write shows, the changes on top of it, and the values that have lost. */
import { canonicalOf, compareTexts, type Fields, isSameJson } from '../json.ts';
import { checksumsOf, keptOf } from './arrays.ts';
import { type Counter, totalOf } from './counter.ts';
import {
  type Addition,
  type Entry,
  type Item,
  isAddition,
  isChange,
  isUsers,
  isWrite,
  type Write,
  writeKinds,
} from './item.ts';
import { compareStamps, deviceOf, type Stamp } from './stamp.ts';

export interface Field {
  readonly entries: readonly Entry[];
  readonly counter: Counter | undefined;
}

export const fieldIn = ({ fields, counters }: Item, name: string): Field => ({
  entries: fields.get(name) ?? [],
  counter: counters.get(name),
});

/** Of creations and defaults the earliest wins, and of other writes the latest. */
function compareWrites(one: Write, other: Write): number {
  const direction = one.kind === 'creation' || one.kind === 'default' ? 1 : -1;
  return (
    writeKinds.indexOf(one.kind) - writeKinds.indexOf(other.kind) || direction * compareStamps(one.stamp, other.stamp)
  );
}

/** The first one shows ([COLL-6]). */
export const writesOf = ({ entries }: Field): Write[] => entries.filter(isWrite).sort(compareWrites);

export const additionsOf = ({ entries }: Field): Addition[] =>
  entries
    .filter(isAddition)
    .sort(
      (one, other) =>
        one.place - other.place || compareTexts(one.checksum, other.checksum) || compareStamps(one.stamp, other.stamp),
    );

export function withoutRemoved({ entries }: Field, array: unknown[]): unknown[] {
  const removed = new Set<string>();
  for (const entry of entries) if (entry.kind === 'removal') removed.add(entry.checksum);
  return removed.size > 0 ? keptOf(array, (checksum) => !removed.has(checksum)) : array;
}

function elementsOf(field: Field, written: unknown[]): unknown[] {
  const [kept, additions] = [withoutRemoved(field, written), additionsOf(field)];
  if (additions.length === 0) return kept;
  const present = new Set(additions.some(({ kind }) => kind === 'add') ? checksumsOf(kept) : []);
  const elements = [...kept];
  for (const { kind, value, checksum } of additions) {
    if (kind === 'append' || !present.has(checksum)) elements.push(value);
    present.add(checksum);
  }
  return elements;
}

/** A value with the field's changes. On a missing value, they begin from [] or 0 ([COLL-7], [COLL-15]). */
export function withChanges(field: Field, { value, counted = 0 }: { value?: unknown; counted?: number } = {}): unknown {
  const begins = (isOfType: (entry: Entry) => boolean): boolean => value === undefined && field.entries.some(isOfType);
  if (Array.isArray(value) || begins((entry) => 'checksum' in entry))
    return elementsOf(field, Array.isArray(value) ? value : []);
  if (typeof value !== 'number' && !begins(({ kind }) => kind === 'increment')) return value;
  const sum = Number(value ?? 0) + (totalOf(field.counter) - counted);
  for (const entry of field.entries)
    if (entry.kind === 'increment' && entry.rounding?.[0] === sum) return entry.rounding[1];
  return sum;
}

/** Undefined if the item lacks the field. */
export const shownIn = (field: Field): unknown => withChanges(field, writesOf(field)[0]);

export function fieldsOf(item: Item): Fields {
  const members = [...item.fields.keys()].map((name) => [name, shownIn(fieldIn(item, name))]);
  return Object.fromEntries(members.filter(([, value]) => value !== undefined));
}

/** A value that a user has written, and that does not show. */
export interface Loser {
  readonly value: unknown;
  readonly origin: Stamp;
  /** Set if the value is one entry of its field. A conflict keeps that stamp. */
  readonly stamp?: Stamp;
}

/** Whether the device has written the value, and no later page of its own has replaced it. */
export const isLossOf = (device: string, { origin, stamp = origin }: Loser): boolean =>
  deviceOf(origin.editor) === device && (stamp.editor === origin.editor || deviceOf(stamp.editor) !== device);

/** The write that shows and the changes on top of it, as far as users have made them. */
export const usersPartOf = (field: Field): Entry[] =>
  [...writesOf(field).slice(0, 1), ...field.entries.filter(isChange)].filter(isUsers);

/** The first of each value, without the one that shows. */
export function distinctLosers(losers: readonly Loser[], shown: unknown): Loser[] {
  const byValue = new Map<string, Loser>();
  for (const loser of losers)
    if (loser.value !== undefined && !isSameJson(loser.value, shown) && !byValue.has(canonicalOf(loser.value)))
      byValue.set(canonicalOf(loser.value), loser);
  return [...byValue.values()];
}

/** The concurrent writes, then the unread conflicts, and then the changes that do not fit the type of the value. */
export function losersOf(field: Field): Loser[] {
  if (field.entries.length < 2 && field.entries[0]?.kind !== 'lost') return [];
  const [chosen, ...others] = writesOf(field);
  const rivals = others.filter((write) => isUsers(write) && write.value !== undefined);
  const lost = field.entries.filter((entry) => entry.kind === 'lost');
  const losers: Loser[] = [
    ...rivals.map((write) => ({ value: withChanges(field, write), origin: write.stamp, stamp: write.stamp })),
    ...lost.sort((one, other) => compareStamps(other.origin, one.origin)),
  ];
  const addition = field.entries.findLast(isAddition);
  const increment = field.entries.findLast(({ kind }) => kind === 'increment');
  const isOf = (type: (value: unknown) => boolean): boolean => rivals.some(({ value }) => type(value));
  const { value = field.entries.some((entry) => 'checksum' in entry) ? [] : 0, counted = 0 } = chosen ?? {};
  if (addition && !Array.isArray(value) && !isOf(Array.isArray))
    losers.push({ value: elementsOf(field, []), origin: addition.stamp });
  if (increment && typeof value !== 'number' && !isOf(Number.isFinite))
    losers.push({ value: totalOf(field.counter) - counted, origin: increment.stamp });
  return losers.length > 0 ? distinctLosers(losers, shownIn(field)) : [];
}

/** By field. No list is empty. */
export type Losers = ReadonlyMap<string, readonly Loser[]>;

export const losersIn = (item: Item): Losers =>
  new Map(
    [...item.fields.keys()]
      .map((name) => [name, losersOf(fieldIn(item, name))] as const)
      .filter(([, all]) => all.length > 0),
  );
