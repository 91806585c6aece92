/**
 * A member's side of a *crowd*: a room so large that each visitor (a node without partitions) links to only a few members, its *gateways*. Such a
 * visitor cannot see the room by itself. So a gateway tells its visitors which members it reaches, until each has confirmed that ([CROWD-3]). It
 * redirects visitors to members with fewer links ([CROWD-5]), and calls visitors to join if members are missing ([CROWD-6]). It tells the other
 * members which of its visitors were voted out and have no data, so that gets need not wait for these ([CROWD-14]).
 *
 * The invariant: while nothing changes, a gateway sends nothing.
 * Scenarios: sim/scenarios/crowd.test.ts.
 */
import type { Needs } from '../../capabilities/needs.ts';
import type { Detector } from '../../dynamo/membership/detector.ts';
import type { Membership } from '../../dynamo/membership/membership.ts';
import type { NodeId } from '../../ids.ts';
import type { GatewayLoad, GatewayStatus, VisitorStatus } from '../../message.ts';
import { alternateMembers, type Crowd, sizeOf } from './crowd.ts';

type Env = Needs<'out' | 'random' | 'reach' | 'group'>;

/** If only loads (the members' numbers of visitors) have changed, a member tells this many visitors in each tick. */
const TOLD_AT_ONCE = 8;
/** A member redirects no visitor until it has this many times its share of links, since each new link is costly. */
const TOLERANCE = 1.05;
/** In gossip intervals. */
const WAIT = {
  /** Between two moves of visitors. */
  move: 3,
  /** Between two calls to join, and between the turns of two members. */
  turn: 5,
  /** Until two members without a link conclude that their networks allow none. */
  link: 15,
  /** Until a silent node counts as gone. */
  silent: 30,
};

interface Goodbyes {
  hasSaidGoodbye(node: NodeId): boolean;
}

export class GatewayRole {
  readonly #env: Env;
  readonly #crowd: Crowd;
  readonly #membership: Membership;
  readonly #detector: Detector;
  readonly #outVoting: Goodbyes;
  #loads: readonly GatewayLoad[] = [];
  /** The facts that visitors have to confirm, as one text: the ring, whether this page is hidden, and the reachable members. */
  #news = '';
  /** Grows when `#news` changes. A visitor confirms by sending this number back. */
  #version = 0;
  /** The linked peers that know the present loads. */
  readonly #told = new Set<NodeId>();
  /** The last result of `#emptyVisitors` that the other members were told, as a text to compare. */
  #toldEmpty = '';
  /** Set only during `#greet`: the redirect or call to join that `statusFor` adds to the outgoing `status`. */
  #request: Pick<GatewayStatus, 'moveTo' | 'join'> = {};
  #remindedAt = 0;
  #movedAt = 0;
  /** By visitor, the members to which it was redirected since `#news` has changed. A visitor may be unable to follow a redirect, so none is repeated. */
  readonly #redirected = new Map<NodeId, readonly NodeId[]>();
  /** Since when each member has had no link. */
  #unlinkedAt = new Map<NodeId, number>();
  /** Since when each member that the signaling server lists has had no direct link. */
  #dialledAt = new Map<NodeId, number>();
  #calledAt = Number.NEGATIVE_INFINITY;
  /** Since when members are missing, in the ring of that hash. */
  #missing: { readonly since: number; readonly hash: string } | undefined;

  constructor(env: Env, crowd: Crowd, membership: Membership, detector: Detector, outVoting: Goodbyes) {
    this.#env = env;
    this.#crowd = crowd;
    this.#membership = membership;
    this.#detector = detector;
    this.#outVoting = outVoting;
  }

