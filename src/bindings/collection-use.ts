/**
 * Connects one component to a shared collection (shared-collection.ts), for `useCollection` and `CollectionController`. A component may edit
 * before its store is open, and may change its room or prefix meanwhile. Such an edit must neither vanish nor reach the wrong room.
 *
 * At each render, the component calls `next`, which returns a new *use* if the store, the room or the prefix has changed. Once that render is
 * shown, it sets `options`. If the component passes an opening, its early edits wait in that room's shared store, whatever becomes of the
 * component. If it passes `undefined`, its use queues them, and the use that replaces it takes over those for its own room and prefix.
 *
 * The invariant: each edit reaches the collection of its own room in the order of the calls, or fails visibly ([BIND-9]).
 */
import { ClosedError } from '../api/errors.ts';
import { callListener } from '../async/call-listener.ts';
import { nextTask } from '../async/next-task.ts';
import { editGuardOf } from '../browser/edit-guard.ts';
import type { Collection, CollectionOptions } from '../collection/api.ts';
import { newId } from '../collection/editing/new-id.ts';
import type { CollectionStore } from '../collection/surroundings.ts';
import { onMoment, StoreWait } from '../store/awaited-rooms.ts';
import { type StoreSource, storeOf } from '../store/extensions/store-source.ts';
import { keepFunctions } from './kept-functions.ts';
import { isSameRoom, type NamedRoom, roomNamedBy } from './named-room.ts';
import { copyOf } from './same.ts';
import {
  type CollectionName,
  type CollectionUser,
  type CollectionValues,
  type EditCall,
  notOpen,
  SharedCollection,
} from './shared-collection.ts';

/** The methods of a collection that a component has. It may call them before the collection has opened, and ignore their promises. */
export type CollectionMethods<T, Input = T> = Pick<
  Collection<T, Input>,
  | 'set'
  | 'seed'
  | 'patch'
  | 'unset'
  | 'increment'
  | 'add'
  | 'remove'
  | 'delete'
  | 'undo'
  | 'redo'
  | 'newId'
  | 'conflicts'
>;

type Fields = Record<string, unknown>;

/** Why an edit reaches no collection. */
const refusals = {
  left: 'the component had gone, or had another room or prefix, before its store was open; repeat the edit once its store is ready',
  unnamed:
    'the component had no store, and the edit may have been meant for another room; repeat it. To name the room while it opens, pass the result of useStore or the StoreController in place of `store`',
};

export class CollectionUse implements CollectionUser {
  options: CollectionOptions<unknown>;
  changed = (): void => undefined;
  readonly #store: CollectionStore | undefined;
  /** Undefined if the component passes a store, or `undefined`. */
  #room: NamedRoom | undefined;
  readonly #prefix: string;
  /** An inline schema is a new object at each render. So the options of the first render identify the collection. */
  #name: CollectionName | undefined;
  /** The collection to which the room has passed this use's early edits. The next use shares it, so that it shows them at once. */
  #reached: CollectionName | undefined;
  /** The number of edits that wait in the room. */
  #inRoom = 0;
  #isFollowed = false;
  /** The use without a store that this one replaces. */
  #before: CollectionUse | undefined;
  /** The use that has replaced this one. Set only if this one has no store. */
  #after: CollectionUse | undefined;
  /** The replaced uses whose edits belong to this one's room and prefix. */
  #earlier: CollectionUse[] = [];
  #hadStore = false;
  /** Infers the awaited room if the component passes `undefined` instead of an opening (awaited-rooms.ts). */
  #wait: StoreWait | undefined;
  /** The edits that wait for a store whose room no opening names. */
  readonly #early: (() => void)[] = [];
  readonly #guardEdits = editGuardOf();
  #withoutStore: CollectionValues<unknown> = notOpen;
  /** Why an edit has reached no collection, until the next edit. */
  #refusal: ClosedError | undefined;
  #withRefusal: { readonly of: object; readonly values: CollectionValues<unknown> } | undefined;

  constructor(source: StoreSource<CollectionStore>, prefix: string, options: CollectionOptions<unknown>) {
    const store = storeOf(source);
    this.#store = store;
    this.#room = roomNamedBy(source);
    this.#prefix = prefix;
    this.#name = store && { store, prefix, options };
    this.options = options;
  }

