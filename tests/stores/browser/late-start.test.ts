import 'fake-indexeddb/auto';
import { beforeEach, expect, test, vi } from 'vitest';
import { edges, signaling } from '../../../src/browser/page.fixture.ts';
import { createSealedSecret, openCollection, openPresence, openStore, openSync } from '../../../src/index.ts';

let frames: (() => void)[] = [];

beforeEach(() => {
  frames = [];
  vi.stubGlobal('requestAnimationFrame', (call: () => void) => frames.push(call));
});

/** A page that opens a room in which an earlier visit has left a list. */
async function returning(items = 3) {
  const options = { room: 'late', signaling, secret: createSealedSecret() };
  const earlier = await openStore(options);
  const list = await openCollection(earlier, 'todo/');
  await Promise.all(Array.from({ length: items }, (_, at) => list.set(`${at}`, { at })));
  const before = earlier.view();
  await earlier.close();
  edges.joined = [];
  return { options, before, store: await openStore(options) };
}

test.each([3, 120])('[STO-40] a list of %i items shows before the node starts', async (count) => {
  const { store, before } = await returning(count);
  expect(openPresence(store).self).toBe(before.self.id);
  const list = await openCollection(store, 'todo/');
  expect([list.snapshot().items.size, list.snapshot().unsynced.size]).toEqual([count, count]);
  expect(edges).toMatchObject({ sockets: 1, workers: 0, joined: [] });
  for (const frame of frames) frame();
  await expect.poll(() => list.snapshot().status, { timeout: 5000 }).toBe('live');
  expect([list.snapshot().items.size, edges.workers, edges.joined.length]).toEqual([count, 1, 1]);
  await store.close();
});

test('[STO-40] the node starts if the page opens no list', async () => {
  const { store } = await returning();
  await expect.poll(() => edges.joined).toHaveLength(1);
  await store.close();
});

test('[STO-40] a view right after the opening is whole, and calls no listener', async () => {
  const { store, before } = await returning();
  const listener = vi.fn();
  store.addEventListener('membership', listener);
  expect(store.view()).toMatchObject({ keys: 3, self: { id: before.self.id }, members: [{ status: 'up' }] });
  expect(openSync(store).snapshot().unsynced).toBe(3);
  expect(listener).not.toHaveBeenCalled();
  await store.close();
});

test('[STO-40] [PUT-16] an edit before the paint replaces its item, and meets its quorum', async () => {
  const { store, options } = await returning();
  const list = await openCollection(store, 'todo/');
  expect(await list.patch('1', { done: true })).toMatchObject({ quorum: 'met' });
  await store.faults.crash();
  const later = await openStore(options);
  expect((await openCollection(later, 'todo/')).get('1')).toEqual({ at: 1, done: true });
  expect((await later.get('todo/1')).values).toHaveLength(1);
  await later.close();
});

test('[STO-40] a store that closes before its node starts has a view, and leaves nothing open', async () => {
  const { store, before } = await returning();
  await store.close();
  expect(store.view().members).toMatchObject([{ id: before.self.id }]);
  expect(edges).toMatchObject({ sockets: 0, workers: 0, joined: [] });
});
