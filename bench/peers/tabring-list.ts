/** A collection of Tabring, with all settings at their defaults. */
import { openCollection, openStore } from '../../src/index.ts';
import { measureList, type Todo } from './list-page.ts';

await measureList(async (room, signaling, changed) => {
  const store = await openStore({ room, signaling, iceServers: [] });
  const collection = await openCollection<Todo>(store, 'todo/');
  collection.subscribe(changed);
  return {
    add: (items) => Promise.all(items.map(([id, item]) => collection.set(id, item))),
    rename: (id, title) => collection.patch(id, { title }),
    titleOf: (id) => collection.snapshot().items.get(id)?.title,
    size: () => collection.snapshot().items.size,
    items: () => [...collection.snapshot().items.values()],
  };
});
