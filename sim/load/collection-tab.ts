/**
 * One opening of a collection in a tab: the product's model and order of writes, driven as a store drives them. Invariant: it tells its
 * listener what it was shown and what it has put, and judges nothing.
 */
import { UnknownOutcomeError } from '../../src/api/errors.ts';
import { type Edit, kindOf } from '../../src/collection/editing/edit.ts';
import { type Change, CollectionModel, type ItemPut } from '../../src/collection/editing/model.ts';
import type { KeyVersions } from '../../src/collection/editing/stored-item.ts';
import { inverseOf } from '../../src/collection/editing/undo.ts';
import { editorName } from '../../src/collection/item/stamp.ts';
import type { ClientReply, KnownKey } from '../../src/core/client-requests.ts';
import {
  contextOf,
  type KeyContext,
  type KeyState,
  nothing,
  type Version,
} from '../../src/core/dynamo/version/state.ts';
import { dotName } from '../../src/core/ids.ts';
import type { PrefixStatus } from '../../src/core/messages/prefix-messages.ts';
import type { Call, Writer } from '../../src/store/requests/call.ts';
import { type DuePut, WriteOrder } from '../../src/store/requests/write-order.ts';
import { decodeToken, encodeToken } from '../../src/wire/token.ts';
import type { Host } from '../world/host.ts';
import type { WriteOperation } from '../world/operation-log.ts';
import { has } from '../world/oracle.ts';
import { textOf } from '../world/text.ts';
import type { World } from '../world/world.ts';
import type { ClientSession } from './session.ts';

export const prefix = 'todo/';

/** One call of a collection's method. */
export interface ItemEdit {
  readonly id: string;
  readonly edit: Edit;
  /** The fields that it writes or removes. */
  readonly fields: readonly string[];
  isAcknowledged: boolean;
}

export interface TabListener {
  opened?(tab: CollectionTab, known: readonly KnownKey[]): void;
  /** The watch has yielded these changes. The tab has them already, and its new status. */
  watched?(tab: CollectionTab, changes: readonly (readonly [string, KeyState<Version>])[], was: PrefixStatus): void;
  /** The tab has put these edits, in this order. A put that is sent again has the same ones. */
  put?(tab: CollectionTab, write: WriteOperation, edits: readonly ItemEdit[]): void;
}

/** By key, states that an earlier watch has yielded. */
export type Copy = ReadonlyMap<string, KeyState<Version>>;

const versionsOf = (key: string, versions: readonly Version[], context: KeyContext): KeyVersions => ({
  values: versions.map(({ value }) => value),
  dots: versions.map(({ dot }) => dotName(dot)),
  context: encodeToken(key, context),
});

