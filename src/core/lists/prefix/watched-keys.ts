/**
 * Keeps the keys of a prefix watch in memory, with their checksums, if the node does not store the prefix. A client may pass `known`, the vector
 * clocks of the keys that it already has, so that it need not get these again. Such a key counts in the checksums, and is fetched only when a
 * source has other versions ([PREFIX-5]).
 * The invariant: no node stores anything of `known`.
 */

import type { Needs } from '../../capabilities/needs.ts';
import type { KnownKey } from '../../client-requests.ts';
import { covers, type Seen } from '../../dynamo/version/seen.ts';
import {
  type Dotted,
  type KeyContext,
  type KeyState,
  merge,
  nothing,
  partOf,
  type Version,
} from '../../dynamo/version/state.ts';
import type { ReapedSet } from '../../forgetting/reaped-set.ts';
import type { Told } from '../../message.ts';
import { Buckets } from './buckets.ts';
import { haveSameDots, type News, ShownKeys } from './shown-keys.ts';
import type { MemorySink } from './sink.ts';

/**
 * A watch remembers this many times as many writers of a key as a replica ([VER-5]). It merges all sources, which may know different writers.
 * With a replica's limit, it would forget a delete that each owner still remembers.
 */
const WRITERS_FACTOR = 2;

export class WatchedKeys implements MemorySink {
  readonly kind = 'memory';
  readonly buckets = new Buckets();
  readonly shown: ShownKeys;
  readonly #isShared: boolean;
  /** The keys that have changed since `takeChanged`. */
  readonly #changed = new Set<string>();
  /** The part of `known` that is not in `#known` yet. */
  readonly #toKnow: KnownKey[];
  /** The keys of `known` that the watch has not yet reported (yielded) to the client. */
  readonly #known = new Map<string, KeyContext>();
  /**
   * The keys of `#known` that have changed, but are not reported yet: the client has a version that no source has sent so far. A report would lack
   * that version, and the client would drop its value.
   */
  readonly #withheld = new Set<string>();
  readonly #questions: string[] = [];
  /** By key, the clock (`seen`) that the client was last told, if the clock has grown since without a change of the live versions. See `doubt`. */
  readonly #seenByClient = new Map<string, Seen>();

  /** `isShared`: the watch serves visitors. It then also reports a change of the clock alone, which may delete a version that only a visitor has. */
  constructor(env: Needs<'clocks'>, reaped: ReapedSet, known: readonly KnownKey[], isShared: boolean) {
    this.shown = new ShownKeys(env, reaped, WRITERS_FACTOR * env.limits.writersMax, (key, news) =>
      this.#shownAnew(key, news),
    );
    this.#toKnow = [...known];
    this.#isShared = isShared;
  }

  get isReady(): boolean {
    return this.#toKnow.length === 0;
  }

  /** Reads `count` further keys of `known`. */
  know(count: number): void {
    for (const [key, given] of this.#toKnow.splice(-count)) {
      const context = merge(this.context(key), given);
      this.#known.set(key, context);
      this.buckets.set(key, context);
    }
  }

  context(key: string): KeyContext {
    return merge<Dotted>(this.shown.state(key), this.#known.get(key) ?? nothing);
  }

  take(key: string, told: KeyState<Told>): readonly Told[] {
    const known = this.#known.get(key);
    if (known) return this.#takeKnown(key, known, told);
    const before = this.shown.state(key);
    const missing = this.shown.take(key, told);
    const after = this.shown.state(key);
    const isUntold = after !== before && haveSameDots(after.live, before.live);
    if (isUntold && !this.#seenByClient.has(key)) this.#seenByClient.set(key, before.seen);
    return missing;
  }

  #takeKnown(key: string, known: KeyContext, told: KeyState<Told>): readonly Told[] {
    const all = this.shown.merged<Dotted>(key, this.context(key), told);
    if (!this.#withheld.has(key) && haveSameDots(all.live, known.live)) return [];
    const obsolete = partOf<Told>(all, []);
    const missing = this.shown.take(key, merge(told, obsolete));
    if (missing.length > 0) return missing;
    if (haveSameDots(all.live, this.shown.state(key).live)) this.#yieldKnown(key);
    else if (!this.#withheld.has(key)) {
      this.#withheld.add(key);
      this.#questions.push(key);
    }
    return [];
  }

  #yieldKnown(key: string): void {
    this.#known.delete(key);
    this.#withheld.delete(key);
    this.#changed.add(key);
  }

  #shownAnew(key: string, news: News): void {
    const state = this.shown.state(key);
    this.buckets.set(key, state.seen.length > 0 ? state : undefined);
    if (news === 'versions' || state === nothing) this.#seenByClient.delete(key);
    if (news === 'versions' || (news === 'seen' && this.#isShared)) this.#changed.add(key);
  }

  wrote(key: string, write: KeyState<Version>): void {
    // While `known` is still being read, a report could lack the versions that the client has of this key. The sources bring the write later.
    if (!this.isReady) return;
    if (this.shown.isNewsToWriter(key, write)) this.#changed.add(key);
    this.take(key, write);
  }

  takeChanged(): string[] {
    const changed = [...this.#changed].filter((key) => !this.#known.has(key));
    this.#changed.clear();
    if (!this.#isShared) for (const key of changed) this.#seenByClient.delete(key);
    return changed;
  }

  takeQuestions(): readonly string[] {
    return this.#questions.splice(0);
  }

  completed(): void {
    for (const key of this.#withheld) this.#yieldKnown(key);
  }

  /**
   * A source keeps listing versions that count as replaced here. If the client was never told of the replacing writes, this forgets those writes,
   * since all disks may have lost them. If a source still has them, it sends them again.
   */
  doubt(key: string, named: KeyState<Told>): void {
    const seen = this.#seenByClient.get(key);
    const shown = this.shown.state(key);
    if (seen === undefined || !named.live.some(({ dot }) => covers(shown.seen, dot) && !covers(seen, dot))) return;
    this.#seenByClient.delete(key);
    this.shown.forgetBeyond(key, seen);
  }
}
