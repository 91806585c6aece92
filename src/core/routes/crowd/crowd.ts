/**
 * Decides whether the room is a *crowd*: too large for each tab to link to every other ([CROWD-1]). In a crowd, members link to each other, and
 * each visitor (a node that owns no partition) links to only a few members, its *gateways*. Members count the room from the reports in their
 * peers' `status` messages, and visitors believe the members. The other parts are in src/core/routes/crowd:
 *
 *   gateway-role.ts   a member tells its visitors which members it reaches, spreads them, and calls some to join
 *   gateways.ts       a visitor chooses its gateways
 *   topics.ts         a member watches a key once for all its visitors
 *   links.ts          the driver and the peers hear what has changed
 *
 * A visitor's messages go to other members through a gateway (relay/relay.ts).
 * Scenarios: sim/scenarios/crowd.test.ts.
 */

import type { Needs } from '../../capabilities/needs.ts';
import type { NodeId } from '../../ids.ts';
import type { GatewayLoad, GatewayStatus, MessageOf, VisitorStatus } from '../../message.ts';

/** The number of members that a ring wants beyond N: if one is absent, another takes its place. */
export const alternateMembers = 2;
/** A crowd ends later than it begins, so that a room near the threshold does not flap. */
const END = {
  /** The room must have shrunk to this part of `crowdAbove`. */
  share: 0.75,
  /** The room must have stayed that small for this many gossip intervals. */
  after: 10,
};

export class Crowd {
  readonly #env: Needs<'reach' | 'group'>;
  #isLarge = false;
  /** Whether a linked peer is outside this node's group. */
  #meetsOutsiders = false;
  /** The last report of each linked member that takes the room for a crowd. */
  readonly gatewayReports = new Map<NodeId, GatewayStatus>();
  /** The last report of each linked visitor. */
  readonly visitorReports = new Map<NodeId, VisitorStatus>();
  /** By gateway, the version number of its last report that asked for a confirmation. This visitor sends the number back. */
  readonly confirmed = new Map<NodeId, number>();
  /** The load that each linked member has reported of itself. */
  readonly #loadOf = new Map<NodeId, GatewayLoad | undefined>();
  /** When this node last found the room large enough for a crowd. */
  #largeAt = Number.NEGATIVE_INFINITY;
  /** When the signaling server called the room a crowd; undefined if it has not, or has taken that back. */
  #announcedAt: number | undefined;

  constructor(env: Needs<'reach' | 'group'>) {
    this.#env = env;
  }

  /** The tabs of a group need no gateways. Its members still are gateways for other tabs, such as those without a link to the keeper ([GROUP-9]). */
  get isOn(): boolean {
    return (
      this.#isLarge && (!this.#env.group.isOn || (this.#meetsOutsiders && this.#env.ring.members.has(this.#env.self)))
    );
  }

  /** The hub is lost. All its tabs know the group's size, so they agree at once on whether the room is a crowd. */
  groupEnded(size: number): void {
    const { now, limits } = this.#env;
    this.#isLarge = size > limits.crowdAbove;
    this.#largeAt = this.#isLarge ? now : Number.NEGATIVE_INFINITY;
    this.#announcedAt = this.#isLarge ? now : undefined;
    this.gatewayReports.clear();
  }

  /** The signaling server says whether the room is a crowd. So newcomers know it before any link, and do not all join at once. */
  announced(isCrowd: boolean): void {
    const { now, ring, self } = this.#env;
    this.#announcedAt = isCrowd ? now : undefined;
    this.#isLarge ||= isCrowd && !ring.members.has(self);
  }

