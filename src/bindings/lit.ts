/**
 * Controllers for Lit components: a store, and a key of it.
 *
 * @module
 */
import type { ReactiveController, ReactiveControllerHost } from 'lit';
import type { Store } from '../api/api.ts';
import { notYet, type Opening, type SharedStoreOptions } from './shared-store.ts';
import { StoreUse } from './store-use.ts';
import { type KeyValues, WatchedKey } from './watched-key.ts';

export type { KeyValues, Opening, SharedStoreOptions };

/** Follows an object while its host is connected. Each update of the host names the object. */
class Following<F extends { follow(changed: () => void): () => void }> implements ReactiveController {
  protected followed: F | undefined;
  readonly #host: ReactiveControllerHost;
  readonly #next: (followed: F | undefined) => F;
  #isConnected = false;
  #stop = (): void => undefined;

  constructor(host: ReactiveControllerHost, next: (followed: F | undefined) => F) {
    this.#host = host;
    this.#next = next;
    host.addController(this);
  }

  hostConnected(): void {
    this.#isConnected = true;
    this.#follow();
    // Lit does not render an element again when it comes back, and it may have missed news ([BIND-3]).
    this.#host.requestUpdate();
  }

  hostUpdate(): void {
    const next = this.#next(this.followed);
    if (next === this.followed) return;
    this.#stop();
    this.followed = next;
    this.#follow();
  }

  /** A controller that is declared after this one may have changed what this one should follow. */
  hostUpdated(): void {
    if (this.#next(this.followed) !== this.followed) this.#host.requestUpdate();
  }

  hostDisconnected(): void {
    this.#isConnected = false;
    this.#stop();
  }

  #follow(): void {
    if (this.#isConnected && this.followed) this.#stop = this.followed.follow(() => this.#host.requestUpdate());
  }
}

/**
 * Opens the store of a room while its host is connected. Components with the same `room`, `app`, `signaling` and `secret` share one store,
 * and each uses it with its own codec. The first component sets its other options. It closes after the last component has gone and its
 * calls have ended. `options` is called at each update of the host, so a component can change its room.
 */
export class StoreController<T = Uint8Array> extends Following<StoreUse<T>> {
  constructor(host: ReactiveControllerHost, options: () => SharedStoreOptions<T>) {
    super(host, (use) => {
      const now = options();
      const next = use?.next(now) ?? new StoreUse(now);
      next.commit(now);
      return next;
    });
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
 * Follows a key while its host is connected. `what` is called at each update of the host, and returns the store, or undefined while it
 * opens, and the key. `merge`, such as `union.union`, gets an empty list while the key loads, and for a key without a value.
 */
export class KeyController<T, V = undefined> extends Following<WatchedKey<T>> implements KeyValues<T> {
  readonly #merge: (siblings: T[]) => V;

  constructor(
    host: ReactiveControllerHost,
    what: () => readonly [store: Store<T> | undefined, key: string],
    merge: (siblings: T[]) => V = () => undefined as V,
  ) {
    super(host, (watched) => watched?.next(...what()) ?? new WatchedKey(...what()));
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
  readonly update: WatchedKey<T>['update'] = (change, options) => this.#watched.update(change, options);

  /** Deletes the key, as `Store.delete` does. */
  readonly delete: WatchedKey<T>['delete'] = (options) => this.#watched.delete(options);

  get #watched(): WatchedKey<T> {
    return this.followed ?? new WatchedKey(undefined, '');
  }
}
