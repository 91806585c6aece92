/** A list in a Yjs document: a map with a map for each item, so that fields merge one by one. */
import { type Doc, Map as SharedMap } from 'yjs';
import type { List } from './list-page.ts';

/** `added` resolves when the provider takes the edits so far as done. */
export function listIn(doc: Doc, changed: () => void, added: () => Promise<unknown>): List {
  const map = doc.getMap<SharedMap<unknown>>('todos');
  map.observeDeep(changed);
  return {
    add(items) {
      doc.transact(() => items.map(([id, item]) => map.set(id, new SharedMap(Object.entries(item)))));
      return added();
    },
    remove: async (ids) => doc.transact(() => ids.map((id) => map.delete(id))),
    rename: async (id, title) => map.get(id)?.set('title', title),
    titleOf: (id) => map.get(id)?.get('title'),
    size: () => map.size,
    items: () => Object.values(map.toJSON()),
  };
}
