/**
 * Bounds the *parked* prefixes, whose keys a node keeps without following them, by their size ([HOLD-7]). The latest ones stay, and one
 * that does not fit goes without pushing out the smaller ones behind it. Only the keys that the node would drop after a release count.
 */
import type { PrefixSet } from '../../basics/prefix-set.ts';
import type { Replica } from '../../dynamo/replica/replica.ts';
import { sizeOf } from '../../dynamo/version/state.ts';

/** In bytes, beside the values. Each key has an entry in memory, and each prefix is in every write of the node's note. */
const OVERHEAD = { key: 1024, prefix: 4096 };

/** Yields once for each key, and returns the prefixes that do not fit into `room` bytes. */
export function* surplusOf(
  parked: PrefixSet,
  replica: Pick<Replica, 'heldOnly' | 'state'>,
  room: number,
): Generator<void, string[]> {
  const sizes = new Map<string, number>();
  for (const key of replica.heldOnly) {
    const prefix = parked.prefixOf(key);
    if (prefix !== undefined)
      sizes.set(prefix, (sizes.get(prefix) ?? 0) + OVERHEAD.key + sizeOf(replica.state(key).live));
    yield;
  }
  let left = room;
  return [...parked].reverse().filter((prefix) => {
    const size = OVERHEAD.prefix + (sizes.get(prefix) ?? 0);
    if (size > left) return true;
    left -= size;
    return false;
  });
}
