/** Each put sends the whole item, so an item pauses after it. The edits that are made meanwhile share the next put. Times are in ms. */

export const pauseLimits = {
  /** A pause lasts as long as the put's bytes take at this rate. */
  bytesPerMs: 32,
  minMs: 32,
  maxMs: 500,
} as const;

export class Pauses {
  readonly #ends = new Map<string, number>();
  #sweptAt = 0;

  /** At most the number of keys that were put within twice `maxMs`. */
  get size(): number {
    return this.#ends.size;
  }

  begin(key: string, bytes: number, now: number): void {
    const { bytesPerMs, minMs, maxMs } = pauseLimits;
    if (Math.abs(now - this.#sweptAt) >= maxMs) {
      for (const other of this.#ends.keys()) if (this.endOf(other, now) <= now) this.#ends.delete(other);
      this.#sweptAt = now;
    }
    this.#ends.set(key, now + Math.min(Math.max(minMs, bytes / bytesPerMs), maxMs));
  }

  /** If the clock was set back, the pause is over. */
  endOf(key: string, now: number): number {
    const end = this.#ends.get(key) ?? now;
    return end > now + pauseLimits.maxMs ? now : end;
  }

  skip(key: string): void {
    this.#ends.delete(key);
  }
}
