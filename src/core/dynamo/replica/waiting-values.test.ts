import { expect, test } from 'vitest';
import { metadataOf, type Version } from '../version/state.ts';
import { WaitingValues } from './waiting-values.ts';

const versionOf = (size: number): Version => ({ dot: ['x', 1], size, time: 0, value: new Uint8Array(size) });

function setUp() {
  const env = { now: 0, limits: { waitingBytes: 1000 } };
  const waiting = new WaitingValues(env);
  const has = (key: string, size: number): boolean => waiting.withValue(key, metadataOf(versionOf(size))) !== undefined;
  return { env, waiting, has };
}

test.each([0, 300])('[VER-4] values of %i bytes make room for later ones', (size) => {
  const { waiting, has } = setUp();
  for (let key = 0; key < 100; key++) expect(waiting.add(String(key), [versionOf(size)])).toBe(true);
  expect(['0', '80', '98', '99'].map((key) => has(key, size))).toEqual([false, false, true, true]);
});

test('[VER-4] a value waits for minutes, and only for a version of its size', () => {
  const { env, waiting, has } = setUp();
  waiting.add('key', [versionOf(10)]);
  env.now = 300_000;
  waiting.tick();
  expect([has('key', 10), has('key', 11)]).toEqual([true, false]);
  env.now = 900_000;
  waiting.tick();
  expect(has('key', 10)).toBe(false);
});