  get #isGateway(): boolean {
    return this.#crowd.isOn && this.#membership.isMember;
  }

  /** This member's part of a `status` to the peer; undefined outside of a crowd. */
  statusFor(peer: NodeId): GatewayStatus | undefined {
    if (this.#env.group.includes(peer)) return undefined;
    // The room is counted first: a newcomer whose first link brings no report concludes that the crowd has ended.
    if (!this.#crowd.isOn && !this.#env.ring.members.has(peer)) this.#crowd.count();
    if (!this.#isGateway) return undefined;
    if (this.#loads.length === 0) this.#loads = this.#crowd.loads();
    this.#told.add(peer);
    const confirm = this.#crowd.isOwnVisitor(peer) && this.#isBehind(peer) && { confirm: this.#version };
    const relayed = this.#relayed();
    const empty = this.#crowd.isOwnVisitor(peer) ? [] : this.#emptyVisitors();
    return {
      members: this.#loads,
      ...(relayed.length > 0 && { relayed }),
      ...(empty.length > 0 && { empty }),
      ...confirm,
      ...this.#request,
    };
  }

  /**
   * The linked nodes that were voted out, and store nothing. An owner without a link to such a node must hear this, or it could not be sure that a
   * key which it lacks does not exist.
   */
  #emptyVisitors(): NodeId[] {
    const { partitionReports, digest } = this.#membership;
    return [...this.#env.ring.out].filter(
      (node) => partitionReports.isEmpty(node, digest) && this.#env.reach.isUsable(node),
    );
  }

  /** The members that this one reaches through a relay. */
  #relayed(): NonNullable<GatewayStatus['relayed']> {
    return [...this.#env.ring.members.keys()].flatMap((node) => {
      const via = this.#detector.via(node);
      return via !== undefined && this.#detector.usable(node) ? [[node, via] as const] : [];
    });
  }

  /** Whether the peer may have missed a `status`. */
  #isBehind(peer: NodeId): boolean {
    const { gatewayReports, visitorReports } = this.#crowd;
    if (this.#crowd.isOwnVisitor(peer))
      return visitorReports.get(peer)?.confirms !== this.#version || !this.#membership.agrees(peer);
    return (
      this.#env.reach.isUsable(peer) && !gatewayReports.get(peer)?.members.some(([node]) => node === this.#env.self)
    );
  }

  tick(): void {
    const { now, times } = this.#env;
    this.#crowd.count();
    this.#tell();
    const unlinkable = this.#unlinkable();
    if (!this.#isGateway) return;
    if (now - this.#movedAt >= WAIT.move * times.gossip) this.#spread(unlinkable);
    this.#call(unlinkable);
  }

  /** The members that are in the room, and with which no direct link opens. */
  #unlinkable(): NodeId[] {
    const { now, ring, reach, times } = this.#env;
    const dialled = this.#isGateway ? reach.introducedWithoutLink.filter((node) => ring.members.has(node)) : [];
    this.#dialledAt = new Map(dialled.map((node) => [node, this.#dialledAt.get(node) ?? now]));
    return [...this.#dialledAt].flatMap(([node, since]) => (now - since > WAIT.link * times.gossip ? [node] : []));
  }

  /** The visitors that have been silent for long, whose links are to be closed. A visitor that comes back dials again. */
  silent(): NodeId[] {
    const { now, times } = this.#env;
    const isSilent = (peer: NodeId) => now - (this.#detector.heardAt(peer) ?? 0) > WAIT.silent * times.gossip;
    return this.#env.reach
      .linked()
      .filter((peer) => this.#crowd.isOwnVisitor(peer) && !this.#env.reach.isUsable(peer) && isSilent(peer));
  }

  /**
   * Tells peers what has changed, each by at most one `status` a tick:
   * - If the ring or the reachable members have changed, or the crowd has ended, all peers hear at once.
   * - If this member's own load or its empty visitors have changed, the other members hear at once.
   * - Visitors hear of changed loads a few at a time.
   */
  #tell(): void {
    const { now, self, times, random } = this.#env;
    const before = this.#loads;
    const loads = this.#isGateway ? this.#crowd.loads() : [];
    const reached = loads.map(([node]) => `${node} ${this.#detector.via(node) === undefined}`);
    const news = this.#isGateway ? `${this.#membership.digest} ${this.#membership.isHidden(self)} ${reached}` : '';
    const isNews = news !== this.#news;
    this.#loads = loads;
    this.#news = news;
    if (isNews) this.#version += 1;
    for (const visitor of this.#redirected.keys())
      if (isNews || !this.#crowd.visitorReports.has(visitor)) this.#redirected.delete(visitor);
    if (isNews || `${loads}` !== `${before}`) this.#told.clear();
    if (!isNews && !this.#isGateway) return;

    const reminds = now - this.#remindedAt >= times.gossip;
    if (isNews || reminds) this.#remindedAt = now;
    const linked = this.#env.reach.linked();
    const behind = isNews ? linked : linked.filter((peer) => reminds && this.#isBehind(peer));
    const ownLoad = (rows: readonly GatewayLoad[]): string => `${rows.find(([node]) => node === self)}`;
    const empty = this.#emptyVisitors().join();
    const members = ownLoad(loads) === ownLoad(before) && empty === this.#toldEmpty ? [] : this.#env.reach.peers();
    this.#toldEmpty = empty;
    const untold = linked.filter((peer) => this.#crowd.isOwnVisitor(peer) && !this.#told.has(peer));
    this.#greet([...new Set([...behind, ...members, ...random.pick(untold, TOLD_AT_ONCE)])]);
  }

  /** The targets for redirects: one less loaded member for each visitor above this member's share. */
  #lessLoaded(): NodeId[] {
    const { self, random } = this.#env;
    const own = this.#crowd.linksOf(self);
    const share = this.#loads.reduce((sum, [, links]) => sum + links, 0) / this.#loads.length;
    if (own <= Math.max(share * TOLERANCE, Math.ceil(share))) return [];
    // A member is named once for each link that it lacks.
    const free = this.#loads.flatMap(([node, links]) =>
      Array<NodeId>(Math.max(0, Math.ceil(share - links))).fill(node),
    );
    return random.pick(free, own - Math.ceil(share));
  }

  /**
   * Redirects visitors to other members. That includes members with which this one cannot link: a visitor that has links to both can be called to
   * join, and then relays between them ([CROWD-16]).
   */
  #spread(unlinkable: readonly NodeId[]): void {
    const { now, self, random, out } = this.#env;
    const targets = [...unlinkable.filter((node) => this.#crowd.linksOf(node) === 0), ...this.#lessLoaded()];
    if (targets.length === 0) return;
    this.#movedAt = now;
    const unmoved = new Map(random.pick([...this.#crowd.visitorReports], this.#crowd.visitorReports.size));
    for (const moveTo of targets) {
      const mayMove = ([visitor, { gateways }]: [NodeId, VisitorStatus]): boolean =>
        gateways.includes(self) && !gateways.includes(moveTo) && !this.#redirected.get(visitor)?.includes(moveTo);
      const [visitor] = [...unmoved].find(mayMove) ?? [];
      if (visitor === undefined) continue;
      this.#redirected.set(visitor, [...(this.#redirected.get(visitor) ?? []), moveTo]);
      unmoved.delete(visitor);
      out.mark('visitor-moved');
      this.#greet([visitor], { moveTo });
    }
  }

  /**
   * Asks visitors to join if members are missing. Members take turns in the order of their ids, and a change of the ring starts the turns again. So
   * most often only one member calls.
   */
  #call(unlinkable: readonly NodeId[]): void {
    const { now, self, ring, times } = this.#env;
    const called = this.#toCall(unlinkable);
    if (called.length === 0 || this.#missing?.hash !== ring.hash) this.#missing = { since: now, hash: ring.hash };
    const turn = this.#loads.filter(([node, links]) => node < self && links > 0).length;
    const turnAt = this.#missing.since + turn * WAIT.turn * times.gossip;
    // Visitors that were called get time to join.
    const nextCallAt = this.#calledAt + WAIT.turn * times.gossip;
    if (called.length === 0 || now < Math.max(turnAt, nextCallAt)) return;
    this.#calledAt = now;
    this.#missing = undefined;
    this.#greet(called, { join: true });
  }

  /**
   * The visitors to call. Those that have been open long enough to own data fill the ring up to `membersMax`. Newer ones are called only if too few
   * members are present, or this member needs a relay.
   */
  #toCall(unlinkable: readonly NodeId[]): NodeId[] {
    const { self, ring, limits } = this.#env;
    const { visitorReports, membersMax } = this.#crowd;
    const { visitors } = sizeOf(this.#loads);
    const wanted = Math.min(membersMax, Math.max(ring.n + alternateMembers, Math.ceil(visitors / limits.visitorsEach)));
    // A hidden tab would be a slow member.
    const shown = this.#crowd.usableVisitors().filter((node) => !this.#membership.isHidden(node));
    const stayed = shown.filter((node) => visitorReports.get(node)?.joins === 'stayed');
    const early = shown.filter((node) => visitorReports.get(node)?.joins === 'early');
    const present = this.#present();
    const linked = [...ring.members.keys()].filter((node) => node !== self && this.#detector.usableDirectly(node));
    // Like a visitor, this member needs a second route to the other members ([CROWD-16]).
    const needsRelay = unlinkable.length > 0 && linked.length < limits.gateways && present < membersMax;
    const needed = Math.max(wanted - present, needsRelay ? 1 : 0);
    const welcome = Math.min(stayed.length, membersMax - ring.members.size);
    return [...stayed, ...early].slice(0, Math.max(needed, welcome));
  }

  /**
   * Counts the members that are linked, or have lacked a link only briefly. In a busy room links open slowly, and calling replacements would add to
   * the load.
   */
  #present(): number {
    const { now, self, ring, times } = this.#env;
    const unlinked = [...ring.members.keys()].filter(
      (node) => node !== self && !this.#env.reach.linked().includes(node),
    );
    this.#unlinkedAt = new Map(unlinked.map((node) => [node, this.#unlinkedAt.get(node) ?? now]));
    const isGone = ([node, since]: [NodeId, number]): boolean =>
      this.#outVoting.hasSaidGoodbye(node) || now - since > WAIT.silent * times.gossip;
    return ring.members.size - [...this.#unlinkedAt].filter(isGone).length;
  }

  #greet(peers: readonly NodeId[], request: Pick<GatewayStatus, 'moveTo' | 'join'> = {}): void {
    this.#request = request;
    for (const peer of peers) if (!this.#env.group.includes(peer)) this.#membership.greet(peer);
    this.#request = {};
  }
}
