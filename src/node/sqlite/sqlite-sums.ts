/**
 * Checksums of a keeper's values, whose bytes SQLite's own check does not cover ([KEEP-33]). The sums are in an entry's JSON, by dot.
 * Values that only snapshots have use the table day_sums. A value without a sum counts as sound.
 */
import { crc32 } from 'node:zlib';
import { hasSnapshots } from '../../sqlite/snapshots.ts';
import { isInSchema, type Sqlite } from '../../sqlite/sqlite.ts';

export const sumOf = (value: Uint8Array | null): number => crc32(value ?? '');

/** By the table with the sums: the keys and dots of the values that differ from them. All entries must be valid JSON. */
export const alteredSql = {
  entries: `select b.key, b.dot from entries e, json_each(e.entry, '$.sums') s
    cross join bytes b on b.key = e.key and b.dot = s.key where crc32(cast(b.bytes as blob)) is not s.value`,
  day_sums: `select key, dot from day_values v where v.bytes is not null
    and not (select max(sum is crc32(cast(v.bytes as blob))) from day_sums s where s.key = v.key and s.dot = v.dot)`,
};

export const provideCrc32 = (sqlite: Sqlite): void => Object(sqlite).function('crc32', sumOf);

export function hasAlteredValue(sqlite: Sqlite): boolean {
  provideCrc32(sqlite);
  return Object.entries(alteredSql).some(([table, sql]) => isInSchema(sqlite, table) && sqlite.prepare(sql).get());
}

/** For a new file whose values come from checked ones. */
export function addSums(sqlite: Sqlite): void {
  provideCrc32(sqlite);
  sqlite.exec(`update entries as e set entry = json_set(entry, '$.sums',
    json((select json_group_object(dot, crc32(bytes)) from bytes where key = e.key)))`);
  if (hasSnapshots(sqlite))
    sqlite.exec('insert or ignore into day_sums select key, dot, crc32(bytes) from day_values where bytes is not null');
}
