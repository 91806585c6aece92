/**
 * A circuit breaker for each peer whose disk has refused a copy ([STO-11]).
 *
 *   a refusal ─► paused ─ an event, or the delay ─► one copy at a time ─ each ack allows one more ─► no limit
 *
 * The invariant: each pause ends, with or without an event.
 */

import type { NodeId } from '../ids.ts';
import { retryDelay, wakingRetryDelay } from '../retry-policy.ts';
import { keeperZone } from '../ring/kept.ts';

/** After so many acks in a row, the peer is like any other. */
const TRUSTED_AFTER = 64;

interface Env {
  readonly now: number;
  readonly ring: { readonly members: ReadonlyMap<NodeId, { readonly zone: string }> };
  readonly reach: { isDirect(peer: NodeId): boolean };
  readonly rest: { defers(peer: NodeId): boolean; asleepUntil(peer: NodeId): number };
}

interface Breaker {
  /** Undefined once the pause is over. */
  pausedAt: number | undefined;
  /** The refusals in a row, and the acks since the last of them. */
  refusals: number;
  acks: number;
}

export class RefusingPeers {
  readonly #env: Env;
  readonly #breakers = new Map<NodeId, Breaker>();

  constructor(env: Env) {
    this.#env = env;
  }

  /** Many refusals of writes that were sent together count as one. */
  refused(peer: NodeId): void {
    if (this.isPaused(peer)) return;
    this.#breakers.set(peer, { pausedAt: this.#env.now, refusals: this.refusalsOf(peer) + 1, acks: 0 });
  }

  /** The peer has committed a copy. */
  stored(peer: NodeId): void {
    const breaker = this.#breakers.get(peer);
    this.restart(peer);
    if (breaker && ++breaker.acks >= TRUSTED_AFTER) this.clear(peer);
  }

  /** The peer may have space now, which is worth one attempt. */
  resume(peer: NodeId): void {
    const breaker = this.#breakers.get(peer);
    if (breaker) breaker.pausedAt = undefined;
  }

  /** The earlier refusals say nothing about the next copy, so the delays begin anew. */
  restart(peer: NodeId): void {
    const breaker = this.#breakers.get(peer);
    this.resume(peer);
    if (breaker) breaker.refusals = 0;
  }

  clear(peer: NodeId): void {
    this.#breakers.delete(peer);
  }

  /** A beat lasts for one step, but an attempt takes several. */
  tick(): void {
    for (const peer of this.#breakers.keys()) if (!this.isPaused(peer)) this.resume(peer);
  }

  isPaused(peer: NodeId): boolean {
    const { now, ring, reach, rest } = this.#env;
    const { pausedAt, refusals = 0 } = this.#breakers.get(peer) ?? {};
    if (pausedAt === undefined) return false;
    // A keeper that has slept has forgotten its refusal, and would not announce free space.
    const wokeAt = rest.asleepUntil(peer);
    if (wokeAt > pausedAt && wokeAt <= now) return false;
    // Only linked peers hear the keeper's announcement.
    const isKeeper = ring.members.get(peer)?.zone === keeperZone && reach.isDirect(peer);
    return now < pausedAt + (isKeeper || rest.defers(peer) ? wakingRetryDelay : retryDelay)(refusals - 1);
  }

  refusalsOf(peer: NodeId): number {
    return this.#breakers.get(peer)?.refusals ?? 0;
  }

  /** The most copies that may be under way. A disk refuses a whole commit, also those of its copies that would fit. */
  windowOf(peer: NodeId): number {
    return 1 + (this.#breakers.get(peer)?.acks ?? Number.POSITIVE_INFINITY);
  }
}
