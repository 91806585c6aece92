/**
 * Tells the parts of a node where a key belongs in the current ring: its partition and its preference list (P§4.3), which has its owners and
 * then its fallback nodes. inventory.ts says where data really is.
 */
import type { NodeId, Partition } from '../../ids.ts';
import { isKeptZone, keptNodesOf } from '../ring/kept.ts';
import { type Preference, preferenceOf } from '../ring/preference.ts';
import type { Facts } from './facts.ts';

export interface PlacementSources {
  readonly replica: { place(key: string): { readonly partition: Partition } };
}

export class Placement {
  readonly #facts: Facts;
  readonly #sources: PlacementSources;

  constructor(facts: Facts, sources: PlacementSources) {
    this.#facts = facts;
    this.#sources = sources;
  }

  partitionOf(key: string): Partition {
    return this.#sources.replica.place(key).partition;
  }

  preference(partition: Partition): Preference {
    return preferenceOf(this.#facts.ring, partition);
  }

  preferenceOf(key: string): Preference {
    return this.preference(this.partitionOf(key));
  }

  /** Whether this node is a primary of the partition. */
  owns(partition: Partition): boolean {
    return this.preference(partition).primaries.includes(this.#facts.self);
  }

  ownsKey(key: string): boolean {
    return this.owns(this.partitionOf(key));
  }

  /** Whether the node owns every partition ([KEEP-1]). This node knows that of itself also while it is out. */
  isKept(node: NodeId): boolean {
    if (node === this.#facts.self) return isKeptZone(this.#facts.options.zone) && !this.#facts.leaves;
    return keptNodesOf(this.#facts.ring).includes(node);
  }

  /**
   * The kept nodes that own the key in addition to its N owners. Read and write quorums overlap only within the N, so these nodes count only if
   * owners fail to answer.
   */
  keptBeyondN(key: string): readonly NodeId[] {
    const { ring } = this.#facts;
    return keptNodesOf(ring).length === 0 ? [] : this.preferenceOf(key).primaries.slice(ring.n);
  }
}
