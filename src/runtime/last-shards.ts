import type { ReapedShard, WriteBatch } from '../core/storage.ts';

/** The shards of the reaped set that one transaction stores. Several batches may have the same shard: the last one counts. */
export function lastShards(batches: readonly WriteBatch[]): ReapedShard[] {
  const shards = batches.flatMap(({ reaped = [] }) => reaped);
  return [...new Map(shards.map((shard) => [shard.shard, shard])).values()];
}
