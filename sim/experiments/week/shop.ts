/**
 * The room of the shop: tabs open, sleep, reload, crash and close as the days have it. A tab takes a database of its
 * profile that no other tab has, or makes one ([ID-1]). It is also the heir of what its profile left ([ID-2]).
 * Invariant: all random numbers are the world's, so the run depends only on the seed.
 */
import type { NodeId } from '../../../src/core/ids.ts';
import type { Host } from '../../world/host.ts';
import type { Barrier } from '../../world/network.ts';
import type { WriteOperation } from '../../world/operation-log.ts';
import type { World } from '../../world/world.ts';
import type { Days, Outage, Visit } from './visits.ts';

/**
 * In ms: between two tabs of a visit, for a reload, until peers give up the links to a sleeping tab, and for a
 * hand-over by an heir.
 */
const tabEvery = 3000;
const reloadTakes = 1000;
const linksLast = 20_000;
const retireTakes = 300_000;

/** A browser profile with its databases. Each of them is a node. */
interface Profile {
  readonly hosts: Host[];
  /** Since when a tab of the profile has seen that each database is free. */
  readonly freeSince: Map<Host, number>;
  /** The node whose data an heir is handing over. */
  retiring: Host | undefined;
}

/** One tab of a visit, while it is open. */
export interface Tab {
  readonly host: Host;
  /** Whether its database was there before. */
  readonly wasKnown: boolean;
  readonly openedAt: number;
  readonly closesAt: number;
}

/** A cut: for a while, no link connects the nodes of `apart` with the others. */
interface CutOff {
  readonly apart: ReadonlySet<NodeId>;
  readonly since: number;
  readonly until: number;
}

export class CornerShop {
  /** The tabs that are open, awake or not; without heirs at work. */
  readonly tabs = new Map<Host, Tab>();
  /** When the tab of each node was last closed. */
  readonly closedAt = new Map<Host, number>();
  readonly #world: World;
  readonly #profiles = new Map<number, Profile>();
  readonly #cuts: CutOff[] = [];
  readonly #heirAfter: number;
  readonly #ended: (tab: Tab, hasHeir: boolean) => void;

  /** `heirAfter` in ms, 0 for never. `ended` is told of each tab that was closed or has crashed, not of reloads. */
  constructor(world: World, days: Days, heirAfter: number, ended: (tab: Tab, hasHeir: boolean) => void) {
    this.#world = world;
    this.#heirAfter = heirAfter;
    this.#ended = ended;
    for (const visit of days.visits) world.at(visit.at, () => this.#visit(visit));
    for (const cut of days.cuts) world.at(cut.at, () => this.#cut(cut));
  }

  /** The tabs that are awake and have joined the room. */
  awake(): Tab[] {
    return [...this.tabs.values()].filter(({ host }) => host.state === 'up' && host.joined);
  }

  #profile(name: number): Profile {
    const known = this.#profiles.get(name) ?? { hosts: [], freeSince: new Map(), retiring: undefined };
    this.#profiles.set(name, known);
    return known;
  }

  #visit(visit: Visit): void {
    const profile = this.#profile(visit.profile);
    if (visit.cleared) this.#clear(profile);
    visit.closings.forEach((closesAt, tab) => {
      this.#world.after(tab * tabEvery, () => this.#open(profile, visit, closesAt, tab === 0));
    });
  }

  #open(profile: Profile, visit: Visit, closesAt: number, isFirst: boolean): void {
    const world = this.#world;
    const host = this.#claim(profile);
    const wasKnown = host.disk.history.length > 0;
    const tab = { host, wasKnown, openedAt: world.now, closesAt: Math.max(closesAt, world.now + reloadTakes) };
    this.tabs.set(host, tab);
    profile.freeSince.delete(host);
    world.start(host);
    for (const other of profile.hosts) this.#isFree(profile, other);
    if (isFirst && visit.reloadAt !== undefined) world.at(visit.reloadAt, () => this.#reload(tab));
    for (const { at, until } of visit.sleeps) world.at(at, () => this.#sleep(tab, until));
    world.at(tab.closesAt, () => this.#close(profile, tab, visit.endsBy));
  }

  /** A database that no tab has open, the oldest first, or a new one. */
  #claim({ hosts }: Profile): Host {
    const free = hosts.find((host) => host.state === 'down' && !this.tabs.has(host));
    if (free !== undefined) return free;
    const host = this.#world.addHost(hosts[0]);
    hosts.push(host);
    return host;
  }

  #close(profile: Profile, tab: Tab, how: Visit['endsBy']): void {
    const { host } = tab;
    this.tabs.delete(host);
    this.closedAt.set(host, this.#world.now);
    // A tab that is just being reloaded is closed already.
    if (host.lives) this.#world.stop(host, how);
    const hasHeir = this.#heirAfter > 0 && profile.hosts.some((other) => this.tabs.has(other));
    this.#ended(tab, hasHeir);
    this.#isFree(profile, host);
    const isLast = !profile.hosts.some((other) => this.tabs.has(other));
    if (isLast && profile.retiring !== undefined) this.#endTurn(profile, profile.retiring);
  }

  #reload({ host, closesAt }: Tab): void {
    const world = this.#world;
    if (host.state !== 'up' || world.now + reloadTakes >= closesAt) return;
    world.stop(host, 'close');
    world.after(reloadTakes, () => {
      if (host.state === 'down') world.start(host);
    });
  }

