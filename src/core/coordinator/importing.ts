/**
 * Tells whether this node is *importing*: its disk has many held writes whose puts have yet to reach the owners. Repair would find those
 * keys missing there, and send them a second time. So it waits for the import ([AE-11]).
 *
 * The invariant: repair waits only while the import makes progress, and never longer than `LONGEST_MS`.
 * Tests: importing.test.ts, sim/histories/import-stories.ts.
 */
import type { Facts } from '../capabilities/facts.ts';

/** In ms. A client that never stops writing must not switch repair off. */
const LONGEST_MS = 600_000;

/** An import has stalled if no put has come or left for so many request timeouts. */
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

  /** A held put has begun to wait for its turn, or has got it, or is one of many. */
  progressed(): void {
    const { now, times } = this.#env;
    if (now >= this.#endsAt) this.#beganAt = now;
    this.#endsAt = now + STALLED_TIMEOUTS * times.requestTimeout;
  }

  /** All held puts have their outcome. A collection may still be preparing further ones, so the import lasts a moment longer. */
  drained(): void {
    this.#endsAt = Math.min(this.#endsAt, this.#env.now + this.#env.times.hedgeAfter);
  }
}
