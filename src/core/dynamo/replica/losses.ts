/**
 * A replica whose disk has lost a value, or refused a new key, must not claim that the key does not exist. This file records
 * such keys since the storage was opened, and a loss count for each partition. When a partition has been repaired from the
 * other nodes, its keys are forgotten: a value that is still missing then is nowhere.
 * The invariant: a count never goes back until the storage is opened again or the number of partitions changes. Until then, a caller that
 * remembers one can tell whether anything was lost since ([XFER-1]).
 */
import type { Partition } from '../../ids.ts';

export class Losses {
  /** The lost keys by partition, each with the time until which `isInDoubt` counts it. */
  readonly #keys = new Map<Partition, Map<string, number>>();
  readonly #counts = new Map<Partition, number>();
  #count = 0;

  /**
   * `until`: set for a new key that the disk has refused. A fallback node that has taken that put delivers it by then.
   * A lost value has no such limit.
   */
  add(key: string, partition: Partition, until = Number.POSITIVE_INFINITY): void {
    const keys = this.#keys.get(partition) ?? new Map<string, number>();
    keys.set(key, Math.max(until, keys.get(key) ?? until));
    this.#keys.set(partition, keys);
    this.#counts.set(partition, ++this.#count);
  }

  /** The losses of all partitions together. */
  get count(): number {
    return this.#count;
  }

  has(key: string, partition: Partition): boolean {
    return this.#keys.get(partition)?.has(key) ?? false;
  }

  /** For a node that has no other owner to compare with: whether it must still assume that it lacks a key of the partition. */
  isInDoubt(partition: Partition, now: number): boolean {
    for (const until of this.#keys.get(partition)?.values() ?? []) {
      if (now < until) return true;
    }
    return false;
  }

  /** 0 if the partition has lost nothing. */
  of(partition: Partition): number {
    return this.#counts.get(partition) ?? 0;
  }

  /** This node has got all that the other nodes have of the partition, so its lost keys are forgotten. */
  settled(partition: Partition): void {
    this.#keys.delete(partition);
  }

  repartition(place: (key: string) => Partition): void {
    const keys = [...this.#keys.values()].flatMap((all) => [...all]);
    this.clear();
    for (const [key, until] of keys) this.add(key, place(key), until);
  }

  clear(): void {
    this.#keys.clear();
    this.#counts.clear();
  }
}
