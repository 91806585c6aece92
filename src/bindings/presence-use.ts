/**
 * One component's use of presence ([BIND-10]). The invariant: its presence is open while the component follows it, and has
 * the state that the component has set last, also if that was before the store had opened.
 */
import type { NodeId, Store } from '../api/api.ts';
import { openPresence, type Presence, type PresenceOptions } from '../presence/open-presence.ts';
import { isSame } from './same.ts';
import { StoreWait } from './store-wait.ts';

/** Presence in a component. */
export interface PresenceValues<T> {
  /** The state of each tab within reach, also of this tab, by node id. Empty while the store opens. */
  readonly states: ReadonlyMap<NodeId, T>;
  /** The id of this tab in `states`; undefined while the store opens. */
  readonly self: NodeId | undefined;
  /** Why the last state was refused. The earlier state stays then. */
  readonly error: unknown;
}

/** Also the state that a server renders. */
export const nobody: PresenceValues<never> = { states: new Map<NodeId, never>(), self: undefined, error: undefined };

type AnyStore = Pick<Store<unknown>, 'view' | 'closed'>;

export class PresenceUse<T extends object> {
  readonly #store: AnyStore | undefined;
  #options: PresenceOptions<T>;
  #presence: Presence<T> | undefined;
  #state: T | undefined;
  /** The state that the component has passed at its last render. */
  #declared: T | undefined;
  /** Since `set` was last called without a store. */
  #wait: StoreWait | undefined;
  #hadStore = false;
  #now: PresenceValues<T> = nobody;
  #changed = (): void => undefined;

  constructor(store: AnyStore | undefined, options: PresenceOptions<T>) {
    this.#store = store;
    this.#options = options;
  }

  /** This use, if it is of the same store and name; else another one. */
  next(store: AnyStore | undefined, options: PresenceOptions<T>): PresenceUse<T> {
    if (store === this.#store && options.name === this.#options.name) return this;
    const next = new PresenceUse(store, options);
    next.#hadStore = this.#hadStore || this.#store !== undefined;
    // A state that was set for one room or name is not shown in another.
    if (store && options.name === this.#options.name && this.#wait?.isFor(store)) {
      next.#state = this.#state;
      next.#declared = this.#declared;
    }
    return next;
  }

  /** A state that is written within a component is new at each render, so only other contents count. */
  commit(state: T | undefined, options: PresenceOptions<T>): void {
    this.#options = options;
    if (isSame(state, this.#declared)) return;
    this.#declared = state;
    this.set(state);
  }

  /** The same object until there is news. */
  readonly now = (): PresenceValues<T> => this.#now;

  /** Calls `changed` when there is news. Returns a function that ends the use. */
  readonly follow = (changed: () => void): (() => void) => {
    this.#changed = changed;
    if (this.#store === undefined || this.#store.closed.aborted) return () => undefined;
    const accepts = (state: T): boolean => (this.#options.accepts ? this.#options.accepts(state) : true);
    const presence = openPresence<T>(this.#store, { ...this.#options, accepts });
    const stop = presence.subscribe(() => this.#show(this.#now.error));
    this.#presence = presence;
    this.set(this.#state);
    return () => {
      stop();
      presence.close();
      this.#presence = undefined;
    };
  };

  /** As `Presence.set`, but it may be called before the store has opened, and a refusal becomes `error`. */
  readonly set = (state: T | undefined): void => {
    if (this.#store === undefined) this.#wait = new StoreWait(this.#hadStore);
    try {
      if (!this.#store?.closed.aborted) this.#presence?.set(state);
      this.#state = state;
      this.#show(undefined);
    } catch (error) {
      this.#show(String(error) === String(this.#now.error) ? this.#now.error : error);
    }
  };

  #show(error: unknown): void {
    if (this.#presence === undefined) return;
    const states = this.#presence.snapshot();
    if (states === this.#now.states && error === this.#now.error) return;
    this.#now = { states, self: this.#presence.self, error };
    this.#changed();
  }
}
