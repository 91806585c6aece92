/**
 * Decides when this node founds, joins or leaves the ring ([MEM-1], [MEM-6], [MEM-7]). In the paper an administrator does that (P§4.8.1). Tabs
 * have none, and most of them close too soon to be worth moving data to.
 *
 *   outside ──join──▶ joining ──a member of old──────────────▶ member ──it is out, or was removed──▶ visiting
 *                        └──────a newcomer──▶ visiting ──it has stayed──────────────▶ member
 *                                                └──members are few──▶ member on probation ──it has stayed──▶ member
 *   any ──leave──▶ outside
 *
 * A *visitor* is linked, and reads, writes and watches as a member does. It is in no membership event and owns nothing, so that a short visit
 * moves no data. A member on *probation* comes last in each preference list, so that the others keep their data. A tab that comes back after a
 * break is a *regular*, for which the ring waits longer ([MEM-32]). In a crowd (a large room), a visitor joins when a member calls it, and
 * members above the limit become visitors again ([CROWD-6], [CROWD-10]).
 *
 * The invariant: a ring has members as long as any node that may be one is present.
 * Scenarios: sim/scenarios/visitors.test.ts and short-visits.test.ts.
 */

import { backoff } from '../../basics/backoff.ts';
import type { Needs } from '../../capabilities/needs.ts';
import type { Opening } from '../../dynamo/capabilities/events.ts';
import type { Membership } from '../../dynamo/membership/membership.ts';
import type { DynamoParts } from '../../dynamo/parts.ts';
import { type Fact, hasRoomFor } from '../../dynamo/ring/history.ts';
import type { GatewayLoad, VisitorStatus } from '../../message.ts';
import { alternateMembers, type Crowd, sizeOf } from '../../routes/crowd/crowd.ts';
import type { Handlers } from '../../step/handlers.ts';

/** In a crowd, a visitor gets these reports from its gateways (crowd/gateways.ts). */
interface GatewayNews {
  takeCall(): boolean;
  loads(): readonly GatewayLoad[];
}

/** Only this part sets `leaves`. */
type Env = Needs<'out' | 'timers' | 'random' | 'clocks' | 'placement' | 'reach' | 'group'> & { leaves: boolean };

type Phase =
  | { readonly kind: 'outside' }
  /** `until`: the end of the wait for the history of a peer. After that, the node founds a ring of its own. */
  | { readonly kind: 'joining'; readonly request: number; readonly until: number }
  /** `patience`: for how many ms members must be few before this node joins. Their links may still be opening. */
  | { readonly kind: 'visiting'; readonly patience: number }
  | { readonly kind: 'member' };

/** In gossip intervals. Visitors join one after the other: each gives the one before it this long to notice and to join. */
const turnIntervals = 3;
/** In gossip intervals: the time that a node needs to link with the members and to hear their history. */
const meetIntervals = 4;
/**
 * In ms. In a crowd, a newcomer waits this much longer for a history. If it founded a ring, it would be a member, and all other members would
 * have to link to it ([CROWD-13]).
 */
const crowdWaitMs = 45_000;
/** The most tabs that a signaling server admits to a room. */
const largestCrowd = 1000;
/** In ms. The longest pause before a node that goes out repeatedly joins again ([MEM-21]). */
const longestPause = 3_600_000;

/** The most regulars of a ring. Each may stay a member for a month after its last visit. */
const regularsMax = 32;

export class Lifecycle {
  readonly #env: Env;
  readonly #membership: Membership;
  readonly #crowd: Crowd;
  readonly #gateways: GatewayNews;
  #phase: Phase = { kind: 'outside' };
  /** Whether this node's storage had no membership history when it was opened. */
  #isNew = true;
  /** Since when the node has been there without a break. */
  #awakeSince = 0;
  /** Since when members within reach are few; undefined while there are enough. */
  #fewSince: number | undefined;
  /** Since when the reachable members have been fewer than their bound, counted once this visitor has stayed long enough to join. */
  #placeSince: number | undefined;
  /** Since when this node has had links, but no member within reach; undefined otherwise. */
  #withoutMembersSince: number | undefined;
  /** When the node learnt that it is out or removed; undefined while it is neither. */
  #outSince: number | undefined;
  /**
   * In a crowd, the time at which this node changes its role. A visitor joins then if it still reaches no member. A member
   * steps down then if members are still too many.
   */
  #changesAt: number | undefined;
  /** The number of tabs in the crowd, when this visitor last knew it. */
  #crowdSize = 0;
  /** Whether this node is a member because it has founded a ring. */
  #hasFounded = false;

