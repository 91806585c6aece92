/**
 * Counts the tries to link one peer, and sets how soon the next one comes ([MEM-8]). The invariant: however often a peer
 * that was never linked asks, or is presented again, it costs no more connections set up in vain than the backoff allows.
 */
import { TokenBucket } from '../../signaling/token-bucket.ts';
import { timings } from './link-state.ts';

/** How often other nodes can make this one set up a connection, which is costly: at once, and per second. */
const accepts = { burst: 8, perSecond: 2 };
/** So many connections may fail, as on a slow device, before a peer that asks has to wait. */
const vainMax = 2;
/** The failures of a peer that is not worth hurrying for. */
const failuresMax = 10;
/** If a peer was linked before, an attempt gets so many times as long as that took, and so many ms at least. */
const usual = { times: 4, leastMs: 700 };

export class Tries {
  readonly #accepts = new TokenBucket(accepts.perSecond, accepts.burst, performance.now());
  #failures = 0;
  /** Connections that were set up since the last link. */
  #vain = 0;
  /** When the last one was begun, and how many ms the last link took. */
  #begunAt = 0;
  #tookMs = Number.POSITIVE_INFINITY;
  /** When the present row of failures began. */
  #failingSince = Number.POSITIVE_INFINITY;
  /** When both ends of the present attempt had described themselves. */
  #describedAt = 0;

  /** Failures in a row, since a change made a new try worthwhile. */
  get failures(): number {
    return this.#failures;
  }

  /** Returns whether there were tries in vain before. */
  linked(): boolean {
    const isAgain = this.#failures > 0 || this.#vain > 1;
    this.#tookMs = this.ageMs;
    this.#vain = 0;
    this.again();
    return isAgain;
  }

  setUp(): void {
    this.#begunAt = performance.now();
    this.#describedAt = Number.POSITIVE_INFINITY;
    this.#vain++;
  }

  get wasLinked(): boolean {
    return this.#tookMs < Number.POSITIVE_INFINITY;
  }

  /** The age of the present attempt. */
  get ageMs(): number {
    return performance.now() - this.#begunAt;
  }

  /** Whether the present attempt takes much longer than the last link did: it may have begun before a change. */
  get isOld(): boolean {
    return performance.now() - this.#describedAt > this.#usualMs / 2;
  }

  get #usualMs(): number {
    return Math.max(usual.leastMs, usual.times * this.#tookMs);
  }

  failed(): void {
    this.#failures++;
    this.#failingSince = Math.min(this.#failingSince, performance.now());
  }

  /** The next try counts as the first. */
  again(): void {
    this.#failures = 0;
    this.#failingSince = Number.POSITIVE_INFINITY;
  }

  /** This peer is not worth hurrying for. */
  punish(): void {
    this.#failures = failuresMax;
    this.#failingSince = Number.NEGATIVE_INFINITY;
  }

  /** Whether to set up a connection because the peer asks. `rests`: the peer is a stranger, and this node would soon try by itself. */
  mayAccept(rests: boolean): boolean {
    return !(rests && this.#vain >= vainMax) && this.#accepts.take(performance.now());
  }

  /**
   * How long the two ends may take to describe themselves, in ms. After tries in vain they
   * get more: on a busy machine, each abandoned try is wasted work, which delays all others.
   */
  get patience(): number {
    return timings.attempt * Math.min(this.#vain, this.wasLinked ? 2 : 4);
  }

  /**
   * Both ends have described themselves. Returns how many ms the connection may take from here on. An attempt that began during
   * a cut does not succeed after it. So if the last link took little time, and the descriptions do now, the wait is short.
   */
  described(): number {
    this.#describedAt = performance.now();
    return Math.min(this.patience, Math.max(this.#usualMs, usual.times * this.ageMs));
  }

  /** Milliseconds until the next try. For a link that was lost, a tenth of the time since then. */
  backoff(isStranger: boolean): number {
    const { backoffMin, backoffMax, strangerMax } = timings;
    const rest = this.wasLinked
      ? Math.max(backoffMin, (performance.now() - this.#failingSince) / 10)
      : backoffMin * 2 ** this.#failures;
    return Math.min(isStranger ? strangerMax : backoffMax, rest) * (0.75 + 0.5 * Math.random());
  }
}
