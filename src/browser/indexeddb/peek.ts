/** Reads the database of another node, without its lock ([ID-11]). The invariant: this changes nothing, and holds up no other tab. */
import type { Found, Read } from '../../core/storage.ts';
import type { NodeData } from '../../runtime/host.ts';
import { openExisting } from './contents.ts';
import { Damage } from './damage.ts';
import { peekAll } from './opening.ts';
import { beginReading, readKey } from './records.ts';
import type { Database } from './schema.ts';
import { SharedReads } from './shared-reads.ts';
import { databaseVersion } from './version.ts';

/** Rejects if the database is missing or cannot be read, and if its tab deletes or upgrades it meanwhile. */
export function peek(name: string, use: (data: NodeData) => Promise<void>, damage = new Damage()): Promise<void> {
  const reads = new SharedReads();
  return withDatabase(name, async (database) =>
    use({ stored: await peekAll(database, damage), read: (read) => reads.read(database, read, damage) }),
  );
}

/** Reads one key, and rejects as `peek` does. */
export const peekKey = (name: string, read: Read): Promise<Found> =>
  withDatabase(name, (database) => readKey(beginReading(database), read, new Damage()));

/** Rejects as `peek` does. */
export async function withDatabase<T>(name: string, use: (database: Database) => Promise<T>): Promise<T> {
  const database = (await openExisting(name)) as unknown as Database;
  database.addEventListener('versionchange', () => database.close());
  try {
    if (database.version > databaseVersion) throw new Error('a newer version of this page has written the database');
    return await use(database);
  } finally {
    database.close();
  }
}
