/**
 * Components that ask for the same store, prefix and options share one collection, so that the list is loaded once and all of them see each
 * other's edits at once. Edits that are made while the collection opens wait here, in order.
 *
 * The invariant: the collection is open while a component uses it or an edit is pending, and until the end of that task. So React's StrictMode,
 * which mounts a component twice, opens it once.
 */
import { OverloadedError } from '../api/errors.ts';
import { callListener } from '../async/call-listener.ts';
import { nextTask } from '../async/next-task.ts';
import { onAbort } from '../async/on-abort.ts';
import type { CollectionOptions, CollectionSnapshot } from '../collection/api.ts';
import type { LiveCollection } from '../collection/collection.ts';
import type { InvalidItemError } from '../collection/errors.ts';
import { consoleReport } from '../collection/list/console-report.ts';
import { openLiveCollection } from '../collection/open-collection.ts';
import { areNested } from '../collection/overlaps.ts';
import type { CollectionStore } from '../collection/surroundings.ts';
import { attachmentsOf } from '../store/internals.ts';
import { Registry } from './registry.ts';
import { partsOf } from './store-handle.ts';

/** The state of a collection in a component. */
export interface CollectionValues<T> extends CollectionSnapshot<T> {
  /** The invalid items, each with the reason. `items` has their latest valid versions, or leaves them out. */
  readonly invalid: ReadonlyMap<string, InvalidItemError>;
  /** Why the last edit has failed and was taken back, until the next edit. Or why the collection cannot be opened or followed. */
  readonly error: unknown;
}

/** The state before the collection is open. Server-side rendering shows it too. */
export const notOpen: CollectionValues<never> = {
  items: new Map<string, never>(),
  status: 'loading',
  hasCopy: false,
  pending: 0,
  unsynced: new Set<string>(),
  conflicted: [],
  leftOut: 0,
  outdated: false,
  canUndo: false,
  canRedo: false,
  invalid: new Map<string, never>(),
  error: undefined,
};

export type EditCall<Result> = (collection: LiveCollection<unknown>) => Promise<Result>;

/** Components that differ in one of these options have collections of their own. */
const namingOptions = ['schema', 'migrate', 'version', 'minVersion', 'allowOverlap'] as const;

/** Identifies the collection that a component asks for. */
export interface CollectionName {
  readonly store: CollectionStore;
  readonly prefix: string;
  readonly options: CollectionOptions<unknown>;
}

/** A component that uses the collection. */
export interface CollectionUser {
  /** The options of the component's latest render. */
  readonly options: CollectionOptions<unknown>;
  changed(): void;
}

const shared = /* @__PURE__ */ new Registry<SharedCollection>({ lingers: true });

/** For each collection that others may have kept from opening, the function that tries again. */
const retries = /* @__PURE__ */ new Set<() => void>();

export class SharedCollection {
  /** The same object until the state changes. */
  values: CollectionValues<unknown> = notOpen;
  collection: LiveCollection<unknown> | undefined;
  readonly #name: CollectionName;
  readonly #users = new Set<CollectionUser>();
  readonly #log: (error: unknown) => void;
  #opened: Promise<void>;
  #isOpening = false;
  #isClosed = false;
  #cancelRetry = (): void => undefined;
  /** The edits that wait for the opening, in their order. */
  readonly #early: (() => void)[] = [];
  #editError: unknown;
  /** Why the opening or the watch has failed, or why the page may not edit. */
  #failure: unknown;

