/**
 * The writes that one store object has seen of each key ([GET-4]), for the keys that it used last. In the merge of
 * each get, it is one more replica, without values. The invariant: gets require a version that the session has
 * seen only while the owners would remember its deletion. After that, no answer could cover it ([DEL-2]).
 */

import { covers, dateOf } from '../../core/dynamo/version/seen.ts';
import {
  contextOf,
  type Dotted,
  type KeyContext,
  type KeyState,
  merge,
  nothing,
  partOf,
} from '../../core/dynamo/version/state.ts';
import { isOutnumbered, withLastWriters } from '../../core/dynamo/version/writer-limit.ts';
import { limits } from '../../core/limits.ts';

const keysMax = 10_000;

interface SeenVersion extends Dotted {
  /** When the session last saw that the version was there, in ms. */
  readonly time: number;
  /** The date of its writer at that moment, in seconds of the room. */
  readonly at: number;
}

export class Session {
  /** Watchers that have keys of which `saw` has yet to hear. */
  readonly previews = new Set<{ state(key: string): KeyContext | undefined }>();
  /** In order of use: a Map keeps the order of insertion. */
  readonly #seen = new Map<string, KeyState<SeenVersion>>();
  readonly #now: () => number;
  readonly #memory: () => number;
  readonly #limit: number;

  /** `now` in ms; `memory`: for how many ms the ring remembers deletions. */
  constructor(now: () => number, memory: () => number, limit = keysMax) {
    this.#now = now;
    this.#memory = memory;
    this.#limit = limit;
  }

  seen(key: string): KeyContext {
    for (const preview of this.previews) {
      const state = preview.state(key);
      if (state) this.saw(key, state);
    }
    return contextOf(this.#recent(this.#seen.get(key) ?? nothing, this.#now()));
  }

  saw(key: string, { seen, live }: KeyContext): void {
    const time = this.#now();
    const news = { seen, live: live.map(({ dot }) => ({ dot, time, at: dateOf(seen, dot[0]) ?? 0 })) };
    const state = this.#recent(merge<SeenVersion>(this.#seen.get(key) ?? nothing, news), time);
    this.#seen.delete(key);
    this.#seen.set(key, withLastWriters(state, limits.writersMax));
    // Many keys go at once: an iterator has to pass all deleted keys before it finds the oldest one.
    if (this.#seen.size <= this.#limit * 1.1) return;
    for (const oldest of this.#seen.keys()) {
      if (this.#seen.size <= this.#limit) return;
      this.#seen.delete(oldest);
    }
  }

  /**
   * Stops asking for the versions that a get has not found, if so many writers have followed them
   * that the owners have forgotten them ([VER-24]). Returns whether there were any.
   */
  forgetOutnumbered(key: string, found: KeyContext): boolean {
    const state = this.#seen.get(key) ?? nothing;
    const kept = state.live.filter(
      ({ dot, at }) => covers(found.seen, dot) || !isOutnumbered(at, found.seen, limits.writersMax),
    );
    if (kept.length === state.live.length) return false;
    // The session does not claim that they were replaced: a put with such a claim could drop a version that is still live.
    this.#seen.set(key, partOf<SeenVersion>(state, kept));
    return true;
  }

  /** Keeps only the newest versions. A session that only writes never hears which ones were replaced, and would grow without bound. */
  #recent(state: KeyState<SeenVersion>, now: number): KeyState<SeenVersion> {
    const oldest = now - this.#memory();
    const late = state.live.filter(({ time }) => time > oldest);
    if (late.length === state.live.length && late.length <= limits.siblingsMax) return state;
    const newest = new Set(late.sort((a, b) => b.time - a.time).slice(0, limits.siblingsMax));
    return partOf(
      state,
      state.live.filter((version) => newest.has(version)),
    );
  }
}
