/**
 * Makes the tables of a node's SQLite file, and migrates earlier files ([HOST-13]).
 *
 * Earlier builds made the same tables WITHOUT ROWID, where a row of 1,000 bytes takes more than a page, and never shrank the file.
 * The invariant: all statements work on both layouts. So a file whose migration fails stays in use, and earlier builds open a migrated one.
 */

import { existsSync } from 'node:fs';
import { StorageFailure } from '../../api/ports.ts';
import type { Sqlite } from '../../sqlite/sqlite.ts';
import { fileVersion, numberOf, tables } from '../../sqlite/sqlite.ts';
import type { OpenSqlite } from './sqlite.ts';

/** Up to this size, a file is rebuilt in memory: a container may have no folder for temporary files. */
const inMemoryBytes = 256_000_000;

/** False for a file of a later build, and for one whose first opening was cut short. */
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
  if (numberOf(sqlite, 'select count(*) from pragma_table_list where wr') > 0) migrate(sqlite, path, canShrink);
  sqlite.exec(`
    pragma journal_mode = wal;
    pragma secure_delete = on;
    begin immediate;
    ${tables.map(([name, columns]) => `create table if not exists ${name} (${columns});`).join('')}
    ${version === fileVersion ? '' : `pragma user_version = ${fileVersion};`}
    commit;`);
}

/** Two transactions, of which neither leaves the file much larger. The next opening repeats the one that did not end. */
function migrate(sqlite: Sqlite, path: string, canShrink: boolean): void {
  const bytes = numberOf(sqlite, 'pragma page_count') * numberOf(sqlite, 'pragma page_size');
  // With a write-ahead log, a full disk could take the commit and then refuse the checkpoint, and the log would keep that space.
  sqlite.exec(`pragma journal_mode = truncate; pragma temp_store = ${bytes <= inMemoryBytes ? 'memory' : 'default'}`);
  try {
    if (!canShrink) sqlite.exec('vacuum');
    sqlite.exec(`begin immediate; ${tables.map(rebuilding).join('')} commit;`);
  } catch (error) {
    rollBack(sqlite);
    const needed = Math.ceil((2 * bytes) / 1e6);
    console.warn(
      `${path} works, but was not made smaller (${error}): the next opening tries again, and needs ${needed} MB of free disk`,
    );
  }
}

const rebuilding = ([name, columns]: readonly [string, string]): string => `
  create table rebuilt (${columns});
  insert into rebuilt select * from ${name};
  drop table ${name};
  alter table rebuilt rename to ${name};`;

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

export function rollBack(sqlite: Sqlite): void {
  try {
    sqlite.exec('rollback');
  } catch {
    // SQLite has done so by itself.
  }
}
