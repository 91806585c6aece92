/** A list of Yjs, with y-indexeddb on disk. */
import { IndexeddbPersistence } from 'y-indexeddb';
import { Doc } from 'yjs';
import type { List } from './list-page.ts';
import { listIn } from './yjs-map.ts';

export async function openYjsList(room: string, changed: () => void, connect: (doc: Doc) => unknown): Promise<List> {
  const doc = new Doc();
  // An edit is done in memory. The page gets a turn, in which it sends and stores the edit.
  const list = listIn(doc, changed, () => new Promise((resolve) => setTimeout(resolve)));
  // Both start at once, as in the guide of Yjs.
  const disk = new IndexeddbPersistence(room, doc);
  connect(doc);
  await disk.whenSynced;
  return list;
}
