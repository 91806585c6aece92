/**
 * Anti-entropy for the *reaped set*, the fingerprints of old deleted and replaced writes (forgetting/reaped-set.ts). A node that lacks a
 * record could keep a deleted value, and the Merkle trees do not cover the set. So each node shares its set with the linked members, and
 * with other linked nodes that store keys of a prefix ([REAP-3]):
 *
 *   digests of all shards ─► the peer names those that differ ─► a *comparison* finds and sends what it lacks (reaped-comparison.ts)
 *
 * If a kept node is reachable, that node has all records. A peer on a short visit is then *exempt* from the records from before its own oldest
 * one ([REAP-8]).
 *
 * The invariant: a shard counts as told only after the peer has it on disk. A node with an empty set sends nothing.
 * Scenarios: sim/scenarios/late-returns.test.ts, sim/scenarios/old-rooms.test.ts.
 */

import { backoff } from '../basics/backoff.ts';
import type { Needs } from '../capabilities/needs.ts';
import type { Wait } from '../dynamo/extensions/pacing.ts';
import type { Replica } from '../dynamo/replica/replica.ts';
import { keptNodesOf } from '../dynamo/ring/kept.ts';
import { digestOf, type Seen } from '../dynamo/version/seen.ts';
import type { NodeId } from '../ids.ts';
import type { MessageOf } from '../message.ts';
import { byFingerprint, type PeriodSummary } from '../messages/periods.ts';
import type { RoomSummary } from '../notes/keeper-note.ts';
import type { Handlers } from '../step/handlers.ts';
import { REAPED_SHARDS } from '../storage.ts';
import type { Forgetting } from './forgetting.ts';
import { ReapedComparison } from './reaped-comparison.ts';
import type { ReapedSet } from './reaped-set.ts';

type Env = Needs<'out' | 'calls' | 'random' | 'reach' | 'pacing' | 'holds'>;

/** A set of up to this many records is always sent whole. */
const SMALL_SET = 256;

/** In ms. After this time, a peer also gets the old records from which it was exempt. */
const LONG_VISIT = 60_000;

/** In ms: the shortest pause between two comparisons with a peer. */
const FIRST_PAUSE = 250;

interface Progress {
  /** The digest of each shard at the first request. At the end the peer has at least these records, unless it is exempt from some. */
  readonly digests: readonly string[];
  /** Undefined until the peer has answered the first request. */
  readonly comparison?: ReapedComparison;
}

/** A `reaped` message that the peer has not answered yet. */
interface OpenRequest extends Progress, Wait {
  readonly id: number;
}

/** A node *holds* a prefix if it stores all of its keys, whichever nodes own them. */
interface Neighbours {
  /** Whether the peer holds a prefix. */
  isHolder(peer: NodeId): boolean;
  /** Whether a hold of this node has yet to fetch keys from the nodes within reach, or to send them the keys that they lack. */
  isCatchingUp(): boolean;
  readonly watches: { checkHolder(peer: NodeId): void; isCheckingHolder(peer: NodeId): boolean };
}

const summaryOf = (records: Seen): PeriodSummary => [records.length, digestOf(records)];

export class ReapedAntiEntropy {
  readonly #env: Env;
  readonly #replica: Replica<ReapedSet>;
  readonly #forgetting: Forgetting;
  readonly #neighbours: Neighbours;
  readonly #requests = new Map<NodeId, OpenRequest>();
  /** By peer, its `reaped` message that waits until this node has fetched its held keys and forgotten what has expired. */
  readonly #putOff = new Map<NodeId, MessageOf<'reaped'>>();
  /** By peer and shard, the digest of the records that the peer has confirmed. */
  readonly #told = new Map<NodeId, readonly string[]>();
  /** By peer, when its first comparison began. */
  readonly #metAt = new Map<NodeId, number>();
  /** The exempt peers: they count as having the set, although they were not sent its old records. */
  readonly #exempt = new Set<NodeId>();
  /** By peer, the pause after the last comparison. It doubles while the set keeps changing, as it does if a crowd writes one key. */
  readonly #pauses = new Map<NodeId, { readonly comparisons: number; readonly until: number }>();

  constructor(env: Env, replica: Replica<ReapedSet>, forgetting: Forgetting, neighbours: Neighbours) {
    this.#neighbours = neighbours;
    this.#env = env;
    this.#replica = replica;
    this.#forgetting = forgetting;
  }

