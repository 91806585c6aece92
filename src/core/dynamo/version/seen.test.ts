import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import type { Dot } from '../../ids.ts';
import { covers, includes, joinSeen, type Seen, seenOf, without } from './seen.ts';

fc.configureGlobal({ seed: 20_071_014 });

const actors = ['a', 'b', 'c'];
const allDots = actors.flatMap((actor) => [1, 2, 3, 4, 5, 6].map((seq): Dot => [actor, seq]));
const someDots = fc.subarray(allDots);
const namesOf = (seen: Seen) => allDots.filter((dot) => covers(seen, dot)).map(String);

describe('the set of writes that were seen', () => {
  test('[VER-2] has exactly the writes that were put into it, as spans', async () => {
    await fc.assert(
      fc.property(someDots, (dots) => {
        expect(namesOf(seenOf(dots, 0))).toEqual(dots.map(String));
      }),
    );
    const written = seenOf(
      [
        ['a', 1],
        ['a', 3],
        ['a', 2],
        ['b', 7],
        ['a', 5],
      ],
      9,
    );
    expect(written).toEqual([
      ['a', 9, [1, 3, 5, 5]],
      ['b', 9, [7, 7]],
    ]);
  });

  test('[VER-2] joins by union, and is the first argument itself if the second brings no news', async () => {
    await fc.assert(
      fc.property(someDots, someDots, (one, other) => {
        const [a, b] = [seenOf(one, 1), seenOf(other, 1)];
        const joined = joinSeen(a, b);
        const either = allDots.filter((dot) => one.includes(dot) || other.includes(dot));
        expect(joined).toEqual(seenOf(either, 1));
        expect(joinSeen(joined, b)).toBe(joined);
        expect(includes(a, b)).toBe(joined === a);
      }),
    );
  });

  test('[VER-2] loses exactly the writes that are taken out', async () => {
    await fc.assert(
      fc.property(someDots, someDots, (all, gone) => {
        const left = all.filter((dot) => !gone.includes(dot));
        expect(without(seenOf(all, 0), gone)).toEqual(seenOf(left, 0));
      }),
    );
  });
});
