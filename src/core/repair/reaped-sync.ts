/**
 * Anti-entropy for the reaped set ([REAP-3]). Each node offers its set to the members and holders that it is linked with:
 *
 *   digests of all shards ─► the peer names those that differ ─► digests of their sixteenths ─► … ─► the records of short ranges
 *
 * A *range* is the fingerprints that begin with some hex digits. A *round* goes on until no range that differs is left.
 *
 * The invariant: a shard counts as told only after the peer has it on disk. A node with an empty set sends nothing.
 * Scenarios: sim/scenarios/late-returns.test.ts.
 */
import { backoff } from '../backoff.ts';
import type { Needs } from '../capabilities/needs.ts';
import type { NodeId } from '../ids.ts';
import type { Wait } from '../line/lines.ts';
import type { MessageOf } from '../message.ts';
import { hasFeature } from '../protocol.ts';
import { shardOf } from '../replica/reaped-set.ts';
import type { Replica } from '../replica/replica.ts';
import { REAPED_SHARDS } from '../storage.ts';
import { digestOf } from '../version/seen.ts';
import type { Forgetting } from './forgetting.ts';

type Env = Needs<'out' | 'calls' | 'random' | 'reach' | 'lines'>;

/** A range with more records is compared in sixteenths, and not sent whole ([REAP-6]). */
const RANGE_RECORDS = 24;

/** In ms. */
const FIRST_PAUSE = 250;

const hexDigits = [...'0123456789abcdef'];

interface Round {
  /** Of each shard, when the round began. At its end the peer has at least these records. */
  readonly digests: readonly string[];
  /** The ranges that may differ, the next one last. */
  readonly ranges: readonly string[];
}

/** A `reaped` message that the peer has not answered yet. */
interface Offer extends Round, Wait {
  readonly id: number;
  /** The ranges whose digests the message has. */
  readonly compared: readonly string[];
}

interface Holders {
  /** Whether the peer holds a prefix. */
  isHolder(peer: NodeId): boolean;
  /** Whether a hold of this node has yet to get what the nodes within reach have. */
  isCatchingUp(): boolean;
}

export class ReapedSync {
  readonly #env: Env;
  readonly #replica: Replica;
  readonly #forgetting: Forgetting;
  readonly #holders: Holders;
  readonly #offers = new Map<NodeId, Offer>();
  /** By peer, its offer whose records wait until this node's holds have caught up. */
  readonly #putOff = new Map<NodeId, MessageOf<'reaped'>>();
  /** By peer and shard, the digest of the records that the peer has confirmed. */
  readonly #told = new Map<NodeId, readonly string[]>();
  /** By peer, the pause after the last round. It doubles while the set keeps changing, as it does if a crowd writes one key. */
  readonly #pauses = new Map<NodeId, { readonly rounds: number; readonly until: number }>();
  /** Linked peers of an earlier build, which would never answer. */
  readonly #older = new Set<NodeId>();

  constructor(env: Env, replica: Replica, forgetting: Forgetting, holders: Holders) {
    this.#holders = holders;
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
    this.#putOff.delete(peer);
    this.#told.delete(peer);
    this.#pauses.delete(peer);
    this.#older.delete(peer);
  }

