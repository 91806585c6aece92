/**
 * Counts the acks of one put, and tells whether they meet the write quorum W (P§4.5). put.ts sends the messages and keeps the deadlines.
 * The invariant: a node counts once, however often it answers ([PUT-3]).
 */
import type { NodeId } from '../../ids.ts';
import type { PutOutcome } from '../../message.ts';

/** How a node has committed a write. */
export interface Ack {
  readonly primary: boolean;
  /** Whether the commit reached the disk itself. */
  readonly strict: boolean;
}

export class Tally {
  readonly needed: number;
  readonly #acks = new Map<NodeId, Ack>();

  constructor(needed: number) {
    this.needed = needed;
  }

  acked(node: NodeId, ack: Ack): void {
    if (!this.#acks.has(node)) this.#acks.set(node, ack);
  }

  get met(): boolean {
    return this.#acks.size >= this.needed;
  }

  /** In the order in which they came. */
  get acks(): readonly NodeId[] {
    return [...this.#acks.keys()];
  }

  /** How many of the acks come from owners. */
  get owners(): number {
    return [...this.#acks.values()].filter(({ primary }) => primary).length;
  }

  /** How many primaries have committed strictly. */
  get durable(): number {
    return [...this.#acks.values()].filter(({ primary, strict }) => primary && strict).length;
  }
}

/** If the policy is 'reject', a put under quorum fails. It is not rolled back ([PUT-4]). */
export function underPolicy(outcome: PutOutcome, policy: 'accept' | 'reject'): PutOutcome {
  if (policy === 'accept' || !outcome.ok || outcome.quorum === 'met') return outcome;
  return { ok: false, error: 'quorum', acks: outcome.acks, needed: outcome.needed };
}
