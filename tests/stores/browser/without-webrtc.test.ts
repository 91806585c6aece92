/** Stores in a browser without WebRTC, before any keeper is linked. */
import { beforeEach, expect, test, vi } from 'vitest';
import type { Store, StoreOptions } from '../../../src/api/api.ts';
import { json } from '../../../src/api/codec.ts';
import { server, signaling } from '../../../src/browser/page.fixture.ts';
import { FakeChannel } from '../../../src/network/signaling/channel.fixture.ts';
import { createSealedSecret } from '../../../src/room/secret/sealed-secret.ts';
import { openStore } from '../../../src/store/open-store.ts';

const open = (options: StoreOptions<unknown>) => openStore({ signaling, codec: json(), ...options });
const alarmOf = (store: Store<unknown>) => store.view().alarms.find(({ code }) => code === 'no-links')?.message;
const keeper = { isKept: false, hasRoom: false };
const peers = [{ id: 'bbbbbbbbbbbb', instance: 'one' }];
const advice = /no WebRTC, and no server keeps this room.*Lockdown Mode/;

beforeEach(() => void vi.stubGlobal('RTCPeerConnection', undefined));

test.each([
  ['the server has no keeper', {}, 'auto'],
  ['other devices are in a room that is not kept', { keeper, peers }, false],
])('a new node does not open if %s', async (room, welcome, keep) => {
  server.welcome = welcome;
  const error = { name: 'UnsupportedError', missing: 'RTCPeerConnection', message: expect.stringMatching(advice) };
  await expect(open({ room, keep })).rejects.toMatchObject(error);
});

test('a tab that asks for the keeper does not wait for devices that it cannot reach', async () => {
  server.welcome = { keeper, peers };
  await using store = await open({ room: 'asking', keep: 'auto', signal: AbortSignal.timeout(10_000) });
  expect(alarmOf(store)).toBeUndefined();
});

test.each([
  ['no alarm by default', {}, undefined],
  ['an alarm if it is not to be kept', { keep: false }, expect.stringMatching(advice)],
])('a room with hidden names has %s', async (room, options, alarm) => {
  server.welcome = { keeper };
  await using store = await open({ room, secret: createSealedSecret(), ...options });
  expect(alarmOf(store)).toEqual(alarm);
});

test('a node opens with its data after the server has lost its keeper, and says what to do', async () => {
  server.welcome = { keeper };
  const before = await open({ room: 'lost' });
  await before.put('k', 'tea');
  await before.close();
  server.welcome = {};
  await using store = await open({ room: 'lost' });
  expect((await store.get('k')).values).toEqual(['tea']);
  await expect.poll(() => alarmOf(store)).toMatch(advice);
});

test('two tabs of the browser link without the keeper', async () => {
  vi.stubGlobal('BroadcastChannel', FakeChannel);
  server.welcome = { keeper };
  await using one = await open({ room: 'two' });
  await using other = await open({ room: 'two' });
  const links = () => [one, other].flatMap((store) => store.view().links.map(({ state }) => state));
  await expect.poll(links, { timeout: 10_000 }).toEqual(['open', 'open']);
});
