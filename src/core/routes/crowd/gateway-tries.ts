/**
 * Backoff for a visitor in a large room that looks for a second or a better *gateway*, a member that carries its messages ([CROWD-15]). Behind a
 * NAT it may never find one, and each failed attempt costs hundreds of packets.
 * The invariant: while nothing changes, the pauses grow, whether or not the links open.
 * Scenarios: sim/scenarios/relays.test.ts.
 */

import { linkRetryDelay } from '../../basics/retry-policy.ts';
import type { Facts } from '../../dynamo/capabilities/facts.ts';

export class GatewayTries {
  readonly #env: Facts;
  #situation = '';
  #count = 0;
  #lastAt = 0;

  constructor(env: Facts) {
    this.#env = env;
  }

  /** `situation`: the facts whose change is a reason to try again, as a text to compare. */
  update(situation: string): void {
    if (situation !== this.#situation) this.#count = 0;
    this.#situation = situation;
  }

  /**
   * Returns whether a try is due, and counts it. A `need` (a second gateway, or a route to a member) gets one try for each member before the
   * pauses begin.
   */
  take(reason: 'need' | 'balance'): boolean {
    const { now, ring } = this.#env;
    const retries = this.#count - (reason === 'need' ? ring.members.size : 1);
    if (retries >= 0 && now < this.#lastAt + linkRetryDelay(retries)) return false;
    this.#count++;
    this.#lastAt = now;
    return true;
  }
}
