/**
 * Saves the battery of an idle phone, whose radio wakes for each packet ([NET-19]). *Routine* messages are those that only time causes:
 * pings, probes, gossip, anti-entropy, and renewals of subscriptions (*leases*). If nothing changes, the links to and through the keeper
 * *rest*: their routine messages wait for the next periodic *beat*, and leave together.
 * While the keeper is closed (*sleeps*), they wait until it wakes, and no lease runs out ([SLEEP-2]). Without a keeper, mesh-rest.ts says
 * which links rest.
 *
 * The invariant: no other message waits. A peer that owes an answer is pinged and judged as on any link.
 * Scenarios: sim/scenarios/phone-at-rest.test.ts.
 */
import type { Needs } from '../capabilities/needs.ts';
import { keeperZone } from '../dynamo/ring/kept.ts';
import type { NodeId } from '../ids.ts';
import { type MeshEnv, MeshRest } from './mesh-rest.ts';

/** The time between two beats, in gossip intervals. It is shorter than the timeouts of a presence and of a silent socket. */
const BEAT = 20;
/** A lull is this many gossip intervals without a change. */
const LULL = 2;

interface Parts {
  readonly env: Needs<'reach' | 'crowd' | 'group'> & MeshEnv;
  /** The relay of the link to this peer, if any. */
  via(peer: NodeId): NodeId | undefined;
  /** Whether the peer answers, and has the same membership history as this node. */
  isInStep(peer: NodeId): boolean;
}

export class Rest {
  readonly mesh: MeshRest;
  readonly #parts: Parts;
  #stirredAt = 0;
  #beatAt = 0;
  #passesAt = 0;
  /** The keeper's last sleep, and when it ended. `until` is Infinity while the keeper still sleeps. */
  #sleep: { readonly keeper: NodeId; readonly until: number } | undefined;

  constructor(parts: Parts) {
    this.#parts = parts;
    this.mesh = new MeshRest(parts.env);
  }

  /** Ends the rest, because keys or links have changed, or the browser has resumed this tab. */
  stir(): void {
    this.#stirredAt = this.#parts.env.now;
    this.mesh.stir();
  }

  /**
   * Ends the rest, except in a mesh if only held keys have changed. There, a node's two neighbours store those keys too, so comparing with them
   * finds any missed change.
   */
  writeEnded(_write: number, complete: boolean, changes: readonly { readonly key: string }[]): void {
    const { now, holds, zone } = this.#parts.env;
    // A tab must fetch the keys that its disk has refused again, so its links leave their idle mode. The keeper need not: the tabs resend them.
    if (!complete && changes.length > 0 && zone !== keeperZone) this.stir();
    if (!complete) return;
    if (changes.length > 0) this.#stirredAt = now;
    if (changes.some(({ key }) => !holds.covers(key))) this.mesh.stir();
  }

  /** Routine messages may leave in this step, as after a change of the ring. The links then rest again. */
  letPass(): void {
    this.#passesAt = this.#parts.env.now;
  }

  sleeps(keeper: NodeId): void {
    this.#sleep = { keeper, until: Number.POSITIVE_INFINITY };
  }

  /** The peer's node is open again, or its link has ended. */
  woke(peer: NodeId): void {
    if (peer !== this.#sleep?.keeper || !this.isAsleep(peer)) return;
    this.#sleep = { keeper: peer, until: this.#parts.env.now };
    this.stir();
  }

  /** Whether a message to the peer would wake the keeper. */
  isAsleep(peer: NodeId): boolean {
    return this.asleepUntil(peer) === Number.POSITIVE_INFINITY;
  }

  /** When the keeper's last sleep ended, if the keeper is this peer or relays to it: Infinity while it sleeps, and -Infinity if there was none. */
  asleepUntil(peer: NodeId): number {
    const sleep = this.#sleep;
    return sleep && sleep.keeper === (this.#parts.via(peer) ?? peer) ? sleep.until : Number.NEGATIVE_INFINITY;
  }

  /** Returns whether this moment is a beat. */
  tick(): boolean {
    const { now, crowd } = this.#parts.env;
    // No link rests in a crowd, since a gateway takes a visitor's silence for a failure.
    if (crowd.isOn) this.stir();
    const isMeshBeat = this.mesh.tick();
    if (this.mesh.isOn) return isMeshBeat;
    if (now - Math.max(this.#beatAt, this.#restsFrom) < this.#beatMs) return false;
    this.#beatAt = now;
    this.letPass();
    return true;
  }

  isResting(peer: NodeId): boolean {
    const { env, isInStep } = this.#parts;
    if (this.mesh.isLazy(peer)) return isInStep(peer);
    return env.now > this.#restsFrom && (this.#mayRest(peer) || this.mesh.mayRest(peer)) && isInStep(peer);
  }

  /** Whether routine messages to the peer have to wait. */
  defers(peer: NodeId): boolean {
    const { group, reach } = this.#parts.env;
    if (group.hub !== undefined && group.isQuiet(peer)) return reach.isUsable(peer) && this.defers(group.hub);
    if (this.isAsleep(peer)) return this.#parts.isInStep(peer);
    return this.#parts.env.now !== this.#passesAt && !this.mesh.hasBeat(peer) && this.isResting(peer);
  }

  /**
   * Whether to put off comparing checksums with the hub. While keys are changing, the checksums differ in any case. So the check waits for a pause
   * in the changes (`LULL`), but at most for the time between two beats.
   */
  awaitsLull(peer: NodeId, checkedAt: number): boolean {
    const { now, times, group } = this.#parts.env;
    const isBusy = now < this.#stirredAt + LULL * times.gossip;
    return peer === group.hub && this.#mayRest(peer) && isBusy && now < checkedAt + this.#beatMs;
  }

  /** Whether routine messages to all linked peers wait, so that no question about an absent member is repeated. */
  get defersAll(): boolean {
    const peers = this.#parts.env.reach.linked();
    return peers.length > 0 && peers.every((peer) => this.defers(peer));
  }

  /** The ms to add to a lease at this peer, so that it outlasts one lost beat. */
  extraLease(peer: NodeId): number {
    return this.#mayRest(peer) ? 2 * this.#beatMs : this.mesh.extraLease(peer);
  }

  get #beatMs(): number {
    return BEAT * this.#parts.env.times.gossip;
  }

  /** When the links begin to rest. By then, each watch has renewed its lease once more, and so has checked the last change. */
  get #restsFrom(): number {
    const { watchLease, gossip } = this.#parts.env.times;
    return this.#stirredAt + watchLease / 2 + gossip;
  }

  #mayRest(peer: NodeId): boolean {
    const { env, via } = this.#parts;
    const isKeeper = (node: NodeId): boolean => env.ring.members.get(node)?.zone === keeperZone;
    return peer !== env.self && (env.group.isQuiet(peer) || isKeeper(env.self) || isKeeper(via(peer) ?? peer));
  }
}