  register(on: Handlers): void {
    on.messages.handle(['reaped', 'reaped-ack'], (message, from) => this.receive(from, message));
  }

  /** The peer may come back with another disk. */
  peerDown(peer: NodeId): void {
    this.#startOver(peer);
    this.#putOff.delete(peer);
    this.#metAt.delete(peer);
    this.#pauses.delete(peer);
  }

  #startOver(peer: NodeId): void {
    this.#requests.delete(peer);
    this.#told.delete(peer);
    this.#exempt.delete(peer);
  }

  /**
   * Saves the exempt peers in the summary from which the keeper wakes. Their digests differ from this node's, so without this list, it
   * would parse the set at each wake to compare with them again ([REAP-12]).
   */
  toStore(): Pick<RoomSummary, 'reaped'> {
    const { reaped } = this.#replica;
    if (reaped.isEmpty || !reaped.isSaved) return {};
    const spared = this.#env.reach.linked().filter((peer) => this.#exempt.has(peer) && this.#isTold(peer));
    return { reaped: { digests: reaped.digests(), spared } };
  }

  resume({ reaped }: RoomSummary): void {
    if (reaped === undefined) return;
    for (const peer of reaped.spared) {
      this.#told.set(peer, reaped.digests);
      this.#metAt.set(peer, this.#env.now);
      this.#exempt.add(peer);
    }
  }

  tick(): void {
    for (const [from, message] of [...this.#putOff]) this.#answer(from, message);
    for (const peer of this.#exempt) if (!this.#mayExempt(peer)) this.#startOver(peer);
    this.share();
  }

  /** Sends the set's digests to each receiver that may lack some of it, and has no request to answer. */
  share(): void {
    if (this.#replica.reaped.isEmpty || !this.#forgetting.catchUp() || this.#owesWrites) return;
    const holders = this.#env.reach
      .peers()
      .filter((peer) => this.#neighbours.isHolder(peer) && this.#env.reach.isUsable(peer));
    for (const peer of new Set([...this.#receivers(), ...holders])) {
      const request = this.#requests.get(peer);
      const isWaiting = request !== undefined && !this.#env.pacing.isOverdue(peer, request);
      const isPausing =
        !this.#env.leaves && this.#env.now < (this.#pauses.get(peer)?.until ?? Number.NEGATIVE_INFINITY);
      if (isWaiting || isPausing) continue;
      if (!this.#isTold(peer)) this.#send(peer, { digests: this.#replica.reaped.digests() }, []);
    }
  }

  /**
   * Whether requests must wait, since this node is still exchanging held keys. A record could otherwise remove a version at a peer before
   * the write that replaced it arrives. A peer that holds no prefix would not delay the record by itself ([REAP-7]).
   */
  get #owesWrites(): boolean {
    return !this.#env.leaves && this.#neighbours.isCatchingUp();
  }

  /** Whether this node may leave: a receiver has the whole set, or there is no receiver. */
  get isHandedOver(): boolean {
    const receivers = this.#receivers();
    return receivers.length === 0 || receivers.some((peer) => this.#isTold(peer) && !this.#exempt.has(peer));
  }

  /**
   * The peers that get the set: the reachable members that are not leaving. If a leaving node reaches none, other peers
   * take the set, as they take its keys ([XFER-6]).
   */
  #receivers(): NodeId[] {
    const env = this.#env;
    const peers = env.reach.peers().filter((peer) => env.reach.isUsable(peer));
    const staying = peers.filter((peer) => env.reach.isLeaving(peer) !== true);
    const members = staying.filter((peer) => env.ring.members.has(peer));
    if (members.length > 0 || !env.leaves) return members;
    return staying.length > 0 ? staying : peers;
  }

  /** Whether the peer has confirmed the present records. */
  #isTold(peer: NodeId): boolean {
    return this.#replica.reaped.matches(this.#told.get(peer) ?? []);
  }

  /** Whether the peer can do without old records for now. A kept node has them all, and meets each device that returns with a deleted value. */
  #mayExempt(peer: NodeId): boolean {
    const { leaves, now, reach, ring } = this.#env;
    const kept = keptNodesOf(ring);
    if (leaves || kept.includes(peer) || !kept.some((node) => reach.isUsable(node))) return false;
    return now - (this.#metAt.get(peer) ?? now) < LONG_VISIT;
  }

  #send(peer: NodeId, progress: Progress, records: Seen): void {
    const { calls, now, out, times } = this.#env;
    const id = calls.nextId();
    const digests = this.#replica.reaped.digests();
    const periods = progress.comparison?.periods ?? [];
    this.#requests.set(peer, { ...progress, id, dueAt: now + times.requestTimeout });
    out.send(peer, { type: 'reaped', id, digests, records: records.toSorted(byFingerprint), periods });
  }

  receive(from: NodeId, message: MessageOf<'reaped' | 'reaped-ack'>): void {
    if (message.type === 'reaped') this.#answer(from, message);
    else this.#acked(from, message);
  }

  #answer(from: NodeId, message: MessageOf<'reaped'>): void {
    const { id, digests, records, periods } = message;
    const { reaped } = this.#replica;
    const { isCatchingUp, watches } = this.#neighbours;
    // Records wait while held keys are still arriving. A stored set may have replaced writes as deleted ones ([REAP-11]).
    // Such a record would remove an item from a list until the write that replaced it arrives ([REAP-7]).
    // After a cut, the sender may still be a suspect here, and no hold has asked it for keys yet.
    const { holds, reach } = this.#env;
    const isUnasked = holds.count > 0 && reach.linked().includes(from) && !reach.isUsable(from);
    if (records.length > 0 && isUnasked) return void this.#putOff.set(from, message);
    if (records.length > 0 && (isCatchingUp() || watches.isCheckingHolder(from)))
      return void this.#putOff.set(from, message);
    // The request also waits for this node's daily pass (forgetting.ts), which makes most of the records that this node now seems to lack.
    if (!this.#forgetting.catchUp()) return void this.#putOff.set(from, message);
    this.#putOff.delete(from);
    const isNews = reaped.add(records);
    const differ = reaped.digests().flatMap((digest, shard) => (digest === digests[shard] ? [] : [shard]));
    const isFirstRequest = records.length + periods.length === 0;
    if (isFirstRequest && differ.length > 0) watches.checkHolder(from);
    const summaries = periods.map((period) => summaryOf(reaped.recordsIn(period)));
    const [oldest] = differ.length > 0 ? reaped.oldestFirst : [];
    // A leaving sender deletes its database after this ack. So the set must survive a power cut here, even if this message has added nothing.
    const isLeaver = this.#env.reach.isLeaving(from) === true;
    const write = reaped.save(true) ?? (isLeaver ? this.#replica.flush() : undefined);
    this.#env.out.send(from, { type: 'reaped-ack', id, differ, summaries, ...(oldest && { since: oldest[1] }) }, write);
    if (isNews) this.#forgetting.purge();
  }

  #acked(from: NodeId, ack: MessageOf<'reaped-ack'>): void {
    const request = this.#requests.get(from);
    if (request?.id !== ack.id) return;
    this.#requests.delete(from);
    const { digests } = request;
    if (ack.differ.length === 0) return this.#end(from, digests);
    if (this.#owesWrites) return;
    const comparison = request.comparison ?? this.#beginComparison(from, ack);
    const records = request.comparison ? comparison.answered(ack.summaries) : comparison.begin();
    if (records.length + comparison.periods.length > 0) this.#send(from, { digests, comparison }, records);
    else this.#end(from, digests);
  }

  #beginComparison(peer: NodeId, { since }: MessageOf<'reaped-ack'>): ReapedComparison {
    const { limits, now, random } = this.#env;
    if (!this.#metAt.has(peer)) this.#metAt.set(peer, now);
    let records = this.#replica.reaped.oldestFirst;
    if (records.length > SMALL_SET && this.#mayExempt(peer)) {
      records = records.filter(([, at]) => since !== undefined && at >= since);
      this.#exempt.add(peer);
    }
    return new ReapedComparison(records, Math.ceil(limits.reapedMax / REAPED_SHARDS), random);
  }

  #end(peer: NodeId, digests: readonly string[]): void {
    const { now, times } = this.#env;
    const last = this.#pauses.get(peer);
    const comparisons = last && now - last.until < times.alive ? last.comparisons + 1 : 0;
    this.#told.set(peer, digests);
    this.#pauses.set(peer, {
      comparisons,
      until: now + backoff({ least: FIRST_PAUSE, most: times.alive }, comparisons),
    });
  }
}
