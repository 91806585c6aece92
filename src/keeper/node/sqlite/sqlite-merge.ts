/** Merges the files of a keeper's room as replicas merge, each with the versions that it had at a given time ([SEC-26]). */
import { setImmediate as nextTurn } from 'node:timers/promises';
import { openSqlite, withSqlite } from '../../../node/sqlite/sqlite.ts';
import { addSums } from '../../../node/sqlite/sqlite-sums.ts';
import { prepareTables } from '../../../node/sqlite/sqlite-tables.ts';
import { lastUseIn } from '../../../sqlite/arrivals.ts';
import { hasSnapshots } from '../../../sqlite/snapshots.ts';
import type { Sqlite } from '../../../sqlite/sqlite.ts';
import { keyMerger, mergeSnapshots } from '../../sqlite/merge.ts';
import { reapedSetOf, soundShardsIn } from '../../sqlite/replicas.ts';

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
  const sqlite = openSqlite(target);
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
      const mergeKey = keyMerger(sqlite, reaped, { values: 'source.bytes', until: source.until ?? Infinity });
      for (const [at, row] of sqlite.prepare('select key, entry from source.entries').all().entries()) {
        if (at % keysAtOnce === 0) await nextTurn();
        mergeKey(row);
      }
      sqlite.exec('commit; detach source');
    }
    for (const { path } of sources) copySnapshots(sqlite, path);
    reaped.save(true);
    addSums(sqlite);
  } finally {
    sqlite.close();
  }
}

function copySnapshots(target: Sqlite, path: string): void {
  target.prepare('attach ? as source').run(path);
  target.exec('begin');
  if (hasSnapshots(target, 'source')) mergeSnapshots(target, 'source.');
  target.exec('commit; detach source');
}
