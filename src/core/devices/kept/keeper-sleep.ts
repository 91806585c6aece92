/**
 * A tab's side of the keeper's sleep ([SLEEP-2]). The keeper closes its node while the room is idle, and its link stays open. Any message wakes it,
 * so it misses no change. But it wakes without its memory, and the tab must tell it everything again.
 * Tests: sim/histories/wake-stories.ts.
 */

import type { Needs } from '../../capabilities/needs.ts';
import type { Detector } from '../../dynamo/membership/detector.ts';
import type { Membership } from '../../dynamo/membership/membership.ts';
import type { NodeId } from '../../ids.ts';
import type { PrefixWatches } from '../../lists/prefix/prefix-watches.ts';
import type { Watches } from '../../lists/watch/watch.ts';
import type { Pacing } from '../../pacing/pacing.ts';
import type { Rest } from '../../pacing/rest.ts';
import type { PresenceExchange } from '../../presence/presence-exchange.ts';
import type { RelayedLinks } from '../../routes/relay/relayed-links.ts';
import type { Handlers } from '../../step/handlers.ts';
import type { Confirmations } from '../unsynced/confirmations.ts';

interface Parts {
  readonly env: Needs<'reach'>;
  readonly membership: Membership;
  readonly detector: Detector;
  readonly rest: Rest;
  readonly pacing: Pacing;
  readonly relayedLinks: RelayedLinks;
  readonly confirmations: Confirmations;
  readonly watches: Watches;
  readonly prefixWatches: PrefixWatches;
  readonly presence: PresenceExchange;
}

export class KeeperSleep {
  readonly #parts: Parts;

  constructor(parts: Parts) {
    this.#parts = parts;
  }

  register(on: Handlers): void {
    on.inputs.handle('peer-asleep', ({ peer }) => {
      this.#parts.rest.sleeps(peer);
      this.#parts.detector.sleeps(peer);
    });
    on.inputs.handle('peer-awake', ({ peer }) => this.#woke(peer));
  }

  /** Watches at the keeper, and at the peers to which it relays, have expired and must be renewed. */
  #woke(keeper: NodeId): void {
    const { env, rest, membership, pacing, relayedLinks, confirmations, watches, prefixWatches, presence } =
      this.#parts;
    for (const peer of env.reach.linked()) if (rest.isAsleep(peer)) membership.greet(peer);
    rest.woke(keeper);
    pacing.carried.lost(keeper);
    relayedLinks.requestAgain(keeper);
    confirmations.peerChanged(keeper);
    watches.renew();
    prefixWatches.update();
    presence.keeperWoke(keeper);
  }
}
