/** Copies a room of a Worker into a SQLite file, as a keeper's folder has it. */
import { writeFileSync } from 'node:fs';
import { formatted, progress } from '../../../node/commands/output.ts';
import { openSqlite } from '../../../node/sqlite/sqlite.ts';
import { addSums } from '../../../node/sqlite/sqlite-sums.ts';
import { prepareTables } from '../../../node/sqlite/sqlite-tables.ts';
import { moveInlineValues } from '../../../sqlite/inline-values.ts';
import { fileVersion, numberOf, usedBytesOf } from '../../../sqlite/sqlite.ts';
import type { ReadPage } from '../../operator-calls.ts';
import type { RoomRecord } from '../../record.ts';
import { lacksSecretsOf } from '../../same-room.ts';
import { insertPage } from '../../sqlite/pages.ts';
import { noteOf, sha256Of } from '../disk/backup-note.ts';
import { writeWhole } from '../disk/durable.ts';
import type { KeeperFolder } from '../folder.ts';
import { discard, newReplacement } from '../repair/replacements.ts';
import { measureSnapshots } from '../sqlite/sqlite-snapshot-copies.ts';
import { backUpRoom, type Outcome } from './backup-room.ts';
import type { WorkerClient } from './worker-client.ts';

/** Downloads the room, and backs that copy up by the rules for a folder. The caller has the backup's lock. */
export async function backUpFromWorker(worker: WorkerClient, backup: KeeperFolder, id: string): Promise<Outcome> {
  const [note, previous, kept] = [noteOf(backup, id), backup.record(id), worker.records.get(id)];
  const isSound = note?.sha256 === (await sha256Of(backup.databasePath(id)));
  const mayStay = isSound && kept && previous && !lacksSecretsOf(kept, previous);
  const first = await worker.room(id).read({ stamp: mayStay ? note?.stamp : undefined });
  if (first.page === undefined) {
    writeWhole(backup.recordPath(id), JSON.stringify({ ...first.record, keys: previous?.keys }));
    return { isCopied: false };
  }
  const draft = newReplacement(backup, 'drafts', id, 'backup');
  try {
    draft.files.save(id, await download(worker, id, first, draft.files.databasePath(id)));
    return await backUpRoom(draft.files, backup, id, first.stamp);
  } finally {
    discard(draft);
  }
}

/** Writes the first page and all further ones into a new file. Resolves with the room's record. */
export async function download(worker: WorkerClient, id: string, first: ReadPage, path: string): Promise<RoomRecord> {
  if (first.format > fileVersion) throw new Error('the Worker has a newer version of Tabring: update this one');
  writeFileSync(path, '', { mode: 0o600 });
  const [sqlite, show] = [openSqlite(path), progress()];
  try {
    prepareTables(sqlite, path);
    sqlite.exec('begin');
    for (let read = first; ; read = await worker.room(id).read({ transfer: read.transfer })) {
      if (read.page === undefined)
        throw new Error('the Worker has sent only a part of the room: run the command again');
      insertPage(sqlite, read.page);
      if (read.page.isLast) break;
      show(`${id}: received ${formatted(Math.round(usedBytesOf(sqlite) / 1e6))} MB`);
    }
    moveInlineValues(sqlite);
    addSums(sqlite);
    sqlite.exec('commit');
    measureSnapshots(sqlite);
    return { ...first.record, keys: numberOf(sqlite, 'select count(*) from entries') };
  } finally {
    sqlite.close();
  }
}
