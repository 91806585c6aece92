import { IndexeddbPersistence } from 'y-indexeddb';
import { WebsocketProvider } from 'y-websocket';
import * as Y from 'yjs';
import { asked, itemOf, show, times } from './page.ts';

const doc = new Y.Doc();
const list = doc.getMap('items');
new IndexeddbPersistence('list', doc);
const provider = new WebsocketProvider(`ws://${asked.peers}`, 'list', doc);
list.observe(() => show(new Map(Object.entries(list.toJSON()))));

async function add(ids: readonly string[]): Promise<void> {
  doc.transact(() => {
    for (const id of ids) list.set(id, new Y.Map(Object.entries(itemOf(id))));
  });
  if (!provider.synced) await new Promise((resolve) => provider.once('sync', resolve));
}

globalThis.phoneList = { add, times };
if (asked.missed) void add([`after ${asked.missed}`]);
