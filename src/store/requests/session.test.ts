import { expect, test } from 'vitest';
import { covers, seenOf } from '../../core/dynamo/version/seen.ts';
import type { KeyContext } from '../../core/dynamo/version/state.ts';
import type { Dot } from '../../core/ids.ts';
import { limits } from '../../core/limits.ts';
import { Session } from './session.ts';

/** `replaced`: dots that were seen, and are not live. */
const state = (dots: readonly Dot[] = [], replaced: readonly Dot[] = []): KeyContext => ({
  seen: seenOf([...dots, ...replaced], 0),
  live: dots.map((dot) => ({ dot })),
});
const a1: Dot = ['a', 1];
const a2: Dot = ['a', 2];
const b1: Dot = ['b', 1];
const day = 86_400_000;
const week = () => 7 * day;

test('[GET-4] a session forgets a version only when it is replaced', () => {
  const session = new Session(() => 0, week);
  expect(session.seen('k')).toEqual(state());
  session.saw('k', state([a1]));
  session.saw('k', state([b1]));
  expect(session.seen('k')).toEqual(state([a1, b1]));
  session.saw('k', state([a2], [a1]));
  session.saw('k', state([a1]));
  expect(session.seen('k')).toEqual(state([a2, b1], [a1]));
  expect(session.seen('other')).toEqual(state());
});

test('only the keys used last are remembered', () => {
  const session = new Session(() => 0, week, 2);
  session.saw('one', state([a1]));
  session.saw('two', state([a1]));
  session.saw('one', state());
  session.saw('three', state([a1]));
  expect(['one', 'two', 'three'].map((key) => session.seen(key).live.length)).toEqual([1, 0, 1]);
});

test('[GET-4] [DEL-2] a version is asked for as long as its deletion is remembered', () => {
  let now = 0;
  const session = new Session(() => now, week);
  session.saw('k', state([a1, b1]));
  now = 6 * day;
  session.saw('k', state([b1]));
  expect(session.seen('k')).toEqual(state([a1, b1]));
  now = 8 * day;
  // The session has forgotten a1. It does not claim that a1 was replaced, since it may still be live.
  expect(session.seen('k')).toEqual(state([b1]));
  now = 14 * day;
  expect(session.seen('k')).toEqual(state());
});

test('[GET-4] [CFG-1] a session follows the time for which the ring remembers deletions', () => {
  let [now, memory] = [0, day];
  const session = new Session(
    () => now,
    () => memory,
  );
  session.saw('k', state([a1]));
  now = 2 * day;
  expect(session.seen('k')).toEqual(state());
  memory = 30 * day;
  session.saw('k', state([b1]));
  now = 20 * day;
  expect(session.seen('k')).toEqual(state([a1, b1]));
});

test('[GET-4] [VER-6] a session that only writes has seen its last writes', () => {
  let now = 0;
  const session = new Session(() => now, week);
  for (let seq = 1; seq <= 1000; seq++) {
    now += 1;
    session.saw('k', state([['a', seq]]));
  }
  const { seen, live } = session.seen('k');
  expect([live.length, live.at(-1)?.dot]).toEqual([limits.siblingsMax, ['a', 1000]]);
  expect([1, 900, 901, 1000].map((seq) => covers(seen, ['a', seq]))).toEqual([false, false, true, true]);
});

test('[VER-5] of a key with very many writers, a session remembers the last ones', () => {
  const session = new Session(() => 0, week);
  for (let at = 0; at < 600; at++) session.saw('k', { seen: [[`w${at + 1000}`, at * 1000, [1, 1]]], live: [] });
  const { seen } = session.seen('k');
  expect([seen.length, seen[0]?.[0]]).toEqual([limits.writersMax, 'w1550']);
});

test('[VER-24] a session stops asking for a version only if 50 writers have followed it, and claims nothing of it', () => {
  const session = new Session(() => 0, week);
  const writers = (count: number, at: number): KeyContext => ({
    seen: Array.from({ length: count }, (_, index) => [`w${index + 1000}`, at, [1, 1]]),
    live: [],
  });
  session.saw('k', state([a1]));
  expect([writers(49, 100), writers(50, 60)].map((found) => session.forgetOutnumbered('k', found))).toEqual([
    false,
    false,
  ]);
  // A later write of the same writer does not make the version newer.
  session.saw('k', { seen: seenOf([a2], 100), live: [] });
  expect(session.forgetOutnumbered('k', writers(50, 100))).toBe(true);
  const { seen, live } = session.seen('k');
  expect([covers(seen, a1), live]).toEqual([false, []]);
});
