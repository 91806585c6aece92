import './errors.js';
import { openCollection, openStore } from 'tabring';
import { roomOptions } from './room.js';
import { showList } from './view.js';

const store = await openStore(roomOptions('list'));
const list = await openCollection(store, 'list/');

const actions = {
  add: (title) => list.set(list.newId(), { title, done: false }),
  check: (id, done) => list.patch(id, { done }),
  remove: (id) => list.delete(id),
};
list.subscribe((snapshot) => showList(snapshot, actions)); // now, and after each change in any tab

// If the server runs with --keep, it gets the secret and keeps the room while all tabs are closed.
store.keep().catch((error) => error.reason === 'no-keeper' || console.warn(error));

globalThis.tabring = store; // for the browser's console, and for the tests
if (import.meta.env?.DEV) {
  const { mountInspector } = await import('tabring/inspector');
  mountInspector(store);
}
