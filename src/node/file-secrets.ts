/** What a node's file knows of its room's secrets ([SEC-25]), in notes beside the present secret. */
import { parseJson } from '../schema/parse.ts';
import * as v from '../schema/valibot.ts';
import { isRevokedIn, lineageKeyOf, type Named } from '../secret/lineage.ts';
import type { SecretDisk, SecretRecord } from '../secret/room-secrets.ts';
import { storageErrorOf } from '../store/shutdown.ts';
import type { SqliteStorage } from './sqlite-storage.ts';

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

const recordName = (named: Named): string => `secrets ${lineageKeyOf(named)}`;

const recordIn = (storage: SqliteStorage, named: Named): SecretRecord =>
  parseJson(recordSchema, storage.note(recordName(named)) ?? '') ?? {};

/** `moved` stores a new secret as the present one. */
export function secretsIn(
  storage: SqliteStorage,
  named: Named,
  moved: (secret: string) => void,
): { record: SecretRecord; disk: SecretDisk } {
  const tryToNote = (name: string, value: string): void => {
    try {
      if (storage.isOpen) storage.setNote(name, value);
    } catch {
      // The node has an alarm for its disk.
    }
  };
  const disk: SecretDisk = {
    async change(secret, change) {
      try {
        if (!storage.isOpen) throw new Error('the store is closed');
        const record = change(recordIn(storage, { ...named, secret }));
        storage.setNote(recordName({ ...named, secret }), JSON.stringify(record));
        return record;
      } catch (error) {
        throw storageErrorOf(error);
      }
    },
    async moved(secret, record) {
      // The next opening finds the intended secret.
      if (!storage.isOpen && record.isOwn) return;
      tryToNote(recordName({ ...named, secret }), JSON.stringify(record));
      moved(secret);
    },
    contactNotes(secret) {
      const key = lineageKeyOf({ ...named, secret });
      let isRetired = secret === named.secret && storage.note('retired') === key;
      let notedAt = 0;
      return {
        isRetired: () => isRetired,
        retire() {
          isRetired = true;
          tryToNote('retired', key);
        },
        met(isNewLink) {
          if (!isNewLink && Date.now() - notedAt < contactMs) return;
          notedAt = Date.now();
          tryToNote('met', `${key} ${notedAt}`);
        },
      };
    },
  };
  return { record: recordIn(storage, named), disk };
}

/** Whether the `earlier` file has met another device under a secret that was revoked by then ([SEC-22]). */
export function hasMetRevoked(earlier: SqliteStorage, present: SqliteStorage, named: Named): boolean {
  const [key = '', at] = earlier.note('met')?.split(' ') ?? [];
  const lineage = recordIn(present, named);
  return isRevokedIn(lineage, key) && Number(at) >= (lineage.revokedAt?.[key] ?? Number.POSITIVE_INFINITY);
}
