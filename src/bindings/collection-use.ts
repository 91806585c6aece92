/**
 * Connects one component to a shared collection (shared-collection.ts), for `useCollection` and `CollectionController`. A component may edit
 * before its store is open, and may change its room or prefix meanwhile. Such an edit must neither vanish nor reach the wrong room.
 *
 * At each render, the component calls `next`, which returns a new *use* if the store, the room or the prefix has changed. Once that render is
 * shown, it sets `options`. If the component passes an opening, its early edits wait in that room's shared store, whatever becomes of the
 * component. If it passes `undefined`, they have no room, and fail.
 *
 * The invariant: each edit reaches the collection of its own room in the order of the calls, or fails visibly.
 */
import type { ClosedError } from '../api/errors.ts';
import { callListener } from '../async/call-listener.ts';
import type { Collection, CollectionOptions } from '../collection/api.ts';
import { newId } from '../collection/editing/new-id.ts';
import type { CollectionStore } from '../collection/surroundings.ts';
import { type StoreSource, storeOf } from '../store/extensions/store-source.ts';
import { keepFunctions } from './kept-functions.ts';
import { isSameRoom, type NamedRoom, noStoreError, roomNamedBy } from './named-room.ts';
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
  | 'beginStep'
  | 'undo'
  | 'redo'
  | 'newId'
  | 'conflicts'
>;

type Fields = Record<string, unknown>;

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
  /** The use without a store that this one replaces. */
  #before: CollectionUse | undefined;
  /** The use that has replaced this one. Set only if this one has no store. */
  #after: CollectionUse | undefined;
  /** The replaced uses whose edits belong to this one's room and prefix. */
  #earlier: CollectionUse[] = [];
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
    const hasSameRoom = store !== undefined || isSameRoom(this.#room, roomNamedBy(source));
    if (store === this.#store && prefix === this.#prefix && hasSameRoom) {
      this.#room = roomNamedBy(source);
      return this;
    }
    const next = new CollectionUse(source, prefix, options);
    if (store && store.closed === this.#reached?.store.closed && prefix === this.#prefix)
      next.#name = { ...this.#reached, store };
    if (this.#store !== undefined) return next;
    next.#before = this;
    if (store && next.#continues(this)) keepFunctions(this, next);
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
    const remove = this.#name && SharedCollection.of(this.#name).add(this);
    this.#takeOver();
    return () => remove?.();
  };

  readonly methods: CollectionMethods<unknown, Fields> = {
    set: (...args) => {
      const seesItems = this.#opened() !== undefined;
      return this.#editWith(args, (collection, copy) => collection[seesItems ? 'set' : 'setUnseen'](...copy));
    },
    seed: (...args) => this.#editWith(args, (collection, copy) => collection.seed(...copy)),
    patch: (...args) => this.#editWith(args, (collection, copy) => collection.patch(...copy)),
    unset: (...args) => this.#editWith(args, (collection, copy) => collection.unset(...copy)),
    increment: (...args) => this.#editWith(args, (collection, copy) => collection.increment(...copy)),
    delete: (id) => this.#edit(id, (collection) => collection.delete(id)),
    add: (...args) => this.#editWith(args, (collection, copy) => collection.add(...copy)),
    remove: (...args) => this.#editWith(args, (collection, copy) => collection.remove(...copy)),
    beginStep: () => this.#opened()?.beginStep() ?? (() => undefined),
    undo: () => this.#edit(undefined, (collection) => collection.undo()),
    redo: () => this.#edit(undefined, (collection) => collection.redo()),
    conflicts: (id) => this.#opened()?.conflicts(id) ?? {},
    newId: () => this.#opened()?.newId() ?? newId(),
  };

  readonly peekConflicts: CollectionMethods<unknown, Fields>['conflicts'] = (id) =>
    this.#opened()?.peekConflicts(id) ?? {};

  #opened(): SharedCollection['collection'] {
    return this.#latest.#find()?.collection;
  }

  #find(): SharedCollection | undefined {
    return this.#name && SharedCollection.find(this.#name);
  }

  /** An edit that has to wait takes a copy of its arguments, since the caller may reuse its objects. */
  #editWith<Given extends [id: string, ...rest: unknown[]], Result>(
    given: Given,
    call: (collection: Parameters<EditCall<Result>>[0], copy: Given) => Promise<Result>,
  ): Promise<Result> {
    let copy = given;
    try {
      if (this.#opened() === undefined) copy = copyOf(given) as Given;
    } catch {
      // Such as a cycle. The collection refuses it, and says why.
    }
    return this.#edit(given[0], (collection) => call(collection, copy));
  }

  /** `madeIn`: the use whose method was called. */
  #edit<Result>(id: string | undefined, call: EditCall<Result>, madeIn: CollectionUse = this): Promise<Result> {
    // The application may call a method of an earlier render, whose use has been replaced.
    if (this.#after !== undefined) return this.#after.#edit(id, call, madeIn);
    this.#takeOver();
    const isForThis = madeIn === this || this.#earlier.includes(madeIn);
    if (madeIn === this) this.#showRefusal(undefined);
    if (isForThis && this.#name) return SharedCollection.of(this.#name).edit(call);
    if (madeIn.#room === undefined) return this.#fail(id, noStoreError());
    return (isForThis ? this : madeIn).#editInRoom(madeIn.#room, id, call, this);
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

  #takeOver(): void {
    const before = this.#before;
    if (before === undefined) return;
    this.#before = undefined;
    // React may have replaced `before` without ever subscribing to it, so `before` may not have taken over from its own predecessor.
    before.#takeOver();
    before.#after = this;
    this.#earlier = this.#continues(before) ? [...before.#earlier, before] : [];
    this.#showRefusal(before.#refusal);
  }

  /** Whether an opening has named the same room to both uses, and they have the same prefix. */
  #continues(use: CollectionUse): boolean {
    return use.#prefix === this.#prefix && use.#room !== undefined && isSameRoom(use.#room, this.#room);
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
    this.#withoutStore = { ...notOpen, pending: this.#inRoom };
    this.changed();
  }

  #showRefusal(error: ClosedError | undefined): void {
    if (error === this.#refusal) return;
    this.#refusal = error;
    this.#withRefusal = undefined;
    this.changed();
  }
}
