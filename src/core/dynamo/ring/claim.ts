/**
 * Assigns the ring's equal partitions to nodes, as in the paper's partitioning strategy 3 (P§6.2). Each node gets a share in proportion to its
 * weight, and a join or leave moves as little data as possible ([RING-2], [RING-4]).
 *
 * Partitions move one at a time, from the node with the largest surplus over its share to the one with the largest deficit. The chosen move
 * keeps a node's partitions at least N apart if it can, so that N consecutive owners are distinct nodes; ties go by hash. The invariant: the
 * same changes in the same order give the same table on every node, and no partition moves needlessly.
 * Scenarios: src/core/dynamo/ring/fold.test.ts.
 */
import { assert } from '../../basics/assert.ts';
import { md5Of } from '../../basics/utf8.ts';
import type { NodeId, Partition } from '../../ids.ts';

/** Shares are quotients, so surpluses that are equal may differ in their last bits. */
const epsilon = 1e-9;

/** Whether a node is more than one partition off its share. */
const isOff = (most: number, least: number): boolean => most > 1 + epsilon || least < -1 - epsilon;

interface Claimant {
  readonly node: NodeId;
  readonly seed: number;
  weight: number;
  readonly partitions: Set<Partition>;
  /** Partitions above the weighted share, negative below it. */
  surplus: number;
}

export class Claim {
  readonly #n: number;
  /** The clockwise offsets from a partition to those that are nearer than N, on either side. */
  readonly #offsets: number[] = [];
  readonly #owners: (Claimant | undefined)[];
  /** For each partition, how many other partitions of its owner are nearer than N; 0 if it has no owner. */
  readonly #neighbours: Uint8Array;
  /** Partitions without an owner. */
  readonly #free: Set<Partition>;
  readonly #claimants = new Map<NodeId, Claimant>();
  /** While shares are settled: how far each partition is from the nearest one of a claimant, at most N. */
  readonly #distances = new Map<Claimant, Uint8Array>();

  constructor(partitions: number, n: number) {
    this.#n = n;
    for (let d = 1; d < n && d < partitions; d++) this.#offsets.push(d, partitions - d);
    this.#owners = new Array(partitions).fill(undefined);
    this.#neighbours = new Uint8Array(partitions);
    this.#free = new Set(this.#owners.keys());
  }

