/**
 * When a visitor that has a gateway may dial a further member ([CROWD-15]). Behind a NAT, it may never find a better one.
 * The invariant: while nothing changes, the pauses grow, whether or not the links open.
 * Scenarios: sim/scenarios/relays.test.ts.
 */

import { linkRetryDelay } from '../basics/retry-policy.ts';
import type { Facts } from '../capabilities/facts.ts';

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

  /** Counts a try, if one is due. For a `need`, a second gateway or a way to a member, each member first has its turn. */
  take(reason: 'need' | 'balance'): boolean {
    const { now, ring } = this.#env;
    const retries = this.#count - (reason === 'need' ? ring.members.size : 1);
    if (retries >= 0 && now < this.#lastAt + linkRetryDelay(retries)) return false;
    this.#count++;
    this.#lastAt = now;
    return true;
  }
}
