/**
 * Lets hinted handoff (P§4.6) find the hints for an owner without a scan of all keys. Hints, the keys that this node keeps only
 * for absent owners, are stored among its other keys ([HINT-1]). This file indexes them by owner and by partition.
 * The invariant: the index agrees with the replica's entries.
 * Scenarios: sim/scenarios/hints.test.ts.
 */
import type { NodeId, Partition } from '../../ids.ts';
import type { Entry } from '../../storage.ts';
import { sizeOf } from '../version/state.ts';

const NONE = new Set<string>();

export class HintIndex {
  readonly #keys = new Set<string>();
  readonly #ofOwner = new Map<NodeId, Set<string>>();
  /** How many hints there are in each partition. */
  readonly #in = new Map<Partition, number>();
  /** Bytes of the values of all hints. */
  bytes = 0;

  get size(): number {
    return this.#keys.size;
  }

  keys(): IterableIterator<string> {
    return this.#keys.values();
  }

  owners(): NodeId[] {
    return [...this.#ofOwner.keys()];
  }

  /** The keys kept for this owner. A walk through them also meets keys that are added meanwhile. */
  of(owner: NodeId): ReadonlySet<string> {
    return this.#ofOwner.get(owner) ?? NONE;
  }

  /** The partitions that have hints. */
  partitions(): Partition[] {
    return [...this.#in.keys()];
  }

  /** A key that is or was a hint has a new entry. */
  change(key: string, partition: Partition, before: Entry | undefined, after: Entry | undefined): void {
    const had = before?.hintFor ?? [];
    const has = after?.hintFor ?? [];
    this.bytes += (has.length > 0 ? sizeOf(after?.live ?? []) : 0) - (had.length > 0 ? sizeOf(before?.live ?? []) : 0);
    if (had.length > 0 !== has.length > 0) this.#count(key, partition, has.length > 0);
    if (had === has) return;
    for (const owner of had) if (!has.includes(owner)) this.#remove(owner, key);
    for (const owner of has) this.#ofOwner.set(owner, (this.#ofOwner.get(owner) ?? new Set<string>()).add(key));
  }

  #count(key: string, partition: Partition, isHint: boolean): void {
    if (isHint) this.#keys.add(key);
    else this.#keys.delete(key);
    const count = (this.#in.get(partition) ?? 0) + (isHint ? 1 : -1);
    if (count > 0) this.#in.set(partition, count);
    else this.#in.delete(partition);
  }

  #remove(owner: NodeId, key: string): void {
    const keys = this.#ofOwner.get(owner);
    keys?.delete(key);
    if (keys?.size === 0) this.#ofOwner.delete(owner);
  }

  clear(): void {
    for (const all of [this.#keys, this.#ofOwner, this.#in]) all.clear();
    this.bytes = 0;
  }
}
