/**
 * Finds the nodes that have left the ring for good, so that members can remove them ([MEM-34]). A tab may be open for only seconds at a time, so
 * no timer in memory could measure an absence of weeks. Instead, a member takes a *roll call* when it meets other members: once in each visit,
 * and now and then in a long one. It adds up each node's absence on its disk. out-voting.ts then holds the vote.
 *
 * The invariant: absence grows only at roll calls, and by at most a day at each. So neither a room that is not used nor a
 * wrong wall clock makes a node look gone.
 * Scenarios: sim/scenarios/short-visits.test.ts.
 */

import type { Needs } from '../../capabilities/needs.ts';
import { keeperZone } from '../../dynamo/ring/kept.ts';
import { BREAK_MS, type Uptime } from '../../forgetting/uptime.ts';
import type { NodeId } from '../../ids.ts';
import { alternateMembers } from '../../routes/crowd/crowd.ts';
import type { Absence, Alive } from '../../storage.ts';

const DAY_MS = 86_400_000;
/** In ms: between two roll calls of one visit. */
const ROLL_CALL_MS = 600_000;
/** A node that has missed fewer roll calls is never gone. */
const MISSED_LEAST = 3;
/** The ms of absence after which a node is gone. A *one-timer* is a member on probation that never came back. */
const GONE_AFTER = { oneTimer: 7 * DAY_MS, other: 30 * DAY_MS };

export class Attendance {
  readonly #env: Needs<'reach'>;
  readonly #uptime: Uptime;
  #absences = new Map<NodeId, Absence>();
  /** Wall time of the last roll call, in this run or an earlier one. */
  #calledAt: number | undefined;
  /** Node time of the next roll call; undefined while this node meets no member. */
  #dueAt: number | undefined;
  /**
   * The nodes that the last roll call found gone, each with the ms for which all voters must have heard nothing of it. Empty while this node meets no
   * member.
   */
  #gone = new Map<NodeId, number>();

  constructor(env: Needs<'reach'>, uptime: Uptime) {
    this.#env = env;
    this.#uptime = uptime;
  }

  opened(alive: Alive | undefined): void {
    this.#calledAt = alive?.roll?.at;
    this.#absences = new Map(alive?.roll?.nodes.map((absence) => [absence.node, absence]));
  }

  toStore(): Pick<Alive, 'roll'> {
    return this.#calledAt === undefined ? {} : { roll: { at: this.#calledAt, nodes: [...this.#absences.values()] } };
  }

  get gone(): ReadonlyMap<NodeId, number> {
    return this.#gone;
  }

  /** For how many ms of wall time this node has not met the other one; Infinity if it never has. */
  unmetFor(node: NodeId): number {
    const metAt = this.#absences.get(node)?.metAt ?? Number.NEGATIVE_INFINITY;
    return (this.#uptime.wall(this.#env.now) ?? 0) - metAt;
  }

  /** Another member has heard of the node, so its absence counts from zero again. */
  excuse(node: NodeId): void {
    this.#absences.set(node, { ...this.#absences.get(node), node, missed: 0, ms: 0 });
    this.#gone.delete(node);
  }

  /** Notes the nodes that are there. Returns whether it has called the roll. */
  tick(): boolean {
    const { now, self, ring, times } = this.#env;
    const wall = this.#uptime.wall(now);
    if (wall === undefined || !ring.members.has(self)) return false;
    const met = this.#env.reach.linked().filter((node) => ring.known.has(node) && this.#env.reach.isUsable(node));
    for (const node of met) {
      this.#absences.set(node, { node, metAt: wall, missed: 0, ms: 0 });
      this.#gone.delete(node);
    }
    if (!met.some((node) => ring.members.has(node))) {
      this.#dueAt = undefined;
      this.#gone.clear();
      return false;
    }
    // The first roll call waits one gossip interval, so that members whose links are still opening do not count as absent.
    this.#dueAt ??= now + times.gossip;
    if (now < this.#dueAt) return false;
    this.#dueAt = now + ROLL_CALL_MS;
    this.#callRoll(wall);
    this.#gone = this.#findGone();
    return true;
  }

  #callRoll(wall: number): void {
    const { self, ring } = this.#env;
    const passedMs = Math.min(DAY_MS, Math.max(0, wall - (this.#calledAt ?? wall)));
    const before = this.#absences;
    this.#calledAt = wall;
    this.#absences = new Map();
    for (const node of [...ring.members.keys(), ...ring.out]) {
      if (node === self) continue;
      const { metAt, missed = 0, ms = 0 } = before.get(node) ?? {};
      // The wall clock may have been set back.
      const met = metAt !== undefined && { metAt: Math.min(metAt, wall) };
      // An absence begins with the first roll call that the node misses.
      const absence = { missed: missed + 1, ms: missed > 0 ? ms + passedMs : 0 };
      this.#absences.set(node, { node, ...met, ...(this.#env.reach.isUsable(node) ? { missed: 0, ms: 0 } : absence) });
    }
  }

  #findGone(): Map<NodeId, number> {
    const { ring, times } = this.#env;
    const absent = [...this.#absences.values()].filter(({ missed }) => missed > 0).sort((a, b) => a.missed - b.missed);
    // Of the absent one-timers and nodes that are out, only the N + `alternateMembers` most recent get the full wait. The surplus is removed sooner.
    const oneTimers = absent.filter(({ node }) => this.#isOneTimer(node) || ring.out.has(node));
    const surplus = new Set(oneTimers.slice(ring.n + alternateMembers));
    // A room has one keeper at a time. If one is reachable, an absent one is left over from before the server lost its data.
    const keepers = [...ring.members].flatMap(([node, { zone }]) => (zone === keeperZone ? [node] : []));
    const hasKeeper = keepers.some((node) => this.#env.reach.isUsable(node));
    const gone = new Map<NodeId, number>();
    for (const absence of absent) {
      const isSurplus = surplus.has(absence) || (hasKeeper && keepers.includes(absence.node));
      const patience = times.removeAfter || this.#patience(absence.node, isSurplus);
      if (absence.missed >= MISSED_LEAST && absence.ms >= patience) gone.set(absence.node, patience);
    }
    return gone;
  }

  /**
   * After how many ms of absence the node is gone, if the ring's settings have no `removeAfter`. It is always more than `outAfter`, after which a
   * member is voted out.
   */
  #patience(node: NodeId, isSurplus: boolean): number {
    const { outAfter } = this.#env.times;
    if (outAfter === 0) return Number.POSITIVE_INFINITY;
    if (isSurplus) return outAfter + BREAK_MS;
    return outAfter + (this.#isOneTimer(node) ? GONE_AFTER.oneTimer : GONE_AFTER.other);
  }

  #isOneTimer(node: NodeId): boolean {
    const { members, regulars } = this.#env.ring;
    return members.get(node)?.onProbation === true && !regulars.has(node);
  }
}
