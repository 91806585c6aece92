/**
 * The common data of all tabs of a browser profile, in a database of its own ([ID-1], [SIG-4]). The
 * invariant: it is on the disk before any tab uses it. A browser writes localStorage to disk some time later,
 * and loses it if it is killed. Its tabs would then be in another zone, and would not get their ids back.
 */
import { type DBSchema, openDB } from 'idb';

export interface Profile {
  /** Failure domain. */
  readonly zone: string;
  /** A secret that only this profile knows. */
  readonly secret: string;
}

interface Schema extends DBSchema {
  profile: { key: 'profile'; value: Profile };
}

/** The stored profile. If there is no sound one, `made` is stored. Tabs that ask at the same time get the same one. */
export async function agreeOnProfile(made: Profile, isSound: (profile: Profile) => boolean): Promise<Profile> {
  const database = await openDB<Schema>('tabring/profile', 1, {
    upgrade: (opened) => void opened.createObjectStore('profile'),
  });
  try {
    // Only a profile's first opening needs the strict transaction.
    const { store, done } = database.transaction('profile');
    const [stored] = await Promise.all([store.get('profile'), done]);
    if (stored && isSound(stored)) return stored;
    const transaction = database.transaction('profile', 'readwrite', { durability: 'strict' });
    // It rejects as well when one of its requests does, as while the site's data are cleared.
    transaction.done.catch(() => undefined);
    const known = await transaction.store.get('profile');
    const profile = known && isSound(known) ? known : made;
    if (profile === made) await transaction.store.put(made, 'profile');
    await transaction.done;
    return profile;
  } finally {
    database.close();
  }
}
