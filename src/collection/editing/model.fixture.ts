/** Tabs for tests of the model. Each has a replica of its own, which stores puts at once and meets others only when a test says so. */

import { utf8Of } from '../../core/basics/utf8.ts';
import { type Dotted, type KeyState, merge, nothing, writeOf } from '../../core/dynamo/version/state.ts';
import { dotName } from '../../core/ids.ts';
import { decodeToken, encodeToken } from '../../wire/token.ts';
import { editorName } from '../item/stamp.ts';
import type { Migrate } from '../item/upgrade.ts';
import type { Fields } from '../json.ts';
import type { Edit } from './edit.ts';
import { type Change, CollectionModel, type ItemPut, type MadePuts } from './model.ts';
import { inverseOf } from './undo.ts';

type State = KeyState<Dotted & { readonly value: Uint8Array }>;

export const id = 'one';
const key = `todo/${id}`;

export const set = (fields: Fields): Edit => ({ kind: 'set', fields });
export const patch = (fields: Fields): Edit => ({ kind: 'patch', fields });
export const unset = (field: string): Edit => ({ kind: 'unset', field });
export const increment = (field: string, by = 1): Edit => ({ kind: 'increment', field, by });
export const seed = (fields: Fields): Edit => ({ kind: 'seed', fields });
export const add = (value: unknown): Edit => ({ kind: 'add', field: 'tags', value });
export const remove = (value: unknown): Edit => ({ kind: 'remove', field: 'tags', value });
export const deletion: Edit = { kind: 'delete' };

let reloads = 100_000;

/** A tab whose collection has at most one item. */
export class Tab {
  readonly model: CollectionModel<string>;
  readonly #writer: string;
  readonly #device: string;
  #writes = 0;
  readonly #queued: string[] = [];
  /** The edits that this tab has made. */
  readonly changes: Change[] = [];
  state: State = nothing;
  now = 1_800_000_000_000;

  constructor(number: number, device = `tab${number}`, migrate?: Migrate) {
    this.#device = device;
    this.#writer = [...String(number).padStart(10, '0')].map((digit) => 'abcdefghij'[Number(digit)]).join('');
    this.model = new CollectionModel('todo/', editorName(device, `${number}`), migrate);
  }

  /** The same disk, opened again after `ms`. A second call opens a copy of that disk. */
  reload(ms = 3_600_000): Tab {
    const next = new Tab(++reloads, this.#device, this.model.reader.migrate).hear(this);
    next.now = this.now + ms;
    return next;
  }

  get item(): Fields | undefined {
    return this.model.items.get(id);
  }

  get conflicts(): Fields {
    return Object.fromEntries(
      Array.from(this.model.losersOf(id), ([name, all]) => [name, all.map(({ value }) => value)]),
    );
  }

  /** The edit of an application that has read the conflicts. */
  informed(edit: Edit): Edit {
    return { ...edit, read: this.conflicts as Edit['read'] };
  }

  /** The siblings, as `get` gives them. */
  get texts(): string[] {
    return this.state.live.map(({ value }) => new TextDecoder().decode(value));
  }

  /** Makes an edit, which has no put yet. */
  queue(edit: Edit, ticket: string = edit.kind): Change {
    this.#queued.push(ticket);
    return this.model.edit(id, edit, ticket);
  }

  /** Makes the puts of all queued edits. */
  send(): MadePuts<string> {
    return this.model.putsOf(id, this.#queued.splice(0), this.now);
  }

  /** Makes the edits, and returns their put. */
  begin(...edits: Edit[]): ItemPut {
    for (const edit of edits) this.changes.push(this.queue(edit));
    const [put] = this.send().puts;
    if (put === undefined) throw new Error('the edits have made no put');
    return put;
  }

  /** Stores a put in the replica, and returns the context of its receipt. The model hears of neither. */
  store({ value, context }: Pick<ItemPut, 'value' | 'context'>): string {
    const dot = [this.#writer, ++this.#writes] as const;
    const seen = context === undefined ? this.state : (decodeToken(context, key) ?? nothing);
    const write = writeOf(seen, dot, value && { dot, value }, 1);
    this.state = merge(this.state, write);
    return encodeToken(key, write);
  }

  /** Tells the model the state of the replica, or an earlier one. */
  watch(state = this.state): void {
    const values = state.live.map(({ value }) => value);
    const dots = state.live.map(({ dot }) => dotName(dot));
    this.model.watched(key, { values, dots, context: encodeToken(key, state) });
  }

  /** Makes the edits in one put, with its receipt. */
  edit(...edits: Edit[]): this {
    const put = this.begin(...edits);
    this.model.stored(put, this.store(put));
    this.watch();
    return this;
  }

  /** Takes back these changes, latest first. Returns the changes that this has made. */
  undo(changes = this.changes.splice(-1)): Change[] {
    const { length } = this.changes;
    for (const change of changes.toReversed()) {
      const inverse = inverseOf(change, this.model);
      if (inverse) this.edit(inverse);
    }
    return this.changes.splice(length);
  }

  /** Puts a text as a program without collections does, in place of all siblings. */
  putText(text: string): this {
    this.store({ value: utf8Of(text), context: undefined });
    this.watch();
    return this;
  }

  hear(other: Tab): this {
    this.state = merge(this.state, other.state);
    this.watch();
    return this;
  }
}

/** Afterwards all tabs have the same state. */
export function meet(...tabs: Tab[]): void {
  const state = tabs.reduce<State>((merged, tab) => merge(merged, tab.state), nothing);
  for (const tab of tabs) {
    tab.state = state;
    tab.watch();
  }
}

/** Three tabs that have the same item. */
export function tabsWith(fields: Fields): [Tab, Tab, Tab] {
  const tabs: [Tab, Tab, Tab] = [new Tab(1).edit(set(fields)), new Tab(2), new Tab(3)];
  meet(...tabs);
  return tabs;
}
