/** SQLite as Node.js has it. */

import { createHash } from 'node:crypto';
import builtIn from 'node:sqlite';
import type { Sqlite } from '../../sqlite/sqlite.ts';

interface SqliteOptions {
  readonly readOnly?: boolean;
}

export type OpenSqlite = (path: string, options?: SqliteOptions) => Sqlite;

/** The simulator replaces the class in its module, which a named import would not notice. */
export const openSqlite: OpenSqlite = (path, options = {}) => new builtIn.DatabaseSync(path, options);

export function withSqlite<T>(path: string, options: SqliteOptions, use: (sqlite: Sqlite) => T): T {
  const sqlite = openSqlite(path, options);
  try {
    return use(sqlite);
  } finally {
    sqlite.close();
  }
}

/** Of the rows of a query, in the order of their first column. */
export function digestOf(sqlite: Sqlite, sql: string): string {
  const hash = createHash('sha256');
  for (const row of sqlite.prepare(`${sql} order by 1`).all()) hash.update(JSON.stringify(row));
  return hash.digest('hex');
}

/** The upper bits have more detail than is needed. */
const codeOf = (error: unknown): number => Object(error).errcode & 0xff;

/** SQLITE_CORRUPT or SQLITE_NOTADB. */
export const isDamage = (error: unknown): boolean => [11, 26].includes(codeOf(error));

/** SQLITE_FULL, or SQLITE_IOERR, which a quota and the index of the log give on a full disk. */
export const mayLackSpace = (error: unknown): boolean => [10, 13].includes(codeOf(error));
