/**
 * Looks into a node's database, for a tab that looks for a node ([ID-1]). The
 * invariant: looking makes no database, upgrades none, and keeps none open.
 */

import { deleteDB, openDB, unwrap } from 'idb';
import { sleep } from '../../async/sleep.ts';
import type { Alive } from '../../core/storage.ts';
import { soundAlive } from '../../wire/stored.ts';
import { atOnce } from './at-once.ts';
import { BlockedError, unlessBeingDeleted } from './blocked.ts';
import { isIntact } from './checksums.ts';
import { forgetLastCommits } from './last-commits.ts';
import { isNotesStore, readStoredNotes } from './notes.ts';
import { databaseVersion } from './version.ts';

/**
 * `data`: keys without a history, which peers may restore if it was damaged. `closed`: the
 * browser does not open the database. It is left alone, since it may open another time.
 */
export type Contents = 'history' | 'data' | 'nothing' | 'closed';

/** A browser may fail to open a database, and open it a moment later: these are the number of tries, and the ms between them. */
const triesMax = 4;
const againMs = 250;

/** A database that cannot be read, or is of a later build, may have data, too. */
export async function contentsOf(name: string): Promise<Contents> {
  for (let tries = 1; ; tries++) {
    const contents = await readContents(name);
    if (contents === 'blocked') return 'closed';
    if (contents !== 'closed' || tries === triesMax) return contents;
    await sleep(againMs);
  }
}

/** The wall time in ms at which the node last had contact with its room; undefined if the database does not tell. */
export const lastContactOf = async (name: string): Promise<number | undefined> => (await noteOf(name))?.at;

const intactAlive = (record: unknown): Alive | undefined =>
  isIntact('alive', record) ? soundAlive(record) : undefined;

/** Undefined if the node has no note, or it cannot be read. */
export async function noteOf(name: string): Promise<Alive | undefined> {
  const database = await openExisting(name).catch(() => undefined);
  try {
    // The records of other versions may mean something else.
    if (database === undefined || database.version < 3 || database.version > databaseVersion) return undefined;
    const [alive] = await readStoredNotes(unwrap(database), ['alive']);
    return intactAlive(alive);
  } catch {
    return undefined;
  } finally {
    database?.close();
  }
}

/** Calls `onMissing`, and rejects, if there is no such database. */
export const openExisting = (name: string, onMissing?: () => void) =>
  unlessBeingDeleted(
    name,
    openDB(name, undefined, {
      upgrade(_, __, ___, transaction) {
        onMissing?.();
        transaction.done.catch(() => undefined);
        transaction.abort();
      },
    }),
  );

async function readContents(name: string): Promise<Contents | 'blocked'> {
  let isThere = true;
  let isOpen = false;
  try {
    const database = await openExisting(name, () => {
      isThere = false;
    });
    isOpen = true;
    try {
      const stores = [...database.objectStoreNames];
      if (stores.length === 0) return database.version > databaseVersion ? 'data' : 'nothing';
      const notes = stores.find((store) => isNotesStore(unwrap(database), store));
      const [history] = notes ? await readStoredNotes(unwrap(database), ['history']) : [];
      if (Array.isArray(history) && history.length > 0) return 'history';
      if (database.version > databaseVersion) return 'data';
      const counts = await atOnce(database.transaction(stores), (transaction) =>
        stores.map((store) => (store === notes ? 0 : transaction.objectStore(store).count())),
      );
      return counts.some((count) => count > 0) ? 'data' : 'nothing';
    } finally {
      database.close();
    }
  } catch (error) {
    if (error instanceof BlockedError) return 'blocked';
    if (!isThere) return 'nothing';
    return isOpen ? 'data' : 'closed';
  }
}

export function removeDatabase(name: string): Promise<void> {
  forgetLastCommits(name);
  return deleteDB(name);
}

/** Empties a database of any version, if it is there. */
export async function clearDatabase(name: string): Promise<void> {
  // A database that does not open can still be deleted.
  const database = await openExisting(name).catch(() => undefined);
  try {
    if (database === undefined || database.objectStoreNames.length === 0) return;
    const stores = [...database.objectStoreNames];
    const transaction = database.transaction(stores, 'readwrite', { durability: 'strict' });
    await atOnce(transaction, () => stores.map((store) => transaction.objectStore(store).clear()));
  } finally {
    database?.close();
  }
}
