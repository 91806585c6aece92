import { openDB } from 'idb';
import { beforeEach, expect, test, vi } from 'vitest';
import { openCollection } from '../collection/open-collection.ts';
import { namespaceOf } from '../network/namespace.ts';
import { FakeChannel } from '../network/signaling/channel.fixture.ts';
import { createSecret } from '../room/secret/keys.ts';
import { eraseRoom, listRooms } from '../store/device/rooms-on-device.ts';
import { openStore } from '../store/open-store.ts';
import { signaling } from './page.fixture.ts';

vi.setConfig({ testTimeout: 60_000 });

beforeEach(async () => {
  vi.stubGlobal('BroadcastChannel', FakeChannel);
  for (const room of await listRooms()) await eraseRoom(room, { force: true });
});

async function write(options: Parameters<typeof openStore<Uint8Array>>[0], ...keys: string[]): Promise<void> {
  await using store = await openStore(options);
  for (const key of keys) await store.put(key, Uint8Array.of(1));
}

test('rooms are listed by name, and erasing one leaves those with a similar name', async () => {
  const rooms = [
    { room: 'a', app: '' },
    { room: 'a/b', app: '' },
    { room: 'a', app: 'café' },
    { room: 'a', app: '', secret: createSecret() },
  ];
  for (const room of rooms) await write({ ...room, signaling });
  const listed = async () =>
    (await listRooms()).map(({ app, room, hasSecret }) => `${app} ${room} ${hasSecret}`).sort();
  expect(await listed()).toEqual([' a false', ' a true', ' a/b false', 'café a false']);
  await eraseRoom({ room: 'a', signaling });
  expect(await listed()).toEqual([' a true', ' a/b false', 'café a false']);
});

test('unsynced writes keep a room and its open store, unless the erasure is forced', async () => {
  const options = { room: 'a', secret: createSecret(), signaling };
  await write({ ...options, signaling: false }, 'tea');
  const store = await openStore(options);
  await store.put('rum', Uint8Array.of(1));
  await expect(eraseRoom(options)).rejects.toMatchObject({ name: 'UnsyncedError', unsynced: 2 });
  expect((await store.get('tea')).found).toBe('value');

  await eraseRoom({ ...options, force: true });
  await expect(store.get('tea')).rejects.toThrow(/removed from this device/);
  expect(await listRooms()).toEqual([]);
  await using again = await openStore(options);
  expect((await again.get('tea')).found).toBe('never');
});

test('[COLL-18] a list that version 2 has only opened does not keep its room', async () => {
  const options = { room: 'a', signaling: false } as const;
  const store = await openStore(options);
  const tasks = await openCollection(store, 'task/', { version: 2 });
  await vi.waitFor(() => expect(tasks.snapshot().status).not.toBe('loading'));
  await store.close();
  await eraseRoom(options);
  expect(await listRooms()).toEqual([]);
});

test('a room that is not there is erased, and wrong arguments are refused', async () => {
  await eraseRoom({ room: 'unknown', signaling });
  for (const wrong of [undefined, 'a', {}, { id: '' }, { room: 'a', signaling, secret: 'x' }])
    await expect(Reflect.apply(eraseRoom, undefined, [wrong])).rejects.toThrow(TypeError);
});

test.each(['leave', 'eraseRoom'])('[HOLD-9] %s also deletes the copies that 1.0.0 has made', async (how) => {
  const options = { room: 'a', signaling };
  const store = await openStore(options);
  const name = `copies of ${namespaceOf(options).prefix}`;
  (await openDB(name)).close();
  await (how === 'leave' ? store.leave() : eraseRoom(options));
  expect((await indexedDB.databases()).map((database) => database.name)).not.toContain(name);
});
