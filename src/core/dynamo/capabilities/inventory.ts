/**
 * After a change of the ring (P§4.9) or a failure, data is not always at its owners, and a read that asked only them could miss it. This file
 * says which nodes really have data of a partition: this node by its replica, and peers by their gossiped reports. placement.ts says where
 * data belongs.
 */
import type { NodeId, Partition } from '../../ids.ts';
import { partitionsOf } from '../ring/preference.ts';
import type { Facts } from './facts.ts';
import type { Placement } from './placement.ts';
import type { Reach } from './reach.ts';

export interface InventorySources {
  readonly membership: {
    readonly partitionReports: {
      mayHave(node: NodeId, partition: Partition): boolean;
      isClear(node: NodeId, partition: Partition): boolean;
    };
  };
  readonly replica: {
    readonly hasRoots: boolean;
    readonly size: number;
    readonly forest: { has(partition: Partition): boolean; partitions(): readonly Partition[] };
    partitionsOutsideTrees(): Iterable<Partition>;
  };
}

export class Inventory {
  readonly #facts: Facts;
  readonly #placement: Placement;
  readonly #reach: Reach;
  readonly #sources: InventorySources;

  constructor(facts: Facts, placement: Placement, reach: Reach, sources: InventorySources) {
    this.#facts = facts;
    this.#placement = placement;
    this.#reach = reach;
    this.#sources = sources;
  }

  /** Whether some stored entries are neither loaded nor covered by saved Merkle roots. The node may then have data of any partition ([STO-7]). */
  get isReading(): boolean {
    return !this.#sources.replica.hasRoots;
  }

  /** Whether this node has more keys than fit into one message of a pull, by which a new owner copies its partitions ([AE-7]). */
  get hasManyKeys(): boolean {
    return this.#sources.replica.size > this.#facts.limits.pageKeys;
  }

  /** The partitions that this node does not own, but of which it has copies in its Merkle trees. Hints are not among those. */
  extras(): readonly Partition[] {
    const { ring, self } = this.#facts;
    // A shortcut, since this runs several times a tick, and in a small ring each member owns all partitions.
    if (partitionsOf(ring, self).length === ring.partitions) return [];
    return this.#sources.replica.forest.partitions().filter((partition) => !this.#placement.owns(partition));
  }

  /** The partitions of others of which this node has hints, or keys on their way to the disk. */
  partitionsOutsideTrees(): readonly Partition[] {
    return [...this.#sources.replica.partitionsOutsideTrees()].filter((partition) => !this.#placement.owns(partition));
  }

  /** Usable nodes that are no primaries of the partition but may have data of it ([GET-9]). */
  nonOwnersWith(partition: Partition): readonly NodeId[] {
    const { primaries } = this.#placement.preference(partition);
    return [this.#facts.self, ...this.#reach.linked()].filter(
      (node) => !primaries.includes(node) && this.#mayHave(node, partition) && this.#reach.isUsable(node),
    );
  }

  /**
   * The nodes that may have data of the partition that no reachable node has: its absent owners and former owners.
   *
   * With `isInDoubt`, it adds each member, each node that is out and each linked node, unless that node has reported that
   * it has nothing of the partition. Linked nodes count because one may be a member that this node does not know yet.
   */
  missing(partition: Partition, isInDoubt: boolean): NodeId[] {
    const { partitionReports } = this.#sources.membership;
    const { primaries } = this.#placement.preference(partition);
    const others = new Set([...this.#facts.ring.members.keys(), ...this.#facts.ring.out, ...this.#reach.linked()]);
    return [...others].filter((node) => {
      if (node === this.#facts.self) return false;
      if (isInDoubt && !partitionReports.isClear(node, partition)) return true;
      return !this.#reach.isUsable(node) && (primaries.includes(node) || this.#mayHave(node, partition));
    });
  }

  #mayHave(node: NodeId, partition: Partition): boolean {
    const { membership, replica } = this.#sources;
    if (node !== this.#facts.self) return membership.partitionReports.mayHave(node, partition);
    return this.isReading || replica.forest.has(partition);
  }
}
