/**
 * A node's SQLite database on any host, and its tables.
 *
 *   meta     name      → store id, epoch, history, alive, shards of the reaped set; notes of the host
 *   entries  key       → Entry, in JSON
 *   bytes    key, dot  → values
 *
 * A keeper's file may also have the tables of snapshots.ts.
 */

export interface Statement {
  run(...values: unknown[]): unknown;
  get(...values: unknown[]): unknown;
  all(...values: unknown[]): unknown[];
}

export interface Sqlite {
  /** The bytes in use, on a host that forbids the pragmas for them. */
  readonly databaseSize?: number;
  exec(sql: string): void;
  prepare(sql: string): Statement;
  close(): void;
}

/** The version of the records. A file with a higher one is refused. */
export const fileVersion = 3;

/** Keys are bytes, since text may end at its first NUL. */
export const tables = Object.entries({
  meta: 'name text primary key, value text',
  entries: 'key blob primary key, entry text',
  bytes: 'key blob, dot text, bytes blob, primary key (key, dot)',
});

/** Free pages do not count: the commit gives them back. */
export const usedBytesSql = `select (page_count - freelist_count) * page_size
  from pragma_page_count(), pragma_freelist_count(), pragma_page_size()`;

export const numberOf = (sqlite: Sqlite, sql: string): number =>
  Number(Object.values(Object(sqlite.prepare(sql).get()))[0]);

/** Whether the database has a table or an index with this name. */
export const isInSchema = (sqlite: Sqlite, name: string, schema = 'main'): boolean =>
  numberOf(sqlite, `select exists (select 1 from ${schema}.sqlite_schema where name = '${name}')`) > 0;

export const usedBytesOf = (sqlite: Sqlite): number => sqlite.databaseSize ?? numberOf(sqlite, usedBytesSql);

export function rollBack(sqlite: Sqlite): void {
  try {
    sqlite.exec('rollback');
  } catch {
    // SQLite has done so by itself.
  }
}

/** A key may begin with a byte order mark. */
const decoder = new TextDecoder('utf-8', { ignoreBOM: true });

export const keyIn = (row: unknown): string => decoder.decode(Object(row).key);
