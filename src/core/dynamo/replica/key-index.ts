/**
 * The in-memory table of all keys of this node, so that requests and repair need the disk only for values ([STO-3]). It has each key's
 * *entry* (its metadata, without the values), including changes that are still on their way to the disk. It also lists the keys that other
 * parts look for: hints, keys with too many siblings or writers, and keys that the node only *holds* as a local copy.
 * The invariant: these lists agree with the entries.
 */

import type { Partition } from '../../ids.ts';
import type { Limits } from '../../limits.ts';
import type { Entry } from '../../storage.ts';
import type { UnownedKeys } from '../extensions/copies.ts';
import { bucketAt, leafOf, partitionOf, positionOf } from '../ring/position.ts';
import { HintIndex } from './hint-index.ts';

/** The place of a key in the Merkle tree, and among the buckets of a prefix. */
export interface Place {
  readonly partition: Partition;
  readonly leaf: number;
  readonly bucket: number;
}

export interface IndexedKey extends Place {
  readonly entry: Entry;
}

export class KeyIndex {
  /** Keys kept only for absent owners ([HINT-1]). */
  readonly hints = new HintIndex();
  /** The keys whose entries are `heldOnly` ([HOLD-4]). */
  readonly heldOnly = new Set<string>();
  /** Keys with too many siblings or remembered writers, and how many they have. They raise an alarm ([VER-5], [VER-16]). */
  readonly oversized = { siblings: new Map<string, number>(), writers: new Map<string, number>() };
  readonly #limits: Limits;
  /** Computing a key's place costs a hash, so that is done only when the place is first needed. */
  readonly #slots = new Map<string, { entry: Entry; place: Place | undefined }>();
  readonly #unowned: UnownedKeys;
  /** How many keys `size` leaves out. */
  #uncounted = 0;
  partitions = 1;

  constructor(limits: Limits, unowned: UnownedKeys) {
    this.#unowned = unowned;
    this.#limits = limits;
  }

  clear(partitions: number): void {
    const { siblings, writers } = this.oversized;
    for (const all of [this.#slots, this.hints, this.heldOnly, this.#unowned, siblings, writers]) all.clear();
    this.#uncounted = 0;
    this.partitions = partitions;
  }

  /** Places all keys in a ring with another number of partitions. */
  repartition(partitions: number): void {
    const all = [...this.#slots];
    this.clear(partitions);
    for (const [key, { entry }] of all) this.set(key, entry);
  }

  /** How many keys have a value. Deleted keys do not count, nor do those that the node only holds. */
  get size(): number {
    return this.#slots.size - this.#uncounted;
  }

  /** Whether nothing is remembered of any key. */
  get isEmpty(): boolean {
    return this.#slots.size === 0;
  }

  entryOf(key: string): Entry | undefined {
    return this.#slots.get(key)?.entry;
  }

  names(): IterableIterator<string> {
    return this.#slots.keys();
  }

  *keys(): IterableIterator<[string, IndexedKey]> {
    for (const [key, { entry }] of this.#slots) yield [key, { entry, ...this.place(key) }];
  }

  place(key: string): Place {
    const slot = this.#slots.get(key);
    if (slot?.place) return slot.place;
    const position = positionOf(key);
    const place = {
      partition: partitionOf(position, this.partitions),
      leaf: leafOf(position),
      bucket: bucketAt(position),
    };
    if (slot) slot.place = place;
    return place;
  }

  set(key: string, entry: Entry | undefined): void {
    const slot = this.#slots.get(key);
    const before = slot?.entry;
    this.#uncounted += Number(isUncounted(entry)) - Number(isUncounted(before));
    if (entry) this.#slots.set(key, { entry, place: slot?.place });
    else this.#slots.delete(key);
    include(this.heldOnly, key, entry?.heldOnly === true);
    this.#unowned.set(key, entry);
    if (before?.hintFor.length || entry?.hintFor.length)
      this.hints.change(key, this.place(key).partition, before, entry);
    count(this.oversized.siblings, key, entry?.live.length ?? 0, this.#limits.siblingsAlarm);
    count(this.oversized.writers, key, entry?.seen.length ?? 0, this.#limits.writersAlarm);
  }
}

export const isUncounted = (entry: Entry | undefined): boolean => entry?.live.length === 0 || entry?.heldOnly === true;

export function include(keys: Set<string>, key: string, isIn: boolean): void {
  if (isIn) keys.add(key);
  else keys.delete(key);
}

function count(counts: Map<string, number>, key: string, value: number, least: number): void {
  if (value >= least) counts.set(key, value);
  else counts.delete(key);
}
