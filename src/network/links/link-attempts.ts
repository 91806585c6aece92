/**
 * The timing of the attempts to link one peer ([NET-8], [MEM-27]): how long an attempt may take, and how long to wait before the next.
 *
 * Setting up a connection is costly. The invariant: a stranger cannot make this node set up more failing connections than the
 * backoff allows, however often it asks or the signaling server lists it.
 */

import { backoff } from '../../core/basics/backoff.ts';
import { linkRetryDelay } from '../../core/basics/retry-policy.ts';
import { TokenBucket } from '../../wire/signaling/token-bucket.ts';
import { timings } from './link-state.ts';

/** How often the peer can make this node set up a connection: at once, and per second. */
const accepts = { burst: 8, perSecond: 2 };
/** This many attempts may fail, as on a slow device, before a stranger has to wait for the backoff. */
const freeAttempts = 2;
/** The failure count that gives the longest backoff. */
const failuresMax = 10;
/** An attempt is expected to take at most `times` as long as the last successful one, but gets `leastMs` at least. */
const expected = { times: 4, leastMs: 700 };

export class LinkAttempts {
  readonly #accepts = new TokenBucket(accepts.perSecond, accepts.burst, performance.now());
  #failures = 0;
  /** When the first of these failures was. */
  #failingSince = Number.POSITIVE_INFINITY;
  /** Connections that were set up since the link was last open. Unlike `#failures`, `resetBackoff` keeps this count. */
  #attempts = 0;
  /** When the current attempt began. */
  #startedAt = 0;
  /** When its offer and answer had been exchanged. */
  #negotiatedAt = 0;
  /** How long the last successful attempt took; infinite if there was none. */
  #lastSuccessMs = Number.POSITIVE_INFINITY;

  /** Failed asks and attempts in a row, since the last `resetBackoff`. */
  get failures(): number {
    return this.#failures;
  }

  get wasLinked(): boolean {
    return this.#lastSuccessMs < Number.POSITIVE_INFINITY;
  }

  /** Whether several connections were set up, and none has ever opened: the networks of the two ends probably allow none. */
  get isFutile(): boolean {
    return !this.wasLinked && this.#attempts > freeAttempts;
  }

  /** Whether the peer may make this node set up a connection now. `isBackingOff`: the peer is a stranger whose backoff runs. */
  mayAccept(isBackingOff: boolean): boolean {
    if (isBackingOff && this.#attempts >= freeAttempts) return false;
    return this.#accepts.take(performance.now());
  }

  /** An attempt begins. */
  started(): void {
    this.#startedAt = performance.now();
    this.#negotiatedAt = Number.POSITIVE_INFINITY;
    this.#attempts++;
  }

  get attemptAgeMs(): number {
    return performance.now() - this.#startedAt;
  }

  /**
   * The timeout for the exchange of offer and answer. It grows after failed attempts: on a
   * busy machine, each abandoned attempt is wasted work that delays all others.
   */
  get negotiationTimeoutMs(): number {
    return timings.attempt * Math.min(this.#attempts, this.wasLinked ? 2 : 4);
  }

  /** Offer and answer have been exchanged. */
  negotiated(): void {
    this.#negotiatedAt = performance.now();
  }

  /**
   * The timeout from the answer until the connection opens. An attempt that began during a network partition does not succeed
   * after it. So the timeout is short if the last link opened quickly and this answer came quickly, too.
   */
  get openTimeoutMs(): number {
    return Math.min(this.negotiationTimeoutMs, Math.max(this.#expectedMs, expected.times * this.attemptAgeMs));
  }

  /** Whether the negotiated attempt takes much longer to open than the last one did: the network may have changed under it. */
  get isStalled(): boolean {
    return performance.now() - this.#negotiatedAt > this.#expectedMs / 2;
  }

  get #expectedMs(): number {
    return Math.max(expected.leastMs, expected.times * this.#lastSuccessMs);
  }

  /** Whether anything has failed on the way to the current attempt. */
  get isRetry(): boolean {
    return this.#failures > 0 || this.#attempts > 1;
  }

  succeeded(): void {
    this.#lastSuccessMs = this.attemptAgeMs;
    this.#attempts = 0;
    this.resetBackoff();
  }

  failed(): void {
    this.#failures++;
    this.#failingSince = Math.min(this.#failingSince, performance.now());
  }

  /** Goes back to the shortest backoff. */
  resetBackoff(): void {
    this.#failures = 0;
    this.#failingSince = Number.POSITIVE_INFINITY;
  }

  /** Jumps to the longest backoff. */
  maximizeBackoff(): void {
    this.#failures = failuresMax;
    this.#failingSince = Number.NEGATIVE_INFINITY;
  }

  /** The delay after a futile attempt, while a relay reaches the peer. The jitter spreads the attempts of members that joined together. */
  relayedBackoffMs(): number {
    return linkRetryDelay(this.#attempts) * (1 + Math.random());
  }

  /**
   * The delay before the next attempt, with jitter. It doubles for a peer that was never linked. For a lost
   * link, it is a tenth of the time that attempts have been failing, so a short outage ends soon after its cause.
   */
  backoffMs(isStranger: boolean): number {
    const { backoffMin, backoffMax, strangerMax } = timings;
    const delay = this.wasLinked
      ? Math.max(backoffMin, (performance.now() - this.#failingSince) / 10)
      : backoff({ least: backoffMin }, this.#failures);
    const jitter = 0.75 + 0.5 * Math.random();
    return Math.min(isStranger ? strangerMax : backoffMax, delay) * jitter;
  }
}
