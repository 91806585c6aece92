/**
 * Hinted handoff (P§4.6): a node that has taken a write for an absent owner keeps it as a *hint*. This file delivers the hints
 * when the owner is back, and on a periodic scan ([HINT-1]).
 * A closed tab may never return, so an old hint goes to the other owners, which mostly have the write already. The absent owner gets it
 * from them later, since owners run anti-entropy when a link between them comes up ([AE-4]). For the same reason, each hint also goes to
 * the kept nodes ([KEEP-1]).
 *
 * The invariant: a hint is deleted only after all nodes that it is for have committed exactly its state, and an old one is for at
 * least W nodes. So a write that W nodes had on disk reaches W owners, and a put that asked for more than W reaches most owners.
 * Scenarios: sim/scenarios/hints.test.ts.
 */

import type { NodeId, Partition } from '../../ids.ts';
import type { Handlers } from '../../step/handlers.ts';
import type { SlicedWork } from '../../step/slices.ts';
import type { Entry } from '../../storage.ts';
import type { Needs } from '../capabilities/needs.ts';
import type { Replica } from '../replica/replica.ts';
import { keptNodesOf } from '../ring/kept.ts';
import type { Seen } from '../version/seen.ts';
import { merge } from '../version/state.ts';
import type { CopyOutcome } from './copy-queue.ts';
import type { Outgoing } from './outgoing.ts';
import type { RefusingPeers } from './refusing-peers.ts';

type Env = Needs<'out' | 'slices' | 'clocks' | 'placement' | 'reach' | 'timers' | 'copies'>;

/** Old hints that stay because too few other primaries are within reach, and their owners. */
export interface Stranded {
  readonly count: number;
  readonly owners: ReadonlySet<NodeId>;
}

export class Hints {
  readonly #env: Env;
  readonly #replica: Replica;
  readonly #outgoing: Outgoing;
  readonly #refusing: RefusingPeers;
  /**
   * Since when each owner has had hints here without taking any. The time is on the clock `awake`, which stands still
   * while this device sleeps, so that hints do not grow old then.
   */
  #since = new Map<NodeId, number>();
  /** The kept nodes that have committed a hint. The map's key is the hint's `seen` object, so a further write of the key resets the list. */
  readonly #keptBy = new WeakMap<Seen, readonly NodeId[]>();
  stranded: Stranded = { count: 0, owners: new Set() };

  constructor(env: Env, replica: Replica, outgoing: Outgoing, refusing: RefusingPeers) {
    this.#env = env;
    this.#replica = replica;
    this.#outgoing = outgoing;
    this.#refusing = refusing;
  }

  register(on: Handlers): void {
    on.timers.handle('hints', (timer) => {
      const { timers, now, times } = this.#env;
      timers.repeat(now, times.hintScan, timer);
      this.scan();
    });
  }

  /** The periodic scan: delivers the hints of each owner that can be used. */
  scan(): void {
    const owners = this.#replica.hints.owners();
    this.#since = new Map(owners.map((owner) => [owner, this.#since.get(owner) ?? this.#env.clocks.awake]));
    if (!this.#env.slices.isUnderWay('hints')) this.reassign();
    for (const owner of owners) this.deliver(owner);
  }

  /** Goes through the owner's hints once. If one changes meanwhile and is passed over, the scan delivers it. */
  deliver(owner: NodeId): void {
    const { slices } = this.#env;
    const hasHints = this.#replica.hints.of(owner).size > 0;
    if (hasHints && !slices.isUnderWay(`hints for ${owner}`)) slices.begin(`hints for ${owner}`, this.#sendAll(owner));
  }

  *#sendAll(owner: NodeId): SlicedWork {
    for (const key of this.#replica.hints.of(owner)) {
      if (!this.#takes(owner)) return;
      if (!this.#outgoing.has(owner, key, 'hint') && this.#hintFor(owner, key)) this.#send(key, owner);
      yield;
    }
  }

  /** The key's entry, if it is still a hint for this owner. */
  #hintFor(owner: NodeId, key: string): Entry | undefined {
    this.#reassign(key);
    const entry = this.#replica.indexed(key)?.entry;
    return entry?.hintFor.includes(owner) ? entry : undefined;
  }

  #send(key: string, owner: NodeId): void {
    const terms = { reason: 'hint', strict: true, known: [] } as const;
    this.#outgoing.add(owner, key, terms, (outcome) => this.#ended(key, owner, outcome));
  }

  /**
   * A delivery has ended. Unless the owner has stored all of the hint, the next scan sends it again. If this disk had
   * lost one of its values, repair may have restored it by then.
   */
  #ended(key: string, owner: NodeId, outcome: CopyOutcome): void {
    if (outcome.kind !== 'stored' || outcome.lacksValue) return;
    const { state } = outcome;
    const entry = this.#hintFor(owner, key);
    if (entry === undefined) return;
    if (merge(state, entry) === state) this.#delivered(key, owner, entry);
    // The hint has changed meanwhile, so it is sent again. Even later dates count: with the earlier ones, the owner
    // would forget a deletion too soon ([DEL-2]).
    else this.#send(key, owner);
  }

