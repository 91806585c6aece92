/**
 * Lets a returning tab that holds (stores) a prefix catch up in one round trip, instead of the several that a comparison takes ([PREFIX-14]). The
 * holder subscribes with the checksums of narrow ranges of its keys, and the source's first page has the keys of the ranges that differ.
 * The invariant: this only saves time. The comparison (comparison.ts) still follows.
 * Shortcut: a returning phone has three missed edits after 433 ms instead of 943 ms.
 */
import type { Feed, UnreadKeys } from './feed.ts';
import type { Page } from './page.ts';
import { allBuckets, BUCKETS, bucketOf, equalRanges, NARROW_RANGES } from './ranges.ts';

/** Ranges have few keys, since a range that differs is sent whole, though the holder most likely has all but one of its keys. */
const KEYS_PER_RANGE = 3;

/** A short list gets several ranges for each key, up to this many: a checksum takes 3 bytes, and a much edited item 2 kB. */
const SHORT_LIST = { rangesPerKey: 4, ranges: 128 };

/** With more differences, the comparison costs less. */
const MOST_BYTES = 32_768;

export function openingChecksums(buckets: Feed['buckets']): number[] {
  const used = [...buckets.usedIn(allBuckets)].length;
  const least = Math.max(1, used / KEYS_PER_RANGE, Math.min(SHORT_LIST.ranges, used * SHORT_LIST.rangesPerKey));
  const count = Math.min(NARROW_RANGES, 2 ** Math.ceil(Math.log2(least)));
  return equalRanges(count).map((range) => buckets.checksum([range], true));
}

/** Cuts a checksum to 16 bits, a third of its bytes. One difference in 65,536 is then left to the comparison. */
export const shortened = (checksum: number): number => checksum % 2 ** 16;

/** Which of `count` equal ranges has the key. */
const placeOf = (key: string, count: number): number => Math.floor((bucketOf(key) * count) / BUCKETS);

/**
 * For a keeper that has woken and not loaded its keys: the keys in its log of recent changes that lie in ranges that differ ([WAKE-5]). Other
 * differing ranges are ignored, since the holder's own edits may be the cause. Undefined if the keeper has to load all keys: its saved checksums do
 * not fit these ranges, or the holder has no keys yet and needs more than the log has.
 */
export function missedKeys(unread: UnreadKeys, checksums: readonly number[]): string[] | undefined {
  const own = unread.checksums(equalRanges(checksums.length));
  if (own === undefined) return undefined;
  const differs = own.map((sum, at) => shortened(sum) !== shortened(checksums[at] ?? 0));
  const missed = differs.includes(true) ? unread.logged().filter((key) => differs[placeOf(key, own.length)]) : [];
  if (checksums.some((sum) => sum !== 0)) return missed;
  const covered = new Set(missed.map((key) => placeOf(key, NARROW_RANGES)));
  const coversAll = unread.checksums(equalRanges(NARROW_RANGES))?.every((sum, at) => sum === 0 || covered.has(at));
  return coversAll ? missed : undefined;
}

/** Adds the keys of the ranges that differ. Returns false if they are too many. */
export function addDifferences(page: Page, feed: Feed, checksums: readonly number[]): boolean {
  if (BUCKETS % checksums.length !== 0) return false;
  const differing = equalRanges(checksums.length).filter(
    (range, at) => shortened(feed.buckets.checksum([range], true)) !== shortened(checksums[at] ?? 0),
  );
  for (const bucket of feed.buckets.usedIn(differing)) {
    for (const key of feed.buckets.keysIn(bucket)) {
      if (page.isFull || page.bytes > MOST_BYTES) return false;
      page.addShort(key);
    }
  }
  return true;
}