  /** The claim in which these members, in the order in which they joined, own these partitions. `owners`: places in `members`. */
  static restore(n: number, members: readonly { node: NodeId; weight: number }[], owners: readonly number[]): Claim {
    const claim = new Claim(owners.length, n);
    for (const { node, weight } of members) {
      claim.#claimants.set(node, claimantOf(node, weight));
    }
    owners.forEach((place, partition) => {
      const owner = claim.#claimants.get(members[place]?.node ?? '');
      if (owner) claim.#give(partition, owner);
    });
    // A table that this class has computed is fair already. But the checkpoint may come from a faulty member, so unfair shares are corrected.
    if (claim.#claimants.size > 0) claim.#settle(isOff);
    return claim;
  }

  /** An independent copy. */
  copy(): Claim {
    const copy = new Claim(this.#owners.length, this.#n);
    for (const [node, claimant] of this.#claimants) {
      const own = { ...claimant, partitions: new Set(claimant.partitions) };
      copy.#claimants.set(node, own);
      for (const partition of own.partitions) {
        copy.#owners[partition] = own;
        copy.#free.delete(partition);
      }
    }
    copy.#neighbours.set(this.#neighbours);
    return copy;
  }

  /** The owner of each partition; '' for all while there is no member. */
  owners(): NodeId[] {
    return this.#owners.map((owner) => owner?.node ?? '');
  }

  /** A new node takes its share; a known one's grows or shrinks. */
  weigh(node: NodeId, weight: number): void {
    const known = this.#claimants.get(node);
    if (known) known.weight = weight;
    else this.#claimants.set(node, claimantOf(node, weight));
    this.#settle((most, least) => most - least > 1 + epsilon);
  }

  /**
   * Gives the node's partitions to the others. Nothing else moves, unless very
   * unequal weights would leave a node more than one partition off its share.
   */
  drop(node: NodeId): void {
    const orphans = [...(this.#claimants.get(node)?.partitions ?? [])].sort((a, b) => a - b);
    this.#claimants.delete(node);
    for (const partition of orphans) {
      this.#owners[partition] = undefined;
      this.#neighbours[partition] = 0;
      this.#free.add(partition);
    }
    if (this.#claimants.size === 0) return;
    this.#settle(isOff);
    this.#untangle(orphans);
  }

  #settle(unfair: (most: number, least: number) => boolean): void {
    const claimants = [...this.#claimants.values()];
    const weights = claimants.reduce((sum, { weight }) => sum + weight, 0);
    for (const claimant of claimants) {
      claimant.surplus = claimant.partitions.size - (this.#owners.length * claimant.weight) / weights;
    }
    // A single member gets everything at once. Choosing each move would delay a founder's first put.
    const [only, other] = claimants;
    if (only && !other) this.#giveAll(only);
    for (;;) {
      const most = claimants.reduce((max, { surplus }) => Math.max(max, surplus), Number.NEGATIVE_INFINITY);
      const least = claimants.reduce((min, { surplus }) => Math.min(min, surplus), Number.POSITIVE_INFINITY);
      if (this.#free.size === 0 && !unfair(most, least)) break;
      const givers = claimants.filter(({ surplus }) => surplus >= most - epsilon).map(({ partitions }) => partitions);
      const receivers = claimants.filter(({ surplus }) => surplus <= least + epsilon);
      this.#give(...this.#bestMove(this.#free.size > 0 ? [this.#free] : givers, receivers));
    }
    this.#distances.clear();
  }

  /**
   * The best move of one of these partitions to one of the receivers. It prefers a partition that is far from the
   * receiver's other partitions (N is far enough), and then one that has many neighbours of its present owner.
   */
  #bestMove(givers: readonly ReadonlySet<Partition>[], receivers: readonly Claimant[]): [Partition, Claimant] {
    let best: [Partition, Claimant] | undefined;
    let bestScore = -1;
    let bestTie = 0;
    // These loops take most of the time of computing a ring, and a new tab runs them before the JIT has compiled them.
    for (const to of receivers) {
      const distances = this.#distancesOf(to);
      for (const partitions of givers) {
        for (const partition of partitions) {
          // The distance counts first, the number of near neighbours second.
          const score = ((distances[partition] ?? 0) << 8) + (this.#neighbours[partition] ?? 0);
          if (score < bestScore) continue;
          const tie = mix(to.seed, partition);
          if (score === bestScore && tie >= bestTie) continue;
          best = [partition, to];
          bestScore = score;
          bestTie = tie;
        }
      }
    }
    assert(best !== undefined, 'a share that is not met can be met');
    return best;
  }

  /**
   * Orphans, the partitions of a dropped node, go to the nodes with the largest deficit. So the last ones may end up nearer than N to another
   * partition of their new owner. Each of those goes to a node that has one partition less, or is swapped with another orphan.
   */
  #untangle(orphans: readonly Partition[]): void {
    // Each step puts one orphan right and none wrong, so there are at most as many steps as orphans.
    while (this.#untangleOne(orphans));
  }

  /** Returns false if no orphan can be improved. */
  #untangleOne(orphans: readonly Partition[]): boolean {
    for (const partition of orphans) {
      if (!this.#isTangled(partition)) continue;
      const receiver = this.#betterOwner(partition);
      if (receiver !== undefined) {
        this.#give(partition, receiver);
        return true;
      }
      const other = this.#swapPartner(partition, orphans);
      if (other !== undefined) {
        const owner = this.#ownerOf(partition);
        this.#give(partition, this.#ownerOf(other));
        this.#give(other, owner);
        return true;
      }
    }
    return false;
  }

  /** A node that has a smaller surplus than the owner, and no partition near this one. */
  #betterOwner(partition: Partition): Claimant | undefined {
    const owner = this.#ownerOf(partition);
    const near = this.#near(partition);
    const [receiver] = [...this.#claimants.values()]
      .filter((other) => other.surplus <= owner.surplus - 1 + epsilon && this.#ownsNoneOf(near, other))
      .sort((a, b) => mix(a.seed, partition) - mix(b.seed, partition));
    return receiver;
  }

  /** Another orphan such that, after a swap, neither is near a partition of its new owner. */
  #swapPartner(partition: Partition, orphans: readonly Partition[]): Partition | undefined {
    const owner = this.#ownerOf(partition);
    const near = this.#near(partition);
    return orphans.find((other) => {
      const partner = this.#ownerOf(other);
      if (partner === owner) return false;
      return this.#ownsNoneOf(near, partner, other) && this.#ownsNoneOf(this.#near(other), owner, partition);
    });
  }

  #giveAll(to: Claimant): void {
    for (const partition of this.#free) to.partitions.add(partition);
    to.surplus += this.#free.size;
    this.#free.clear();
    this.#owners.fill(to);
    this.#neighbours.fill(this.#offsets.length);
  }

  #give(partition: Partition, to: Claimant): void {
    const giver = this.#owners[partition];
    this.#free.delete(partition);
    if (giver) {
      giver.partitions.delete(partition);
      giver.surplus--;
      this.#distances.delete(giver);
    }
    to.partitions.add(partition);
    to.surplus++;
    this.#owners[partition] = to;
    this.#countNeighbours(partition, giver, to);
    const distances = this.#distances.get(to);
    if (distances) this.#approach(distances, partition);
  }

  /** Updates the counts of neighbours around a partition that changes hands. */
  #countNeighbours(partition: Partition, giver: Claimant | undefined, to: Claimant): void {
    const neighbours = this.#neighbours;
    neighbours[partition] = 0;
    for (const near of this.#near(partition)) {
      const owner = this.#owners[near];
      if (owner === to) {
        neighbours[near] = (neighbours[near] ?? 0) + 1;
        neighbours[partition] = (neighbours[partition] ?? 0) + 1;
      } else if (owner !== undefined && owner === giver) neighbours[near] = (neighbours[near] ?? 0) - 1;
    }
  }

  #distancesOf(claimant: Claimant): Uint8Array {
    const known = this.#distances.get(claimant);
    if (known) return known;
    const distances = new Uint8Array(this.#owners.length).fill(this.#n);
    this.#distances.set(claimant, distances);
    for (const partition of claimant.partitions) this.#approach(distances, partition);
    return distances;
  }

  /** Updates the distances around a partition that the claimant owns. */
  #approach(distances: Uint8Array, partition: Partition): void {
    this.#near(partition).forEach((near, at) => {
      distances[near] = Math.min(distances[near] ?? 0, (at >> 1) + 1);
    });
  }

  /** The partitions nearer than N to this one, on either side, the nearest first. */
  #near(partition: Partition): Partition[] {
    return this.#offsets.map((offset) => (partition + offset) % this.#owners.length);
  }

  #ownerOf(partition: Partition): Claimant {
    const owner = this.#owners[partition];
    assert(owner !== undefined, 'every partition has an owner while there are members');
    return owner;
  }

  #isTangled(partition: Partition): boolean {
    return this.#neighbours[partition] !== 0;
  }

  /** Whether the claimant owns none of these, apart from the one that it gives away. */
  #ownsNoneOf(partitions: readonly Partition[], claimant: Claimant, given?: Partition): boolean {
    return partitions.every((partition) => partition === given || this.#owners[partition] !== claimant);
  }
}

function claimantOf(node: NodeId, weight: number): Claimant {
  const [a = 0, b = 0, c = 0, d = 0] = md5Of(node);
  return { node, seed: (a << 24) | (b << 16) | (c << 8) | d, weight, partitions: new Set(), surplus: 0 };
}

/** A 32-bit hash of (node, partition): the finalizer of MurmurHash3. */
function mix(seed: number, partition: Partition): number {
  let h = seed ^ Math.imul(partition + 1, 0x9e3779b1);
  h = Math.imul(h ^ (h >>> 16), 0x85ebca6b);
  h = Math.imul(h ^ (h >>> 13), 0xc2b2ae35);
  return (h ^ (h >>> 16)) >>> 0;
}
