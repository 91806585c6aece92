/** Compares stored replicas of a room, on any host. An entry forgets old writes, so it counts only together with the reaped set ([REAP-1]). */

import { joinSeen } from '../../core/dynamo/version/seen.ts';
import { lacks, nothing } from '../../core/dynamo/version/state.ts';
import { ReapedSet } from '../../core/forgetting/reaped-set.ts';
import { limits } from '../../core/limits.ts';
import { entryIn, lastUseIn, mergedEntry } from '../../sqlite/arrivals.ts';
import { shardsIn } from '../../sqlite/shards.ts';
import { dayMs, hasSnapshots, salvagedMark } from '../../sqlite/snapshots.ts';
import { keyIn, type Sqlite } from '../../sqlite/sqlite.ts';
import { soundShard } from '../../wire/stored.ts';

export const soundShardsIn = (sqlite: Sqlite) => shardsIn(sqlite).flatMap((shard) => soundShard(shard) ?? []);

/** Its `save` writes to this database. */
export function reapedSetOf(sqlite: Sqlite): ReapedSet {
  const put = sqlite.prepare('replace into meta values (?, ?)');
  const reaped = new ReapedSet(
    {
      writeReaped(shards) {
        for (const shard of shards) put.run(`reaped ${shard.shard}`, JSON.stringify(shard));
        return 0;
      },
    },
    limits,
  );
  reaped.open(soundShardsIn(sqlite));
  return reaped;
}

/**
 * Whether `copy` has a write or a delete that `room` has never seen, or an unexpired snapshot that `room` lacks.
 * `until`: the wall time in ms from which the changes of `copy` do not count.
 */
export function hasNews(copy: Sqlite, room: Sqlite, now: number, until = Infinity): boolean {
  const [theirs, own] = [entriesOf(copy, until), entriesOf(room, Infinity)];
  const [theirReaped, ownReaped] = [reapedSetOf(copy), reapedSetOf(room)];
  for (const [key, entry] of theirs) {
    const { seen, live } = own.get(key) ?? nothing;
    if (lacks({ seen: joinSeen(seen, ownReaped.storedBeside(key, { seen, live }, entry.seen)), live }, entry))
      return true;
  }
  // A device may still have a deleted value that the room never had. A merge takes no records of a copy that was used after `until`.
  if (lastUseIn(copy) < until && ownReaped.wantsAnyOf(theirReaped)) return true;
  const snapshots = new Set(snapshotsOf(room, 0));
  return snapshotsOf(copy, now).some((id) => !snapshots.has(id) && !snapshots.has(id.replace(salvagedMark, '')));
}

function entriesOf(sqlite: Sqlite, until: number) {
  const rows = sqlite.prepare('select key, entry from entries').all();
  return new Map(rows.map((row) => [keyIn(row), mergedEntry(undefined, entryIn(row), until) ?? nothing]));
}

function snapshotsOf(sqlite: Sqlite, now: number): string[] {
  const sql = `select id from days where count > 0 and at + term * ${dayMs} > ${now}`;
  return hasSnapshots(sqlite)
    ? sqlite
        .prepare(sql)
        .all()
        .map((row) => Object(row).id)
    : [];
}
