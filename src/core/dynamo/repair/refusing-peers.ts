/**
 * A peer with a full or failing disk refuses hints and repairs, and sending them again at once would waste the link. This file
 * is a circuit breaker for each such peer: it pauses the copies with a growing delay, and then resumes them slowly ([STO-11]).
 *
 *   a refusal ─► paused ─ an event, or the delay ─► one copy at a time ─ each ack allows one more ─► no limit
 *
 * The invariant: each pause ends, either by its delay or by an event, such as the peer's announcement of free space.
 */

import { retryDelay, wakingRetryDelay } from '../../basics/retry-policy.ts';
import type { NodeId } from '../../ids.ts';
import type { Handlers } from '../../step/handlers.ts';
import type { Needs } from '../capabilities/needs.ts';
import { keeperZone } from '../ring/kept.ts';

/** After this many acks in a row, the peer's breaker is removed. */
const TRUSTED_AFTER = 64;

interface Env {
  readonly now: number;
  readonly ring: { readonly members: ReadonlyMap<NodeId, { readonly zone: string }> };
  readonly reach: { isDirect(peer: NodeId): boolean };
  readonly pacing: { readonly idle: { defers(peer: NodeId): boolean; asleepUntil(peer: NodeId): number } };
}

interface Breaker {
  /** Undefined once the pause is over. */
  pausedAt: number | undefined;
  /** `refusals`: how many there were since the backoff last began anew. `acks`: how many copies the peer has stored since the last refusal. */
  refusals: number;
  acks: number;
  /** Whether the refused copy was sent alone. If not, it may fit by itself, and the pause is short. */
  readonly wasAlone: boolean;
}

export class RefusingPeers {
  readonly #env: Env;
  readonly #breakers = new Map<NodeId, Breaker>();

  constructor(env: Env) {
    this.#env = env;
  }

  register(on: Handlers, { env }: { readonly env: Needs<'placement'> }): void {
    // An ack of a put also shows that the peer has space. A kept node is the exception: it takes edits while it refuses files.
    on.messages.intercept('stored', (_, from) => {
      if (!env.placement.isKept(from)) this.resume(from);
    });
  }

  /** Many refusals of writes that were sent together count as one. */
  refused(peer: NodeId): void {
    if (this.isPaused(peer)) return;
    const { refusals = 0, acks } = this.#breakers.get(peer) ?? {};
    this.#breakers.set(peer, { pausedAt: this.#env.now, refusals: refusals + 1, acks: 0, wasAlone: acks === 0 });
  }

  /**
   * The peer has committed a copy, which ends the pause and resets the backoff. The keeper keeps its backoff: even when it is full, a small
   * copy fits now and then, and that is no reason to wake it more often.
   */
  stored(peer: NodeId): void {
    const breaker = this.#breakers.get(peer);
    if (this.#isKeeper(peer)) this.resume(peer);
    else this.restart(peer);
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

  /**
   * Records the end of the pauses that are over. On an idle link, `isPaused` may be false only in the one step in which
   * the link sends its routine messages, but an attempt takes several steps.
   */
  tick(): void {
    for (const peer of this.#breakers.keys()) if (!this.isPaused(peer)) this.resume(peer);
  }

  isPaused(peer: NodeId): boolean {
    const { now } = this.#env;
    const { idle } = this.#env.pacing;
    const { pausedAt, refusals = 0, wasAlone } = this.#breakers.get(peer) ?? {};
    if (pausedAt === undefined) return false;
    // A keeper that has slept has forgotten its refusal, and would not announce free space.
    const wokeAt = idle.asleepUntil(peer);
    if (wokeAt > pausedAt && wokeAt <= now) return false;
    const delay = this.#isKeeper(peer) || idle.defers(peer) ? wakingRetryDelay : retryDelay;
    return now < pausedAt + delay(wasAlone ? refusals - 1 : 0);
  }

  /** Whether the peer is a keeper with a direct link. Only then does this node hear it announce free space, and can afford the longer delays. */
  #isKeeper(peer: NodeId): boolean {
    const { ring, reach } = this.#env;
    return ring.members.get(peer)?.zone === keeperZone && reach.isDirect(peer);
  }

  /** The number of the peer's refusals; 0 if it has stored a copy since the last one. */
  refusalsOf(peer: NodeId): number {
    const breaker = this.#breakers.get(peer);
    return breaker?.acks === 0 ? breaker.refusals : 0;
  }

  /**
   * The most copies that may be under way to the peer. It starts at one after a refusal, since a disk refuses a whole
   * commit, including the copies in it that would fit.
   */
  windowOf(peer: NodeId): number {
    return 1 + (this.#breakers.get(peer)?.acks ?? Number.POSITIVE_INFINITY);
  }
}
