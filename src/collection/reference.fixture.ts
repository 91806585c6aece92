/**
 * The rules of merging in their plainest form, for tests. Each entry and each increment has an id, and a state lists all ids that it has
 * seen. So it needs no counters, horizons or format, and shares no code with a collection.
 */
import { isDeepStrictEqual as same } from 'node:util';
import type { Fields } from './json.ts';

const ranks = ['edit', 'unset', 'creation', 'default'] as const;
type Kind = (typeof ranks)[number] | 'increment' | 'add' | 'append' | 'removal' | 'lost';

interface Entry {
  readonly field: string;
  readonly kind: Kind;
  readonly time: number;
  readonly value?: unknown;
  /** Of a write: the increments that it replaces. */
  readonly counted?: ReadonlySet<Entry>;
  /** Of a conflict: the write that it remains of. */
  readonly write?: Entry | undefined;
  /** Of a default. */
  readonly start?: Start | undefined;
}

interface Start {
  readonly kind: 'creation' | 'default';
  readonly time: number;
}

interface State {
  entries: Entry[];
  readonly seen: Set<Entry>;
  start: Start | undefined;
  isSeeded: boolean;
  isEdited: boolean;
  isDeleted: boolean;
}

const empty = (): State => ({
  entries: [],
  seen: new Set(),
  start: undefined,
  isSeeded: false,
  isEdited: false,
  isDeleted: false,
});
const has = (array: readonly unknown[], value: unknown): boolean => array.some((each) => same(each, value));
/** The order of concurrent additions is not specified. */
const unordered = (value: unknown): unknown => (Array.isArray(value) ? value.toSorted() : value);
const byStart = (one: Start, other: Start): number => one.kind.localeCompare(other.kind) || one.time - other.time;

function merge(one: State, other: State): State {
  const [start] = [one.start ?? [], other.start ?? []].flat().sort(byStart);
  const kept = (from: State, beside: State) =>
    from.entries.filter((entry) => {
      const { write = entry } = entry;
      const isHeld = beside.entries.some((each) => each === write || (entry.write && each.write === write));
      return isHeld || !beside.seen.has(write);
    });
  return {
    entries: [...new Set([...kept(one, other), ...kept(other, one)])].filter(
      (entry) => (entry.start ?? start) === start,
    ),
    seen: new Set([...one.seen, ...other.seen]),
    start,
    isSeeded: one.isSeeded || other.isSeeded,
    isEdited: one.isEdited || other.isEdited,
    isDeleted: one.isDeleted || other.isDeleted,
  };
}

const entriesOf = ({ entries }: State, field: string, ...kinds: Kind[]): Entry[] =>
  entries
    .filter((entry) => entry.field === field && kinds.includes(entry.kind))
    .sort((one, other) => one.time - other.time);

const writesOf = (state: State, field: string): Entry[] =>
  ranks.flatMap((kind, rank) => (rank < 2 ? entriesOf(state, field, kind).reverse() : entriesOf(state, field, kind)));

const incrementsOf = ({ seen }: State, field: string): Entry[] =>
  [...seen].filter((entry) => entry.field === field && entry.kind === 'increment');

function withChanges(state: State, field: string, { value, counted }: Partial<Entry> = {}): unknown {
  const begins = (...kinds: Kind[]): boolean => value === undefined && entriesOf(state, field, ...kinds).length > 0;
  if (typeof value === 'number' || begins('increment'))
    return incrementsOf(state, field).reduce(
      (sum, entry) => sum + (counted?.has(entry) ? 0 : Number(entry.value)),
      Number(value ?? 0),
    );
  if (!Array.isArray(value) && !begins('add', 'append', 'removal')) return value;
  const removed = entriesOf(state, field, 'removal').map((entry) => entry.value);
  const elements = ((value ?? []) as unknown[]).filter((each) => !has(removed, each));
  for (const entry of entriesOf(state, field, 'add', 'append'))
    if (entry.kind === 'append' || !has(elements, entry.value)) elements.push(entry.value);
  return elements;
}

const isChanged = (state: State, field: string): boolean =>
  entriesOf(state, field, 'increment', 'add', 'append', 'removal').length > 0;

const shownIn = (state: State, field: string): unknown => withChanges(state, field, writesOf(state, field)[0]);

function losersOf(state: State, field: string): unknown[] {
  const rivals = writesOf(state, field).filter(
    ({ kind, value }, at) => at > 0 && kind !== 'default' && value !== undefined,
  );
  const all = [
    ...rivals.map((write) => withChanges(state, field, write)),
    ...entriesOf(state, field, 'lost').map(({ value }) => value),
  ];
  return all.filter((value, at) => !same(value, shownIn(state, field)) && !has(all.slice(0, at), value));
}

/** One device. `versions` and `known` are the store's state of the key. */
export class Reference {
  #versions: State[] = [];
  #known = new Set<State>();
  /** The item that this opening has deleted. */
  #remains: State | undefined;
  /** The time of the next edit. */
  time = 0;

