/**
 * Stores of one page, with the browser's own edges. Each stays in the room for which it was opened, also when its
 * secret is replaced.
 */
import { expect, test, vi } from 'vitest';
import type { StoreOptions } from '../api/api.ts';
import { FakeChannel } from '../network/signaling/channel.fixture.ts';
import { createSecret } from '../room/secret/keys.ts';
import { revokeInvitation } from '../store/device/revoke-invitation.ts';
import { eraseRoom, listRooms } from '../store/device/rooms-on-device.ts';
import { openStore } from '../store/open-store.ts';
import { edges, signaling } from './page.fixture.ts';

const value = Uint8Array.of(1, 2, 3);

async function storedIn(options: StoreOptions<Uint8Array>): Promise<Uint8Array | undefined> {
  const store = await openStore(options);
  const { values } = await store.get('k');
  await store.close();
  return values[0];
}

test('[ID-1] options may be changed, and used again for another room', async () => {
  const options = { room: '', signaling };
  const opening = ['private', 'public'].map((room) => {
    options.room = room;
    return openStore(options);
  });
  const stores = await Promise.all(opening);
  await Promise.all(stores.map((store) => store.close()));
  expect(edges.joined.toSorted()).toEqual(['private', 'public']);
});

test('[ID-2] the node of a closed tab is handed over in its own room', async () => {
  const options = { room: 'one', signaling };
  const left = await openStore(options);
  const heir = await openStore(options);
  await heir.configure({ heirAfterMs: 1000 });
  options.room = 'other';
  await left.put('k', value);
  await left.close();
  await expect.poll(async () => (await heir.get('k')).values, { timeout: 10_000 }).toEqual([value]);
  await heir.close();
});

test('options may be inherited, or computed by a class', async () => {
  class Options {
    readonly room = 'class';
    get signaling(): string {
      return signaling;
    }
  }
  const store = await openStore(new Options());
  await store.close();
  expect(edges.joined).toEqual(['class']);
});

test('[SEC-3] if a page cannot keep the new secret, rotate() says where the room has moved', async () => {
  const onSecret = vi.fn(() => {
    throw new Error('localStorage is full');
  });
  const told = vi.spyOn(console, 'error').mockReturnValue();
  const room = { room: 'full', signaling };
  const store = await openStore({ ...room, secret: createSecret(), onSecret });
  await store.put('k', value);
  const secret = await store.rotate();
  await store.close();
  expect(onSecret.mock.calls).toEqual([[secret]]);
  expect(told).toHaveBeenCalledWith(new Error('localStorage is full'));
  expect(await storedIn({ ...room, secret })).toEqual(value);
});

test('[ID-20] a room with a secret is the same under another name of its server, also for erasing', async () => {
  const room = { room: 'renamed', secret: createSecret(), onSecret: () => undefined };
  const first = await openStore({ ...room, signaling });
  await first.put('k', value);
  await first.close();
  const second = await openStore({ ...room, signaling: 'ws://b.example/' });
  const secret = await second.rotate();
  await second.close();
  for (const each of [room.secret, secret])
    expect(await storedIn({ ...room, secret: each, signaling: 'ws://c.example/' })).toEqual(value);
  const listed = async () => (await listRooms()).filter((each) => each.room === room.room);
  expect(await listed()).toHaveLength(1);
  await expect(eraseRoom({ ...room, signaling: 'ws://d.example/' })).rejects.toMatchObject({ unsynced: 1 });
  await eraseRoom({ ...room, signaling: 'ws://d.example/', force: true });
  expect(await listed()).toEqual([]);
});

test('a store that is readOnly neither rotates nor revokes', async () => {
  await using store = await openStore({ room: 'viewed', signaling, secret: createSecret(), readOnly: true });
  await expect(store.rotate()).rejects.toThrow('readOnly');
  await expect(revokeInvitation(store)).rejects.toThrow('readOnly');
  expect(edges.joined).toHaveLength(1);
});

test('rotate() of a closed store is refused', async () => {
  const options = { room: 'closed', signaling, secret: createSecret() };
  const store = await openStore(options);
  await store.put('k', value);
  await store.close();
  await expect(store.rotate()).rejects.toThrow('the store was closed');
  expect([edges.sockets, FakeChannel.all.size]).toEqual([0, 0]);
  expect(await storedIn(options)).toEqual(value);
});

test('a refused opening leaves no worker', async () => {
  const options = { room: 'replaced', signaling, secret: createSecret() };
  const store = await openStore(options);
  await store.rotate();
  await store.close();
  await expect(openStore(options)).rejects.toThrow('the secret of this room was replaced');
  expect(edges).toMatchObject({ workers: 0, sockets: 0 });
});
