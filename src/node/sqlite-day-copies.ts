/** Carries a room's earlier days into a file that replaces the room's ([DAY-5]). The invariant: no day gets a value of another file. */

import { lastUseIn } from '../sqlite/arrivals.ts';
import { ofBackup } from '../sqlite/day-expiry.ts';
import { beginDay, createDaysSql, dateOf, dayMs, dropDays, hasDays, ofRoomSql, salvagedMark } from '../sqlite/days.ts';
import type { Sqlite } from '../sqlite/sqlite.ts';
import { numberOf, usedBytesSql } from '../sqlite/sqlite.ts';
import { digestOf, withSqlite } from './sqlite.ts';

const lacking = 'from source.days where term > 0 and id not in (select id from main.days)';

/** Adds the days of the file at `path` that the target lacks. The target must have all its values already. */
export function copyDays(target: Sqlite, path: string): void {
  target.prepare('attach ? as source').run(path);
  if (hasDays(target, 'source')) {
    const isFirst = !hasDays(target);
    target.exec(`begin; ${createDaysSql}`);
    const first = numberOf(target, `select min(number) ${lacking}`);
    const last = numberOf(target, `select max(number) ${lacking}`);
    // They get numbers below the target's own, so its last day stays the last.
    const taken = 'select number as n from main.days union all select since from main.day_values';
    const shift = numberOf(target, `select min(n) from (${taken})`) - 1 - last;
    const bytes = `ifnull(v.bytes, (select b.bytes ${ofRoomSql('source')}))`;
    const isInRoom = `exists (select 1 ${ofRoomSql()} and b.bytes = ${bytes})`;
    target.exec(`
      insert or ignore into main.day_values
        select key, dot, max(since, ${first}) + ${shift},
          iif(${isFirst} and until is null and ${isInRoom}, null, min(ifnull(until, ${last}), ${last}) + ${shift}),
          iif(${isInRoom}, null, ${bytes})
        from source.day_values v where exists (select 1 ${lacking} and number between max(since, ${first}) and min(ifnull(until, ${last}), ${last}));
      insert into main.days select number + ${shift}, id, at, count, size, term ${lacking};
      update main.days set at = 0, term = 0 where id in (select id || '${salvagedMark}' from main.days);
      commit;`);
  }
  target.exec('detach source');
}

/** For how many days after a restore members can go back to the state of its backup. */
export const backupDays = 7;

/**
 * A merge keeps the deletes of all sides. So if the files differ, each gets a snapshot, by which a member can undo those ([DAY-5]).
 * Returns whether they differ.
 */
export function snapshotBeforeMerge(own: string | undefined, backups: readonly string[]): boolean {
  const now = Date.now();
  const stateOf = (sqlite: Sqlite) => digestOf(sqlite, 'select hex(key) || dot from bytes').slice(0, 16);
  const paths = own === undefined ? backups : [own, ...backups];
  if (new Set(paths.map((path) => withSqlite(path, {}, stateOf))).size < 2) return false;
  for (const path of paths)
    withSqlite(path, {}, (sqlite) => {
      const at = Math.min(now, lastUseIn(sqlite) || now);
      sqlite.exec('begin');
      if (path !== own)
        beginDay(sqlite, Math.ceil((now - at) / dayMs) + backupDays, at, ofBackup + dateOf(now) + stateOf(sqlite));
      else if (hasDays(sqlite)) beginDay(sqlite, backupDays, now);
      sqlite.exec('commit');
    });
  return true;
}

/** A copy has other pages than its source. Not each SQLite can count those of a table, so this drops the days on trial. */
export function measureDays(sqlite: Sqlite): void {
  if (!hasDays(sqlite)) return;
  const whole = numberOf(sqlite, usedBytesSql);
  sqlite.exec('begin');
  dropDays(sqlite);
  const bytes = whole - numberOf(sqlite, usedBytesSql);
  sqlite.exec(`rollback; insert or replace into meta values ('dayBytes', ${bytes})`);
}
