/**
 * The common data of all tabs of a browser profile, in a database of its own ([ID-1], [SIG-4]). The
 * invariant: it is on the disk before any tab uses it. A browser writes localStorage to disk some time later,
 * and loses it if it is killed. Its tabs would then be in another zone, and would not get their ids back.
 */
import { type DBSchema, type IDBPDatabase, openDB } from 'idb';
import { atOnce, isTaken } from './at-once.ts';
import { unlessBeingMade } from './blocked.ts';

export interface Profile {
  /** Failure domain. */
  readonly zone: string;
  /** A secret that only this profile knows. */
  readonly secret: string;
}

interface Schema extends DBSchema {
  profile: { key: 'profile'; value: Profile };
}

const name = 'tabring/profile';

const open = () =>
  unlessBeingMade(name, openDB<Schema>(name, 1, { upgrade: (opened) => void opened.createObjectStore('profile') }));

const readFrom = async (database: IDBPDatabase<Schema>) =>
  (await atOnce(database.transaction('profile'), ({ store }) => [store.get('profile')]))[0];

/**
 * The stored profile. If there is no sound one, `made` is stored, or the one that `notedOr` gives: other tabs may have agreed on that
 * while this one was frozen. Tabs that ask at the same time get the same one.
 */
export async function agreeOnProfile(
  made: Profile,
  isSound: (profile: Profile) => boolean,
  notedOr = (profile: Profile) => profile,
): Promise<Profile> {
  const database = await open();
  try {
    // Only a profile's first opening needs the strict transaction.
    const stored = await readFrom(database);
    if (stored && isSound(stored)) return stored;
    const profile = notedOr(made);
    await atOnce(database.transaction('profile', 'readwrite', { durability: 'strict' }), ({ store }) => [
      stored === undefined ? store.add(profile, 'profile') : store.put(profile, 'profile'),
    ]).catch((error: unknown) => {
      if (!isTaken(error)) throw error;
    });
    return (await readFrom(database)) ?? profile;
  } finally {
    database.close();
  }
}

/** For a profile that has turned out to be a copy ([ID-21]). */
export async function replaceZone(zone: string): Promise<void> {
  const database = await open();
  try {
    const stored = await readFrom(database);
    if (stored === undefined) return;
    await atOnce(database.transaction('profile', 'readwrite', { durability: 'strict' }), ({ store }) => [
      store.put({ ...stored, zone }, 'profile'),
    ]);
  } finally {
    database.close();
  }
}
