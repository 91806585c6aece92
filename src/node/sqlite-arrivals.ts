/**
 * When a keeper got each version, and a file with only those that it had at a given time ([SEC-26]). The times stand in an entry's JSON, where
 * earlier builds ignore them. The invariant: they are of the keeper's own clock, so no writer can forge them.
 */
import { setImmediate as nextTurn } from 'node:timers/promises';
import { dotName } from '../core/ids.ts';
import type { Entry } from '../core/storage.ts';
import { includes } from '../core/version/seen.ts';
import { type KeyState, merge, nothing, onlyVersions, versionAt } from '../core/version/state.ts';
import { soundEntry } from '../wire/stored.ts';
import { type Sqlite, sqliteOfNode, withSqlite } from './sqlite.ts';
import { copyDays } from './sqlite-day-copies.ts';
import { prepareTables } from './sqlite-tables.ts';

/** Wall times in ms; they count as 0 where they are missing. */
interface Arrivals {
  /** Of the last write or delete. */
  readonly changed?: number;
  /** Of each live version. */
  readonly arrived?: readonly number[];
}

type DatedEntry = Entry & Arrivals;

function arrivalIn(entry: DatedEntry | undefined, { dot }: Entry['live'][number]): number | undefined {
  const version = entry && versionAt(entry.live, dot);
  return version && (entry.arrived?.[entry.live.indexOf(version)] ?? 0);
}

/** Undefined if there is no row, or it is damaged. */
function entryIn(row: unknown): DatedEntry | undefined {
  try {
    const stored = JSON.parse(Object(row).entry ?? 'null');
    const entry = stored && soundEntry(stored);
    return entry ? { ...entry, changed: stored.changed, arrived: stored.arrived } : undefined;
  } catch {
    return undefined;
  }
}

/** The entry as it replaces that of `row`. */
export function withArrivals(entry: Entry, row: unknown): DatedEntry {
  const [before, now] = [entryIn(row), Date.now()];
  const isSame = before !== undefined && includes(before.seen, entry.seen) && before.live.length === entry.live.length;
  return {
    ...entry,
    changed: isSame ? (before.changed ?? 0) : now,
    arrived: entry.live.map((version) => arrivalIn(before, version) ?? now),
  };
}

/** The wall time in ms at which the file's node last ran. */
export const lastUseOf = (path: string): number =>
  withSqlite(path, {}, (sqlite) => {
    const sql = `select max(at) as at from (
      select entry ->> 'changed' as at from entries where json_valid(entry)
      union all select value ->> 'at' from meta where name = 'alive')`;
    return Number(Object(sqlite.prepare(sql).get()).at);
  });

export interface Source {
  readonly path: string;
  /** Wall time in ms. If it is set, the file gives only the versions that it had before then, and neither its node nor its ring. */
  readonly until?: number | undefined;
}

/** Other work of the process gets a turn after this many keys. */
const keysAtOnce = 100;

/** Merges closed files into a new one. It is the node of the first source that counts whole, or else a new node. */
export async function mergeFiles(sources: readonly Source[], target: string): Promise<void> {
  const sqlite = sqliteOfNode()(target);
  const node = sources.find(({ until }) => until === undefined);
  try {
    prepareTables(sqlite, target);
    for (const source of sources) {
      sqlite.prepare('attach ? as source').run(source.path);
      sqlite.exec('begin');
      if (source === node) sqlite.exec('insert into main.meta select * from source.meta');
      await mergeEntries(sqlite, source.until ?? Number.POSITIVE_INFINITY);
      sqlite.exec('commit; detach source');
    }
    for (const { path } of sources) copyDays(sqlite, path);
  } finally {
    sqlite.close();
  }
}

function stateBefore(until: number, entry: DatedEntry): KeyState {
  if ((entry.changed ?? 0) < until) return entry;
  const versions = entry.live.filter((version) => (arrivalIn(entry, version) ?? 0) < until);
  return onlyVersions(entry, versions);
}

async function mergeEntries(sqlite: Sqlite, until: number): Promise<void> {
  const read = sqlite.prepare('select entry from main.entries where key = ?');
  const write = sqlite.prepare('insert or replace into main.entries values (?, ?)');
  const copy = sqlite.prepare('insert or ignore into main.bytes select * from source.bytes where key = ? and dot = ?');
  const drop = sqlite.prepare('delete from main.bytes where key = ? and dot = ?');
  for (const [at, row] of sqlite.prepare('select key, entry from source.entries').all().entries()) {
    if (at % keysAtOnce === 0) await nextTurn();
    const { key } = Object(row);
    const [own, other] = [entryIn(read.get(key)), entryIn(row)];
    const { seen, live } = merge(own ?? nothing, other ? stateBefore(until, other) : nothing);
    if (seen.length === 0) continue;
    const changed = Math.max(own?.changed ?? 0, other?.changed ?? 0);
    const arrived = live.map((version) => arrivalIn(own, version) ?? arrivalIn(other, version) ?? 0);
    write.run(key, JSON.stringify({ seen, live, hintFor: [], changed, arrived } satisfies DatedEntry));
    for (const { dot } of live) copy.run(key, dotName(dot));
    for (const { dot } of own?.live ?? []) if (!versionAt(live, dot)) drop.run(key, dotName(dot));
  }
}
