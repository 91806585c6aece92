/**
 * Sifts and merges a closed room within its own database ([SEC-26]). The invariant: each is one transaction, and can be repeated.
 *
 *   source_…    the tables of a twin or a backup, from its first page until the merge
 *   displaced   the entries that have lost a version in a restore. Snapshots have their values
 */

import { utf8Of } from '../../core/basics/utf8.ts';
import { dotName } from '../../core/ids.ts';
import { entryIn, mergedEntry } from '../../sqlite/arrivals.ts';
import { moveInlineValues } from '../../sqlite/inline-values.ts';
import { hasSnapshots, keepForSnapshots, snapshotBytesSql } from '../../sqlite/snapshots.ts';
import { keyIn, numberOf } from '../../sqlite/sqlite.ts';
import { applyKey, type KeyWrite } from '../../sqlite/storage.ts';
import { soundShard } from '../../wire/stored.ts';
import { droppedDots, forgetRunsSql, type KeySource, keyMerger, mergeSnapshots } from '../sqlite/merge.ts';
import { insertPage, type Page, pagedTables, rowsIn } from '../sqlite/pages.ts';
import { reapedSetOf } from '../sqlite/replicas.ts';
import type { ObjectSqlite } from './object-sqlite.ts';

const sourceSql = `
  create table if not exists source_meta (name text, value text);
  create table if not exists source_entries (key blob, entry text);
  create table if not exists source_bytes (key blob, dot text, bytes blob, primary key (key, dot));
  create table if not exists source_days (number integer primary key, id text, at int, count int, size int, term int);
  create table if not exists source_day_values (key blob, dot text, since int, until int, bytes blob)`;

export function stagePage(sqlite: ObjectSqlite, page: Page): void {
  sqlite.transact(() => {
    sqlite.exec(sourceSql);
    insertPage(sqlite, page, 'source_');
  });
}

export function dropStaged(sqlite: ObjectSqlite): void {
  if (!sqlite.hasTable('source_meta')) return;
  sqlite.transact(() => {
    for (const table of Object.keys(pagedTables)) sqlite.exec(`drop table source_${table}`);
  });
}

/** With a finite `until`, the source gives neither its node nor its reaped set. */
export function mergeStaged(sqlite: ObjectSqlite, source: Omit<KeySource, 'values'>): void {
  sqlite.transact(() => {
    moveInlineValues(sqlite);
    const reaped = reapedSetOf(sqlite);
    const mergeKey = keyMerger(sqlite, reaped, { ...source, values: 'source_bytes' });
    if (source.until === Infinity) {
      sqlite.exec(`replace into meta select * from source_meta
        where name in ('storeId', 'token', 'epoch', 'history', 'alive') and not exists (select 1 from meta where name = 'storeId')`);
      const shards = sqlite.rows<{ value: string }>(
        "select value from source_meta where name like 'reaped %' and json_valid(value)",
      );
      if (reaped.add(shards.flatMap(({ value }) => soundShard(JSON.parse(value))?.records ?? [])))
        for (const { key } of rowsIn(sqlite, 'entries', 'key')) mergeKey({ key });
      reaped.save(true);
    }
    for (const row of rowsIn(sqlite, 'source_entries', 'rowid')) mergeKey(row);
    if (numberOf(sqlite, 'select exists (select 1 from source_days)')) {
      const before = sqlite.databaseSize;
      mergeSnapshots(sqlite, 'source_');
      sqlite.exec(`replace into meta values ('dayBytes', ${snapshotBytesSql} + ${sqlite.databaseSize - before})`);
    }
    sqlite.exec(forgetRunsSql);
  });
}

export function noteDisplaced(sqlite: ObjectSqlite, key: Uint8Array, entry: object): void {
  sqlite.exec('create table if not exists displaced (at int, key blob, entry text)');
  sqlite.exec('insert into displaced values (?, ?, ?)', Date.now(), key, JSON.stringify(entry));
}

/** Keeps only the versions that the room had before this wall time. The room gets a new node, without a ring. */
export function sift(sqlite: ObjectSqlite, until: number): void {
  const writes = sqlite
    .rows("select key, entry from entries where entry ->> 'changed' >= ?", until)
    .map((row): KeyWrite => {
      const own = entryIn(row);
      const entry = mergedEntry(undefined, own, until);
      return { kind: 'key', key: keyIn(row), entry, values: [], drop: droppedDots(own, entry) };
    });
  const setAside = sqlite.prepare('insert into aside select ?, key, dot, bytes from bytes where key = ? and dot = ?');
  sqlite.transact(() => {
    moveInlineValues(sqlite);
    for (const { key, drop } of writes) for (const dot of drop) setAside.run(Date.now(), utf8Of(key), dotName(dot));
    if (hasSnapshots(sqlite)) keepForSnapshots(sqlite, writes);
    for (const write of writes) applyKey({ sqlite, statements: new Map() }, write);
    sqlite.exec("delete from meta where name != 'dayBytes'");
    if (hasSnapshots(sqlite) && sqlite.hasTable('displaced')) mergeDisplaced(sqlite, until);
  });
}

/** A restore since the revocation has obeyed the deletes of a phone that it did not know to be revoked. */
function mergeDisplaced(sqlite: ObjectSqlite, until: number): void {
  const values = '(select * from day_values where bytes is not null)';
  const mergeKey = keyMerger(sqlite, reapedSetOf(sqlite), { values, until });
  const hasValue = sqlite.prepare(`select 1 from ${values} where key = ?1 and dot = ?2
    union all select 1 from bytes where key = ?1 and dot = ?2`);
  for (const row of sqlite.rows('select key, entry from displaced where at >= ?', until))
    if (entryIn(row)?.live.every(({ dot }) => hasValue.get(row.key, dotName(dot)))) mergeKey(row);
}
