/**
 * Keeps repair from sending the keys of an import twice. An import reaches this node's own disk faster than its puts reach the
 * owners (see held-puts.ts), so anti-entropy would find those keys missing there. This file tells whether an import is under
 * way, and repair waits for it ([AE-11]).
 *
 * The invariant: repair waits only while the import makes progress, and never longer than `LONGEST_MS`.
 * Tests: importing.test.ts, sim/histories/import-stories.ts.
 */
import type { Facts } from '../capabilities/facts.ts';

/** In ms. A client that never stops writing must not switch repair off. */
const LONGEST_MS = 600_000;

/** An import has stalled if it makes no progress for this number of request timeouts. */
const STALLED_TIMEOUTS = 2;

export class Importing {
  readonly #env: Pick<Facts, 'now' | 'times'>;
  #beganAt = 0;
  #endsAt = Number.NEGATIVE_INFINITY;

  constructor(env: Pick<Facts, 'now' | 'times'>) {
    this.#env = env;
  }

  get isUnderWay(): boolean {
    return this.#env.now < Math.min(this.#endsAt, this.#beganAt + LONGEST_MS);
  }

  /** Called when a held put begins or ends its wait for admission control, and for each of many held puts in bulk. */
  progressed(): void {
    const { now, times } = this.#env;
    if (now >= this.#endsAt) this.#beganAt = now;
    this.#endsAt = now + STALLED_TIMEOUTS * times.requestTimeout;
  }

  /**
   * All of this node's held puts have ended. A collection may still be preparing the next ones, so the import counts as under way a moment longer.
   */
  drained(): void {
    this.#endsAt = Math.min(this.#endsAt, this.#env.now + this.#env.times.hedgeAfter);
  }
}
