/**
 * The single entry point through which a key's state reaches this node's replica, whether from a put, a hint, a repair or the disk. Each
 * origin needs other treatment, and this file decides it in one place: why the node keeps the key, how the disk commits it, whether its
 * dates can be trusted, whether it is a write of this device that has yet to reach another (*unsynced*), and which watchers hear of it.
 *
 * The invariant: all of that follows from the origin, not from the input that the node is working on. So a state may enter in any later step.
 * Scenarios: sim/scenarios/unsynced.test.ts, sim/scenarios/holds.test.ts.
 */

import { mustBeStrict } from '../../config.ts';
import type { OpenedEntry } from '../../storage.ts';
import type { Needs } from '../capabilities/needs.ts';
import type { Origin } from '../version/origin.ts';
import type { Seen } from '../version/seen.ts';
import type { KeyState, Version } from '../version/state.ts';
import type { Replica } from './replica.ts';

interface Parts {
  readonly env: Needs<'clocks' | 'copies' | 'events'>;
  readonly replica: Replica;
  /**
   * This node's writer checks each arriving clock for dots under its own name, so that it does not use them again. It
   * cannot wait for its next put, since the node may have handed the key over by then ([VER-20]).
   */
  readonly writer: { hears(key: string, seen: Seen): void };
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
    const { env, replica } = this.#parts;
    env.copies.loaded(key, replica.load(key, env.copies.fromDisk(key, entry)));
    // A stored entry without dates gets the present one.
    return replica.date(key, env.clocks.second);
  }

  #merge(key: string, state: KeyState<Version>, origin: Origin): number | undefined {
    const { env, replica, writer } = this.#parts;
    const before = replica.entryOf(key);
    const isOnlyNews = replica.uncommitted(key) === undefined;
    writer.hears(key, state.seen);
    const write = replica.merge(key, state, {
      // The absent owners of a hint. An owner's own copy has none.
      keptFor: env.copies.keptFor(key, origin),
      strict: 'strict' in origin ? origin.strict : mustBeStrict(env.options),
      confirm: origin.way === 'hint' || origin.way === 'sync',
      hasEarlyDates: 'from' in origin && env.clocks.isBehind(origin.from),
      serial: env.copies.arriving(key, state, origin),
    });
    if (replica.entryOf(key) !== before) env.events.emit('entered', key, origin, isOnlyNews);
    return write;
  }
}
