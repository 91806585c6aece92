/**
 * A member's duties in a crowd. It tells its visitors which members it reaches, until each has confirmed that ([CROWD-3]). It sends
 * visitors on to members with fewer links ([CROWD-5]), and calls visitors to join if members are missing ([CROWD-6]).
 * The invariant: while nothing changes, it sends nothing.
 * Scenarios: sim/scenarios/crowd.test.ts.
 */
import type { Environment } from '../environment.ts';
import type { NodeId } from '../ids.ts';
import type { Detector } from '../membership/detector.ts';
import type { Membership } from '../membership/membership.ts';
import type { OutVoting } from '../membership/out-voting.ts';
import type { GatewayLoad, GatewayStatus } from '../message.ts';
import { type Crowd, sizeOf, spareMembers } from './crowd.ts';

/** In each tick, so many visitors hear numbers that have changed. */
const TOLD_AT_ONCE = 8;
/** A member keeps so many times its share of links, since each new link is costly. */
const TOLERANCE = 1.05;
/** In gossip intervals: between two rounds of moves, between two calls, and until a silent node counts as gone. */
const WAIT = { move: 3, turn: 5, silent: 30 };

export class GatewayRole {
  readonly #env: Environment;
  readonly #crowd: Crowd;
  readonly #membership: Membership;
  readonly #detector: Detector;
  readonly #outVoting: OutVoting;
  #hosted: readonly GatewayLoad[] = [];
  /** The facts that visitors have to confirm, and their number. */
  #news = '';
  #version = 0;
  /** The linked peers that know the present numbers. */
  readonly #told = new Set<NodeId>();
  /** The request to the visitor that is being greeted. */
  #request: Pick<GatewayStatus, 'moveTo' | 'join'> = {};
  #remindedAt = 0;
  #movedAt = 0;
  /** Since when each member has had no link. */
  #unlinkedAt = new Map<NodeId, number>();
  #calledAt = Number.NEGATIVE_INFINITY;
  /** Since when members are missing, in the ring of that hash. */
  #missing: { readonly since: number; readonly hash: string } | undefined;

  constructor(env: Environment, crowd: Crowd, membership: Membership, detector: Detector, outVoting: OutVoting) {
    this.#outVoting = outVoting;
    this.#env = env;
    this.#crowd = crowd;
    this.#membership = membership;
    this.#detector = detector;
  }

