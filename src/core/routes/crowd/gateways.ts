/**
 * Chooses the nodes to which this node keeps links ([MEM-5], [CROWD-2]). Usually these are all members. But a browser cannot link to hundreds of
 * tabs, so in a *crowd* (a large room), a visitor links to only a few members, its *gateways*, which relay its requests to the others. The first
 * one is its *home*, which also watches keys on its behalf. A gateway that stays unusable for a while is replaced by another member.
 *
 * The invariant: a visitor dials at most one member more than it needs.
 * Scenarios: sim/scenarios/crowd.test.ts.
 */

import { backoff } from '../../basics/backoff.ts';
import type { Needs } from '../../capabilities/needs.ts';
import type { Detector } from '../../dynamo/membership/detector.ts';
import { keepersOf } from '../../dynamo/ring/kept.ts';
import type { NodeId } from '../../ids.ts';
import { limits } from '../../limits.ts';
import type { GatewayLoad, GatewayStatus } from '../../message.ts';
import type { Crowd } from './crowd.ts';
import { GatewayTries } from './gateway-tries.ts';

type Env = Needs<'random' | 'reach' | 'silence' | 'inventory'>;

/** In gossip intervals: how long a link may take to open. It doubles while links fail, since new tries make a busy device busier. */
const PATIENCE = {
  least: 4,
  most: 16,
};
/** The cost of a member as a gateway. Each term outweighs the sum of those below it. */
const COST = {
  failedLately: 8,
  /** Neither the signaling server nor a gateway says that the member is there. */
  unheardOf: 4,
  /** A gateway reaches the member, but no link to it is under way. */
  notIntroduced: 2,
  sameZone: 1,
};
/** How many of the nodes that are out are dialled. The others dial when they are back, or the signaling server lists them. */
const DIALLED_OUT = 32;

/** After the loss of the hub: the tabs that this one can still dial, by signals along standby links (group/standby.ts). */
interface FormerGroup {
  readonly routes: ReadonlyMap<NodeId, NodeId>;
}

export class Gateways {
  readonly #env: Env;
  readonly #crowd: Crowd;
  readonly #detector: Detector;
  readonly #formerGroup: FormerGroup;
  readonly #tries: GatewayTries;
  /** The usable gateways, the home first. */
  usable: readonly NodeId[] = [];
  /** For each member that a gateway reaches, the first such gateway that is not silent. */
  routes: ReadonlyMap<NodeId, NodeId> = new Map();
  /** The usable gateways and the members that are being tried, each with the time at which it is given up. */
  #chosen = new Map<NodeId, number>();
  readonly #failedAt = new Map<NodeId, number>();
  /** How often links have failed to open since this visitor last had all its gateways. */
  #failures = 0;
  /** A gateway has sent this visitor on to another member. The old link stays until the new one works ([CROWD-5]). */
  #move: { readonly from: NodeId; readonly to: NodeId } | undefined;
  /** The earliest time of the next move to a relay. There may be no two members that reach all others, so the visitor pauses between tries. */
  #movesToRelayAt = 0;
  /**
   * Until this time, a visitor without any link dials no member from its stored ring. It waits for the signaling server to name members that are
   * online.
   */
  #choosesAt = 0;
  /** When the room was last known to be no crowd. */
  #smallAt = Number.NEGATIVE_INFINITY;
  /** After a call to join: until when this visitor waits for links to all members. */
  #joinsBy: number | undefined;

  constructor(env: Env, crowd: Crowd, detector: Detector, formerGroup: FormerGroup) {
    this.#formerGroup = formerGroup;
    this.#env = env;
    this.#crowd = crowd;
    this.#detector = detector;
    this.#tries = new GatewayTries(env);
  }

  announced(): void {
    this.#choosesAt = this.#env.now + PATIENCE.least * this.#env.times.gossip;
  }

