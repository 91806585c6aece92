/**
 * A key's vector clock (P§4.4): the writes of the key that a node has seen. Unlike the paper's counters, it is an exact set, and implies no
 * other write. So any subset is true as well, and two sets join by union. It is short, because a writer numbers its writes of a key from 1, so
 * most writers need one span of numbers.
 *
 * Each writer's entry has the time at which one of its writes was last made or replaced. That time decides when the writer is forgotten
 * ([DEL-2], [VER-5]). No function here changes its arguments. A join returns its first argument itself if the second one adds nothing.
 */

import { placeIn } from '../../basics/sorted.ts';
import { digest } from '../../basics/utf8.ts';
import type { Actor, Dot } from '../../ids.ts';

/**
 * One writer's entry in a clock. `at`: its date, in seconds that the room has run. `spans`: the counters of its writes, as the first and the last
 * number of each run, ascending. `[1, 3, 5, 5]` means the writes 1, 2, 3 and 5. Between two spans, at least one number is missing.
 */
export type Sighting = readonly [actor: Actor, at: number, spans: readonly number[]];

/** Sorted by writer, each once. */
export type Seen = readonly Sighting[];

/** The time of a stored entry that has no dates. */
export const UNDATED = -1;

const noSpans: readonly number[] = [];

export function sightingOf(seen: Seen, actor: Actor): Sighting | undefined {
  const found = seen[placeIn(seen, ([other]) => other < actor)];
  return found?.[0] === actor ? found : undefined;
}

export const spansOf = (seen: Seen, actor: Actor): readonly number[] => sightingOf(seen, actor)?.[2] ?? noSpans;

export const dateOf = (seen: Seen, actor: Actor): number | undefined => sightingOf(seen, actor)?.[1];

/** Minus infinity if the set is empty. */
export const latestDate = (seen: Seen): number =>
  seen.reduce((latest, [, at]) => Math.max(latest, at), Number.NEGATIVE_INFINITY);

export const withDate = (seen: Seen, at: number): Seen => seen.map(([actor, , spans]) => [actor, at, spans]);

export function covers(seen: Seen, [actor, seq]: Dot): boolean {
  const spans = spansOf(seen, actor);
  for (let at = 0; at < spans.length; at += 2) {
    if (seq < (spans[at] ?? 0)) return false;
    if (seq <= (spans[at + 1] ?? 0)) return true;
  }
  return false;
}

/** Whether `a` has all writes of `b`, whatever their times. */
export const includes = (a: Seen, b: Seen): boolean =>
  a === b ||
  b.every(([actor, , theirs]) => {
    const own = spansOf(a, actor);
    return own === theirs || joinSpans(own, theirs) === own;
  });

const areSameSpans = (a: readonly number[], b: readonly number[]): boolean =>
  a.length === b.length && a.every((end, at) => end === b[at]);

function joinSpans(a: readonly number[], b: readonly number[]): readonly number[] {
  if (areSameSpans(a, b)) return a;
  const joined: number[] = [];
  for (let [i, j] = [0, 0]; i < a.length || j < b.length;) {
    const isFromA = j >= b.length || (i < a.length && (a[i] ?? 0) <= (b[j] ?? 0));
    const [first = 0, last = 0] = isFromA ? [a[i], a[i + 1]] : [b[j], b[j + 1]];
    if (isFromA) i += 2;
    else j += 2;
    const end = joined.at(-1);
    if (end === undefined || first > end + 1) joined.push(first, last);
    else if (last > end) joined[joined.length - 1] = last;
  }
  return areSameSpans(joined, a) ? a : joined;
}

function joinSightings(a: Sighting, b: Sighting): Sighting {
  const spans = joinSpans(a[2], b[2]);
  return spans === a[2] && b[1] <= a[1] ? a : [a[0], Math.max(a[1], b[1]), spans];
}

export function joinSeen(a: Seen, b: Seen): Seen {
  if (a === b || b.length === 0) return a;
  const joined: Sighting[] = [];
  let isNews = false;
  let at = 0;
  for (const theirs of b) {
    for (let own = a[at]; own !== undefined && own[0] < theirs[0]; own = a[++at]) joined.push(own);
    const own = a[at];
    const isBoth = own !== undefined && own[0] === theirs[0];
    const both = isBoth ? joinSightings(own, theirs) : theirs;
    if (isBoth) at += 1;
    isNews ||= both !== own;
    joined.push(both);
  }
  return isNews ? joined.concat(a.slice(at)) : a;
}

/** The set of exactly these writes, dated `at`. It is joined by halves, since joining thousands one by one would be slow. */
export function seenOf(dots: readonly Dot[], at: number): Seen {
  if (dots.length < 2) return dots.map(([actor, seq]) => [actor, at, [seq, seq]]);
  const half = dots.length >>> 1;
  return joinSeen(seenOf(dots.slice(0, half), at), seenOf(dots.slice(half), at));
}

/** The set without these writes; in one pass, since there may be thousands ([VER-8]). */
export function without(seen: Seen, dots: readonly Dot[]): Seen {
  if (dots.length === 0) return seen;
  const gone = new Map<Actor, number[]>();
  for (const [actor, seq] of dots) {
    const numbers = gone.get(actor);
    if (numbers) numbers.push(seq);
    else gone.set(actor, [seq]);
  }
  return seen.flatMap((sighting): Sighting[] => {
    const [actor, at, spans] = sighting;
    const numbers = gone.get(actor);
    if (numbers === undefined) return [sighting];
    const left = withoutNumbers(
      spans,
      numbers.sort((a, b) => a - b),
    );
    return left.length > 0 ? [[actor, at, left]] : [];
  });
}

function withoutNumbers(spans: readonly number[], gone: readonly number[]): readonly number[] {
  const left: number[] = [];
  let next = 0;
  for (let at = 0; at < spans.length; at += 2) {
    const last = spans[at + 1] ?? 0;
    let first = spans[at] ?? 0;
    for (let seq = gone[next]; seq !== undefined && seq <= last; seq = gone[++next]) {
      if (seq < first) continue;
      if (seq > first) left.push(first, seq - 1);
      first = seq + 1;
    }
    if (first <= last) left.push(first, last);
  }
  return left;
}

/** The digest covers the times too, so two nodes with the same digest forget the same writes at the same time. */
export const digestOf = (seen: Seen): string => digest(JSON.stringify(seen));

/**
 * Shortens a clock for a receiver that most likely has its older entries ([VER-9]). It keeps the `most` newest entries, any others with the same date
 * as the last of those, and the entries of `writers`. If it leaves entries out, `all` is the digest of the full clock, by which the receiver checks its
 * own.
 */
export function newsOf(
  seen: Seen,
  most: number,
  writers: readonly Actor[] = [],
): { readonly seen: Seen; readonly all?: string } {
  const times = seen.map(([, at]) => at).sort((a, b) => b - a);
  const newest = seen.filter(([actor, at]) => at >= (times[most - 1] ?? 0) || writers.includes(actor));
  return newest.length < seen.length ? { seen: newest, all: digestOf(seen) } : { seen };
}
