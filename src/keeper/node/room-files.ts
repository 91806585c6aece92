/** One room in the keeper's folder. */

import { openSqlite, withSqlite } from '../../node/sqlite/sqlite.ts';
import { SqliteStorage } from '../../node/sqlite/sqlite-storage.ts';
import { hasKnownTables, isBlankFile } from '../../node/sqlite/sqlite-tables.ts';
import { rollBack, type Sqlite } from '../../sqlite/sqlite.ts';
import type { RoomRecord } from '../record.ts';
import type { RoomDisk, StorageEvents, StoredRoom } from '../room-disk.ts';
import type { KeeperFolder } from './folder.ts';
import { Healing, type Log } from './repair/healing.ts';
import { mergeBackups, mergeRooms } from './repair/merging.ts';
import { bequeath, install } from './repair/replacements.ts';
import { damageOf, sizeOf } from './sqlite/sqlite-check.ts';

export class RoomFiles implements RoomDisk {
  readonly #folder: KeeperFolder;
  readonly #id: string;
  readonly #log: Log;
  readonly #healing: Healing;

  constructor(folder: KeeperFolder, id: string, log: Log) {
    this.#folder = folder;
    this.#id = id;
    this.#log = log;
    this.#healing = new Healing(folder, id, log);
  }

  get #path(): string {
    return this.#folder.databasePath(this.#id);
  }

  bytes(): number {
    return this.#folder.bytesOf(this.#id);
  }

  save(record: RoomRecord): void {
    this.#folder.save(this.#id, record);
  }

  storage(maxBytes: number, events: StorageEvents): SqliteStorage {
    return new SqliteStorage(this.#path, openSqlite, maxBytes, events);
  }

  change<T>(isChecked: boolean, work: (sqlite: Sqlite) => T): T | undefined {
    const path = this.#path;
    if (sizeOf(path) === 0) return undefined;
    // The log of an unchecked file may be that of another one.
    if (!isChecked && sizeOf(`${path}-wal`) > 0 && damageOf(path) !== undefined) return undefined;
    return withSqlite(path, {}, (sqlite) => {
      try {
        sqlite.exec('pragma secure_delete = on; begin');
        const result = hasKnownTables(sqlite) ? work(sqlite) : undefined;
        sqlite.exec('commit');
        return result;
      } finally {
        // Beside an open node, the log would keep its space, also after a failure.
        rollBack(sqlite);
        sqlite.exec('pragma wal_checkpoint(truncate)');
      }
    });
  }

  mergeBackups(record: RoomRecord): Promise<void> {
    return mergeBackups(this.#folder, this.#id, record, this.#log);
  }

  merge(room: StoredRoom, twins: readonly StoredRoom[], roomBytes: number): Promise<string | undefined> {
    return mergeRooms(this.#folder, room, twins, roomBytes);
  }

  isBlank(): boolean {
    return isBlankFile(this.#path, openSqlite);
  }

  check(record: RoomRecord): Promise<void> {
    return this.#healing.check(record);
  }

  install(record: RoomRecord, saved: (record: RoomRecord) => void): void {
    install(this.#folder, this.#id, record, saved);
  }

  closed(isSound: boolean): void {
    this.#healing.closed(isSound);
  }

  inherit({ id, record }: StoredRoom): void {
    bequeath(this.#folder, id, this.#id, record.doubtedSince !== undefined);
    this.#folder.askToForget(id);
  }
}
