import { beforeEach, expect, test } from 'vitest';
import { limits } from '../../limits.ts';
import { Leases } from './leases.ts';

const clock = { now: 0 };
let leases: Leases;

beforeEach(() => {
  clock.now = 0;
  leases = new Leases(clock);
});

function watchersAt(now: number, key = 'cart'): string[] {
  clock.now = now;
  return leases.watchersOf(key);
}

test('[WATCH-1] a lease is for one key and one watcher, ends at its time, and can be renewed or given up', () => {
  leases.grant('cart', 'a', 100);
  leases.grant('cart', 'b', 200);
  leases.grant('other', 'c', 200);
  expect(watchersAt(99)).toEqual(['a', 'b']);
  expect(watchersAt(100)).toEqual(['b']);
  leases.grant('cart', 'b', 200);
  expect(watchersAt(250)).toEqual(['b']);
  leases.grant('cart', 'b', 0);
  expect(watchersAt(250)).toEqual([]);
  expect(watchersAt(250, 'nobody’s')).toEqual([]);
});

test('[WATCH-1] leases that are over are forgotten, even of keys that never change again', () => {
  leases.grant('cart', 'a', 100);
  leases.grant('other', 'a', 200);
  clock.now = 100;
  for (const _ of leases.sweep());
  expect([leases.size, leases.watchersOf('other')]).toEqual([1, ['a']]);
});

test('[WATCH-1] a replica keeps as many leases of one watcher as a store may have watchers', () => {
  leases.grant('other', 'b', 100);
  for (let at = 0; at < limits.watches; at++) leases.grant(`key ${at}`, 'a', 100);
  leases.grant('key 0', 'a', 200);
  leases.grant('one more', 'a', 100);
  expect(leases.size).toBe(limits.watches + 1);
  const kept = ['key 0', 'key 1', 'one more', 'other'].map((key) => leases.watchersOf(key));
  expect(kept).toEqual([['a'], [], ['a'], ['b']]);
});
