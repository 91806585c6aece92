/**
 * Cuts the idle traffic among tabs that all link to each other because they reach no keeper: a *mesh* ([NET-23]). If each tab pinged and
 * compared with every other, its cost would grow with their number. This applies to tabs that *hold* a prefix, that is, store all its keys.
 * The nodes form a circle in the order of their ids. Each pings only its two *neighbours*, and while keys change, it compares
 * only with them. Other periodic messages wait for a *beat*, which comes every few seconds and is for one peer in turn.
 *
 * The invariant: each node that fails, and each split of the group, breaks a link between neighbours, which then alert all others.
 * Shortcut: each of five idle phones has 49 kB of traffic a minute instead of 118 kB.
 * Scenarios: sim/scenarios/meetings.test.ts.
 */
import type { Needs } from '../capabilities/needs.ts';
import { keeperZone } from '../dynamo/ring/kept.ts';
import type { NodeId } from '../ids.ts';

/**
 * In gossip intervals. `BEAT`: the time between two beats. `LEASE`: the extra time for which a subscription at a peer lasts without renewal. It is
 * long enough for several beats with each peer.
 */
const BEAT = 5;
const LEASE = 600;
/** The average number of prefix watches that a beat renews. The others are renewed when half of their lease is over. */
const WATCHES_PER_BEAT = 2;

export type MeshEnv = Needs<'reach' | 'crowd' | 'holds' | 'random'>;

export class MeshRest {
  readonly #env: MeshEnv;
  /** The other nodes of the circle, from the next one on. Empty outside of a mesh. */
  #peers: readonly NodeId[] = [];
  #stirredAt = 0;
  #beat = { at: 0, count: 0 };

  constructor(env: MeshEnv) {
    this.#env = env;
  }

  get isOn(): boolean {
    return this.#peers.length > 0;
  }

  stir(): void {
    this.#stirredAt = this.#env.now;
  }

  /** Returns whether this moment is a beat. */
  tick(): boolean {
    const { now, times } = this.#env;
    const peers = this.#circle();
    if (peers.join() !== this.#peers.join()) this.stir();
    this.#peers = peers;
    const pause = Math.min(BEAT, LEASE / 3 / peers.length) * times.gossip;
    if (peers.length === 0 || !this.#isCalm || now < this.#beat.at + pause) return false;
    this.#beat = { at: now, count: this.#beat.count + 1 };
    return true;
  }

  /**
   * The peers of the circle, or none if this node does not rest as part of a mesh. A node that holds no prefix does not: its gets wait for peers,
   * so its failure detector must keep pinging all of them.
   */
  #circle(): NodeId[] {
    const { self, ring, reach, crowd, holds } = this.#env;
    if (holds.count === 0 || crowd.isOn) return [];
    const usable = reach.linked().filter((peer) => reach.isUsable(peer));
    if ([self, ...usable].some((node) => ring.members.get(node)?.zone === keeperZone)) return [];
    const peers = usable.filter((peer) => reach.isDirectPeer(peer)).sort();
    return peers.length > 2 ? [...peers.filter((peer) => peer > self), ...peers.filter((peer) => peer < self)] : [];
  }

  /** Whether the mesh has been unchanged long enough for all leases to be long ones, and for a comparison with each partner. */
  get #isCalm(): boolean {
    const { now, times } = this.#env;
    return now > this.#stirredAt + Math.max(times.watchLease, times.syncInterval) + times.gossip;
  }

  mayRest(peer: NodeId): boolean {
    return this.#peers.includes(peer) && this.#isCalm;
  }

  isNeighbour(peer: NodeId): boolean {
    return peer === this.#peers[0] || peer === this.#peers.at(-1);
  }

  /** Whether the link is *lazy*: it leads to no neighbour, and so rests even while held keys change. */
  isLazy(peer: NodeId): boolean {
    return this.mayRest(peer) && !this.isNeighbour(peer);
  }

  hasBeat(peer: NodeId): boolean {
    return this.#env.now === this.#beat.at && peer === this.#peers[this.#beat.count % this.#peers.length];
  }

  /** Decides at random whether a prefix watch skips its renewal at this peer's beat, so that a beat renews about `WATCHES_PER_BEAT` watches. */
  skipsWatch(peer: NodeId): boolean {
    return this.hasBeat(peer) && this.#env.random.below(this.#env.holds.count) >= WATCHES_PER_BEAT;
  }

  /** The ms to add to a lease at this peer, so that the lease lasts for several of the peer's beats. */
  extraLease(peer: NodeId): number {
    return this.#peers.includes(peer) ? LEASE * this.#env.times.gossip : 0;
  }
}
