/** Reads a node's database for a list of rooms, without its lock. The invariant: this changes nothing in the database. */
import { lastTime, type MembershipHistory } from '../../core/ring/history.ts';
import { atOnce } from './at-once.ts';
import { isIntact } from './checksums.ts';
import { openExisting } from './contents.ts';

export interface Summary {
  /** Whether this device has founded the room, has no key of it, and knows of no other device in it. */
  readonly isUnused: boolean;
  /** The small values of the key, as they are stored. */
  readonly values: readonly Uint8Array[];
}

/** Rejects if the database cannot be read. */
export async function summaryOf(name: string, key: string): Promise<Summary> {
  const database = await openExisting(name);
  try {
    const [history, someKeys, record] = await atOnce(database.transaction(['meta', 'entries']), (transaction) => [
      transaction.objectStore('meta').get('history'),
      transaction.objectStore('entries').getAllKeys(undefined, 1),
      transaction.objectStore('entries').get(key),
    ]);
    return {
      isUnused: someKeys.length === 0 && isOfOneFounder(history ?? []),
      values: isIntact(key, record) ? [...(record.values?.values() ?? [])] : [],
    };
  } finally {
    database.close();
  }
}

/** The ring of an invited device that still waits has its stamps after `lastTime`. */
function isOfOneFounder(history: MembershipHistory): boolean {
  const [first] = history;
  const zones = new Set(history.flatMap((event) => (event.kind === 'join' ? event.zone : [])));
  return first?.kind === 'found' && first.stamp[0] <= lastTime && zones.size === 1;
}
