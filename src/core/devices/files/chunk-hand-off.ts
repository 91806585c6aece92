/**
 * The chunks of files have no owners and are in no Merkle tree, so anti-entropy does not move them. This file sends the chunks
 * that this node should not keep to a node that stores all files, and then drops them ([BLOB-10]).
 * These *owed* chunks are those without the mark `heldOnly`: the application has released them, or they were left here for an
 * absent node.
 *
 * The invariant: a node drops a chunk only when a node that stores all files has just committed its state. For a leaving node, any member
 * that stays is enough: that member passes the chunk on.
 * Tests: tests/stores/files/visits.test.ts.
 */
import type { Needs } from '../../capabilities/needs.ts';
import type { CopyOutcome } from '../../dynamo/repair/copy-queue.ts';
import type { Outgoing } from '../../dynamo/repair/outgoing.ts';
import type { Replica } from '../../dynamo/replica/replica.ts';
import { lacks } from '../../dynamo/version/state.ts';
import type { NodeId } from '../../ids.ts';

interface Parts {
  readonly env: Needs<'placement' | 'reach' | 'holds' | 'storing'>;
  readonly replica: Replica;
  readonly outgoing: Pick<Outgoing, 'add' | 'has'>;
  isUnsynced(key: string): boolean;
  isRefusing(peer: NodeId): boolean;
}

export class ChunkHandOff {
  readonly #parts: Parts;

  constructor(parts: Parts) {
    this.#parts = parts;
  }

  /** The application no longer *holds* (keeps a local copy of) this prefix: marks its chunks as owed, unless another held prefix covers them. */
  release(prefix: string): void {
    const { env } = this.#parts;
    this.#owe((key) => key.startsWith(prefix) && !env.holds.covers(key), env.storing.chunks.at(prefix));
  }

  /**
   * This node is leaving: marks as owed the chunks that have not reached another device. Even a node that owns no
   * partition must hand over its uploads.
   */
  leaves(): void {
    this.#owe(this.#parts.isUnsynced);
  }

  #owe(isDue: (key: string) => boolean, chunks: Iterable<string> = this.#parts.env.storing.chunks.all): void {
    const { replica } = this.#parts;
    for (const key of chunks) if (replica.heldOnly.has(key) && isDue(key)) replica.setHintFor(key, []);
  }

  tick(): void {
    const { env, replica, outgoing, isUnsynced } = this.#parts;
    if (env.storing.chunks.owed.size === 0 || !replica.isOpen) return;
    const takers = [...env.ring.members.keys()].filter((node) => this.#takes(node));
    const taker = takers.find((node) => env.placement.isKept(node)) ?? takers[0];
    if (taker === undefined) return;
    const due = [...env.storing.chunks.owed].filter((key) => env.leaves || !isUnsynced(key));
    for (const key of due.slice(0, env.limits.pageKeys)) {
      if (outgoing.has(taker, key, 'hint')) continue;
      outgoing.add(taker, key, { reason: 'hint', strict: true, known: [] }, (outcome) =>
        this.#ended(key, taker, outcome),
      );
    }
  }

  /**
   * Whether owed chunks may go to this peer. Usually it must store all files. A leaving node cannot wait for such a
   * peer, and takes any member, which passes the chunks on.
   */
  #takes(peer: NodeId): boolean {
    const { env, isRefusing } = this.#parts;
    if (peer === env.self || !env.reach.isUsable(peer) || env.reach.isLeaving(peer) || isRefusing(peer)) return false;
    return env.leaves || (env.storing.storesAllFiles(peer) && !env.storing.storesAllFiles(env.self));
  }

  #ended(key: string, taker: NodeId, outcome: CopyOutcome): void {
    const { env, replica } = this.#parts;
    const hasAll = outcome.kind === 'stored' && !outcome.lacksValue && !lacks(outcome.state, replica.state(key));
    if (hasAll && this.#takes(taker)) replica.drop(key, env.holds.covers(key));
  }
}
