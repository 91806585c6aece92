/**
 * When a keeper got each version, and an entry with only those that it had at a given time ([SEC-26]). The times stand in an entry's JSON.
 * The invariant: they are of the keeper's own clock, so no writer can forge them.
 */

import { includes } from '../core/dynamo/version/seen.ts';
import { type KeyState, lacks, merge, nothing, onlyVersions, versionAt } from '../core/dynamo/version/state.ts';
import type { Entry } from '../core/storage.ts';
import { soundEntry } from '../wire/stored.ts';
import { numberOf, type Sqlite } from './sqlite.ts';

/** Wall times in ms; they count as 0 where they are missing. */
interface Arrivals {
  /** Of the last write or delete. */
  readonly changed?: number;
  /** Of each live version. */
  readonly arrived?: readonly number[];
}

export type DatedEntry = Entry & Arrivals;

function arrivalIn(entry: DatedEntry | undefined, { dot }: Entry['live'][number]): number | undefined {
  const version = entry && versionAt(entry.live, dot);
  return version && (entry.arrived?.[entry.live.indexOf(version)] ?? 0);
}

/** Undefined if there is no row, or it is damaged. */
export function entryIn(row: unknown): DatedEntry | undefined {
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

/** The wall time in ms at which the database's node last ran. */
export function lastUseIn(sqlite: Sqlite): number {
  const sql = `select max(at) from (
    select entry ->> 'changed' as at from entries where json_valid(entry)
    union all select value ->> 'at' from meta where name = 'alive')`;
  return numberOf(sqlite, sql);
}

function stateBefore(until: number, entry: DatedEntry): KeyState {
  if ((entry.changed ?? 0) < until) return entry;
  const versions = entry.live.filter((version) => (arrivalIn(entry, version) ?? 0) < until);
  return onlyVersions(entry, versions);
}

/** Adds to `own` what `other` had before the wall time `until`. Undefined if that leaves nothing. */
export function mergedEntry(
  own: DatedEntry | undefined,
  other: DatedEntry | undefined,
  until: number,
): DatedEntry | undefined {
  const merged = merge(own ?? nothing, other ? stateBefore(until, other) : nothing);
  const { seen, live } = merged;
  if (seen.length === 0) return undefined;
  // The earliest times count, so that the order of merges does not matter.
  const sides = [own, other].filter((side) => side !== undefined);
  const latest = Math.max(...sides.map(({ changed = 0 }) => changed));
  const changed = Math.min(...sides.map((side) => (lacks(side, merged) ? latest : (side.changed ?? 0))));
  const arrived = live.map((version) => Math.min(...sides.flatMap((side) => arrivalIn(side, version) ?? [])));
  return { seen, live, hintFor: [], changed, arrived };
}

/** The entry with another state, which has no further versions. */
export const withState = (entry: DatedEntry, { seen, live }: KeyState): DatedEntry => ({
  ...entry,
  seen,
  live,
  arrived: live.map((version) => arrivalIn(entry, version) ?? 0),
});
