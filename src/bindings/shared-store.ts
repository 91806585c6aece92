/**
 * Each open store is a node with its own database and links, so all components of a page that ask for the same room share one store. This file
 * opens that store, tells the components its state, and passes its callbacks on to their latest options.
 *
 * The invariant: the store is open while a component uses it or a call is pending, and until the end of that task. So a component that
 * is mounted again at once, as by React's StrictMode or a hot reload, finds the store still open.
 */
import type { Store, StoreOptions, WaitsFor } from '../api/api.ts';
import { raw } from '../api/codec.ts';
import { callListener } from '../async/call-listener.ts';
import { nextTask } from '../async/next-task.ts';
import { onAbort } from '../async/on-abort.ts';
import { refuseLoggedOut } from '../room/invitations/logged-out.ts';
import { forElementsOf } from '../store/internals.ts';
import { openStore } from '../store/open-store.ts';
import { serverOfPage } from '../store/server-of-page.ts';
import { isCodec } from '../store/settings.ts';
import type { CodecSlot } from './codec-slot.ts';
import { EarlyEdits } from './early-edits.ts';
import { type EarlyEdit, naming } from './named-room.ts';
import { PendingCalls } from './pending-calls.ts';
import { Registry } from './registry.ts';
import { handleOf } from './store-handle.ts';

/** The options of `openStore`, without `signal`: the store closes when no component uses it any more. */
export type SharedStoreOptions<T> = Omit<StoreOptions<T>, 'signal'>;

type Options = SharedStoreOptions<unknown>;

/**
 * The state of a component's store. `retry` opens the store again if its state is 'failed'. Pass the whole object to other hooks and
 * controllers: it names its room before the store is open.
 */
export type Opening<T> = { readonly retry: () => void } & (
  | { readonly state: 'opening'; readonly store: undefined; readonly error: undefined; readonly waitsFor: WaitsFor }
  | { readonly state: 'ready'; readonly store: Store<T>; readonly error: undefined }
  | { readonly state: 'failed'; readonly store: undefined; readonly error: unknown }
);

/** An opening without its `retry`, which depends on the component's codec. */
type State<Each = Opening<unknown>> = Each extends unknown ? Omit<Each, 'retry'> : never;

/** The state before anything is opened. It names no room. */
export const notYet = {
  state: 'opening',
  store: undefined,
  error: undefined,
  waitsFor: 'storage',
  retry: () => undefined,
} as const;

/** A component that uses the store. */
export interface StoreUser {
  /** The options of the component's latest render. The store calls their functions. */
  readonly options: Options;
  changed(): void;
}

/** A wrong codec gets a store of its own, whose opening fails and says why. */
const hasWrongCodec = ({ codec }: Options): boolean => codec !== undefined && !isCodec(codec);

/** Components whose options have the same name, and the same ports, share a store. */
export function nameOf(options: Options): string {
  const { room, app = '', signaling = serverOfPage(), secret } = options;
  return JSON.stringify([app, serverOf(signaling), room, secret, hasWrongCodec(options)]);
}

/** The server's part of a store's name. It accepts an invalid URL, which `openStore` then reports. */
function serverOf(signaling: NonNullable<Options['signaling']>): string | boolean {
  // An inline function is new at each render, so all functions count as the same server.
  if (typeof signaling === 'function') return true;
  if (signaling === false) return false;
  try {
    const { host, pathname } = new URL(signaling, globalThis.document?.baseURI ?? globalThis.location?.href);
    return host + pathname;
  } catch {
    return String(signaling);
  }
}

/** Ignores the enclosing object and the function `random`, which may be written inline and so be new at each render. */
const areSamePorts = (one: Options['ports'], other: Options['ports']): boolean =>
  one?.transport === other?.transport && one?.storage === other?.storage && one?.clock === other?.clock;

/** All stores that are open, or about to be. */
const shared = new Registry<SharedStore>({ lingers: true });

export class SharedStore {
  /** The names under which components find this store. Replacing the room's secret adds a name. */
  readonly names: Set<string>;
  /** An edit may make the store before its component has mounted. Only a component opens it. */
  hasBegun = false;
  readonly #users = new Set<StoreUser>();
  readonly #calls = new PendingCalls(() => shared.hold(this));
  readonly #early = new EarlyEdits(() => shared.hold(this));
  readonly #end = new AbortController();
  #options: Options;
  #opening: State = notYet;
  /** The state for each codec, each with its own handle of the store. */
  #openingBySlot = new WeakMap<CodecSlot, Opening<unknown>>();
  /** The `retry` of each codec, which also names the room for its early edits (named-room.ts). */
  readonly #retryBySlot = new WeakMap<CodecSlot, () => void>();

