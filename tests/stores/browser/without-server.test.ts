/** Stores of one browser profile with `signaling: false`, and their way into a room with a server. */
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import type { Store, StoreOptions } from '../../../src/api/api.ts';
import { json } from '../../../src/api/codec.ts';
import { edges, signaling } from '../../../src/browser/page.fixture.ts';
import { FakeChannel } from '../../../src/network/signaling/channel.fixture.ts';
import { createSecret } from '../../../src/room/secret/keys.ts';
import { openStore } from '../../../src/store/open-store.ts';

const patience = { timeout: 25_000 };
const opened: Store<unknown>[] = [];

async function open(options: StoreOptions<unknown>): Promise<Store<unknown>> {
  const store = await openStore({ signaling: false, codec: json(), ...options });
  opened.push(store);
  return store;
}

async function valuesIn(options: StoreOptions<unknown>): Promise<unknown[]> {
  await using store = await open(options);
  return (await store.get('k')).values;
}

const membersUp = (store: Store<unknown>): number =>
  store.view().members.filter(({ status }) => status === 'up').length;

const agreed = (stores: readonly Store<unknown>[]): Promise<void> =>
  expect.poll(() => stores.map(membersUp), patience).toEqual(stores.map(() => stores.length));

beforeEach(() => void vi.stubGlobal('BroadcastChannel', FakeChannel));
afterEach(() => Promise.all(opened.splice(0).map((store) => store.close())));

test('[SIG-30] tabs form a ring without WebSocket, fetch or WebRTC, and raise no alarm', async () => {
  for (const name of ['WebSocket', 'fetch', 'RTCPeerConnection']) vi.stubGlobal(name, undefined);
  const one = await open({ room: 'ring' });
  expect((await one.put('k', 'alone')).quorum).toBe('met');
  const other = await open({ room: 'ring' });
  await agreed([one, other]);
  const long = 'x'.repeat(900_000);
  await other.put('long', long);
  expect((await one.get('long')).values).toEqual([long]);
  await expect.poll(async () => (await other.get('k')).values, patience).toEqual(['alone']);
  expect(one.view().signaling).toBe('off');
  expect(one.view().alarms.map(({ code }) => code)).not.toContain('signaling');
  await Promise.all([one.close(), other.close()]);
  expect([one.view().signaling, FakeChannel.all.size]).toEqual(['closed', 0]);
});

test('[SIG-30] [SEC-3] only tabs with the secret link, and they follow a new one', async () => {
  const onSecret = vi.fn();
  const room = { room: 'closed', secret: createSecret() };
  const [one, other] = [await open(room), await open({ ...room, onSecret })];
  const stranger = await open({ ...room, secret: createSecret() });
  await agreed([one, other]);
  const secret = await one.rotate();
  await expect.poll(() => onSecret.mock.calls, patience).toEqual([[secret]]);
  await agreed([one, other]);
  expect(stranger.view().links).toEqual([]);
});

test('[SIG-30] [KEEP-4] keep() says that there is no keeper', async () => {
  for (const secret of [{}, { secret: createSecret() }]) {
    const store = await open({ room: 'unkept', ...secret });
    await expect(store.keep()).rejects.toMatchObject({ name: 'KeepError', reason: 'no-keeper' });
  }
});

test('[SIG-30] a cut drops messages until it is healed', async () => {
  const [one, other] = [await open({ room: 'cut' }), await open({ room: 'cut' })];
  await agreed([one, other]);
  one.faults.cut([other.view().self.id]);
  expect((await one.put('k', 'apart')).acks).toEqual([one.view().self.id]);
  other.faults.heal();
  one.faults.heal();
  await expect.poll(async () => (await other.get('k')).values, patience).toEqual(['apart']);
});

test('[SIG-30] [ID-2] an open tab takes over the data of a closed one', async () => {
  const room = { room: 'heir', replication: { n: 1 } };
  const [heir, closed] = [await open(room), await open(room)];
  await agreed([heir, closed]);
  const keys = Array.from({ length: 20 }, (_, at) => `key ${at}`);
  await Promise.all(keys.map((key) => closed.put(key, key)));
  await closed.close();
  await expect.poll(() => heir.view().members.filter(({ status }) => status !== 'left').length, patience).toBe(1);
  await expect.poll(() => heir.view().keys, patience).toBe(keys.length);
});

test.each([{}, { app: 'shop' }, { secret: createSecret() }])(
  '[SIG-30] a node without a server continues in its room at any server, and in no other room: %j',
  async (more) => {
    const room = { room: 'later', ...more };
    const alone = await open(room);
    await alone.put('k', 'early');
    await alone.close();
    expect(edges.joined).toEqual([]);
    expect(await valuesIn({ ...room, signaling })).toEqual(['early']);
    expect(await valuesIn({ ...room, signaling: 'wss://elsewhere.example/rooms' })).toEqual(['early']);
    expect(await valuesIn({ ...room, signaling, app: 'another' })).toEqual([]);
  },
);

test('[SIG-30] [SEC-3] that node is found after its secret was replaced, without a server and with one', async () => {
  const alone = await open({ room: 'moved', secret: createSecret() });
  await alone.put('k', 'early');
  const second = await alone.rotate();
  await alone.close();
  const served = await open({ room: 'moved', secret: second, signaling });
  expect((await served.get('k')).values).toEqual(['early']);
  const third = await served.rotate();
  await served.close();
  expect(await valuesIn({ room: 'moved', secret: third, signaling })).toEqual(['early']);
});

test('[SIG-30] a node that began at a server is not opened without one', async () => {
  const served = await open({ room: 'served', signaling });
  await served.put('k', 'shared');
  await served.close();
  expect(await valuesIn({ room: 'served' })).toEqual([]);
});