  tick(): void {
    for (const [from, message] of [...this.#putOff]) this.#offered(from, message);
    this.offer();
  }

  /** Offers the set to each receiver that may lack some of it, and has no offer to answer. */
  offer(): void {
    if (this.#replica.reaped.isEmpty) return;
    const holders = this.#env.reach
      .peers()
      .filter((peer) => this.#holders.isHolder(peer) && this.#env.reach.isUsable(peer));
    for (const peer of new Set([...this.#receivers(), ...holders])) {
      const offer = this.#offers.get(peer);
      const isWaiting = offer !== undefined && !this.#env.lines.isOverdue(peer, offer);
      const isPausing =
        !this.#env.leaves && this.#env.now < (this.#pauses.get(peer)?.until ?? Number.NEGATIVE_INFINITY);
      if (isWaiting || isPausing) continue;
      const untold = this.#untold(peer);
      if (untold.length > 0) this.#begin(peer, untold);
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
    const peers = env.reach.peers().filter((peer) => env.reach.isUsable(peer) && !this.#older.has(peer));
    const staying = peers.filter((peer) => env.reach.isLeaving(peer) !== true);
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
      .flatMap((digest, shard) => (reaped.recordsOf(shard).length === 0 || told?.[shard] === digest ? [] : [shard]));
  }

  /** All members offer to a new one. In a random order, few of them send the same shard. */
  #begin(peer: NodeId, shards: readonly number[]): void {
    const ranges = this.#env.random.pick(shards, shards.length).map((shard) => shard.toString(16));
    this.#send(peer, { digests: this.#replica.reaped.digests(), ranges }, [], []);
  }

  /** Sends the records of the ranges `sent`, and the digests of the ranges `compared`. */
  #send(peer: NodeId, round: Round, sent: readonly string[], compared: readonly string[]): void {
    const { calls, now, out, times } = this.#env;
    const { reaped } = this.#replica;
    const id = calls.nextId();
    const records = sent.toSorted().flatMap((range) => reaped.recordsIn(range));
    const ranges = compared.toSorted().map((range) => [range, digestOf(reaped.recordsIn(range))] as const);
    this.#offers.set(peer, { ...round, id, compared, dueAt: now + times.requestTimeout });
    out.send(peer, { type: 'reaped', id, digests: reaped.digests(), records, ranges });
  }

  receive(from: NodeId, message: MessageOf<'reaped' | 'reaped-ack'>): void {
    if (message.type === 'reaped') this.#offered(from, message);
    else this.#acked(from, message);
  }

  #offered(from: NodeId, message: MessageOf<'reaped'>): void {
    const { id, digests, records, ranges = [] } = message;
    const { reaped } = this.#replica;
    // A record does not bring the write that has replaced its version. A list would lack the item until that comes ([REAP-7]).
    if (records.length > 0 && this.#holders.isCatchingUp()) return void this.#putOff.set(from, message);
    this.#putOff.delete(from);
    const isNews = reaped.add(records);
    const differ = reaped.digests().flatMap((digest, shard) => (digest === digests[shard] ? [] : [shard]));
    const equal = ranges.flatMap(([range, digest]) => (digestOf(reaped.recordsIn(range)) === digest ? [range] : []));
    // The sender may be leaving, and then deletes its database.
    const isLeaver = this.#env.reach.isLeaving(from) === true;
    const write = reaped.save(true) ?? (isLeaver ? this.#replica.flush() : undefined);
    this.#env.out.send(from, { type: 'reaped-ack', id, differ, equal }, write);
    if (isNews) this.#forgetting.purge();
  }

  /** A peer of an earlier build compares no ranges, so it gets all records of the shards that differ. */
  #acked(from: NodeId, { id, differ, equal }: MessageOf<'reaped-ack'>): void {
    const offer = this.#offers.get(from);
    if (offer?.id !== id) return;
    this.#offers.delete(from);
    const { digests, compared } = offer;
    const same = new Set(equal);
    const ranges = [...offer.ranges, ...compared].filter(
      (range) => differ.includes(shardOf(range)) && !same.has(range),
    );
    if (ranges.length > 0) this.#continue(from, { digests, ranges });
    else this.#end(from, digests);
  }

  /** Takes as many ranges as make one full shard. */
  #continue(peer: NodeId, round: Round): void {
    const { reaped } = this.#replica;
    const ranges = [...round.ranges];
    const sent: string[] = [];
    const compared: string[] = [];
    for (let room = this.#env.limits.reapedMax / REAPED_SHARDS; room > 0; ) {
      const range = ranges.pop();
      if (range === undefined) break;
      const { length } = reaped.recordsIn(range);
      if (length <= RANGE_RECORDS) sent.push(range);
      else compared.push(...hexDigits.map((digit) => range + digit));
      room -= Math.min(length, RANGE_RECORDS);
    }
    this.#send(peer, { ...round, ranges }, sent, compared);
  }

  #end(peer: NodeId, digests: readonly string[]): void {
    const { now, times } = this.#env;
    const last = this.#pauses.get(peer);
    const rounds = last && now - last.until < times.alive ? last.rounds + 1 : 0;
    this.#told.set(peer, digests);
    this.#pauses.set(peer, { rounds, until: now + backoff({ least: FIRST_PAUSE, most: times.alive }, rounds) });
  }
}