  constructor(env: Env, membership: Membership, crowd: Crowd, gateways: GatewayNews) {
    this.#env = env;
    this.#membership = membership;
    this.#crowd = crowd;
    this.#gateways = gateways;
  }

  register(on: Handlers, { ringChanges }: Pick<DynamoParts, 'ringChanges'>): void {
    on.timers.handle('join', () => {
      this.tick();
      ringChanges.check();
    });
  }

  /** How this visitor would join if a member called it: 'stayed' if it is ready to own data, else 'early'. Undefined if it will not join. */
  get joins(): VisitorStatus['joins'] {
    if (!this.isVisiting || this.#env.options.join === 'visit') return undefined;
    return this.#hasStayed && !this.#isPausing ? 'stayed' : 'early';
  }

  get isVisiting(): boolean {
    return this.#phase.kind === 'visiting';
  }

  opened(_note: unknown, { history }: Opening): void {
    this.#isNew = history.length === 0;
  }

  /** The tab ran no code for a while. Its probation time starts again, since a tab that is often suspended would be a poor owner. */
  stalled(): void {
    this.#awakeSince = this.#env.now;
  }

  /** Resumes if already a member, else joins or visits once the ring is known. */
  joining(request: number, time: number): void {
    const { now, times, timers } = this.#env;
    const until = now + times.gossip * 2;
    this.#phase = { kind: 'joining', request, until };
    this.#env.leaves = false;
    this.#awakeSince = now;
    this.#membership.joinTime = time;
    timers.at(until, { kind: 'join' });
    this.tick();
  }

  leaving(): void {
    if (this.#phase.kind === 'joining') this.#env.out.reply(this.#phase.request, { kind: 'failed', error: 'closed' });
    this.#phase = { kind: 'outside' };
    this.#env.leaves = true;
    this.#outside();
  }

  /** Adds the leave event while the ring still lists this node. So it is repeated if a checkpoint has dropped it ([RING-16]). */
  #outside(): void {
    const { self, ring, leaves } = this.#env;
    const isKnown = ring.members.has(self) || ring.out.has(self);
    if (leaves && isKnown) this.#membership.say([{ kind: 'leave', node: self }]);
  }

  /** Time has passed, or something was heard of the ring. */
  tick(): void {
    switch (this.#phase.kind) {
      case 'outside':
        return this.#outside();
      case 'joining':
        return this.#joining(this.#phase);
      case 'visiting':
        return this.#visiting(this.#phase);
      case 'member':
        return this.#member();
      default:
        this.#phase satisfies never;
    }
  }

  #joining({ request, until }: Phase & { kind: 'joining' }): void {
    const { now, times } = this.#env;
    const { isMember, history } = this.#membership;
    const linked = this.#env.reach.linked();
    const isCrowd = this.#crowd.isOn;
    // A node without a history waits while a peer may bring one, or may found the ring.
    const mayHear = linked.some((peer) => !this.#membership.yields(peer)) || (isCrowd && linked.length === 0);
    if (history.length === 0 && mayHear && now < until + (isCrowd ? crowdWaitMs : 0)) return;
    if (isMember) {
      this.#phase = { kind: 'member' };
      return this.#membership.asked(request, this.#resumeFacts());
    }
    // The first link brings the whole ring, but the links to the other members open one by one. Without `patience`, the node would take those members
    // for absent, and join needlessly. Only a new node in a ring that is really small need not wait.
    const areFew = this.#membership.ring.members.size < this.#membership.ring.n + alternateMembers;
    const patience = this.#isNew && areFew ? 0 : meetIntervals * times.gossip;
    if (this.#shouldJoin(patience)) {
      const facts = this.#joinFacts();
      this.#phase = { kind: hasRoomFor(history, facts) ? 'member' : 'outside' };
      return this.#membership.asked(request, facts);
    }
    this.#phase = { kind: 'visiting', patience };
    this.#env.out.mark('visit');
    // Replies without waiting for the disk: while a crowd gathers, its history changes faster than a busy disk can store it.
    if (this.#isInCrowd) return this.#env.out.reply(request, { kind: 'done' });
    return this.#membership.asked(request, []);
  }

  #visiting({ patience }: Phase & { kind: 'visiting' }): void {
    if (this.#membership.isMember) {
      this.#phase = { kind: 'member' };
      return;
    }
    if (!this.#shouldJoin(patience)) return;
    this.#phase = { kind: 'member' };
    this.#outSince = undefined;
    this.#changesAt = undefined;
    this.#membership.say(this.#joinFacts());
  }

  /**
   * A member may step down, end its probation by a second `join` event, or become a regular by a `zone` event that repeats its zone. If the ring no
   * longer lists it, it becomes a visitor.
   */
  #member(): void {
    const { self, ring } = this.#env;
    const known = ring.members.get(self);
    if (known && this.#stepsDown()) this.#membership.say([{ kind: 'leave', node: self }]);
    else if (known?.onProbation && this.#joinsForGood) this.#membership.say(this.#joinFacts());
    else if (known && this.#becomesRegular) this.#membership.say([{ kind: 'zone', node: self, zone: known.zone }]);
    if (known) return;
    this.#hasFounded = false;
    this.#changesAt = undefined;
    this.#outSince = this.#env.now;
    const phase = { kind: 'visiting', patience: meetIntervals * this.#env.times.gossip } as const;
    this.#phase = phase;
    this.#visiting(phase);
  }

  get #becomesRegular(): boolean {
    const { self, options, ring } = this.#env;
    const { hasReturned } = this.#env.clocks;
    return options.join === 'auto' && hasReturned && !ring.regulars.has(self) && ring.regulars.size < regularsMax;
  }

  /** Whether a visitor becomes a member now. */
  #shouldJoin(patience: number): boolean {
    const { options, ring } = this.#env;
    if (this.#isInCrowd && this.#membership.history.length > 0) {
      return this.#gateways.takeCall() || this.#isFirstToJoin();
    }
    if (ring.members.size === 0) return true;
    if (options.join === 'visit') return this.#isWithoutMembers();
    // A node that pauses after it was out joins only to bring the members up to N.
    const isPausing = this.#isPausing;
    return (
      this.#isNeeded(patience, isPausing ? 0 : alternateMembers) || (!isPausing && this.#hasStayed && this.#hasPlace())
    );
  }

  /** Whether the number of reachable members is limited: in a crowd, and in a group ([CROWD-6]). */
  get #isBounded(): boolean {
    return this.#isInCrowd || (this.#env.group.hub !== undefined && this.#env.options.join !== 'now');
  }

  /** Whether the ring has a place for this visitor. If its size is bounded, visitors take the free places in the order of their ids. */
  #hasPlace(): boolean {
    const { now } = this.#env;
    const places = this.#crowd.membersMax - this.#present;
    this.#placeSince = places > 0 ? (this.#placeSince ?? now) : undefined;
    return !this.#isBounded || (this.#placeSince !== undefined && now - this.#placeSince >= this.#turnMs(places));
  }

  /** The members within reach. */
  get #present(): number {
    return [...this.#env.ring.members.keys()].filter((node) => this.#env.reach.isUsable(node)).length;
  }

  /** For how many ms this visitor waits, so that visitors with smaller ids can take the free `places` first. */
  #turnMs(places: number): number {
    const { self, ring, reach, times } = this.#env;
    const before = reach.linked().filter((peer) => !ring.members.has(peer) && peer < self).length;
    return Math.max(0, before - places + 1) * turnIntervals * times.gossip;
  }

