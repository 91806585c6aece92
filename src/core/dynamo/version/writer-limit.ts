/**
 * Vector clock truncation (P§4.4). Each page load is a new writer, so a key's clock would grow without bound. This file chooses the oldest
 * writers to drop from a clock that has too many ([VER-5]), and sets the dates that order the writers ([VER-22]). Unlike in the paper, a
 * dropped writer leaves a fingerprint in the *reaped set* (forgetting/reaped-set.ts), so that its replaced versions do not return.
 *
 * The invariant: the rules depend on the key's state alone, never on a node's time. So owners with the same state forget the same writers.
 * Scenarios: sim/scenarios/writer-limit.test.ts.
 */
import type { Actor } from '../../ids.ts';
import { dateOf, includes, joinSeen, type Seen, seenOf, withDate } from './seen.ts';
import { type Dotted, type KeyState, merge, versionAt } from './state.ts';

/**
 * In seconds. A writer stays if its date is at most this much before that of the `writersMax`-th newest writer: its versions may still be in
 * transit.
 */
const GRACE = 60;

/** The most writers that a key keeps, even within `GRACE`. No room has this many at once, so a faulty member has made them up ([VER-8]). */
export const WRITERS_CEILING = 2500;

/**
 * A write is dated after all writers of its key but the newest few. So one wrong clock does not move the dates
 * of all later writes, and the dates of a busy key do not advance by a second with each write.
 */
const NEWEST_FEW = 8;

/**
 * In seconds: how far a new writer moves the dates of its key ([VER-5]). Dates count the time that the room has run, which hardly grows if tabs are
 * open only briefly. Without this step, hundreds of page loads would lie within `GRACE`, and none would be dropped.
 */
const NEW_WRITER_STEP = 20;

/** The date of the n-th newest writer, counted from 1. Minus infinity if there are fewer writers. */
function nthNewestDate(seen: Seen, n: number): number {
  if (seen.length < n) return Number.NEGATIVE_INFINITY;
  const dates = Float64Array.from(seen, ([, at]) => at).sort();
  return dates[seen.length - n] ?? Number.NEGATIVE_INFINITY;
}

/**
 * The earliest date for a write that follows these writes. The node's own clock is not enough ([VER-22]): a node that was closed adds its absence to
 * its dates, and a new node does not, so the new node's later write could get the earlier date.
 */
export const dateAfter = (seen: Seen, isNewWriter = false): number =>
  Math.min(nthNewestDate(seen, NEWEST_FEW) + (isNewWriter ? NEW_WRITER_STEP : 1), Number.MAX_SAFE_INTEGER);

/** Merges a state into that of a replica. It also moves dates forward that are so early that truncation would drop the newest writes first. */
export function mergeDated<T extends Dotted>(stored: KeyState<T>, incoming: KeyState<T>, most: number): KeyState<T> {
  const merged = withReplacementsDated(stored, merge(stored, incoming));
  return withNewsDated(stored.seen, incoming.seen, merged, most);
}

/**
 * `merged`, with a later date for each version of `before` that a write has replaced under a far too early date. That happens
 * if the write's context lacked the key's last writers. With the early date, the key would forget its newest delete first.
 */
function withReplacementsDated<T extends Dotted>(before: KeyState<T>, merged: KeyState<T>): KeyState<T> {
  if (merged.live === before.live || before.seen.length < NEWEST_FEW) return merged;
  const due = dateAfter(before.seen);
  const replaced = before.live.map(({ dot }) => dot).filter((dot) => versionAt(merged.live, dot) === undefined);
  // A date that is early by at most `GRACE` stays. If the replica's dates differed from the writer's context, the clocks' digests would differ, and
  // the writer's next put would need a second round trip ([VER-9]).
  const early = replaced.filter(([writer]) => (dateOf(merged.seen, writer) ?? due) < due - GRACE);
  return early.length === 0 ? merged : { seen: joinSeen(merged.seen, seenOf(early, due)), live: merged.live };
}

/**
 * `merged`, with a later date for each of the newest writers of `incoming` that has a write which this replica lacked, but is dated so early that
 * truncation would drop it at once. That includes the write being stored: an owner must not acknowledge a delete and keep no trace of it ([PUT-3]).
 */
function withNewsDated<T extends Dotted>(before: Seen, incoming: Seen, merged: KeyState<T>, most: number): KeyState<T> {
  if (merged.seen === before || merged.seen.length <= Math.max(most, NEWEST_FEW)) return merged;
  const lastFrom = nthNewestDate(incoming, NEWEST_FEW);
  const keptFrom = outnumberedBefore(merged.seen, most);
  const early = incoming.filter((sighting) => {
    const [, at] = sighting;
    return at >= lastFrom && at < keptFrom && !includes(before, [sighting]);
  });
  if (early.length === 0) return merged;
  const dated = withDate(early, dateAfter(merged.seen));
  return { seen: joinSeen(merged.seen, dated), live: merged.live };
}

/** The date from which truncation to `most` writers keeps the writers of the clock. Minus infinity if it has fewer. */
export const outnumberedBefore = (seen: Seen, most: number): number => nthNewestDate(seen, most) - GRACE;

/** Whether truncation to `most` writers may have dropped a writer with the date `at` from the clock `seen`. */
export const isOutnumbered = (at: number, seen: Seen, most: number): boolean =>
  at < outnumberedBefore(seen, most) || at <= nthNewestDate(seen, WRITERS_CEILING);

/**
 * Whether the clock `own` is over the limit, and `other` has later dates or further writes. Merkle trees leave dates out, so owners can have
 * different dates. They then drop different writers, and differ until the one that is behind gets the other's dates.
 */
export const lacksDates = (own: Seen, other: Seen, most: number): boolean =>
  own.length > most && joinSeen(own, other) !== own;

/**
 * Forgets the oldest writers above `most`. Writers with a version in
 * `live` stay ([VER-15]). Returns the set itself if all of it stays.
 */
export function remembered(seen: Seen, live: readonly Dotted[], most: number): Seen {
  if (seen.length <= most) return seen;
  const alive = new Set(live.map(({ dot }) => dot[0]));
  const keptFrom = outnumberedBefore(seen, most);
  const aboveCeiling = writersAboveCeiling(seen);
  const left = seen.filter(([writer, at]) => alive.has(writer) || (at >= keptFrom && !aboveCeiling.has(writer)));
  return left.length === seen.length ? seen : left;
}

/** The state with its clock truncated to `most` writers, as a replica would store it. */
export const withLastWriters = <T extends Dotted>({ seen, live }: KeyState<T>, most: number): KeyState<T> => ({
  seen: remembered(seen, live, most),
  live,
});

/** The oldest writers. The sort is stable, so names decide among equal dates, in the same way on all nodes. */
function writersAboveCeiling(seen: Seen): ReadonlySet<Actor> {
  if (seen.length <= WRITERS_CEILING) return new Set();
  const newestFirst = seen.toSorted((a, b) => b[1] - a[1]);
  return new Set(newestFirst.slice(WRITERS_CEILING).map(([writer]) => writer));
}
