/**
 * Up to 1.1.0, a file had its tables WITHOUT ROWID, where a row of 1,000 bytes takes more than a page, and it never shrank ([HOST-13]).
 * The invariant: all statements work on both layouts. So a file whose migration fails stays in use.
 */
import { numberOf, rollBack, type Sqlite, tables } from '../sqlite.ts';

/** Up to this size, a file is rebuilt in memory: a container may have no folder for temporary files. */
const inMemoryBytes = 256_000_000;

/** False only while the migration has failed. */
export const hasRowIdsOfValues = (sqlite: Sqlite): boolean =>
  numberOf(sqlite, "select sql not like '%without rowid%' from sqlite_schema where name = 'bytes'") > 0;

/** Two transactions, of which neither leaves the file much larger. The next opening repeats the one that did not end. */
export function migrateToRowIds(sqlite: Sqlite, path: string, canShrink: boolean): void {
  if (numberOf(sqlite, 'select count(*) from pragma_table_list where wr') === 0) return;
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
      `${path} works, but could not be compacted (${error}): the next opening tries again, and needs ${needed} MB of free disk space`,
    );
  }
}

const rebuilding = ([name, columns]: readonly [string, string]): string => `
  create table rebuilt (${columns});
  insert into rebuilt select * from ${name};
  drop table ${name};
  alter table rebuilt rename to ${name};`;
