/**
 * The object stores of a node's database. docs/design/device.md has the reasons.
 *
 *   notes     name                         → store id, epoch, history, alive, shards of the reaped set
 *   entries   number                       → a record of the log: the rows of one commit (records.ts)
 *             [number, first key, last key] → a page: sorted rows, which compaction has taken from the log
 *   spares    the same keys                → what it takes to salvage that record
 *   values    [key, dotName]               → the bytes of a long value
 *   damaged   [name, checksum, unsynced]   → the bytes of a damaged record (damage.ts)
 */

const stores = ['notes', 'entries', 'spares', 'values', 'damaged'];

export function createStores(database: IDBDatabase): void {
  for (const store of stores) if (!database.objectStoreNames.contains(store)) database.createObjectStore(store);
}

/** Another tab's database may not be migrated yet. */
export const hasLog = (database: IDBDatabase): boolean => database.objectStoreNames.contains('spares');

export type PageKey = [number: number, first: string, last: string];

export const isPageKey = (key: IDBValidKey): key is PageKey =>
  Array.isArray(key) && typeof key[1] === 'string' && typeof key[2] === 'string' && key[1] <= key[2];

/** Tells the keys of `entries` apart. */
export const nameOf = (key: IDBValidKey): string => JSON.stringify(key);
