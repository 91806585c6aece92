/** The floor of a list's opening: a bare IndexedDB with one record for each item, and no network. */
import { measureList, type Todo } from './list-page.ts';

const resultOf = <T>(request: IDBRequest<T>): Promise<T> =>
  new Promise((resolve) => request.addEventListener('success', () => resolve(request.result)));

await measureList(async ({ room }) => {
  const opening = indexedDB.open(room);
  opening.addEventListener('upgradeneeded', () => opening.result.createObjectStore('items'));
  const database = await resultOf(opening);
  const texts = await resultOf(database.transaction('items').objectStore('items').getAll());
  const items = new Map<string, Todo>(texts.map((text) => JSON.parse(text)));
  async function write(changes: readonly (readonly [string, Todo | undefined])[]): Promise<void> {
    const store = database.transaction('items', 'readwrite').objectStore('items');
    for (const [id, item] of changes) {
      void (item ? store.put(JSON.stringify([id, item]), id) : store.delete(id));
      if (item) items.set(id, item);
      else items.delete(id);
    }
    await new Promise((resolve) => store.transaction.addEventListener('complete', resolve));
  }
  return {
    add: write,
    remove: (ids) => write(ids.map((id) => [id, undefined])),
    rename: (id, title) => write([[id, { done: false, likes: 0, title }]]),
    titleOf: (id) => items.get(id)?.title,
    size: () => items.size,
    items: () => [...items.values()],
  };
});
