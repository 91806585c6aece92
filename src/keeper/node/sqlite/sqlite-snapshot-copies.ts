/** The snapshots of files that are merged or copied ([DAY-5]). */

import { digestOf, withSqlite } from '../../../node/sqlite/sqlite.ts';
import { lastUseIn } from '../../../sqlite/arrivals.ts';
import { beginSnapshot, dateOf, dayMs, dropSnapshots, hasSnapshots } from '../../../sqlite/snapshots.ts';
import type { Sqlite } from '../../../sqlite/sqlite.ts';
import { numberOf, usedBytesSql } from '../../../sqlite/sqlite.ts';
import { backupDays } from '../../sqlite/merge.ts';
import { ofBackup } from '../../sqlite/snapshot-expiry.ts';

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
        beginSnapshot(sqlite, Math.ceil((now - at) / dayMs) + backupDays, at, ofBackup + dateOf(now) + stateOf(sqlite));
      else if (hasSnapshots(sqlite)) beginSnapshot(sqlite, backupDays, now);
      sqlite.exec('commit');
    });
  return true;
}

/** A copy has other pages than its source. Not each SQLite can count those of a table, so this drops the snapshots on trial. */
export function measureSnapshots(sqlite: Sqlite): void {
  if (!hasSnapshots(sqlite)) return;
  const whole = numberOf(sqlite, usedBytesSql);
  sqlite.exec('begin');
  dropSnapshots(sqlite);
  const bytes = whole - numberOf(sqlite, usedBytesSql);
  sqlite.exec(`rollback; insert or replace into meta values ('dayBytes', ${bytes})`);
}
