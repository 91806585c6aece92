/** Makes the tables of a node's SQLite file, or runs its migrations ([HOST-13]). */

import { existsSync } from 'node:fs';
import { StorageFailure } from '../../api/ports.ts';
import { migrateToRowIds } from '../../sqlite/migrations/row-ids.ts';
import type { Sqlite } from '../../sqlite/sqlite.ts';
import { fileVersion, numberOf, tables } from '../../sqlite/sqlite.ts';
import type { OpenSqlite } from './sqlite.ts';

/** False for a file of a higher `fileVersion`, and for one whose first opening was cut short. */
export function hasKnownTables(sqlite: Sqlite): boolean {
  return (
    numberOf(sqlite, 'pragma user_version') <= fileVersion && numberOf(sqlite, 'select count(*) from sqlite_schema') > 0
  );
}

/** Makes or migrates the tables. It writes nothing to a file that is up to date, whose disk may be full. Throws a StorageFailure, or SQLite's error. */
export function prepareTables(sqlite: Sqlite, path: string): void {
  const version = numberOf(sqlite, 'pragma user_version');
  if (version > fileVersion)
    throw new StorageFailure('failed', `a newer version of Tabring has written ${path}: update this one`);
  const canShrink = numberOf(sqlite, 'pragma auto_vacuum') > 0;
  // This takes effect in a new file, or at the next vacuum.
  if (!canShrink) sqlite.exec('pragma auto_vacuum = full');
  migrateToRowIds(sqlite, path, canShrink);
  sqlite.exec(`
    pragma journal_mode = wal;
    pragma secure_delete = on;
    begin immediate;
    ${tables.map(([name, columns]) => `create table if not exists ${name} (${columns});`).join('')}
    ${version === fileVersion ? '' : `pragma user_version = ${fileVersion};`}
    commit;`);
}

/** Whether a file that no node has open has neither a key nor the record of a deleted one. False if it cannot be read. */
export function isBlankFile(path: string, openSqlite: OpenSqlite): boolean {
  if (!existsSync(path)) return false;
  let sqlite: Sqlite | undefined;
  try {
    sqlite = openSqlite(path);
    const sql = "select exists (select 1 from entries) or exists (select 1 from meta where name like 'reaped %')";
    return numberOf(sqlite, sql) === 0;
  } catch {
    return false;
  } finally {
    sqlite?.close();
  }
}
