/**
 * The keeper's folder ([KEEP-7]). A room's files are named by a random id, so no name that a client chooses becomes a path.
 *
 *   keeper.lock        held by the process that may change the folder
 *   restore.lock       held by "tabring restore"
 *   keeper.report      the server's last report, for "tabring status". It is JSON, but nodemon restarts for each *.json
 *   rooms/ID.room      the room's record, with its secret
 *   rooms/ID.spare     a copy of the record, in case that is damaged
 *   rooms/ID.sqlite    the room's node
 *   rooms/ID.backup    only in a backup: its note on the database
 *   drafts, incoming, aside   databases that replace a room's, and replaced ones (replacements.ts)
 *   labels, replaced, move.json   with several keepers (share.ts, moving.ts)
 *   deleted/HASH       an empty file: the tombstone of an account's deleted room
 *   forget/ID          asks the holder of the lock to delete the room
 *
 * The invariant: a record is replaced as a whole, and is on the disk before a client is told that its room is kept.
 */

import { existsSync, readdirSync, readFileSync, renameSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { openSqlite, withSqlite } from '../../node/sqlite/sqlite.ts';
import { parseJson } from '../../wire/validation/parse.ts';
import * as v from '../../wire/validation/valibot.ts';
import { isRoomId, type RoomRecord, recordSchema } from '../record.ts';
import { derivedOf } from '../same-room.ts';
import { isTombstone, possibleTombstonesOf, tombstoneFor } from '../tombstones.ts';
import { flushFolder, makeFolder, namesIn, writeWhole } from './disk/durable.ts';
import { handOver } from './disk/hand-over.ts';
import { migrateReportName } from './migrations/report-name.ts';

const reportSchema = v.object({
  pid: v.number(),
  /** Wall time in ms. */
  at: v.number(),
  hasEnded: v.boolean(),
  /** Wall time in ms of the clock's last jump. */
  jumpedAt: v.optional(v.number()),
  /** The keeper has the rooms of these labels, and no other room's file is open. */
  labels: v.optional(v.string()),
  /** By id, the rooms that are open or have a problem. Only an open room has `keys`. `lastKeys` is the record's count, which the disk may lack. */
  rooms: v.record(
    v.string(),
    v.object({ keys: v.optional(v.number()), lastKeys: v.optional(v.number()), problem: v.optional(v.string()) }),
  ),
});

export type KeeperReport = v.InferOutput<typeof reportSchema>;

/** SQLite's code for a file that another process has locked. */
const busy = 5;

/** On most disks, a small file takes this much. */
const blockBytes = 4096;

export class KeeperFolder {
  readonly path: string;
  readonly #rooms: string;
  readonly #forget: string;
  readonly #deleted: string;

  constructor(path: string) {
    this.path = path;
    this.#rooms = join(path, 'rooms');
    this.#forget = join(path, 'forget');
    this.#deleted = join(path, 'deleted');
    migrateReportName(path);
  }

  /** Whether a keeper has run here. */
  get exists(): boolean {
    return existsSync(this.#rooms);
  }

  /**
   * Makes the folder, and takes its lock. Returns the function that releases it; undefined if another process still has it
   * after `waitMs`. The lock is SQLite's, which the system releases when a process is killed.
   */
  lock(waitMs: number, name = 'keeper.lock'): (() => void) | undefined {
    for (const folder of [this.#rooms, this.#forget]) makeFolder(folder);
    const path = join(this.path, name);
    if (!existsSync(path)) writeFileSync(path, '', { flag: 'a', mode: 0o600 });
    const sqlite = openSqlite(path);
    try {
      sqlite.exec(`pragma busy_timeout = ${waitMs}; pragma journal_mode = memory; begin exclusive`);
      return () => sqlite.close();
    } catch (error) {
      sqlite.close();
      if (Object(error).errcode === busy) return undefined;
      throw error;
    }
  }

  /** Whether a process has the lock. It writes nothing. False also if this process cannot tell. */
  isLocked(): boolean {
    try {
      withSqlite(join(this.path, 'keeper.lock'), { readOnly: true }, (sqlite) => sqlite.exec('pragma schema_version'));
      return false;
    } catch (error) {
      return Object(error).errcode === busy;
    }
  }

  /** All rooms by id. A record that cannot be read, or that a database lacks, is undefined. */
  records(): Map<string, RoomRecord | undefined> {
    return new Map(this.ids().map((id) => [id, this.record(id)]));
  }

  ids(): string[] {
    const ids = readdirSync(this.#rooms).flatMap((name) => /^(.+)\.(?:room|sqlite)$/.exec(name)?.[1] ?? []);
    return [...new Set(ids)].filter(isRoomId);
  }

  /** Throws the system's error. */
  save(id: string, record: RoomRecord): void {
    const text = JSON.stringify(record.secret ? { ...record, derived: derivedOf(record) } : record);
    // The spare goes first, so that it never has an older secret.
    for (const path of [this.#sparePath(id), this.recordPath(id)]) writeWhole(path, text);
  }

  record(id: string): RoomRecord | undefined {
    return read(recordSchema, this.recordPath(id));
  }

  spareRecord(id: string): RoomRecord | undefined {
    return read(recordSchema, this.#sparePath(id));
  }

  #sparePath(id: string): string {
    return join(this.#rooms, `${id}.spare`);
  }

  recordPath(id: string): string {
    return join(this.#rooms, `${id}.room`);
  }

  databasePath(id: string): string {
    return join(this.#rooms, `${id}.sqlite`);
  }

  notePath(id: string): string {
    return join(this.#rooms, `${id}.backup`);
  }

  bytesOf(id: string): number {
    return statSync(this.databasePath(id), { throwIfNoEntry: false })?.size ?? 0;
  }

  has(id: string): boolean {
    return isRoomId(id) && [this.recordPath(id), this.databasePath(id)].some((path) => existsSync(path));
  }

  tombstones(): string[] {
    return namesIn(this.#deleted);
  }

  /** Whether this room was deleted from its account. A backup still says so after the room was restored. */
  wasDeleted(room: Pick<RoomRecord, 'app' | 'room' | 'secret'>): boolean {
    return existsSync(join(this.#deleted, tombstoneFor(room)));
  }

  /** Needs no lock. Throws the system's error. */
  addTombstones(tombstones: readonly string[]): void {
    const added = tombstones.filter((each) => isTombstone(each) && !existsSync(join(this.#deleted, each)));
    if (added.length === 0) return;
    makeFolder(this.#deleted);
    for (const each of added) writeFileSync(join(this.#deleted, each), '', { mode: 0o600 });
    flushFolder(this.#deleted);
    handOver(this, this.#deleted);
  }

  /** Removes the tombstones of rooms that exist. They would refuse such a room after it has expired. */
  removeStaleTombstones(): void {
    if (!existsSync(this.#deleted)) return;
    for (const id of this.ids()) {
      const record = this.record(id);
      if (record === undefined || existsSync(join(this.#forget, id))) continue;
      for (const each of possibleTombstonesOf(record)) rmSync(join(this.#deleted, each), { force: true });
    }
    flushFolder(this.#deleted);
  }

  askToForget(id: string): void {
    writeFileSync(join(this.#forget, id), '', { mode: 0o600 });
  }

  /** The ids of the rooms that are to be deleted. */
  toForget(): string[] {
    return readdirSync(this.#forget).filter(isRoomId);
  }

  /** Deletes a room that was asked to be forgotten. The request goes last, so that the next process ends a deletion that was cut short. */
  delete(id: string): void {
    for (const stage of ['drafts', 'incoming', 'aside'].map((name) => join(this.path, name)))
      for (const name of namesIn(stage))
        if (name.startsWith(id)) rmSync(join(stage, name), { recursive: true, force: true });
    const texts = ['room', 'spare', 'backup'].flatMap((end) => [end, `${end}.new`]);
    for (const end of ['sqlite', 'sqlite-wal', 'sqlite-shm', 'sqlite-journal', ...texts])
      rmSync(join(this.#rooms, `${id}.${end}`), { force: true });
    rmSync(join(this.#forget, id), { force: true });
  }

  get report(): KeeperReport | undefined {
    return read(reportSchema, join(this.path, 'keeper.report'));
  }

  /** Throws the system's error. On a full disk, it has then written what fits into the place of the last report. */
  writeReport(report: KeeperReport): void {
    const path = join(this.path, 'keeper.report');
    const text = JSON.stringify(report);
    try {
      writeFileSync(`${path}.new`, text, { mode: 0o600 });
      renameSync(`${path}.new`, path);
    } catch (error) {
      if (!existsSync(path)) throw error;
      const place = Buffer.alloc(Math.max(statSync(path).size, blockBytes), ' ');
      place.write(Buffer.byteLength(text) <= place.length ? text : JSON.stringify({ ...report, rooms: {} }));
      writeFileSync(path, place, { flag: 'r+' });
      throw error;
    }
  }
}

function read<Schema extends v.GenericSchema>(schema: Schema, path: string): v.InferOutput<Schema> | undefined {
  try {
    return parseJson(schema, readFileSync(path, 'utf8'));
  } catch {
    return undefined;
  }
}

export const damagedRecord = (path: string): string =>
  `${path} cannot be read, so its room is not kept: bring the room back with "tabring restore", or forget it`;