  get #isHost(): boolean {
    return this.#crowd.isOn && this.#membership.isMember;
  }

  /** The gateway status for a `status` to this peer. */
  statusFor(peer: NodeId): GatewayStatus | undefined {
    // A newcomer that heard no gateway status at its first link would take the crowd for over.
    if (!this.#crowd.isOn && !this.#env.ring.members.has(peer)) this.#crowd.count();
    if (!this.#isHost) return undefined;
    if (this.#hosted.length === 0) this.#hosted = this.#crowd.hosted();
    this.#told.add(peer);
    const confirm = this.#crowd.isGuest(peer) && this.#isBehind(peer) && { confirm: this.#version };
    return { members: this.#hosted, ...confirm, ...this.#request };
  }

  /** Whether the peer may have missed a `status`. */
  #isBehind(peer: NodeId): boolean {
    const { hosts, visits } = this.#crowd;
    if (this.#crowd.isGuest(peer))
      return visits.get(peer)?.confirms !== this.#version || !this.#membership.agrees(peer);
    return this.#env.isUsable(peer) && !hosts.get(peer)?.members.some(([node]) => node === this.#env.self);
  }

  tick(): void {
    const { now, times } = this.#env;
    this.#crowd.count();
    this.#tell();
    if (!this.#isHost) return;
    if (now - this.#movedAt >= WAIT.move * times.gossip) this.#spread();
    this.#call();
  }

  /** The visitors that have been silent for long. A visitor that is back dials again. */
  silent(): NodeId[] {
    const { now, times } = this.#env;
    const isSilent = (peer: NodeId) => now - (this.#detector.heardAt(peer) ?? 0) > WAIT.silent * times.gossip;
    return this.#env
      .linked()
      .filter((peer) => this.#crowd.isGuest(peer) && !this.#env.isUsable(peer) && isSilent(peer));
  }

  /**
   * All peers hear at once that this member reaches others than before, or that the crowd has ended. Members also hear its own
   * numbers at once, visitors all numbers by and by. Each peer gets at most one `status` a tick.
   */
  #tell(): void {
    const { now, self, times, random } = this.#env;
    const [before, hosted] = [this.#hosted, this.#isHost ? this.#crowd.hosted() : []];
    const news = this.#isHost
      ? `${this.#membership.digest} ${this.#membership.isHidden(self)} ${hosted.map(([node]) => node)}`
      : '';
    const isNews = news !== this.#news;
    [this.#hosted, this.#news] = [hosted, news];
    if (isNews) this.#version += 1;
    if (isNews || `${hosted}` !== `${before}`) this.#told.clear();
    if (!isNews && !this.#isHost) return;
    const reminds = now - this.#remindedAt >= times.gossip;
    if (isNews || reminds) this.#remindedAt = now;
    const own = (rows: readonly GatewayLoad[]): string => `${rows.find(([node]) => node === self)}`;
    const linked = this.#env.linked();
    const untold = linked.filter((peer) => this.#crowd.isGuest(peer) && !this.#told.has(peer));
    const behind = isNews ? linked : linked.filter((peer) => reminds && this.#isBehind(peer));
    const members = own(hosted) === own(before) ? [] : this.#env.peers();
    this.#greet([...new Set([...behind, ...members, ...random.pick(untold, TOLD_AT_ONCE)])]);
  }

  /** Sends the visitors above this member's share to members below theirs. */
  #spread(): void {
    const { now, self, random, out } = this.#env;
    const own = this.#crowd.linksOf(self);
    const share = this.#hosted.reduce((sum, [, links]) => sum + links, 0) / this.#hosted.length;
    if (own <= Math.max(share * TOLERANCE, Math.ceil(share))) return;
    this.#movedAt = now;
    // A member is named once for each link that it lacks.
    const free = this.#hosted.flatMap(([node, links]) =>
      Array<NodeId>(Math.max(0, Math.ceil(share - links))).fill(node),
    );
    const unmoved = new Map(random.pick([...this.#crowd.visits], this.#crowd.visits.size));
    for (const moveTo of random.pick(free, own - Math.ceil(share))) {
      const [visitor] =
        [...unmoved].find(([, { gateways }]) => gateways.includes(self) && !gateways.includes(moveTo)) ?? [];
      if (visitor === undefined) continue;
      unmoved.delete(visitor);
      out.mark('visitor-moved');
      this.#greet([visitor], { moveTo });
    }
  }

  /** Members call in the order of their ids, and a change of the ring starts the turns again. So most often only one calls. */
  #call(): void {
    const { now, self, ring, times, out } = this.#env;
    const called = this.#toCall();
    if (called.length === 0 || this.#missing?.hash !== ring.hash) this.#missing = { since: now, hash: ring.hash };
    const turn = this.#hosted.filter(([node, links]) => node < self && links > 0).length;
    // Visitors that were called get time to join.
    const at = Math.max(
      this.#missing.since + turn * WAIT.turn * times.gossip,
      this.#calledAt + WAIT.turn * times.gossip,
    );
    if (called.length === 0 || now < at) return;
    this.#calledAt = now;
    this.#missing = undefined;
    out.mark('visitor-called');
    this.#greet(called, { join: true });
  }

  /** Visitors that have stayed fill the ring. Others join only while the present members are too few for their visitors. */
  #toCall(): NodeId[] {
    const { ring, limits } = this.#env;
    const { visits, membersMax } = this.#crowd;
    const { visitors } = sizeOf(this.#hosted);
    const wanted = Math.min(membersMax, Math.max(ring.n + spareMembers, Math.ceil(visitors / limits.visitorsEach)));
    const shown = this.#crowd.guests().filter((node) => !this.#membership.isHidden(node));
    const [stayed = [], early = []] = ['stayed', 'early'].map((joins) =>
      shown.filter((node) => visits.get(node)?.joins === joins),
    );
    const places = Math.max(0, wanted - this.#present(), Math.min(stayed.length, membersMax - ring.members.size));
    return [...stayed, ...early].slice(0, places);
  }

  /** Counts the members that have a link, or may only be slow to get one. More members would make a busy room busier. */
  #present(): number {
    const { now, self, ring, times } = this.#env;
    const unlinked = [...ring.members.keys()].filter((node) => node !== self && !this.#env.linked().includes(node));
    this.#unlinkedAt = new Map(unlinked.map((node) => [node, this.#unlinkedAt.get(node) ?? now]));
    const isGone = ([node, since]: [NodeId, number]): boolean =>
      this.#outVoting.hasSaidGoodbye(node) || now - since > WAIT.silent * times.gossip;
    return ring.members.size - [...this.#unlinkedAt].filter(isGone).length;
  }

  #greet(peers: readonly NodeId[], request: Pick<GatewayStatus, 'moveTo' | 'join'> = {}): void {
    this.#request = request;
    for (const peer of peers) this.#membership.greet(peer);
    this.#request = {};
  }
}
