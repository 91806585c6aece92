/**
 * Lets background work yield to client requests (compare P§6.5). It records until when the node counts as busy ([BATCH-1]). Until then, the
 * node runs fewer rounds of anti-entropy, and puts off other work that no client waits for.
 */

/** In ms: how long the node counts as busy after each sign of load. It outlasts the stalls of an overloaded tab, which take over a second. */
const BUSY_MS = 3000;

/** Under load, writes under way make most trees differ, so a comparison costs much and finds little ([AE-4]). */
const INTERVALS_PER_ROUND = 6;

export class BusyTime {
  until = Number.NEGATIVE_INFINITY;
  #intervals = 0;

  /** A request has come from a client with many requests under way, here or at a peer (batcher.ts). */
  extend(now: number): void {
    this.until = now + BUSY_MS;
  }

  /** An interval of anti-entropy has passed. Returns whether to run its round. */
  takeRound(now: number): boolean {
    this.#intervals = now < this.until ? (this.#intervals + 1) % INTERVALS_PER_ROUND : 0;
    return this.#intervals === 0;
  }
}
