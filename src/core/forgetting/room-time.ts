/**
 * Keeps this node's count of the *room's time* (uptime.ts) in step with that of its peers and with the calendar. When the time jumps, it corrects
 * the dates of the entries, and tells the peers ([DEL-3]).
 * Scenarios: sim/scenarios/room-time.test.ts.
 */

import type { Needs } from '../capabilities/needs.ts';
import type { Opening } from '../dynamo/capabilities/events.ts';
import type { Membership } from '../dynamo/membership/membership.ts';
import type { NodeNote } from '../dynamo/replica/node-note.ts';
import type { Replica } from '../dynamo/replica/replica.ts';
import type { NodeId } from '../ids.ts';
import type { MessageOf } from '../message.ts';
import type { Handlers } from '../step/handlers.ts';
import type { Forgetting } from './forgetting.ts';
import type { ReapedAntiEntropy } from './reaped-anti-entropy.ts';
import type { Uptime } from './uptime.ts';

interface Parts {
  readonly env: Needs<'clocks' | 'reach' | 'group'>;
  readonly uptime: Uptime;
  readonly replica: Replica;
  readonly membership: Membership;
  readonly note: NodeNote;
  readonly forgetting: Forgetting;
  readonly reapedAntiEntropy: ReapedAntiEntropy;
  readonly devices: { zoneOf(peer: NodeId): string | undefined };
}

export class RoomTime {
  readonly #parts: Parts;
  /**
   * The highest room's time (how long the room has run) that peers have reported before this node joins, minus the node's own clock, in ms ([DEL-3]).
   * Undefined after the join.
   */
  #ahead: number | undefined = Number.NEGATIVE_INFINITY;

  constructor(parts: Parts) {
    this.#parts = parts;
  }

  register(on: Handlers): void {
    on.inputs.handle('wake', ({ wall }) => this.#wallIs(wall));
    on.messages.intercept('status', (status, from) => {
      if (!this.#parts.env.group.isQuiet(from)) this.#timeSaid(from, status);
    });
    on.messages.intercept(['compare', 'compared'], ({ uptime }) => {
      if (uptime !== undefined) this.#roomHasRun(uptime);
    });
  }

  /** If the storage is reopened, the node keeps the room's time from its memory, which is newer than the disk's. */
  loading({ isFirst, alive }: Opening): void {
    if (isFirst) this.#parts.uptime.opened(this.#parts.env.now, alive);
  }

  allLoaded(): void {
    this.#followCalendar();
  }

  /** The time in which the node ran no code is not added to the room's time. */
  stalled(ms: number): void {
    const { env, uptime, replica } = this.#parts;
    uptime.stalled(ms);
    uptime.resumed(env.now);
    if (ms > env.times.day) replica.stalled();
  }

  joining(_request: number, time: number): void {
    this.#wallIs(time);
    const ahead = this.#ahead;
    this.#ahead = undefined;
    if (ahead !== undefined) this.#roomHasRun(ahead + this.#parts.env.now);
  }

  /** A new node notes the room's time as soon as it can: its tab may be closed before it has joined. */
  #wallIs(wall: number | undefined): void {
    if (wall !== undefined && this.#parts.uptime.wallIs(this.#parts.env.now, wall)) this.#parts.note.write();
  }

  /** A peer says how long the room has run ([DEL-3]). */
  #roomHasRun(ms: number): void {
    const { env, uptime, replica, forgetting, membership } = this.#parts;
    if (this.#ahead !== undefined) this.#ahead = Math.max(this.#ahead, ms - env.now);
    if (!replica.hasRoots) return;
    // A difference below `times.alive` is ignored, unless the peer is in a later day: all nodes must forget by the same day ([DEL-2]).
    const before = env.clocks.uptime;
    const jump = uptime.learnt(ms, env.now, env.clocks.dayOf(ms) > env.clocks.day ? 0 : env.times.alive);
    if (jump === undefined) return;
    const isLong = env.clocks.uptime - before > env.times.day;
    forgetting.jumped(isLong ? before / 1000 : Number.POSITIVE_INFINITY, jump / 1000);
    // Entries are re-dated before the new time is stored. In the other order, a node that stopped in between would find them too old, and forget
    // them.
    forgetting.catchUp();
    this.#parts.reapedAntiEntropy.share();
    this.#parts.note.write();
    // After a jump of more than a day, all peers hear the new time at once. Those that are behind adopt it, and those that were ahead stop
    // distrusting this node's dates.
    if (isLong) for (const peer of env.reach.linked()) membership.greet(peer);
  }

  /**
   * A peer has told the room's time and its wall time. Only another device can confirm this node's wall clock, since the tabs of one device share it
   * ([DEL-12]).
   */
  #timeSaid(peer: NodeId, status: MessageOf<'status'>): void {
    const { env, uptime, devices } = this.#parts;
    const { minute, zone = devices.zoneOf(peer) } = status;
    uptime.said(peer, status.uptime, env.now);
    if (minute !== undefined && zone !== undefined && zone !== env.zone) uptime.compareClocks(env.now, minute * 60_000);
    this.#followCalendar();
    this.#roomHasRun(status.uptime);
    if (status.mayLag) uptime.peerMayLag(peer);
  }

  #followCalendar(): void {
    const { env, uptime, replica } = this.#parts;
    const ms = replica.hasRoots ? uptime.byCalendar(env.now) : undefined;
    if (ms !== undefined) this.#roomHasRun(ms);
  }
}
