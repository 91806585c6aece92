/** Merges the files of a keeper's room as replicas merge, each with the versions that it had at a given time ([SEC-26]). */
import { setImmediate as nextTurn } from 'node:timers/promises';
import { dotName } from '../core/ids.ts';
import { versionAt } from '../core/version/state.ts';
import { entryIn, lastUseIn, mergedEntry, withState } from '../sqlite/arrivals.ts';
import { reapedSetOf, soundShardsIn } from '../sqlite/replicas.ts';
import { keyIn, type Sqlite } from '../sqlite/sqlite.ts';
import { sqliteOfNode, withSqlite } from './sqlite.ts';
import { copyDays } from './sqlite-day-copies.ts';
import { addSums } from './sqlite-sums.ts';
import { prepareTables } from './sqlite-tables.ts';

/** The wall time in ms at which the file's node last ran. */
export const lastUseOf = (path: string): number => withSqlite(path, {}, lastUseIn);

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
    const reaped = reapedSetOf(sqlite);
    for (const { path, until } of sources)
      if (until === undefined) reaped.add(withSqlite(path, {}, soundShardsIn).flatMap(({ records }) => records));
    for (const source of sources) {
      sqlite.prepare('attach ? as source').run(source.path);
      sqlite.exec('begin');
      if (source === node) sqlite.exec('insert into main.meta select * from source.meta');
      await mergeEntries(sqlite, source.until ?? Number.POSITIVE_INFINITY, reaped);
      sqlite.exec('commit; detach source');
    }
    for (const { path } of sources) copyDays(sqlite, path);
    reaped.save(true);
    addSums(sqlite);
  } finally {
    sqlite.close();
  }
}

async function mergeEntries(sqlite: Sqlite, until: number, reaped: ReturnType<typeof reapedSetOf>): Promise<void> {
  const read = sqlite.prepare('select entry from main.entries where key = ?');
  const write = sqlite.prepare('insert or replace into main.entries values (?, ?)');
  const copy = sqlite.prepare('insert or ignore into main.bytes select * from source.bytes where key = ? and dot = ?');
  const drop = sqlite.prepare('delete from main.bytes where key = ? and dot = ?');
  for (const [at, row] of sqlite.prepare('select key, entry from source.entries').all().entries()) {
    if (at % keysAtOnce === 0) await nextTurn();
    const { key } = Object(row);
    const own = entryIn(read.get(key));
    const merged = mergedEntry(own, entryIn(row), until);
    // An old backup has versions whose replacement only the reaped set remembers.
    const entry = merged && withState(merged, reaped.applyTo(keyIn(row), merged, merged.live, 0));
    if (entry === undefined) continue;
    const { live } = entry;
    write.run(key, JSON.stringify(entry));
    for (const { dot } of live) copy.run(key, dotName(dot));
    for (const { dot } of own?.live ?? []) if (!versionAt(live, dot)) drop.run(key, dotName(dot));
  }
}
