/**
 * What one watch knows of the keys of its prefix: the merge of all states that it has heard ([VER-2]).
 *
 * The invariants: a state is shown only with all its values. A version goes only when a state has seen and replaced it, never
 * because a source lacks it ([PREFIX-3]).
 */

import { sameDot } from '../ids.ts';
import { limits } from '../limits.ts';
import type { Told } from '../message.ts';
import { covers, dateOf, includes, type Seen } from '../version/seen.ts';
import { type Dotted, type KeyState, merge, nothing, partOf, type Version, versionAt } from '../version/state.ts';
import { isOutnumbered, remembered } from '../version/writer-limit.ts';
import { Buckets } from './buckets.ts';

/**
 * A watch remembers so many times as many writers of a key as a replica ([VER-5]). It merges all sources, which may know different
 * writers. With their limit, it would forget a delete that each owner still remembers.
 */
const WRITERS_FACTOR = 2;

/** A version of which the watch has the value, or only the name. Of the client's own copy it has only names. */
type Heard = Dotted | Version;

const hasValue = (version: Heard): version is Version => 'value' in version;

/**
 * What a state has brought. `same`: nothing. `seen`: only that further versions are obsolete. `shown`: other versions, with their
 * values. `incomplete`: other versions or values, while some values are still missing.
 */
export type News = 'same' | 'seen' | 'shown' | 'incomplete';

export class WatchedKeys {
  readonly buckets = new Buckets();
  /** The states that the client has. */
  readonly #shown = new Map<string, KeyState<Heard>>();
  /** Later states that wait for values. */
  readonly #incomplete = new Map<string, KeyState<Heard>>();
  /** The keys without a live version, the oldest first. They stop a source that is behind from bringing a value back. */
  readonly #deleted = new Set<string>();
  /** By key, the `seen` that the client has, if the watch has since heard only of further writes that are obsolete. */
  readonly #seenByClient = new Map<string, Seen>();
  readonly #writersMax: number;
  /** Bytes of the values that are held. */
  bytes = 0;

  constructor(writersMax: number) {
    this.#writersMax = writersMax;
  }

  /** The number of keys with a value. */
  get size(): number {
    return this.#shown.size - this.#deleted.size;
  }

  /** The state as it was shown last, with the versions whose values are here. */
  shown(key: string): KeyState<Version> {
    const state = this.#shown.get(key) ?? nothing;
    return partOf(state, state.live.filter(hasValue));
  }

  /** All live versions that are known of the key. */
  versions(key: string): readonly Dotted[] {
    return this.#latest(key).live;
  }

  /** The versions whose values a state of the key waits for. */
  missing(key: string): readonly Dotted[] {
    return this.#incomplete.get(key)?.live.filter((version) => !hasValue(version)) ?? [];
  }

  isIncomplete(key: string): boolean {
    return this.#incomplete.has(key);
  }