  get #isPausing(): boolean {
    return this.#env.now - (this.#outSince ?? Number.NEGATIVE_INFINITY) < this.#pause();
  }

  get #isInCrowd(): boolean {
    return this.#crowd.isOn && this.#env.options.join !== 'now';
  }

  /**
   * If a crowd has lost all its members, its visitors join at random times, about one a second, until they hear of each other ([CROWD-6]).
   * A visitor without any link does not join: most likely it is the one that is cut off.
   */
  #isFirstToJoin(): boolean {
    const { now, options, ring, random, times } = this.#env;
    const { members, visitors } = sizeOf(this.#gateways.loads());
    if (members > 0) this.#crowdSize = Math.min(largestCrowd, members + visitors);
    const usable = this.#env.reach.linked().filter((node) => this.#env.reach.isUsable(node));
    const mayJoin = options.join !== 'visit' || ring.members.size === 0 || this.#isWithoutMembers();
    if (!mayJoin || usable.length === 0 || usable.some((node) => ring.members.has(node))) {
      this.#changesAt = undefined;
      return false;
    }
    const candidates = this.#crowdSize || ring.members.size + 1;
    this.#changesAt ??= now + meetIntervals * times.gossip + random.below(candidates * times.gossip);
    return now >= this.#changesAt;
  }

  /** Whether this member has been above the bound for a while. Members on probation go first, since they have no data. */
  #stepsDown(): boolean {
    const { now, self, ring, times } = this.#env;
    if (!this.#isBounded) return false;
    // This node founded a ring only because it could not reach the crowd in time, and the crowd does not need it ([CROWD-13]).
    const isSurplus = ring.members.get(self)?.onProbation && ring.members.size > ring.n + alternateMembers;
    if (this.#isInCrowd && this.#hasFounded && isSurplus && this.#crowd.usableVisitors().length === 0) return true;
    const present = [...ring.members].filter(([node]) => this.#env.reach.isUsable(node));
    const ranked = present.sort(([, a], [, b]) => Number(!b.onProbation) - Number(!a.onProbation));
    if (ranked.findIndex(([node]) => node === self) < this.#crowd.membersMax) {
      this.#changesAt = undefined;
      return false;
    }
    this.#changesAt ??= now + meetIntervals * times.gossip;
    return now >= this.#changesAt;
  }

  /** In a full crowd, a node that fills in for absent members stays on probation, so that no data moves. */
  get #joinsForGood(): boolean {
    const stayed = [...this.#env.ring.members.values()].filter(({ onProbation }) => !onProbation);
    return this.#hasStayed && !(this.#isInCrowd && stayed.length >= this.#crowd.membersMax);
  }

  /** Whether this node has reached only visitors for `outAfter`. Without any link, it is most likely the one that is cut off. */
  #isWithoutMembers(): boolean {
    const { now, ring, times } = this.#env;
    const reachesMember = [...ring.members.keys()].some((node) => this.#env.reach.isUsable(node));
    if (reachesMember || this.#env.reach.linked().length === 0) this.#withoutMembersSince = undefined;
    else this.#withoutMembersSince ??= now;
    return times.outAfter > 0 && now - (this.#withoutMembersSince ?? now) >= times.outAfter;
  }

  /**
   * Whether the node has been there for long enough to own data ([MEM-7]), or need not wait ([MEM-37]). Members out of reach count, so that
   * a cut makes no visitor a member for good.
   */
  get #hasStayed(): boolean {
    const { now, options, ring, times } = this.#env;
    const isWelcome = ring.members.size < (options.membersAtOnce ?? 0);
    return options.join !== 'auto' || isWelcome || now - this.#awakeSince >= times.probation;
  }

  /**
   * Whether this visitor is needed because fewer than N + `alternate` members are within reach. Visitors with smaller ids
   * take the free places first. This one steps in if they have not done so in their turn ([MEM-25]).
   */
  #isNeeded(patience: number, alternate: number): boolean {
    const { now, ring } = this.#env;
    const places = ring.n + alternate - this.#present;
    if (places <= 0 || !this.#isOfUse) {
      this.#fewSince = undefined;
      return false;
    }
    this.#fewSince ??= now;
    return now - this.#fewSince >= patience + this.#turnMs(places);
  }

  /**
   * Whether joining is useful although this tab may close in a moment ([MEM-31]). It is if another tab is linked, which needs this tab's disk.
   * Otherwise this tab joins only a small ring, or a somewhat larger one if the tab has come back before.
   */
  get #isOfUse(): boolean {
    const { ring } = this.#env;
    const { hasReturned } = this.#env.clocks;
    const meetsTab = this.#env.reach.linked().some((peer) => !this.#env.placement.isKept(peer));
    return meetsTab || ring.members.size < (hasReturned ? 2 * (ring.n + alternateMembers) : ring.n);
  }

  /** How many ms a node that is out waits before it joins again: none the first time, then twice as long each time. */
  #pause(): number {
    const { self, ring, times } = this.#env;
    // A kept node never pauses: as a visitor, it would hand its data over and delete it.
    if (!ring.out.has(self) || this.#env.placement.isKept(self)) return 0;
    const outs = this.#membership.history.filter((event) => event.kind === 'out' && event.node === self).length;
    return outs < 2 ? 0 : backoff({ least: times.outAfter, most: longestPause }, outs - 2);
  }

  /** The facts by which this node joins, on probation if it has not stayed yet. If there is no ring, it founds one first. */
  #joinFacts(): Fact[] {
    const { self, options, out } = this.#env;
    const facts: Fact[] = [];
    if (this.#membership.history.length === 0) {
      facts.push({ kind: 'found', partitions: options.partitions, ...options.replication });
      out.mark('found');
      this.#hasFounded = true;
    }
    const onProbation = this.#joinsForGood ? {} : ({ onProbation: true } as const);
    facts.push({ kind: 'join', node: self, weight: options.weight, zone: options.zone || self, ...onProbation });
    return facts;
  }

  /** The facts of a member that opens again with another weight or zone ([RING-14]). */
  #resumeFacts(): Fact[] {
    const { self, options, ring } = this.#env;
    const known = ring.members.get(self);
    const zone = options.zone || self;
    const facts: Fact[] = [];
    if (known?.weight !== options.weight) facts.push({ kind: 'weight', node: self, weight: options.weight });
    if (known?.zone !== zone) facts.push({ kind: 'zone', node: self, zone });
    return facts;
  }
}
