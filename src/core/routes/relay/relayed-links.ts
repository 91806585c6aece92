/**
 * Replaces a direct link that does not open, as behind a NAT, by a link through a third node ([RELAY-1]). If this node lacks a link to a node
 * that it needs, it asks the members that it reaches. A member with links to both is a *relay*, and announces a *route* to that node
 * (relay-role.ts).
 *
 *   no link ──a route───► relayed, suspect ──a round trip──► relayed, up ──a direct link opens──► direct
 *      ▲                                                        │ its relay is lost or suspected: the next route, if there is one
 *      └────────────────────the last route ends─────────────────┘
 *
 * For all other parts a relayed link is a link. The invariants: a relay is reached directly, so a message makes one stop at most.
 * A node that has all its links sends nothing.
 * Scenarios: sim/scenarios/relays.test.ts.
 */

import { backoff } from '../../basics/backoff.ts';
import type { Needs } from '../../capabilities/needs.ts';
import type { Detector } from '../../dynamo/membership/detector.ts';
import type { DirectLinks } from '../../dynamo/membership/direct-links.ts';
import type { NodeId } from '../../ids.ts';
import type { Gateways } from '../crowd/gateways.ts';

type Env = Needs<'out' | 'random' | 'reach' | 'crowd' | 'rest' | 'group'>;

/** The most members that a node asks for a relay. */
const ASKED_MAX = 16;
/** In gossip intervals: the pause before a request that has not helped is repeated. It doubles each time. */
const PAUSE = {
  least: 2,
  most: 64,
};

export class RelayedLinks {
  readonly #env: Env;
  readonly #direct: DirectLinks;
  readonly #detector: Detector;
  readonly #gateways: Gateways;
  /** By relay, its routes: the nodes to which it will carry this node's messages. */
  readonly #routes = new Map<NodeId, ReadonlySet<NodeId>>();
  /** The peers with a relayed link, and when the relay of each was chosen. */
  readonly #chosenAt = new Map<NodeId, number>();
  /** Since when each node that is needed has had no direct link. */
  #missingSince = new Map<NodeId, number>();
  /** The last request to each member, as a text to compare. */
  readonly #requested = new Map<NodeId, string>();
  #repeatsAt = 0;
  #retries = 0;

  constructor(env: Env, direct: DirectLinks, detector: Detector, gateways: Gateways) {
    this.#env = env;
    this.#direct = direct;
    this.#detector = detector;
    this.#gateways = gateways;
  }

  get size(): number {
    return this.#chosenAt.size;
  }

