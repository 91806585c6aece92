import { expect, test } from 'vitest';
import type { Dot } from '../../ids.ts';
import { limits } from '../../limits.ts';
import { seenOf } from '../version/seen.ts';
import { type KeyState, nothing, writeOf } from '../version/state.ts';
import { hasTooManySiblings } from './sibling-limit.ts';

/** A key with one version of each of so many writers, `w10000` and on. */
function siblings(count: number, size = 1): KeyState {
  const dots = Array.from({ length: count }, (_, index): Dot => [`w${10_000 + index}`, 1]);
  return { seen: seenOf(dots, 0), live: dots.map((dot) => ({ dot, size, time: 0 })) };
}

function refuses(held: KeyState, writer: string, context: KeyState = nothing): boolean {
  const dot: Dot = [writer, 2];
  return hasTooManySiblings(held, writeOf(context, dot, { dot, size: 1, time: 0 }, 0), limits);
}

test('[VER-6] a writer cannot add a second sibling to too many or too large ones, unless it replaces them', () => {
  expect(refuses(siblings(99), 'w10000')).toBe(false);
  for (const held of [siblings(100), siblings(4, limits.valueBytes)])
    expect([refuses(held, 'w10000'), refuses(held, 'w10000', held)]).toEqual([true, false]);
});

test('[VER-6] each tab of the largest room can add its first sibling', () => {
  expect(refuses(siblings(1000, 10_000), 'new')).toBe(false);
});

test('[VER-6] no writer can add a sibling to a key that would become unreadable', () => {
  for (const held of [siblings(limits.concurrentMax), siblings(20, limits.valueBytes)])
    expect([refuses(held, 'new'), refuses(held, 'new', held)]).toEqual([true, false]);
});

test('[VER-6] a delete is never refused', () => {
  const deletion: KeyState = { seen: seenOf([['w10000', 2]], 0), live: [] };
  expect(hasTooManySiblings(siblings(limits.concurrentMax), deletion, limits)).toBe(false);
});
