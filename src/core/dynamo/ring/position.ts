/**
 * The first half of consistent hashing (P§4.2). A key's position on the ring is the MD5 of its UTF-8 bytes, as 32 hex digits ([KEY-2]).
 * claim.ts gives the ring's partitions to nodes, and preference.ts walks them clockwise.
 */
import { bytesToHex } from '@noble/hashes/utils.js';
import { md5Of } from '../../basics/utf8.ts';
import type { Partition } from '../../ids.ts';
import { limits } from '../../limits.ts';

/** A request needs the position of its key several times. */
const recent = new Map<string, string>();
const recentMax = 1000;

export function positionOf(key: string): string {
  const known = recent.get(key);
  if (known !== undefined) return known;
  if (recent.size >= recentMax) recent.clear();
  const position = bytesToHex(md5Of(key));
  recent.set(key, position);
  return position;
}

/** The top bits ([RING-1]); `partitions` is a power of two: no history has another number ([NET-3]). */
export function partitionOf(position: string, partitions: number): Partition {
  return Math.floor(Number.parseInt(position.slice(0, 8), 16) / (2 ** 32 / partitions));
}

/**
 * The *bucket* of a key, the unit in which prefix watches compare checksums. It is the key's partition in a ring with the most partitions allowed.
 */
export const bucketAt = (position: string): number => partitionOf(position, limits.partitionsMax);

/** The leaf of the partition's Merkle tree: the last byte, which no partition depends on. */
export function leafOf(position: string): number {
  return Number.parseInt(position.slice(-2), 16);
}
