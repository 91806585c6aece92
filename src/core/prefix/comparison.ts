/**
 * Finds the keys in which a watcher differs from one source ([PREFIX-6]).
 *
 *   checksums of ranges ─► equal: done
 *                          the watcher has nothing there: list the keys with their values
 *                          one bucket, or the source has nothing there: list the keys without values
 *                          else: split the range
 *
 * So the cost grows with the differences, and not with the keys.
 */
import type { Partition } from '../ids.ts';
import type { MessageOf } from '../message.ts';
import type { BucketRange, PrefixQuery } from '../prefix-messages.ts';
import { covers } from '../version/seen.ts';
import { bucketsIn, joined, rangeOf, rangesFrom, split } from './ranges.ts';
import type { WatchedKeys } from './watched-keys.ts';

export class Comparison {
  /** The partitions that it compares. The source owns them. Empty if it lists the source's hints and extras. */
  readonly partitions: readonly Partition[];
  readonly #keys: WatchedKeys;
  #toSum: readonly BucketRange[] = [];
  #toLoad: readonly BucketRange[] = [];
  #toList: readonly BucketRange[] = [];

  private constructor(keys: WatchedKeys, partitions: readonly Partition[]) {
    this.#keys = keys;
    this.partitions = partitions;
  }

  /** `of`: the number of partitions of the ring. `listsAll`: also finds deleted keys, which no checksum covers. */
  static ofOwned(keys: WatchedKeys, partitions: readonly Partition[], of: number, listsAll: boolean): Comparison {
    const comparison = new Comparison(keys, partitions);
    const ranges = partitions.map((partition) => rangeOf(partition, of));
    const isEmpty = (range: BucketRange): boolean => keys.buckets.checksum([range]) === 0;
    // Empty partitions between others would only make the query longer.
    const isNew = ranges.every(isEmpty);
    if (isNew) comparison.#toLoad = joined(ranges);
    else if (listsAll) comparison.#toList = joined(ranges);
    else comparison.#toSum = joined(ranges);
    return comparison;
  }

  /** Lists what the source has of the partitions of others. That is little, or the owners have it too. */
  static ofForeign(keys: WatchedKeys, ranges: readonly BucketRange[]): Comparison {
    const comparison = new Comparison(keys, []);
    comparison.#toList = ranges;
    return comparison;
  }

  /** Undefined when the comparison is over. */
  get query(): PrefixQuery | undefined {
    if (this.#toLoad.length > 0) return { kind: 'list', ranges: this.#toLoad, brief: false };
    if (this.#toSum.length > 0) return { kind: 'checksums', ranges: this.#toSum };
    if (this.#toList.length > 0) return { kind: 'list', ranges: this.#toList, brief: true };
    return undefined;
  }

  /** Takes the answer to `query`. Returns the keys of which the watcher has a version that this owner has not seen. */
  answered(answer: MessageOf<'prefix-fetched'>): string[] {
    if (this.#toLoad.length > 0) this.#toLoad = rangesFrom(this.#toLoad, answer.next);
    else if (this.#toSum.length > 0) this.#summed(answer.checksums);
    else {
      const unseen = this.partitions.length > 0 ? this.#unseenBy(answer) : [];
      this.#toList = rangesFrom(this.#toList, answer.next);
      return unseen;
    }
    return [];
  }

  #summed(checksums: readonly number[]): void {
    const toSum: BucketRange[] = [];
    const toLoad: BucketRange[] = [];
    const toList = [...this.#toList];
    for (const [at, range] of this.#toSum.entries()) {
      const own = this.#keys.buckets.checksum([range]);
      const theirs = checksums[at] ?? 0;
      if (own === theirs) continue;
      if (own === 0) toLoad.push(range);
      else if (theirs === 0 || range[1] - range[0] === 1) toList.push(range);
      else toSum.push(...split(range));
    }
    this.#toSum = toSum;
    this.#toLoad = joined(toLoad);
    this.#toList = joined(toList);
  }

  #unseenBy({ states, next }: MessageOf<'prefix-fetched'>): string[] {
    const seenThere = new Map(states.map(({ key, seen }) => [key, seen]));
    const unseen: string[] = [];
    for (const bucket of bucketsIn(this.#toList)) {
      if (bucket >= next) break;
      for (const key of this.#keys.buckets.keysIn(bucket)) {
        const seen = seenThere.get(key) ?? [];
        if (this.#keys.versions(key).some(({ dot }) => !covers(seen, dot))) unseen.push(key);
      }
    }
    return unseen;
  }
}
