/** A list in PouchDB: a document for each item, with its revisions. It replicates only with a server, so this list has no network. */
import PouchDB from 'pouchdb-browser';
import { measureList, type Todo } from './list-page.ts';

type Item = Todo & { readonly _id: string; readonly _rev?: string; readonly _deleted?: true };

await measureList(async ({ room }) => {
  const database = new PouchDB<Item>(room);
  const { rows } = await database.allDocs({ include_docs: true });
  const items = new Map(rows.map(({ doc }) => [doc._id, doc]));
  async function write(changed: readonly Item[]): Promise<void> {
    const results = await database.bulkDocs(changed);
    for (const [at, item] of changed.entries()) {
      const _rev = results[at]?.rev;
      if (_rev === undefined) throw new Error(`PouchDB has refused the item ${item._id}`);
      if (item._deleted) items.delete(item._id);
      else items.set(item._id, { ...item, _rev });
    }
  }
  const found = (ids: readonly string[]): Item[] => ids.flatMap((id) => items.get(id) ?? []);
  return {
    add: (added) => write(added.map(([_id, item]) => ({ _id, ...item }))),
    remove: (ids) => write(found(ids).map((item) => ({ ...item, _deleted: true }))),
    rename: (id, title) => write(found([id]).map((item) => ({ ...item, title }))),
    titleOf: (id) => items.get(id)?.title,
    size: () => items.size,
    items: () => [...items.values()],
  };
});
