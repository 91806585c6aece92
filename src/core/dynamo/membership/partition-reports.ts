/**
 * Tracks which peers may have data of partitions that they do not own, as former owners and holders of hints do. Without that, a get could call a
 * key missing while its partition is still moving to a new owner (P§4.9, [GET-9]). Each peer reports such partitions in its gossip (`status`).
 * After a change of the ring, a former owner is presumed to have its old partitions until it reports again.
 *
 * A report leaves out what the peer owns by its own ring, so it counts only once both nodes have the same ring. The report
 * of an absent member is kept, since the member may come back with data that others lack.
 *
 * In a crowd (a large room), a node that was voted out may be back as a visitor, which reports only to the few members that it links to. If it
 * has nothing, they pass that on to the other members ([CROWD-14]).
 *
 * The invariant: a node that has not reported may have anything.
 * Scenarios: sim/scenarios/former-owners.test.ts.
 */
import type { NodeId, Partition } from '../../ids.ts';
import type { MessageOf } from '../../message.ts';
import type { Ring } from '../ring/fold.ts';
import type { Moves } from '../ring/preference.ts';

type Status = Pick<MessageOf<'status'>, 'digest' | 'extras' | 'hints' | 'census'>;

interface Report {
  /** Digest of the peer's history at that time. */
  readonly digest: string;
  /** The partitions that the peer does not own, but of which it stores copies other than hints. */
  readonly extras: ReadonlySet<Partition>;
  /** The partitions of which it has hints, or writes that are not on its disk yet. */
  readonly hints: ReadonlySet<Partition>;
  /** The peer's visitors that are out, and have reported with the same digest that they have nothing. */
  readonly emptyVisitors: readonly NodeId[];
}

export class PartitionReports {
  /** The last report of each linked node, whatever its ring was. */
  readonly #latest = new Map<NodeId, Report>();
  /** Each node's last report whose digest matched this node's history, when it arrived or later. */
  readonly #confirmed = new Map<NodeId, Report>();
  /** The partitions that former primaries likely have. */
  readonly #presumed = new Map<NodeId, Set<Partition>>();

  /** Takes the report of a peer. `ownDigest`: of this node's history. */
  reported(node: NodeId, { digest, extras, hints, census }: Status, ownDigest: string): void {
    const report = { digest, extras: new Set(extras), hints: new Set(hints), emptyVisitors: census?.empty ?? [] };
    this.#latest.set(node, report);
    if (digest === ownDigest) this.#confirm(node, report);
  }

  #confirm(node: NodeId, report: Report): void {
    this.#confirmed.set(node, report);
    this.#presumed.delete(node);
    for (const visitor of report.emptyVisitors) {
      // The report of a linked node is more recent than one that was passed on.
      if (this.#latest.has(visitor)) continue;
      this.#confirm(visitor, { digest: report.digest, extras: new Set(), hints: new Set(), emptyVisitors: [] });
    }
  }

  /** Whether a linked node has reported, with this digest, that it has nothing at all. */
  isEmpty(node: NodeId, digest: string): boolean {
    const report = this.#latest.get(node);
    return report?.digest === digest && report.extras.size + report.hints.size === 0;
  }

  /** Presumes that each former owner still has the partitions that it has lost, unless it has already reported under the new ring. */
  ringChanged(moves: Moves, { members, out, known }: Ring, digest: string): void {
    for (const node of this.#confirmed.keys()) {
      if (!members.has(node) && !out.has(node)) this.#confirmed.delete(node);
    }
    for (const [node, partitions] of moves) {
      const before = this.#presumed.get(node) ?? [];
      this.#presumed.set(node, new Set([...before, ...partitions]));
    }
    for (const node of this.#presumed.keys()) {
      if (!known.has(node)) this.#presumed.delete(node);
    }
    for (const [node, report] of this.#latest) {
      if (report.digest === digest) this.#confirm(node, report);
    }
  }

  /** The link to a node has closed. `keepsReport` is false for a visitor: there are too many of them. */
  lost(node: NodeId, keepsReport: boolean): void {
    this.#latest.delete(node);
    if (!keepsReport) this.#confirmed.delete(node);
  }

  mayHave(node: NodeId, partition: Partition): boolean {
    return this.#latest.get(node)?.extras.has(partition) || this.#presumed.get(node)?.has(partition) || false;
  }

  /** Whether the node has reported that it has nothing of the partition. */
  isClear(node: NodeId, partition: Partition): boolean {
    const report = this.#confirmed.get(node);
    return report !== undefined && !report.extras.has(partition) && !report.hints.has(partition);
  }
}
