/** Operations on vector clocks that only a history needs. */

import { joinSeen, type Seen, type Sighting, seenOf, spansOf } from '../core/dynamo/version/seen.ts';
import type { Dot } from '../core/ids.ts';

export const withDot = (seen: Seen, dot: Dot): Seen => joinSeen(seen, seenOf([dot], 0));

/** The first and the last counter of each run. */
export const runsOf = (spans: readonly number[]): (readonly [first: number, last: number])[] =>
  spans.flatMap((first, at) => (at % 2 === 0 ? [[first, spans[at + 1] ?? first] as const] : []));

/** The writes of `a` that `b` lacks. */
export const minus = (a: Seen, b: Seen): Seen =>
  a.flatMap(([actor, at, spans]): Sighting[] => {
    const theirs = runsOf(spansOf(b, actor));
    const left = runsOf(spans).flatMap(([first, last]) => {
      const ends: number[] = [];
      let next = first;
      for (const [from, to] of theirs) {
        if (to < next || from > last) continue;
        if (from > next) ends.push(next, from - 1);
        next = to + 1;
      }
      return next <= last ? [...ends, next, last] : ends;
    });
    return left.length > 0 ? [[actor, at, left]] : [];
  });

export const inBoth = (a: Seen, b: Seen): Seen => minus(a, minus(a, b));

export const countOf = (seen: Seen): number =>
  seen.flatMap(([, , spans]) => runsOf(spans)).reduce((sum, [first, last]) => sum + last - first + 1, 0);
