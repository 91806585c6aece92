/** The snapshots of files that are merged or copied ([DAY-5]). */

import { digestOf, withSqlite } from '../../../node/sqlite.ts';
import { lastUseIn } from '../../../sqlite/arrivals.ts';
import { beginDay, dateOf, dayMs, dropDays, hasDays } from '../../../sqlite/days.ts';
import type { Sqlite } from '../../../sqlite/sqlite.ts';
import { numberOf, usedBytesSql } from '../../../sqlite/sqlite.ts';
import { ofBackup } from '../../sqlite/day-expiry.ts';
import { backupDays } from '../../sqlite/merge.ts';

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
