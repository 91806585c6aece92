/**
 * Keeps a node from pushing versions to a prefix watcher that already has them ([PREFIX-15]). For one subscriber, it remembers the states of the
 * keys that changed last, as the subscriber was sent them or has sent them itself.
 *
 * The invariant: this is only a guess. A push names the versions that it omits, and a subscriber that lacks one asks for the whole
 * state. If a push was skipped wrongly, the next checksum shows that.
 */

import { newsOf } from '../../dynamo/version/seen.ts';
import { type KeyState, lacks, merge, metadataOf, nothing } from '../../dynamo/version/state.ts';
import { withLastWriters } from '../../dynamo/version/writer-limit.ts';
import { limits } from '../../limits.ts';

/** Beyond this many keys, the oldest are forgotten, and their next push omits no version. Enough for the 1,000 puts that an import has under way. */
const MOST_KEYS = 2048;

export class KnownStates {
  /** The key that was noted last is last. */
  readonly #states = new Map<string, KeyState>();
  readonly #refusable = new Set<string>();

  of(key: string): KeyState {
    return this.#states.get(key) ?? nothing;
  }

  /** Whether the subscriber most likely has this state. A put names only a key's latest writers ([VER-9]), so only those are compared. */
  includes(key: string, { seen, live }: KeyState): boolean {
    return this.#states.has(key) && !lacks(this.of(key), { seen: newsOf(seen, limits.writersTold).seen, live });
  }

  /** The subscriber was asked to store this state, and may refuse it. */
  addRefusable(key: string, state: KeyState): void {
    this.#refusable.add(key);
    this.add(key, state);
  }

  /** Forgets the keys that `addRefusable` has noted, and returns them. */
  takeRefusable(): string[] {
    const keys = [...this.#refusable];
    for (const key of keys) this.#forget(key);
    return keys;
  }

  #forget(key: string): void {
    this.#states.delete(key);
    this.#refusable.delete(key);
  }

  add(key: string, state: KeyState): void {
    const { seen, live } = withLastWriters(merge(this.of(key), state), limits.writersMax);
    this.#states.delete(key);
    this.#states.set(key, { seen, live: live.map(metadataOf) });
    if (this.#states.size <= MOST_KEYS) return;
    for (const old of [...this.#states.keys()].slice(0, MOST_KEYS / 4)) this.#forget(old);
  }
}