  #delivered(key: string, owner: NodeId, { hintFor, seen }: Entry): void {
    this.#env.out.mark('hint-delivered');
    if (this.#env.placement.isKept(owner)) this.#keptBy.set(seen, [...(this.#keptBy.get(seen) ?? []), owner]);
    this.#since.delete(owner);
    const rest = hintFor.filter((other) => other !== owner);
    if (rest.length > 0 || this.#env.copies.needsEntry(key)) this.#replica.setHintFor(key, rest);
    else this.#replica.drop(key, this.#env.copies.staysHere(key));
  }

  /**
   * Checks for which nodes each hint is. After a change of the ring, a hint is a plain copy if this node owns its key, or if it names a
   * node that does not own it. Then it goes to all owners, as plain copies do ([XFER-1]). A coordinator that has not heard of the change
   * may still send such hints, so the scan checks them, too. Each hint is checked again before it is sent, and before it is deleted.
   */
  reassign(): void {
    this.#env.slices.begin('hints', this.#reassignAll());
  }

  *#reassignAll(): SlicedWork {
    const owners = new Set<NodeId>();
    let count = 0;
    for (const key of this.#replica.hints.keys()) {
      this.#reassign(key);
      const late = this.#replica.indexed(key)?.entry.hintFor.filter((owner) => this.#isLate(owner)) ?? [];
      if (late.length > 0) count += 1;
      for (const owner of late) owners.add(owner);
      yield;
    }
    this.stranded = { count, owners };
  }

  /** Returns whether the hint is for other nodes than before. */
  #reassign(key: string): boolean {
    const indexed = this.#replica.indexed(key);
    if (indexed === undefined || indexed.entry.hintFor.length === 0) return false;
    const { hintFor, seen } = indexed.entry;
    const owners = this.#addressees(hintFor, indexed.partition);
    // If this node *holds* the key (stores its whole prefix), the kept nodes are not added. The hold sends them what
    // they lack anyway, and the hint would be sent again at each visit.
    const now = this.#env.copies.isHeld(key) ? owners : this.#withKeptNodes(owners, seen);
    if (now === hintFor) return false;
    this.#replica.setHintFor(key, now);
    return true;
  }

  /** Adds the kept nodes that are there, and have not committed this state. */
  #withKeptNodes(hintFor: readonly NodeId[], seen: Seen): readonly NodeId[] {
    const lacks = (node: NodeId): boolean => !hintFor.includes(node) && !this.#keptBy.get(seen)?.includes(node);
    const lacking = keptNodesOf(this.#env.ring).filter((node) => lacks(node) && this.#takes(node));
    return hintFor.length === 0 || lacking.length === 0 ? hintFor : [...hintFor, ...lacking];
  }

  /** The nodes that the hint is for now; none if it becomes a plain copy. If one of its owners is late: all reachable owners, if they are enough. */
  #addressees(hintFor: readonly NodeId[], partition: Partition): readonly NodeId[] {
    const { ring, self } = this.#env;
    const { primaries } = this.#env.placement.preference(partition);
    const isHint = !primaries.includes(self) && ring.members.has(self);
    if (!isHint || !hintFor.every((owner) => primaries.includes(owner))) return [];
    if (!hintFor.some((owner) => this.#isLate(owner))) return hintFor;
    const heirs = primaries.filter((node) => this.#takes(node));
    if (heirs.length < Math.max(ring.w, Math.floor(primaries.length / 2) + 1)) return hintFor;
    this.#env.out.mark('hint-expired');
    return heirs;
  }

  #takes(owner: NodeId): boolean {
    return this.#env.reach.isUsable(owner) && !this.#refusing.isPaused(owner);
  }

  /** Whether the owner has taken no hint for so long that its hints are old. */
  #isLate(owner: NodeId): boolean {
    const { times } = this.#env;
    const { awake } = this.#env.clocks;
    return !this.#takes(owner) && awake - (this.#since.get(owner) ?? awake) >= times.hintAge;
  }
}
