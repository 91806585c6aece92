/**
 * Anti-entropy for the reaped set ([REAP-3]). Each node offers its set to the members and holders that it is linked with:
 *
 *   digests of all shards ─► the peer names the shards that differ ─► records of some of them, with the digests again ─► …
 *
 * The invariant: a shard counts as told only after the peer has it on disk. A node with an empty set sends nothing.
 * Scenarios: sim/scenarios/late-returns.test.ts.
 */
import { patienceFor } from '../config.ts';
import type { Environment } from '../environment.ts';
import type { NodeId } from '../ids.ts';
import type { MessageOf } from '../message.ts';
import { hasFeature } from '../protocol.ts';
import type { Replica } from '../replica/replica.ts';
import { REAPED_SHARDS } from '../storage.ts';
import type { Forgetting } from './forgetting.ts';

/** Bytes that a record takes in a message, roughly. */
const RECORD_BYTES = 32;

/** A `reaped` message that the peer has not answered yet. */
interface Offer {
  readonly id: number;
  readonly digests: readonly string[];
  /** The shards whose records the message has. */
  readonly sent: readonly number[];
  /** When the offer counts as lost. */
  readonly expiresAt: number;
}

export class ReapedSync {
  readonly #env: Environment;
  readonly #replica: Replica;
  readonly #forgetting: Forgetting;
  readonly #isHolder: (peer: NodeId) => boolean;
  readonly #offers = new Map<NodeId, Offer>();
  /** By peer and shard, the digest of the records that the peer has confirmed. */
  readonly #told = new Map<NodeId, Map<number, string>>();
  /** Linked peers of an earlier build, which would never answer. */
  readonly #older = new Set<NodeId>();

  constructor(env: Environment, replica: Replica, forgetting: Forgetting, isHolder: (peer: NodeId) => boolean) {
    this.#isHolder = isHolder;
    this.#env = env;
    this.#replica = replica;
    this.#forgetting = forgetting;
  }

  /** A link has come up. `protocol`: the peer's, if it is older than this node's. */
  peerUp(peer: NodeId, protocol: number | undefined): void {
    if (!hasFeature(protocol, 'reapedSets')) this.#older.add(peer);
  }

  /** The peer may come back with another disk, or with another build. */
  peerDown(peer: NodeId): void {
    this.#offers.delete(peer);
    this.#told.delete(peer);
    this.#older.delete(peer);
  }

  /** Offers the set to each receiver that may lack some of it, and has no offer to answer. */
  offer(): void {
    if (this.#replica.reaped.isEmpty) return;
    const holders = this.#env.peers().filter((peer) => this.#isHolder(peer) && this.#env.isUsable(peer));
    for (const peer of new Set([...this.#receivers(), ...holders])) {
      const isWaiting = this.#env.now < (this.#offers.get(peer)?.expiresAt ?? Number.NEGATIVE_INFINITY);
      if (!isWaiting && this.#untold(peer).length > 0) this.#send(peer, []);
    }
  }

  /** Whether this node may leave: a receiver has the whole set, or there is no receiver. */
  get isHandedOver(): boolean {
    const receivers = this.#receivers();
    return receivers.length === 0 || receivers.some((peer) => this.#untold(peer).length === 0);
  }

  /** The members that stay. If a leaving node reaches none, other peers take the set, as they take its keys ([XFER-6]). */
  #receivers(): NodeId[] {
    const env = this.#env;
    const peers = env.peers().filter((peer) => env.isUsable(peer) && !this.#older.has(peer));
    const staying = peers.filter((peer) => env.isLeaving(peer) !== true);
    const members = staying.filter((peer) => env.ring.members.has(peer));
    if (members.length > 0 || !env.leaves) return members;
    return staying.length > 0 ? staying : peers;
  }

  /** The shards of which the peer has not confirmed the present records. */
  #untold(peer: NodeId): number[] {
    const { reaped } = this.#replica;
    const told = this.#told.get(peer);
    return reaped
      .digests()
      .flatMap((digest, shard) => (reaped.recordsOf(shard).length === 0 || told?.get(shard) === digest ? [] : [shard]));
  }

  #send(peer: NodeId, sent: readonly number[]): void {
    const { calls, now, out, times } = this.#env;
    const { reaped } = this.#replica;
    const id = calls.nextId();
    const digests = reaped.digests();
    const records = sent.flatMap((shard) => reaped.recordsOf(shard));
    const expiresAt = now + patienceFor(records.length * RECORD_BYTES, times);
    this.#offers.set(peer, { id, digests, sent, expiresAt });
    out.send(peer, { type: 'reaped', id, digests, records });
  }

  receive(from: NodeId, message: MessageOf<'reaped' | 'reaped-ack'>): void {
    if (message.type === 'reaped') this.#offered(from, message);
    else this.#acked(from, message);
  }

  #offered(from: NodeId, { id, digests, records }: MessageOf<'reaped'>): void {
    const { reaped } = this.#replica;
    const isNews = reaped.add(records);
    const differ = reaped.digests().flatMap((digest, shard) => (digest === digests[shard] ? [] : [shard]));
    // The sender may be leaving, and then deletes its database.
    const isLeaver = this.#env.isLeaving(from) === true;
    const write = reaped.save(true) ?? (isLeaver ? this.#replica.flush() : undefined);
    this.#env.out.send(from, { type: 'reaped-ack', id, differ }, write);
    if (isNews) this.#forgetting.purge();
  }

  #acked(from: NodeId, { id, differ }: MessageOf<'reaped-ack'>): void {
    const offer = this.#offers.get(from);
    if (offer?.id !== id) return;
    this.#offers.delete(from);
    const told = this.#told.get(from) ?? new Map<number, string>();
    this.#told.set(from, told);
    for (const [shard, digest] of offer.digests.entries()) {
      if (offer.sent.includes(shard) || !differ.includes(shard)) told.set(shard, digest);
    }
    const untold = this.#untold(from);
    if (untold.length > 0) this.#send(from, this.#someOf(untold));
  }

  /** As many of the shards as make one full shard, in order. All members offer to a new one: by chance, few send the same shard. */
  #someOf(shards: readonly number[]): number[] {
    const some: number[] = [];
    let room = this.#env.limits.reapedMax / REAPED_SHARDS;
    for (const shard of this.#env.random.pick(shards, shards.length)) {
      room -= this.#replica.reaped.recordsOf(shard).length;
      if (room < 0 && some.length > 0) break;
      some.push(shard);
    }
    return some.sort((a, b) => a - b);
  }
}
