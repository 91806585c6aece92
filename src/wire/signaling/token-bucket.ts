/** A token bucket: at most `burst` at once and `perSecond` in the long run. The caller gives the time. */
export class TokenBucket {
  readonly #perSecond: number;
  readonly #burst: number;
  #tokens: number;
  #at: number;

  constructor(perSecond: number, burst: number, now: number) {
    this.#perSecond = perSecond;
    this.#burst = burst;
    this.#tokens = burst;
    this.#at = now;
  }

  /** Takes one token; false if there is none. */
  take(now: number, tokens = 1): boolean {
    this.spend(0, now);
    if (this.#tokens < tokens) return false;
    this.#tokens -= tokens;
    return true;
  }

  /** Takes tokens, also more than there are. The debt is paid by `wait`. */
  spend(tokens: number, now: number): void {
    this.#tokens = Math.min(this.#burst, this.#tokens + ((now - this.#at) / 1000) * this.#perSecond) - tokens;
    this.#at = now;
  }

  /** Whether the bucket has all its tokens. */
  isFull(now: number): boolean {
    return this.#tokens + ((now - this.#at) / 1000) * this.#perSecond >= this.#burst;
  }

  /** Milliseconds until `take` succeeds, if nothing is taken before. */
  wait(now: number): number {
    const missing = 1 - this.#tokens - ((now - this.#at) / 1000) * this.#perSecond;
    return Math.max(0, Math.ceil((missing / this.#perSecond) * 1000));
  }
}
