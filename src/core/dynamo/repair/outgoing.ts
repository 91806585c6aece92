/**
 * Sends keys to peers in the background. Hinted handoff, anti-entropy and other kinds of repair may all find that a peer lacks
 * the same key, and would each send it. So they share one queue for each peer ([NET-17]). A queued key is a *copy*, and its
 * state is read only when it leaves. Large values are offered by name first, in case the peer has them.
 *
 *   waiting ─► short values: `store` ────────────────────────────► `stored`
 *           ├► long values: `offer` ─► the peer has them ────────► `stored`
 *           │                        └ `lacking` ─────► `store` ─► `stored`
 *           └► too long for one message: `offer` ─► `lacking` ─► `offer` with a part of the values ─► `lacking` … ─► `stored` ([VER-4])
 *
 * The invariant: each copy ends once. A lost one is not repeated here: its caller finds again that the peer lacks the key.
 * Scenarios: sim/scenarios/slow-links.test.ts, sim/scenarios/large-values.test.ts.
 */

import { type Dot, type NodeId, sameDot } from '../../ids.ts';
import type { MessageOf } from '../../message.ts';
import { lengthOf, SHORT_BYTES } from '../../message-contents.ts';
import type { Answer, CallOwner } from '../../step/calls.ts';
import type { Handlers } from '../../step/handlers.ts';
import type { Needs } from '../capabilities/needs.ts';
import { pagedBytes, partsOf } from '../replica/message-bytes.ts';
import type { ValueReader } from '../replica/value-reader.ts';
import {
  deltaOf,
  foundPartOf,
  type KeyState,
  merge,
  sizeOf,
  type Version,
  type VersionMetadata,
  versionAt,
} from '../version/state.ts';
import {
  type Copy,
  type CopyOutcome,
  CopyQueue,
  type CopyReason,
  type CopyTerms,
  isLong,
  satisfies,
} from './copy-queue.ts';

interface Parts {
  readonly env: Needs<'out' | 'calls' | 'placement' | 'reach' | 'pacing' | 'copies'>;
  readonly values: Pick<ValueReader, 'read'>;
  readonly refusing: { refused(peer: NodeId): void; stored(peer: NodeId): void; windowOf(peer: NodeId): number };
}

/** A copy under way. */
interface Transfer {
  readonly to: NodeId;
  readonly queue: CopyQueue;
  readonly copy: Copy;
  readonly state: KeyState;
  /** The versions that the peer may lack. */
  readonly versions: readonly VersionMetadata[];
  /** Set if their values need several messages: those that have left. */
  readonly sent: Set<VersionMetadata> | undefined;
  lacksValue: boolean;
  /** Set for a long copy. */
  readonly freeUplink: (() => void) | undefined;
}

/** The message of a transfer that waits for its answer. */
interface Call {
  readonly id: number;
  readonly transfer: Transfer;
  sentAt: number;
  bytes: number;
  isOffer: boolean;
}

const newsIn = ({ live }: KeyState, known: readonly Dot[]): VersionMetadata[] =>
  live.filter(({ dot }) => !known.some((other) => sameDot(other, dot)));

function tell({ listeners }: Copy, outcome: CopyOutcome): void {
  for (const listener of Object.values(listeners)) listener(outcome);
}

export class Outgoing implements CallOwner {
  readonly #parts: Parts;
  readonly #queues = new Map<NodeId, CopyQueue>();
  /** By id. */
  readonly #underWay = new Map<number, Call>();
  /** Whether a queue has got a new copy or free capacity in this step. */
  #hasChanged = false;

  constructor(parts: Parts) {
    this.#parts = parts;
  }

  register(on: Handlers): void {
    on.callers.set('copy', this);
  }

  /** The peer lacks something of the key. `ended` replaces an earlier listener for the same key and reason. */
  add(to: NodeId, key: string, terms: CopyTerms, ended?: (outcome: CopyOutcome) => void): void {
    const { env } = this.#parts;
    const queue = this.#queues.get(to) ?? new CopyQueue();
    this.#queues.set(to, queue);
    const state = env.copies.stateToSend(key);
    const bytes = pagedBytes(key, { seen: state.seen, live: newsIn(state, terms.known) });
    queue.add({
      ...terms,
      key,
      bytes,
      isAwaited: env.copies.isUnsynced(key),
      listeners: ended ? { [terms.reason]: ended } : {},
    });
    this.#hasChanged = true;
  }

  has(to: NodeId, key: string, reason: CopyReason): boolean {
    return this.#queues.get(to)?.has(key, reason) === true;
  }

