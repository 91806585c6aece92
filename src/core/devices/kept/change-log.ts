/**
 * Lets the keeper bring a returning device up to date without loading all keys from its disk.
 * The log has the keys that have changed last, and the device has most likely missed only some of these ([WAKE-5]).
 * The invariant: the log only saves work. Anti-entropy follows, and finds whatever the log lacks.
 * Shortcut: with first-page.ts, a returning phone has three missed edits after 433 ms instead of 943 ms.
 */

import type { StoredChange } from '../../dynamo/capabilities/events.ts';
import type { Facts } from '../../dynamo/capabilities/facts.ts';
import { keeperZone } from '../../dynamo/ring/kept.ts';
import { lacks, nothing } from '../../dynamo/version/state.ts';
import { isChunk } from '../../file-keys.ts';

const LOGGED_KEYS = 256;

export class ChangeLog {
  readonly #env: Facts;
  #keys = new Set<string>();

  constructor(env: Facts) {
    this.#env = env;
  }

  /** The oldest first. */
  get keys(): string[] {
    return [...this.#keys];
  }

  resume(keys: readonly string[]): void {
    this.#keys = new Set(keys);
  }

  writeEnded(_write: number, complete: boolean, changes: readonly StoredChange[]): void {
    if (!complete || this.#env.zone !== keeperZone) return;
    for (const { key, before = nothing, after = nothing } of changes) {
      if (isChunk(key) || !lacks(before, after)) continue;
      this.#keys.delete(key);
      this.#keys.add(key);
    }
    for (const key of this.#keys) {
      if (this.#keys.size <= LOGGED_KEYS) break;
      this.#keys.delete(key);
    }
  }
}
