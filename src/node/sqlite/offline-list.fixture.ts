/** A list that works offline, with any storage. */
import { expect } from 'vitest';
import { openCollection, openStore, type StoragePort } from '../../index.ts';
import { MemoryHub, MemoryStorage } from '../../testing/index.ts';

async function openList(hub: MemoryHub, storage: StoragePort, join: 'now' | 'visit') {
  const store = await openStore({ room: 'family', join, ports: { transport: hub.transport(), storage } });
  const list = await openCollection<{ likes: number }>(store, 'todo/');
  return { list, items: () => Object.fromEntries(list.snapshot().items), [Symbol.asyncDispose]: () => store.close() };
}

/** A visitor, which owns no key, gets a list, edits it alone, and returns. Each call of `storage` opens the same disk. */
export async function expectOfflineList(storage: () => StoragePort): Promise<void> {
  const patience = { timeout: 30_000 };
  const hub = new MemoryHub();
  await using owner = await openList(hub, new MemoryStorage(), 'now');
  for (const id of ['jam', 'rum', 'tea']) await owner.list.set(id, { likes: 0 });
  {
    await using online = await openList(hub, storage(), 'visit');
    await expect.poll(online.items, patience).toEqual(owner.items());
  }
  {
    await using offline = await openList(new MemoryHub(), storage(), 'visit');
    expect(offline.items()).toEqual(owner.items());
    await Promise.all([offline.list.increment('tea', 'likes'), offline.list.delete('rum')]);
  }
  await owner.list.increment('tea', 'likes', 10);
  await using back = await openList(hub, storage(), 'visit');
  for (const { items } of [owner, back])
    await expect.poll(items, patience).toEqual({ jam: { likes: 0 }, tea: { likes: 11 } });
}
