/**
 * Controllers for Lit components: a store, and its collections, presence and keys.
 *
 * @module
 */
import type { StandardSchemaV1 } from '@standard-schema/spec';
import type { ReactiveController, ReactiveControllerHost } from 'lit';
import type { Store } from '../api/api.ts';
import type { CollectionOptions } from '../collection/api.ts';
import type { PresenceOptions } from '../presence/open-presence.ts';
import { openingsOfControllers, SourceReader } from '../store/extensions/source-reader.ts';
import { type StoreSource, storeOf } from '../store/extensions/store-source.ts';
import type { SyncState } from '../store/sync/api.ts';
import { type CollectionMethods, CollectionUse } from './collection-use.ts';
import { nobody, PresenceUse, type PresenceValues } from './presence-use.ts';
import { type CollectionValues, notOpen } from './shared-collection.ts';
import { notYet, type Opening, type SharedStoreOptions } from './shared-store.ts';
import { StoreUse } from './store-use.ts';
import { checking, type SyncUse, syncUseOf } from './sync-use.ts';
import { type KeyValues, WatchedKey } from './watched-key.ts';

export type { CollectionMethods, CollectionValues, KeyValues, Opening, PresenceValues, SharedStoreOptions, SyncState };

/**
 * The base of all controllers. While the host is connected, it subscribes to an object and updates the host when that object changes. At each
 * update of the host, `next` says which object to subscribe to.
 */
class Following<F extends { follow(changed: () => void): () => void }> implements ReactiveController {
  protected followed: F | undefined;
  readonly #host: ReactiveControllerHost;
  readonly #reader: SourceReader;
  readonly #next: () => F;
  #isConnected = false;
  #stop = (): void => undefined;

  constructor(host: ReactiveControllerHost, next: (followed: F | undefined, reader: SourceReader) => F) {
    this.#host = host;
    this.#reader = new SourceReader(host);
    this.#next = () => next(this.followed, this.#reader);
    host.addController(this);
  }

  hostConnected(): void {
    this.#isConnected = true;
    this.#reader.connect();
    this.#follow();
    // Lit does not render an element again when it is reconnected, and the element may have missed changes.
    this.#host.requestUpdate();
  }

  hostUpdate(): void {
    this.refresh();
  }

  /** Switches to the object that `next` returns now, and returns that object. */
  protected refresh(): F {
    const next = this.#next();
    if (next === this.followed) return next;
    this.#stop();
    this.followed = next;
    this.#follow();
    return next;
  }

  /** A controller that is declared after this one may have changed what this one should follow. */
  hostUpdated(): void {
    if (this.#next() !== this.followed) this.#host.requestUpdate();
  }

  hostDisconnected(): void {
    this.#isConnected = false;
    this.#reader.disconnect();
    this.#stop();
  }

  #follow(): void {
    if (this.#isConnected && this.followed) this.#stop = this.followed.follow(() => this.#host.requestUpdate());
  }
}

/**
 * Opens the store of a room while its host is connected. Components with the same `room`, `app`, `signaling` and `secret` share one store, and
 * each uses it with its own codec. The first component sets the store's other options. The store closes after the last component has disconnected
 * and all calls have ended. `options` is called at each update of the host, so a component can change its room.
 *
 * Pass the controller to the other controllers, also those of other elements. It opens nothing and stays 'opening' while `options` returns
 * undefined, or a property `secret` that is undefined.
 */
export class StoreController<T = Uint8Array> extends Following<StoreUse<T>> {
  readonly #readers = new Set<SourceReader>();
  /** The opening at the host's last update. */
  #shown: Opening<T> | undefined;

