/**
 * Arithmetic on ranges of *buckets*, the units in which nodes compare the keys of a prefix. A key's bucket follows from its position on the ring.
 * There are as many buckets as a ring can have partitions, so each partition is a range of buckets.
 */

import type { Ring } from '../../dynamo/ring/fold.ts';
import { bucketAt, positionOf } from '../../dynamo/ring/position.ts';
import { partitionsOf } from '../../dynamo/ring/preference.ts';
import type { NodeId, Partition } from '../../ids.ts';
import { limits } from '../../limits.ts';
import type { BucketRange } from '../../messages/prefix-messages.ts';

export const BUCKETS = limits.partitionsMax;

export const allBuckets: readonly BucketRange[] = [[0, BUCKETS]];

/** A holder subscribes with at most this many checksums, which fit into the first packets of a connection. A keeper's summary stores as many. */
export const NARROW_RANGES = 512;

/** A range that differs is split into this many parts. Three splits lead from all buckets to a single one. */
const FAN_OUT = 16;

export const bucketOf = (key: string): number => bucketAt(positionOf(key));

/** All buckets, as `count` ranges of equal width. */
export const equalRanges = (count: number): BucketRange[] =>
  Array.from({ length: count }, (_, at) => rangeOf(at, count));

export function rangeOf(partition: Partition, partitions: number): BucketRange {
  const width = BUCKETS / partitions;
  return [partition * width, (partition + 1) * width];
}

/** Sorts the ranges, and makes one of those that touch. */
export function joined(ranges: readonly BucketRange[]): BucketRange[] {
  const all: BucketRange[] = [];
  for (const [from, to] of ranges.toSorted((a, b) => a[0] - b[0])) {
    const last = all.at(-1);
    if (last?.[1] === from) all[all.length - 1] = [last[0], to];
    else all.push([from, to]);
  }
  return all;
}

/** The buckets that are in none of the ranges. */
export function outside(ranges: readonly BucketRange[]): BucketRange[] {
  const starts = [0, ...ranges.map(([, to]) => to)];
  return starts.map((from, at): BucketRange => [from, ranges[at]?.[0] ?? BUCKETS]).filter(([from, to]) => from < to);
}

export function split([from, to]: BucketRange): BucketRange[] {
  const width = Math.ceil((to - from) / FAN_OUT);
  const parts: BucketRange[] = [];
  for (let start = from; start < to; start += width) parts.push([start, Math.min(to, start + width)]);
  return parts;
}

export const widthOf = (ranges: readonly BucketRange[]): number =>
  ranges.reduce((sum, [from, to]) => sum + to - from, 0);

/** Divides the buckets of the ranges into at most `count` shares of equal width. */
export function sharesOf(ranges: readonly BucketRange[], count: number): BucketRange[][] {
  const buckets = ranges.flatMap(([from, to]) =>
    Array.from({ length: to - from }, (_, at) => rangeOf(from + at, BUCKETS)),
  );
  const width = Math.ceil(buckets.length / count);
  const shares: BucketRange[][] = [];
  for (let at = 0; at < buckets.length; at += width) shares.push(joined(buckets.slice(at, at + width)));
  return shares;
}

/** The parts of the ranges from this bucket on. */
export const rangesFrom = (ranges: readonly BucketRange[], bucket: number): BucketRange[] =>
  ranges.filter(([, to]) => to > bucket).map(([from, to]) => [Math.max(from, bucket), to]);

const ownedByRing = new WeakMap<Ring, Map<NodeId, readonly BucketRange[]>>();

/** The buckets of the partitions that the node owns. */
export function ownedRanges(ring: Ring, node: NodeId): readonly BucketRange[] {
  const byNode = ownedByRing.get(ring) ?? new Map<NodeId, readonly BucketRange[]>();
  const ranges =
    byNode.get(node) ?? joined(partitionsOf(ring, node).map((partition) => rangeOf(partition, ring.partitions)));
  ownedByRing.set(ring, byNode.set(node, ranges));
  return ranges;
}
