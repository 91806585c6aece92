/**
 * The life of this node in its ring: whether it is a member, and when it says so ([MEM-1], [MEM-6], [MEM-7]).
 *
 *   outside ──join──▶ joining ──a member of old──────────────▶ member ──it is out, or was removed──▶ visiting
 *                        └──────a newcomer──▶ visiting ──it has stayed──────────────▶ member
 *                                                └──members are few──▶ member on probation ──it has stayed──▶ member
 *   any ──leave──▶ outside
 *
 * A visitor is linked, and reads, writes and watches as a member does. It is in no event and owns nothing, so
 * that a tab that stays for minutes moves no data. A member on probation comes last in each preference list, so
 * that the others keep their data. The invariant: a ring has members while any node is there that may be one.
 * In a crowd, a visitor joins when a member calls it, and members above the bound become visitors again ([CROWD-6], [CROWD-10]).
 * Scenarios: sim/scenarios/visitors.test.ts.
 */
import { type Crowd, sizeOf, spareMembers } from '../crowd/crowd.ts';
import type { Gateways } from '../crowd/gateways.ts';
import type { Environment } from '../environment.ts';
import type { VisitorStatus } from '../message.ts';
import { type Fact, hasRoomFor, type MembershipHistory } from '../ring/history.ts';
import type { Membership } from './membership.ts';

/** A joining node waits `until` then for the history of others, before it founds a ring of its own. */
type Life =
  | { readonly kind: 'outside' }
  | { readonly kind: 'joining'; readonly request: number; readonly until: number }
  /** `patience`: how long it waits for other nodes, which come before it or are not linked yet, to become members instead. */
  | { readonly kind: 'visiting'; readonly patience: number }
  | { readonly kind: 'member' };

/** Visitors join one after the other: each waits so many gossip intervals for the one before it, which may notice later. */
const inTurn = 3;
/** A node that has been in the ring before gets so many gossip intervals to meet the members again. */
const toMeet = 4;
/** In ms. In a crowd, a newcomer waits so much longer for a history: all members would link to a ring apart ([CROWD-13]). */
const forCrowdMs = 45_000;
/** The most tabs that a signaling server admits to a room. */
const largestCrowd = 1000;
/** In ms. The longest pause before a node joins again that is out and back again and again. */
const longestPause = 3_600_000;

export class Lifecycle {
  readonly #env: Environment;
  readonly #membership: Membership;
  readonly #crowd: Crowd;
  readonly #gateways: Gateways;
  #life: Life = { kind: 'outside' };
  /** Whether its disk knew no ring. */
  #isNew = true;
  /** Since when the node has been there without a break. */
  #awakeSince = 0;
  /** Since when members within reach are few; undefined while there are enough. */
  #fewSince: number | undefined;
  /** Since when no node within reach is a member; undefined while one is. */
  #forsakenSince: number | undefined;
  /** When the node learnt that it is out or removed; undefined while it is neither. */
  #outSince: number | undefined;
  /** In a crowd: when this visitor joins if it still reaches no member, or this member steps down if members are still too many. */
  #changesAt: number | undefined;
  /** The number of tabs in the crowd, when this visitor last knew it. */
  #crowdSize = 0;
  /** Whether this node is a member because it has founded a ring. */
  #hasFounded = false;

  constructor(env: Environment, membership: Membership, crowd: Crowd, gateways: Gateways) {
    this.#env = env;
    this.#membership = membership;
    this.#crowd = crowd;
    this.#gateways = gateways;
  }

