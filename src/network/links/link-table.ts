/**
 * The links of a node, and which of them are wanted: those to peers that the core dials, and those to peers that are present
 * (roster.ts). Each PeerLink then makes its link by itself.
 */

import type { NodeId } from '../../core/ids.ts';
import type { LinkPlan } from '../../core/ready.ts';
import { goodbye, hangingUp } from './link-payloads.ts';
import type { LinkHost } from './link-state.ts';
import { PeerLink } from './peer-link.ts';
import type { Roster } from './roster.ts';

/** From this number of links on, closed ones that are not wanted are forgotten. */
const linksMax = 256;
/** In ms. */
const neededMs = 30_000;

export class LinkTable {
  readonly #roster: Roster;
  readonly #links = new Map<NodeId, PeerLink>();
  #dialled: ReadonlySet<NodeId> = new Set();
  #isMember = false;
  /** Until when a payload needs the link to each of these peers. */
  readonly #neededUntil = new Map<NodeId, number>();
  /** As in `LinkPlan`. */
  isSparse = false;
  routes: ReadonlyMap<NodeId, NodeId> = new Map();
  relayed: ReadonlySet<NodeId> = new Set();
  /** Undefined before `start`. */
  #host: LinkHost | undefined;

  constructor(roster: Roster) {
    this.#roster = roster;
  }

  start(host: LinkHost): void {
    this.#host = host;
  }

  get all(): readonly PeerLink[] {
    return [...this.#links.values()];
  }

  /** The peers to which the core wants links. */
  get dialled(): ReadonlySet<NodeId> {
    return this.#dialled;
  }

  /** Whether this node is a member of the ring. */
  get isMember(): boolean {
    return this.#isMember;
  }

  /** Whether a linked peer has told this node who the members are. */
  get knowsMembers(): boolean {
    return this.#dialled.size > 0 && this.neighbours().length > 0;
  }

  /** The links that are open, and not cut. */
  neighbours(): readonly PeerLink[] {
    return this.all.filter((link) => link.status === 'open');
  }

  /** The present peers whose link is wanted, and not open. */
  unlinked(): readonly NodeId[] {
    return this.#roster.all.filter((peer) => {
      const link = this.#links.get(peer);
      return link?.isWanted && !link.isOpen;
    });
  }

  get(peer: NodeId): PeerLink | undefined {
    return this.#links.get(peer);
  }

  /** The link to this peer, which is created at its first mention. Undefined for this node itself, and before `start`. */
  linkTo(peer: NodeId): PeerLink | undefined {
    const known = this.#links.get(peer);
    if (known !== undefined) return known;
    const host = this.#host;
    if (host === undefined || peer === host.self.id) return undefined;
    for (const [id, old] of this.#links) {
      if (this.#links.size >= linksMax && !old.isWanted && old.status === 'closed') this.#links.delete(id);
    }
    const link = new PeerLink(peer, host);
    this.#links.set(peer, link);
    return link;
  }

  dial(
    peers: readonly NodeId[],
    { isMember, isSparse = false, routes, relayed = [] }: Partial<LinkPlan> & { isMember: boolean },
  ): void {
    this.#dialled = new Set(peers.filter((peer) => peer !== this.#host?.self.id));
    for (const peer of this.#dialled) this.linkTo(peer);
    // A new member links all present peers again: some may be members of another ring.
    const isNewMember = isMember && !this.#isMember;
    for (const link of this.#links.values()) {
      if (isNewMember || (this.isSparse && !isSparse) || this.#dialled.has(link.peer)) link.isHungUp = false;
    }
    this.#isMember = isMember;
    this.isSparse = isSparse;
    this.routes = new Map(routes);
    const withoutRelay = [...this.relayed].filter((peer) => !relayed.includes(peer));
    this.relayed = new Set(relayed);
    for (const peer of withoutRelay) this.#links.get(peer)?.relayLost();
  }

  /** Wants these links for a while, though the core of a tab in a group does not dial them. */
  need(peers: readonly NodeId[]): void {
    const now = performance.now();
    for (const [peer, until] of this.#neededUntil) if (until <= now) this.#neededUntil.delete(peer);
    for (const peer of peers) if (this.isSparse && this.linkTo(peer)) this.#neededUntil.set(peer, now + neededMs);
  }

  #isNeeded(peer: NodeId): boolean {
    return this.#dialled.has(peer) || (this.isSparse && performance.now() < (this.#neededUntil.get(peer) ?? 0));
  }

  /** Closes the link, unless this node needs it ([NET-12]). */
  hangUp(peer: NodeId): void {
    if (this.#isNeeded(peer)) return;
    const link = this.linkTo(peer);
    // If the link was hung up before, an attempt under way is the peer's own wish, and goes on.
    if (link === undefined || (link.isHungUp && !link.isOpen)) return;
    link.sendPayload(hangingUp);
    link.hangUp();
  }

  /** Tells each link whether it is wanted. */
  choose(): void {
    const present = this.#roster.toLink({
      self: this.#host?.self.id ?? '',
      isMember: this.#isMember,
      isSparse: this.isSparse,
      isAlone: this.neighbours().length === 0,
      knowsMembers: this.knowsMembers,
      link: (peer) => this.#links.get(peer),
    });
    for (const link of this.#links.values()) link.want(this.#isNeeded(link.peer) || present.has(link.peer));
  }

  /**
   * Says goodbye, so that no peer has to wait for a timeout ([NET-2]). `isDeath`: an injected crash, which says nothing.
   * `suspended`: the links whose connections outlast a freeze.
   */
  endAll(isDeath: boolean, suspended: readonly PeerLink[]): void {
    for (const link of this.#links.values()) {
      link.want(false);
      if (suspended.includes(link)) {
        link.freeze();
        continue;
      }
      if (!isDeath) link.sendPayload(goodbye);
      link.end();
    }
  }
}