  receive(from: NodeId, { census, visit }: MessageOf<'status'>): void {
    const { now, ring, self, times } = this.#env;
    const wasGateway = this.gatewayReports.delete(from);
    if (census) this.gatewayReports.set(from, census);
    const load = census?.members.find(([node]) => node === from);
    this.#loadOf.set(from, load);
    if (census?.confirm !== undefined) this.confirmed.set(from, census.confirm);
    if (visit) this.visitorReports.set(from, visit);
    else this.visitorReports.delete(from);

    // A member counts the room itself. A visitor believes the members.
    if (ring.members.has(self)) return;
    if (census) {
      this.#isLarge = true;
      return;
    }
    // A missing report means "no crowd" only if it comes from a member, and this tab reaches no hub. Members of a group send no report to the group's
    // tabs, and this tab may be one of them before the hub's list of tabs has arrived.
    if (visit || this.#env.group.reachesHub || !ring.members.has(from)) return;
    // The sender knows of no crowd. If the signaling server has just announced one, the sender may not have counted the room yet.
    const isEarly = now - (this.#announcedAt ?? Number.NEGATIVE_INFINITY) < END.after * times.gossip;
    if (wasGateway || (this.gatewayReports.size === 0 && !isEarly)) this.#isLarge = false;
  }

  peerDown(peer: NodeId): void {
    this.gatewayReports.delete(peer);
    this.#loadOf.delete(peer);
    this.visitorReports.delete(peer);
    this.confirmed.delete(peer);
  }

  /** A member counts the room, and decides whether it is a crowd. */
  count(): void {
    const { now, self, ring, limits, times, group } = this.#env;
    this.#meetsOutsiders = this.#env.reach.linked().some((peer) => !group.includes(peer));
    if (!ring.members.has(self)) {
      // A visitor does not count. It only notes its present belief, so that it starts from that belief if it becomes a member.
      this.#largeAt = this.isOn ? now : Number.NEGATIVE_INFINITY;
      return;
    }
    const isAnnounced =
      this.#announcedAt !== undefined && this.#env.reach.linked().some((peer) => !ring.members.has(peer));
    if (!this.isOn && !isAnnounced && this.visitorReports.size + this.gatewayReports.size === 0) return;
    const { members, visitors } = sizeOf(this.loads());
    const size = Math.max(members + visitors, this.#env.reach.linked().length + 1);
    // `members` counts this node and the members that report a crowd. If any of them sees a crowd, the lower threshold for ending one applies.
    const threshold = limits.crowdAbove * (this.isOn || members > 1 ? END.share : 1);
    const hasVisitors = visitors + this.visitorReports.size > 0;
    if (isAnnounced || (size > threshold && hasVisitors)) this.#largeAt = now;
    this.#isLarge = now - this.#largeAt < END.after * times.gossip;
  }

  /** Whether the peer is one of the many visitors of this member. */
  isOwnVisitor(peer: NodeId): boolean {
    const { ring, self } = this.#env;
    return this.isOn && ring.members.has(self) && !ring.members.has(peer) && !this.#env.group.includes(peer);
  }

  /** Whether this node is a visitor in a crowd. */
  get isVisitor(): boolean {
    return this.isOn && !this.#env.ring.members.has(this.#env.self);
  }

  /** The usable visitors whose gateway this member is. */
  usableVisitors(): NodeId[] {
    const isMine = (node: NodeId) => this.visitorReports.get(node)?.gateways.includes(this.#env.self);
    return this.#env.reach
      .linked()
      .filter((node) => isMine(node) && this.isOwnVisitor(node) && this.#env.reach.isUsable(node));
  }

  /** The loads of this member and of the gateways that it reaches, in the order of their ids. */
  loads(): GatewayLoad[] {
    const { self, ring } = this.#env;
    const served = this.usableVisitors().filter((node) => this.visitorReports.get(node)?.gateways[0] === self);
    return [...ring.members.keys()].flatMap((node): GatewayLoad[] => {
      if (node === self) return [[self, this.linksOf(self), served.length]];
      // Members of a group exchange no loads. Their load is taken as equal to this member's, so that it redirects no visitors to them.
      const load = this.#env.group.includes(node) ? ([node, this.linksOf(self), 0] as const) : this.#loadOf.get(node);
      const row = this.#env.reach.isUsable(node) && load;
      return row ? [row] : [];
    });
  }

  /** How many links to visitors a member has, as far as this node knows. */
  linksOf(member: NodeId): number {
    if (member !== this.#env.self) return this.#loadOf.get(member)?.[1] ?? 0;
    return this.#env.reach.linked().filter((peer) => this.isOwnVisitor(peer)).length;
  }

  /** The most members that a crowd keeps within reach of each other ([CROWD-6]). */
  get membersMax(): number {
    return Math.max(this.#env.limits.membersMax, this.#env.ring.n + alternateMembers);
  }
}

/** The size of a crowd. Each visitor counts once, at its home (its first gateway). */
export const sizeOf = (loads: readonly GatewayLoad[]): { members: number; visitors: number } => ({
  members: loads.length,
  visitors: loads.reduce((sum, [, , served]) => sum + served, 0),
});
