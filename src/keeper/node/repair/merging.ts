/**
 * Makes one file of a room and its twins or its backups, without what came under a revoked secret ([SEC-26]).
 * The invariant: it changes no key in their files, and submits a replacement. The room's own file is set aside when that is installed.
 */

import { dirname, join } from 'node:path';
import { messageOf } from '../../../node/commands/output.ts';
import { withSqlite } from '../../../node/sqlite/sqlite.ts';
import { prepareTables } from '../../../node/sqlite/sqlite-tables.ts';
import type { RoomRecord } from '../../record.ts';
import type { StoredRoom } from '../../room-disk.ts';
import { continues, doubtOf, joinRecords } from '../../same-room.ts';
import { sha256Of } from '../disk/backup-note.ts';
import { namesIn } from '../disk/durable.ts';
import type { KeeperFolder } from '../folder.ts';
import { damageOf, sizeOf } from '../sqlite/sqlite-check.ts';
import { lastUseOf, mergeFiles, type Source } from '../sqlite/sqlite-merge.ts';
import { snapshotBeforeMerge } from '../sqlite/sqlite-snapshot-copies.ts';
import { Healing, type Log } from './healing.ts';
import {
  discard,
  install,
  moveTo,
  newReplacement,
  pathAt,
  type Replacement,
  renew,
  replacementsIn,
  submit,
} from './replacements.ts';

/** Any member can cause a merge, and each earlier file may be a last copy. So a merge waits while they take this many times a room's space. */
const asideMax = 3;

/** A file that the room has got from a twin has the twin's id. */
function bytesOf({ id, files }: Replacement): number {
  const rooms = dirname(files.databasePath(id));
  return namesIn(rooms).reduce((sum, name) => sum + sizeOf(join(rooms, name)), 0);
}

function sourceAt(path: string, doubtedSince = Number.POSITIVE_INFINITY): Source[] {
  return sizeOf(path) === 0 ? [] : [{ path, until: lastUseOf(path) >= doubtedSince ? doubtedSince : undefined }];
}

/** Resolves with a line for the log; with undefined if the room's file can stay. Rejects if it must wait, or with the system's error. */
export async function mergeRooms(
  folder: KeeperFolder,
  room: StoredRoom,
  twins: readonly StoredRoom[],
  roomBytes: number,
): Promise<string | undefined> {
  const sources = [room, ...twins].flatMap(({ id, record }) => sourceAt(folder.databasePath(id), record.doubtedSince));
  const isDoubted = sources.some(({ until }) => until !== undefined);
  if (!isDoubted && twins.length === 0) return undefined;

  const earlier = (stage: 'drafts' | 'aside') =>
    replacementsIn(folder, stage).filter(({ id, cause }) => id === room.id && cause === 'merged');
  for (const old of earlier('drafts')) discard(old);
  if (earlier('aside').reduce((sum, each) => sum + bytesOf(each), 0) >= asideMax * roomBytes)
    throw new Error(
      `must set its file aside, but its earlier files take too much space: to reopen the room, move or delete ${join(folder.path, 'aside', room.id)}.*-merged`,
    );
  const draft = newReplacement(folder, 'drafts', room.id, 'merged');
  await mergeFiles(sources, draft.files.databasePath(room.id));
  renew(draft);
  submit(folder, draft);
  const what = isDoubted
    ? 'was accessible with a revoked invitation, so it leaves out the changes from that period. If data that only the keeper had is missing, run "tabring restore" again'
    : 'was kept twice, and is one room again';
  return `${what}. Its earlier file is being moved to ${pathAt(folder, 'aside', draft)}`;
}

/** The room must be closed. If the merge fails, the room stays as it is, and its backups return to "drafts", where the command sees them. */
export async function mergeBackups(folder: KeeperFolder, id: string, kept: RoomRecord, log: Log): Promise<void> {
  const waiting = replacementsIn(folder, 'incoming').filter((each) => each.id === id && each.cause === 'backup');
  if (waiting.length === 0) return;
  try {
    const backups = waiting.map(({ files }) => ({ path: files.databasePath(id), record: files.record(id) ?? kept }));
    const newest = backups.map(({ record }) => record).reduce(joinRecords, kept);
    const own = (await readyOwnFile(folder, id, kept, log))
      ? sourceAt(folder.databasePath(id), doubtOf(kept, newest))
      : [];
    const others = backups.flatMap(({ path, record }) => sourceAt(path, doubtOf(record, newest)));
    const earlier = own[0]?.until === undefined ? [] : earlierSources(folder, id, newest);
    const differ = snapshotBeforeMerge(
      own[0]?.path,
      others.map(({ path }) => path),
    );
    const draft = newReplacement(folder, 'drafts', id, 'replaced');
    await mergeFiles([...own, ...others, ...earlier], draft.files.databasePath(id));
    draft.files.save(id, { ...newest, doubtedSince: undefined, keys: renew(draft) });
    submit(folder, draft);
    for (const each of waiting) differ ? moveTo(folder, 'aside', each) : discard(each);
  } catch (error) {
    log(id, `cannot be merged with its backup: ${messageOf(error)}`);
    for (const each of waiting) moveTo(folder, 'drafts', each);
  } finally {
    for (const each of replacementsIn(folder, 'drafts')) if (each.id === id && each.cause === 'replaced') discard(each);
  }
}

/** The inputs of earlier restores. Those merges have obeyed the deletes of a phone that they did not know to be revoked. */
function earlierSources(folder: KeeperFolder, id: string, newest: RoomRecord): Source[] {
  return replacementsIn(folder, 'aside').flatMap(({ cause, files }) => {
    const [path, record] = [files.databasePath(id), files.record(id)];
    const isInput = record && (cause === 'backup' || cause === 'replaced') && continues(newest, record);
    return isInput && damageOf(path) === undefined ? sourceAt(path, doubtOf(record, newest)) : [];
  });
}

/** Checks and heals the room's file. Resolves with false if there is none that the system can read. */
async function readyOwnFile(folder: KeeperFolder, id: string, record: RoomRecord, log: Log): Promise<boolean> {
  const path = folder.databasePath(id);
  if (sizeOf(path) === 0 || !(await sha256Of(path).catch(() => undefined))) return false;
  await new Healing(folder, id, log).check(record);
  install(folder, id, record);
  withSqlite(path, {}, (sqlite) => prepareTables(sqlite, path));
  return true;
}
