/**
 * The snapshots of a kept room, in its own database ([DAY-1]). The stored format calls them *days*. docs/design/restores.md has the reasons.
 *
 *   days         number           → id, wall time in ms, the count and bytes of its values, and for how many days it stays (0: not available)
 *   day_values   key, dot, since  → the value is in the snapshots `since` to `until`, or in all later ones. `bytes` is null while the room has it
 *   day_sums     key, dot         → the checksum of a value that has left the room, on a host that makes checksums
 *
 * The invariant: while the index `day_values_ended` exists, the values that the last snapshot lacks have the highest rowids of `bytes`.
 * So a snapshot reads only what has changed. Numbers order the snapshots, since the clock may go back. Callers make the transactions.
 */

import { utf8Of } from '../core/basics/utf8.ts';
import { sizeOf } from '../core/dynamo/version/state.ts';
import { allRecords } from '../core/file-keys.ts';
import { dotName } from '../core/ids.ts';
import type { Write } from '../core/storage.ts';
import { randomId } from '../runtime/random-id.ts';
import { allDocuments } from '../store/extensions/document-tools.ts';
import { entryIn } from './arrivals.ts';
import { hasInlineValues, moveInlineValues } from './inline-values.ts';
import { addEmptyValuesSql } from './migrations/empty-values.ts';
import { hasRowIdsOfValues } from './migrations/row-ids.ts';
import { isInSchema, numberOf, type Sqlite, usedBytesOf } from './sqlite.ts';

const minuteMs = 60_000;
export const dayMs = 86_400_000;
/** A change of this kind gets a snapshot, unless the last minute has this many. */
const perMinute = { edit: 1, delete: 5, restore: 10 };

export interface SnapshotRules {
  /** A snapshot expires after this many days. */
  readonly days: number;
  readonly roomBytes: number;
  /** Wall time in ms at which the last restore or merge has begun. */
  readonly restoredAt: number;
}

const createSumsSql = 'create table if not exists main.day_sums (key blob, dot text, sum int, unique (key, dot, sum))';

/** The checks keep foreign rows out when a damaged file is saved. */
export const createSnapshotsSql = `
  create table if not exists main.days (number int primary key, id text, at int, count int, size int, term int,
    check (typeof(number) = 'integer' and typeof(id) = 'text' and at + count + size + term is not null));
  create table if not exists main.day_values (key blob, dot text, since int, until int, bytes blob, primary key (key, dot, since),
    check (typeof(key) = 'blob' and typeof(dot) = 'text' and typeof(since) = 'integer'));
  ${createSumsSql};`;

/** For a row `v` of day_values. */
export const isInSnapshotSql = (number: string): string => `${number} between v.since and ifnull(v.until, 1e15)`;
export const ofRoomSql = (schema = 'main'): string => `from ${schema}.bytes b where b.key = v.key and b.dot = v.dot`;

export const lastSnapshot = '(select max(number) from main.days)';
/** For a row `b` of bytes. With `exists`, the SQLite of Durable Objects reads a row for each value of the room. */
export const isListed = '(select count(*) from day_values v where v.key = b.key and v.dot = b.dot and until is null)';

/** The values that have come since the last snapshot, and those that have gone. Both need the index. */
const added = `from bytes b where rowid > ifnull((select rowid from bytes b where ${isListed} order by rowid desc limit 1), 0)`;
const ended = `from day_values where until = ${lastSnapshot}`;

/** To delete text or a file adds a value, which is no reason for a second snapshot in the middle of a wipe. */
const tracesOfDeletes = [allDocuments, allRecords];
const isNoTraceOfDelete = (key: string): boolean => !tracesOfDeletes.some((prefix) => key.startsWith(prefix));
const isNoTraceOfDeleteSql = tracesOfDeletes.map((prefix) => `cast(key as text) not glob '${prefix}*'`).join(' and ');

/** Ends the id of a snapshot from a damaged file. A whole copy of that snapshot replaces it. */
export const salvagedMark = '!';

/** Takes the bytes of values that are about to leave the room. A condition follows. */
export const takeValuesSql = `update day_values as v
  set bytes = (select b.bytes ${ofRoomSql()}), until = ifnull(until, ${lastSnapshot}) where v.bytes is null and`;

export const hasSnapshots = (sqlite: Sqlite, schema = 'main'): boolean => isInSchema(sqlite, 'days', schema);

