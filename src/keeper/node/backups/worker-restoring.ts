/** Sends rooms of a backup to a Worker, which merges them. The invariant: it sends only sound rooms that have something to add. */
import { mkdtempDisposableSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { counted, progress } from '../../../node/commands/output.ts';
import { openSqlite, withSqlite } from '../../../node/sqlite/sqlite.ts';
import { prepareTables } from '../../../node/sqlite/sqlite-tables.ts';
import { fileVersion } from '../../../sqlite/sqlite.ts';
import { newRoomId, type RoomRecord } from '../../record.ts';
import { doubtOf, lacksSecretsOf } from '../../same-room.ts';
import { pagesOf } from '../../sqlite/pages.ts';
import { lastUseOf } from '../sqlite/sqlite-merge.ts';
import { snapshotBeforeMerge } from '../sqlite/sqlite-snapshot-copies.ts';
import { lacksDataOf } from './backup-room.ts';
import { type Copy, copyDatabase, targetsOf } from './restoring.ts';
import { RoomFinder } from './room-finder.ts';
import { download } from './worker-backup.ts';
import type { WorkerClient } from './worker-client.ts';

export class WorkerRestoring {
  readonly #worker: WorkerClient;
  readonly #rooms: RoomFinder;

  /** The client must have listed all rooms. */
  constructor(worker: WorkerClient) {
    this.#worker = worker;
    this.#rooms = new RoomFinder(worker.records);
  }

  /** Resolves with the Worker's ids of the room. */
  async restore(copy: Copy): Promise<string[]> {
    const { record, ids } = targetsOf(copy, this.#rooms);
    const targets: string[] = [];
    for (const id of ids) {
      const found = await this.#worker.room(id).describe();
      // The restore into an earlier id has shown the two to be one room.
      if (targets.length > 0 && (found === undefined || found.isTwin)) continue;
      const target = found?.isTwin ? newRoomId() : id;
      await this.#merge(copy, record, target, found?.isTwin === false);
      targets.push(target);
    }
    const restored: string[] = [];
    for (const id of new Set([...ids, ...targets])) {
      const found = await this.#worker.room(id).describe();
      if (found?.isTwin === false) {
        this.#rooms.set(id, found.record);
        restored.push(id);
      } else this.#rooms.records.delete(id);
    }
    return restored.length > 0 ? restored : targets;
  }

  async #merge(copy: Copy, record: RoomRecord, id: string, exists: boolean): Promise<void> {
    using scratch = mkdtempDisposableSync(join(tmpdir(), 'tabring-restore-'));
    const [path, own] = [join(scratch.path, 'backup.sqlite'), join(scratch.path, 'room.sqlite')];
    await copyDatabase(copy.files, copy.id, record, path);
    withSqlite(path, {}, (sqlite) => prepareTables(sqlite, path));
    // Cloudflare's plans have far more reads than writes. So a restore that has used up one day's writes gets further on the next.
    if (exists) {
      const kept = await download(this.#worker, id, await this.#worker.room(id).read({}), own);
      snapshotBeforeMerge(own, [path]);
      const isSettled = kept.doubtedSince === undefined && !lacksSecretsOf(kept, record);
      if (isSettled && !lacksDataOf(own, path, doubtOf(record, kept))) return;
    }
    await this.#worker.calls.restore({
      id,
      record,
      lastUse: lastUseOf(path),
      transfer: await this.#upload(id, path),
    });
  }

  async #upload(id: string, path: string): Promise<string> {
    const [sqlite, show] = [openSqlite(path), progress()];
    let transfer: string | undefined;
    let rows = 0;
    try {
      for (const page of pagesOf(sqlite)) {
        transfer = await this.#worker.room(id).stage({ transfer, format: fileVersion, page });
        rows += page.rows.length;
        show(`${id}: sent ${counted(rows, 'row')}`);
      }
      return transfer ?? '';
    } finally {
      sqlite.close();
    }
  }
}
