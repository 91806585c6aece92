/**
 * The *room's time*: a clock that all nodes share, by which they decide when a deletion is old enough to forget. Wall clocks cannot decide
 * that, since one device with a wrong date would make nodes forget too early.
 *
 * The room's time is how long the room has run, and advances while any node runs. If a node finds that others are ahead, it continues from
 * their time, as a Lamport clock does ([DEL-3]). Time in which all nodes were closed is added only if the wall clocks of two devices agree
 * ([DEL-12]). This class also tracks how long this node has run, and how long it had no contact with other members.
 *
 * The invariant: wall time orders nothing, and one wrong clock makes no entry forget.
 * Scenarios: sim/scenarios/room-time.test.ts, sim/scenarios/old-rooms.test.ts.
 */
import type { NodeId } from '../ids.ts';
import { limits } from '../limits.ts';
import type { Alive } from '../storage.ts';

/** In ms. A tab that had no contact for this long is on a new visit, and was not just reloaded ([MEM-32]). */
export const BREAK_MS = 1_800_000;

/**
 * The *note* is the record on disk that has the room's time. `leastMs`: between two writes of it. `share`: the part of its visit that a node may
 * leave unrecorded.
 */
const NOTE = { leastMs: 2000, share: 1 / 4 };

/** In ms. The clocks of two devices agree if they differ by less. */
const AGREEMENT_MS = 600_000;

export class Uptime {
  /** Node time at which this visit began: the opening, or the end of the last stall. */
  #visitAt = 0;
  /** This node's time minus the room's time. */
  #clockOffset = 0;
  /** For each linked peer: this node's time minus the room's time that the peer has last reported. */
  readonly #peerClockOffsets = new Map<NodeId, number>();
  /** Wall time at which the room's time was 0, by a clock that another device has confirmed. Infinity if none ever has. */
  #bornOnWall = Number.POSITIVE_INFINITY;
  /** `#wallOffset`, if the first other device of this run has confirmed it. Infinity if its clock differed. */
  #confirmedOffset: number | undefined;
  /** Wall time at node time 0, by the other device that has told its time last. */
  #otherOffset: number | undefined;
  /** How many ms the node has stood still in this run. */
  #stalled = 0;
  /** How many ms the room may have run while this node was away, less the ms that the node has caught up since. */
  #missed = 0;
  /** Whether the wall clock was set back before the opening. Then the node cannot tell for how long it was away. */
  #isSetBack = false;
  /** Whether the disk had no note. A new node has no absence of its own, so only its peers can tell it that the room's time may be behind. */
  #isNew = false;
  #hasHeardOfLag = false;
  /** Wall time at node time 0, once it is known. */
  #wallOffset: number | undefined;
  /** Wall time at which the node last heard of another member, or had none; in this run or an earlier one. */
  #heardAt: number | undefined;
  /** How many ms the node was away, stood still or was cut off, at most. */
  away = 0;

  opened(now: number, alive: Alive | undefined): void {
    this.#clockOffset = now - (alive?.uptime ?? 0);
    this.#visitAt = now;
    this.#isNew = alive === undefined;
    this.#heardAt = alive?.at;
    this.#missed = alive?.missed ?? 0;
    this.#bornOnWall = alive?.born ?? Number.POSITIVE_INFINITY;
  }

  /** Another device has told its wall time. */
  compareClocks(now: number, theirs: number): void {
    this.#otherOffset = theirs - now;
    const own = this.wall(now);
    if (own === undefined) return;
    this.#confirmedOffset ??= Math.abs(own - theirs) < AGREEMENT_MS ? own - now : Number.POSITIVE_INFINITY;
  }

  /** The wall time by the clock of another device, to the minute ([BLOB-13]). */
  otherWall(now: number): number | undefined {
    return this.#otherOffset === undefined ? undefined : this.#otherOffset + now;
  }

  /**
   * The room's time plus the time for which this node was closed, by its wall clock. The caller passes it to `learnt`. Undefined if no other device
   * has confirmed the wall clock, or if less than `BREAK_MS` would be added.
   */
  byCalendar(now: number): number | undefined {
    const behind = this.#confirmedBirth - this.#bornOnWall;
    if (!Number.isFinite(behind) || behind < BREAK_MS) return undefined;
    this.#missed = behind;
    this.#isSetBack = false;
    return this.at(now) + behind;
  }

  /**
   * The confirmed wall time minus the room's time. It grows by each period that the room's time has not counted. Infinity without a confirmed clock.
   */
  get #confirmedBirth(): number {
    return (this.#confirmedOffset ?? Number.POSITIVE_INFINITY) + this.#clockOffset;
  }

