/** Reads the database of another node, without its lock ([ID-11]). The invariant: this changes nothing, and holds up no other tab. */
import { unwrap } from 'idb';
import type { Found, Read } from '../../core/storage.ts';
import type { NodeData } from '../../runtime/host.ts';
import { openExisting } from './contents.ts';
import { Damage } from './damage.ts';
import { Entries, readKey } from './keys.ts';
import { Log } from './log.ts';
import { readAll } from './opening.ts';
import { databaseVersion } from './version.ts';

/** Rejects if the database is missing or cannot be read, and if its tab deletes or upgrades it meanwhile. */
export function peek(name: string, use: (data: NodeData) => Promise<void>, damage = new Damage()): Promise<void> {
  return withDatabase(name, async (database) => {
    const log = new Log(database, damage);
    await use({ stored: await readAll(log, new Entries(log), false), read: (read) => readKey(log, read, false) });
  });
}

/** Reads one key, and rejects as `peek` does. */
export const peekKey = (name: string, read: Read): Promise<Found> =>
  withDatabase(name, async (database) =>
    readKey(await new Log(database, new Damage()).open(Promise.resolve(), read.key), read, false),
  );

/** Rejects as `peek` does. Calls `onGone` first if there is no such database, or a tab begins to delete it. */
export async function withDatabase<T>(
  name: string,
  use: (database: IDBDatabase) => Promise<T>,
  onGone?: () => void,
): Promise<T> {
  const database = unwrap(await openExisting(name, onGone));
  database.addEventListener('versionchange', ({ newVersion }) => {
    if (newVersion === null) onGone?.();
    database.close();
  });
  try {
    if (database.version > databaseVersion) throw new Error('a newer version of this page has written the database');
    return await use(database);
  } finally {
    database.close();
  }
}
