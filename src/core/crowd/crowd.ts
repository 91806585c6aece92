/**
 * Whether the room is a crowd, and the words of linked nodes on it, from their `status` ([CROWD-1]). In a crowd, members link
 * to each other, and each visitor to a few members, its gateways. Members count the room, and visitors believe them.
 *
 *   gateway-role.ts a member tells its visitors whom it reaches, spreads them, and calls some to join
 *   gateways.ts   a visitor chooses its gateways
 *   relay.ts      a visitor's messages go to other members through a gateway
 *   topics.ts     a member watches a key once for all its visitors
 *   links.ts      the driver and the peers hear what has changed
 *
 * Scenarios: sim/scenarios/crowd.test.ts.
 */
import type { Environment } from '../environment.ts';
import type { NodeId } from '../ids.ts';
import type { GatewayLoad, GatewayStatus, MessageOf, VisitorStatus } from '../message.ts';

/** So many members above N are enough: if one is absent, another takes its place. */
export const spareMembers = 2;
/** A crowd ends when the room has had this part of `crowdAbove` tabs, or fewer, for so many gossip intervals. */
const END = { share: 0.75, after: 10 };

export class Crowd {
  readonly #env: Environment;
  isOn = false;
  /** The last word of each linked member of a crowd. */
  readonly hosts = new Map<NodeId, GatewayStatus>();
  /** The last word of each linked visitor. */
  readonly visits = new Map<NodeId, VisitorStatus>();
  /** The last number that each gateway has asked this visitor to confirm. */
  readonly confirmed = new Map<NodeId, number>();
  /** The numbers that each linked member has said of itself. */
  readonly #own = new Map<NodeId, GatewayLoad | undefined>();
  #largeAt = Number.NEGATIVE_INFINITY;
  #announcedAt: number | undefined;

  constructor(env: Environment) {
    this.#env = env;
  }

  /** The introducer says whether the room is a crowd. So newcomers know it before any link, and do not all join at once. */
  announced(isCrowd: boolean): void {
    const { now, ring, self } = this.#env;
    this.#announcedAt = isCrowd ? now : undefined;
    this.isOn ||= isCrowd && !ring.members.has(self);
  }

  receive(from: NodeId, { census, visit }: MessageOf<'status'>): void {
    const { now, ring, self, times } = this.#env;
    const wasHost = this.hosts.delete(from);
    if (census) this.hosts.set(from, census);
    this.#own.set(
      from,
      census?.members.find(([node]) => node === from),
    );
    if (census?.confirm !== undefined) this.confirmed.set(from, census.confirm);
    if (visit) this.visits.set(from, visit);
    else this.visits.delete(from);
    if (ring.members.has(self)) return;
    // A member may need a moment to count the room. One of an earlier build never does.
    const isEarly = now - (this.#announcedAt ?? Number.NEGATIVE_INFINITY) < END.after * times.gossip;
    if (census) this.isOn = true;
    else if (!visit && ring.members.has(from) && (wasHost || (this.hosts.size === 0 && !isEarly))) this.isOn = false;
  }

  lost(peer: NodeId): void {
    for (const said of [this.hosts, this.#own, this.visits, this.confirmed]) said.delete(peer);
  }

  /** A member counts the room. A new member goes on with what it believed as a visitor. */
  count(): void {
    const { now, self, ring, limits, times } = this.#env;
    if (!ring.members.has(self)) this.#largeAt = this.isOn ? now : Number.NEGATIVE_INFINITY;
    const isAnnounced = this.#announcedAt !== undefined && this.#env.linked().some((peer) => !ring.members.has(peer));
    if (!ring.members.has(self) || (!this.isOn && !isAnnounced && this.visits.size + this.hosts.size === 0)) return;
    const { members, visitors } = sizeOf(this.hosted());
    const size = Math.max(members + visitors, this.#env.linked().length + 1);
    const least = limits.crowdAbove * (this.isOn || members > 1 ? END.share : 1);
    if (isAnnounced || (size > least && visitors + this.visits.size > 0)) this.#largeAt = now;
    this.isOn = now - this.#largeAt < END.after * times.gossip;
  }

  /** Whether the peer is one of the many visitors of this member. */
  isGuest(peer: NodeId): boolean {
    const { ring, self } = this.#env;
    return this.isOn && ring.members.has(self) && !ring.members.has(peer);
  }

  /** Whether this node is a visitor in a crowd. */
  get isVisitor(): boolean {
    return this.isOn && !this.#env.ring.members.has(this.#env.self);
  }

  /** The usable visitors whose gateway this member is. */
  guests(): NodeId[] {
    const isMine = (node: NodeId) => this.visits.get(node)?.gateways.includes(this.#env.self);
    return this.#env.linked().filter((node) => isMine(node) && this.isGuest(node) && this.#env.isUsable(node));
  }

  /** This member, and the members of the crowd that it reaches, in the order of their ids. */
  hosted(): GatewayLoad[] {
    const { self, ring } = this.#env;
    const served = this.guests().filter((node) => this.visits.get(node)?.gateways[0] === self);
    return [...ring.members.keys()].flatMap((node): GatewayLoad[] => {
      if (node === self) return [[self, this.linksOf(self), served.length]];
      const row = this.#env.isUsable(node) && this.#own.get(node);
      return row ? [row] : [];
    });
  }

  /** How many links to visitors a member has, as far as this node knows. */
  linksOf(member: NodeId): number {
    if (member !== this.#env.self) return this.#own.get(member)?.[1] ?? 0;
    return this.#env.linked().length - this.#env.peers().length;
  }

  /** The most members that a crowd keeps within reach of each other ([CROWD-6]). */
  get membersMax(): number {
    return Math.max(this.#env.limits.membersMax, this.#env.ring.n + spareMembers);
  }
}

export const sizeOf = (hosted: readonly GatewayLoad[]): { members: number; visitors: number } => ({
  members: hosted.length,
  visitors: hosted.reduce((sum, [, , served]) => sum + served, 0),
});
