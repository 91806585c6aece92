/**
 * Lets two nodes find the keys of a prefix in which they differ, without listing all keys. It does for one prefix what a Merkle tree does for a
 * partition (P§4.7). The keys are spread over buckets, and a bucket's checksum is the sum of the hashes of its keys. So a change of a key costs
 * two hashes, and the checksum of a range costs the same however many keys it has.
 *
 * The plain checksum covers only the names of live versions. So a watcher that has dropped a deleted key equals an owner that still
 * remembers it. The *exact* checksum also covers the writes that were seen, so that replicas pass their deletions on.
 * The invariant: a range without a key has the checksums 0, and one without a live version has the plain checksum 0.
 */

import { md5Of } from '../../basics/utf8.ts';
import type { KeyContext } from '../../dynamo/version/state.ts';
import { dotName } from '../../ids.ts';
import type { BucketRange } from '../../messages/prefix-messages.ts';
import { BUCKETS, bucketOf } from './ranges.ts';

/** Checksums have 48 bits, so that the sum of two is exact in a number. */
const HASH_BYTES = 6;
const MODULUS = 2 ** (8 * HASH_BYTES);

export const add = (a: number, b: number): number => (a + b >= MODULUS ? a + b - MODULUS : a + b);

/** 0 for equal checksums. It stays the same when both sides make the same change. */
export const differenceOf = (a: number, b: number): number => (a >= b ? a - b : a - b + MODULUS);

interface Hashes {
  readonly plain: number;
  readonly exact: number;
}

const noHashes: Hashes = { plain: 0, exact: 0 };

function hashOf(text: string): number {
  const bytes = md5Of(text);
  let hash = 0;
  for (let at = 0; at < HASH_BYTES; at++) hash = hash * 256 + (bytes[at] ?? 0);
  return hash;
}

function hashesOf(key: string, { seen, live }: KeyContext): Hashes {
  const versions = `${live.map(({ dot }) => dotName(dot)).join()} ${key}`;
  return {
    plain: live.length === 0 ? 0 : hashOf(versions),
    exact: hashOf(`${seen.map(([writer, , spans]) => `${writer} ${spans.join()}`).join()};${versions}`),
  };
}

/** The amounts that the change of a key adds to the checksums. */
export function changeOfHashes(key: string, before?: KeyContext, after?: KeyContext): Hashes {
  const removed = before ? hashesOf(key, before) : noHashes;
  const added = after ? hashesOf(key, after) : noHashes;
  return { plain: differenceOf(added.plain, removed.plain), exact: differenceOf(added.exact, removed.exact) };
}

/** Buckets are also summed in groups of this many. This makes the checksum of a wide range cheap, which each message of changes needs. */
const GROUP = 16;

class Sums {
  readonly #ofBucket = new Float64Array(BUCKETS);
  readonly #ofGroup = new Float64Array(BUCKETS / GROUP);

  add(bucket: number, amount: number): void {
    const group = Math.floor(bucket / GROUP);
    this.#ofBucket[bucket] = add(this.#ofBucket[bucket] ?? 0, amount);
    this.#ofGroup[group] = add(this.#ofGroup[group] ?? 0, amount);
  }

  of([from, to]: BucketRange): number {
    let sum = 0;
    for (let bucket = from; bucket < to;) {
      const isWholeGroup = bucket % GROUP === 0 && bucket + GROUP <= to;
      sum = add(sum, (isWholeGroup ? this.#ofGroup[bucket / GROUP] : this.#ofBucket[bucket]) ?? 0);
      bucket += isWholeGroup ? GROUP : 1;
    }
    return sum;
  }
}

export class Buckets {
  readonly #plain = new Sums();
  readonly #exact = new Sums();
  /** By bucket, the hashes of each key. */
  readonly #hashes = new Map<number, Map<string, Hashes>>();

  /** Without a state, the key is removed. */
  set(key: string, state: KeyContext | undefined, bucket = bucketOf(key)): void {
    const hashes = this.#hashes.get(bucket) ?? new Map<string, Hashes>();
    const before = hashes.get(key) ?? noHashes;
    const after = state ? hashesOf(key, state) : noHashes;
    this.#plain.add(bucket, differenceOf(after.plain, before.plain));
    this.#exact.add(bucket, differenceOf(after.exact, before.exact));
    if (state) hashes.set(key, after);
    else hashes.delete(key);
    if (hashes.size > 0) this.#hashes.set(bucket, hashes);
    else this.#hashes.delete(bucket);
  }

  checksum(ranges: readonly BucketRange[], isExact = false): number {
    const sums = isExact ? this.#exact : this.#plain;
    return ranges.reduce((sum, range) => add(sum, sums.of(range)), 0);
  }

  /** The keys of the bucket, including deleted ones. */
  keysIn(bucket: number): Iterable<string> {
    return this.#hashes.get(bucket)?.keys() ?? [];
  }

  /** The buckets in the ranges that have a key, in order. */
  *usedIn(ranges: readonly BucketRange[]): Generator<number> {
    for (const [from, to] of ranges) {
      for (let bucket = from; bucket < to; bucket++) if (this.#hashes.has(bucket)) yield bucket;
    }
  }
}
