import { expect, test } from 'vitest';
import type { Sighting } from '../../src/core/dynamo/version/seen.ts';
import type { Version } from '../../src/core/dynamo/version/state.ts';
import { limits } from '../../src/core/limits.ts';
import type { World } from '../world/world.ts';
import { BoundsChecker } from './bounds.ts';
import { found, ready, strangers, versionOf, written } from './fixture.ts';

const siblings = (world: World, actor: string, count: number) =>
  Array.from({ length: count }, (_, at) => versionOf(world, written(world, 'ok'), [actor, at + 1]));

test('[S11] too many remembered writers of a key, and too many messages in one step, are found', () => {
  const { world, hosts } = strangers(1);
  const checker = new BoundsChecker(world);
  const step = (writers: number, sends: number): number => {
    const seen = Array.from({ length: writers }, (_, at): Sighting => [`w${at + 1000}`, (at - writers) * 200, [1, 1]]);
    const write = { kind: 'key', key: 'k', entry: { seen, live: [], hintFor: [] }, values: [], drop: [] } as const;
    const send = { to: 'b', message: { type: 'ping', seq: 1 } } as const;
    const writes = { id: 1, strict: true, writes: [write] };
    checker.stepped(hosts[0], { type: 'wake' }, ready({ writes, sends: Array.from({ length: sends }, () => send) }));
    return found(world).filter((name) => name === 'S11').length;
  };
  expect(step(limits.writersMax, 100)).toBe(0);
  expect(step(limits.writersMax + 1, 1)).toBe(1);
  expect(step(1, 6000)).toBe(2);
});

test('[S11] [VER-4] siblings that are too long for one message are found', () => {
  const { world, hosts } = strangers(1);
  const checker = new BoundsChecker(world);
  const value = new Uint8Array(limits.partBytes);
  const large: Version[] = siblings(world, 'a', 2).map((one) => ({ ...one, value, size: value.length }));
  const step = (count: number): string[] => {
    const state = { seen: [], live: large.slice(0, count) };
    const message = { type: 'store', id: 1, key: 'k', ...state, hintFor: [], reason: 'sync', strict: true } as const;
    checker.stepped(hosts[0], { type: 'wake' }, ready({ sends: [{ to: 'b', message }] }));
    return found(world);
  };
  expect(step(1)).toEqual([]);
  expect(step(2)).toEqual(['S11']);
});

test('[S11] inputs that wait for ever are found at rest', () => {
  const { world, hosts } = strangers(1);
  const checker = new BoundsChecker(world);
  checker.atRest();
  expect(found(world)).toEqual([]);
  hosts[0].pause();
  for (let at = 0; at < 200; at++) hosts[0].feed({ type: 'wake' });
  checker.atRest();
  expect(found(world)).toEqual(['S11']);
});
