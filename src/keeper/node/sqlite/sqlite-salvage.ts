/**
 * Saves what a damaged SQLite file of a node still has ([KEEP-33]). It reads copies, so the damaged file stays as it is.
 * The invariant: the new file names no version whose value it lacks. Peers would not send such a version again.
 */
import { copyFile, open, readFile, rm } from 'node:fs/promises';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { dotName } from '../../../core/ids.ts';
import { isDamage, openSqlite, withSqlite } from '../../../node/sqlite/sqlite.ts';
import { addSums, alteredSql, provideCrc32 } from '../../../node/sqlite/sqlite-sums.ts';
import { prepareTables } from '../../../node/sqlite/sqlite-tables.ts';
import { salvagedEntry } from '../../../runtime/damaged-records.ts';
import { entryIn, withState } from '../../../sqlite/arrivals.ts';
import { createSnapshotsSql, dropSnapshots, salvagedMark, takeValuesSql } from '../../../sqlite/snapshots.ts';
import { numberOf, type Sqlite } from '../../../sqlite/sqlite.ts';
import { damageOf, sizeOf } from './sqlite-check.ts';

const tables = ['meta', 'entries', 'bytes', 'days', 'day_values', 'day_sums'];

/** Other work of the process gets a turn after this many rows. */
const rowsAtOnce = 100;
const rowidMax = 2 ** 40;

/** Of SQLite's file format. */
const header = { magic: 'SQLite format 3\0', pageCountAt: 28, pageBytes: 4096 };

/** Writes a sound file to `target`. Rejects with the system's error, as on a full disk. */
export async function salvage(damaged: string, target: string): Promise<void> {
  withSqlite(target, {}, (sqlite) => prepareTables(sqlite, target));
  const firstPage = (await readFile(target)).subarray(0, header.pageBytes);
  const copy = `${target}.damaged`;
  const sqlite = openSqlite(target);
  try {
    sqlite.exec(`pragma journal_mode = memory; begin; ${createSnapshotsSql}`);
    if (sizeOf(damaged) > 0) {
      await copyReadable(damaged, copy, firstPage);
      await copyRows(copy, sqlite);
    }
    await dropUnsound(sqlite);
    if (numberOf(sqlite, 'select count(*) from days') === 0) dropSnapshots(sqlite);
    sqlite.exec('commit');
  } finally {
    sqlite.close();
    for (const end of ['', '-wal', '-shm']) await rm(copy + end, { force: true });
  }
}

async function copyReadable(damaged: string, copy: string, firstPage: Buffer): Promise<void> {
  await copyFile(damaged, copy);
  // If the file is sound by itself, the log is that of another file: a backup was copied over a crashed folder.
  if (damageOf(copy) === undefined) return;
  if (sizeOf(`${damaged}-wal`) > 0) await copyFile(`${damaged}-wal`, `${copy}-wal`);
  await using file = await open(copy, 'r+');
  const { buffer } = await file.read(Buffer.alloc(header.magic.length), { position: 0 });
  // The first page says where the tables begin, which is the same in each new file.
  if (buffer.toString() !== header.magic) await file.write(firstPage, 0, firstPage.length, 0);
  // SQLite refuses a file that is shorter than its count of pages. Without a count, it takes the size.
  await file.write(Buffer.alloc(4), 0, 4, header.pageCountAt);
}

async function copyRows(path: string, target: Sqlite): Promise<void> {
  const source = openSqlite(path, { readOnly: true });
  try {
    for (const table of tables) {
      const names = target
        .prepare('select name from pragma_table_info(?)')
        .all(table)
        .map((row) => Object(row).name);
      const insert = target.prepare(`insert or ignore into ${table} values (${names.map(() => '?')})`);
      await inTurns(readableRows(source, table), (row) => insert.run(...names.map((name) => bindable(row[name]))));
    }
  } finally {
    source.close();
  }
}

/** Node.js binds an empty blob that it has read as null. */
const bindable = (value: unknown): unknown =>
  value instanceof Uint8Array && value.length === 0 ? new Uint8Array(new ArrayBuffer(1), 0, 0) : value;

type Row = Readonly<Record<string, unknown>>;

async function inTurns(rows: Iterable<unknown>, use: (row: Row) => unknown): Promise<void> {
  let count = 0;
  for (const row of rows) {
    use(Object(row));
    if (++count % rowsAtOnce === 0) await nextTurn();
  }
}

const unreadable = Symbol('unreadable');

function attempt<T>(read: () => T): T | typeof unreadable {
  try {
    return read();
  } catch (error) {
    // Damage can also make a number too large for JavaScript.
    if (isDamage(error) || Object(error).code === 'ERR_OUT_OF_RANGE') return unreadable;
    throw error;
  }
}

/** Steps over damaged pages, in strides that grow by a hundredth. */
function* readableRows(source: Sqlite, table: string): Generator<unknown> {
  const found = attempt(() => source.prepare('select 1 from pragma_table_list where name = ? and not wr').get(table));
  if (found === unreadable || found === undefined) return;
  const next = source.prepare(`select rowid, * from ${table} where rowid >= ? order by rowid limit 1`);
  for (let from = 0, failures = 0; from < rowidMax;) {
    const row = attempt(() => next.get(from));
    if (row === undefined) return;
    if (row === unreadable || Object(row).rowid < from) {
      from += Math.floor(1.01 ** failures++);
    } else {
      [from, failures] = [Object(row).rowid + 1, 0];
      yield row;
    }
  }
}

async function dropUnsound(sqlite: Sqlite): Promise<void> {
  provideCrc32(sqlite);
  sqlite.exec(`
    delete from meta where name in ('history', 'alive') and not json_valid(value);
    delete from entries where entry is null or not json_valid(entry);
    delete from bytes where (key, dot) in (${alteredSql.entries});
    update day_values set bytes = null where (key, dot) in (${alteredSql.day_sums});
    update days set id = rtrim(id, '${salvagedMark}') || '${salvagedMark}';`);
  const value = sqlite.prepare('select 1 from bytes where key = ? and dot = ? and length(bytes) = ?');
  const replace = sqlite.prepare('update entries set entry = ? where key = ?');
  const remove = sqlite.prepare('delete from entries where key = ?');
  await inTurns(sqlite.prepare('select key, entry from entries').all(), ({ key, entry }) => {
    const stored = entryIn({ entry });
    // An empty value may have no row.
    const saved = salvagedEntry(
      stored,
      ({ dot, size }) => size === 0 || value.get(key, dotName(dot), size) !== undefined,
    );
    return stored && saved ? replace.run(JSON.stringify(withState(stored, saved)), key) : remove.run(key);
  });
  sqlite.exec(`${takeValuesSql} key in (select key from bytes except select key from entries)`);
  sqlite.exec('delete from bytes where not exists (select 1 from entries where entries.key = bytes.key)');
  addSums(sqlite);
}
