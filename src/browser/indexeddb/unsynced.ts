/** Reads the unsynced keys of a node's database, without its lock ([SYNC-2]). The invariant: this changes nothing in the database. */
import type { SeenKey } from '../../core/message.ts';
import { isUnsynced } from '../../core/notes/sync-note.ts';
import { soundAlive } from '../../wire/stored.ts';
import { BlockedError } from './blocked.ts';
import { Damage } from './damage.ts';
import { droppedRowsOf } from './last-commits.ts';
import { Log } from './log.ts';
import { readNotes } from './opening.ts';
import { withDatabase } from './peek.ts';
import { entryOf, hasEntry } from './rows.ts';

interface Unsynced {
  readonly states: SeenKey[];
  /** The keys with a value from another device that the keeper may lack ([SYNC-17]). */
  readonly secondHand: string[];
  /** The keys whose unsynced writes are damaged, so that only their kept bytes are left ([STO-43]). */
  readonly damaged: string[];
}

const nothing = (): Unsynced => ({ states: [], secondHand: [], damaged: [] });

/** The tab of the database may be open. There are no keys if there is no such database. Rejects if it cannot be read. */
export const unsyncedIn = async (name: string): Promise<Unsynced> => (await unlessGone(name)) ?? nothing();

/** An heir may take one of the databases over meanwhile. Its keys are then in another one, which may be new, or have been read before. */
export async function unsyncedInAll(list: () => Promise<string[]>, gone: readonly string[] = []): Promise<Unsynced[]> {
  // The browser lists a database until its deletion has ended.
  const names = (await list()).filter((name) => !gone.includes(name));
  const found = await Promise.all(names.map(unlessGone));
  if (found.every((each) => each !== undefined)) return found;
  return unsyncedInAll(list, [...gone, ...names.filter((_, at) => found[at] === undefined)]);
}

/** Undefined if the database is missing, or being deleted. */
async function unlessGone(name: string): Promise<Unsynced | undefined> {
  let isThere = true;
  const gone = (): void => {
    isThere = false;
  };
  return withDatabase(name, readUnsynced, gone).catch((error: unknown) => {
    if (isThere && !(error instanceof BlockedError)) throw error;
    return undefined;
  });
}

async function readUnsynced(database: IDBDatabase): Promise<Unsynced> {
  const found = nothing();
  if (database.objectStoreNames.length === 0) return found;
  const log = new Log(database, new Damage());
  // In this order, rows that the owner commits meanwhile are found in one of their places.
  const dropped = await droppedRowsOf(database);
  // The note is older than the rows, so it confirms no write that came after it.
  const notes = await readNotes(log, false);
  const { synced: note, secondHand: doubted = [] } = soundAlive(notes.alive) ?? {};
  await log.open(Promise.resolve());
  log.apply(dropped);
  for await (const rows of log.scan({ from: '' }))
    for (const row of rows.filter(hasEntry)) {
      const { key, kind, serial } = row;
      if (isUnsynced({ serial: Math.max(0, serial) }, note)) found.states.push({ key, seen: entryOf(row).seen });
      if (kind === 'live' && doubted.some((prefix) => key.startsWith(prefix))) found.secondHand.push(key);
    }
  return { ...found, damaged: log.damage.unsynced };
}
