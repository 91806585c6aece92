/**
 * Peers whose disk has refused a write ([STO-11]): hints and repairs wait before they go there again, longer
 * each time. The invariant: a peer that has taken a write since, or was out of reach, is not held back.
 */

import { backoff } from '../backoff.ts';
import type { Facts } from '../capabilities/facts.ts';
import type { NodeId } from '../ids.ts';

/** Milliseconds after the first refusal; each further one doubles it, up to the last. */
const firstMs = 1000;
const lastMs = 30_000;

interface Pause {
  readonly until: number;
  readonly refusals: number;
}

export class RefusingPeers {
  readonly #env: Pick<Facts, 'now'>;
  readonly #pauses = new Map<NodeId, Pause>();

  constructor(env: Pick<Facts, 'now'>) {
    this.#env = env;
  }

  /** Many refusals of writes that were sent together count as one. */
  refused(peer: NodeId): void {
    if (this.isPaused(peer)) return;
    const before = this.#pauses.get(peer)?.refusals ?? 0;
    const ms = backoff({ least: firstMs, most: lastMs }, before);
    this.#pauses.set(peer, { until: this.#env.now + ms, refusals: before + 1 });
  }

  /** The peer takes writes again, or was suspected. */
  clear(peer: NodeId): void {
    this.#pauses.delete(peer);
  }

  isPaused(peer: NodeId): boolean {
    return this.#env.now < (this.#pauses.get(peer)?.until ?? Number.NEGATIVE_INFINITY);
  }
}
