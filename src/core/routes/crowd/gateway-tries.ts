/**
 * Ends the search of a visitor in a large room for a second or a better *gateway*, a member that carries its messages ([CROWD-15]). Behind a
 * NAT it may never find one, and each failed attempt costs hundreds of packets. So a visitor that has a gateway tries each member once.
 * The invariant: while the same members are present, the pauses between all further tries grow, whether or not the links open.
 * Scenarios: sim/scenarios/relays.test.ts.
 */

import { linkRetryDelay } from '../../basics/retry-policy.ts';
import type { Needs } from '../../capabilities/needs.ts';
import type { NodeId } from '../../ids.ts';

export class GatewayTries {
  readonly #env: Needs<'random'>;
  /** In the order of the tries. */
  readonly #tried = new Map<NodeId, 'dialled' | 'failed'>();
  #gateways: readonly NodeId[] = [];
  /** The members that the gateways reach. */
  #present: ReadonlySet<NodeId> = new Set();
  #repeats = 0;
  #repeatsAt = 0;

  constructor(env: Needs<'random'>) {
    this.#env = env;
  }

  update(gateways: readonly NodeId[], present: ReadonlySet<NodeId>): void {
    const hasLost = gateways.length < this.#gateways.length;
    // Other gateways may report other members, although none has come.
    const areSame = gateways.every((node) => this.#gateways.includes(node));
    for (const [node, outcome] of this.#tried) {
      const isBack = areSame && present.has(node) && !this.#present.has(node);
      const isWorthTrying = isBack || gateways.length === 0 || (hasLost && outcome === 'dialled');
      if (isWorthTrying || !this.#env.ring.members.has(node)) this.#tried.delete(node);
      else if (gateways.includes(node)) this.#tried.set(node, 'dialled');
    }
    if (hasLost) [this.#repeats, this.#repeatsAt] = [0, 0];
    this.#gateways = gateways;
    this.#present = present;
  }

  /** Whether the visitor may try the member now, if it needs a second gateway or a route. */
  allows(member: NodeId): boolean {
    return !this.#tried.has(member) || this.#env.now >= this.#repeatsAt;
  }

  /** The first of these members that is untried. Otherwise the one that was tried longest ago, if the pause is over. */
  next(members: readonly NodeId[]): NodeId | undefined {
    const untried = members.find((node) => !this.#tried.has(node));
    return untried ?? [...this.#tried.keys()].find((node) => members.includes(node) && this.allows(node));
  }

  /** A failure rules out only that member: the NAT may be the member's, and then all visitors fail with it. */
  allowsRedirect(member: NodeId): boolean {
    return this.#tried.get(member) !== 'failed' && this.allows(member);
  }

  dialled(member: NodeId): void {
    const { now, random } = this.#env;
    const isRepeat = this.#tried.delete(member);
    this.#tried.set(member, 'dialled');
    // The jitter spreads the tries of visitors that came together.
    if (isRepeat) this.#repeatsAt = now + linkRetryDelay(this.#repeats++) * (1 + random.below(100) / 100);
  }

  failed(member: NodeId): void {
    this.#tried.set(member, 'failed');
  }
}
