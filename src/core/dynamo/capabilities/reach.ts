/**
 * Tells the parts of a node which peers they can send to now, and how, so that a coordinator can choose the first healthy nodes of a
 * preference list (P§4.6). It combines the failure detector's verdicts (P§4.8.3) with the routes: a direct link, a *relay* (a third node that
 * forwards), or a *gateway* (a member that forwards for a non-member in a large room). It also knows which nodes are in the room but
 * unreachable, and so how many copies a write should have.
 */

import type { NodeId } from '../../ids.ts';
import type { Routes } from '../extensions/routes.ts';
import type { Facts } from './facts.ts';

export interface ReachSources {
  readonly membership: { readonly isWaiting: boolean; isLeaving(peer: NodeId): boolean | undefined };
  readonly detector: {
    usable(node: NodeId): boolean;
    via(node: NodeId): NodeId | undefined;
    linked(): readonly NodeId[];
    isLinked(node: NodeId): boolean;
    heardAt(node: NodeId): number | undefined;
    silentMs(node: NodeId): number;
    roundTrip(node: NodeId): number | undefined;
  };
  readonly directLinks: { has(peer: NodeId): boolean };
  readonly routes: Pick<Routes, 'crowd' | 'group' | 'gateways'>;
}

export class Reach {
  /** The nodes that the signaling server lists in the room, and to which the driver has no link. */
  introducedWithoutLink: readonly NodeId[] = [];
  /** Whether the signaling server has listed the room's nodes at any time since this node's start ([PUT-15]). */
  isIntroduced = true;
  readonly #facts: Facts;
  readonly #sources: ReachSources;

  constructor(facts: Facts, sources: ReachSources) {
    this.#facts = facts;
    this.#sources = sources;
  }

  /** Whether a request sent now will likely be answered. */
  isUsable(node: NodeId): boolean {
    const { detector } = this.#sources;
    const { gateways } = this.#sources.routes;
    return node === this.#facts.self || detector.usable(node) || gateways.routes.has(node);
  }

  /** Whether messages reach the node without a relay or gateway. Only such a link carries multi-key messages ([ROUND-1], [AE-7]). */
  isDirect(node: NodeId): boolean {
    const { detector, directLinks } = this.#sources;
    return node === this.#facts.self || (directLinks.has(node) && detector.via(node) === undefined);
  }

  isUsableDirectly(node: NodeId): boolean {
    return this.isDirect(node) && this.isUsable(node);
  }

  /** Like `isDirect`, but false for this node itself. */
  isDirectPeer(node: NodeId): boolean {
    return node !== this.#facts.self && this.isDirect(node);
  }

  /** The node itself if it is linked, else the gateway to it. */
  nextHop(node: NodeId): NodeId | undefined {
    const { detector } = this.#sources;
    const { gateways } = this.#sources.routes;
    return detector.isLinked(node) ? node : gateways.routes.get(node);
  }

  /** The node time of the last message from the peer, or from the gateway to it. */
  lastMessageAt(peer: NodeId): number {
    const { detector } = this.#sources;
    const { gateways } = this.#sources.routes;
    return detector.heardAt(gateways.routes.get(peer) ?? peer) ?? 0;
  }

  /** The round-trip time in ms. Until the peer has answered a ping, it is the shortest one to any peer, or else the longest wait so far. */
  roundTripTo(peer: NodeId): number {
    const { detector } = this.#sources;
    const known = detector.roundTrip(peer);
    if (known !== undefined) return known;
    const others = this.peers().flatMap((other) => detector.roundTrip(other) ?? []);
    return others.length > 0
      ? Math.min(...others)
      : Math.max(0, ...this.peers().map((other) => detector.silentMs(other)));
  }

  /**
   * Whether a get may ask the node. A visitor in a crowd (a large room) may also ask former members: they keep links to all gateways while they hand
   * their data over.
   */
  isReadable(node: NodeId): boolean {
    const { known, members } = this.#facts.ring;
    return this.isUsable(node) || (this.#sources.routes.crowd.isVisitor && known.has(node) && !members.has(node));
  }

  /** The peers with a link, direct or relayed, suspected or not. */
  linked(): readonly NodeId[] {
    return this.#sources.detector.linked();
  }

  /** The linked peers with which this node gossips. Left out are this member's visitors in a crowd, and the tabs that get their news from the hub. */
  peers(): readonly NodeId[] {
    const { crowd, group } = this.#sources.routes;
    if (!crowd.isOn && group.hub === undefined) return this.linked();
    return this.linked().filter((peer) => !crowd.isOwnVisitor(peer) && !group.isQuiet(peer));
  }

  /** The peers with a link, and the members that a gateway reaches ([CROWD-3]). */
  reached(): readonly NodeId[] {
    const { routes } = this.#sources.routes.gateways;
    return routes.size > 0 ? [...new Set([...this.linked(), ...routes.keys()])] : this.linked();
  }

  /** The gateway that watches for this node, if it is a visitor in a crowd ([CROWD-4]). */
  get home(): NodeId | undefined {
    return this.#sources.routes.gateways.usable[0];
  }

  /** Whether a peer is leaving the ring, and so takes nothing over. Undefined if it has not said. */
  isLeaving(peer: NodeId): boolean | undefined {
    return this.#sources.membership.isLeaving(peer);
  }

  /** The bytes of states that may be under way to a peer. Behind a relay, all senders share one link, and so one window. */
  windowTo(peer: NodeId): number {
    const isRelayed = this.#sources.detector.via(peer) !== undefined;
    const { limits, ring } = this.#facts;
    const senders = this.#sources.routes.group.hub === undefined ? this.peers().length : ring.members.size;
    return limits.windowBytes / (isRelayed ? Math.max(1, senders) : 1);
  }

  /** The nodes in the room that no link reaches, not even a relayed one. */
  get unlinked(): readonly NodeId[] {
    const { detector } = this.#sources;
    return this.introducedWithoutLink.filter((node) => detector.via(node) === undefined || !detector.usable(node));
  }

  /**
   * How many copies a write should have: N, or the number of nodes in the room if that is less. Nodes that no link reaches count beside the members,
   * so that a node that is cut off does not take its single copy for enough ([PUT-12]).
   */
  get copies(): number {
    const { members, n } = this.#facts.ring;
    if (members.size >= n || this.mayBeApart) return n;
    return Math.max(1, Math.min(n, new Set([...members.keys(), ...this.unlinked]).size));
  }

  /**
   * Whether this ring may be only a part of the room. Without the signaling server, a node of a small ring cannot tell if it is alone
   * ([PUT-15]). A node that came by an invitation knows that the room has other nodes ([INV-3]).
   */
  get mayBeApart(): boolean {
    const { members, n } = this.#facts.ring;
    return this.#sources.membership.isWaiting || (!this.isIntroduced && members.size < n);
  }
}
