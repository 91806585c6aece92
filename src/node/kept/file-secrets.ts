/** A room's secrets in a node's file ([SEC-25]), in notes beside the present secret. */

import { isRevokedIn, keysIn, lineageKeyOf, type Named } from '../../room/revocation/lineage.ts';
import type { SecretDisk, SecretRecord } from '../../room/revocation/room-secrets.ts';
import { serverClock } from '../../room/revocation/server-clock.ts';
import { storageErrorOf } from '../../store/shutdown.ts';
import { parseJson } from '../../wire/validation/parse.ts';
import * as v from '../../wire/validation/valibot.ts';
import type { SqliteStorage } from '../sqlite/sqlite-storage.ts';
import type { SealedNotes } from './sealed-notes.ts';

const recordSchema = v.object({
  earlier: v.exactOptional(v.array(v.string())),
  revokedAt: v.exactOptional(v.record(v.string(), v.number())),
  wasKept: v.exactOptional(v.boolean()),
  isOwn: v.exactOptional(v.boolean()),
  intended: v.exactOptional(v.string()),
  intendedAt: v.exactOptional(v.number()),
});

/** In ms. Each note waits for the disk, so an open link renews that of the last contact only at this interval. */
const contactMs = 10_000;

const recordName = (key: string): string => `secrets ${key}`;

/** `key`: the lineage key of a secret; by default, of the file's present one. */
const recordIn = (storage: SqliteStorage, key = storage.note('lineage') ?? ''): SecretRecord =>
  parseJson(recordSchema, storage.note(recordName(key)) ?? '') ?? {};

/** `moved` stores a new secret as the present one. */
export function secretsIn(
  storage: SqliteStorage,
  sealed: SealedNotes,
  named: Named,
  moved: (secret: string) => void,
): { record: SecretRecord; disk: SecretDisk } {
  const attempt = (write: () => void): void => {
    try {
      if (storage.isOpen) write();
    } catch {
      // The node has an alarm for its disk.
    }
  };
  const tryToNote = (name: string, value: string): void => attempt(() => storage.setNote(name, value));
  const load = (key: string): SecretRecord => {
    const { intended, ...rest } = recordIn(storage, key);
    return { ...rest, ...(intended && { intended: sealed.whole(intended) }), dataKeys: sealed.dataKeys };
  };
  const save = (key: string, { dataKeys = [], intended, ...rest }: SecretRecord): void => {
    sealed.addKeys(dataKeys);
    storage.setNote(recordName(key), JSON.stringify({ ...rest, intended: intended && sealed.hide(intended) }));
  };
  attempt(() => sealed.shutOutEarlier());
  const keyOf = (secret: string): string => lineageKeyOf({ ...named, secret });
  const opened = keyOf(named.secret);
  if (storage.note('lineage') !== opened) tryToNote('lineage', opened);
  const retired = storage.note('retired');
  const disk: SecretDisk = {
    async change(secret, change) {
      try {
        if (!storage.isOpen) throw new Error('the store is closed');
        const record = change(load(keyOf(secret)));
        save(keyOf(secret), record);
        return record;
      } catch (error) {
        throw storageErrorOf(error);
      }
    },
    async moved(secret, record) {
      // The next opening finds the intended secret.
      if (!storage.isOpen && record.isOwn) return;
      attempt(() => save(keyOf(secret), record));
      tryToNote('lineage', keyOf(secret));
      moved(secret);
    },
    contactNotes(secret) {
      const key = keyOf(secret);
      let isRetired = retired === key;
      let notedAt = 0;
      return {
        isRetired: () => isRetired,
        retire() {
          isRetired = true;
          tryToNote('retired', key);
        },
        met(isNewLink) {
          if (!isNewLink && serverClock.now() - notedAt < contactMs) return;
          notedAt = serverClock.now();
          tryToNote('met', String(notedAt));
        },
      };
    },
  };
  return { record: load(opened), disk };
}

/** Whether the room of the file has had the secret with this lineage key. */
export const continues = (storage: SqliteStorage, key = ''): boolean =>
  storage.isOpen && keysIn(recordIn(storage)).includes(key);

/** Whether a device that was shut out may have changed the `earlier` file ([SEC-22]), or may have made the present link ([SEC-27]). */
export function isDoubtful(earlier: SqliteStorage, present: SqliteStorage): boolean {
  const key = earlier.note('lineage');
  // A file without this note is from before revocations, and its key cannot be derived any more.
  if (key === undefined) return false;
  const lineage = recordIn(present);
  const hasRevoked = (record: SecretRecord): boolean => keysIn(record).some((each) => isRevokedIn(record, each));
  if (!continues(present, key)) return hasRevoked(lineage) || hasRevoked(recordIn(earlier));
  return isRevokedIn(lineage, key) && Number(earlier.note('met')) >= (lineage.revokedAt?.[key] ?? 0);
}
