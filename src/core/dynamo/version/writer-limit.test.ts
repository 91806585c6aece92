import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { dateOf, joinSeen, type Seen } from './seen.ts';
import { type KeyContext, nothing, writeOf } from './state.ts';
import { dateAfter, isOutnumbered, mergeDated, remembered, WRITERS_CEILING, withLastWriters } from './writer-limit.ts';

fc.configureGlobal({ seed: 20_071_014 });

const live = (...names: string[]) => names.map((name) => ({ dot: [name, 1] as const }));
const dated = (dates: Readonly<Record<string, number>>): Seen =>
  Object.keys(dates)
    .sort()
    .map((writer) => [writer, dates[writer] ?? 0, [1, 1]]);
const writers = (count: number, dateOf: (index: number) => number): Seen =>
  Array.from({ length: count }, (_, index) => [`w${10_000 + index}`, dateOf(index), [1, 1]]);
const left = (...of: Parameters<typeof remembered>) => remembered(...of).map(([writer]) => writer);

describe('a key', () => {
  test('[VER-15] with too many writers forgets the oldest, but none of a live version, and none of the last minute', () => {
    const seen = dated({ a: 300, b: 100, c: 200, d: 240 });
    expect(left(seen, [], 1)).toEqual(['a', 'd']);
    expect(left(seen, [], 2)).toEqual(['a', 'c', 'd']);
    expect(left(seen, live('b'), 1)).toEqual(['a', 'b', 'd']);
  });

  test('[VER-15] remembers all of 1,000 siblings that one write has replaced, even after a write with a far later date', () => {
    const seen = joinSeen(
      writers(1000, () => 5),
      dated({ late: 50_000 }),
    );
    expect(remembered(seen, [], 500)).toBe(seen);
  });

  test('[VER-15] [VER-8] has a ceiling for writers of one minute', () => {
    const seen = writers(WRITERS_CEILING + 10, (index) => (index < 10 ? 4 : 5));
    const kept = remembered(seen, [], 500);
    expect(kept).toEqual(seen.slice(10));
    expect(isOutnumbered(4, kept, 500)).toBe(true);
  });

  test('[VER-5] ends with the same writers, whether its replicas forget before they merge or after', async () => {
    const some = fc.dictionary(fc.constantFrom(...'abcdefghij'), fc.nat(300)).map(dated);
    const trimmed = (seen: Seen) => remembered(seen, [], 3);
    await fc.assert(
      fc.property(some, some, (a, b) => {
        expect(trimmed(joinSeen(trimmed(a), trimmed(b)))).toEqual(trimmed(joinSeen(a, b)));
      }),
    );
  });
});

describe('the date of a write', () => {
  test('[VER-22] is after those of all writers but the newest seven', () => {
    expect(dateAfter(writers(7, () => 100))).toBe(Number.NEGATIVE_INFINITY);
    expect(dateAfter(writers(20, (index) => (index < 7 ? 9999 : 100)))).toBe(101);
  });

  test('[VER-5] keeps a key under 80 writers that follow each other, whatever their clocks say', async () => {
    const clocks = fc.array(fc.oneof(fc.constant(0), fc.nat(100), fc.nat(1e6)), { minLength: 200, maxLength: 300 });
    const check = (seconds: number[]): void => {
      let state: KeyContext = nothing;
      for (const [load, second] of seconds.entries()) {
        const dot = [`w${load}`, 1] as const;
        state = withLastWriters(writeOf(state, dot, { dot }, Math.max(second, dateAfter(state.seen, true))), 50);
        expect(state.seen.length).toBeLessThan(80);
      }
    };
    await fc.assert(fc.property(clocks, check), { numRuns: 20, examples: [[Array(300).fill(0)]] });
  });

  test('[VER-22] [VER-8] fits into a message, whatever dates a member has made up', () => {
    expect(dateAfter(writers(8, () => Number.MAX_SAFE_INTEGER))).toBe(Number.MAX_SAFE_INTEGER);
  });

  test('[VER-22] is corrected by an owner if it is more than a minute too early', () => {
    const others = writers(8, () => 1000);
    const before: KeyContext = { seen: joinSeen(others, dated({ a: 0 })), live: live('a') };
    const deletedAt = (at: number) => dateOf(mergeDated(before, { seen: dated({ a: at }), live: [] }, 500).seen, 'a');
    expect([deletedAt(10), deletedAt(990)]).toEqual([1001, 990]);
  });
});
