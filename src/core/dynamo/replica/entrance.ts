/**
 * The single entry point through which a key's state reaches this node's replica, whether from a put, a hint, a repair or the disk. Each
 * origin needs other treatment, and this file decides it in one place: why the node keeps the key, how the disk commits it, whether its
 * dates can be trusted, whether it is a write of this device that has yet to reach another (*unsynced*), and which watchers hear of it.
 *
 * The invariant: all of that follows from the origin, not from the input that the node is working on. So a state may enter in any later step.
 * Scenarios: sim/scenarios/unsynced.test.ts, sim/scenarios/holds.test.ts.
 */
import type { Needs } from '../../capabilities/needs.ts';
import { mustBeStrict } from '../../config.ts';
import type { Uptime } from '../../forgetting/uptime.ts';
import type { NodeId } from '../../ids.ts';
import type { Entry, OpenedEntry } from '../../storage.ts';
import type { Origin } from '../version/origin.ts';
import type { Seen } from '../version/seen.ts';
import type { KeyState, Version } from '../version/state.ts';
import type { Replica } from './replica.ts';

/** The sync state, which gives an entry a *serial* number when it gets a write of this device, to track what other devices lack ([SYNC-2]). */
export interface Serials {
  loaded(key: string, entry: Entry): void;
  /** A state is about to be merged. Returns the serial for the entry, if the key is unsynced. */
  arriving(key: string, state: KeyState, origin: Origin): number | undefined;
}

interface Parts {
  readonly env: Needs<'clocks' | 'storing'>;
  readonly uptime: Pick<Uptime, 'lagOf'>;
  readonly replica: Replica;
  readonly serials: Serials;
  /**
   * This node's writer checks each arriving clock for dots under its own name, so that it does not use them again. It
   * cannot wait for its next put, since the node may have handed the key over by then ([VER-20]).
   */
  readonly writer: { hears(key: string, seen: Seen): void };
  /** The key has a new entry. `isOnlyNews`: no earlier disk write of the key is under way. */
  changed(key: string, origin: Origin, isOnlyNews: boolean): void;
}

/** An entry of this node's own disk comes without its long values, and is not written again. */
type Arrival = [state: KeyState<Version>, origin: Origin] | [state: OpenedEntry, origin: 'disk'];

export class Entrance {
  readonly #parts: Parts;

  constructor(parts: Parts) {
    this.#parts = parts;
  }

  /**
   * Merges a state, or a part of one. The node must know what its disk has of the key: see `EntryLoader.whenKnown`.
   * Returns the number of the disk write that stores the state, or undefined if the disk has it already.
   */
  enter(key: string, ...[state, origin]: Arrival): number | undefined {
    return origin === 'disk' ? this.#load(key, state) : this.#merge(key, state, origin);
  }

  #load(key: string, entry: OpenedEntry): number | undefined {
    const { env, replica, serials } = this.#parts;
    serials.loaded(key, replica.load(key, env.storing.fromDisk(key, entry)));
    // A stored entry without dates gets the present one.
    return replica.date(key, env.clocks.second);
  }

  #merge(key: string, state: KeyState<Version>, origin: Origin): number | undefined {
    const { env, replica, serials, writer, changed } = this.#parts;
    const before = replica.entryOf(key);
    const isOnlyNews = replica.uncommitted(key) === undefined;
    writer.hears(key, state.seen);
    const write = replica.merge(key, state, {
      keptFor: env.storing.keptFor(key, origin),
      strict: 'strict' in origin ? origin.strict : mustBeStrict(env.options),
      confirm: origin.way === 'hint' || origin.way === 'sync',
      hasEarlyDates: 'from' in origin && this.#isBehind(origin.from),
      serial: serials.arriving(key, state, origin),
    });
    if (replica.entryOf(key) !== before) changed(key, origin, isOnlyNews);
    return write;
  }

  /** Whether the peer's count of the room's running time is more than a day behind this node's, so that it dates writes too early ([DEL-11]). */
  #isBehind(peer: NodeId): boolean {
    const { env, uptime } = this.#parts;
    return uptime.lagOf(peer) > env.options.times.day;
  }
}
