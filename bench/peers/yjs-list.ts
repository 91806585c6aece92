/** Yjs: a map with a map for each item, so that fields merge one by one. y-indexeddb on disk. */
import { IndexeddbPersistence } from 'y-indexeddb';
import { Doc, Map as SharedMap } from 'yjs';
import type { List } from './list-page.ts';

export async function openYjsList(room: string, changed: () => void, connect: (doc: Doc) => unknown): Promise<List> {
  const doc = new Doc();
  const map = doc.getMap<SharedMap<unknown>>('todos');
  map.observeDeep(changed);
  // Both start at once, as in the guide of Yjs.
  const disk = new IndexeddbPersistence(room, doc);
  connect(doc);
  await disk.whenSynced;
  return {
    async add(items) {
      doc.transact(() => items.map(([id, item]) => map.set(id, new SharedMap(Object.entries(item)))));
      // An edit is done in memory. The page gets a turn, in which it sends and stores the edit.
      await new Promise((resolve) => setTimeout(resolve));
    },
    remove: async (ids) => doc.transact(() => ids.map((id) => map.delete(id))),
    rename: async (id, title) => map.get(id)?.set('title', title),
    titleOf: (id) => map.get(id)?.get('title'),
    size: () => map.size,
    items: () => Object.values(map.toJSON()),
  };
}
