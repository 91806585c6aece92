/** Reads the database of another node, without its lock ([ID-11]). The invariant: this changes nothing, and holds up no other tab. */
import type { NodeData } from '../../runtime/host.ts';
import { openExisting } from './contents.ts';
import { peekAll } from './opening.ts';
import type { Database } from './records.ts';
import { SharedReads } from './shared-reads.ts';
import { databaseVersion } from './version.ts';

/** Rejects if the database is missing or cannot be read, and if its tab deletes or upgrades it meanwhile. */
export async function peek(name: string, use: (data: NodeData) => Promise<void>): Promise<void> {
  const database = (await openExisting(name)) as unknown as Database;
  database.addEventListener('versionchange', () => database.close());
  try {
    if (database.version > databaseVersion) throw new Error('a newer version of this page has written the database');
    const reads = new SharedReads();
    await use({ stored: await peekAll(database), read: (read) => reads.read(database, read) });
  } finally {
    database.close();
  }
}
