/**
 * While a store has writes that may be on no disk, its page asks before it closes, and no tab erases the room unasked. Other tabs
 * see that by a shared Web Lock, which blocks no tab, and also speaks for a frozen one.
 */
import { nextTask } from '../async/next-task.ts';
import { shortNameOf } from './identity/web-locks.ts';

const lockOf = (database: string): string => `edits of ${shortNameOf(database)}`;

/** The locks of this page, which has no Web Locks if it came by plain http. */
const heldHere = new Set<string>();

/** `database`: undefined if the store has another storage. */
export function editGuardOf(database?: string): (hasEdits: boolean) => void {
  const lock = database === undefined ? undefined : lockOf(database);
  let isEditing = false;
  let release: (() => void) | undefined;
  const ask = (event: Event): void => event.preventDefault();
  const releaseIfIdle = (): void => {
    if (isEditing) return;
    release?.();
    release = undefined;
  };
  return (hasEdits) => {
    if (hasEdits === isEditing) return;
    isEditing = hasEdits;
    // The listener does not stay: Firefox keeps no page that has one in its back/forward cache.
    if (hasEdits) globalThis.addEventListener?.('beforeunload', ask);
    else globalThis.removeEventListener?.('beforeunload', ask);
    if (lock === undefined) return;
    if (hasEdits) {
      heldHere.add(lock);
      release ??= hold(lock);
    } else {
      heldHere.delete(lock);
      // Code that awaits one write after the other keeps the lock, instead of asking the browser for it each time.
      void nextTask().then(releaseIfIdle);
    }
  };
}

/** Returns the function that releases the lock. */
function hold(lock: string): () => void {
  let release = (): void => undefined;
  const released = new Promise<void>((resolve) => {
    release = resolve;
  });
  globalThis.navigator?.locks?.request(lock, { mode: 'shared' }, () => released).catch(() => undefined);
  return release;
}

/** The number of these databases whose tabs have such edits. */
export async function countEditing(databases: readonly string[]): Promise<number> {
  const { held = [] } = (await globalThis.navigator?.locks?.query()) ?? {};
  return databases.map(lockOf).filter((lock) => heldHere.has(lock) || held.some(({ name }) => name === lock)).length;
}