  /** How this visitor would join if a member called it. */
  get joins(): VisitorStatus['joins'] {
    if (!this.isVisiting || this.#env.options.join === 'visit') return undefined;
    return this.#hasStayed && !this.#isPausing ? 'stayed' : 'early';
  }

  get isVisiting(): boolean {
    return this.#life.kind === 'visiting';
  }

  opened(history: MembershipHistory): void {
    this.#isNew = history.length === 0;
  }

  /** The node stood still: a tab that sleeps now and then does not count as staying. */
  stalled(): void {
    this.#awakeSince = this.#env.now;
  }

  /** Resumes if already a member, else joins or visits once the ring is known. */
  join(request: number, time: number): void {
    const { now, times, timers } = this.#env;
    const until = now + times.gossip * 2;
    this.#life = { kind: 'joining', request, until };
    this.#env.leaves = false;
    this.#awakeSince = now;
    this.#membership.joinTime = time;
    timers.at(until, { kind: 'join' });
    this.tick();
  }

  leave(): void {
    if (this.#life.kind === 'joining') this.#env.out.reply(this.#life.request, { kind: 'failed', error: 'closed' });
    this.#life = { kind: 'outside' };
    this.#env.leaves = true;
    this.#outside();
  }

  /** Says that this node leaves; once more if others folded their history before they heard of it ([RING-2]). */
  #outside(): void {
    const { self, ring, leaves } = this.#env;
    const isKnown = ring.members.has(self) || ring.out.has(self);
    if (leaves && isKnown) this.#membership.say([{ kind: 'leave', node: self }]);
  }

  /** Time has passed, or something was heard of the ring. */
  tick(): void {
    switch (this.#life.kind) {
      case 'outside':
        return this.#outside();
      case 'joining':
        return this.#joining(this.#life);
      case 'visiting':
        return this.#visiting(this.#life);
      case 'member':
        return this.#member();
      default:
        this.#life satisfies never;
    }
  }

  #joining({ request, until }: Life & { kind: 'joining' }): void {
    const { now, times } = this.#env;
    const { isMember, history } = this.#membership;
    const [linked, isCrowd] = [this.#env.linked(), this.#crowd.isOn];
    const mayHear = linked.some((peer) => !this.#membership.yields(peer)) || (isCrowd && linked.length === 0);
    if (history.length === 0 && mayHear && now < until + (isCrowd ? forCrowdMs : 0)) return;
    if (isMember) {
      this.#life = { kind: 'member' };
      return this.#membership.asked(request, this.#resuming());
    }
    // The first link tells the node of all members, and the links to them come up one by one.
    const areFew = this.#membership.ring.members.size < this.#membership.ring.n + spareMembers;
    const patience = this.#isNew && areFew ? 0 : toMeet * times.gossip;
    if (this.#comesIn(patience)) {
      const facts = this.#entering();
      this.#life = { kind: hasRoomFor(history, facts) ? 'member' : 'outside' };
      return this.#membership.asked(request, facts);
    }
    this.#life = { kind: 'visiting', patience };
    this.#env.out.mark('visit');
    // While a crowd gathers, its history changes faster than a busy disk takes it.
    if (this.#isInCrowd) return this.#env.out.reply(request, { kind: 'done' });
    return this.#membership.asked(request, []);
  }

  #visiting({ patience }: Life & { kind: 'visiting' }): void {
    if (this.#membership.isMember) {
      this.#life = { kind: 'member' };
      return;
    }
    if (!this.#comesIn(patience)) return;
    this.#life = { kind: 'member' };
    this.#outSince = undefined;
    this.#changesAt = undefined;
    this.#membership.say(this.#entering());
  }

  /** A member on probation joins once more when it has stayed. A node that is no member was removed, is out, or has said that it leaves. */
  #member(): void {
    const { self, ring } = this.#env;
    const known = ring.members.get(self);
    if (known && this.#stepsDown()) this.#membership.say([{ kind: 'leave', node: self }]);
    else if (known?.onProbation && this.#joinsForGood) this.#membership.say(this.#entering());
    if (known) return;
    this.#hasFounded = false;
    this.#changesAt = undefined;
    this.#outSince = this.#env.now;
    const life = { kind: 'visiting', patience: toMeet * this.#env.times.gossip } as const;
    this.#life = life;
    this.#visiting(life);
  }

  /** Whether a visitor becomes a member now. */
  #comesIn(patience: number): boolean {
    const { options, ring } = this.#env;
    if (this.#isInCrowd && this.#membership.history.length > 0)
      return this.#gateways.takeCall() || this.#isFirstToJoin();
    if (ring.members.size === 0) return true;
    if (options.join === 'visit') return this.#isForsaken();
    const isPausing = this.#isPausing;
    return this.#isMissed(patience, isPausing ? 0 : spareMembers) || (!isPausing && this.#hasStayed);
  }

  get #isPausing(): boolean {
    return this.#env.now - (this.#outSince ?? Number.NEGATIVE_INFINITY) < this.#pause();
  }

  get #isInCrowd(): boolean {
    return this.#crowd.isOn && this.#env.options.join !== 'now';
  }

  /**
   * If a crowd has lost all its members, its visitors join at random times, about one a second, until they hear of each other ([CROWD-8]).
   * A visitor without any link does not join: most likely it is the one that is cut off.
   */
  #isFirstToJoin(): boolean {
    const { now, options, ring, random, times } = this.#env;
    const { members, visitors } = sizeOf(this.#gateways.hosted());
    if (members > 0) this.#crowdSize = Math.min(largestCrowd, members + visitors);
    const usable = this.#env.linked().filter((node) => this.#env.isUsable(node));
    const isForsaken = options.join !== 'visit' || ring.members.size === 0 || this.#isForsaken();
    if (!isForsaken || usable.length === 0 || usable.some((node) => ring.members.has(node)))
      this.#changesAt = undefined;
    else
      this.#changesAt ??=
        now + toMeet * times.gossip + random.below((this.#crowdSize || ring.members.size + 1) * times.gossip);
    return now >= (this.#changesAt ?? Number.POSITIVE_INFINITY);
  }

  /** Whether this member has been above the bound for a while. Members on probation go first, since they hold no data. */
  #stepsDown(): boolean {
    const { now, self, ring, times } = this.#env;
    if (!this.#isInCrowd) return false;
    // A new founder without visitors, beside many members, could not reach the crowd in time ([CROWD-11]).
    const isSpare = ring.members.get(self)?.onProbation && ring.members.size > ring.n + spareMembers;
    if (this.#hasFounded && isSpare && this.#crowd.guests().length === 0) return true;
    const present = [...ring.members].filter(([node]) => this.#env.isUsable(node));
    const place = present
      .sort(([, a], [, b]) => Number(!b.onProbation) - Number(!a.onProbation))
      .findIndex(([node]) => node === self);
    this.#changesAt = place < this.#crowd.membersMax ? undefined : (this.#changesAt ?? now + toMeet * times.gossip);
    return now >= (this.#changesAt ?? Number.POSITIVE_INFINITY);
  }

  /** In a full crowd, a node that fills in for absent members stays on probation, so that no data moves. */
  get #joinsForGood(): boolean {
    const stayed = [...this.#env.ring.members.values()].filter(({ onProbation }) => !onProbation);
    return this.#hasStayed && !(this.#isInCrowd && stayed.length >= this.#crowd.membersMax);
  }

  /** Whether no member was there for the time after which one is out, while other visitors are there. */
  #isForsaken(): boolean {
    const { now, ring, times } = this.#env;
    const isLed = this.#env.linked().length === 0 || [...ring.members.keys()].some((node) => this.#env.isUsable(node));
    this.#forsakenSince = isLed ? undefined : (this.#forsakenSince ?? now);
    return times.outAfter > 0 && now - (this.#forsakenSince ?? now) >= times.outAfter;
  }

  get #hasStayed(): boolean {
    const { now, options, times } = this.#env;
    return options.join !== 'auto' || now - this.#awakeSince >= times.probation;
  }

  /**
   * Whether members are few, and there are not enough other visitors before this one, in the order of ids, to take the free places.
   */
  #isMissed(patience: number, spare: number): boolean {
    const { now, self, ring, times } = this.#env;
    const present = [...ring.members.keys()].filter((node) => this.#env.isUsable(node)).length;
    const places = ring.n + spare - present;
    if (places <= 0) {
      this.#fewSince = undefined;
      return false;
    }
    this.#fewSince ??= now;
    const before = this.#env.linked().filter((peer) => !ring.members.has(peer) && peer < self).length;
    return now - this.#fewSince >= patience + Math.max(0, before - places + 1) * inTurn * times.gossip;
  }

  /** How many ms a node that is out waits before it joins again: none the first time, then twice as long each time. */
  #pause(): number {
    const { self, ring, times } = this.#env;
    if (!ring.out.has(self)) return 0;
    const outs = this.#membership.history.filter((event) => event.kind === 'out' && event.node === self).length;
    return outs < 2 ? 0 : Math.min(longestPause, times.outAfter * 2 ** (outs - 2));
  }

  /** A node that is no member founds a ring if there is none, and joins; on probation, if it has not stayed yet. */
  #entering(): Fact[] {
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

  /** A member that is back says its new weight and zone. */
  #resuming(): Fact[] {
    const { self, options, ring } = this.#env;
    const known = ring.members.get(self);
    const zone = options.zone || self;
    const facts: Fact[] = [];
    if (known?.weight !== options.weight) facts.push({ kind: 'weight', node: self, weight: options.weight });
    if (known?.zone !== zone) facts.push({ kind: 'zone', node: self, zone });
    return facts;
  }
}
