/**
 * One store for all components of a page that ask for the same one. The invariant: it is open while
 * a component uses it, and until the end of the task in which the last one has gone. So a component
 * that is mounted again at once, as by React's StrictMode and by hot reload, finds it as it was.
 */
import type { Store, StoreOptions, WaitsFor } from '../api/api.ts';
import { tell } from '../async/call-listener.ts';
import { nextTask } from '../async/next-task.ts';
import { onAbort } from '../async/on-abort.ts';
import { openStore } from '../store/open-store.ts';

/** The options of `openStore`, without `signal`: the store closes when no component uses it any more. */
export type SharedStoreOptions<T> = Omit<StoreOptions<T>, 'signal'>;

/** The state of a component's store. `retry` opens the store again if its state is 'failed'. */
export type Opening<T> = { readonly retry: () => void } & (
  | { readonly state: 'opening'; readonly store: undefined; readonly error: undefined; readonly waitsFor: WaitsFor }
  | { readonly state: 'ready'; readonly store: Store<T>; readonly error: undefined }
  | { readonly state: 'failed'; readonly store: undefined; readonly error: unknown }
);

/** Also the state that a server renders, which opens nothing. */
export const notYet = {
  state: 'opening',
  store: undefined,
  error: undefined,
  waitsFor: 'storage',
  retry: () => undefined,
} as const;

/**
 * The name by which a store is shared. It has the text of the codec: one
 * that is written within a component is another object at each render.
 */
function nameOf({ room, app = '', signaling = '/', secret, codec }: SharedStoreOptions<unknown>): string {
  return JSON.stringify([app, serverOf(signaling), room, secret, String(codec?.encode), String(codec?.decode)]);
}

/** If the address is wrong, `openStore` says so. */
function serverOf(signaling: string | URL): string {
  try {
    const { host, pathname } = new URL(signaling, globalThis.location?.href);
    return host + pathname;
  } catch {
    return String(signaling);
  }
}

/** All stores that are open, or about to be. */
const shared = new Set<SharedStore>();

class SharedStore {
  /** The names by which it is asked for: a replaced secret adds one. */
  readonly names: Set<string>;
  readonly users = new Set<StoreUse<unknown>>();
  opening: Opening<unknown>;
  options: SharedStoreOptions<unknown>;
  #end = new AbortController();

  constructor(name: string, options: SharedStoreOptions<unknown>) {
    this.names = new Set([name]);
    this.options = options;
    this.opening = { ...notYet, retry: this.#retry };
    shared.add(this);
    void this.#open();
  }

  close(): void {
    shared.delete(this);
    this.#end.abort();
  }

  async #open(): Promise<void> {
    const { signal } = this.#end;
    const retry = this.#retry;
    const onWaiting = (waitsFor: WaitsFor): void => {
      for (const { options } of this.users) tell(options.onWaiting, waitsFor);
      this.#set({ ...notYet, retry, waitsFor });
    };
    const onSecret = (secret: string): void => {
      this.options = { ...this.options, secret };
      this.names.add(nameOf(this.options));
      for (const { options } of this.users) tell(options.onSecret, secret);
    };
    try {
      const store = await openStore({ ...this.options, signal, onWaiting, onSecret });
      this.#set({ state: 'ready', store, error: undefined, retry });
      onAbort([store.closed], (error) => this.#set({ state: 'failed', store: undefined, error, retry }));
    } catch (error) {
      this.#set({ state: 'failed', store: undefined, error, retry });
    }
  }

  readonly #retry = (): void => {
    if (this.opening.state !== 'failed') return;
    this.#set({ ...notYet, retry: this.#retry });
    void this.#open();
  };

  #set(opening: Opening<unknown>): void {
    if (this.#end.signal.aborted) return;
    this.opening = opening;
    for (const { changed } of this.users) changed();
  }
}

/** One component's use of a store. */
export class StoreUse<T> {
  /** The present options, whose callbacks are called. All others are as they were when the store was opened. */
  options: SharedStoreOptions<T>;
  changed = (): void => undefined;
  readonly #name: string;
  readonly #ports: StoreOptions<T>['ports'];

  constructor(options: SharedStoreOptions<T>) {
    this.options = options;
    this.#name = nameOf(options);
    this.#ports = options.ports;
  }

  /** This use, if these options ask for the same store; else another one. */
  next(options: SharedStoreOptions<T>): StoreUse<T> {
    return nameOf(options) === this.#name ? this : new StoreUse(options);
  }

  /** Calls `changed` when there is news. Returns a function that ends the use. */
  readonly follow = (changed: () => void): (() => void) => {
    const store = this.#find() ?? new SharedStore(this.#name, this.options);
    this.changed = changed;
    store.users.add(this);
    const { secret } = store.options;
    // The secret was replaced before this component came.
    if (secret !== undefined && secret !== this.options.secret) tell(this.options.onSecret, secret);
    return () => {
      store.users.delete(this);
      void nextTask().then(() => store.users.size === 0 && store.close());
    };
  };

  /** The same object until there is news. */
  readonly now = (): Opening<T> =>
    // A store of this name has a codec of the same text.
    (this.#find()?.opening ?? notYet) as Opening<T>;

  #find(): SharedStore | undefined {
    return [...shared].find(({ names, options }) => names.has(this.#name) && options.ports === this.#ports);
  }
}
