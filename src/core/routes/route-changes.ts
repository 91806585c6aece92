/**
 * Routes through a hub, a relay or a gateway open and close without any input from the driver. This file finds those changes, and emits the same
 * events as a direct link would.
 * Scenarios: sim/scenarios/groups.test.ts, sim/scenarios/relays.test.ts, sim/scenarios/crowd.test.ts.
 */

import type { Needs } from '../capabilities/needs.ts';
import type { Detector } from '../dynamo/membership/detector.ts';
import type { Membership } from '../dynamo/membership/membership.ts';
import type { PeerEvents } from '../dynamo/reactions/peer-events.ts';
import type { AntiEntropy } from '../dynamo/repair/anti-entropy.ts';
import type { NodeId } from '../ids.ts';
import type { PrefixWatches } from '../lists/prefix/prefix-watches.ts';
import type { Watches } from '../lists/watch/watch.ts';
import type { MessageOf, StatusReport } from '../message.ts';
import type { Handlers } from '../step/handlers.ts';
import type { Gateways } from './crowd/gateways.ts';
import type { Links } from './crowd/links.ts';
import type { Group } from './group/group.ts';
import type { ListedPeers } from './group/listed-peers.ts';
import type { Relay } from './relay/relay.ts';
import type { RelayedLinks } from './relay/relayed-links.ts';

interface Parts {
  readonly env: Needs<'out' | 'events' | 'reach' | 'crowd' | 'group'>;
  readonly membership: Membership;
  readonly detector: Detector;
  readonly peerEvents: PeerEvents;
  readonly antiEntropy: AntiEntropy;
  readonly group: Group;
  readonly listedPeers: ListedPeers;
  readonly relay: Relay;
  readonly relayedLinks: RelayedLinks;
  readonly links: Links;
  readonly gateways: Gateways;
  readonly watches: Watches;
  readonly prefixWatches: PrefixWatches;
  readonly deviceReports: { said(peer: NodeId, status: StatusReport): void };
}

export class RouteChanges {
  readonly #parts: Parts;
  /** Whether this node has given the notice `members-reached`. */
  #hasReachedMembers = false;

  constructor(parts: Parts) {
    this.#parts = parts;
  }

  register(on: Handlers): void {
    on.messages.handle('group', (list, hub) => this.#tabsListed(hub, list));
    on.messages.handle('relay-offer', (offer, relay) => this.#routesAnnounced(relay, offer));
    on.inputs.handle('crowd', ({ isCrowd }) => {
      this.#parts.links.announced(isCrowd);
      this.checkGateways();
    });
  }

  #tabsListed(hub: NodeId, list: MessageOf<'group'>): void {
    const { group, listedPeers, watches, prefixWatches } = this.#parts;
    group.receive(hub, list);
    listedPeers.owesAnswer();
    this.checkGroup(list.closed);
    this.checkGateways();
    watches.follow();
    prefixWatches.update();
  }

  /** The hub may have come or gone, or may list other tabs ([GROUP-2]). `closed`: the tabs that have said goodbye. */
  checkGroup(closed: readonly NodeId[] = []): void {
    const { env, listedPeers, membership, detector, peerEvents, deviceReports } = this.#parts;
    const changes = listedPeers.update();
    if (changes === undefined) return;
    for (const peer of changes.gone) detector.unlisted(peer);
    for (const peer of changes.gone) env.events.emit('peerDown', peer, closed.includes(peer));
    for (const [peer, report] of changes.reports) {
      membership.reported(peer, report);
      deviceReports.said(peer, report);
    }
    if (changes.met.length > 0) peerEvents.meet(changes.met);
    this.checkMembersReached();
  }

  #routesAnnounced(relay: NodeId, { nodes, closed }: MessageOf<'relay-offer'>): void {
    const { detector, membership, relayedLinks } = this.#parts;
    const news = relayedLinks.announced(relay, nodes);
    this.checkRelays(closed);
    // A new route may mean that the peer has restarted, unnoticed because another relay kept its link open. So it gets this node's `status` again.
    for (const node of news) if (detector.via(node) !== undefined && detector.usable(node)) membership.greet(node);
  }

  /** Relayed links open, move to another relay, or close ([RELAY-3]). `saidGoodbye`: a node whose page was closed. */
  checkRelays(saidGoodbye?: NodeId): void {
    const { env, detector, peerEvents, relayedLinks, relay } = this.#parts;
    const { closed, moved } = relayedLinks.update();
    for (const peer of closed) env.events.emit('peerDown', peer, peer === saidGoodbye);
    for (const peer of moved) if (detector.usable(peer)) peerEvents.usable(peer);
    relay.reroute();
  }

  /** A peer's `status` says whether the room is a crowd, and which role the peer has in it. */
  statusHeard(from: NodeId, status: MessageOf<'status'>): void {
    const { env, links } = this.#parts;
    links.receive(from, status);
    if (!env.crowd.isOwnVisitor(from)) this.checkGateways();
    links.confirm(from, status);
  }

  /** In a crowd, a visitor may have other gateways now, and they may reach other members ([CROWD-3]). */
  checkGateways(): void {
    const { env, links, gateways, relay, antiEntropy, watches } = this.#parts;
    const before = gateways.routes;
    const { home } = env.reach;
    links.update();
    if (before.size + gateways.routes.size === 0) return;
    relay.reroute();
    for (const node of before.keys()) if (!env.reach.isUsable(node)) this.#parts.peerEvents.giveUpOn(node);
    const news = [...gateways.routes.keys()].filter((node) => !before.has(node));
    for (const node of news) antiEntropy.due(node);
    if (news.length > 0) env.out.notice({ kind: 'membership' });
    if (env.reach.home !== home) watches.renew();
    if (env.reach.home !== home) this.#parts.prefixWatches.update();
  }

  /** A tab that opens waits for links to the members. Only the core knows when relayed links make up for the missing ones. */
  checkMembersReached(): void {
    const { env } = this.#parts;
    if (this.#hasReachedMembers) return;
    const isMember = (node: NodeId): boolean => env.ring.members.has(node);
    const { isIntroduced, introducedWithoutLink, unlinked } = env.reach;
    const areRelayed = isIntroduced && introducedWithoutLink.some(isMember) && !unlinked.some(isMember);
    if (!areRelayed && env.group.hub === undefined) return;
    this.#hasReachedMembers = true;
    env.out.notice({ kind: 'members-reached' });
  }
}
