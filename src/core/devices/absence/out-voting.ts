/**
 * Replaces members that stay away, since tabs have no administrator to remove them (P§4.8.1). The members vote a silent member *out*: it then
 * owns no partitions, and its data is replicated again ([MEM-6]). After a longer time, they remove it from the ring ([MEM-11]). Down is not out,
 * as in Ceph: until the vote, fallback nodes take the silent member's writes (P§4.6), and no data moves.
 *
 *   unreachable here for a while ──▶ all members within reach are asked ──all have heard nothing either──▶ out, or removed
 *                                                                    └──one has heard of it────────▶ the time begins again
 *
 * The invariants:
 * - A node asks only if it was running all that time, or has missed the other node at its *roll calls*, which add up absences over page loads.
 * - A vote fails if a reachable member has heard of the node within the time in question.
 * - A single member declares no silent node out, since it may be the one that is cut off. It trusts only a goodbye.
 *
 * In a quiet room with regulars (tabs that come back after breaks), absence is normal ([MEM-33]). Roll calls find the nodes that are gone
 * (attendance.ts), and the same vote removes them.
 *
 * In a long network partition, both sides declare each other out. The nodes join again when it ends.
 * Scenarios: sim/scenarios/out-voting.test.ts.
 */

import type { Needs } from '../../capabilities/needs.ts';
import type { Detector } from '../../dynamo/membership/detector.ts';
import type { Fact } from '../../dynamo/ring/history.ts';
import { keptNodesOf } from '../../dynamo/ring/kept.ts';
import type { NodeId } from '../../ids.ts';
import type { MessageOf } from '../../message.ts';
import { alternateMembers } from '../../routes/crowd/crowd.ts';
import type { Handlers } from '../../step/handlers.ts';
import type { Attendance } from './attendance.ts';

type Env = Needs<'out' | 'clocks' | 'placement' | 'reach'>;

/** A vote under way about one node. */
interface Question {
  readonly kind: 'out' | 'remove';
  readonly endsAt: number;
  /** Members within reach that have not agreed yet. */
  readonly waitsFor: Set<NodeId>;
}

/** By how much `outAfter` is divided ([MEM-6]). */
const SOONER = {
  /** The node has said goodbye: few closed tabs are opened again soon. */
  closed: 20,
  /** Fewer than N members are left: each copy counts. */
  few: 10,
};

/** The most questions at a time: a faulty member may have named thousands of members that never existed. */
const QUESTIONS_MAX = 100;

export class OutVoting {
  readonly #env: Env;
  readonly #detector: Detector;
  readonly #attendance: Attendance;
  /** Since when each member is out of reach. */
  readonly #since = new Map<NodeId, number>();
  /** The nodes that have said goodbye. */
  readonly #closed = new Set<NodeId>();
  readonly #questions = new Map<NodeId, Question>();
  /** When this node last agreed to another member's question about each absent node. */
  readonly #agreedAt = new Map<NodeId, number>();

  constructor(env: Env, detector: Detector, attendance: Attendance) {
    this.#env = env;
    this.#detector = detector;
    this.#attendance = attendance;
  }

  register(on: Handlers): void {
    on.messages.handle(['absence', 'absence-vote'], (message, from) => this.receive(from, message));
  }

  /** This node was stalled: it has seen nothing of the time that has passed. */
  stalled(): void {
    this.#since.clear();
    this.#questions.clear();
  }

  saidGoodbye(node: NodeId): void {
    this.#closed.add(node);
  }

  /** Whether its page was closed, and it has not come back. */
  hasSaidGoodbye(node: NodeId): boolean {
    return this.#closed.has(node) && !this.#env.reach.isUsable(node);
  }

