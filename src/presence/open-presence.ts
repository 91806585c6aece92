/** Presence as an application uses it: who is here, and what each tab says of itself ([PRES-1]). */

import type { NodeId, Store } from '../api/api.ts';
import { checkedCopyOf } from '../api/codec.ts';
import { ClosedError } from '../api/errors.ts';
import { callListener } from '../async/call-listener.ts';
import { onAbort } from '../async/on-abort.ts';
import { internalsOf } from '../store/internals.ts';
import { encodeStates, isState, stateBounds } from './states.ts';
import { type Participant, TabPresence } from './tab-presence.ts';

/** The options of `openPresence`. */
export interface PresenceOptions<T> {
  /**
   * Keeps kinds of states apart, such as 'people' and 'cursors'; default ''. A presence sees only states of its own name. If several
   * presences of a store have one name, the tab has the state that was set last by one that is still open.
   */
  readonly name?: string | undefined;
  /** Checks the state of each tab. If it returns false or throws, that tab is left out. Without it, states are not checked against `T`. */
  readonly accepts?: ((state: T) => boolean) | undefined;
}

/** A small state for each open tab of a room. It is never stored. All methods also work apart from the object. */
export interface Presence<T> {
  /** The id of this tab in the snapshot. */
  readonly self: NodeId;
  /**
   * Replaces the state of this tab with a plain JSON object; undefined takes it back. The snapshot has it at once. Call it as often as
   * you like: other tabs get up to 20 states a second, and always the last one.
   *
   * Throws a TypeError for other values, a ValueTooLargeError if all states of this tab have more than 4,096 bytes as JSON, and a
   * ClosedError after `close`. The earlier state stays then.
   */
  set(state: T | undefined): void;
  /** The state of each tab within reach that has one, also of this tab, by node id. It is the same object until something changes. */
  snapshot(): ReadonlyMap<NodeId, T>;
  /** Calls the listener with the snapshot: at once, as Svelte expects, and after each change. Returns a function that ends this. */
  subscribe(listener: (snapshot: ReadonlyMap<NodeId, T>) => void): () => void;
  /** Takes back the state of this presence, and empties its snapshot. Closing the store does the same. */
  close(): void;
}

/**
 * Opens the presence of a room. This tab sees the others from now on, and they see it once it has called `set`. A tab disappears when it
 * closes, crashes or is cut off.
 *
 * Throws a TypeError for wrong arguments, and a ClosedError if the store is closed.
 */
export function openPresence<T extends object = Record<string, unknown>>(
  store: Pick<Store<unknown>, 'view' | 'closed'>,
  options: PresenceOptions<T> = {},
): Presence<T> {
  checkArguments(store, options);
  store.closed.throwIfAborted();
  return new OpenPresence(store, options);
}

function checkArguments<T>(store: unknown, options: PresenceOptions<T>): void {
  internalsOf(store, 'openPresence');
  if (!isState(options)) throw new TypeError("openPresence: options must be an object, such as { name: 'cursors' }");
  const { name = '', accepts, ...others } = options;
  const [unknown] = Object.keys(others);
  if (unknown !== undefined)
    throw new TypeError(`openPresence: there is no option ${unknown}: the options are name and accepts`);
  if (typeof name !== 'string') throw new TypeError('openPresence: name must be a string');
  if (accepts !== undefined && typeof accepts !== 'function')
    throw new TypeError('openPresence: accepts must be a function');
}

class OpenPresence<T extends object> implements Presence<T> {
  readonly self: NodeId;
  readonly #tab: TabPresence;
  readonly #participant: Participant;
  readonly #accepts: (state: T) => boolean;
  readonly #listeners = new Set<() => void>();
  readonly #ignoreStore: () => void;
  #snapshot: ReadonlyMap<NodeId, T> = new Map();
  #isClosed = false;

  constructor(store: Pick<Store<unknown>, 'view' | 'closed'>, { name = '', accepts = () => true }: PresenceOptions<T>) {
    this.#tab = TabPresence.of(store);
    this.self = this.#tab.self;
    this.#accepts = accepts;
    this.#participant = { name, encode: encodeStates, changed: () => this.#update() };
    this.#tab.add(this.#participant);
    this.#update();
    this.#ignoreStore = onAbort([store.closed], this.close);
  }

  readonly set = (state: T | undefined): void => {
    if (this.#isClosed) throw new ClosedError('this presence or its store was closed: open another one');
    if (state !== undefined && !isState(state))
      throw new TypeError("a presence state must be an object, such as { name: 'Ada' }, or undefined to clear it");
    this.#tab.set(this.#participant, state && checkedCopyOf(state, stateBounds));
  };

  readonly snapshot = (): ReadonlyMap<NodeId, T> => this.#snapshot;

  readonly subscribe = (listener: (snapshot: ReadonlyMap<NodeId, T>) => void): (() => void) => {
    if (typeof listener !== 'function') throw new TypeError('subscribe: the listener must be a function');
    // Each subscription counts, also of the same function.
    const call = (): void => callListener(listener, this.#snapshot);
    this.#listeners.add(call);
    call();
    return () => {
      this.#listeners.delete(call);
    };
  };

  readonly close = (): void => {
    if (this.#isClosed) return;
    this.#isClosed = true;
    this.#ignoreStore();
    this.#tab.remove(this.#participant);
    this.#update();
    this.#listeners.clear();
  };

  #update(): void {
    const before = this.#snapshot;
    // The caller has promised the type, or checks it.
    const all = this.#isClosed ? [] : (this.#tab.statesOf(this.#participant.name) as [NodeId, T][]);
    const states = all.flatMap(([node, state]): [NodeId, T][] => {
      const old = before.get(node);
      // A tab sends the states of all names when one has changed.
      const text = firstTextOf(state);
      if (old !== undefined && firstTextOf(old) === text) return [[node, old]];
      return this.#isAccepted(state) ? [[node, state]] : [];
    });
    if (states.length === before.size && states.every(([node, state]) => before.get(node) === state)) return;
    this.#snapshot = new Map(states);
    for (const listener of [...this.#listeners]) if (this.#listeners.has(listener)) listener();
  }

  #isAccepted(state: T): boolean {
    try {
      return this.#accepts(state);
    } catch {
      return false;
    }
  }
}

const firstTexts = new WeakMap<object, string>();

/** The JSON that a state had when it came. An application may change its state from the snapshot, and then pass it to `set`. */
function firstTextOf(state: object): string {
  const text = firstTexts.get(state) ?? JSON.stringify(state);
  firstTexts.set(state, text);
  return text;
}
