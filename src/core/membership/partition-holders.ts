/**
 * The partitions of others that each peer holds: what it has said, and what it likely holds until it says so ([XFER-1]). The word of
 * a member is kept while it is away, since it may come back with data that others lack. The invariant: a node that has said nothing
 * may hold anything. The word of a peer counts once both have the same ring, since it does not name what it owns by its own ring.
 * Scenarios: sim/scenarios/former-owners.test.ts.
 */
import type { NodeId, Partition } from '../ids.ts';
import type { Ring } from '../ring/fold.ts';
import type { Moves } from '../ring/preference.ts';

interface Said {
  /** Digest of the peer's history at that time. */
  readonly digest: string;
  /** The partitions of which it has plain copies. */
  readonly extras: ReadonlySet<Partition>;
  /** The partitions of which it has hints, or writes that are not on its disk yet. */
  readonly hints: ReadonlySet<Partition>;
}

export class PartitionHolders {
  /** The last word of each linked node, by whatever ring. */
  readonly #latest = new Map<NodeId, Said>();
  /** The last word of each node by a ring that this node had as well. */
  readonly #said = new Map<NodeId, Said>();
  /** The partitions that former primaries likely hold. */
  readonly #presumed = new Map<NodeId, Set<Partition>>();

  /** `digest`: of this node's history. */
  says(
    node: NodeId,
    { digest: of, extras, hints }: { digest: string; extras: readonly Partition[]; hints: readonly Partition[] },
    digest: string,
  ): void {
    const said = { digest: of, extras: new Set(extras), hints: new Set(hints) };
    this.#latest.set(node, said);
    if (of === digest) this.#agree(node, said);
  }

  #agree(node: NodeId, said: Said): void {
    this.#said.set(node, said);
    this.#presumed.delete(node);
  }

  /** A former primary of a partition likely still holds it, unless it has had this ring already. */
  ringChanged(moves: Moves, { members, out, known }: Ring, digest: string): void {
    for (const node of this.#said.keys()) if (!members.has(node) && !out.has(node)) this.#said.delete(node);
    for (const [node, partitions] of moves)
      this.#presumed.set(node, new Set([...(this.#presumed.get(node) ?? []), ...partitions]));
    for (const node of this.#presumed.keys()) if (!known.has(node)) this.#presumed.delete(node);
    for (const [node, said] of this.#latest) if (said.digest === digest) this.#agree(node, said);
  }

  /** The link of a node has gone. Of visitors nothing is kept, since there are many. */
  lost(node: NodeId, isKept: boolean): void {
    this.#latest.delete(node);
    if (!isKept) this.#said.delete(node);
  }

  mayHold(node: NodeId, partition: Partition): boolean {
    return this.#latest.get(node)?.extras.has(partition) || this.#presumed.get(node)?.has(partition) || false;
  }

  /** Whether the node has said that it holds nothing of the partition. */
  isClear(node: NodeId, partition: Partition): boolean {
    const said = this.#said.get(node);
    return said !== undefined && !said.extras.has(partition) && !said.hints.has(partition);
  }
}