  /** The tab goes silent. The others give up its links after a while. */
  #sleep({ host }: Tab, until: number): void {
    const world = this.#world;
    const asleep = until - world.now;
    if (host.state !== 'up' || asleep <= 0) return;
    const { incarnation } = host;
    const sleeps = (): boolean => host.incarnation === incarnation && host.state === 'paused';
    host.sleep();
    world.after(Math.min(linksLast, asleep - 1), () => {
      if (!sleeps()) return;
      for (const { id } of world.live()) if (world.network.met(host.id, id)) world.network.sever(host.id, id);
    });
    world.at(until, () => {
      if (sleeps()) host.wake(asleep);
    });
  }

  #clear({ hosts, freeSince }: Profile): void {
    for (const host of hosts) {
      if (host.state !== 'down') continue;
      freeSince.delete(host);
      this.#world.destroy(host, 'removed');
    }
  }

  /** Whether a cut lasts now. */
  get isCut(): boolean {
    return this.#cuts.some(({ until }) => this.#world.now < until);
  }

  /** Whether a write never left its tab, or its side of the network partition during which it was made. */
  isConfined({ committedBy, invokedAt }: WriteOperation): boolean {
    const nodes = [...committedBy];
    const during = this.#cuts.filter(({ since, until }) => since <= invokedAt && invokedAt < until);
    return nodes.length < 2 || during.some(({ apart }) => new Set(nodes.map((node) => apart.has(node))).size < 2);
  }

  #cut({ until, who }: Outage): void {
    const world = this.#world;
    const live = world.random.shuffle(world.live());
    const apart = new Set(live.slice(0, who === 'one' ? 1 : Math.ceil(live.length / 2)).map(({ id }) => id));
    const barrier: Barrier = { kind: 'wall', between: (from, to) => apart.has(from) !== apart.has(to) };
    world.network.raise(barrier);
    this.#cuts.push({ apart, since: world.now, until });
    world.at(until, () => world.network.lift(barrier));
  }

  /** Once a tab of the profile sees that a database is free, the wait for its heir begins. */
  #isFree(profile: Profile, host: Host): void {
    const world = this.#world;
    const isSeen = profile.hosts.some((other) => this.tabs.has(other));
    if (!isSeen) profile.freeSince.clear();
    const isFree = host.state === 'down' && !this.tabs.has(host);
    if (!isSeen || !isFree || this.#heirAfter === 0 || profile.freeSince.has(host)) return;
    profile.freeSince.set(host, world.now);
    world.after(this.#heirAfter, () => this.#inherit(profile));
  }

  /**
   * A tab of the profile opens a database that another one left, hands its data over, and takes the node out of the
   * ring. It does this for one database at a time.
   */
  #inherit(profile: Profile): void {
    const world = this.#world;
    const heir = profile.hosts.find((host) => this.tabs.has(host) && host.state === 'up' && host.joined);
    const due = [...profile.freeSince].find(
      ([host, since]) => host.state === 'down' && since + this.#heirAfter <= world.now,
    );
    if (profile.retiring !== undefined || due === undefined) return;
    if (heir === undefined) {
      world.after(tabEvery, () => this.#inherit(profile));
      return;
    }
    const [host] = due;
    profile.freeSince.delete(host);
    profile.retiring = host;
    world.retire(host);
    this.#await(profile, host, world.now + retireTakes);
  }

  /** Waits until the node has left the ring. If that takes too long, an heir tries again later. */
  #await(profile: Profile, host: Host, until: number): void {
    this.#world.after(tabEvery, () => {
      if (profile.retiring !== host) return;
      if (host.state === 'gone' || this.#world.now >= until) this.#endTurn(profile, host);
      else this.#await(profile, host, until);
    });
  }

  #endTurn(profile: Profile, host: Host): void {
    profile.retiring = undefined;
    if (host.lives) this.#world.stop(host, 'close');
    this.#isFree(profile, host);
    this.#inherit(profile);
  }
}
