/**
 * Lets the keeper compare a prefix with its watchers after a wake without loading the entries from disk ([WAKE-1]). Before it sleeps, it saves
 * the prefix's checksums: those of the whole, and the exact ones of narrow ranges. Later writes update them.
 * The invariant: they equal the checksums that `Buckets` would compute from all committed entries.
 */

import type { StoredChange } from '../../dynamo/capabilities/events.ts';
import type { BucketRange } from '../../messages/prefix-messages.ts';
import type { PrefixSums } from '../../notes/keeper-note.ts';
import { add, changeOfHashes } from './buckets.ts';
import type { Feed } from './feed.ts';
import { allBuckets, BUCKETS, bucketOf, equalRanges, NARROW_RANGES } from './ranges.ts';

const WIDTH = BUCKETS / NARROW_RANGES;

const withoutZeros = (sums: readonly number[]) => [...sums.entries()].filter(([, sum]) => sum !== 0);

export function sumsOf(prefix: string, buckets: Feed['buckets']): PrefixSums {
  const ranges = equalRanges(NARROW_RANGES).map((range) => buckets.checksum([range], true));
  return { prefix, plain: buckets.checksum(allBuckets), exact: ranges.reduce(add), ranges: withoutZeros(ranges) };
}

export class PrefixSummary {
  readonly prefix: string;
  plain: number;
  exact: number;
  readonly #ranges = Array<number>(NARROW_RANGES).fill(0);

  constructor({ prefix, plain, exact, ranges = [] }: PrefixSums) {
    this.prefix = prefix;
    this.plain = plain;
    this.exact = exact;
    for (const [at, sum] of ranges) if (at < NARROW_RANGES) this.#ranges[at] = sum;
  }

  toStore(): PrefixSums {
    return { prefix: this.prefix, plain: this.plain, exact: this.exact, ranges: withoutZeros(this.#ranges) };
  }

  stored({ key, before, after }: StoredChange): void {
    if (!key.startsWith(this.prefix)) return;
    const { plain, exact } = changeOfHashes(key, before, after);
    const at = Math.floor(bucketOf(key) / WIDTH);
    this.plain = add(this.plain, plain);
    this.exact = add(this.exact, exact);
    this.#ranges[at] = add(this.#ranges[at] ?? 0, exact);
  }

  /** The exact checksum of each range. Undefined if one of them cuts through a narrow range. */
  checksums(ranges: readonly BucketRange[]): number[] | undefined {
    if (ranges.some(([from, to]) => from % WIDTH !== 0 || to % WIDTH !== 0)) return undefined;
    return ranges.map(([from, to]) => this.#ranges.slice(from / WIDTH, to / WIDTH).reduce(add, 0));
  }
}
