import { setImmediate } from 'node:timers/promises';
import { expect, test } from 'vitest';
import type { TransportPort } from '../../api/ports.ts';
import { KeeperCare } from './keeper-care.ts';

/** A store that has just asked the keeper to keep its room under a replaced secret. */
function asking() {
  const room = { secret: 'old', askedWith: [] as string[] };
  const ask = async () => {
    room.askedWith.push(room.secret);
    return room.secret === 'old' ? { refusal: 'replaced' } : {};
  };
  const transport: Partial<TransportPort> = {
    signaling: () => 'open',
    secret: () => room.secret,
    keeper: () => ({ state: 'offered', ask }),
  };
  const host = {
    transport: transport as TransportPort,
    now: () => 0,
    reachesKeeper: () => false,
    needsKeeper: () => true,
    refusedCopies: () => 0,
    closed: new AbortController().signal,
    unsynced: () => 1,
    lost: () => undefined,
    changed: () => undefined,
  };
  const care = new KeeperCare(host, true);
  care.look();
  return { room, care };
}

test('the refusal of a replaced secret lasts until the store has another one', async () => {
  const { room, care } = asking();
  await setImmediate();
  care.look();
  expect(care.trouble?.kind).toBe('refused');
  room.secret = 'new';
  care.look();
  expect(care.trouble).toBeUndefined();
  await setImmediate();
  expect(room.askedWith).toEqual(['old', 'new']);
});

test('a late refusal of the previous secret is not reported', async () => {
  const { room, care } = asking();
  await Promise.resolve();
  room.secret = 'new';
  await setImmediate();
  expect(room.askedWith).toEqual(['old']);
  expect(care.trouble).toBeUndefined();
});