  /** Compares stores by their `closed` signal: components may have different handles of one store (store-handle.ts), which share that signal. */
  static find({ store, prefix, options }: CollectionName): SharedCollection | undefined {
    const isAsked = (name: CollectionName): boolean =>
      name.store.closed === store.closed &&
      name.prefix === prefix &&
      namingOptions.every((option) => name.options[option] === options[option]);
    return shared.find((each) => isAsked(each.#name));
  }

  static of(name: CollectionName): SharedCollection {
    return SharedCollection.find(name) ?? new SharedCollection(name);
  }

  private constructor(name: CollectionName) {
    this.#name = name;
    this.#log = consoleReport(name.prefix);
    shared.add(this);
    this.#opened = this.#open();
  }

  /** Returns a function that removes the user. */
  add(user: CollectionUser): () => void {
    const release = shared.hold(this);
    this.#users.add(user);
    return () => {
      this.#users.delete(user);
      release();
      // The collection may stay open for its edits, but no longer refuses an overlap.
      if (this.#users.size === 0) for (const retry of [...retries]) retry();
    };
  }

  /** A failure is shown in `error`, so the caller may ignore the promise. */
  edit<Result>(call: EditCall<Result>): Promise<Result> {
    const release = shared.hold(this);
    this.#editError = undefined;
    const started = this.collection ? call(this.collection) : this.#whenOpen(call);
    // A shared store stays open until the edit has ended.
    const receipt = partsOf(this.#name.store)?.calls.promise(started) ?? started;
    receipt.then(release, (error: unknown) => {
      this.#editError = error;
      this.#show();
      release();
    });
    return receipt;
  }

  #whenOpen<Result>(call: EditCall<Result>): Promise<Result> {
    if (!this.#isOpening) return Promise.reject(this.#failure);
    const { saving } = attachmentsOf(this.#name.store).unsynced();
    return saving.during(
      () =>
        new Promise((resolve, reject) => {
          this.#early.push(() => (this.collection ? resolve(call(this.collection)) : reject(this.#failure)));
          this.#show();
        }),
    );
  }

  async #open(): Promise<void> {
    const { store, prefix, options } = this.#name;
    const onError = (error: unknown, id: string | undefined): void => this.#report(error, id);
    const refusal = this.#failure;
    this.#isOpening = true;
    // By then this render's components are added, and those that it replaces are gone: their prefixes may overlap.
    await Promise.resolve();
    // Lit updates nested elements one after the other, so a child may be about to leave such a prefix.
    if (shared.find((other) => other.#users.size > 0 && areNested(prefix, other.#name.prefix))) await nextTask();
    try {
      this.collection = await openLiveCollection(store, prefix, { ...options, onError }, () => this.#users.size > 0);
      if (this.#failure === refusal) this.#failure = undefined;
    } catch (error) {
      if (String(error) !== String(refusal)) this.#report(error, undefined);
      if (error instanceof TypeError || error instanceof OverloadedError) this.#retryLater();
    }
    this.#isOpening = false;
    for (const start of this.#early.splice(0)) start();
    // The same refusal causes no render, which could cause the next retry.
    if (this.collection === undefined) return;
    this.collection.subscribe(() => this.#show());
    this.#show();
  }

  /** Another list may be in the way only for a moment, as while a router fades out its page. */
  #retryLater(): void {
    if (this.#isClosed) return;
    const retry = (): void => {
      this.#cancelRetry();
      this.#opened = this.#open();
    };
    const ends = Array.from(attachmentsOf(this.#name.store).collections(), ({ ended }) => ended);
    const stop = onAbort(ends, retry);
    retries.add(retry);
    this.#cancelRetry = () => {
      stop();
      retries.delete(retry);
    };
  }

  #report(error: unknown, id: string | undefined): void {
    if (id === undefined) {
      this.#failure = error;
      this.#show();
    }
    const listeners = new Set([...this.#users].flatMap(({ options }) => options.onError ?? []));
    if (listeners.size === 0) this.#log(error);
    for (const listener of listeners) callListener(() => listener(error, id), undefined);
  }

  #show(): void {
    const { collection } = this;
    const status = this.#failure === undefined ? 'loading' : 'offline';
    const snapshot = collection?.snapshot() ?? { ...notOpen, status, pending: this.#early.length };
    const invalid = collection?.invalid() ?? notOpen.invalid;
    this.values = { ...snapshot, invalid, error: this.#editError ?? this.#failure };
    for (const user of this.#users) user.changed();
  }

  async close(): Promise<void> {
    this.#isClosed = true;
    this.#cancelRetry();
    await this.#opened;
    await this.collection?.close();
  }
}