  /** Returns this use if the store, the prefix and the awaited room are the same, and otherwise a new one. */
  next(source: StoreSource<CollectionStore>, prefix: string, options: CollectionOptions<unknown>): CollectionUse {
    const store = storeOf(source);
    if (store === undefined) this.#wait?.narrow();
    const hasSameRoom = store !== undefined || (isSameRoom(this.#room, roomNamedBy(source)) && !this.#wait?.isOutdated);
    if (store === this.#store && prefix === this.#prefix && hasSameRoom) {
      this.#room = roomNamedBy(source);
      return this;
    }
    const next = new CollectionUse(source, prefix, options);
    if (store && store.closed === this.#reached?.store.closed && prefix === this.#prefix)
      next.#name = { ...this.#reached, store };
    next.#hadStore = this.#hadStore || this.#store !== undefined;
    if (this.#store !== undefined) return next;
    next.#before = this;
    if (store && !next.#hasLeftRoomOf(this) && next.#mayTakeEditsOf(this)) keepFunctions(this, next);
    return next;
  }

  /** Returns the same object until the state changes. */
  readonly now = (): CollectionValues<unknown> => {
    const values = this.#find()?.values ?? this.#withoutStore;
    if (this.#refusal === undefined) return values;
    if (this.#withRefusal?.of !== values)
      this.#withRefusal = { of: values, values: { ...values, error: this.#refusal } };
    return this.#withRefusal.values;
  };

  /** Calls `changed` when the state changes. Returns a function that ends the use. */
  readonly follow = (changed: () => void): (() => void) => {
    this.changed = changed;
    this.#isFollowed = true;
    const remove = this.#name ? SharedCollection.of(this.#name).add(this) : this.#followWait();
    this.#takeOver();
    return () => {
      this.#isFollowed = false;
      remove();
      // The waiting edits fail only in the next task: until then, StrictMode may subscribe again, or a use with a store may take them over.
      if (this.#early.length > 0) void nextTask().then(() => this.#isFollowed || this.#endWaiting());
    };
  };

  readonly methods: CollectionMethods<unknown, Fields> = {
    set: (id, item) => {
      const seesItems = this.#opened() !== undefined;
      return this.#editWith(id, item, (collection, fields) => collection[seesItems ? 'set' : 'setUnseen'](id, fields));
    },
    seed: (id, item) => this.#editWith(id, item, (collection, fields) => collection.seed(id, fields)),
    patch: (id, change) => this.#editWith(id, change, (collection, fields) => collection.patch(id, fields)),
    unset: (id, field) => this.#edit(id, (collection) => collection.unset(id, field)),
    increment: (id, field, by) => this.#edit(id, (collection) => collection.increment(id, field, by)),
    delete: (id) => this.#edit(id, (collection) => collection.delete(id)),
    add: (id, field, value) => this.#editWith(id, value, (collection, copy) => collection.add(id, field, copy)),
    remove: (id, field, value) => this.#editWith(id, value, (collection, copy) => collection.remove(id, field, copy)),
    undo: () => this.#edit(undefined, (collection) => collection.undo()),
    redo: () => this.#edit(undefined, (collection) => collection.redo()),
    conflicts: (id) => this.#opened()?.conflicts(id) ?? {},
    newId: () => this.#opened()?.newId() ?? newId(),
  };

  /** If the page changes its room, a component that has passed no opening renders again, and gets methods for the new room. */
  #followWait(): () => void {
    if (this.#room !== undefined) return () => undefined;
    this.#wait ??= new StoreWait(this.#hadStore);
    return onMoment(() => this.#wait?.isOutdated && this.#showWaiting());
  }

  #opened(): SharedCollection['collection'] {
    return this.#latest.#find()?.collection;
  }

  #find(): SharedCollection | undefined {
    return this.#name && SharedCollection.find(this.#name);
  }

  /** An edit that has to wait takes a copy of its fields, since the caller may reuse its object. */
  #editWith<Given, Result>(
    id: string,
    given: Given,
    call: (collection: Parameters<EditCall<Result>>[0], fields: Given) => Promise<Result>,
  ): Promise<Result> {
    let fields = given;
    try {
      if (this.#opened() === undefined) fields = copyOf(given) as Given;
    } catch {
      // Such as a cycle. The collection refuses it, and says why.
    }
    return this.#edit(id, (collection) => call(collection, fields));
  }

  /** `madeIn`: the use whose method was called. */
  #edit<Result>(id: string | undefined, call: EditCall<Result>, madeIn: CollectionUse = this): Promise<Result> {
    // The application may call a method of an earlier render, whose use has been replaced.
    if (this.#after !== undefined) return this.#after.#edit(id, call, madeIn);
    this.#takeOver();
    const isForThis = madeIn === this || this.#earlier.includes(madeIn);
    if (madeIn.#room && !(isForThis && this.#name))
      return (isForThis ? this : madeIn).#editInRoom(madeIn.#room, id, call, this);
    if (!isForThis) return this.#refuse(id, madeIn.#prefix === this.#prefix ? 'unnamed' : 'left');
    if (this.#name === undefined) return this.#waitForStore(id, call, madeIn);
    if (madeIn === this) this.#showRefusal(undefined);
    return SharedCollection.of(this.#name).edit(call);
  }

  /** `latest`: the use that shows a refusal, unless it is replaced by then. */
  #editInRoom<Result>(
    room: NamedRoom,
    id: string | undefined,
    call: EditCall<Result>,
    latest: CollectionUse,
  ): Promise<Result> {
    this.#inRoom += 1;
    const receipt = new Promise<Result>((resolve) => {
      const start = (store: CollectionStore): void => {
        this.#inRoom -= 1;
        if (this.#reached?.store.closed !== store.closed)
          this.#reached = { store, prefix: this.#prefix, options: this.options };
        resolve(SharedCollection.of(this.#reached).edit(call));
      };
      const refuse = (error: ClosedError): void => {
        this.#inRoom -= 1;
        this.#showWaiting();
        resolve(latest.#latest.#fail(id, error));
      };
      room.take({ awaitsRetry: true, start, refuse });
    });
    // The collection or `#fail` reports a failure.
    receipt.catch(() => undefined);
    this.#showWaiting();
    return receipt;
  }

  get #latest(): CollectionUse {
    return this.#after ? this.#after.#latest : this;
  }

  #waitForStore<Result>(id: string | undefined, call: EditCall<Result>, madeIn: CollectionUse): Promise<Result> {
    if (this.#room === undefined) this.#wait ??= new StoreWait(this.#hadStore);
    this.#wait?.narrow();
    const receipt = new Promise<Result>((resolve) => {
      this.#early.push(() => resolve(this.#after ? this.#edit(id, call, madeIn) : this.#refuse(id, 'left')));
    });
    // The collection or `#refuse` reports a failure.
    receipt.catch(() => undefined);
    this.#guardEdits(true);
    this.#showWaiting();
    if (!this.#isFollowed) void nextTask().then(() => this.#isFollowed || this.#endWaiting());
    return receipt;
  }

  #takeOver(): void {
    const before = this.#before;
    if (before === undefined) return;
    this.#before = undefined;
    // React may have replaced `before` without ever subscribing to it, so `before` may not have taken over from its own predecessor.
    before.#takeOver();
    before.#after = this;
    const earlier = this.#hasLeftRoomOf(before) ? [] : [...before.#earlier, before];
    this.#earlier = earlier.filter((use) => this.#mayTakeEditsOf(use));
    this.#showRefusal(before.#refusal);
    before.#endWaiting();
  }

  #hasLeftRoomOf(use: CollectionUse): boolean {
    return use.#room !== undefined && !isSameRoom(use.#room, this.#room);
  }

  #mayTakeEditsOf(use: CollectionUse): boolean {
    if (use.#prefix !== this.#prefix) return false;
    return use.#room !== undefined || this.#store === undefined || use.#wait?.isFor(this.#store) === true;
  }

  /** Passes the waiting edits to the use that has replaced this one. If there is none, they fail. */
  #endWaiting(): void {
    for (const start of this.#early.splice(0)) start();
    this.#guardEdits(false);
    this.#withoutStore = notOpen;
  }

  #refuse(id: string | undefined, reason: keyof typeof refusals): Promise<never> {
    return this.#fail(id, new ClosedError(`nothing was written: ${refusals[reason]}`));
  }

  #fail(id: string | undefined, error: ClosedError): Promise<never> {
    this.#showRefusal(error);
    const { onError = () => console.warn('Tabring:', error) } = this.options;
    callListener(() => onError(error, id), undefined);
    const refused = Promise.reject(error);
    refused.catch(() => undefined);
    return refused;
  }

  #showWaiting(): void {
    this.#withoutStore = { ...notOpen, pending: this.#early.length + this.#inRoom };
    this.changed();
  }

  #showRefusal(error: ClosedError | undefined): void {
    if (error === this.#refusal) return;
    this.#refusal = error;
    this.#withRefusal = undefined;
    this.changed();
  }
}
