/** The SQLite of a Durable Object, with the interface of Node's. It forbids `begin`, `attach` and most pragmas. */
import type { Sqlite, Statement } from '../../sqlite/sqlite.ts';
import type { ObjectStorage } from './platform.ts';

export class ObjectSqlite implements Sqlite {
  readonly #storage: ObjectStorage;
  /** So many bytes do not count for `databaseSize`. */
  uncountedBytes = 0;

  constructor(storage: ObjectStorage) {
    this.#storage = storage;
  }

  get databaseSize(): number {
    return this.#storage.sql.databaseSize - this.uncountedBytes;
  }

  rows<Row = Record<string, unknown>>(sql: string, ...values: unknown[]): Row[] {
    const rows = this.#storage.sql.exec(sql, ...values).toArray();
    for (const row of rows)
      for (const [name, value] of Object.entries(row))
        if (value instanceof ArrayBuffer) row[name] = new Uint8Array(value);
    return rows as Row[];
  }

  exec(sql: string, ...values: unknown[]): void {
    this.rows(sql, ...values);
  }

  /** The runtime has its own cache of statements. */
  prepare(sql: string): Statement {
    const all = (...values: unknown[]): unknown[] => this.rows(sql, ...values);
    return { all, run: all, get: (...values) => all(...values)[0] };
  }

  hasTable(name: string): boolean {
    return this.rows('select 1 from sqlite_schema where name = ? limit 1', name).length > 0;
  }

  transact<T>(work: () => T): T {
    return this.#storage.transactionSync(work);
  }

  close(): void {
    // The database is open for as long as its object.
  }
}
