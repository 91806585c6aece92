/**
 * On a *beat*, the periodic moment at which idle links send their routine messages (rest.ts), this file sends the gossip, watch renewals and
 * anti-entropy that those links have put off. It does not wait for their timers. The other routine messages follow in the same tick ([NET-19]).
 */

import type { Needs } from '../capabilities/needs.ts';
import type { Membership } from '../dynamo/membership/membership.ts';
import type { Rest } from './rest.ts';

interface Parts {
  readonly env: Needs<'events' | 'reach'>;
  readonly rest: Rest;
  readonly membership: Membership;
  readonly watches: { renew(): void };
}

export class Beats {
  readonly #parts: Parts;

  constructor(parts: Parts) {
    this.#parts = parts;
  }

  tick(): void {
    const { env, rest, membership, watches } = this.#parts;
    if (!rest.tick()) return;
    const resting = env.reach
      .linked()
      .filter((peer) => rest.isResting(peer) && !rest.isAsleep(peer) && !rest.defers(peer));
    if (resting.length === 0) return;
    for (const peer of resting) membership.greet(peer);
    watches.renew();
    env.events.emit('repairDue');
  }
}