  /** Starts the copies that fit. Runs at the end of each step, so that all copies of the step are queued, and the short ones leave first. */
  stepped(): void {
    if (!this.#hasChanged) return;
    this.#hasChanged = false;
    const { env, refusing } = this.#parts;
    // All peers share this node's uplink. While a kept node has long copies to get, the other peers get none, since the kept node passes long
    // values on to them.
    const feedsKeptNode = [...this.#queues].some(
      ([peer, { hasLongCopies }]) => hasLongCopies && env.placement.isKept(peer),
    );
    for (const [to, queue] of [...this.#queues]) {
      const longest =
        feedsKeptNode && !env.placement.isKept(to) ? env.limits.answerBytes : env.pacing.uplink.longestFor(to);
      const copies = queue.take(env.reach.windowTo(to), longest, refusing.windowOf(to));
      // A peer that gets a long copy moves to the end of the map, so that the peer that has waited longest gets the next turn.
      if (copies.some(isLong) && this.#queues.delete(to)) this.#queues.set(to, queue);
      for (const copy of copies) this.#begin(to, queue, copy);
    }
  }

  #begin(to: NodeId, queue: CopyQueue, copy: Copy): void {
    const { env } = this.#parts;
    const freeUplink = isLong(copy) ? env.pacing.uplink.begin(to) : undefined;
    const state = env.copies.stateToSend(copy.key);
    const versions = newsIn(state, copy.known);
    const sent = partsOf(versions, env.limits.partBytes).length > 1 ? new Set<VersionMetadata>() : undefined;
    const call = this.#newCall({ to, queue, copy, state, versions, sent, lacksValue: false, freeUplink });
    // An offer costs a round trip. The peer is unlikely to have a write that a user waits for, so such a write is offered only if it is large.
    const unofferedBytes = env.copies.isUnsynced(copy.key) ? env.limits.frameBytes : SHORT_BYTES;
    if (sent) return this.#offer(call);
    if (env.reach.isDirectPeer(to) && sizeOf(versions) > unofferedBytes) this.#offer(call);
    else this.#read(call, versions, (found) => this.#store(call, found));
  }

  #newCall(transfer: Transfer): Call {
    const { calls, now } = this.#parts.env;
    const call = { id: calls.begin('copy', transfer.to), transfer, sentAt: now, bytes: 0, isOffer: false };
    this.#underWay.set(call.id, call);
    return call;
  }

  #offer(call: Call, part: readonly Version[] = []): void {
    const { state, versions, copy } = call.transfer;
    const { key, reason, strict } = copy;
    const live = versions.map((version) => versionAt(part, version.dot) ?? version);
    this.#send(call, { type: 'offer', id: call.id, key, reason, strict, ...deltaOf(state, live) });
  }

