/**
 * Latency histogram: logarithmic buckets, so that any quantile is within 5% of the
 * truth at a fixed size. The invariant: `count` is the sum of all buckets.
 */
import type { Latency } from '../api/api.ts';

/** Each bucket is 10% wider than the one before: its middle is at most 4.8% off. */
const growth = 1.1;
/** In ms. A shorter time counts as this, and one of more than about 3 hours as that. */
const shortest = 0.01;
const buckets = 220;

export class LatencyHistogram {
  readonly #counts = new Float64Array(buckets);
  #count = 0;

  record(ms: number): void {
    const index = ms <= shortest ? 0 : Math.ceil(Math.log(ms / shortest) / Math.log(growth));
    const bucket = Math.min(index, buckets - 1);
    this.#counts[bucket] = (this.#counts[bucket] ?? 0) + 1;
    this.#count += 1;
  }

  /** The least recorded latency that at least the share `q` of all do not exceed; 0 if there is none. */
  quantile(q: number): number {
    const rank = Math.max(1, Math.ceil(q * this.#count));
    let seen = 0;
    const index = this.#counts.findIndex((count) => {
      seen += count;
      return seen >= rank;
    });
    return index < 0 ? 0 : middle(index);
  }

  summary(): Latency {
    return {
      count: this.#count,
      p50: this.quantile(0.5),
      p95: this.quantile(0.95),
      p99: this.quantile(0.99),
      p999: this.quantile(0.999),
    };
  }
}

/** The value whose relative distance to both ends of the bucket is the same. */
function middle(index: number): number {
  if (index === 0) return shortest;
  const upper = shortest * growth ** index;
  return (2 * upper) / (1 + growth);
}
