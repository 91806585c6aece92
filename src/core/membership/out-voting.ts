/**
 * If no node has heard of a member for a while, it is out, by agreement ([MEM-6]); after a longer time it is removed ([MEM-1]). Down
 * is not out, as in Ceph: stand-ins replace a silent member at once, and its copies are made again elsewhere only after that time. A
 * node that has said goodbye is out sooner, since few closed tabs are opened again soon. So is any node if few members are left.
 *
 *   unreachable here for so long ──▶ all members within reach are asked ──all have heard nothing either──▶ out, or removed
 *                                                                    └──one has heard of it────────▶ the time begins again
 *
 * The invariants: a node asks only if it was running all that time. No node is out or removed
 * that a member within reach has heard of. A single member declares no node out, since it may
 * be the one that is cut off. Both halves of a long cut declare each other out, and join again.
 * Scenarios: sim/scenarios/out-voting.test.ts.
 */
import type { Environment } from '../environment.ts';
import type { NodeId } from '../ids.ts';
import type { MessageOf } from '../message.ts';
import type { Fact } from '../ring/history.ts';
import type { Detector } from './detector.ts';

/** A question under way about one node. */
interface Question {
  readonly kind: 'out' | 'remove';
  readonly endsAt: number;
  /** Members within reach that have not agreed yet. */
  readonly waitsFor: Set<NodeId>;
}

/** A node that has said goodbye is out so many times sooner. So is any node if members are few, since each copy counts then. */
const SOONER = { closed: 20, few: 10 };

/** The most questions at a time: a faulty member may have named thousands of members that never existed. */
const MANY = 100;

export class OutVoting {
  readonly #env: Environment;
  readonly #detector: Detector;
  /** Since when each member is out of reach. */
  readonly #since = new Map<NodeId, number>();
  /** The nodes that have said goodbye. */
  readonly #closed = new Set<NodeId>();
  readonly #questions = new Map<NodeId, Question>();

  constructor(env: Environment, detector: Detector) {
    this.#env = env;
    this.#detector = detector;
  }

  /** This node was stalled: it has seen nothing of the time that has passed. */
  excuse(): void {
    this.#since.clear();
    this.#questions.clear();
  }

  saidGoodbye(node: NodeId): void {
    this.#closed.add(node);
  }

  /** Whether its page was closed, and it has not come back. */
  hasSaidGoodbye(node: NodeId): boolean {
    return this.#closed.has(node) && !this.#env.isUsable(node);
  }

  /** Time has passed. Returns the facts on which all members within reach have agreed. */
  tick(): readonly Fact[] {
    const { now, self, ring, times } = this.#env;
    // Nodes that are out, perhaps a thousand, can only be removed: they are asked about only if nodes are removed at all.
    const asked = times.removeAfter > 0 ? [...ring.members.keys(), ...ring.out] : [...ring.members.keys()];
    const absent = new Set(asked.filter((node) => node !== self && this.#detector.verdict(node) === 'unreachable'));
    for (const node of this.#since.keys()) if (!absent.has(node)) this.#since.delete(node);
    for (const node of absent) if (!this.#since.has(node)) this.#since.set(node, now);
    for (const node of this.#closed) {
      const isKnown = ring.members.has(node) || ring.out.has(node);
      if (this.#env.isUsable(node) || !isKnown) this.#closed.delete(node);
    }
    for (const [node, { kind, endsAt }] of this.#questions) {
      const isSaid = kind === 'out' && ring.out.has(node);
      if (!absent.has(node) || endsAt <= now || isSaid) this.#questions.delete(node);
    }
    // A node that has agreed may be out of reach by now.
    const members = [...ring.members.keys()].filter((member) => this.#env.isUsable(member));
    // A node that is leaving but still there knows as well which nodes are silent. It waits for others to take over its data.
    const leaving = this.#env.linked().filter((node) => this.#env.isLeaving(node) && this.#env.isUsable(node));
    const present = [...members, ...leaving];
    if (present.length < 2) this.#questions.clear();
    // A single member may be the one that is cut off, together with leaving nodes.
    else for (const node of absent) if (members.length > 1 || this.#closed.has(node)) this.#consider(node, present);
    return this.#agreed();
  }

  #consider(node: NodeId, present: readonly NodeId[]): void {
    const { now, ring, times } = this.#env;
    if (this.#questions.has(node) || this.#questions.size >= MANY) return;
    const sooner = this.#closed.has(node) ? SOONER.closed : present.length < ring.n ? SOONER.few : 1;
    const after = { out: ring.out.has(node) ? 0 : times.outAfter / sooner, remove: times.removeAfter };
    const silent = now - (this.#since.get(node) ?? now);
    // Members ask one after the other, so that most often only one does.
    const turn = Math.max(0, present.indexOf(this.#env.self)) * times.gossip;
    const isDue = (ms: number): boolean => ms > 0 && silent > ms + turn;
    if (isDue(after.remove)) this.#ask(node, 'remove', after.remove, present);
    else if (isDue(after.out)) this.#ask(node, 'out', after.out, present);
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
      const agrees = this.#isSilent(node, message.ms);
      return this.#env.out.send(from, { type: 'absence-vote', node, agrees });
    }
    if (message.agrees) this.#questions.get(node)?.waitsFor.delete(from);
    else {
      this.#closed.delete(node);
      this.#questions.delete(node);
      this.#since.set(node, this.#env.now);
    }
  }

  /** Whether this node has not heard of the other one for so long, even if it has not been here for so long itself. */
  #isSilent(node: NodeId, ms: number): boolean {
    const { now, self } = this.#env;
    if (node === self || this.#detector.verdict(node) !== 'unreachable') return false;
    return now - (this.#detector.heardOfAt(node) ?? Number.NEGATIVE_INFINITY) >= ms;
  }

  #agreed(): Fact[] {
    const agreed = [...this.#questions].filter(([, { waitsFor }]) => waitsFor.size === 0);
    for (const [node] of agreed) this.#questions.delete(node);
    return agreed.map(([node, { kind }]) => ({ kind, node }));
  }
}
