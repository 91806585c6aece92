/** Hands rooms of a backup to a keeper's folder, whose server may run. The invariant: it submits only whole, sound rooms. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as wait } from 'node:timers/promises';
import { printable } from '../../../node/commands/output.ts';
import { withSqlite } from '../../../node/sqlite/sqlite.ts';
import { hasKnownTables, prepareTables } from '../../../node/sqlite/sqlite-tables.ts';
import { newRoomId, type RoomRecord } from '../../record.ts';
import type { StoredRoom } from '../../room-disk.ts';
import { joinRecords, namesOf } from '../../same-room.ts';
import { noteOf, sha256Of } from '../disk/backup-note.ts';
import { makeFolder } from '../disk/durable.ts';
import { handOver } from '../disk/hand-over.ts';
import type { KeeperFolder } from '../folder.ts';
import { mergeBackups, mergeRooms } from '../repair/merging.ts';
import {
  adopt,
  discard,
  install,
  newReplacement,
  type Replacement,
  renew,
  replacementsIn,
  submit,
} from '../repair/replacements.ts';
import { RoomFiles } from '../room-files.ts';
import { sizeOf } from '../sqlite/sqlite-check.ts';
import { snapshot } from '../sqlite/sqlite-copy.ts';
import { RoomFinder } from './room-finder.ts';

/** How long a running server gets for the next room, in ms. */
const patienceMs = 120_000;
const lookMs = 100;

/** The files of one room in a backup. */
export interface Copy {
  readonly id: string;
  readonly files: KeeperFolder;
  readonly record: RoomRecord | undefined;
}

const log = (id: string, line: string): void => console.log(printable(`${id}: ${line}`));

export class Restoring implements Disposable {
  readonly #folder: KeeperFolder;
  readonly #unlock: () => void;
  #rooms: RoomFinder;

  constructor(folder: KeeperFolder) {
    const unlock = folder.lock(0, 'restore.lock');
    if (unlock === undefined)
      throw new Error(`another restore or move is writing to ${folder.path}: wait until it finishes`);
    this.#unlock = unlock;
    this.#folder = folder;
    for (const stage of ['drafts', 'incoming']) makeFolder(join(folder.path, stage));
    for (const draft of replacementsIn(folder, 'drafts')) if (draft.cause === 'backup') discard(draft);
    handOver(folder);
    this.#rooms = RoomFinder.in(folder);
  }

  [Symbol.dispose](): void {
    this.#unlock();
  }

  /** Rejects, with the room unchanged, if the backup is damaged or the disk refuses. */
  async submit(copy: Copy): Promise<Replacement[]> {
    const { records } = this.#rooms;
    const { record, ids } = targetsOf(copy, this.#rooms);
    const drafts = ids.map((id) => newReplacement(this.#folder, 'drafts', id, 'backup'));
    try {
      for (const draft of drafts) {
        await copyDatabase(copy.files, copy.id, record, draft.files.databasePath(draft.id));
        draft.files.save(draft.id, { ...record, keys: renew(draft) });
        handOver(this.#folder, draft.files.path);
      }
    } catch (error) {
      for (const draft of drafts) discard(draft);
      throw error;
    }
    for (const draft of drafts) {
      submit(this.#folder, draft);
      this.#rooms.set(draft.id, joinRecords(records.get(draft.id) ?? record, record));
    }
    return drafts;
  }

  /** The holder of the folder's lock merges the rooms: the server, or else this process. A draft that exists again afterwards has failed. */
  async untilMerged(): Promise<void> {
    const folder = this.#folder;
    const waiting = () => new Set(replacementsIn(folder, 'incoming').map(({ id }) => id));
    for (let waitedMs = 0; waiting().size > 0;) {
      if (waitedMs >= patienceMs)
        throw new Error(
          `the server has not picked up the rooms in ${join(folder.path, 'incoming')}: see its log, or stop it and restore again`,
        );
      const [ids, unlock] = [waiting(), folder.lock(0)];
      if (unlock !== undefined) await this.#merge(ids).finally(unlock);
      await wait(lookMs);
      waitedMs = waiting().size < ids.size ? 0 : waitedMs + lookMs;
    }
  }

  async #merge(ids: Iterable<string>): Promise<void> {
    const folder = this.#folder;
    try {
      const merged: StoredRoom[] = [];
      for (const id of ids) {
        const record = adopt(folder, id);
        if (record !== undefined) await mergeBackups(folder, id, record, log);
        install(folder, id, record, (record) => merged.push({ id, record }));
      }
      for (const room of merged) {
        const first = merged.find(({ record }) => namesOf(record)[0] === namesOf(room.record)[0]);
        if (first && first.id !== room.id) await this.#join(first.id, room);
      }
    } finally {
      handOver(folder);
    }
  }

  /** The backup has shown two rooms to be one. A running server joins them when the room next opens. */
  async #join(id: string, twin: StoredRoom): Promise<void> {
    const folder = this.#folder;
    const record = joinRecords(folder.record(id) ?? twin.record, twin.record);
    await mergeRooms(folder, { id, record }, [twin], Number.POSITIVE_INFINITY);
    install(folder, id, record);
    folder.save(id, record);
    new RoomFiles(folder, id, log).inherit(twin);
    folder.delete(twin.id);
    this.#rooms = RoomFinder.in(folder);
    log(id, `is the same room as ${twin.id}, and now has the data of both`);
  }
}

/** The copy's record, and the ids of the keeper's rooms that get its data. */
export function targetsOf(copy: Copy, rooms: RoomFinder): { record: RoomRecord; ids: string[] } {
  const record = copy.record ?? rooms.records.get(copy.id);
  if (record === undefined) throw new Error(`${copy.files.recordPath(copy.id)} is damaged or missing`);
  const { same, branches } = rooms.find(record);
  const ids = same.length > 0 ? same : [branches.includes(copy.id) ? newRoomId() : copy.id];
  if (same.length === 0 && branches.length > 0)
    log(
      ids.join(),
      `is not merged with ${branches.join(' and ')}: each has replaced the same invitation with a different one`,
    );
  if (same.length > 0 && !same.includes(copy.id)) log(copy.id, `the keeper has this room as ${same.join(' and ')}`);
  return { record, ids };
}

export async function copyDatabase(
  backup: KeeperFolder,
  id: string,
  { keys }: RoomRecord,
  target: string,
): Promise<void> {
  const source = backup.databasePath(id);
  // A server that was started on a backup has changed its files.
  const note = backup.report === undefined ? noteOf(backup, id) : undefined;
  if (note !== undefined && note.sha256 !== (await sha256Of(source)))
    throw new Error(`${source} is damaged (it has changed since the backup)`);
  if (!existsSync(source)) throw new Error(`the backup lacks ${source}`);
  if (keys === 0 && sizeOf(source) === 0) return withSqlite(target, {}, (sqlite) => prepareTables(sqlite, target));
  await snapshot(source, target);
  if (!withSqlite(target, {}, hasKnownTables))
    throw new Error(`this version of Tabring cannot read ${source}: update it`);
}
