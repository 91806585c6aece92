/**
 * The keys of one prefix by bucket, with a checksum for each bucket: the sum of the hashes of its keys. So a change of a key
 * costs one hash, and the checksum of a range costs the same however many keys it has.
 *
 * A key's hash covers only the names of its live versions. So a copy that has dropped a deleted key equals an owner that still
 * remembers it, and forgetting changes no checksum. The invariant: a range without a live version has the checksum 0.
 */
import { dotName } from '../ids.ts';
import type { BucketRange } from '../prefix-messages.ts';
import { md5Of } from '../utf8.ts';
import type { KeyContext } from '../version/state.ts';
import { BUCKETS, bucketOf } from './ranges.ts';

/** Checksums have 48 bits, so that the sum of two is exact in a number. */
const HASH_BYTES = 6;
const MODULUS = 2 ** (8 * HASH_BYTES);

const add = (a: number, b: number): number => (a + b >= MODULUS ? a + b - MODULUS : a + b);

/** 0 for equal checksums. It stays the same when both sides make the same change. */
export const differenceOf = (a: number, b: number): number => (a >= b ? a - b : a - b + MODULUS);

function hashOf(key: string, { live }: KeyContext): number {
  if (live.length === 0) return 0;
  const bytes = md5Of(`${live.map(({ dot }) => dotName(dot))} ${key}`);
  return bytes.subarray(0, HASH_BYTES).reduce((hash, byte) => hash * 256 + byte, 0);
}

export class Buckets {
  readonly #checksums = new Float64Array(BUCKETS);
  /** By bucket, the hash of each key. */
  readonly #hashes = new Map<number, Map<string, number>>();

  /** Without a state, the key is removed. */
  set(key: string, state: KeyContext | undefined): void {
    const bucket = bucketOf(key);
    const hashes = this.#hashes.get(bucket) ?? new Map<string, number>();
    const others = differenceOf(this.#checksums[bucket] ?? 0, hashes.get(key) ?? 0);
    const hash = state ? hashOf(key, state) : 0;
    this.#checksums[bucket] = add(others, hash);
    if (state) hashes.set(key, hash);
    else hashes.delete(key);
    if (hashes.size > 0) this.#hashes.set(bucket, hashes);
    else this.#hashes.delete(bucket);
  }

  checksum(ranges: readonly BucketRange[]): number {
    let sum = 0;
    for (const [from, to] of ranges) {
      for (let bucket = from; bucket < to; bucket++) sum = add(sum, this.#checksums[bucket] ?? 0);
    }
    return sum;
  }

  /** Deleted keys are among them. */
  keysIn(bucket: number): Iterable<string> {
    return this.#hashes.get(bucket)?.keys() ?? [];
  }
}
