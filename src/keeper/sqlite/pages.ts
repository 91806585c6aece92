/** A room's database as pages of JSON, for a host without files. The invariant: reading pages writes no row. */
import { digest } from '../../core/basics/utf8.ts';
import { createSnapshotsSql, hasSnapshots } from '../../sqlite/snapshots.ts';
import type { Sqlite } from '../../sqlite/sqlite.ts';
import { fromBase64Url, toBase64Url } from '../../wire/base64-url.ts';

/** A blob is an array of its base64url. */
type Cell = string | number | null | [string];
type Row = [table: string, ...cells: Cell[]];

export interface Page {
  readonly rows: readonly Row[];
  readonly isLast: boolean;
}

/** The copied tables, each with the column that orders its rows. */
export const pagedTables = { meta: 'name', entries: 'key', bytes: 'rowid', days: 'number', day_values: 'rowid' };

/** A page is full with this many rows, or this many characters. */
const full = { rows: 10_000, length: 2_000_000 };

const isOfSnapshots = (table: string): boolean => table.startsWith('day');

/** Reads one row at a time: a row may have a megabyte, and a Durable Object has little memory. */
export function* rowsIn(sqlite: Sqlite, table: string, order: string): Generator<Record<string, unknown>> {
  const select = `select ${order} as position, * from ${table}`;
  const next = sqlite.prepare(`${select} where ${order} > ? order by 1 limit 1`);
  for (let found = sqlite.prepare(`${select} order by 1 limit 1`).get(); found !== undefined;) {
    const { position, ...row } = Object(found);
    yield row;
    found = next.get(position);
  }
}

const cellOf = (value: unknown): Cell => (value instanceof Uint8Array ? [toBase64Url(value)] : (value as Cell));

/** The database must not change until the last page. */
export function* pagesOf(sqlite: Sqlite): Generator<Page, undefined> {
  let [rows, length]: [Row[], number] = [[], 0];
  for (const [table, order] of Object.entries(pagedTables)) {
    if (isOfSnapshots(table) && !hasSnapshots(sqlite)) continue;
    for (const row of rowsIn(sqlite, table, order)) {
      if (rows.length >= full.rows || length >= full.length) {
        yield { rows, isLast: false };
        [rows, length] = [[], 0];
      }
      const cells = Object.values(row).map(cellOf);
      rows.push([table, ...cells]);
      for (const cell of cells) length += String(cell).length;
    }
  }
  yield { rows, isLast: true };
}

/** `prefix` precedes the names of the tables. Without one, the tables of snapshots are created when a page needs them. */
export function insertPage(sqlite: Sqlite, { rows }: Page, prefix = ''): void {
  if (prefix === '' && rows.some(([table]) => isOfSnapshots(table))) sqlite.exec(createSnapshotsSql);
  for (const [table, ...cells] of rows) {
    if (!Object.hasOwn(pagedTables, table)) throw new Error('the room has an unknown table: update Tabring');
    const values = cells.map((cell) => (Array.isArray(cell) ? fromBase64Url(cell[0]) : cell));
    sqlite.prepare(`insert into ${prefix}${table} values (${values.map(() => '?')})`).run(...values);
  }
}

/** A digest of the room's keys, deletes and snapshots. It reads no value, since an entry names its values. */
export function contentStamp(sqlite: Sqlite): string {
  let stamp = '';
  const add = (rows: Iterable<unknown>): void => {
    for (const row of rows) stamp = digest(stamp + JSON.stringify(Object.values(Object(row)).map(cellOf)));
  };
  add(sqlite.prepare("select * from meta where name = 'storeId' or name like 'reaped %' order by name").all());
  add(rowsIn(sqlite, 'entries', 'key'));
  if (hasSnapshots(sqlite)) add(rowsIn(sqlite, 'days', 'number'));
  return stamp;
}
