/**
 * A room in the SQLite of its object: the tables of src/sqlite, and two more.
 *
 *   listing   one row, with the room's record
 *   aside     the values that have come under a revoked secret ([SEC-26])
 */

import { StorageFailure } from '../../api/ports.ts';
import { lastUseIn } from '../../sqlite/arrivals.ts';
import { beginSnapshot } from '../../sqlite/snapshots.ts';
import { numberOf, type Sqlite, tables } from '../../sqlite/sqlite.ts';
import { type Disk, SqlStorage } from '../../sqlite/storage.ts';
import { messageOf } from '../message-of.ts';
import type { StagedBackup } from '../operator-calls.ts';
import type { RoomRecord } from '../record.ts';
import type { RoomDisk, StorageEvents, StoredRoom } from '../room-disk.ts';
import { doubtOf } from '../same-room.ts';
import { backupDays } from '../sqlite/merge.ts';
import { hasAvailableSnapshots } from '../sqlite/snapshot-expiry.ts';
import type { Listing } from './calls.ts';
import { mergeStaged, noteDisplaced, sift } from './merging.ts';
import { migrateRoom, roomFormat } from './migrations/room-format.ts';
import type { ObjectSqlite } from './object-sqlite.ts';

/** Cloudflare bills the row of an index as a further one. So only the table with long rows has an index beside it. */
const tablesSql = `
  create table if not exists listing (format int, json text);
  ${tables.map(([name, columns]) => `create table if not exists ${name} (${columns}) ${name === 'bytes' ? '' : 'without rowid'};`).join('')}
  create table if not exists aside (at int, key blob, dot text, bytes blob)`;

/** Any member can cause values to be set aside, and each may be a last copy. So the room stays closed at this many times its space. */
const asideMax = 3;

export interface StoredListing extends Listing {
  /** The name under which a label's object has the room. That object must hear of a rotation. */
  readonly name: string;
  /** Another room takes over the keys. */
  readonly isTwin?: true;
}

export class ObjectDisk implements RoomDisk {
  readonly #sqlite: ObjectSqlite;
  #listing: StoredListing;

  /** Undefined if the object has no room. It then stores nothing. */
  static find(sqlite: ObjectSqlite): ObjectDisk | undefined {
    const [row] = sqlite.hasTable('listing')
      ? sqlite.rows<{ format: number; json: string }>('select * from listing')
      : [];
    if (row === undefined) return undefined;
    migrateRoom(sqlite, row.format);
    return new ObjectDisk(sqlite, JSON.parse(row.json));
  }

  static create(sqlite: ObjectSqlite, listing: StoredListing): ObjectDisk {
    sqlite.exec(tablesSql);
    const disk = new ObjectDisk(sqlite, listing);
    disk.list(listing);
    return disk;
  }

  private constructor(sqlite: ObjectSqlite, listing: StoredListing) {
    this.#sqlite = sqlite;
    this.#listing = listing;
    this.#measureAside();
  }

  get listing(): StoredListing {
    return this.#listing;
  }

  get hasSnapshots(): boolean {
    return hasAvailableSnapshots(this.#sqlite);
  }

  get hasAside(): boolean {
    return this.#measureAside() > 0;
  }

  list(listing: StoredListing): void {
    this.#sqlite.exec(
      `insert or replace into listing (rowid, format, json) values (1, ${roomFormat}, ?)`,
      JSON.stringify(listing),
    );
    this.#listing = listing;
  }

  bytes(): number {
    return this.#sqlite.databaseSize;
  }

  save(record: RoomRecord): void {
    if (record !== this.#listing.record) this.list({ ...this.#listing, record });
  }

  storage(maxBytes: number, { snapshotRules }: Pick<StorageEvents, 'snapshotRules'>): SqlStorage {
    const sqlite = this.#sqlite;
    const disk: Disk = {
      name: 'the database of this room',
      keeper: { snapshotRules, billsRows: true },
      connect: () => ({
        sqlite,
        statements: new Map(),
        transact: (_, write) => this.change(true, write),
        close: () => undefined,
      }),
      afterTurn: (commit) => void setTimeout(commit),
      failureOf: (error) =>
        error instanceof StorageFailure
          ? error
          : new StorageFailure(messageOf(error).includes('SQLITE_FULL') ? 'full' : 'failed', messageOf(error)),
      // The plan's rows of the day may be used up. The room can still be read then.
      mayLackSpace: () => true,
      // Tabs know the node's id already, so a node whose opening fails keeps it.
      destroy: () => undefined,
    };
    return new SqlStorage(disk, maxBytes);
  }

  change<T>(_isChecked: boolean, work: (sqlite: Sqlite) => T): T {
    return this.#sqlite.transact(() => work(this.#sqlite));
  }

  /** The object of the label merges twins, since each has an object of its own. */
  async merge({ record }: StoredRoom, _twins: unknown, roomBytes: number): Promise<string | undefined> {
    return this.#sift(record, roomBytes);
  }

  /** Merges the staged backup with the closed room, in one transaction. Returns a line for the log, if any. */
  restore(backup: StagedBackup, roomBytes: number): string | undefined {
    const [sqlite, { record }] = [this.#sqlite, this.#listing];
    const countKeys = (): number => numberOf(sqlite, 'select count(*) from entries');
    const doubtedSince = doubtOf(backup.record, record);
    return sqlite.transact(() => {
      if (countKeys() > 0) beginSnapshot(sqlite, backupDays, Date.now());
      const line = this.#sift(record, record.roomBytes ?? roomBytes);
      mergeStaged(sqlite, {
        until: backup.lastUse >= doubtedSince ? doubtedSince : Infinity,
        displaced: (key, entry) => noteDisplaced(sqlite, key, entry),
      });
      this.save({ ...record, doubtedSince: undefined, usedAt: Date.now(), keys: countKeys() });
      return line;
    });
  }

  #sift({ doubtedSince }: RoomRecord, roomBytes: number): string | undefined {
    if (doubtedSince === undefined || lastUseIn(this.#sqlite) < doubtedSince) return undefined;
    if (this.#measureAside() >= asideMax * roomBytes)
      throw new Error(
        'must set values aside, but earlier ones take too much space: to reopen the room, empty its table "aside"',
      );
    sift(this.#sqlite, doubtedSince);
    this.#measureAside();
    return 'was accessible with a revoked invitation, so it leaves out the changes from that period. Its table "aside" has their values';
  }

  #measureAside(): number {
    this.#sqlite.uncountedBytes = numberOf(
      this.#sqlite,
      'select total(length(key) + length(dot) + length(bytes)) from aside',
    );
    return this.#sqlite.uncountedBytes;
  }
}