  /** Takes the report of a member. `Crowd` still has the previous one, with which it is compared. */
  receive(from: NodeId, { members, moveTo, join }: GatewayStatus): void {
    if (!this.usable.includes(from)) return;
    const { now, times } = this.#env;
    // Pings are rare in a crowd. So the other gateways tell a visitor that one may be gone ([CROWD-3]).
    for (const [node] of this.#loadsFrom(from)) {
      const isLost = !members.some(([other]) => other === node);
      if (isLost && this.usable.includes(node)) this.#detector.doubt(node);
    }
    if (join) this.#joinsBy ??= now + PATIENCE.least * times.gossip;
    if (this.#isRelay(from) || this.#keepers.includes(from)) return;
    if (moveTo === undefined || this.#move || this.#chosen.has(moveTo) || this.usable.length < limits.gateways) return;
    if (this.#tries.allowsRedirect(moveTo)) this.#beginMove(from, moveTo);
  }

  #beginMove(from: NodeId, to: NodeId): void {
    this.#tries.dialled(to);
    this.#move = { from, to };
    this.#chosen.set(to, this.#deadline);
  }

  /** Whether this visitor joins now. It links to all members first, so that its requests go on without a pause. */
  takeCall(): boolean {
    if (this.#joinsBy === undefined) return false;
    const isLinked = [...this.routes.keys()].every((node) => this.#detector.usable(node));
    if (!isLinked && this.#env.now < this.#joinsBy) return false;
    this.#joinsBy = undefined;
    // The member that called may be cut off from members that this visitor reaches. If those fill the ring already, the visitor declines.
    return this.routes.size < this.#crowd.membersMax;
  }

  get areAllUsable(): boolean {
    return (
      this.usable.length === limits.gateways && this.#chosen.size === limits.gateways && this.#joinsBy === undefined
    );
  }

  /** The members of the crowd and their visitors, as this visitor's home has told. */
  loads(): readonly GatewayLoad[] {
    return this.#loadsFrom(this.usable[0] ?? '');
  }

  #loadsFrom(gateway: NodeId): readonly GatewayLoad[] {
    return this.#crowd.gatewayReports.get(gateway)?.members ?? [];
  }

  /** A visitor always keeps its link to a keeper, even to one that is not its hub ([GROUP-1]). */
  get #keepers(): readonly NodeId[] {
    return keepersOf(this.#env.ring);
  }

  get #patience(): number {
    return backoff(PATIENCE, this.#failures);
  }

  get #deadline(): number {
    return this.#env.now + this.#patience * this.#env.times.gossip;
  }

  update(): void {
    if (!this.#crowd.isOn) this.#smallAt = this.#env.now;
    if (this.#crowd.isVisitor) {
      this.usable = this.#usable();
      this.#tries.update(this.usable, this.#reported());
      this.#moveToRelay();
      this.#choose();
    } else if (this.#chosen.size > 0) {
      this.usable = [];
      this.#chosen.clear();
      this.#move = undefined;
      this.#joinsBy = undefined;
    } else return;
    const { ring, silence } = this.#env;
    const gateways = this.usable.toSorted((a, b) => Number(silence.isSilent(a)) - Number(silence.isSilent(b)));
    // Reversed, so that the first gateway that reaches a member wins.
    const ways = gateways.flatMap((gateway) => this.#linkedWith(gateway).map((node) => [node, gateway] as const));
    this.routes = new Map(ways.filter(([node]) => ring.members.has(node)).reverse());
  }

  /** The members that the gateways reach, directly or not. */
  #reported(): Set<NodeId> {
    return new Set(this.usable.flatMap((gateway) => this.#loadsFrom(gateway).map(([node]) => node)));
  }

  /** The gateway, and the members to which it has a direct link. A message is relayed only once. */
  #linkedWith(gateway: NodeId): NodeId[] {
    const relayed = new Set(this.#relayedBy(gateway).map(([node]) => node));
    return this.#loadsFrom(gateway).flatMap(([node]) => (relayed.has(node) ? [] : [node]));
  }

  #relayedBy(gateway: NodeId): NonNullable<GatewayStatus['relayed']> {
    return this.#crowd.gatewayReports.get(gateway)?.relayed ?? [];
  }

  /** Whether `gateway` links directly to a member that another gateway reaches only through a relay. The visitor then has to keep it. */
  #isRelay(gateway: NodeId): boolean {
    const needed = this.usable.flatMap((other) => this.#relayedBy(other).map(([node]) => node));
    return needed.length > 0 && this.#linkedWith(gateway).some((node) => needed.includes(node));
  }

  /** If both gateways reach a member only through a relay, the visitor takes that relay as a gateway ([RELAY-5]). */
  #moveToRelay(): void {
    const { now, times } = this.#env;
    const relayed = this.usable.flatMap((gateway) => this.#relayedBy(gateway));
    if (relayed.length === 0 || this.#move || this.usable.length < limits.gateways) return;
    const linked = new Set(this.usable.flatMap((gateway) => this.#linkedWith(gateway)));
    const relays = relayed.flatMap(([node, via]) => (linked.has(node) || this.#chosen.has(via) ? [] : [via]));
    if (relays.length === 0 || now < this.#movesToRelayAt) return;
    // A relay may never link with this visitor, so the other members get a turn too.
    const to = this.#tries.next([...relays, ...this.#otherMembers()]);
    // The gateway that needs most relays is given up.
    const [from] = [...this.usable].sort((a, b) => this.#relayedBy(b).length - this.#relayedBy(a).length);
    if (to === undefined || from === undefined) return;
    this.#movesToRelayAt = now + PATIENCE.least * times.gossip;
    this.#beginMove(from, to);
  }

  /** The members that the home reaches and that are not chosen, in random order. */
  #otherMembers(): NodeId[] {
    const others = this.loads().flatMap(([node]) =>
      this.#chosen.has(node) || this.usable.includes(node) ? [] : [node],
    );
    return this.#env.random.pick(others, others.length);
  }

  #lastFailure(node: NodeId): number {
    return this.#failedAt.get(node) ?? Number.MIN_SAFE_INTEGER;
  }

  #usable(): NodeId[] {
    const { members } = this.#env.ring;
    const isGood = (node: NodeId) =>
      members.has(node) && this.#crowd.gatewayReports.has(node) && this.#detector.usableDirectly(node);
    const move = this.#move && isGood(this.#move.to) ? this.#move : undefined;
    if (move) this.#move = undefined;
    const before = this.usable.map((node) => (node === move?.from ? move.to : node));
    const good = [...new Set([...this.#keepers, ...before, ...this.#env.reach.linked()])]
      .filter(isGood)
      .slice(0, limits.gateways);
    // The first gateway is the home. One that reaches at most half as many members as the best gateway goes last.
    const most = Math.max(...good.map((node) => this.#loadsFrom(node).length));
    const isCutOff = (node: NodeId): number => Number(2 * this.#loadsFrom(node).length <= most);
    return good.sort((a, b) => isCutOff(a) - isCutOff(b));
  }

  /** Keeps the usable gateways and the tries under way, and adds members until there are enough. */
  #choose(): void {
    const { now, ring } = this.#env;
    const { usable } = this;
    const failed = this.#giveUpLate();
    const isOpen = (node: NodeId): boolean => ring.members.has(node) && this.#failedAt.get(node) !== now;
    if (this.#move && (!isOpen(this.#move.to) || usable.length < limits.gateways)) this.#move = undefined;

    const isNew = (node: NodeId): boolean => this.#detector.usableDirectly(node) && !this.#chosen.has(node);
    const trying = this.#move ? [this.#move.to] : [...this.#env.reach.linked().filter(isNew), ...this.#chosen.keys()];
    // A visitor dials one member more while it moves, or has no gateway at all.
    const wanted = limits.gateways + (this.#move || usable.length === 0 ? 1 : 0);
    const chosen = [...new Set([...usable, ...trying.filter(isOpen)])].slice(0, wanted);
    for (const node of this.#chosen.keys()) {
      if (!chosen.includes(node) && !this.#detector.usableDirectly(node)) this.#failedAt.set(node, now);
    }
    if (chosen.length > 0 || now >= this.#choosesAt) this.#fill(chosen, Math.min(wanted, ring.members.size));

    // A try that is under way keeps its deadline. All others get a new one.
    const until = (node: NodeId): number | undefined =>
      usable.includes(node) || failed.includes(node) ? undefined : this.#chosen.get(node);
    this.#chosen = new Map(chosen.map((node) => [node, until(node) ?? this.#deadline]));
  }

  /** Notes the chosen members that have not become usable in time as failed, and returns them. */
  #giveUpLate(): NodeId[] {
    const { now, ring, times } = this.#env;
    const { usable } = this;
    // A visitor that has one working gateway gives each further link the longest time to open.
    const leeway = usable.length > 0 ? (PATIENCE.most - this.#patience) * times.gossip : 0;
    const isDue = ([node, until]: [NodeId, number]): boolean => until + leeway < now && !usable.includes(node);
    const failed = [...this.#chosen].filter(isDue).map(([node]) => node);
    for (const node of failed) {
      this.#failedAt.set(node, now);
      this.#tries.failed(node);
    }
    for (const node of this.#failedAt.keys()) {
      if (!ring.members.has(node)) this.#failedAt.delete(node);
    }
    if (failed.length > 0) this.#failures++;
    else if (usable.length === limits.gateways) this.#failures = 0;
    return failed;
  }

  /** Adds the cheapest members to `chosen`, first those that have not failed for longest. Among equals it draws lots, so that visitors spread. */
  #fill(chosen: NodeId[], wanted: number): void {
    const { now, ring, random, times } = this.#env;
    const { unlinked } = this.#env.reach;
    const there = this.#reported();
    const zoneOf = (node: NodeId) => ring.members.get(node)?.zone;
    const cost = (node: NodeId): number => {
      const failedAgo = now - this.#lastFailure(node);
      let sum = 0;
      // A failure counts until all other members have had their turn: some may never link with this visitor.
      if (failedAgo < ring.members.size * PATIENCE.most * times.gossip) sum += COST.failedLately;
      if (!unlinked.includes(node) && !this.#formerGroup.routes.has(node))
        sum += there.has(node) ? COST.notIntroduced : COST.unheardOf;
      if (chosen.some((other) => zoneOf(other) === zoneOf(node))) sum += COST.sameZone;
      return sum;
    };
    const mayTry = (node: NodeId): boolean => this.usable.length === 0 || this.#tries.allows(node);
    while (chosen.length < wanted) {
      const others = [...ring.members.keys()].filter((node) => !chosen.includes(node) && mayTry(node));
      const least = Math.min(...others.map(cost));
      const cheapest = others.filter((node) => cost(node) === least);
      const longestAgo = Math.min(...cheapest.map((node) => this.#lastFailure(node)));
      const inTurn = cheapest.filter((node) => this.#lastFailure(node) === longestAgo);
      const [next] = random.pick(inTurn, 1);
      if (next === undefined) return;
      if (this.usable.length > 0) this.#tries.dialled(next);
      chosen.push(next);
    }
  }

  /**
   * Whether this node links to its gateways only. A former member needs links to all owners until it has handed over its data, and a node that is
   * about to join needs links to all members.
   */
  get linksToGatewaysOnly(): boolean {
    const { ring, self, options } = this.#env;
    const isFormer = ring.known.has(self) && (this.#env.inventory.isReading || this.#env.inventory.extras().length > 0);
    return this.#crowd.isVisitor && options.join !== 'now' && this.#joinsBy === undefined && !isFormer;
  }

  /**
   * The nodes to keep links to. Outside of a crowd, these include the nodes that went out last: after a network
   * partition, each side may have voted the other one out.
   */
  toDial(): NodeId[] {
    if (this.linksToGatewaysOnly) return [...new Set([...this.#chosen.keys(), ...this.#keepers])];
    const { ring, self } = this.#env;
    const out = this.#crowd.isOn ? [] : [...ring.out].slice(-DIALLED_OUT);
    return [...ring.members.keys(), ...out].filter((node) => node !== self);
  }

  /** The links that this visitor does not need. Without a gateway it keeps those to other visitors, which may hear of a member. */
  toHangUp(): NodeId[] {
    if (!this.linksToGatewaysOnly) return [];
    const { now, ring, times } = this.#env;
    // When a crowd begins, the gateways need a moment to hear of all members.
    const isEarly = now - this.#smallAt < PATIENCE.least * times.gossip;
    const isNeeded = (node: NodeId): boolean =>
      ring.members.has(node) ? isEarly && !this.routes.has(node) : this.usable.length === 0;
    const direct = this.#env.reach.linked().filter((node) => this.#detector.via(node) === undefined);
    return direct.filter((node) => !this.#chosen.has(node) && !isNeeded(node) && !this.#keepers.includes(node));
  }
}
