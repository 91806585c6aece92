/**
 * Records which peers have a direct link to this node, since when, and with which protocol version. Relaying needs to tell direct links from
 * relayed ones, and the failure detector counts both as links.
 */
import type { Facts } from '../capabilities/facts.ts';
import type { NodeId } from '../ids.ts';
import { type Feature, hasFeature } from '../messages/protocol.ts';

interface DirectLink {
  readonly openedAt: number;
  readonly protocol: number | undefined;
}

export class DirectLinks {
  readonly #env: Facts;
  readonly #links = new Map<NodeId, DirectLink>();

  constructor(env: Facts) {
    this.#env = env;
  }

  /** `protocol`: the peer's, if it is older than this node's. */
  up(peer: NodeId, protocol: number | undefined): void {
    this.#links.set(peer, { openedAt: this.#env.now, protocol });
  }

  down(peer: NodeId): void {
    this.#links.delete(peer);
  }

  has(peer: NodeId): boolean {
    return this.#links.has(peer);
  }

  /** For how many ms the link has been open; 0 if there is none. */
  age(peer: NodeId): number {
    const { now } = this.#env;
    return now - (this.#links.get(peer)?.openedAt ?? now);
  }

  /** Whether the peer is linked, and knows the messages of the feature. An older build may count them as malformed. */
  knows(peer: NodeId, feature: Feature): boolean {
    const link = this.#links.get(peer);
    return link !== undefined && hasFeature(link.protocol, feature);
  }
}
