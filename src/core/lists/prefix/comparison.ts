/**
 * Lets the watcher of a prefix catch up with one *source*, a node that serves it the keys, without fetching the keys that it already has
 * ([PREFIX-6]). Like anti-entropy with a Merkle tree (P§4.7), it narrows down the ranges of buckets whose checksums differ:
 *
 *   checksums of ranges ─► equal: done
 *                          the watcher has nothing there, or holds a short list: list the keys with their values
 *                          the range is one bucket, or the source has nothing there: list the keys without values
 *                          else: split the range
 *
 * So the cost grows with the differences, and not with the keys.
 */
import type { Partition } from '../../ids.ts';
import type { MessageOf } from '../../message.ts';
import type { BucketRange, PrefixQuery } from '../../messages/prefix-messages.ts';
import type { Feed } from './feed.ts';
import { allBuckets, BUCKETS, joined, rangeOf, rangesFrom, sharesOf, split, widthOf } from './ranges.ts';

/**
 * `plain`: compares the checksums of live versions. `exact`: compares those that also cover deletions. `listing`: lists all keys instead, to find
 * the deletions at a source that has no exact checksums.
 */
export type Method = 'plain' | 'exact' | 'listing';

/** A list with keys in at most this many buckets is short: on a slow connection, all its values cost less than the round trips of a search. */
const SHORT_LIST = 48;

/** If more ranges than this remain to be searched, many keys differ. The comparison is then costly, and other sources wait for it. */
const FEW_RANGES = 256;

/** A long list is loaded in up to this many streams, each with one page under way ([PREFIX-16]). */
const LOAD_STREAMS = 8;

export class Comparison {
  /** The partitions to compare, which the source owns or holds. Empty for a comparison made by `ofForeign`. */
  readonly partitions: readonly Partition[];
  readonly #buckets: Feed['buckets'];
  readonly #isExact: boolean;
  #toSum: readonly BucketRange[] = [];
  /** The next query of each stream. */
  readonly #loads = new Set<PrefixQuery>();
  #toList: readonly BucketRange[] = [];
  #isLarge = false;
  /** Whether the source's list is most likely as short as the watcher's, since they agree in some range. */
  #areBothShort = false;

  private constructor(buckets: Feed['buckets'], partitions: readonly Partition[], method: Method) {
    this.#buckets = buckets;
    this.partitions = partitions;
    this.#isExact = method === 'exact';
  }

  /** Compares partitions that the source *covers*: it should have all their keys. `of`: the number of partitions of the ring. */
  static ofCovered(buckets: Feed['buckets'], partitions: readonly Partition[], of: number, method: Method): Comparison {
    const comparison = new Comparison(buckets, partitions, method);
    const ranges = joined(partitions.map((partition) => rangeOf(partition, of)));
    // Load at once only if the watcher has nothing in any of the partitions. Singling out the empty ones would only make the query longer.
    if (buckets.checksum(ranges, comparison.#isExact) === 0) comparison.#load(ranges);
    else if (method === 'listing') comparison.#toList = ranges;
    // The source's overall checksum has already shown a difference, so a single range is split at once.
    else comparison.#toSum = ranges.length === 1 ? ranges.flatMap(split) : ranges;
    return comparison;
  }

  /** Lists the source's keys in partitions that it does not own: hints, and other copies (extras). These are few, or the owners have them too. */
  static ofForeign(buckets: Feed['buckets'], ranges: readonly BucketRange[]): Comparison {
    const comparison = new Comparison(buckets, [], 'listing');
    comparison.#toList = ranges;
    return comparison;
  }

  /** Whether it is known to cost more than a few small messages. */
  get isCostly(): boolean {
    return this.#isLarge || (this.#loads.size > 0 && !this.#areBothShort);
  }

  get isOver(): boolean {
    return this.next([]) === undefined;
  }

  /** The query to send beside those that are under way, if there is one. */
  next(underWay: readonly PrefixQuery[]): PrefixQuery | undefined {
    const load = [...this.#loads].find((query) => !underWay.includes(query));
    if (load || underWay.length > 0) return load;
    if (this.#toSum.length > 0)
      return { kind: 'checksums', ranges: this.#toSum, ...(this.#isExact && { exact: true }) };
    if (this.#toList.length > 0) return { kind: 'list', ranges: this.#toList, brief: true };
    return undefined;
  }

  /** Takes the answer to a query. Returns the watcher's keys that the source should have listed in it. */
  answered(query: PrefixQuery, { checksums, next }: MessageOf<'prefix-fetched'>): string[] {
    if (query.kind !== 'list') {
      this.#summed(checksums);
      return [];
    }
    this.#isLarge ||= next < BUCKETS;
    if (query.brief) this.#toList = rangesFrom(query.ranges, next);
    else this.#loaded(query, next);
    if (this.partitions.length === 0) return [];
    const listed = [...this.#buckets.usedIn(query.ranges)].filter((bucket) => bucket < next);
    return listed.flatMap((bucket) => [...this.#buckets.keysIn(bucket)]);
  }

  #load(ranges: readonly BucketRange[]): void {
    if (ranges.length > 0) this.#loads.add({ kind: 'list', ranges, brief: false });
  }

  /** Keys are spread evenly over the buckets, so a full page shows how many pages are left. */
  #loaded(query: PrefixQuery & { kind: 'list' }, next: number): void {
    this.#loads.delete(query);
    const rest = rangesFrom(query.ranges, next);
    const pages = Math.ceil(widthOf(rest) / (widthOf(query.ranges) - widthOf(rest)));
    for (const share of sharesOf(rest, Math.min(pages, LOAD_STREAMS - this.#loads.size))) this.#load(share);
  }

  #summed(checksums: readonly number[]): void {
    const toSum: BucketRange[] = [];
    const toLoad: BucketRange[] = [];
    const toList = [...this.#toList];
    const isShort = this.#hasShortList;
    for (const [at, range] of this.#toSum.entries()) {
      const own = this.#buckets.checksum([range], this.#isExact);
      const theirs = checksums[at] ?? 0;
      this.#areBothShort ||= isShort && own === theirs;
      if (own === theirs) continue;
      if (own === 0 || isShort) toLoad.push(range);
      else if (theirs === 0 || range[1] - range[0] === 1) toList.push(range);
      else toSum.push(...split(range));
    }
    this.#isLarge ||= toSum.length > FEW_RANGES;
    this.#toSum = toSum;
    this.#load(joined(toLoad));
    this.#toList = joined(toList);
  }

  /**
   * Whether the watcher's list is short enough to load differing ranges at once instead of searching them. Only in an exact comparison: otherwise
   * the watcher keeps no deletions, and may have few keys while the source would list any number of deleted ones.
   */
  get #hasShortList(): boolean {
    return this.#isExact && [...this.#buckets.usedIn(allBuckets)].length <= SHORT_LIST;
  }
}
