/**
 * Makes this member a *relay* for two nodes that cannot link directly, as behind NATs ([RELAY-1]). Peers tell the member to which nodes they lack
 * a link. If it has a direct link to such a node, it announces a *route* to both ends, and carries their messages. The route ends when one of its
 * two links closes, or neither end asks for it any more.
 * As the hub, it relays between its tabs without announced routes, and fans a tab's put out to the key's other owners ([GROUP-4]).
 * The invariant: each `relay-offer` lists all routes of its receiver, so a later one makes up for a lost one.
 * Scenarios: sim/scenarios/relays.test.ts.
 */

import type { Needs } from '../../capabilities/needs.ts';
import type { DirectLinks } from '../../dynamo/membership/direct-links.ts';
import type { NodeId } from '../../ids.ts';
import { isVisitorMessage, type MessageOf, type Relayed } from '../../message.ts';
import type { Handlers } from '../../step/handlers.ts';

export class RelayRole {
  readonly #env: Needs<'out' | 'group'>;
  readonly #direct: DirectLinks;
  /** The nodes that each peer has last asked for. */
  readonly #requests = new Map<NodeId, readonly NodeId[]>();
  /** The routes that were last announced to each peer, by their other ends. */
  #announced = new Map<NodeId, ReadonlySet<NodeId>>();
  /** The peers that may have missed their last list of routes. */
  readonly #toRemind = new Set<NodeId>();

  constructor(env: Needs<'out' | 'group'>, direct: DirectLinks) {
    this.#env = env;
    this.#direct = direct;
  }

  register(on: Handlers): void {
    on.messages.handle('relay-request', ({ nodes }, from) => this.requested(from, nodes));
    on.messages.intercept('relay', ({ to, message }, from) => {
      if (to !== undefined) this.forward(from, to, message);
      return to !== undefined;
    });
    on.messages.intercept('store', (store, from) => {
      if (store.also && this.#env.group.isHub) this.spread(from, store);
    });
  }

  requested(peer: NodeId, nodes: readonly NodeId[]): void {
    if (!this.#direct.has(peer)) return;
    if (nodes.length > 0) this.#requests.set(peer, nodes);
    else this.#requests.delete(peer);
    // A peer repeats its request while a relayed link does not work. Either end may have missed its list of routes.
    const announced = this.#announced.get(peer);
    if (announced) for (const node of [peer, ...announced]) this.#toRemind.add(node);
    else this.update();
  }

  /** The direct link to the peer has closed, and with it each relayed link that went over it. */
  linkDown(peer: NodeId, saidGoodbye: boolean): void {
    this.#requests.delete(peer);
    this.#announced.delete(peer);
    this.update(saidGoodbye ? peer : undefined);
  }

  /**
   * Passes a message on, if this member has announced that route. The hub's tabs need no announcement, and nor do the requests of visitors in a large
   * room, or their answers ([CROWD-3]).
   */
  forward(from: NodeId, to: NodeId, message: Relayed): void {
    const isInGroup = this.#env.group.isHub && [from, to].every((node) => this.#direct.has(node));
    const mayPass = isInGroup || isVisitorMessage(message) ? this.#direct.has(to) : this.#announced.get(from)?.has(to);
    if (mayPass) this.#env.out.send(to, { type: 'relay', from, message });
    // The sender pings along a route that this member does not have, so it has missed an update. It gets its routes again.
    else if (message.type === 'ping' && this.#isSettled(from)) this.#toRemind.add(from);
  }

  /** Passes a put on to its other owners, each of which answers the writer ([GROUP-4]). */
  spread(from: NodeId, { also, standIns = [], ...store }: MessageOf<'store'>): void {
    for (const to of new Set(also)) {
      if (!this.#direct.has(to)) continue;
      const hintFor = standIns.filter(({ by }) => by === to).map((hint) => hint.for);
      this.forward(from, to, { ...store, hintFor });
    }
  }

  /** Tells each peer whose routes have changed, or that may have missed them. `closed`: a node that has just said goodbye. */
  update(closed?: NodeId): void {
    if (this.#requests.size + this.#announced.size + this.#toRemind.size === 0) return;
    const before = this.#announced;
    this.#announced = this.#routes();
    for (const peer of new Set([...before.keys(), ...this.#announced.keys(), ...this.#toRemind])) {
      const nodes = [...(this.#announced.get(peer) ?? [])];
      const old = before.get(peer) ?? new Set();
      const isSame = nodes.length === old.size && nodes.every((node) => old.has(node));
      if ((isSame && !this.#toRemind.has(peer)) || !this.#direct.has(peer)) continue;
      this.#env.out.send(peer, { type: 'relay-offer', nodes, ...(closed !== undefined && { closed }) });
    }
    this.#toRemind.clear();
  }

  #routes(): Map<NodeId, ReadonlySet<NodeId>> {
    const routes = new Map<NodeId, Set<NodeId>>();
    const add = (to: NodeId, node: NodeId) => routes.set(to, (routes.get(to) ?? new Set<NodeId>()).add(node));
    for (const [peer, nodes] of this.#requests) {
      for (const node of nodes) {
        if (node === peer || !this.#isSettled(node)) continue;
        add(peer, node);
        add(node, peer);
      }
    }
    return routes;
  }

  /** Whether the node's link is old enough for a route to it. A node that has just connected first gets a gossip interval to open direct links. */
  #isSettled(node: NodeId): boolean {
    return this.#direct.has(node) && this.#direct.age(node) >= this.#env.times.gossip;
  }
}
