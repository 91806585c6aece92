/**
 * Brings the backup of one room up to date. A backup has the layout of a keeper's folder.
 * The invariant: at each moment, it has the room's previous database or the new one, and a record that is no older.
 * A previous copy with data that the room lacks is set aside first.
 */

import { copyFileSync, existsSync, readFileSync, rmSync } from 'node:fs';
import { digestOf, withSqlite } from '../../../node/sqlite/sqlite.ts';
import { hasSnapshots } from '../../../sqlite/snapshots.ts';
import { lacksSecretsOf } from '../../same-room.ts';
import { hasNews } from '../../sqlite/replicas.ts';
import { type BackupNote, noteOf, sha256Of } from '../disk/backup-note.ts';
import { flushFile, move, writeWhole } from '../disk/durable.ts';
import type { KeeperFolder } from '../folder.ts';
import { discard, moveTo, newReplacement, type Replacement } from '../repair/replacements.ts';
import { damageOf, sizeOf, stampOf } from '../sqlite/sqlite-check.ts';
import { snapshot } from '../sqlite/sqlite-copy.ts';

export interface Outcome {
  readonly isCopied: boolean;
  /** The previous backup, if it is damaged or has data that the room lacks. */
  readonly aside?: Replacement | undefined;
}

/** The caller has the backup's lock. `origin`: the stamp to note, if `folder` has only a downloaded copy. */
export async function backUpRoom(
  folder: KeeperFolder,
  backup: KeeperFolder,
  id: string,
  origin?: string,
): Promise<Outcome> {
  const [source, target] = [folder.databasePath(id), backup.databasePath(id)];
  const found = noteOf(backup, id);
  const note = found?.sha256 === (await sha256Of(target)) ? found : undefined;
  const isUnopened = folder.record(id)?.keys === 0 && sizeOf(source) === 0;
  const hasOlderRecord = isBehind(folder, backup, id);
  if (isUnopened && !existsSync(target)) writeWhole(target, '');
  if (isUnopened || (note?.stamp === stampOf(source) && !hasOlderRecord)) {
    if (!hasOlderRecord) copyRecord(folder, backup, id);
    return { isCopied: false };
  }
  const draft = newReplacement(backup, 'drafts', id, 'replaced');
  try {
    const copy = draft.files.databasePath(id);
    const stamp = await snapshot(source, copy);
    const isDamaged =
      note === undefined && sizeOf(target) > 0 && (found !== undefined || damageOf(target) !== undefined);
    const isCopied = note === undefined || contentOf(target) !== contentOf(copy);
    const mustStay = isDamaged || hasOlderRecord || (isCopied && lacksDataOf(copy, target));
    const aside =
      mustStay && existsSync(target) ? copyAside(backup, id, isDamaged ? 'damaged' : 'replaced') : undefined;
    copyRecord(folder, backup, id);
    if (isCopied) {
      flushFile(copy);
      for (const path of [backup.notePath(id), `${target}-wal`, `${target}-shm`]) rmSync(path, { force: true });
      move(copy, target);
    }
    writeWhole(
      backup.notePath(id),
      JSON.stringify({ stamp: origin ?? stamp, sha256: await sha256Of(target) } satisfies BackupNote),
    );
    return { isCopied, aside };
  } finally {
    discard(draft);
  }
}

/** As bytes, so that unknown fields stay. */
function copyRecord(folder: KeeperFolder, backup: KeeperFolder, id: string): void {
  const [source, target] = [folder.recordPath(id), backup.recordPath(id)];
  const bytes = readFileSync(source);
  if (folder.record(id) === undefined) throw new Error(`${source} is damaged`);
  if (!existsSync(target) || !bytes.equals(readFileSync(target))) writeWhole(target, bytes);
}

function isBehind(folder: KeeperFolder, backup: KeeperFolder, id: string): boolean {
  const [kept, previous] = [folder.record(id), backup.record(id)];
  return kept !== undefined && previous !== undefined && lacksSecretsOf(kept, previous);
}

function copyAside(backup: KeeperFolder, id: string, cause: Replacement['cause']): Replacement {
  const draft = newReplacement(backup, 'drafts', id, cause);
  copyFileSync(backup.databasePath(id), draft.files.databasePath(id));
  flushFile(draft.files.databasePath(id));
  if (backup.record(id) !== undefined) copyRecord(backup, draft.files, id);
  return moveTo(backup, 'aside', draft);
}

const readOnly = { readOnly: true };

/** Both are paths of copies. If they cannot be compared, the previous one counts as needed. */
export function lacksDataOf(room: string, previous: string, until?: number): boolean {
  if (sizeOf(previous) === 0) return false;
  try {
    return withSqlite(previous, readOnly, (copy) =>
      withSqlite(room, readOnly, (own) => hasNews(copy, own, Date.now(), until)),
    );
  } catch {
    return true;
  }
}

/** A digest that a visit without a write does not change. A file that cannot be read equals no other. */
function contentOf(path: string): string {
  // An entry names its values, which never change.
  const sql =
    "select * from meta where name = 'storeId' or name like 'reaped %' union all select hex(key), entry from entries";
  try {
    return withSqlite(path, readOnly, (sqlite) =>
      digestOf(sqlite, hasSnapshots(sqlite) ? `${sql} union all select id, term from days` : sql),
    );
  } catch {
    return path;
  }
}