  #read(call: Call, versions: readonly VersionMetadata[], then: (found: readonly Version[]) => void): void {
    this.#parts.values.read(call.transfer.copy.key, versions, (found) => {
      if (this.#underWay.has(call.id)) then(found);
    });
  }

  /** Sends the values. If another message has carried one of them over this link since the copy was queued or offered, sends an offer instead. */
  #store(call: Call, found: readonly Version[]): void {
    const { env } = this.#parts;
    const { id, transfer } = call;
    const { to, state, versions } = transfer;
    const { key, reason, strict } = transfer.copy;
    if (found.some((version) => env.pacing.carried.omit(to, key, version))) return this.#offer(call);
    if (this.#isBehindValues(transfer)) return this.#giveUp(call);
    transfer.lacksValue = found.length < versions.length;
    const delta = foundPartOf(state, versions, found, env.copies.stateToSend(key));
    this.#send(call, { type: 'store', id, key, reason, strict, hintFor: [], ...delta });
  }

  /** Sends the next of the values that the peer lacks. The peer keeps those that it has got, so a later copy goes on where this one ends. */
  #sendPart(call: Call, sent: Set<VersionMetadata>, lacking: readonly Dot[]): void {
    const { env } = this.#parts;
    const { to, copy, versions } = call.transfer;
    const wanted = lacking.flatMap((dot) => versionAt(versions, dot) ?? []);
    // The peer has had no room for an earlier part.
    if (wanted.length === 0 || wanted.some((version) => sent.has(version))) return this.#giveUp(call);
    const [part = []] = partsOf(wanted, env.limits.partBytes);
    // Another message has just carried one of the values, so the peer may have it by now.
    if (part.filter((version) => env.pacing.carried.omit(to, copy.key, version)).length > 0) return this.#offer(call);
    for (const version of part) sent.add(version);
    // A value that is not found was replaced or lost, so the key has another state by now.
    this.#read(call, part, (found) => (found.length < part.length ? this.#giveUp(call) : this.#offer(call, found)));
  }

  #isBehindValues({ to, copy, versions }: Transfer): boolean {
    return versions.some((version) => this.#parts.env.pacing.carried.isUnderWay(to, copy.key, version));
  }

  #send(call: Call, message: MessageOf<'offer' | 'store'>): void {
    const { out, now } = this.#parts.env;
    call.sentAt = now;
    call.bytes = lengthOf(message);
    call.isOffer = message.type === 'offer';
    if (this.#isBehindValues(call.transfer)) out.sendBehind(call.transfer.to, message);
    else out.send(call.transfer.to, message);
  }

  answered(from: NodeId, answer: Answer): void {
    const call = this.#underWay.get(answer.id);
    if (call?.transfer.to !== from) return;
    const { transfer } = call;
    this.#endCall(call);
    if (answer.type === 'lacking' && call.isOffer) {
      const next = this.#newCall(transfer);
      if (transfer.sent) return this.#sendPart(next, transfer.sent, answer.dots);
      return this.#read(next, transfer.versions, (found) => this.#store(next, found));
    }
    if (answer.type === 'refused' && answer.why === 'seen' && transfer.copy.known.length > 0)
      return this.#sendWhole(transfer);
    if (answer.type !== 'stored') return this.#refused(transfer);
    transfer.queue.acked(call.bytes, this.#parts.env.now - call.sentAt);
    this.#stored(transfer);
  }

  /** The peer lacks a version that the copy has omitted ([VER-26]). */
  #sendWhole(transfer: Transfer): void {
    const { queue, copy, state } = transfer;
    this.#release(transfer);
    queue.add({ ...copy, known: [], bytes: pagedBytes(copy.key, state) });
  }

  #stored(transfer: Transfer): void {
    const { env } = this.#parts;
    const { to, queue, copy, state, lacksValue } = transfer;
    const outcome = { kind: 'stored', state, lacksValue } as const;
    this.#parts.refusing.stored(to);
    if (!lacksValue) env.copies.committed(to, copy.key, state.seen);
    const next = queue.waiting(copy.key);
    const isNeedless =
      next !== undefined && satisfies(copy, next) && merge(state, env.copies.stateToSend(copy.key)) === state;
    if (isNeedless) queue.remove(next);
    this.#end(transfer, outcome);
    if (isNeedless) tell(next, outcome);
  }

  /**
   * The peer's disk has refused a copy. Waiting copies of this size class and larger ones fail too. A nearly full disk may still take shorter ones.
   */
  #refused(transfer: Transfer): void {
    const { to, queue, copy } = transfer;
    this.#parts.refusing.refused(to);
    for (const waiting of queue.removeFrom(copy)) tell(waiting, { kind: 'refused' });
    this.#end(transfer, { kind: 'refused' });
  }

  #endCall({ id }: Call): void {
    this.#underWay.delete(id);
    this.#parts.env.calls.end(id);
  }

  #giveUp(call: Call): void {
    this.#endCall(call);
    this.#end(call.transfer, { kind: 'lost' });
  }

  #end(transfer: Transfer, outcome: CopyOutcome): void {
    this.#release(transfer);
    tell(transfer.copy, outcome);
  }

  #release(transfer: Transfer): void {
    transfer.freeUplink?.();
    transfer.queue.ended(transfer.copy);
    this.#hasChanged = true;
  }

  /** Gives up the copies whose acks are overdue. */
  tick(): void {
    const { env } = this.#parts;
    for (const call of this.#underWay.values()) {
      const { id, transfer, sentAt, bytes } = call;
      const wait = { id, dueAt: sentAt + env.times.requestTimeout, bytes, isAck: true };
      if (env.pacing.isOverdue(transfer.to, wait)) this.#giveUp(call);
    }
    for (const [peer, { isEmpty }] of this.#queues) if (isEmpty) this.#queues.delete(peer);
    // The uplink may have become free.
    this.#hasChanged = true;
  }

  /** The peer is out of reach, so all its copies end as lost. carried-values.ts still remembers the values in transit, which may yet arrive. */
  outOfReach(peer: NodeId): void {
    for (const copy of this.#queues.get(peer)?.removeFrom() ?? []) tell(copy, { kind: 'lost' });
    for (const call of this.#underWay.values()) if (call.transfer.to === peer) this.#giveUp(call);
  }

  /** Storage was opened again, and may have other keys. */
  clear(): void {
    for (const peer of this.#queues.keys()) this.outOfReach(peer);
  }
}
