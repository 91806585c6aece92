/**
 * Saves each tab the links, pings and gossip with every other tab, if the room has a keeper. The tabs then form a *group*, and the keeper is
 * its hub ([GROUP-1]). The hub lists the tabs that it reaches, and relays between them. For quorums, a listed tab is a peer like any other.
 * But its keys, presence and gossip (`status`) come from the hub. This file is a tab's view of its group.
 *
 *   hub-role.ts       the keeper lists its tabs
 *   group.ts          a tab keeps that list, and tells the other parts which peers need no messages
 *   group-links.ts    a tab chooses its direct links
 *   standby.ts        one of them is for the time when the server is gone
 *
 * The invariant: a tab has a hub only while their direct link works. Without one, it works as in a room without a keeper.
 * Scenarios: sim/scenarios/groups.test.ts. docs/design/ring.md has the reasons.
 */
import type { Needs } from '../../capabilities/needs.ts';
import { keepersOf, keeperZone } from '../../dynamo/ring/kept.ts';
import type { NodeId } from '../../ids.ts';
import type { MessageOf } from '../../message.ts';
import type { GroupStatus, ListedTab } from '../../messages/group-messages.ts';

export type Tabs = ReadonlyMap<NodeId, ListedTab>;

interface List {
  readonly from: NodeId;
  readonly checksum: number;
  readonly tabs: Tabs;
  readonly lacksKeys: boolean;
}

const none: Tabs = new Map();

export class Group {
  readonly #env: Needs<'reach'>;
  #list: List | undefined;
  hub: NodeId | undefined;
  /** Whether the link to the hub may be on its way: this tab has just opened, has resumed, or has lost its socket. */
  expectsHub = false;
  /** The other tabs of the group. Each change makes a new map. */
  tabs = none;
  /** The listed tabs whose direct link is in use. These are pinged, and gossip, as outside of a group ([GROUP-5]). */
  inUse: ReadonlySet<NodeId> = new Set();

  /** The other ends of this tab's standby links. They stay set when the hub is lost, which is when they are needed. */
  neighbours: readonly NodeId[] = [];

  constructor(env: Needs<'reach'>) {
    this.#env = env;
  }

  get isHub(): boolean {
    return this.isKeeper(this.#env.self);
  }

  get isOn(): boolean {
    return this.hub !== undefined || this.isHub;
  }

  /** Whether a link works to a keeper that has sent its list, or is about to. */
  get reachesHub(): boolean {
    const { ring, reach } = this.#env;
    return keepersOf(ring).some((keeper) => reach.isUsable(keeper) && reach.isDirectPeer(keeper));
  }

  /** Whether the ring has a keeper whose link or list is missing. */
  get lacksHub(): boolean {
    const { ring, reach } = this.#env;
    return !this.isOn && (this.reachesHub || keepersOf(ring).some((keeper) => !reach.isDirect(keeper)));
  }

  /** Whether this tab reaches a node that the hub does not list. The writes of that node may bypass the hub ([GROUP-9]). */
  get hasOutsiders(): boolean {
    const { reach } = this.#env;
    return reach.linked().some((peer) => !this.includes(peer) && reach.isUsable(peer));
  }

  isKeeper(node: NodeId): boolean {
    return this.#env.ring.members.get(node)?.zone === keeperZone;
  }

  has(peer: NodeId): boolean {
    return this.tabs.has(peer);
  }

  /** Whether this node and the peer are in one group, as its tabs or its hub. */
  includes(peer: NodeId): boolean {
    return this.isHub ? this.#env.reach.isDirectPeer(peer) : peer === this.hub || this.has(peer);
  }

  /** Like `includes`, but also true for a linked keeper whose list has not arrived yet. */
  expects(peer: NodeId): boolean {
    return this.includes(peer) || (this.isKeeper(peer) && this.#env.reach.isDirectPeer(peer));
  }

  /**
   * While there is no hub: the standby neighbours, which pass on all changes in its place. These may be the only links that the tab gets, since the
   * lost server was also its STUN server ([GROUP-7]).
   */
  get inPlaceOfHub(): readonly NodeId[] {
    return this.hub === undefined ? this.neighbours.filter((node) => this.#env.reach.isUsableDirectly(node)) : [];
  }

  /** Whether the hub reports the peer's liveness and `status`, so that this tab sends the peer no pings or gossip. */
  isQuiet(peer: NodeId): boolean {
    return this.has(peer) && !this.inUse.has(peer);
  }

  /** Whether the peer's edits and presence come through the hub. Linked tabs of the same device exchange them directly, which is faster. */
  isBehindHub(peer: NodeId): boolean {
    return this.has(peer) && !(this.inUse.has(peer) && this.tabs.get(peer)?.zone === this.#env.zone);
  }

  /** Whether the hub has the peer's keys, so that this node needs neither a prefix watch at the peer nor anti-entropy with it ([GROUP-3]). */
  bringsKeysOf(peer: NodeId): boolean {
    const { ring, limits } = this.#env;
    const isUsualSource = ring.members.has(peer) || this.tabs.size < limits.crowdAbove;
    return this.isBehindHub(peer) && !(this.#list?.lacksKeys && isUsualSource);
  }

  /**
   * Stores a list even if its sender is not known as a keeper: the list may arrive before the membership history that says so. `update` checks the
   * sender.
   */
  receive(from: NodeId, { after, checksum, tabs, gone = [], lacksKeys }: MessageOf<'group'>): void {
    const { self, zone, limits } = this.#env;
    const before = this.#list?.from === from ? this.#list : undefined;
    if (zone === keeperZone || (this.hub ?? from) !== from) return;
    if (after !== undefined && after !== before?.checksum) return;
    const all = new Map(after === undefined ? [] : before?.tabs);
    for (const node of gone) all.delete(node);
    for (const tab of tabs) {
      if (tab.node === self || tab.node === from || all.size >= limits.presenceNodes) continue;
      all.set(tab.node, (tab.digest === undefined && before?.tabs.get(tab.node)) || tab);
    }
    this.#list = { from, checksum, tabs: all, lacksKeys: lacksKeys === true };
  }

  /** The direct link to the peer has closed. */
  linkDown(peer: NodeId): void {
    if (this.#list?.from === peer) this.#list = undefined;
  }

  update(): void {
    const list = this.#list;
    const isValid = list !== undefined && this.isKeeper(list.from) && this.#env.reach.isUsableDirectly(list.from);
    this.hub = isValid ? list.from : undefined;
    this.tabs = isValid ? list.tabs : none;
  }

  statusFor(keeper: NodeId): GroupStatus {
    if (this.#list?.from === keeper) return { has: this.#list.checksum };
    return this.hub === undefined ? {} : { declines: true };
  }
}
