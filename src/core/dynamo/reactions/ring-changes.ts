/**
 * Notices that the membership history has changed, and makes the parts of the node adapt to the new ring by the event `ringChanged`.
 * The invariant: the parts adapt once to each history, before the node reports its partitions to peers.
 * Scenarios: sim/scenarios/membership.test.ts.
 */

import type { Handlers } from '../../step/handlers.ts';
import type { Needs } from '../capabilities/needs.ts';
import type { Membership } from '../membership/membership.ts';
import type { AntiEntropy } from '../repair/anti-entropy.ts';
import type { HandOff } from '../repair/hand-off.ts';
import type { Replica } from '../replica/replica.ts';
import { foundedAt } from '../ring/history.ts';

interface Parts {
  readonly env: Needs<'events' | 'reach'>;
  readonly membership: Membership;
  readonly replica: Replica;
  readonly handOff: HandOff;
  readonly antiEntropy: AntiEntropy;
}

export class RingChanges {
  readonly #parts: Parts;
  /** The digest of the history to which all parts have adapted. */
  #digest: string;
  /** When the ring of that history was founded, and how many nodes it knew. */
  #ring: { readonly foundedAt: number | undefined; readonly nodes: number } = { foundedAt: undefined, nodes: 0 };

  constructor(parts: Parts) {
    this.#parts = parts;
    this.#digest = parts.membership.digest;
  }

  register(on: Handlers): void {
    const { membership } = this.#parts;
    on.requests.handle('remove', ({ node }, { id }) => {
      membership.asked(id, [{ kind: 'remove', node }]);
      this.check();
    });
    on.requests.handle('configure', ({ config }, { id }) => {
      membership.configure(id, config);
      this.check();
    });
  }

  /** The history may have changed. */
  check(): void {
    const { env, membership } = this.#parts;
    if (membership.digest === this.#digest) return;
    this.#digest = membership.digest;
    env.events.emit('ringChanged');
  }

  /**
   * Two rings that were founded apart may have become one. If the other was older and at least as large, this node counts as a new owner: it had
   * all data of its own ring, but has little of the other ring's ([GET-9]).
   */
  repartition(): void {
    const { env, membership, replica, handOff } = this.#parts;
    replica.repartition(env.ring.partitions);
    const before = this.#ring;
    this.#ring = { foundedAt: foundedAt(membership.history), nodes: env.ring.known.size };
    const hasUnited = before.foundedAt !== undefined && before.foundedAt !== this.#ring.foundedAt;
    if (hasUnited && this.#ring.nodes >= 2 * before.nodes) handOff.clear();
  }

  /** Gossips the change, and compares with the nodes that share partitions with this one in the new ring. */
  tellPeers(): void {
    const { env, membership, handOff, antiEntropy } = this.#parts;
    const toTell = new Set(membership.announce() ? [] : membership.toTell());
    const partners = handOff.partners();
    for (const peer of env.reach.reached()) {
      if (toTell.has(peer)) membership.greet(peer);
      if (partners.has(peer)) antiEntropy.due(peer);
    }
  }
}
