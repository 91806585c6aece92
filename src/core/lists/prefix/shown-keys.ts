/**
 * Keeps the watcher of a prefix from seeing a key go back in time, although its sources are replicas that may be behind. For each key, it keeps
 * the merge of all states that the watcher was given, by the same vector clock rule as a replica (P§4.4, [VER-2]).
 *
 * The invariants: a state is shown only with all its values. A version goes only when a state has seen and replaced it, never
 * because a source lacks it ([PREFIX-3]).
 */

import type { Needs } from '../../capabilities/needs.ts';
import type { Facts } from '../../dynamo/capabilities/facts.ts';
import { covers, dateOf, includes, type Seen } from '../../dynamo/version/seen.ts';
import {
  type Dotted,
  dotsInBoth,
  type KeyState,
  merge,
  nothing,
  partOf,
  sizeOf,
  type Version,
} from '../../dynamo/version/state.ts';
import { isOutnumbered, remembered } from '../../dynamo/version/writer-limit.ts';
import type { ReapedSet } from '../../forgetting/reaped-set.ts';
import { sameDot } from '../../ids.ts';
import { limits } from '../../limits.ts';
import type { Told } from '../../message.ts';
import { hasValue } from './sink.ts';

/**
 * How a key has changed. `versions`: it has other live versions. `seen`: it has only seen further replaced writes. `none`: only dates have
 * changed, or something was forgotten.
 */
export type News = 'versions' | 'seen' | 'none';

export class ShownKeys {
  readonly #env: Needs<'clocks'>;
  readonly #reaped: ReapedSet;
  readonly #writersMax: number;
  readonly #changed: (key: string, news: News) => void;
  readonly #states = new Map<string, KeyState<Version>>();
  /** The keys without a live version, the oldest first. They stop a source that is behind from bringing a value back. */
  readonly #deleted = new Set<string>();
  /** Bytes of the values. */
  bytes = 0;

  /** `writersMax`: how many writers of a key it remembers ([VER-5]). */
  constructor(env: Needs<'clocks'>, reaped: ReapedSet, writersMax: number, changed: (key: string, news: News) => void) {
    this.#env = env;
    this.#reaped = reaped;
    this.#writersMax = writersMax;
    this.#changed = changed;
  }

  /** The number of keys with a value. */
  get size(): number {
    return this.#states.size - this.#deleted.size;
  }

  state(key: string): KeyState<Version> {
    return this.#states.get(key) ?? nothing;
  }

  states(): Iterable<readonly [string, KeyState<Version>]> {
    return this.#states;
  }

  /** Merges a state if it has the values of all new versions. Otherwise it changes nothing, and returns the versions without one. */
  take(key: string, told: KeyState<Told>): readonly Told[] {
    const before = this.state(key);
    const merged = this.merged<Told>(key, before, told);
    if (merged === before) return [];
    const { live } = merged;
    if (!live.every(hasValue)) return live.filter((version) => !hasValue(version));
    const seen = remembered(merged.seen, live, this.#writersMax);
    const otherNews = includes(before.seen, seen) ? 'none' : 'seen';
    this.#set(key, { seen, live }, haveSameDots(live, before.live) ? otherNews : 'versions');
    return [];
  }

  /**
   * Merges two states, and drops the versions that the reaped set knows to be replaced. A source that was away for weeks may still send those
   * ([REAP-2]).
   */
  merged<T extends Dotted>(key: string, own: KeyState<T>, told: KeyState<T>): KeyState<T> {
    const merged = merge(this.#withoutOutnumbered(own, told.seen), told);
    return this.#reaped.applyTo(key, merged, merged.live, this.#env.clocks.second);
  }

  /**
   * A replica remembers only a key's latest writers, and moves older ones to its reaped set ([VER-5]). So if `seen` is full, it cannot show whether
   * a version of an older writer was replaced. This drops such versions as if never seen, and not as replaced: one that is still live somewhere
   * comes again.
   */
  #withoutOutnumbered<T extends Dotted>(state: KeyState<T>, seen: Seen): KeyState<T> {
    const { writersMax } = this.#env.limits;
    if (seen.length < writersMax) return state;
    const kept = state.live.filter(
      ({ dot }) => covers(seen, dot) || !isOutnumbered(dateOf(state.seen, dot[0]) ?? 0, seen, writersMax),
    );
    return kept.length < state.live.length ? partOf(state, kept) : state;
  }

  /**
   * Whether to report the key after the client's own write, even if the shown versions stay the same. The client assumes from its receipt that the
   * write is live, so it must be told if another write has already replaced it ([PREFIX-8]).
   */
  isNewsToWriter(key: string, write: KeyState): boolean {
    const { seen, live } = this.state(key);
    return write.live.length > 0 ? dotsInBoth(write.live, live).length === 0 : !includes(seen, write.seen);
  }

  /** Resets the key's clock to an earlier `seen`, and keeps its live versions. */
  forgetBeyond(key: string, seen: Seen): void {
    this.#set(key, { seen, live: this.state(key).live }, 'none');
  }

  #set(key: string, state: KeyState<Version>, news: News): void {
    this.bytes += sizeOf(state.live) - sizeOf(this.state(key).live);
    this.#states.set(key, state);
    if (state.live.length > 0) this.#deleted.delete(key);
    else this.#deleted.add(key);
    this.#changed(key, news);
    if (this.#deleted.size > limits.prefixKeys) this.#forgetOldestDeleted();
  }

  /** Forgets the older half of the deleted keys. One at a time would be slow, since finding a Set's first key skips over all removed ones. */
  #forgetOldestDeleted(): void {
    for (const key of this.#deleted) {
      if (this.#deleted.size <= limits.prefixKeys / 2) return;
      this.#deleted.delete(key);
      this.#states.delete(key);
      this.#changed(key, 'none');
    }
  }
}

export const haveSameDots = (a: readonly Dotted[], b: readonly Dotted[]): boolean =>
  a.length === b.length && a.every(({ dot }, at) => sameDot(dot, b[at]?.dot ?? dot));

/** Whether these watches together have too many keys or bytes ([PREFIX-9]). */
export function areOverLimits({ limits }: Facts, all: readonly ShownKeys[]): boolean {
  const keys = all.reduce((sum, { size }) => sum + size, 0);
  const values = all.reduce((sum, { bytes }) => sum + bytes, 0);
  return keys > limits.prefixKeys || values > limits.prefixBytes;
}