  /**
   * Takes the present wall time. If it has jumped ahead of the node's clock, the machine has slept or a user has set the clock, and the gap
   * counts as missed. Returns whether this node has recorded no time before.
   */
  wallIs(now: number, wall: number): boolean {
    const offset = this.#wallOffset;
    const last = offset === undefined ? this.#heardAt : now + offset;
    const away = wall - (last ?? wall);
    this.#missed += Math.max(0, away);
    if (offset === undefined) {
      this.away = Math.max(this.away, away);
      this.#isSetBack = away < 0;
    } else if (away >= AGREEMENT_MS) {
      // `byCalendar` must add only time in which the node was closed. This jump came while it was open, so both of its reference points move along.
      this.#bornOnWall += away;
      if (this.#confirmedOffset !== undefined) this.#confirmedOffset += away;
    }
    this.#wallOffset = wall - now;
    return last === undefined;
  }

  /** The node has stood still for this many ms. */
  stalled(ms: number): void {
    this.#clockOffset += ms;
    this.#bornOnWall += ms;
    this.#stalled += ms;
    this.#missed += ms;
  }

  /**
   * A peer reports how long the room has run. If this node is behind by more than `least` ms, it adopts that time, as all nodes do: no clock
   * could tell whether the report is false. Returns how many ms of the jump this node's absence does not explain; those mean that two rooms
   * were founded separately, or that a node is wrong. Returns undefined if the node was not behind.
   */
  learnt(uptime: number, now: number, least: number): number | undefined {
    const ms = Math.min(uptime - this.at(now), limits.timeMax);
    if (ms <= least) return undefined;
    this.#clockOffset -= ms;
    if (ms >= BREAK_MS) this.#hasHeardOfLag = false;
    const unexplained = Math.max(0, ms - this.#missed);
    this.#missed = Math.max(0, this.#missed - ms);
    return unexplained;
  }

  /** A linked peer has said how long the room has run. */
  said(peer: NodeId, uptime: number, now: number): void {
    this.#peerClockOffsets.set(peer, now - uptime);
  }

  /** Whether the room's time may be behind: this node was away for `BREAK_MS` or more, and neither a peer nor the wall clock has made up for that. */
  get mayLag(): boolean {
    return this.#missed >= BREAK_MS;
  }

  /**
   * The peer reports that its room's time may be behind. A new node that has adopted about the same time may be behind too, so `atMost` then adds its
   * full margin to the dates of writes.
   */
  peerMayLag(peer: NodeId): void {
    if (this.#isNew && this.lagOf(peer) < BREAK_MS) this.#hasHeardOfLag = true;
  }

  peerDown(peer: NodeId): void {
    this.#peerClockOffsets.delete(peer);
  }

  /** By how many ms the peer's time of the room is behind this node's, as far as it has said. */
  lagOf(peer: NodeId): number {
    return (this.#peerClockOffsets.get(peer) ?? this.#clockOffset) - this.#clockOffset;
  }

  /** Records that the node is running, and is not cut off from the other members. */
  heard(now: number): void {
    if (this.#wallOffset === undefined) return;
    const wall = this.#wallOffset + now;
    this.away = Math.max(this.away, wall - (this.#heardAt ?? wall));
    this.#heardAt = wall;
  }

  /** The node runs again after a stall. */
  resumed(now: number): void {
    this.#visitAt = now;
  }

  /** For how many ms the node has run without a break. */
  visitMs(now: number): number {
    return now - this.#visitAt;
  }

  /** Whether the node has come back after a break. */
  get hasReturned(): boolean {
    return this.away >= BREAK_MS;
  }

  /**
   * The ms between two writes of the note. A tab is closed without warning, so notes are frequent while the visit is short ([DEL-10]). The period
   * grows by doubling, because the timer fires at its next multiple: with steady growth, that would always be only a moment away.
   */
  notePause(now: number, most: number): number {
    const doublings = Math.floor(Math.log2(Math.max(1, (this.visitMs(now) * NOTE.share) / NOTE.leastMs)));
    return Math.min(most, NOTE.leastMs * 2 ** doublings);
  }

  /** The wall time, once it is known. */
  wall(now: number): number | undefined {
    return this.#wallOffset === undefined ? undefined : this.#wallOffset + now;
  }

  /** Milliseconds that the room has run at this time. */
  at(now: number): number {
    return now - this.#clockOffset;
  }

  /** An upper bound of the room's time, so that a write with this date is not forgotten too soon. It adds at most `most` ms of missed time. */
  atMost(now: number, most: number): number {
    return this.at(now) + (this.#isSetBack || this.#hasHeardOfLag ? most : Math.min(this.#missed, most));
  }

  /** Node time without the time in which the node stood still. */
  awake(now: number): number {
    return now - this.#stalled;
  }

  /** The note for the disk; undefined while the wall time is unknown. */
  note(now: number): Alive | undefined {
    if (this.#wallOffset === undefined) return undefined;
    const missed = this.#missed > 0 ? { missed: this.#missed } : {};
    const born = Math.min(this.#bornOnWall, this.#confirmedBirth);
    return {
      uptime: this.at(now),
      at: this.#heardAt ?? this.#wallOffset + now,
      ...(Number.isFinite(born) && { born }),
      ...missed,
    };
  }
}
