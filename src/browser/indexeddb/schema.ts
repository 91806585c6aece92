/**
 * The object stores of a node's database. docs/design/device.md has the reasons.
 *
 *   notes     name                         → store id, epoch, history, alive, shards of the reaped set, the sidecars with copies, the last commits
 *   entries   number                       → a record of the log: the rows of one commit (records.ts)
 *             [number, first key, last key] → a segment: sorted rows, which compaction has taken from the log
 *   spares    the same keys                → its sidecar: what it takes to salvage that record
 *   values    [key, dotName]               → the bytes of a long value
 *   damaged   [name, checksum, unsynced]   → the bytes of a damaged record (damage.ts)
 *             text                         → the mark of a loss that the user has dismissed
 */

const stores = ['notes', 'entries', 'spares', 'values', 'damaged'];

export function createStores(database: IDBDatabase): void {
  for (const store of stores) if (!database.objectStoreNames.contains(store)) database.createObjectStore(store);
}

export type SegmentKey = [number: number, first: string, last: string];

export const isSegmentKey = (key: IDBValidKey): key is SegmentKey =>
  Array.isArray(key) && typeof key[1] === 'string' && typeof key[2] === 'string' && key[1] <= key[2];

/** NaN if damage has changed the key. */
export const numberOf = (key: IDBValidKey): number => Number(isSegmentKey(key) ? key[0] : key);

/** Tells the keys of `entries` apart. */
export const nameOf = (key: IDBValidKey): string => JSON.stringify(key);
