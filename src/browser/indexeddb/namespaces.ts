/**
 * The namespaces of rooms with a secret, as this device knows them, in a database of its own: a record
 * for each, by the namespace's prefix ([SEC-3]). A record is on the disk before any tab is told.
 */
import { type DBSchema, type IDBPDatabase, openDB } from 'idb';
import type { SecretRecord } from '../../room/revocation/room-secrets.ts';
import { atOnce, isTaken } from './at-once.ts';
import { BlockedError, unlessBeingMade } from './blocked.ts';

export interface NamespaceRecord extends SecretRecord {
  /** The prefixes of older databases. */
  readonly former: readonly string[];
  /** The note of the secret that replaced this one. */
  readonly successor?: string;
  /** The options that name the room, for `listRooms`. A stored record can lack this field and the following. */
  readonly names?: { readonly app: string; readonly room: string };
  /** By these, a later secret finds the namespace (identity/lineage.ts). */
  readonly family?: string;
  readonly lineage?: string;
  /** Set from a revocation until a node has doubted what other devices had confirmed ([SEC-29]). */
  readonly hasLostWitnesses?: boolean;
  /** Those former prefixes whose databases may have writes of a device that was shut out ([SEC-22]). */
  readonly revoked?: readonly string[];
}

/** On the disk, namespaces are called places. */
interface Schema extends DBSchema {
  places: { key: string; value: NamespaceRecord };
}

const name = 'tabring/places';

/**
 * The n-th change of a record also adds its n-th *turn*, which only one tab can do. So a change needs no transaction that lasts from its read
 * to its write ([ID-12]). A turn is stored as the empty record of a namespace without databases.
 */
const allTurns = 'turn of ';
const turnOf = (prefix: string, number: number | string): string => `${allTurns}${prefix} ${number}`;
const turnsOf = (prefix: string): IDBKeyRange => IDBKeyRange.bound(turnOf(prefix, ''), turnOf(prefix, '~'));

/** A try fails only if that of another tab has succeeded. */
const triesMax = 100;

const beginWriting = (database: IDBPDatabase<Schema>) =>
  database.transaction('places', 'readwrite', { durability: 'strict' });

/** Changes these records in one transaction, and resolves when they are on the disk. If another tab is faster, `change` is called again. */
export function changeRecords(
  prefixes: readonly string[],
  change: (record: NamespaceRecord, prefix: string) => NamespaceRecord,
): Promise<void> {
  return withDatabase(async (database) => {
    for (let tries = 1; ; tries++) {
      const changes = await atOnce(database.transaction('places'), ({ store }) =>
        [...new Set(prefixes)].map(async (prefix) => {
          const [known = { former: [] }, turns] = await Promise.all([store.get(prefix), store.count(turnsOf(prefix))]);
          return { prefix, record: change(known, prefix), turn: turnOf(prefix, turns) };
        }),
      );
      try {
        await atOnce(beginWriting(database), ({ store }) =>
          changes.flatMap(({ prefix, record, turn }) => [store.add({ former: [] }, turn), store.put(record, prefix)]),
        );
        return;
      } catch (error) {
        if (!isTaken(error) || tries === triesMax) throw error;
      }
    }
  });
}

export const recordOf = async (prefix: string): Promise<NamespaceRecord | undefined> =>
  (await allRecords()).get(prefix);

export async function allRecords(): Promise<Map<string, NamespaceRecord>> {
  const [keys = [], records = []] =
    (await withDatabase((database) =>
      atOnce(database.transaction('places'), ({ store }) => [store.getAllKeys(), store.getAll()]),
    ).catch(noneIfBlocked)) ?? [];
  const all = records.map((record, at) => [keys[at] ?? '', record] as const);
  return new Map(all.filter(([key]) => !key.startsWith(allTurns)));
}

export async function deleteRecords(prefixes: readonly string[]): Promise<void> {
  await withDatabase((database) =>
    atOnce(beginWriting(database), ({ store }) =>
      prefixes.flatMap((prefix) => [store.delete(prefix), store.delete(turnsOf(prefix))]),
    ),
  ).catch(noneIfBlocked);
}

function noneIfBlocked(error: unknown): undefined {
  if (!(error instanceof BlockedError)) throw error;
}

async function withDatabase<T>(use: (database: IDBPDatabase<Schema>) => Promise<T>): Promise<T> {
  const opening = openDB<Schema>(name, 1, { upgrade: (opened) => void opened.createObjectStore('places') });
  const database = await unlessBeingMade(name, opening);
  return use(database).finally(() => database.close());
}
