/** Finds the room of a backup at a keeper. After a loss, devices have a room kept again under another id. */
import type { RoomRecord } from '../../record.ts';
import { isSameRoom, namesOf } from '../../same-room.ts';
import type { KeeperFolder } from '../folder.ts';

export class RoomFinder {
  readonly records = new Map<string, RoomRecord>();
  /** By the name of a secret, the rooms that have it or have had it. */
  readonly #ids = new Map<string, string[]>();

  constructor(records: Iterable<readonly [string, RoomRecord | undefined]>) {
    for (const [id, record] of records) if (record !== undefined) this.set(id, record);
  }

  static in(folder: KeeperFolder): RoomFinder {
    return new RoomFinder(folder.ids().map((id) => [id, folder.record(id) ?? folder.spareRecord(id)]));
  }

  set(id: string, record: RoomRecord): void {
    this.records.set(id, record);
    for (const name of namesOf(record)) this.#ids.getOrInsert(name, []).push(id);
  }

  /** The ids of the same room, and of other branches of it. */
  find(record: RoomRecord): { readonly same: string[]; readonly branches: string[] } {
    const related = [...new Set(namesOf(record).flatMap((name) => this.#ids.get(name) ?? []))].filter((id) =>
      this.records.has(id),
    );
    const same = related.filter((id) => isSameRoom(record, this.records.get(id) ?? record));
    return { same, branches: related.filter((id) => !same.includes(id)) };
  }
}
