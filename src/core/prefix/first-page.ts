/**
 * Lets a returning holder catch up in one round trip ([PREFIX-14]). It subscribes with the checksums of narrow ranges, and the source's
 * first page has the keys of the ranges that differ. The invariant: this only saves time. The comparison still follows.
 */
import type { Feed } from './feed.ts';
import type { Page } from './page.ts';
import { allBuckets, BUCKETS, rangeOf } from './ranges.ts';

/** The holder most likely has the other keys of a range that differs. */
const KEYS_PER_RANGE = 3;

/** Their checksums fit into the first packets of a connection. */
const MOST_RANGES = 512;

/** With more differences, the comparison costs less. */
const MOST_BYTES = 32_768;

export function openingChecksums(buckets: Feed['buckets']): number[] {
  const used = [...buckets.usedIn(allBuckets)].length;
  const count = Math.min(MOST_RANGES, 2 ** Math.ceil(Math.log2(Math.max(1, used / KEYS_PER_RANGE))));
  return Array.from({ length: count }, (_, at) => buckets.checksum([rangeOf(at, count)], true));
}

/** A third of the bytes. One difference in 65,536 is then left to the comparison. */
export const shortened = (checksum: number): number => checksum % 2 ** 16;

/** Whether the ranges add up to the feed's checksum, so that most likely none of them differs. */
export const addUpTo = (checksums: readonly number[], feed: Feed): boolean =>
  checksums.reduce((sum, checksum) => shortened(sum + checksum), 0) === shortened(feed.summary().exact ?? 0);

/** Adds the keys of the ranges that differ. Returns false if they are too many. */
export function addDifferences(page: Page, feed: Feed, checksums: readonly number[]): boolean {
  if (BUCKETS % checksums.length !== 0) return false;
  const differing = checksums
    .map((_, at) => rangeOf(at, checksums.length))
    .filter((range, at) => shortened(feed.buckets.checksum([range], true)) !== shortened(checksums[at] ?? 0));
  for (const bucket of feed.buckets.usedIn(differing)) {
    for (const key of feed.buckets.keysIn(bucket)) {
      if (page.isFull || page.bytes > MOST_BYTES) return false;
      page.addShort(key);
    }
  }
  return true;
}
