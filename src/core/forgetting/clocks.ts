/**
 * Gives the parts of a node the times that they need beside `now`, as of the running step. The main one is the *room's time*: how long the
 * ring has been running. It dates writes and decides when deletions may be forgotten, since a device's wall clock may be wrong. The others say
 * how long this node has run. forgetting/uptime.ts keeps these times; this class only reads them.
 */

import type { NodeClocks } from '../capabilities/needs.ts';
import type { Facts } from '../dynamo/capabilities/facts.ts';
import type { Placement } from '../dynamo/capabilities/placement.ts';
import type { NodeId } from '../ids.ts';
import type { MessageOf } from '../message.ts';
import type { Alive } from '../storage.ts';
import type { Uptime } from './uptime.ts';

export class Clocks implements NodeClocks {
  readonly #facts: Facts;
  readonly #placement: Pick<Placement, 'isKept'>;
  readonly #uptime: Uptime;

  constructor(facts: Facts, placement: Pick<Placement, 'isKept'>, uptime: Uptime) {
    this.#facts = facts;
    this.#placement = placement;
    this.#uptime = uptime;
  }

  /** Milliseconds that the room has run, as far as this node knows. */
  get uptime(): number {
    return this.#uptime.at(this.#facts.now);
  }

  /**
   * The room's time in seconds, by which writes, replacements and deletions are dated ([DEL-2]). It errs on the late side, so that no write is
   * forgotten early.
   */
  get second(): number {
    return Math.floor(this.#uptime.atMost(this.#facts.now, this.#facts.times.reapMemory) / 1000);
  }

  /** The room's time in whole days. On each new day, nodes forget the deletions that are older than `reapMemory`. */
  get day(): number {
    return this.dayOf(this.uptime);
  }

  dayOf(uptime: number): number {
    return Math.floor(uptime / this.#facts.options.times.day);
  }

  /** The fields of a `status` message that report this node's times. */
  toTell(): Pick<MessageOf<'status'>, 'uptime' | 'minute' | 'mayLag'> {
    const wall = this.#uptime.wall(this.#facts.now);
    return {
      uptime: Math.round(this.uptime),
      ...(wall !== undefined && { minute: Math.max(0, Math.round(wall / 60_000)) }),
      ...(this.#uptime.mayLag && { mayLag: true }),
    };
  }

  isBehind(peer: NodeId): boolean {
    return this.#uptime.lagOf(peer) > this.#facts.options.times.day;
  }

  toStore(): Alive | undefined {
    return this.#uptime.note(this.#facts.now);
  }

  get notePause(): number {
    const { now, times } = this.#facts;
    return this.mayCloseSoon ? this.#uptime.notePause(now, times.alive) : times.alive;
  }

  /** Like `now`, without the time in which this node stood still. */
  get awake(): number {
    return this.#uptime.awake(this.#facts.now);
  }

  /** For how many ms this node has run without a break. */
  get visitMs(): number {
    return this.#uptime.visitMs(this.#facts.now);
  }

  /** Whether this node has come back after a break ([MEM-32]). */
  get hasReturned(): boolean {
    return this.#uptime.hasReturned;
  }

  /**
   * Whether this run may last only seconds, so that the node should store its times often. Only a node with `join: 'now'` is expected to stay, and
   * not even that one if it has come back after a break, or is a kept node, since the keeper closes when its tabs do.
   */
  get mayCloseSoon(): boolean {
    return this.#facts.options.join !== 'now' || this.#placement.isKept(this.#facts.self) || this.hasReturned;
  }
}