  static find(name: string, ports: Options['ports']): SharedStore | undefined {
    return shared.find(
      (store) => store.names.has(name) && (!store.hasBegun || areSamePorts(store.#options.ports, ports)),
    );
  }

  constructor(options: Options) {
    this.names = new Set([nameOf(options)]);
    this.#options = options;
    shared.add(this);
  }

  /** Returns the same object until the state changes. */
  openingFor(slot: CodecSlot): Opening<unknown> {
    const known = this.#openingBySlot.get(slot);
    if (known !== undefined) return known;
    const now = { ...this.#opening, retry: this.#retryFor(slot) };
    const opening = now.state === 'ready' ? { ...now, store: handleOf(now.store, slot, this.#calls) } : now;
    this.#openingBySlot.set(slot, opening);
    return opening;
  }

  #retryFor(slot: CodecSlot): () => void {
    const room = { names: this.names, take: (edit: EarlyEdit) => this.take(edit, slot) };
    const retry = this.#retryBySlot.get(slot) ?? naming(room, () => this.#retry());
    this.#retryBySlot.set(slot, retry);
    return retry;
  }

  /** Starts the edit as soon as the store is open. Until then the store goes on opening, also without a component. */
  take(edit: EarlyEdit, slot: CodecSlot): void {
    this.#early.add(edit, () => this.openingFor(slot).store);
    this.#settleEarly();
  }

  /** Starts the waiting edits if the store is open, and refuses those for which it will not open. */
  #settleEarly(): void {
    const { state, error } = this.#opening;
    if (this.#end.signal.aborted) return this.#early.refuse(() => true);
    if (state === 'ready') return this.#early.start();
    if (state === 'failed') this.#early.refuse((edit) => !edit.awaitsRetry, error);
    if (this.#early.isEmpty || this.#users.size > 0) return;
    // A component may still mount in this task, as under StrictMode.
    void nextTask().then(() => {
      const isAbandoned = this.#users.size === 0 && (!this.hasBegun || this.#opening.state === 'failed');
      if (isAbandoned) this.#early.refuse(() => true, this.#opening.error);
    });
  }

  /** Returns a function that removes the user. The first user's options open the store. */
  add(user: StoreUser): () => void {
    const release = shared.hold(this);
    if (!this.hasBegun) {
      this.hasBegun = true;
      this.#options = user.options;
      void this.#open();
    }
    this.#users.add(user);
    const { secret } = this.#options;
    // Tells the component if the room's secret was replaced before it mounted.
    if (secret !== undefined && secret !== user.options.secret) callListener(user.options.onSecret, secret);
    return () => {
      this.#users.delete(user);
      release();
      this.#settleEarly();
    };
  }

  close(): void {
    this.#end.abort();
  }

  async #open(): Promise<void> {
    try {
      // The store gets another `onSecret`, so `openStore` cannot tell.
      refuseLoggedOut(this.#options);
      const store = await openStore(this.#storeOptions());
      forElementsOf(store).openedWith = this.#options;
      this.#set({ state: 'ready', store, error: undefined });
      onAbort([store.closed], (error) => this.#set({ state: 'failed', store: undefined, error }));
    } catch (error) {
      this.#set({ state: 'failed', store: undefined, error });
    }
  }

  /** The options of the first component, with functions that reach the present components. */
  #storeOptions(): StoreOptions<unknown> {
    const options: StoreOptions<unknown> = {
      ...this.#options,
      signal: this.#end.signal,
      onWaiting: (waitsFor) => {
        for (const user of this.#users) callListener(user.options.onWaiting, waitsFor);
        this.#set({ ...notYet, waitsFor });
      },
      onSecret: (secret) => {
        this.#options = { ...this.#options, secret };
        this.names.add(nameOf(this.#options));
        for (const user of this.#users) callListener(user.options.onSecret, secret);
      },
    };
    if (!hasWrongCodec(options)) options.codec = raw;
    const { iceServers, keep, signaling } = options;
    if (typeof iceServers === 'function') options.iceServers = this.#latest('iceServers', iceServers);
    if (typeof keep === 'function') options.keep = this.#latest('keep', keep);
    if (typeof signaling === 'function') options.signaling = this.#latest('signaling', signaling);
    return options;
  }

  /** Calls the function in a component's latest options, since that of an earlier render may hold credentials that have expired. */
  #latest<R>(name: 'iceServers' | 'keep' | 'signaling', first: () => R): () => R {
    return () => {
      const given: unknown[] = [...this.#users].map((user) => user.options[name]);
      return (given.find((option): option is () => R => typeof option === 'function') ?? first)();
    };
  }

  #retry(): void {
    if (this.#opening.state !== 'failed') return;
    this.#set(notYet);
    void this.#open();
  }

  #set(opening: State): void {
    if (this.#end.signal.aborted) return;
    this.#opening = opening;
    this.#openingBySlot = new WeakMap();
    // The waiting edits begin before a component can make a later one.
    this.#settleEarly();
    for (const user of this.#users) user.changed();
  }
}
