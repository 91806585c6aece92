/**
 * Before a node drops a partition, it must know what is really on the disks. This file tracks the committed side of each
 * partition: its Merkle tree (P§4.7), how often it has changed, and whether its writes would survive a power cut.
 *
 * The invariant: a tree has only what is on disk and stays there, because other nodes drop their copies if it matches. So a key
 * enters its tree when its write is complete, and leaves it when its removal begins ([XFER-1]).
 */

import type { Partition } from '../../ids.ts';
import type { Entry } from '../../storage.ts';
import type { UnownedKeys } from '../extensions/copies.ts';
import { textOf } from '../version/state.ts';
import type { KeyIndex } from './key-index.ts';
import { MerkleForest } from './merkle.ts';

const isInTree = ({ hintFor, heldOnly }: Entry): boolean => hintFor.length === 0 && !heldOnly;

/** The text by which a tree has this entry; undefined if it is in no tree. */
export const textInTree = (entry: Entry | undefined): string | undefined =>
  entry && isInTree(entry) ? textOf(entry) : undefined;

export class StoredPartitions {
  readonly forest = new MerkleForest();
  readonly #index: Pick<KeyIndex, 'place'>;
  readonly #unowned: UnownedKeys;
  /** Counts the changes of each partition: if the count is the same, so is the partition. */
  readonly #revisions = new Map<Partition, number>();
  /** The last write of each partition that was not strict. */
  readonly #relaxed = new Map<Partition, number>();
  /** Strict writes under way, and the last complete one: it and all earlier writes are durable ([STO-10]). */
  readonly #strict = new Set<number>();
  #durableUpTo = 0;

  constructor(index: Pick<KeyIndex, 'place'>, unowned: UnownedKeys) {
    this.#unowned = unowned;
    this.#index = index;
  }

  clear(): void {
    for (const all of [this.forest, this.#relaxed, this.#strict]) all.clear();
  }

  /**
   * The ring has another number of partitions. The caller puts all keys into their trees again. Any new partition may
   * have a key whose last write was *relaxed* (not strict), so all inherit the latest such write.
   */
  repartition(partitions: number): void {
    this.forest.clear();
    const relaxed = Math.max(0, ...this.#relaxed.values());
    for (let partition = 0; partition < partitions; partition++) this.#relaxed.set(partition, relaxed);
  }

  /** Without an entry, the key leaves its tree. */
  setInTree(key: string, entry: Entry | undefined): void {
    if (this.#unowned.includes(key)) return;
    const { partition, leaf } = this.#index.place(key);
    this.forest.set(partition, leaf, key, textInTree(entry));
  }

  /** The key has changed on disk. */
  revise(key: string): void {
    const { partition } = this.#index.place(key);
    this.#revisions.set(partition, this.revision(partition) + 1);
  }

  revision(partition: Partition): number {
    return this.#revisions.get(partition) ?? 0;
  }

  /** Whether all data of the partition survives a power cut. */
  isDurable(partition: Partition): boolean {
    return (this.#relaxed.get(partition) ?? 0) <= this.#durableUpTo;
  }

  /** Marks the write as strict: once it is complete, all earlier writes are durable. */
  strictly(write: number): number {
    this.#strict.add(write);
    return write;
  }

  /** A write that is not strict stores the key. */
  relaxedly(write: number, key: string): void {
    this.#relaxed.set(this.#index.place(key).partition, write);
  }

  ended(write: number, complete: boolean): void {
    if (this.#strict.delete(write) && complete) this.#durableUpTo = write;
  }
}
