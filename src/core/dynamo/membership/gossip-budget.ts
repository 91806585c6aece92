/**
 * Limits the rate of membership gossip (P§4.8.1) to peers with a long round trip ([MEM-35]). When twenty phones meet, each one's history changes
 * dozens of times. If each told each change to all, their uplinks would carry nothing else for seconds.
 *
 * The invariant: a peer whose message was held back later gets a `status` with this node's digest, which starts the exchange again.
 * Shortcut: without it, sixteen phones that meet with separate rings take 2.7 MB, which is over the bound of their test.
 * Tests: sim/histories/everyday/stories.ts.
 */

import type { NodeId } from '../../ids.ts';
import type { MessageOf } from '../../message.ts';
import type { Needs } from '../capabilities/needs.ts';

/** In ms. A peer with a shorter round trip is not on a slow connection. */
const NEAR_MS = 50;
/** The messages without events, and the events, that each tick allows. Together they take about a fifth of 0.5 Mbit/s. */
const PER_TICK = { digests: 8, events: 40 };
/** Unused allowance adds up over this many ticks, so a single change reaches all peers at once. */
const SAVED_TICKS = 3;

type Env = Needs<'placement' | 'reach' | 'routes'>;

export class GossipBudget {
  readonly #env: Env;
  readonly #left = { digests: SAVED_TICKS * PER_TICK.digests, events: SAVED_TICKS * PER_TICK.events };
  /** The peers that have had their first `status`, which never waits. */
  readonly #greeted = new Set<NodeId>();
  /** The peers that are owed a `status`, in the order in which they began to wait. */
  readonly #owed = new Set<NodeId>();

  constructor(env: Env) {
    this.#env = env;
  }

  /** Returns whether the message may leave now. */
  spend(peer: NodeId, message: MessageOf<'status' | 'history' | 'news'>): boolean {
    const events = message.type === 'status' ? 0 : message.events.length;
    const kind = events > 0 ? 'events' : 'digests';
    if (this.#left[kind] > 0) {
      // A very long history must not silence this node for minutes.
      this.#left[kind] -= Math.min(Math.max(1, events), SAVED_TICKS * PER_TICK[kind]);
    } else if (this.#isBounded(peer)) {
      this.#owed.add(peer);
      return false;
    }
    if (message.type === 'status') {
      this.#owed.delete(peer);
      this.#greeted.add(peer);
    }
    return true;
  }

  #isBounded(peer: NodeId): boolean {
    const { self, placement, reach, routes } = this.#env;
    if (placement.isKept(self) || placement.isKept(peer) || routes.crowd.isOwnVisitor(peer)) return false;
    return this.#greeted.has(peer) && reach.roundTripTo(peer) > NEAR_MS;
  }

  lost(peer: NodeId): void {
    this.#owed.delete(peer);
    this.#greeted.delete(peer);
  }

  /** Refills the allowance, and returns the waiting peers that get their `status` now. Two messages of the allowance stay for answers to peers. */
  tick(): NodeId[] {
    for (const kind of ['digests', 'events'] as const)
      this.#left[kind] = Math.min(this.#left[kind] + PER_TICK[kind], SAVED_TICKS * PER_TICK[kind]);
    const due = [...this.#owed].slice(0, this.#left.digests - 2);
    for (const peer of due) this.#owed.delete(peer);
    return due;
  }
}
