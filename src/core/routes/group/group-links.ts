/**
 * Chooses the few direct links that a tab needs while the hub relays its other messages ([GROUP-5]). Each WebRTC link costs packets even when
 * idle. So a tab links only to the hub, to one earlier tab in case the server fails (standby.ts), and to the members while it uses *plain* keys:
 * those that are neither held nor part of a file, so that each request waits for their owners.
 * It also keeps using its direct links to the tabs of its own zone (its device). A key is *held* if the tab stores its whole prefix for offline use.
 *
 *   expects the hub ──a list comes──► in the group ──the hub is lost──► expects the hub ──it stays away──► links as without a keeper
 *
 * Scenarios: sim/scenarios/groups.test.ts.
 */

import type { Needs } from '../../capabilities/needs.ts';
import { keepersOf, keeperZone } from '../../dynamo/ring/kept.ts';
import type { NodeId } from '../../ids.ts';
import type { GroupStatus, ListedTab, TabLinks } from '../../messages/group-messages.ts';
import type { LinkPlan } from '../../ready.ts';
import type { Handlers } from '../../step/handlers.ts';
import type { Group } from './group.ts';
import { Standby } from './standby.ts';

/** In ms. */
const WAIT = {
  /**
   * How long a tab that has opened, or has lost its socket, waits for the keeper before it dials other tabs. A new socket usually opens sooner, and
   * costs far less than links to all tabs.
   */
  hub: 1500,
  /** From the last get or put of a plain key until the links to the members are needless. */
  use: 60_000,
  /** Until a link that this tab does not need is closed. The other tab may have begun to need it, and that news takes a while through the hub. */
  hangUp: 10_000,
  /** After the loss of the hub, until the routes along the standby links are outdated. */
  standby: 60_000,
};

type Env = Needs<'reach' | 'storing' | 'crowd'>;

export class GroupLinks {
  readonly #env: Env;
  readonly #group: Group;
  readonly #standby: Standby;
  /** When this tab last had a hub, or else when it opened. */
  #hubAt: number | undefined;
  #usedAt = Number.NEGATIVE_INFINITY;
  #doubtedAt = Number.NEGATIVE_INFINITY;
  /** Since when each direct link has been needless. */
  #needless = new Map<NodeId, number>();
  /** For each tab, the first hop along the standby links, as in `LinkPlan`. The routes outlast the hub. */
  routes: ReadonlyMap<NodeId, NodeId> = new Map();

  constructor(env: Env, group: Group) {
    this.#env = env;
    this.#group = group;
    this.#standby = new Standby(env);
  }

  register(on: Handlers, { watches }: { readonly watches: { has(key: string): boolean } }): void {
    on.requests.intercept(['get', 'put'], ({ kind, key }) => {
      // Each watch begins with a get. That get alone is no reason to open direct links to the key's owners.
      if (kind === 'put' || !watches.has(key)) this.used(key);
    });
  }

  /** Another tab has lost the hub. */
  doubtHub(): void {
    this.#doubtedAt = this.#env.now;
  }

  /** This node ran no code for `ms`, and so could not reconnect to the hub. That time does not count towards `WAIT.hub`. */
  postpone(ms: number): void {
    if (this.#hubAt !== undefined) this.#hubAt = Math.min(this.#env.now, this.#hubAt + ms);
  }

  pageHidden(): void {
    this.#standby.stepBack(this.#group.tabs);
  }

  /** A client reads or writes the key. */
  used(key: string): void {
    const { now, storing } = this.#env;
    if (storing.isPlain(key)) this.#usedAt = now;
  }

  /**
   * Whether this tab wants direct links to the members, because it has used a plain key lately. A visitor in a large group does not, since the
   * members cannot take a link from each visitor.
   */
  get #isDirect(): boolean {
    const { now, self, ring, limits } = this.#env;
    return now < this.#usedAt + WAIT.use && (ring.members.has(self) || this.#group.tabs.size < limits.crowdAbove);
  }