export class CollectionTab {
  readonly host: Host;
  readonly openedAt: number;
  /** Whether the tab has the items on its node's disk. `openCollection` resolves then. */
  hasOpened = false;
  status: PrefixStatus = 'loading';
  readonly #world: World;
  readonly #session: ClientSession;
  readonly #listener: TabListener;
  readonly #model: CollectionModel<Call>;
  readonly #order = new WriteOrder<Writer>((puts) => {
    for (const put of puts) this.#leave(put);
  });
  readonly #writer: Writer = {
    isBusy: (key, isPageEnding) => this.#model.isBusy(key.slice(prefix.length), isPageEnding),
  };
  readonly #watch: number;
  /** The edits that have not ended. */
  readonly #pending = new Map<Call, ItemEdit>();
  /** The last edit of each item. */
  readonly #last = new Map<string, { readonly call: ItemEdit; readonly change: Change }>();
  #isOpen = true;
  #hasTimer = false;

  /** With `copy`, the tab is an application that holds nothing: it keeps the items by itself, and passes them as `known`. */
  constructor(world: World, session: ClientSession, opening: string, listener: TabListener, copy?: Copy) {
    this.#world = world;
    this.#session = session;
    this.#listener = listener;
    this.host = session.host;
    this.#model = new CollectionModel(prefix, editorName(session.host.disk.storeId.slice(0, 8), opening));
    this.openedAt = world.now;
    this.hasOpened = copy !== undefined;
    for (const [key, state] of copy ?? []) this.#model.watched(key, versionsOf(key, state.live, state));
    const known = Array.from(copy ?? [], ([key, state]): KnownKey => [key, contextOf(state)]);
    listener.opened?.(this, known);
    const request = { kind: 'watch-prefix', prefix, known, hold: copy === undefined } as const;
    this.#watch = world.ask(this.host, request, (reply) => this.#watched(reply));
  }

  get items(): ReadonlyMap<string, Readonly<Record<string, unknown>>> {
    return this.#model.items;
  }

  get pending(): number {
    return this.#model.pending;
  }

  conflicts(id: string): ReadonlyMap<string, readonly unknown[]> {
    return new Map(Array.from(this.#model.losersOf(id), ([field, all]) => [field, all.map(({ value }) => value)]));
  }

  /** The writes of the item's key that the tab has seen, and the versions that it has. */
  contextOf(id: string): KeyContext {
    const stored = this.#model.storedItems.get(id);
    return (stored && decodeToken(stored.context, prefix + id)) ?? nothing;
  }

  isEditing(id: string): boolean {
    return [...this.#pending.values()].some((edit) => edit.id === id);
  }

  /** The undo of the item's last edit, which is a redo if that was an undo. */
  inverseOfLast(id: string): Edit | undefined {
    const last = this.#last.get(id);
    return last?.call.isAcknowledged && last.call.edit.kind !== 'seed'
      ? inverseOf(last.change, this.#model)
      : undefined;
  }

  edit(edit: ItemEdit, isPaced: boolean): void {
    const call = this.#order.begin(prefix + edit.id, kindOf(edit.edit), this.#writer);
    this.#last.set(edit.id, { call: edit, change: this.#model.edit(edit.id, edit.edit, call) });
    this.#pending.set(call, edit);
    this.#order.show(call, isPaced);
    this.#send();
  }

  /** Edits that have no put yet are lost, as in a tab that crashes. */
  close(): void {
    this.#isOpen = false;
    if (this.host.lives) this.#world.ask(this.host, { kind: 'unwatch', watch: this.#watch }, () => undefined);
  }

  #watched(reply: ClientReply): void {
    if (!this.#isOpen) return;
    if (reply.kind !== 'prefix') return this.#world.report('PREFIX-9', `a watch has ended with ${reply.kind}`);
    for (const [key, state] of reply.changes) {
      this.#model.watched(key, versionsOf(key, state.live, state));
      this.#order.progressed(key, this.#writer);
    }
    const was = this.status;
    this.status = reply.status;
    this.hasOpened ||= !reply.isReading;
    this.#listener.watched?.(this, reply.changes, was);
    if (this.#order.isWaiting) this.#world.after(0, () => this.#isOpen && this.#send());
  }

  #send(): void {
    const { wall } = this.host.clock;
    const wakeAt = this.#order.take(wall);
    if (this.#hasTimer || !Number.isFinite(wakeAt)) return;
    this.#hasTimer = true;
    this.#world.after(Math.max(1, Math.ceil(wakeAt - wall)), () => {
      this.#hasTimer = false;
      if (this.#isOpen) this.#send();
    });
  }

  #leave({ key, calls, time }: DuePut<Writer>): void {
    const { puts, refused } = this.#model.putsOf(key.slice(prefix.length), calls, time);
    for (const { ticket } of refused) this.#end(ticket, false);
    for (const put of puts) {
      this.#order.sent(key, put.value?.length ?? 0, this.host.clock.wall);
      this.#put(put);
    }
  }

  #end(call: Call, isAcknowledged: boolean): void {
    const edit = this.#pending.get(call);
    if (edit) edit.isAcknowledged = isAcknowledged;
    this.#pending.delete(call);
    this.#order.withdraw(call);
  }

  #put(put: ItemPut): void {
    const { key, value } = put;
    const edits = this.#model.ticketsOf(put).flatMap((call) => this.#pending.get(call) ?? []);
    if (this.status === 'offline') this.#world.mark('item edited offline');
    // Without a context, the store would read the key first. The item's own put has failed, so there is nothing to delete.
    const context = (put.context === undefined ? undefined : decodeToken(put.context, key)) ?? nothing;
    const options = { token: { context, past: this.#pastOf(key, context) } };
    const then = (reply: ClientReply): void => this.#ended(put, reply);
    const write =
      value === undefined
        ? this.#session.delete(key, options, then)
        : this.#session.put(key, () => textOf(value), options, then);
    this.#listener.put?.(this, write, edits);
  }

  #pastOf(key: string, context: KeyContext) {
    const { log } = this.#world;
    const versions = log
      .writesOf(key)
      .flatMap(({ kind, dot, time, value }) =>
        kind === 'put' && dot && has(context.live, dot) ? [{ dot, time, size: value.length }] : [],
      );
    return log.pastOf(key, versions, context);
  }

  #ended(put: ItemPut, reply: ClientReply): void {
    if (!this.#isOpen) return;
    const outcome = reply.kind === 'put' ? reply.outcome : undefined;
    const error = outcome?.ok === false && outcome.error === 'unknown' ? new UnknownOutcomeError() : new Error();
    if (outcome?.ok) {
      for (const call of this.#model.stored(put, encodeToken(put.key, outcome.context))) this.#end(call, true);
    } else if (this.#model.repeats(put, error)) {
      this.#world.mark('item put again');
      this.#put(put);
    } else for (const call of this.#model.failed(put).failed) this.#end(call, false);
    this.#order.progressed(put.key, this.#writer);
    this.#send();
  }
}
