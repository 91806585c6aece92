/** Reads a node's database for a list of rooms, without its lock. The invariant: this changes nothing in the database. */
import { lastTime, type MembershipHistory } from '../../core/dynamo/ring/history.ts';
import { Damage } from './damage.ts';
import { Log } from './log.ts';
import { readNotes } from './opening.ts';
import { withDatabase } from './peek.ts';
import { decode, hasEntry } from './rows.ts';

export interface Summary {
  /** Whether this device has founded the room, has no key of it, and knows of no other device in it. */
  readonly isUnused: boolean;
  /** The small values of the key, as they are stored. */
  readonly values: readonly Uint8Array[];
}

/** Rejects if the database cannot be read. */
export const summaryOf = (name: string, key: string): Promise<Summary> =>
  withDatabase(name, async (database) => {
    const log = new Log(database, new Damage());
    const notes = readNotes(log, false);
    const [{ history }] = await Promise.all([notes, log.open(notes, key)]);
    const row = await log.find(key);
    return {
      isUnused: log.isEmpty && log.damage.unsynced.length === 0 && isOfOneFounder(history),
      values: row && hasEntry(row) ? [...decode(row).values.values()].filter((value) => ArrayBuffer.isView(value)) : [],
    };
  });

/** The ring of an invited device that still waits has its stamps after `lastTime`. */
function isOfOneFounder(history: MembershipHistory): boolean {
  const [first] = history;
  const zones = new Set(history.flatMap((event) => (event.kind === 'join' ? event.zone : [])));
  return first?.kind === 'found' && first.stamp[0] <= lastTime && zones.size === 1;
}
