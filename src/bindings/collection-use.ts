/**
 * One component's use of a collection. At each render, the component calls `next`. If it then shows that render, it sets
 * `options`. The invariant: each edit reaches the collection in the order of the calls, or rejects, also if it was made before
 * the store had opened ([BIND-9]).
 */
import { ClosedError } from '../api/errors.ts';
import { nextTask } from '../async/next-task.ts';
import type { Collection, CollectionOptions, FullCollection } from '../collection/api.ts';
import { newId } from '../collection/editing/new-id.ts';
import type { CollectionStore } from '../collection/surroundings.ts';
import {
  type CollectionName,
  type CollectionUser,
  type EditCall,
  type FullCollectionValues,
  notOpen,
  SharedCollection,
} from './shared-collection.ts';

/** The methods of a collection that a component has. It may call them before the collection has opened, and ignore their promises. */
export type CollectionMethods<T, Input = T> = Pick<
  Collection<T, Input>,
  'set' | 'patch' | 'unset' | 'increment' | 'delete' | 'newId' | 'conflicts'
>;

/** These methods, and those that a `FullCollection` adds. */
export type FullCollectionMethods<T, Input = T> = CollectionMethods<T, Input> &
  Pick<FullCollection<T, Input>, 'seed' | 'add' | 'remove' | 'undo' | 'redo'>;

type Fields = Record<string, unknown>;

export class CollectionUse implements CollectionUser {
  options: CollectionOptions<unknown>;
  changed = (): void => undefined;
  readonly #store: CollectionStore | undefined;
  readonly #prefix: string;
  /** A schema that is written within a component is new at each render. So the options of the first render name the collection. */
  readonly #name: CollectionName | undefined;
  #isFollowed = false;
  /** The use without a store that this one replaces. */
  #before: CollectionUse | undefined;
  /** The use that has replaced this one, once the store has opened. */
  #after: CollectionUse | undefined;
  /** The edits that wait for the store. */
  readonly #early: { readonly start: () => void; readonly reject: (error: unknown) => void }[] = [];
  #withoutStore: FullCollectionValues<unknown> = notOpen;

  constructor(store: CollectionStore | undefined, prefix: string, options: CollectionOptions<unknown>) {
    this.#store = store;
    this.#prefix = prefix;
    this.#name = store && { store, prefix, options };
    this.options = options;
  }

  /** This use, if it is of the same store and prefix; else another one. */
  next(store: CollectionStore | undefined, prefix: string, options: CollectionOptions<unknown>): CollectionUse {
    const isSamePrefix = prefix === this.#prefix;
    if (store === this.#store && isSamePrefix) return this;
    const next = new CollectionUse(store, prefix, options);
    if (this.#store === undefined && isSamePrefix) next.#before = this;
    return next;
  }

  /** The same object until there is news. */
  readonly now = (): FullCollectionValues<unknown> => this.#find()?.values ?? this.#withoutStore;

  /** Calls `changed` when there is news. Returns a function that ends the use. */
  readonly follow = (changed: () => void): (() => void) => {
    this.changed = changed;
    this.#isFollowed = true;
    const remove = this.#name && SharedCollection.of(this.#name).add(this);
    this.#takeOver();
    return () => {
      this.#isFollowed = false;
      remove?.();
      // StrictMode follows again at once, and a use with a store takes over at once.
      if (this.#early.length > 0) void nextTask().then(() => this.#isFollowed || this.#giveUp());
    };
  };

  readonly methods: FullCollectionMethods<unknown, Fields> = {
    set: (id, item) => {
      const seesItems = this.#opened() !== undefined;
      return this.#edit((collection) => (seesItems ? collection.set(id, item) : collection.setUnseen(id, item)));
    },
    seed: (id, item) => this.#edit((collection) => collection.seed(id, item)),
    patch: (id, fields) => this.#edit((collection) => collection.patch(id, fields)),
    unset: (id, field) => this.#edit((collection) => collection.unset(id, field)),
    increment: (id, field, by) => this.#edit((collection) => collection.increment(id, field, by)),
    delete: (id) => this.#edit((collection) => collection.delete(id)),
    add: (id, field, value) => this.#edit((collection) => collection.add(id, field, value)),
    remove: (id, field, value) => this.#edit((collection) => collection.remove(id, field, value)),
    undo: () => this.#edit((collection) => collection.undo()),
    redo: () => this.#edit((collection) => collection.redo()),
    conflicts: (id) => this.#opened()?.conflicts(id) ?? {},
    newId: () => this.#opened()?.newId() ?? newId(),
  };

  #opened(): SharedCollection['collection'] {
    return (this.#after ?? this).#find()?.collection;
  }

  #find(): SharedCollection | undefined {
    return this.#name && SharedCollection.find(this.#name);
  }

  #edit<Result>(call: EditCall<Result>): Promise<Result> {
    // A function of an earlier render may be called late.
    if (this.#after !== undefined) return this.#after.#edit(call);
    if (this.#name === undefined) return this.#waitForStore(call);
    this.#takeOver();
    return SharedCollection.of(this.#name).edit(call);
  }

  #waitForStore<Result>(call: EditCall<Result>): Promise<Result> {
    let isStarted = false;
    const receipt = new Promise<Result>((resolve, reject) => {
      const start = (): void => {
        isStarted = true;
        resolve(this.#edit(call));
      };
      this.#early.push({ start, reject });
    });
    // The collection reports the edits that have reached it.
    receipt.catch((error: unknown) => isStarted || console.warn('Tabring:', error));
    this.#withoutStore = { ...notOpen, pending: this.#early.length };
    this.changed();
    if (!this.#isFollowed) void nextTask().then(() => this.#isFollowed || this.#giveUp());
    return receipt;
  }

  #takeOver(): void {
    const before = this.#before;
    if (before === undefined) return;
    this.#before = undefined;
    before.#after = this;
    for (const { start } of before.#early.splice(0)) start();
  }

  #giveUp(): void {
    const error = new ClosedError(
      'nothing was written: the component had gone, or had another prefix, before its store was open; edit once the store is ready',
    );
    for (const { reject } of this.#early.splice(0)) reject(error);
    this.#withoutStore = notOpen;
  }
}