  /** Time has passed. Returns the facts on which all members within reach have agreed. */
  tick(): readonly Fact[] {
    const absent = this.#absent();
    this.#track(absent);
    this.#dropObsoleteQuestions(absent);
    const members = [...this.#env.ring.members.keys()].filter((member) => this.#env.reach.isUsable(member));
    // A leaving node votes, too: it knows which nodes are silent, and it may be waiting for one of them to go out.
    const leaving = this.#env.reach
      .linked()
      .filter((node) => this.#env.reach.isLeaving(node) && this.#env.reach.isUsable(node));
    const present = [...members, ...leaving];
    if (present.length < 2) {
      this.#questions.clear();
      return [];
    }
    for (const node of absent) {
      // A single member may be the one that is cut off, together with leaving nodes. It trusts only a goodbye.
      if (members.length > 1 || this.#closed.has(node)) this.#consider(node, present);
    }
    return this.#agreed();
  }

  /** The unreachable nodes on which a vote is possible. */
  #absent(): Set<NodeId> {
    const { self, ring, times } = this.#env;
    const goneAndOut = [...this.#attendance.gone.keys()].filter((node) => ring.out.has(node));
    // Nodes that are out, perhaps a thousand, can only be removed. So they matter only if that may be due.
    const nodes = [...ring.members.keys(), ...(times.removeAfter > 0 ? ring.out : goneAndOut)];
    return new Set(nodes.filter((node) => node !== self && this.#detector.verdict(node) === 'unreachable'));
  }

  /** Notes since when each node is absent, and forgets the nodes that are back or no longer in the ring. */
  #track(absent: ReadonlySet<NodeId>): void {
    const { now, ring } = this.#env;
    for (const node of this.#since.keys()) {
      if (!absent.has(node)) this.#since.delete(node);
    }
    for (const [node, at] of this.#agreedAt) {
      if (now - at > this.#env.times.gossip) this.#agreedAt.delete(node);
    }
    for (const node of absent) {
      if (!this.#since.has(node)) this.#since.set(node, now);
    }
    for (const node of this.#closed) {
      const isKnown = ring.members.has(node) || ring.out.has(node);
      if (this.#env.reach.isUsable(node) || !isKnown) this.#closed.delete(node);
    }
  }

  #dropObsoleteQuestions(absent: ReadonlySet<NodeId>): void {
    const { now, ring } = this.#env;
    for (const [node, { kind, endsAt }] of this.#questions) {
      const isDecided = kind === 'out' && ring.out.has(node);
      if (!absent.has(node) || endsAt <= now || isDecided) this.#questions.delete(node);
    }
  }

  /** Begins a vote on the node if it has been absent for long enough. */
  #consider(node: NodeId, present: readonly NodeId[]): void {
    const { now, self, times } = this.#env;
    if (this.#questions.has(node) || this.#questions.size >= QUESTIONS_MAX) return;
    // Another member's vote is about to end. A second one could end after the node has come back, and remove it again.
    if (this.#agreedAt.has(node)) return;
    const silentMs = now - (this.#since.get(node) ?? now);
    // Members ask one after the other, so that most often only one does.
    const turnMs = Math.max(0, present.indexOf(self)) * times.gossip;
    const isDue = (ms: number): boolean => ms > 0 && silentMs > ms + turnMs;
    const outAfter = this.#outAfter(node, present.length);
    const goneMs = this.#attendance.gone.get(node);
    if (goneMs !== undefined && silentMs >= turnMs) this.#ask(node, 'remove', goneMs, present);
    else if (isDue(times.removeAfter)) this.#ask(node, 'remove', times.removeAfter, present);
    else if (isDue(outAfter)) this.#ask(node, 'out', outAfter, present);
  }

  /** After how many ms of silence the node is out; 0 if it cannot go out. */
  #outAfter(node: NodeId, voters: number): number {
    const { ring, times } = this.#env;
    if (ring.out.has(node) || this.#keepsPlace(node)) return 0;
    // This tab has itself been open only briefly. Moving the absent member's data to tabs that may close as soon would gain nothing.
    if (this.#isQuiet && this.#env.clocks.visitMs < times.outAfter) return 0;
    if (this.#closed.has(node)) return times.outAfter / SOONER.closed;
    if (voters < ring.n) return times.outAfter / SOONER.few;
    return times.outAfter;
  }

  /**
   * Whether the room is *quiet*: it has regulars, and fewer than N + `alternateMembers` of its member tabs are reachable. Never while a node is leaving,
   * since that node cannot wait for absent members to take over its data.
   */
  get #isQuiet(): boolean {
    const env = this.#env;
    const { members, regulars, n } = env.ring;
    if (regulars.size === 0 || env.leaves || env.reach.linked().some((node) => env.reach.isLeaving(node))) return false;
    return (
      [...members.keys()].filter((node) => env.reach.isUsable(node) && !env.placement.isKept(node)).length <
      n + alternateMembers
    );
  }

  /**
   * Whether an absent member need not go out of a quiet room. That holds if it is new (on *probation*), and so last in each preference list
   * anyway, or if a reachable kept node has all data.
   */
  #keepsPlace(node: NodeId): boolean {
    const { ring } = this.#env;
    if (!this.#isQuiet) return false;
    return (
      ring.members.get(node)?.onProbation === true || keptNodesOf(ring).some((kept) => this.#env.reach.isUsable(kept))
    );
  }

  #ask(node: NodeId, kind: Question['kind'], ms: number, present: readonly NodeId[]): void {
    const { now, self, times, out } = this.#env;
    if (!present.includes(self)) return;
    const others = present.filter((member) => member !== self);
    this.#questions.set(node, { kind, endsAt: now + times.suspectAfter, waitsFor: new Set(others) });
    for (const other of others) out.send(other, { type: 'absence', node, ms });
  }

  receive(from: NodeId, message: MessageOf<'absence' | 'absence-vote'>): void {
    const { node } = message;
    if (message.type === 'absence') {
      const agrees = this.#isSilent(node, message.ms) && !this.#objects(node, message.ms);
      if (agrees && this.#since.has(node)) this.#agreedAt.set(node, this.#env.now);
      return this.#env.out.send(from, { type: 'absence-vote', node, agrees });
    }
    if (message.agrees) this.#questions.get(node)?.waitsFor.delete(from);
    else {
      if (this.#questions.get(node)?.kind === 'remove') this.#attendance.excuse(node);
      this.#closed.delete(node);
      this.#questions.delete(node);
      this.#since.set(node, this.#env.now);
    }
  }

  /** Whether this node has not heard of `node` for `ms`. Also true if it has never heard of it, even if this node has run for less than `ms`. */
  #isSilent(node: NodeId, ms: number): boolean {
    const { now, reach } = this.#env;
    // In a crowd, a node that leaves reaches members through its gateways, of which the detector knows nothing.
    if (reach.isUsable(node) || this.#detector.verdict(node) !== 'unreachable') return false;
    return now - (this.#detector.heardOfAt(node) ?? Number.NEGATIVE_INFINITY) >= ms;
  }

  /**
   * Whether this node votes no although `node` is silent. It objects to a removal if it has met `node` within `ms`, perhaps in an earlier visit, and
   * to voting it out if `#keepsPlace`. The message does not name the kind of vote, so that is inferred from `ms`.
   */
  #objects(node: NodeId, ms: number): boolean {
    const { outAfter, removeAfter } = this.#env.times;
    const isRemoval = ms > outAfter || ms === removeAfter;
    return isRemoval ? this.#attendance.unmetFor(node) < ms : this.#keepsPlace(node);
  }

  #agreed(): Fact[] {
    const agreed = [...this.#questions].filter(([, { waitsFor }]) => waitsFor.size === 0);
    for (const [node] of agreed) this.#questions.delete(node);
    return agreed.map(([node, { kind }]) => ({ kind, node }));
  }
}