  constructor(host: ReactiveControllerHost, options: () => SharedStoreOptions<T> | undefined) {
    super(host, (use) => {
      const now = options();
      const next = use?.next(now) ?? new StoreUse(now);
      next.commit(now);
      return next;
    });
    // An edit may be made before the host's first update, and must already know its room.
    const now = () => this.followed?.now() ?? new StoreUse(options()).unopened;
    openingsOfControllers.set(this, { host, readers: this.#readers, now });
  }

  override hostUpdate(): void {
    super.hostUpdate();
    if (this.opening === this.#shown) return;
    this.#shown = this.opening;
    for (const reader of [...this.#readers]) reader.host.requestUpdate();
  }

  /** `state`, `store`, `error` and `retry` as one object, which TypeScript can narrow by its state. */
  get opening(): Opening<T> {
    return this.followed?.now() ?? notYet;
  }

  /** 'opening', 'ready' or 'failed'. */
  get state(): Opening<T>['state'] {
    return this.opening.state;
  }

  /** The store, once its state is 'ready'. */
  get store(): Store<T> | undefined {
    return this.opening.store;
  }

  /** Why the store could not be opened, or has ended. */
  get error(): unknown {
    return this.opening.error;
  }

  /** Opens the store again if its state is 'failed'. */
  retry(): void {
    this.opening.retry();
  }
}

/**
 * Follows a key while its host is connected. `what` is called at each update of the host, and returns a `StoreController` or a
 * store, and the key. `merge`, such as `union.union`, gets an empty list while the key loads, and for a key without a value.
 */
export class KeyController<T, V = undefined> extends Following<WatchedKey<T>> implements KeyValues<T> {
  readonly #merge: (siblings: T[]) => V;

  constructor(
    host: ReactiveControllerHost,
    what: () => readonly [source: StoreSource<Store<T>>, key: string],
    merge: (siblings: T[]) => V = () => undefined as V,
  ) {
    super(host, (watched, reader) => {
      const [given, key] = what();
      const source = reader.read(given);
      return watched?.next(source, key) ?? new WatchedKey(source, key);
    });
    this.#merge = merge;
  }

  /** 'loading', 'ready' or 'failed'. */
  get state(): KeyValues<T>['state'] {
    return this.#watched.now().state;
  }

  /** All versions that no other version has replaced. */
  get values(): T[] {
    return this.#watched.now().values;
  }

  /** All versions, merged into one by `merge`. */
  get value(): V {
    return this.#watched.merged(this.#merge);
  }

  /** In the state 'ready': 'under' if the key's owners were out of reach, so that empty `values` do not mean that it has no value. */
  get quorum(): KeyValues<T>['quorum'] {
    return this.#watched.now().quorum;
  }

  /** Why the key could not be read. */
  get error(): unknown {
    return this.#watched.now().error;
  }

  /** Why the last edit of the key has failed and was taken back. The next edit clears it. */
  get editError(): unknown {
    return this.#watched.now().editError;
  }

  /** Updates the key, as `Store.update` does. The result shows at once, and edits in quick succession share a put. */
  readonly update: WatchedKey<T>['update'] = (change, options) => this.#edited.update(change, options);

  /** Deletes the key, as `Store.delete` does. */
  readonly delete: WatchedKey<T>['delete'] = (options) => this.#edited.delete(options);

  /** An edit may come before the first update. */
  get #edited(): WatchedKey<T> {
    return this.followed ?? this.refresh();
  }

  get #watched(): WatchedKey<T> {
    return this.followed ?? new WatchedKey(undefined, '');
  }
}

/**
 * Follows the items under a prefix while its host is connected, as `openCollection` does. `what` is called at each update of the host, and
 * returns a `StoreController` or a store, and the prefix. The edits for a `StoreController` wait until its store is open, and those for an
 * undefined store fail.
 */
export class CollectionController<T = Record<string, unknown>, Input = T>
  extends Following<CollectionUse>
  implements CollectionValues<T>
{
  constructor(
    host: ReactiveControllerHost,
    what: () => readonly [source: StoreSource<Store<unknown>>, prefix: string],
    options: CollectionOptions<T> & { schema?: StandardSchemaV1<Input, T> | undefined } = {},
  ) {
    super(host, (use, reader) => {
      const [given, prefix] = what();
      const source = reader.read(given);
      return use?.next(source, prefix, options) ?? new CollectionUse(source, prefix, options);
    });
  }

  /** The valid items with this tab's edits, in the order of their ids. */
  get items(): ReadonlyMap<string, T> {
    return this.#now.items;
  }

  /** 'loading', 'live' if the list is complete, or 'offline'. */
  get status(): CollectionValues<T>['status'] {
    return this.#now.status;
  }

  /** False until this device has loaded the list once. */
  get hasCopy(): boolean {
    return this.#now.hasCopy;
  }

  /** The number of this tab's edits that have no receipt yet. */
  get pending(): number {
    return this.#now.pending;
  }

  /** The ids with a write or delete of this device that is not synced yet. */
  get unsynced(): ReadonlySet<string> {
    return this.#now.unsynced;
  }

  /** As `Collection.invalid`. */
  get invalid(): CollectionValues<T>['invalid'] {
    return this.#now.invalid;
  }

  /** Why the last edit has failed and was taken back, until the next edit. Or why the collection cannot be opened or followed. */
  get error(): unknown {
    return this.#now.error;
  }

  /** The ids of the items with conflicts. */
  get conflicted(): readonly string[] {
    return this.#now.conflicted;
  }

  /** The number of invalid items that `items` leaves out. */
  get leftOut(): number {
    return this.#now.leftOut;
  }

  /** Whether a newer page has declared this one outdated. */
  get outdated(): boolean {
    return this.#now.outdated;
  }

  /** Whether `undo` has a step to take back. */
  get canUndo(): boolean {
    return this.#now.canUndo;
  }

  /** Whether `redo` has a step to make again. */
  get canRedo(): boolean {
    return this.#now.canRedo;
  }

  /** As `Collection.set`. */
  readonly set: CollectionMethods<T, Input>['set'] = (...args) => this.#methods.set(...args);

  /** As `Collection.patch`. */
  readonly patch: CollectionMethods<T, Input>['patch'] = (...args) => this.#methods.patch(...args);

  /** As `Collection.unset`. */
  readonly unset: CollectionMethods<T, Input>['unset'] = (...args) => this.#methods.unset(...args);

  /** As `Collection.increment`. */
  readonly increment: CollectionMethods<T, Input>['increment'] = (...args) => this.#methods.increment(...args);

  /** As `Collection.delete`. */
  readonly delete: CollectionMethods<T, Input>['delete'] = (id) => this.#methods.delete(id);

  /** As `Collection.seed`. */
  readonly seed: CollectionMethods<T, Input>['seed'] = (id, item) => this.#methods.seed(id, item);

  /** As `Collection.add`. */
  readonly add: CollectionMethods<T, Input>['add'] = (...args) => this.#methods.add(...args);

  /** As `Collection.remove`. */
  readonly remove: CollectionMethods<T, Input>['remove'] = (...args) => this.#methods.remove(...args);

  /** As `Collection.beginStep`. */
  readonly beginStep: CollectionMethods<T, Input>['beginStep'] = () => this.#methods.beginStep();

  /** As `Collection.undo`. */
  readonly undo: CollectionMethods<T, Input>['undo'] = () => this.#methods.undo();

  /** As `Collection.redo`. */
  readonly redo: CollectionMethods<T, Input>['redo'] = () => this.#methods.redo();

  /** As `Collection.newId`. */
  readonly newId = (): string => this.#methods.newId();

  /** As `Collection.conflicts`. */
  readonly conflicts: CollectionMethods<T, Input>['conflicts'] = (id) => this.#methods.conflicts(id);

  /** The cast relies on the schema to check the types, or on the caller if there is no schema. */
  get #now(): CollectionValues<T> {
    return (this.followed?.now() ?? notOpen) as CollectionValues<T>;
  }

  get #methods(): CollectionMethods<T, Input> {
    // An edit may come before the first update, or between a change of a property and the update.
    return this.refresh().methods as unknown as CollectionMethods<T, Input>;
  }
}

/**
 * Shows who is here while its host is connected. `what` is called at each update of the host. It returns a `StoreController` or a
 * store, and the state that other tabs see. For a state that changes with each event, such as a cursor, leave it out and call `set`.
 */
export class PresenceController<T extends object = Record<string, unknown>>
  extends Following<PresenceUse<T>>
  implements PresenceValues<T>
{
  /** The state that was set before the first update. */
  #early: T | undefined;

  constructor(
    host: ReactiveControllerHost,
    what: () => readonly [source: StoreSource<Store<unknown>>, state?: T | undefined],
    options: PresenceOptions<T> = {},
  ) {
    super(host, (use, reader) => {
      const [given, state] = what();
      const source = reader.read(given);
      const next = use?.next(source, options) ?? new PresenceUse(source, options);
      if (use === undefined) next.set(this.#early);
      next.commit(state, options);
      return next;
    });
  }

  /** The state of each tab within reach, also of this tab, by node id. Empty while the store opens. */
  get states(): PresenceValues<T>['states'] {
    return this.#now.states;
  }

  /** The id of this tab in `states`; undefined while the store opens. */
  get self(): PresenceValues<T>['self'] {
    return this.#now.self;
  }

  /** Why the last state was refused. The earlier state stays then. */
  get error(): unknown {
    return this.#now.error;
  }

  /** Replaces the state of this tab; undefined takes it back. */
  readonly set = (state: T | undefined): void => {
    if (this.followed) this.followed.set(state);
    else this.#early = state;
  };

  get #now(): PresenceValues<T> {
    return this.followed?.now() ?? nobody;
  }
}

/** Follows the sync state while its host is connected. `source` is called at each update of the host, and returns a `StoreController` or a store. */
export class SyncController extends Following<SyncUse> {
  constructor(host: ReactiveControllerHost, source: () => StoreSource<Store<unknown>>) {
    super(host, (_, reader) => syncUseOf(storeOf(reader.read(source()))));
  }

  /** The snapshot of `openSync`. While the store opens, `saved` is 'checking'. */
  get state(): SyncState {
    return this.followed?.now() ?? checking;
  }
}