  /** The peers whose relayed link works. */
  working(): NodeId[] {
    return [...this.#chosenAt.keys()].filter((node) => this.#detector.usable(node));
  }

  /** Takes all routes of a member. Returns the nodes to which it had none before. */
  announced(relay: NodeId, nodes: readonly NodeId[]): NodeId[] {
    const { self, ring } = this.#env;
    const before = this.#routes.get(relay);
    // A member that is leaving goes on relaying.
    if (!this.#direct.has(relay) || !(before || ring.members.has(relay))) return [];
    const others = nodes.filter((node) => node !== self && node !== relay);
    if (others.length > 0) this.#routes.set(relay, new Set(others));
    else this.#routes.delete(relay);
    return others.filter((node) => !before?.has(node));
  }

  /** The direct link to the peer has closed. */
  linkDown(peer: NodeId): void {
    this.#routes.delete(peer);
    this.#requested.delete(peer);
  }

  /** The relay has forgotten this node's request. */
  requestAgain(relay: NodeId): void {
    if (this.#requested.delete(relay)) this.request();
  }

  /** Whether the relay works, and has a route to the node. */
  carries(relay: NodeId, node: NodeId): boolean {
    return this.#routes.get(relay)?.has(node) === true && this.#detector.usableDirectly(relay);
  }

  /**
   * Whether this node accepts messages of `node` from this relay. The hub may always bring them. Another relay needs a route, and is refused if a
   * direct link works, except for the messages that were under way when that link opened ([RELAY-7]).
   */
  maySpeakFor(relay: NodeId, node: NodeId): boolean {
    if (relay === this.#env.group.hub) return true;
    if (!this.#routes.get(relay)?.has(node)) return false;
    return !this.#detector.usableDirectly(node) || this.#direct.age(node) < this.#env.times.requestTimeout;
  }

  /** A ping of the peer has come through this relay. Answers go the same way, so both ends soon use one that works. */
  follow(relay: NodeId, peer: NodeId): void {
    const via = this.#detector.via(peer);
    if (via === undefined || via === relay || !this.carries(relay, peer)) return;
    this.#detector.followed(peer, relay);
    this.#noteChoice(peer);
  }

  /** Gives each link the best relay. Returns the peers that have none left, and those whose messages take another way now. */
  update(): { closed: NodeId[]; moved: NodeId[] } {
    const closed: NodeId[] = [];
    const moved: NodeId[] = [];
    const routed = [...this.#routes.values()].flatMap((nodes) => [...nodes]);
    for (const node of new Set([...this.#chosenAt.keys(), ...routed])) {
      if (this.#env.group.has(node)) {
        this.#chosenAt.delete(node);
        continue;
      }
      const via = this.#detector.via(node);
      const next = this.#detector.usableDirectly(node) ? undefined : this.#relayFor(node, via);
      if (next === undefined) this.#chosenAt.delete(node);
      if (next === via) continue;
      if (next !== undefined) this.#choose(node, next);
      // No relay is needed or left, but a direct link is open at this end. The node goes back to that link, and a ping tests it.
      else if (this.#direct.has(node)) this.#detector.routed(node, undefined);
      else closed.push(node);
      if (next !== undefined && via !== undefined) moved.push(node);
    }
    return { closed, moved };
  }

  #choose(node: NodeId, relay: NodeId): void {
    this.#detector.routed(node, relay);
    this.#noteChoice(node);
  }

  #noteChoice(node: NodeId): void {
    this.#chosenAt.set(node, this.#env.now);
    this.#env.out.mark('relayed');
    this.#env.out.notice({ kind: 'membership' });
  }

  /** A link keeps its relay while it works. If the peer is silent, the relays with a route to it are tried one after the other ([RELAY-3]). */
  #relayFor(node: NodeId, via: NodeId | undefined): NodeId | undefined {
    const { now, times, random } = this.#env;
    const relays = [...this.#routes].filter(([, nodes]) => nodes.has(node)).map(([relay]) => relay);
    const working = relays.filter((relay) => this.#detector.usableDirectly(relay));
    const keeps = via !== undefined && relays.includes(via);
    // A suspected relay may only be slow: the link stays open, as a direct one does.
    if (working.length === 0) return keeps ? via : relays[0];
    if (via === undefined || !working.includes(via)) return random.pick(working, 1)[0];
    const hasHadTurn = now - (this.#chosenAt.get(node) ?? now) > times.suspectAfter;
    if (this.#detector.usable(node) || !hasHadTurn) return via;
    return working[(working.indexOf(via) + 1) % working.length];
  }

  /** Time has passed: tells the members which links this node lacks, if that has changed or has not helped. */
  request(): void {
    const { now, times, ring, out, rest } = this.#env;
    const nodes = this.#missing();
    // These relays still carry a link although a direct one is open. They may have missed that this node withdrew its request, so they are told
    // again.
    const needless = [...this.#chosenAt.keys()].flatMap(
      (node) => (this.#direct.has(node) && this.#detector.via(node)) || [],
    );
    if (nodes.length + needless.length + this.#requested.size === 0) return;
    const text = nodes.join();
    const isHelped = needless.length === 0 && nodes.every((node) => this.#detector.usable(node));
    const repeats = !isHelped && now >= this.#repeatsAt && !rest.defersAll;
    const isRelay = (peer: NodeId): boolean => ring.members.has(peer) && this.#direct.has(peer);
    const members = this.#env.reach.peers().filter((peer) => isRelay(peer) && this.#detector.usableDirectly(peer));
    let isNews = false;
    for (const member of new Set([...this.#requested.keys(), ...needless, ...members.slice(0, ASKED_MAX)])) {
      const isTold = (this.#requested.get(member) ?? '') === text;
      if (isTold && (!repeats || rest.isAsleep(member))) continue;
      isNews ||= !isTold;
      out.send(member, { type: 'relay-request', nodes });
      if (nodes.length > 0) this.#requested.set(member, text);
      else this.#requested.delete(member);
    }
    if (isNews || isHelped) this.#retries = 0;
    else if (repeats) this.#retries++;
    else return;
    this.#repeatsAt = now + backoff(PAUSE, this.#retries) * times.gossip;
  }

  /** The needed nodes that have had no direct link for a gossip interval. Most links open sooner. */
  #missing(): NodeId[] {
    const { now, self, times } = this.#env;
    const missing = this.#needed().filter((node) => node !== self && !this.#direct.has(node));
    this.#missingSince = new Map(missing.map((node) => [node, this.#missingSince.get(node) ?? now]));
    return [...this.#missingSince].filter(([, since]) => now - since >= times.gossip).map(([node]) => node);
  }

  /** The nodes to which this one would have links if the network allowed all ([MEM-5], [CROWD-2]). */
  #needed(): NodeId[] {
    const { ring, crowd } = this.#env;
    const { introducedWithoutLink } = this.#env.reach;
    // With a hub, this node asks for no relay: the hub relays between its tabs anyway, and a tab outside of the group sends its own request.
    if (this.#env.group.isHub || this.#env.group.reachesHub) return [];
    const members = [...ring.members.keys()];
    if (!crowd.isOn) return [...members, ...introducedWithoutLink];
    if (!this.#gateways.linksToGatewaysOnly) return members;
    // When a crowd begins, a visitor keeps its relayed links until its gateways have heard of those members.
    return members.filter((node) => this.#chosenAt.has(node) && !this.#gateways.routes.has(node));
  }
}
