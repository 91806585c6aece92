/**
 * Records which peers have a direct link to this node, and since when. Relaying needs to tell direct links from relayed ones,
 * and the failure detector counts both as links.
 */

import type { NodeId } from '../../ids.ts';
import type { Facts } from '../capabilities/facts.ts';

export class DirectLinks {
  readonly #env: Facts;
  /** When each link has opened. */
  readonly #links = new Map<NodeId, number>();

  constructor(env: Facts) {
    this.#env = env;
  }

  linkUp(peer: NodeId): void {
    this.#links.set(peer, this.#env.now);
  }

  linkDown(peer: NodeId): void {
    this.#links.delete(peer);
  }

  has(peer: NodeId): boolean {
    return this.#links.has(peer);
  }

  /** For how many ms the link has been open; 0 if there is none. */
  age(peer: NodeId): number {
    const { now } = this.#env;
    return now - (this.#links.get(peer) ?? now);
  }
}
