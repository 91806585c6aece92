/** A collection of Tabring, with all settings at their defaults. */
import { openCollection, openStore } from '../../src/index.ts';
import { measureList, type Todo } from './list-page.ts';

await measureList(async ({ keys: _, ...room }, changed) => {
  const store = await openStore({ ...room, iceServers: [] });
  const collection = await openCollection<Todo>(store, 'todo/');
  collection.subscribe(changed);
  return {
    add: (items) => Promise.all(items.map(([id, item]) => collection.set(id, item))),
    remove: (ids) => Promise.all(ids.map((id) => collection.delete(id))),
    async putOthers(count) {
      const entries = Array.from({ length: count }, (_, at) => [`other/${at}`, new Uint8Array(100)] as const);
      for await (const outcome of store.putMany(entries)) if (outcome.status === 'rejected') throw outcome.reason;
    },
    rename: (id, title) => collection.patch(id, { title }),
    titleOf: (id) => collection.snapshot().items.get(id)?.title,
    size: () => collection.snapshot().items.size,
    items: () => [...collection.snapshot().items.values()],
  };
});
