/**
 * How many requests of this store may be under way ([OVR-2]): as many as the ring answers in
 * time. More of them would wait in other tabs, where each delays all others, until they end
 * without an answer. The invariant: a new limit is judged only by requests that began under it.
 */
import { ROUND_TRIP_WAIT_MS } from './pace.ts';

/** The limit of a new store: it grows from here as fast as answers come. */
export const firstLimit = 100;
export const leastLimit = 16;
export const mostLimit = 1000;

/**
 * The average time that requests may take, in ms. Even a distant relay takes less. The timeout of a request is eight times as long
 * ([REQ-1]).
 */
const goalMs = 500;
/** Requests that are measured before the limit changes. */
const sample = 10;
const growth = 1.5;
/** The smallest step back. If requests take four times as long as they may, the limit falls to a quarter at once. */
const backoff = 0.7;

export class ConcurrencyLimit {
  #value = firstLimit;
  #changedAt = Number.NEGATIVE_INFINITY;
  #count = 0;
  #totalMs = 0;
  /** Whether the limit has held up requests during this sample. `putMany` waits only until the first of many answers. */
  #hasHeldUp = false;

  get value(): number {
    return this.#value;
  }

  /**
   * A request that began at `begunAt` was answered, or has ended without an answer. `othersWait`: the limit was reached.
   * `mayWait`: the request has waited for rounds. That is no sign of overload, and a lower limit would make the rounds small and costly.
   */
  answered(begunAt: number, now: number, othersWait: boolean, mayWait = false): void {
    this.#hasHeldUp ||= othersWait;
    if (begunAt < this.#changedAt) return;
    this.#count += 1;
    this.#totalMs += Math.max(0, now - begunAt - (mayWait ? ROUND_TRIP_WAIT_MS : 0));
    if (this.#count < sample) return;
    const share = (goalMs * this.#count) / this.#totalMs;
    if (share < 1) this.#change(Math.max(leastLimit, this.#value * Math.min(backoff, share)), now);
    else if (this.#hasHeldUp) this.#change(Math.min(mostLimit, this.#value * growth), now);
    this.#count = 0;
    this.#totalMs = 0;
    this.#hasHeldUp = false;
  }

  #change(value: number, now: number): void {
    // At its least or most, the limit does not change, and requests under way still count.
    if (this.#value === Math.round(value)) return;
    this.#value = Math.round(value);
    this.#changedAt = now;
  }
}
