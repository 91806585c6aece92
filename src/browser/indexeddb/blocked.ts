/** Two states in which a frozen tab keeps a database from opening, for as long as it is frozen ([ID-12]). No other tab waits for that. */
import { deleteDB } from 'idb';
import { withTimeout } from '../../async/timeout.ts';

/** In ms. */
const wait = { creation: 2000, deletion: 300 };

/** The database has no data that a tab needs: it is yet to be made, or its deletion has begun. */
export class BlockedError extends Error {}

interface Connection {
  close(): void;
}

function giveUp(opening: Promise<Connection>): never {
  opening.then((database) => database.close()).catch(() => undefined);
  throw new BlockedError('another tab is blocking this database: close the other tabs of this page');
}

/** A tab may be frozen while it makes a shared database. The browser does not list that one, unlike one that is only slow. */
export async function unlessBeingMade<D extends Connection>(name: string, opening: Promise<D>): Promise<D> {
  const opened = await withTimeout<D | undefined>(wait.creation, opening, () => undefined);
  if (opened !== undefined) return opened;
  const isListed = async (): Promise<boolean> => (await indexedDB.databases()).some((each) => each.name === name);
  return (await Promise.race([opening, isListed().catch(() => true)])) ? opening : giveUp(opening);
}

/** Calls `use` with the name of the database's mark, which names the node and no room. */
function withMark<T>(name: string, use: (mark: string) => T): T | undefined {
  try {
    return use(`tabring/deleting/${name.split('/').at(-1)}`);
  } catch {
    // The page has no localStorage.
    return undefined;
  }
}

const unmark = (name: string) => withMark(name, (mark) => localStorage.removeItem(mark));

/** A deletion waits for a frozen tab that was reading the database. Later openings wait behind it, and only the mark tells them why. */
export function deleteMarked(name: string): Promise<void> {
  withMark(name, (mark) => localStorage.setItem(mark, 'deleting'));
  return deleteDB(name).finally(() => unmark(name));
}

export function unlessBeingDeleted<D extends Connection>(name: string, opening: Promise<D>): Promise<D> {
  if (!withMark(name, (mark) => localStorage.getItem(mark))) return opening;
  // The deletion may have ended with its tab.
  return withTimeout(
    wait.deletion,
    opening.finally(() => unmark(name)),
    () => giveUp(opening),
  );
}
