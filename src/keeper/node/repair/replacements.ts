/**
 * Puts another database in the place of a room's: a merged one, or what a damaged one still had ([KEEP-33]).
 *
 *   drafts/ID.TIME-CAUSE     is being written, and counts for nothing
 *   incoming/ID.TIME-CAUSE   is whole. The holder of the folder's lock installs it before the room opens again.
 *                            With the cause "backup", it waits to be merged with the room instead (merging.ts)
 *   aside/ID.TIME-CAUSE      has the files that it has replaced, or a backup that was merged
 *
 * Each of these has the layout of a keeper's folder, so "tabring restore" reads what was set aside.
 * The invariant: an installation only moves databases, and the next one completes it if it was cut short.
 */

import { chmodSync, existsSync, readFileSync, rmSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { withSqlite } from '../../../node/sqlite/sqlite.ts';
import type { RoomRecord } from '../../record.ts';
import { continues } from '../../same-room.ts';
import { forgetRunsSql } from '../../sqlite/merge.ts';
import { flushFile, flushFolder, makeFolder, move, namesIn, writeWhole } from '../disk/durable.ts';
import { KeeperFolder } from '../folder.ts';
import { sizeOf } from '../sqlite/sqlite-check.ts';
import { measureSnapshots } from '../sqlite/sqlite-snapshot-copies.ts';

type Stage = 'drafts' | 'incoming' | 'aside';
const causes = ['backup', 'damaged', 'merged', 'replaced'] as const;
type Cause = (typeof causes)[number];

export interface Replacement {
  readonly id: string;
  readonly cause: Cause;
  readonly files: KeeperFolder;
}

/** The oldest of each room first. */
export function replacementsIn(folder: KeeperFolder, stage: Stage): Replacement[] {
  return namesIn(join(folder.path, stage)).flatMap((name) => {
    const [, id, word] = /^([\da-f]{16})\..+-(\w+)$/.exec(name) ?? [];
    const cause = causes.find((each) => each === word);
    if (id === undefined || cause === undefined) return [];
    return [{ id, cause, files: new KeeperFolder(join(folder.path, stage, name)) }];
  });
}

/** The disk that the files in "aside" take, as far as they can be read. */
export function asideBytes(folder: KeeperFolder): number {
  let bytes = 0;
  try {
    for (const { files } of replacementsIn(folder, 'aside'))
      for (const name of namesIn(join(files.path, 'rooms'))) bytes += sizeOf(join(files.path, 'rooms', name));
  } catch {
    // The operator may be deleting them.
  }
  return bytes;
}

export function newReplacement(folder: KeeperFolder, stage: Stage, id: string, cause: Cause): Replacement {
  const time = new Date().toISOString().replaceAll(':', '');
  const files = new KeeperFolder(join(folder.path, stage, `${id}.${time}-${cause}`));
  makeFolder(dirname(files.databasePath(id)));
  return { id, cause, files };
}

export const pathAt = (folder: KeeperFolder, stage: Stage, { files }: Replacement): string =>
  join(folder.path, stage, basename(files.path));

export const discard = ({ files }: Replacement): void => rmSync(files.path, { recursive: true, force: true });

/** Readies a draft's database, and returns the number of its keys. */
export function renew({ id, files }: Replacement): number {
  const path = files.databasePath(id);
  const keys = withSqlite(path, {}, (sqlite) => {
    measureSnapshots(sqlite);
    sqlite.exec(`${forgetRunsSql}; pragma journal_mode = wal;`);
    return Number(Object(sqlite.prepare('select count(*) as keys from entries').get()).keys);
  });
  chmodSync(path, 0o600);
  flushFile(path);
  flushFolder(dirname(path));
  return keys;
}

export function moveTo(folder: KeeperFolder, stage: Stage, replacement: Replacement): Replacement {
  const files = new KeeperFolder(pathAt(folder, stage, replacement));
  makeFolder(join(folder.path, stage));
  move(replacement.files.path, files.path);
  return { ...replacement, files };
}

export const submit = (folder: KeeperFolder, draft: Replacement): void => void moveTo(folder, 'incoming', draft);

/**
 * Installs all that has come for a closed room. `kept`: its record, if it has one. `saved` gets each record that replaces that one.
 * Throws the system's error, after which the room must stay closed.
 */
export function install(
  folder: KeeperFolder,
  id: string,
  kept: RoomRecord | undefined,
  saved?: (record: RoomRecord) => void,
): void {
  let record = kept;
  const waiting = replacementsIn(folder, 'incoming').filter((each) => each.id === id && each.cause !== 'backup');
  // A restore that has come during a healing goes last, and stays.
  for (const incoming of waiting.sort((a, b) => a.cause.localeCompare(b.cause))) {
    const database = incoming.files.databasePath(id);
    if (existsSync(database)) {
      setAside(folder, id, new KeeperFolder(pathAt(folder, 'aside', incoming)));
      move(database, folder.databasePath(id));
    }
    const restored = incoming.files.record(id);
    if (restored !== undefined) {
      // The room may have got a new secret during the merge. With the time of its backup, the room could expire at once.
      record = {
        ...(record && !continues(restored, record) ? record : restored),
        usedAt: Date.now(),
        keys: restored.keys,
      };
      folder.save(id, record);
      saved?.(record);
    }
    discard(incoming);
  }
}

/** Returns the record of a closed room for which files have come. If the folder lacks it, the room gets that of its backup. */
export function adopt(folder: KeeperFolder, id: string): RoomRecord | undefined {
  const own = () => folder.record(id) ?? folder.spareRecord(id);
  install(folder, id, own());
  const backedUp = replacementsIn(folder, 'incoming')
    .find((each) => each.id === id)
    ?.files.record(id);
  if (own() === undefined && backedUp !== undefined) folder.save(id, { ...backedUp, usedAt: Date.now(), keys: 0 });
  return own();
}

/** Keeps what a room has set aside under the id of the room that it has merged with. `withFile`: its own database goes there too. */
export function bequeath(folder: KeeperFolder, id: string, heir: string, withFile: boolean): void {
  if (withFile) setAside(folder, id, newReplacement(folder, 'aside', id, 'merged').files);
  for (const { files } of replacementsIn(folder, 'aside').filter((each) => each.id === id))
    move(
      files.path,
      join(dirname(files.path), basename(files.path).replace(`${id}.`, `${heir}.`).replace(/-\w+$/, `-${id}$&`)),
    );
}

function setAside(folder: KeeperFolder, id: string, aside: KeeperFolder): void {
  const [record, database] = [folder.recordPath(id), folder.databasePath(id)];
  const ends = ['', '-wal', '-journal'].filter((end) => existsSync(database + end));
  if (ends.length > 0 || aside.path.endsWith('-damaged')) makeFolder(dirname(aside.databasePath(id)));
  if (aside.exists && existsSync(record)) writeWhole(aside.recordPath(id), readFileSync(record));
  for (const end of ends) move(database + end, aside.databasePath(id) + end);
  for (const path of [`${database}-shm`, folder.notePath(id)]) rmSync(path, { force: true });
}
