/**
 * Builds one *page*: a message with the states of several keys for the watcher of a prefix. A prefix may be far too large for one message, so a
 * page reads only the values that fit, and names the other versions without their values.
 * The invariant: a page is bounded in keys and bytes, except for its first value.
 */

import {
  deltaOf,
  dotsInBoth,
  type KeyState,
  metadataOf,
  nothing,
  sizeOf,
  versionAt,
} from '../../dynamo/version/state.ts';
import type { Limits } from '../../limits.ts';
import type { Told } from '../../message.ts';
import type { KeyedState, PushedState } from '../../messages/prefix-messages.ts';
import type { Feed } from './feed.ts';

/** Bytes that a writer or a version takes in a message, roughly. */
const ENTRY_BYTES = 32;

/** Which values a page only names, so that its receiver gets each of them once ([NET-18]). */
export interface Naming {
  /** If a key's new values have more bytes than this together, they are sent only when the receiver asks for them. */
  readonly shortBytes: number;
  /** Whether the receiver most likely has the value. */
  omits(key: string, version: Told): boolean;
}

const isIn = ({ live }: KeyState, version: Told): boolean => dotsInBoth([version], live).length > 0;

/** The state without the versions that its receiver has. */
export function withoutKnown(state: KeyedState, known: KeyState): PushedState {
  const news = state.live.filter((version) => !isIn(known, version));
  return news.length === state.live.length ? state : { key: state.key, ...deltaOf(state, news) };
}

export class Page {
  readonly #feed: Feed;
  readonly #limits: Limits;
  /** `toRead`: the versions whose values go with the state. */
  readonly #entries: { readonly key: string; readonly state: KeyState<Told>; readonly toRead: readonly Told[] }[] = [];
  readonly #naming: Naming;
  #hasValue = false;
  bytes = 0;

  constructor(feed: Feed, limits: Limits, naming: Naming) {
    this.#naming = naming;
    this.#feed = feed;
    this.#limits = limits;
  }

  get isFull(): boolean {
    return this.#entries.length >= this.#limits.prefixPageKeys || this.bytes >= this.#limits.prefixPageBytes;
  }

  /** Adds a key with its new values if they are short. Long ones are only named, so that the watcher gets them from one source. */
  addShort(key: string, known: KeyState = nothing): void {
    const state = this.#feed.state(key);
    const news = state.live.filter((version) => !isIn(known, version));
    this.add(key, state, sizeOf(news) <= this.#naming.shortBytes ? news : []);
  }

  /** Adds a key, with as many of these values as fit. A key of which nothing is known is left out. */
  add(key: string, state: KeyState<Told>, versions: readonly Told[]): void {
    if (state.seen.length === 0) return;
    const toRead: Told[] = [];
    for (const version of versions) {
      if (this.#hasValue && this.bytes >= this.#limits.prefixPageBytes) break;
      toRead.push(version);
      this.#hasValue = true;
      this.bytes += version.size;
    }
    this.bytes += key.length + ENTRY_BYTES * (state.seen.length + state.live.length);
    this.#entries.push({ key, state, toRead });
  }

  /** Reads the values, and calls `then` at once or when storage has answered. A value that is gone meanwhile is only named. */
  read(then: (states: readonly KeyedState[]) => void): void {
    const states: KeyedState[] = [];
    if (this.#entries.length === 0) return then(states);
    for (const { key, state, toRead } of this.#entries) {
      this.#feed.read(key, toRead, (found) => {
        // If a value was not found, a write may have replaced it, so send the present state. With the old one, the watcher would conclude that this
        // source has lost the value.
        const { seen, live } = found.length < toRead.length ? this.#feed.state(key) : state;
        states.push({ key, seen, live: live.map((version) => versionAt(found, version.dot) ?? metadataOf(version)) });
        if (states.length === this.#entries.length) then(states.map(this.#withoutOmitted));
      });
    }
  }

  /** Removes the values that the receiver most likely has. This runs after the read, since other messages may carry them meanwhile. */
  readonly #withoutOmitted = ({ key, seen, live }: KeyedState): KeyedState => ({
    key,
    seen,
    live: live.map((version) => (version.value && this.#naming.omits(key, version) ? metadataOf(version) : version)),
  });
}
