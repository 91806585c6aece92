/** SQLite as Node.js has it. Without it, an error names the version of Node.js that is needed. */

import { createHash } from 'node:crypto';
import { UnsupportedError } from '../../api/errors.ts';
import type { Sqlite } from '../../sqlite/sqlite.ts';

interface SqliteOptions {
  readonly readOnly?: boolean;
}

export type OpenSqlite = (path: string, options?: SqliteOptions) => Sqlite;

const lacking =
  `a node with a folder has its data in SQLite, which Node.js has from version 22.13 on, and this is ${process.versions.node}: ` +
  'install a newer one, as from https://nodejs.org';

/** Throws an UnsupportedError that says which version of Node.js is needed. */
export function sqliteOfNode(): OpenSqlite {
  const Database: unknown = Reflect.get(Object(quietly(() => process.getBuiltinModule('node:sqlite'))), 'DatabaseSync');
  if (typeof Database !== 'function') throw new UnsupportedError('node:sqlite', lacking);
  return (path, options = {}) => Reflect.construct(Database, [path, options]);
}

export function withSqlite<T>(path: string, options: SqliteOptions, use: (sqlite: Sqlite) => T): T {
  const sqlite = sqliteOfNode()(path, options);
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

/** Some versions warn that SQLite is new there: users cannot do anything about that. */
function quietly<T>(load: () => T): T {
  const { emitWarning } = process;
  process.emitWarning = () => undefined;
  try {
    return load();
  } finally {
    process.emitWarning = emitWarning;
  }
}
