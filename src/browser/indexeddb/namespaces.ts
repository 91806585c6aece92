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
