import { expect, test } from 'vitest';
import { keeperZone } from '../ring/kept.ts';
import { RefusingPeers } from './refusing-peers.ts';

const peer = 'aaaaaaaaaaaa';
const room = { ring: { members: new Map() }, reach: { isDirect: () => true } };
const awake = { defers: () => false, asleepUntil: () => Number.NEGATIVE_INFINITY };

/** How long the peer is held back after a refusal at this time. */
function pause(refusing: RefusingPeers, env: { now: number }, now: number): number {
  env.now = now;
  refusing.refused(peer);
  while (refusing.isPaused(peer)) env.now += 500;
  return env.now - now;
}

test('[STO-11] a peer whose disk refuses gets pauses that double, up to half a minute', () => {
  const env = { ...room, now: 0, pacing: { idle: awake } };
  const refusing = new RefusingPeers(env);
  const pauses: number[] = [];
  for (let now = 0; pauses.length < 7; now += 100_000) pauses.push(pause(refusing, env, now));
  expect(pauses).toEqual([1000, 2000, 4000, 8000, 16_000, 30_000, 30_000]);
});

test('[STO-11] refusals of what was sent together count as one, and an accepted copy ends the pause', () => {
  const env = { ...room, now: 0, pacing: { idle: awake } };
  const refusing = new RefusingPeers(env);
  const isPausedAt = (now: number): boolean => {
    env.now = now;
    return refusing.isPaused(peer);
  };
  for (env.now of [0, 10, 20]) refusing.refused(peer);
  expect([999, 1000].map(isPausedAt)).toEqual([true, false]);
  refusing.stored(peer);
  expect(pause(refusing, env, 5000)).toBe(1000);
});

test('[RETRY-1] after three retries, a sleeping keeper is left alone for minutes, or until it wakes', () => {
  let wokeAt = Number.POSITIVE_INFINITY;
  const env = { ...room, now: 0, pacing: { idle: { defers: () => true, asleepUntil: () => wokeAt } } };
  const refusing = new RefusingPeers(env);
  const seconds = Array.from({ length: 8 }, () => pause(refusing, env, env.now) / 1000);
  expect(seconds).toEqual([1, 2, 4, 300, 600, 1200, 1800, 1800]);
  refusing.refused(peer);
  wokeAt = ++env.now;
  expect(refusing.isPaused(peer)).toBe(false);
});

test('[RETRY-1] a copy that fits into a full keeper earns one quick retry, and the long delays go on', () => {
  const env = { ...room, ring: { members: new Map([[peer, { zone: keeperZone }]]) }, now: 0, pacing: { idle: awake } };
  const refusing = new RefusingPeers(env);
  const seconds = (length: number) => Array.from({ length }, () => pause(refusing, env, env.now) / 1000);
  expect(seconds(4)).toEqual([1, 2, 4, 300]);
  refusing.stored(peer);
  expect(refusing.windowOf(peer)).toBe(2);
  expect(seconds(2)).toEqual([1, 1200]);
  expect(refusing.windowOf(peer)).toBe(1);
});