  get #state(): State {
    return this.#versions.reduce(merge, empty());
  }

  #read<T>(read: (state: State, field: string) => T | undefined): Record<string, T> {
    const state = this.#state;
    const members = state.entries.map(({ field }) => [field, read(state, field)]);
    return Object.fromEntries(members.filter(([, value]) => value !== undefined));
  }

  get item(): Fields | undefined {
    const { isEdited, isDeleted, start } = this.#state;
    return isEdited || (start && !isDeleted) ? this.#read(shownIn) : undefined;
  }

  get conflicts(): Record<string, unknown[]> {
    return this.item
      ? this.#read((state, field) => (losersOf(state, field).length > 0 ? losersOf(state, field) : undefined))
      : {};
  }

  hear(other: Reference): void {
    const kept = this.#versions.filter((version) => other.#versions.includes(version) || !other.#known.has(version));
    this.#versions = [...kept, ...other.#versions.filter((version) => !this.#known.has(version))];
    this.#known = new Set([...this.#known, ...other.#known]);
  }

  reload(): void {
    this.#remains = undefined;
  }

  seed(fields: Fields): void {
    this.#put({ ...this.#begin('default', fields), isSeeded: true });
  }

  create(fields: Fields): void {
    const remains = this.#remains;
    if (remains === undefined) return this.#put({ ...this.#begin('creation', fields), isEdited: true });
    const state = merge(remains, this.#begin('creation', {}));
    const counted = [...state.seen].filter(({ kind }) => kind === 'increment').map(({ field }) => field);
    state.entries = [];
    for (const field of new Set([...counted, ...Object.keys(fields)]))
      this.#write(state, field, field in fields ? 'edit' : 'unset', fields[field]);
    this.#put({ ...state, isEdited: true, isDeleted: false });
  }

  delete(): void {
    const state = this.#state;
    this.#put(state.isSeeded ? { ...empty(), isSeeded: true, isDeleted: true } : undefined);
    this.#remains = state;
  }

  /** `before`: the value as the caller has read it. `hasRead`: whether it has read the conflicts. */
  assign(field: string, value: unknown, before: unknown, hasRead: boolean, initial: Fields): void {
    this.#edit(initial, (state) => {
      const [shown, losers] = [shownIn(state, field), losersOf(state, field)];
      const isOvertaken = !same(unordered(before), unordered(shown));
      if (value === undefined) return isOvertaken ? undefined : this.#write(state, field, 'unset', undefined);
      const isAppend =
        Array.isArray(value) &&
        value.length > 0 &&
        same(value.slice(0, -1), before ?? []) &&
        (!isOvertaken || Array.isArray(shown));
      if (isAppend && !(hasRead && losers.length > 0))
        return this.#enter(state, { field, kind: 'append', value: value.at(-1) });
      const unread = hasRead ? [] : losers.filter((each) => !has([value, before], each));
      const isChosen = writesOf(state, field).some(({ kind }) => kind !== 'default');
      if (isChosen && same(value, shown) && unread.length === losers.length) return;
      const isUsers = isChosen || isChanged(state, field);
      this.#write(
        state,
        field,
        'edit',
        value,
        isOvertaken && isUsers && shown !== undefined && !same(shown, value) ? [shown, ...unread] : unread,
      );
    });
  }

  change(kind: 'increment' | 'add' | 'remove', field: string, value: unknown, initial: Fields): void {
    this.#edit(initial, (state) => {
      if (kind !== 'remove') return this.#enter(state, { field, kind, value });
      if (!has((shownIn(state, field) ?? []) as unknown[], value)) return;
      const dropped = entriesOf(state, field, 'add', 'append').filter((entry) => same(entry.value, value));
      state.entries = state.entries.filter((entry) => !dropped.includes(entry));
      this.#enter(state, { field, kind: 'removal', value });
    });
  }

  #edit(initial: Fields, change: (state: State) => void): void {
    const state = this.item ? this.#state : this.#begin('default', initial);
    change(state);
    this.#put({ ...state, isEdited: true, isDeleted: false });
  }

  #begin(kind: Start['kind'], fields: Fields): State {
    const state = { ...empty(), isSeeded: this.#state.isSeeded, start: { kind, time: this.time } };
    for (const [field, value] of Object.entries(fields))
      this.#enter(state, { field, kind, value, start: kind === 'default' ? state.start : undefined });
    return state;
  }

  #write(state: State, field: string, kind: Kind, value: unknown, unread: readonly unknown[] = []): void {
    const kept = entriesOf(state, field, 'lost').filter((entry) => has(unread, entry.value));
    // The value that shows is no single write if it has changes.
    const writes = writesOf(state, field).slice(isChanged(state, field) ? 1 : 0);
    const writeOf = (loser: unknown) =>
      writes.find((write) => write.kind !== 'default' && same(withChanges(state, field, write), loser));
    const lost = unread
      .filter((loser) => !kept.some((entry) => same(entry.value, loser)))
      .map((loser) => ({ field, kind: 'lost' as const, value: loser, write: writeOf(loser) }));
    state.entries = state.entries.filter((entry) => entry.field !== field || kept.includes(entry));
    for (const entry of lost) this.#enter(state, entry);
    this.#enter(state, { field, kind, value, counted: new Set(incrementsOf(state, field)) });
  }

  #enter(state: State, given: Omit<Entry, 'time'>): void {
    // An addition follows those that its tab has, whatever the clocks.
    const earlier =
      given.kind === 'add' || given.kind === 'append' ? entriesOf(state, given.field, 'add', 'append') : [];
    const entry = { ...given, time: Math.max(this.time, ...earlier.map(({ time }) => time + 1)) };
    state.entries = [...state.entries, entry];
    state.seen.add(entry);
  }

  #put(state: State | undefined): void {
    this.#versions = state ? [state] : [];
    if (state) this.#known.add(state);
    this.#remains = undefined;
  }
}
