/**
 * Limits the sockets and joins of each client address ([SIG-12]). Invariant: the server forgets an address that is
 * quiet.
 */
import { TokenBucket } from '../wire/signaling/token-bucket.ts';

export interface AddressBounds {
  readonly connectionsPerAddress: number;
  readonly joinsPerSecond: number;
  readonly joinBurst: number;
}

interface Usage {
  open: number;
  readonly joins: TokenBucket;
}

const sweepMs = 10_000;
/** A second's worth of joins by the standard rate. */
const floodPenaltyJoins = 50;

export class AddressLimiter {
  readonly #bounds: AddressBounds;
  readonly #usages = new Map<string, Usage>();
  #sweptAt = 0;

  constructor(bounds: AddressBounds) {
    this.#bounds = bounds;
  }

  /** Admits one connection, which may make one join, or says which limit its address has reached. */
  admit(address: string, now: number): 'busy' | 'rate' | undefined {
    this.#sweep(now);
    const usage = this.#usageOf(address, now);
    if (usage.open >= this.#bounds.connectionsPerAddress) return 'busy';
    if (!usage.joins.take(now)) return 'rate';
    usage.open += 1;
    return undefined;
  }

  /** Counts a connection that was admitted before the host lost its memory. */
  restore(address: string, now: number): void {
    this.#usageOf(address, now).open += 1;
  }

  release(address: string): void {
    const usage = this.#usages.get(address);
    if (usage !== undefined) usage.open -= 1;
  }

  /** A flood costs its address a second's worth of joins, so that its client cannot come back at once. */
  penalize(address: string, now: number): void {
    const joins = this.#usages.get(address)?.joins;
    if (joins === undefined) return;
    for (let count = 0; count < floodPenaltyJoins; count++) joins.take(now);
  }

  get size(): number {
    return this.#usages.size;
  }

  #usageOf(address: string, now: number): Usage {
    const { joinsPerSecond, joinBurst } = this.#bounds;
    const usage = this.#usages.get(address) ?? { open: 0, joins: new TokenBucket(joinsPerSecond, joinBurst, now) };
    this.#usages.set(address, usage);
    return usage;
  }

  #sweep(now: number): void {
    if (now - this.#sweptAt < sweepMs) return;
    this.#sweptAt = now;
    for (const [address, { open, joins }] of this.#usages) {
      if (open === 0 && joins.isFull(now)) this.#usages.delete(address);
    }
  }
}
