/** Reads the unsynced keys of a node's database, without its lock ([SYNC-2]). The invariant: this changes nothing in the database. */
import type { SeenKey } from '../../core/message.ts';
import { isUnsynced } from '../../core/notes/sync-note.ts';
import { isKey, soundEntry } from '../../wire/stored.ts';
import { atOnce } from './at-once.ts';
import { BlockedError } from './blocked.ts';
import { intactAlive, openExisting } from './contents.ts';
import { KeyOrder, type RecordKey } from './record-keys.ts';

/** Entries that one request to IndexedDB reads. */
const pageLength = 500;

/**
 * The tab of the database may be open. There are no states if there is no such database. Rejects if it cannot be read.
 * `secondHand`: the keys with a value from another device that the keeper may lack ([SYNC-17]).
 */
export async function unsyncedIn(name: string): Promise<{ states: SeenKey[]; secondHand: string[] }> {
  let isThere = true;
  const missing = (): void => {
    isThere = false;
  };
  const database = await openExisting(name, missing).catch((error: unknown) => {
    if (isThere && !(error instanceof BlockedError)) throw error;
  });
  const states: SeenKey[] = [];
  const secondHand: string[] = [];
  try {
    if (!database?.objectStoreNames.contains('entries')) return { states, secondHand };
    const order = new KeyOrder();
    for (let range: IDBKeyRange | undefined; ; ) {
      // Each page comes with the note of the same moment.
      const [alive, keys, records] = await atOnce(database.transaction(['meta', 'entries']), (transaction) => [
        transaction.objectStore('meta').get('alive'),
        transaction.objectStore('entries').getAllKeys(range, pageLength),
        transaction.objectStore('entries').getAll(range, pageLength),
      ]);
      const { synced: note, secondHand: doubted = [] } = intactAlive(alive) ?? {};
      for (const [at, recordKey] of keys.entries()) {
        const key = order.keyOf(recordKey as RecordKey);
        const entry = isUnsynced(Object(records[at]), note) ? soundEntry(records[at]) : undefined;
        if (entry && isKey(key)) states.push({ key, seen: entry.seen });
        const isDoubted = isKey(key) && doubted.some((prefix) => key.startsWith(prefix));
        if (isDoubted && soundEntry(records[at])?.live.length) secondHand.push(key);
      }
      if (keys.length < pageLength) return { states, secondHand };
      range = IDBKeyRange.lowerBound(keys.at(-1), true);
    }
  } finally {
    database?.close();
  }
}