const counterSql = (name: string): string =>
  `ifnull((select cast(value as integer) from meta where name = '${name}'), 0)`;

/** The part of the file that does not count for the room's limit. */
export const snapshotBytesSql = counterSql('dayBytes');

/** No page belongs to two tables, so the file's growth is that of the snapshots. `dateBytes` is their growth on the last one's date. */
export function counting(sqlite: Sqlite, work: () => void, isOfDate = false): void {
  const before = usedBytesOf(sqlite);
  work();
  const growth = usedBytesOf(sqlite) - before;
  const add = (name: string) => sqlite.exec(`replace into meta values ('${name}', ${counterSql(name)} + ${growth})`);
  if (growth !== 0) add('dayBytes');
  if (growth > 0 || isOfDate) add('dateBytes');
}

export function dropSnapshots(sqlite: Sqlite): void {
  for (const table of ['day_values', 'day_sums', 'days']) sqlite.exec(`drop table if exists ${table}`);
  sqlite.exec("delete from meta where name in ('dayBytes', 'dateBytes', 'firstSurplus')");
}

/** A write that brings or removes a value. */
export const isChange = (write: Write): write is Extract<Write, { kind: 'key' }> =>
  write.kind === 'key' &&
  (write.entry === undefined ||
    write.values.length + write.drop.length > 0 ||
    write.entry.live.some(({ size }) => size === 0));

/** A deleted file or seed leaves a short marker, which may be sealed. So each write counts that leaves its key at most half of its bytes. */
function hasDelete(sqlite: Sqlite, writes: readonly Write[]): boolean {
  const halves = (key: string, size: number): boolean => {
    const { live = [] } = entryIn(sqlite.prepare('select entry from entries where key = ?').get(utf8Of(key))) ?? {};
    return live.length > 0 && sizeOf(live) >= 2 * size;
  };
  return writes
    .filter(isChange)
    .some(({ key, entry, drop }) => drop.length > 0 && halves(key, sizeOf(entry?.live ?? [])));
}

/** In UTC. */
export const dateOf = (at: number): number => Math.floor(at / dayMs);

/** The time of the n-th last snapshot; 0 if there is none. */
const timeOf = (sqlite: Sqlite, n: number): number =>
  numberOf(sqlite, `select at from days order by number desc limit 1 offset ${n - 1}`) || 0;

/** Whether these writes need a snapshot first. */
export function isSnapshotDue(
  sqlite: Sqlite,
  rules: SnapshotRules,
  now: number,
  writes: readonly Write[] = [],
): boolean {
  const lastAt = hasSnapshots(sqlite) ? timeOf(sqlite, 1) : 0;
  if (dateOf(lastAt) !== dateOf(now)) return true;
  const allows = (most: number): boolean => Math.abs(now - timeOf(sqlite, most)) >= minuteMs;
  const hasAny = (values: string): boolean =>
    !isInSchema(sqlite, 'day_values_ended') || numberOf(sqlite, `select exists (select 1 ${values})`) > 0;
  const isRestore = lastAt < rules.restoredAt && rules.restoredAt <= now;
  if (allows(isRestore ? perMinute.restore : perMinute.edit))
    return hasAny(added) || hasAny(ended) || hasInlineValues(sqlite);
  // A restore shortens values too, and a further snapshot would show it half done.
  const isRestoring = Math.abs(now - rules.restoredAt) < minuteMs;
  const suspects = writes
    .filter(isChange)
    .filter(({ key, entry }) => !isRestoring || !entry?.live.length || key.startsWith(allRecords));
  if (!hasDelete(sqlite, suspects) || !allows(perMinute.delete)) return false;
  return hasAny(`${added} and ${isNoTraceOfDeleteSql}`) || hasInlineValues(sqlite, isNoTraceOfDelete);
}

/** Takes a snapshot of the room as it is, which stays for `term` days. That copies no value. */
export function beginSnapshot(sqlite: Sqlite, term: number, at: number, id = randomId()): void {
  moveInlineValues(sqlite);
  counting(sqlite, () => {
    const { number, count, size } = isInSchema(sqlite, 'day_values_ended') ? listAdded(sqlite) : listAll(sqlite);
    if (dateOf(timeOf(sqlite, 1)) !== dateOf(at))
      sqlite.exec("delete from meta where name in ('dateBytes', 'firstSurplus')");
    sqlite.prepare('insert into days values (?, ?, ?, ?, ?, ?)').run(number, id, at, count, size, term);
  });
}