  #latest(key: string): KeyState<Heard> {
    return this.#incomplete.get(key) ?? this.#shown.get(key) ?? nothing;
  }

  /** Takes a key of the client's own copy as shown. */
  know(key: string, context: KeyState<Dotted>): void {
    this.#show(key, merge(this.#latest(key), context));
  }

  /** `withoutReaped`: removes the versions that are in this node's reaped set. */
  hear(key: string, told: KeyState<Told>, withoutReaped: (state: KeyState<Heard>) => KeyState<Heard>): News {
    const before = this.#latest(key);
    const merged = withoutReaped(merge<Heard>(this.#withoutOutnumbered(before, told), told));
    const live = merged.live.map((version) => (hasValue(version) ? version : (copyIn(told, version) ?? version)));
    const writersMax = WRITERS_FACTOR * this.#writersMax;
    const state = { seen: remembered(merged.seen, live, Number.NEGATIVE_INFINITY, writersMax), live };
    const shown = this.#shown.get(key) ?? nothing;
    const isSameAsShown = haveSameDots(live, shown.live);
    if (!isSameAsShown && !live.every(hasValue)) {
      this.#wait(key, state);
      const isSame = haveSameDots(live, before.live) && countValues(state) === countValues(before);
      return isSame ? 'same' : 'incomplete';
    }
    const isUnchanged = merged === before && !this.#incomplete.has(key);
    if (isUnchanged || state.seen.length === 0) return 'same';
    this.#show(key, state);
    if (!isSameAsShown) {
      this.told(key);
      return 'shown';
    }
    if (!this.#seenByClient.has(key) && !includes(shown.seen, state.seen)) this.#seenByClient.set(key, shown.seen);
    return includes(before.seen, state.seen) ? 'same' : 'seen';
  }

  /** The client gets the key's present state. */
  told(key: string): void {
    this.#seenByClient.delete(key);
  }

  /**
   * A source keeps naming versions that count as replaced here. If the client knows nothing of the writes that replaced them, these
   * are forgotten, since all disks may have lost them. Otherwise a source brings them again.
   */
  doubt(key: string, named: KeyState<Told>): void {
    const seen = this.#seenByClient.get(key);
    const shown = this.#shown.get(key);
    if (seen === undefined || shown === undefined) return;
    if (!named.live.some(({ dot }) => covers(shown.seen, dot) && !covers(seen, dot))) return;
    this.#seenByClient.delete(key);
    this.#show(key, { seen, live: shown.live });
  }

  /**
   * A key with very many writers forgets the oldest ones without a trace ([VER-5]). Their versions count as not seen here, and
   * not as replaced: if one of them is still live somewhere, it comes again.
   */
  #withoutOutnumbered(state: KeyState<Heard>, told: KeyState<Told>): KeyState<Heard> {
    if (told.seen.length < this.#writersMax) return state;
    const kept = state.live.filter(
      ({ dot }) =>
        covers(told.seen, dot) || !isOutnumbered(dateOf(state.seen, dot[0]) ?? 0, told.seen, this.#writersMax),
    );
    return kept.length < state.live.length ? partOf(state, kept) : state;
  }

  /** Whether a state lacks only values that the client's own copy has. */
  lacksOnlyKnown(key: string): boolean {
    const shown = this.#shown.get(key)?.live ?? [];
    return this.missing(key).every(({ dot }) => versionAt(shown, dot));
  }

  /** Shows a state without the versions whose values are missing. They count as not seen, so they come again if a source has them. */
  showPart(key: string): void {
    const state = this.#latest(key);
    this.#show(key, partOf(state, state.live.filter(hasValue)));
    this.told(key);
  }

  /** Drops the state that waits for values. The key stays as it was shown. */
  giveUp(key: string): void {
    this.#wait(key, undefined);
  }

  #wait(key: string, state: KeyState<Heard> | undefined): void {
    this.bytes += bytesOf(state) - bytesOf(this.#incomplete.get(key));
    if (state) this.#incomplete.set(key, state);
    else this.#incomplete.delete(key);
  }

  #show(key: string, state: KeyState<Heard>): void {
    this.#wait(key, undefined);
    this.bytes += bytesOf(state) - bytesOf(this.#shown.get(key));
    this.#shown.set(key, state);
    this.buckets.set(key, state);
    if (state.live.length > 0) this.#deleted.delete(key);
    else this.#deleted.add(key);
    if (this.#deleted.size > limits.prefixKeys) this.#forgetOldestDeleted();
  }

  /** Forgets half of them at once: each search for the first key of a set passes over all that were removed before. */
  #forgetOldestDeleted(): void {
    for (const key of this.#deleted) {
      if (this.#deleted.size <= limits.prefixKeys / 2) return;
      this.#deleted.delete(key);
      this.#shown.delete(key);
      this.#seenByClient.delete(key);
      this.buckets.set(key, undefined);
    }
  }
}

/** The version as the source has told it, unless that is another write to which a faulty member gave the same name ([VER-8]). */
function copyIn({ live }: KeyState<Told>, { dot, size, time }: Dotted): Told | undefined {
  const told = versionAt(live, dot);
  return size === undefined || (told?.size === size && told.time === time) ? told : undefined;
}

const haveSameDots = (a: readonly Dotted[], b: readonly Dotted[]): boolean =>
  a.length === b.length && a.every(({ dot }, at) => sameDot(dot, b[at]?.dot ?? dot));

const countValues = ({ live }: KeyState<Heard>): number => live.filter(hasValue).length;

const bytesOf = (state: KeyState<Heard> = nothing): number =>
  state.live.reduce((sum, version) => sum + (hasValue(version) ? version.value.length : 0), 0);
