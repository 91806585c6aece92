/**
 * While a store has edits that may be on no disk, its page asks before it closes, and no tab erases the room unasked ([SYNC-16]). Other tabs
 * see that by a shared Web Lock, which blocks no tab, and also speaks for a frozen one.
 */
import { shortNameOf } from './identity/web-locks.ts';

const lockOf = (database: string): string => `edits of ${shortNameOf(database)}`;

/** The locks of this page, which has no Web Locks if it came by plain http. */
const heldHere = new Set<string>();

/** `database`: undefined if the store has another storage. */
export function editGuardOf(database?: string): (hasEdits: boolean) => void {
  const lock = database === undefined ? undefined : lockOf(database);
  let ends: (() => void)[] = [];
  return (hasEdits) => {
    if (!hasEdits) for (const end of ends.splice(0)) end();
    else if (ends.length === 0) ends = lock === undefined ? [askAtUnload()] : [askAtUnload(), hold(lock)];
  };
}

/** The listener does not stay: Firefox keeps no page that has one in its back/forward cache. */
function askAtUnload(): () => void {
  const ask = (event: Event): void => event.preventDefault();
  globalThis.addEventListener?.('beforeunload', ask);
  return () => globalThis.removeEventListener?.('beforeunload', ask);
}

function hold(lock: string): () => void {
  let release = (): void => undefined;
  const released = new Promise<void>((resolve) => {
    release = resolve;
  });
  heldHere.add(lock);
  globalThis.navigator?.locks?.request(lock, { mode: 'shared' }, () => released).catch(() => undefined);
  return () => {
    heldHere.delete(lock);
    release();
  };
}

/** The number of these databases whose tabs have such edits. */
export async function countEditing(databases: readonly string[]): Promise<number> {
  const { held = [] } = (await globalThis.navigator?.locks?.query()) ?? {};
  return databases.map(lockOf).filter((lock) => heldHere.has(lock) || held.some(({ name }) => name === lock)).length;
}
