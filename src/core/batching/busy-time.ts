/** The time in which a node's clients keep it busy ([BATCH-1]). Work that no client waits for is put off meanwhile. */

/** In ms, after a request that may wait. An overloaded page stalls for over a second, and its load has not ended then. */
const BUSY_MS = 3000;

/** Under load, writes under way make most trees differ, so a comparison costs much and finds little ([AE-4]). */
const INTERVALS_PER_ROUND = 6;

export class BusyTime {
  until = Number.NEGATIVE_INFINITY;
  #intervals = 0;

  /** A request that may wait has come. */
  extend(now: number): void {
    this.until = now + BUSY_MS;
  }

  /** An interval of anti-entropy has passed. Returns whether to run its round. */
  takeRound(now: number): boolean {
    this.#intervals = now < this.until ? (this.#intervals + 1) % INTERVALS_PER_ROUND : 0;
    return this.#intervals === 0;
  }
}
