/**
 * The earlier days of a kept room, in its own SQLite file ([DAY-1]). A *day* is the room as it was before the first change of a date.
 *
 *   days         number           → id, wall time in ms, and the count and bytes of its values
 *   day_values   key, dot, since  → the value is in the days `since` to `until`, or in all later ones. `bytes` is null while the room has it
 *
 * The invariant: only its age ends a day. Each has at most what the room had, so their number bounds their disk ([DAY-3]).
 * Numbers order the days, since the clock may go back. The tables exist only while there are days. Callers make the transactions.
 */
import { dotName } from '../core/ids.ts';
import type { Write } from '../core/storage.ts';
import { randomId } from '../runtime/random-id.ts';
import type { Sqlite } from './sqlite.ts';
import { numberOf, usedBytesSql } from './sqlite-tables.ts';

const dayMs = 86_400_000;

export interface DayRules {
  /** A day ends after this many. */
  readonly days: number;
  readonly roomBytes: number;
  /** Wall time in ms of the server's start or the room's restore. Devices may then repeat a deletion, so a further day begins ([DAY-5]). */
  readonly loadedAt: number;
}

export const dayColumns = {
  days: ['number', 'id', 'at', 'count', 'size'],
  day_values: ['key', 'dot', 'since', 'until', 'bytes'],
};

/** The checks keep foreign rows out when a damaged file is saved. */
export const createDaysSql = `
  create table if not exists main.days (number int primary key, id text, at int, count int, size int,
    check (typeof(number) = 'integer' and typeof(id) = 'text' and at + count + size is not null));
  create table if not exists main.day_values (key blob, dot text, since int, until int, bytes blob, primary key (key, dot, since),
    check (typeof(key) = 'blob' and typeof(dot) = 'text' and typeof(since) = 'integer'));`;

/** For a row `v` of day_values. */
export const isInDaySql = (number: string): string => `${number} between v.since and ifnull(v.until, ${number})`;
export const ofRoomSql = (schema = 'main'): string => `from ${schema}.bytes b where b.key = v.key and b.dot = v.dot`;

const lastDay = '(select max(number) from main.days)';

/** Takes the bytes of values that are about to leave the room. A condition follows. */
export const takeValuesSql = `update day_values as v
  set bytes = (select b.bytes ${ofRoomSql()}), until = ifnull(until, ${lastDay}) where v.bytes is null and`;

export const hasDays = (sqlite: Sqlite, schema = 'main'): boolean =>
  numberOf(sqlite, `select count(*) from ${schema}.sqlite_schema where name = 'days'`) > 0;

/** The part of the file that does not count for the room's limit. */
export const dayBytesSql = "ifnull((select cast(value as integer) from meta where name = 'dayBytes'), 0)";

/** No page belongs to two tables, so the file's growth is that of the days. */
function counting(sqlite: Sqlite, work: () => void): void {
  const before = numberOf(sqlite, usedBytesSql);
  work();
  const growth = numberOf(sqlite, usedBytesSql) - before;
  if (growth !== 0) sqlite.exec(`insert or replace into meta values ('dayBytes', ${dayBytesSql} + ${growth})`);
}

export function dropDays(sqlite: Sqlite): void {
  sqlite.exec("drop table if exists day_values; drop table if exists days; delete from meta where name = 'dayBytes'");
}

/** A write that brings or removes a value. */
export const isChange = (write: Write): write is Extract<Write, { kind: 'key' }> =>
  write.kind === 'key' && (write.entry === undefined || write.values.length + write.drop.length > 0);

/** Whether the next change needs a new day. Dates are those of UTC. */
export function isDayDue(sqlite: Sqlite, { roomBytes, loadedAt }: DayRules, now: number): boolean {
  if (!hasDays(sqlite)) return true;
  const at = numberOf(sqlite, `select max(at) from days where number = ${lastDay}`);
  if (Math.floor(at / dayMs) !== Math.floor(now / dayMs)) return true;
  return at < loadedAt && loadedAt <= now && numberOf(sqlite, `select ${dayBytesSql}`) < roomBytes;
}

/** Makes a day of the room as it is. That copies no value. */
export function beginDay(sqlite: Sqlite, { days }: DayRules, now: number): void {
  counting(sqlite, () => {
    sqlite.exec(createDaysSql);
    const taken = `select ${lastDay} as n union all select max(since, ifnull(until, since)) from day_values`;
    const number = numberOf(sqlite, `select max(n) from (${taken})`) + 1;
    // Damage or an earlier build may have removed values unnoticed.
    sqlite.exec(`
      update day_values as v set until = ${number - 1} where until is null and not exists (select 1 ${ofRoomSql()});
      insert or ignore into day_values select key, dot, ${number}, null, null from bytes b
        where not exists (select 1 from day_values v where v.key = b.key and v.dot = b.dot and until is null);`);
    sqlite
      .prepare(`insert into days select ${number}, ?, ?, count(*), total(length(bytes)) from bytes`)
      .run(randomId(), now);
  });
  expireDays(sqlite, days, now);
}

/** Runs before these writes, in their transaction. */
export function keepForDays(sqlite: Sqlite, writes: readonly Write[]): void {
  const ofKey = sqlite.prepare(`${takeValuesSql} key = ?`);
  const ofDot = sqlite.prepare(
    `${takeValuesSql} key = ? and dot = ? and exists (select 1 ${ofRoomSql()} and b.bytes is not ?)`,
  );
  counting(sqlite, () => {
    for (const { key, entry, values, drop } of writes.filter(isChange)) {
      const name = Buffer.from(key);
      if (entry === undefined) ofKey.run(name);
      for (const dot of drop) ofDot.run(name, dotName(dot), null);
      // A faulty node may use a dot twice ([VER-19]).
      for (const [dot, value] of values) ofDot.run(name, dotName(dot), value);
    }
  });
}

/** Writes nothing unless a day is too old. A day of a clock that was ahead ends when enough others have followed it. */
export function expireDays(sqlite: Sqlite, days: number, now: number): void {
  if (!hasDays(sqlite)) return;
  const isOld = `at <= ${now - days * dayMs} or (at > ${now + dayMs} and number < ${lastDay} - ${days})`;
  if (days === 0 || numberOf(sqlite, `select count(*) from days where not (${isOld})`) === 0) {
    dropDays(sqlite);
  } else if (numberOf(sqlite, `select count(*) from days where ${isOld}`) > 0) {
    counting(sqlite, () =>
      sqlite.exec(`
        delete from days where ${isOld};
        delete from day_values as v where not exists (select 1 from days where ${isInDaySql('number')});`),
    );
  }
}