/**
 * Like `beginSnapshot`, within the disk space of one date ([DAY-2]). Once its snapshots have grown by the room's limit, further ones are *surplus*.
 * At twice the limit, the oldest surplus ones make way. So a member can push out neither the first snapshots of a date nor an earlier date.
 */
export function takeSnapshot(sqlite: Sqlite, { days, roomBytes }: SnapshotRules, now: number): void {
  beginSnapshot(sqlite, days, now);
  const spent = (): number => numberOf(sqlite, `select ${counterSql('dateBytes')}`);
  if (spent() < roomBytes) return;
  sqlite.exec(`insert or ignore into meta values ('firstSurplus', ${lastSnapshot})`);
  const oldest =
    sqlite.prepare(`select number from days where number >= ${counterSql('firstSurplus')} and number < ${lastSnapshot}
    and at / ${dayMs} = ${dateOf(now)} order by number limit 1`);
  while (spent() >= 2 * roomBytes) {
    const { number } = Object(oldest.get());
    if (number === undefined) return;
    const sql = `delete from days where number = ${number};
      delete from day_values as v where until = ${number} and not exists (select 1 from days where ${isInSnapshotSql('number')})`;
    counting(sqlite, () => sqlite.exec(sql), true);
  }
}

type Totals = Readonly<Record<'number' | 'count' | 'size', number>>;

function listAdded(sqlite: Sqlite): Totals {
  const change = (sum: string): string => `(select ${sum} ${added}) - (select ${sum} ${ended})`;
  const sql = `select number + 1 as number, count + ${change('count(*)')} as count, size + ${change('total(length(bytes))')} as size
    from days where number = ${lastSnapshot}`;
  const totals: Totals = Object(sqlite.prepare(sql).get());
  sqlite.exec(`insert into day_values select key, dot, ${totals.number}, null, null ${added}`);
  return totals;
}

/** For a file's first snapshot, and for the first after a repair or a merge, which may have removed values unnoticed. */
function listAll(sqlite: Sqlite): Totals {
  sqlite.exec(createSnapshotsSql + addEmptyValuesSql);
  const taken = `select ${lastSnapshot} as n union all select max(since, ifnull(until, since)) from day_values`;
  const number = numberOf(sqlite, `select max(n) from (${taken})`) + 1;
  sqlite.exec(`
    delete from meta where name = 'firstSurplus';
    update day_values as v set until = ${number - 1} where until is null and not exists (select 1 ${ofRoomSql()});
    insert or ignore into day_values select key, dot, ${number}, null, null from bytes b where not ${isListed};`);
  if (hasRowIdsOfValues(sqlite))
    sqlite.exec('create index day_values_ended on day_values (until) where until is not null');
  const totals = sqlite.prepare('select count(*) as count, total(length(bytes)) as size from bytes').get();
  return { ...Object(totals), number };
}

/** Runs before these writes, in their transaction. */
export function keepForSnapshots(sqlite: Sqlite, writes: readonly Write[]): void {
  const stored = sqlite.prepare('select dot from bytes where key = ?');
  const shared = sqlite.prepare('select 1 from day_values where key = ? and dot = ? and bytes is null');
  const leaving = writes.filter(isChange).flatMap(({ key, entry, values, drop }) => {
    const name = utf8Of(key);
    // A faulty node may use a dot twice ([VER-8]).
    const dots = entry
      ? [...drop, ...values.map(([dot]) => dot)].map(dotName)
      : stored.all(name).map((row) => Object(row).dot);
    return dots.filter((dot) => shared.get(name, dot)).map((dot) => [name, dot]);
  });
  if (leaving.length === 0) return;
  counting(sqlite, () => {
    sqlite.exec(createSumsSql);
    const take = sqlite.prepare(`${takeValuesSql} key = ? and dot = ?`);
    const takeSum = sqlite.prepare(`insert or ignore into day_sums
      select e.key, s.key, s.value from entries e, json_each(e.entry, '$.sums') s where e.key = ? and s.key = ?`);
    for (const value of leaving) for (const statement of [take, takeSum]) statement.run(...value);
  });
}
