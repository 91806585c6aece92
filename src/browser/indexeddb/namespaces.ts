/**
 * The namespaces of rooms with a secret, as this device knows them, in a database of its own: a record
 * for each, by the namespace's prefix ([SEC-3]). A record is on the disk before any tab is told.
 */
import { type DBSchema, openDB } from 'idb';

export interface NamespaceRecord {
  /** The prefixes of older databases. */
  readonly former: readonly string[];
  /** The secret that replaced this one. */
  readonly successor?: string;
  /** The options that name the room, for `listRooms`. Earlier builds leave out this field and the following. */
  readonly names?: { readonly app: string; readonly room: string };
  /** By these, a later secret finds the namespace (identity/lineage.ts). */
  readonly family?: string;
  readonly lineage?: string;
  /** The `lineage` of the room's earlier secrets. */
  readonly earlier?: readonly string[];
  /** The secret by which this device has begun to revoke this one ([SEC-21]). */
  readonly intended?: string;
  /** Those former prefixes whose databases may have writes of a device that was shut out ([SEC-22]). */
  readonly revoked?: readonly string[];
}

/** On the disk, namespaces are called places. */
interface Schema extends DBSchema {
  places: { key: string; value: NamespaceRecord };
}

/** Changes these records in one transaction, and resolves when they are on the disk. */
export async function changeRecords(
  prefixes: readonly string[],
  change: (record: NamespaceRecord, prefix: string) => NamespaceRecord,
): Promise<void> {
  const database = await openNamespaces();
  try {
    const transaction = database.transaction('places', 'readwrite', { durability: 'strict' });
    // It rejects as well when one of its requests does, as while the site's data are cleared.
    transaction.done.catch(() => undefined);
    for (const prefix of prefixes) {
      const known = (await transaction.store.get(prefix)) ?? { former: [] };
      await transaction.store.put(change(known, prefix), prefix);
    }
    await transaction.done;
  } finally {
    database.close();
  }
}

const openNamespaces = () =>
  openDB<Schema>('tabring/places', 1, { upgrade: (opened) => void opened.createObjectStore('places') });

export async function recordOf(prefix: string): Promise<NamespaceRecord | undefined> {
  const database = await openNamespaces();
  try {
    return await database.get('places', prefix);
  } finally {
    database.close();
  }
}

export async function allRecords(): Promise<Map<string, NamespaceRecord>> {
  const database = await openNamespaces();
  try {
    const { store, done } = database.transaction('places');
    const [prefixes, records] = await Promise.all([store.getAllKeys(), store.getAll(), done]);
    return new Map(records.map((record, at) => [prefixes[at] ?? '', record]));
  } finally {
    database.close();
  }
}

export async function deleteRecords(prefixes: readonly string[]): Promise<void> {
  const database = await openNamespaces();
  try {
    const { store, done } = database.transaction('places', 'readwrite', { durability: 'strict' });
    await Promise.all([...prefixes.map((prefix) => store.delete(prefix)), done]);
  } finally {
    database.close();
  }
}
