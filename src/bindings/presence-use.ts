/**
 * Ties a presence state to the lifetime of one component, for `usePresence` and `PresenceController`. A state that is set before the
 * store is open waits here, and is published only in the room that the component's opening has named.
 *
 * The invariant: the presence is open while the component is subscribed, and has the state that the component has set last.
 */
import type { NodeId, Store } from '../api/api.ts';
import { openPresence, type Presence, type PresenceOptions } from '../presence/open-presence.ts';
import { type StoreSource, storeOf } from '../store/extensions/store-source.ts';
import { keepFunctions } from './kept-functions.ts';
import { isSameRoom, type NamedRoom, noStoreError, roomNamedBy } from './named-room.ts';
import { isSame } from './same.ts';

/** Presence in a component. */
export interface PresenceValues<T> {
  /** The state of each tab within reach, also of this tab, by node id. Empty while the store opens. */
  readonly states: ReadonlyMap<NodeId, T>;
  /** The id of this tab in `states`; undefined while the store opens. */
  readonly self: NodeId | undefined;
  /** Why the last state was refused. The earlier state stays then. */
  readonly error: unknown;
}

/** The state before the store is open. Server-side rendering shows it too. */
export const nobody: PresenceValues<never> = { states: new Map<NodeId, never>(), self: undefined, error: undefined };

type AnyStore = Pick<Store<unknown>, 'view' | 'closed'>;

export class PresenceUse<T extends object> {
  readonly #store: AnyStore | undefined;
  /** Undefined if the component passes a store, or `undefined`. */
  readonly #room: NamedRoom | undefined;
  #options: PresenceOptions<T>;
  #presence: Presence<T> | undefined;
  #state: T | undefined;
  /** The state that the component has passed at its last render. */
  #declared: T | undefined;
  /** Why the last `set` has reached no room. It outlasts the store's opening, until the next state. */
  #refusal: unknown;
  #now: PresenceValues<T> = nobody;
  #changed = (): void => undefined;

  constructor(source: StoreSource<AnyStore>, options: PresenceOptions<T>) {
    this.#store = storeOf(source);
    this.#room = roomNamedBy(source);
    this.#options = options;
  }

  /** Returns this object if the store, the presence's name and the awaited room are the same, and otherwise a new one. */
  next(source: StoreSource<AnyStore>, options: PresenceOptions<T>): PresenceUse<T> {
    const store = storeOf(source);
    const hasSameName = options.name === this.#options.name;
    const hasSameRoom = store !== undefined || isSameRoom(this.#room, roomNamedBy(source));
    if (store === this.#store && hasSameName && hasSameRoom) return this;
    const next = new PresenceUse(source, options);
    if (this.#refusal) {
      next.#refusal = this.#refusal;
      next.#now = { ...nobody, error: this.#refusal };
    }
    // A state that was set for one room or name is not shown in another.
    if (hasSameName && this.#mayWaitFor(next)) {
      next.#state = this.#state;
      next.#declared = this.#declared;
      if (store !== undefined) keepFunctions(this, next);
    }
    return next;
  }

  #mayWaitFor(next: PresenceUse<T>): boolean {
    return this.#store === undefined && this.#room !== undefined && isSameRoom(this.#room, next.#room);
  }

  /** An inline state is a new object at each render, so it is set again only if its contents have changed. */
  commit(state: T | undefined, options: PresenceOptions<T>): void {
    this.#options = options;
    if (isSame(state, this.#declared)) return;
    this.#declared = state;
    this.#publish(state);
  }

  /** Returns the same object until the values change. */
  readonly now = (): PresenceValues<T> => this.#now;

  /** Opens the presence, and calls `changed` when the values change. Returns a function that closes the presence. */
  readonly follow = (changed: () => void): (() => void) => {
    this.#changed = changed;
    if (this.#store === undefined || this.#store.closed.aborted) return () => undefined;
    const accepts = (state: T): boolean => (this.#options.accepts ? this.#options.accepts(state) : true);
    const presence = openPresence<T>(this.#store, { ...this.#options, accepts });
    const stop = presence.subscribe(() => this.#show(this.#now.error));
    this.#presence = presence;
    if (this.#state === undefined) this.#show(this.#refusal);
    else this.#publish(this.#state);
    return () => {
      stop();
      presence.close();
      this.#presence = undefined;
    };
  };

  /** As `Presence.set`, but it may be called while an opening waits for its store, and a refusal becomes `error`. */
  readonly set = (state: T | undefined): void => {
    if (state === undefined || this.#store || this.#room) return this.#publish(state);
    this.#refusal ??= noStoreError();
    this.#show(this.#refusal);
  };

  #publish(state: T | undefined): void {
    this.#refusal = undefined;
    try {
      if (!this.#store?.closed.aborted) this.#presence?.set(state);
      this.#state = state;
      this.#show(undefined);
    } catch (error) {
      this.#show(String(error) === String(this.#now.error) ? this.#now.error : error);
    }
  }

  #show(error: unknown): void {
    const states = this.#presence?.snapshot() ?? this.#now.states;
    if (states === this.#now.states && error === this.#now.error) return;
    this.#now = { states, self: this.#presence?.self ?? this.#now.self, error };
    this.#changed();
  }
}
