/** Checks a room's files before its node opens, and heals them ([KEEP-33]). */

import { counted, messageOf } from '../../../node/commands/output.ts';
import type { RoomRecord } from '../../record.ts';
import type { KeeperFolder } from '../folder.ts';
import { damageOf, isSurelySound, sizeOf, stampOf } from '../sqlite/sqlite-check.ts';
import { salvage } from '../sqlite/sqlite-salvage.ts';
import { discard, newReplacement, pathAt, renew, replacementsIn, submit } from './replacements.ts';

export type Log = (id: string, line: string) => void;

/** A file of this size is checked on another thread ([SLEEP-7]). For a smaller one, the start of that thread would take longer. */
const largeBytes = 8_000_000;
/** One at a time: after a restart, all rooms with tabs open at once. */
let lastThread = Promise.resolve(true);

export class Healing {
  readonly #folder: KeeperFolder;
  readonly #id: string;
  readonly #log: Log;
  /** Of the database as a node has left it that met no damage. A check reads the whole file, so such a file gets none. */
  #soundStamp: string | undefined;

  constructor(folder: KeeperFolder, id: string, log: Log) {
    this.#folder = folder;
    this.#id = id;
    this.#log = log;
  }

  closed(isSound: boolean): void {
    this.#soundStamp = isSound ? stampOf(this.#folder.databasePath(this.#id)) : undefined;
  }

  /** If the database is damaged, submits a replacement, which the caller installs. Rejects if the disk refuses that. */
  async check({ keys }: RoomRecord): Promise<void> {
    const [folder, id] = [this.#folder, this.#id];
    const path = folder.databasePath(id);
    const isNew = keys === 0 && sizeOf(path) === 0;
    const damage = isNew || stampOf(path) === this.#soundStamp ? undefined : await provenDamage(path);
    if (damage === undefined) return;
    try {
      const draft = newReplacement(folder, 'drafts', id, 'damaged');
      await salvage(path, draft.files.databasePath(id));
      const saved = counted(renew(draft), 'key');
      submit(folder, draft);
      const aside = pathAt(folder, 'aside', draft);
      this.#log(
        id,
        `its file is damaged (${damage}), and is being moved to ${aside}. The keeper has saved ${saved}; devices refill the room`,
      );
    } catch (error) {
      throw new Error(
        `${path} is damaged, and cannot be repaired (${Object(error).code === 'ENOSPC' ? 'the disk is full' : messageOf(error)}): check the disk`,
      );
    } finally {
      // A killed server may have left one, too.
      for (const draft of replacementsIn(folder, 'drafts'))
        if (draft.id === id && draft.cause === 'damaged') discard(draft);
    }
  }
}

/** A file that is locked or forbidden is not damaged. The node's opening reports that. */
async function provenDamage(path: string): Promise<string | undefined> {
  if (sizeOf(path) >= largeBytes) {
    lastThread = lastThread.then(() => isSurelySound(path));
    if (await lastThread) return undefined;
  }
  try {
    return damageOf(path);
  } catch {
    return undefined;
  }
}

/** Takes the spare copy in the place of a record that cannot be read. Undefined if that is damaged too. */
export function healRecord(folder: KeeperFolder, id: string, log: Log): RoomRecord | undefined {
  const record = folder.spareRecord(id);
  if (record === undefined) return undefined;
  log(id, 'its record is damaged: the keeper uses the spare copy');
  try {
    folder.save(id, record);
  } catch (error) {
    log(id, `its record cannot be written: ${messageOf(error)}`);
  }
  return record;
}

/** By room, the folder with its last damaged file. A room counts as damaged until the operator deletes these folders. */
export function damagedFiles(folder: KeeperFolder): Map<string, string> {
  const damaged = replacementsIn(folder, 'aside').filter(({ cause }) => cause === 'damaged');
  return new Map(damaged.map(({ id, files }) => [id, files.path]));
}
