/** Finds damage in a node's SQLite file ([KEEP-33]). The invariant: a check never moves SQLite's log into the file, to which it may not belong. */
import { statSync } from 'node:fs';
import { Worker } from 'node:worker_threads';
import { isDamage, withSqlite } from '../../../node/sqlite/sqlite.ts';
import { alteredSql, hasAlteredValue } from '../../../node/sqlite/sqlite-sums.ts';
import { hasKnownTables } from '../../../node/sqlite/sqlite-tables.ts';
import type { Sqlite } from '../../../sqlite/sqlite.ts';

export const sizeOf = (path: string): number => statSync(path, { throwIfNoEntry: false })?.size ?? 0;

/** Changes with each write to the file or to its log. */
export function stampOf(path: string): string {
  const files = [path, `${path}-wal`].map((file) => statSync(file, { bigint: true, throwIfNoEntry: false }));
  return files.map((file) => (file?.size ? `${file.ino} ${file.size} ${file.mtimeNs}` : '')).join();
}

/** Says what is wrong with a file that no node has open; undefined if it is sound. Throws SQLite's error if it cannot tell. */
export function damageOf(path: string): string | undefined {
  if (sizeOf(path) === 0) return 'it is empty or missing';
  const readOnly = sizeOf(`${path}-wal`) > 0;
  try {
    return withSqlite(path, { readOnly }, (sqlite) => {
      // In this mode, SQLite needs no space on the disk.
      if (!readOnly) sqlite.exec('pragma locking_mode = exclusive');
      return damageIn(sqlite);
    });
  } catch (error) {
    if (isDamage(error)) return Object(error).message;
    throw error;
  }
}

/** An empty value may have no row. */
const unsoundRecords = `
  select 1 from meta where name in ('history', 'alive') and not json_valid(value)
  union all
  select 1 from entries where iif(json_valid(entry),
    (select count(*) from json_each(entry, '$.live') where iif(type = 'object', value ->> 'size', 1) > 0)
      > (select count(*) from bytes where bytes.key = entries.key and length(bytes) > 0), true)`;

/** The checks of `damageIn`, as the text of a thread: a bundle of the keeper has no file for it. Any error ends it with the code 1. */
const checkInThread = `
  const builtIn = process.getBuiltinModule;
  const { path, readOnly, queries, alteredSql } = builtIn('node:worker_threads').workerData;
  const sqlite = new (builtIn('node:sqlite').DatabaseSync)(path, { readOnly });
  sqlite.function('crc32', (bytes) => builtIn('node:zlib').crc32(bytes ?? ''));
  const hasTable = sqlite.prepare('select 1 from sqlite_schema where name = ?');
  for (const [table, sql] of Object.entries(alteredSql)) if (hasTable.get(table)) queries.push(sql);
  process.exitCode = Number(queries.some((sql) => sqlite.prepare(sql).get()));
  sqlite.close();`;

/** Reads the file on another thread. After false, `damageOf` says whether and how it is damaged. */
export function isSurelySound(path: string): Promise<boolean> {
  const queries = ["select 1 from pragma_integrity_check() where integrity_check != 'ok'", unsoundRecords];
  const workerData = { path, readOnly: sizeOf(`${path}-wal`) > 0, queries, alteredSql };
  return new Promise<boolean>((resolve) => {
    new Worker(checkInThread, { eval: true, execArgv: ['--no-warnings'], workerData })
      .on('error', () => undefined)
      .on('exit', (code) => resolve(code === 0));
  }).catch(() => false);
}

function damageIn(sqlite: Sqlite): string | undefined {
  if (!hasKnownTables(sqlite)) return undefined;
  const verdict = String(Object(sqlite.prepare('pragma integrity_check(1)').get()).integrity_check);
  if (verdict !== 'ok') return verdict.split('\n').at(-1);
  if (sqlite.prepare(unsoundRecords).get() !== undefined) return 'a record is unreadable, or lacks its value';
  return hasAlteredValue(sqlite) ? 'a value differs from its checksum' : undefined;
}
