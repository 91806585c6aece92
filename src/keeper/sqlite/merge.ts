/**
 * Merges another stored replica of a room into a closed database, on any host ([SEC-26]).
 * The invariant: neither the order of merges nor a repetition changes the result. Callers make the transactions.
 */

import { versionAt } from '../../core/dynamo/version/state.ts';
import type { ReapedSet } from '../../core/forgetting/reaped-set.ts';
import { dotName } from '../../core/ids.ts';
import { type DatedEntry, entryIn, mergedEntry, withState } from '../../sqlite/arrivals.ts';
import { createSnapshotsSql, hasSnapshots, keepForSnapshots, ofRoomSql, salvagedMark } from '../../sqlite/snapshots.ts';
import { keyIn, numberOf, type Sqlite } from '../../sqlite/sqlite.ts';

/** Precedes the names of the other replica's tables. A Durable Object cannot attach a database, and has them beside its own. */
type SourcePrefix = 'source.' | 'source_';

/** For how many days after a restore members can go back to the state of its backup. */
export const backupDays = 7;

export interface KeySource {
  /** A table or a subquery with the columns key, dot and bytes. */
  readonly values: string;
  /** Wall time in ms. The source gives only the versions that it had before then. */
  readonly until: number;
  /** Gets the entry of each side that loses a version. */
  displaced?(key: Uint8Array, entry: DatedEntry): void;
}

/** Returns a function that merges one row of the source's entries. `reaped` must have the records of all sides. */
export function keyMerger(sqlite: Sqlite, reaped: ReapedSet, source: KeySource): (row: unknown) => void {
  const read = sqlite.prepare('select entry from main.entries where key = ?');
  const write = sqlite.prepare('insert or replace into main.entries values (?, ?)');
  const copy = sqlite.prepare(
    `insert or ignore into main.bytes select key, dot, bytes from ${source.values} where key = ? and dot = ?`,
  );
  const remove = sqlite.prepare('delete from main.bytes where key = ? and dot = ?');
  const keepsSnapshots = hasSnapshots(sqlite);
  return (row) => {
    const { key } = Object(row);
    const [own, other] = [entryIn(read.get(key)), entryIn(row)];
    const merged = mergedEntry(own, other, source.until);
    // An old backup has versions whose replacement only the reaped set remembers.
    const entry = merged && withState(merged, reaped.applyTo(keyIn(row), merged, merged.live, 0));
    if (entry === undefined) return;
    for (const side of [own, mergedEntry(undefined, other, source.until)])
      if (side && droppedDots(side, entry).length > 0) source.displaced?.(key, side);
    const drop = droppedDots(own, entry);
    if (keepsSnapshots) keepForSnapshots(sqlite, [{ kind: 'key', key: keyIn(row), entry, values: [], drop }]);
    if (own === undefined || contentOf(own) !== contentOf(entry)) write.run(key, JSON.stringify(entry));
    for (const { dot } of entry.live) copy.run(key, dotName(dot));
    for (const dot of drop) remove.run(key, dotName(dot));
  };
}

const contentOf = ({ seen, live, changed, arrived }: DatedEntry): string =>
  JSON.stringify([seen, live, changed, arrived]);

export const droppedDots = (before: DatedEntry | undefined, after: DatedEntry | undefined) =>
  (before?.live ?? []).map(({ dot }) => dot).filter((dot) => !versionAt(after?.live ?? [], dot));

/** Adds the source's snapshots that the target lacks ([DAY-5]). The keys must be merged first. No snapshot gets a value of the other side. */
export function mergeSnapshots(target: Sqlite, source: SourcePrefix): void {
  const isFirst = !hasSnapshots(target);
  target.exec(createSnapshotsSql);
  const lacking = `from ${source}days where term > 0 and id not in (select id from main.days)`;
  const first = numberOf(target, `select min(number) ${lacking}`);
  const last = numberOf(target, `select max(number) ${lacking}`);
  // They get numbers below the target's own, so its last snapshot stays the last.
  const taken = 'select number as n from main.days union all select since from main.day_values';
  const shift = numberOf(target, `select min(n) from (${taken})`) - 1 - last;
  const bytes = `ifnull(v.bytes, (select b.bytes from ${source}bytes b where b.key = v.key and b.dot = v.dot))`;
  const isInRoom = `exists (select 1 ${ofRoomSql()} and b.bytes = ${bytes})`;
  target.exec(`
    insert or ignore into main.day_values
      select key, dot, max(since, ${first}) + ${shift},
        iif(${isFirst} and until is null and ${isInRoom}, null, min(ifnull(until, ${last}), ${last}) + ${shift}),
        iif(${isInRoom}, null, ${bytes})
      from ${source}day_values v where exists (select 1 ${lacking} and number between max(since, ${first}) and min(ifnull(until, ${last}), ${last}));
    insert into main.days select number + ${shift}, id, at, count, size, term ${lacking};
    update main.days set at = 0, term = 0 where id in (select id || '${salvagedMark}' from main.days);`);
}

/** Without the keeper's runs, each device asks about all its keys ([SYNC-12]). */
export const forgetRunsSql = "update meta set value = json_remove(value, '$.runs') where name = 'alive'";