  get told(): TabLinks {
    return { ...this.#standby.told, ...(this.#isDirect && this.#group.tabs.size > 0 && { isDirect: true }) };
  }

  saysTo(peer: NodeId): { group?: GroupStatus } {
    return this.#group.isKeeper(peer) ? { group: { ...this.#group.statusFor(peer), ...this.told } } : {};
  }

  /** Whether this tab has a hub, or expects one. */
  get isSparse(): boolean {
    const { now, zone, ring, reach } = this.#env;
    // The tab stops waiting early if its socket is open but silent, and another tab has lost the hub too: then the server has failed, and a new
    // socket would not help.
    const isGone = (keeper: NodeId): boolean =>
      now >= (this.#hubAt ?? now) + WAIT.hub ||
      (reach.isDirect(keeper) && now < this.#doubtedAt + this.#env.times.requestTimeout);
    const isExpected = (keeper: NodeId): boolean => reach.isUsableDirectly(keeper) || !isGone(keeper);
    return zone !== keeperZone && keepersOf(ring).some(isExpected);
  }

  /** Returns the listed tabs whose direct link is in use. */
  update(): ReadonlySet<NodeId> {
    const { now, self, ring, reach } = this.#env;
    const { hub, tabs } = this.#group;
    this.#hubAt ??= now;
    const isSilent = (keeper: NodeId): boolean => reach.isDirect(keeper) && !reach.isUsable(keeper);
    this.#group.expectsHub =
      hub === undefined && now < this.#hubAt + WAIT.hub && this.isSparse && !keepersOf(ring).some(isSilent);
    if (hub !== undefined) {
      this.#hubAt = now;
      this.#standby.update(tabs);
      this.routes = this.#standby.routes(tabs);
      this.#group.neighbours = [...new Set(this.routes.values())];
    } else if (this.routes.size > 0 && now > this.#hubAt + WAIT.standby) this.routes = new Map();
    const linked = [...tabs.values()].filter(({ node }) => reach.isDirect(node));
    const isStandby = ({ node, parent }: ListedTab) => parent === self || this.#standby.toDial.includes(node);
    const needless = linked.filter((tab) => !this.#isUsed(tab) && !isStandby(tab));
    this.#needless = new Map(needless.map(({ node }) => [node, this.#needless.get(node) ?? now]));
    return new Set(linked.filter((tab) => this.#isUsed(tab)).map(({ node }) => node));
  }

  /** Whether the direct link to the tab carries requests. Both ends come to the same answer. */
  #isUsed({ node, zone, isDirect }: ListedTab): boolean {
    const env = this.#env;
    const { members } = env.ring;
    return zone === env.zone || (this.#isDirect && members.has(node)) || (isDirect === true && members.has(env.self));
  }

  /** `usual`: the links of this node in a room without a keeper. */
  plan(usual: LinkPlan): LinkPlan {
    const { now, ring, crowd } = this.#env;
    const routes = [...this.routes];
    if (this.isSparse) {
      const owners = this.#isDirect ? [...ring.members.keys()].filter((node) => this.#group.has(node)) : [];
      const hangUp = [...this.#needless].filter(([, since]) => now >= since + WAIT.hangUp).map(([node]) => node);
      return { dial: [...keepersOf(ring), ...this.#standby.toDial, ...owners], hangUp, isSparse: true, routes };
    }
    const hangUp = usual.hangUp.filter((node) => !this.#group.inPlaceOfHub.includes(node));
    if (routes.length === 0) return { ...usual, hangUp };
    // With the server gone, no signaling server lists the visitors. So this tab dials all tabs of the former group, unless they are a crowd.
    const dial = crowd.isOn ? usual.dial : [...new Set([...usual.dial, ...this.routes.keys()])];
    return { dial, hangUp, routes };
  }
}
