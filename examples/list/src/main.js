import './errors.js';
import { openCollection, openStore, openSync } from 'tabring';
import { followRoom, roomOptions } from './room.js';
import { showList, showSync } from './view.js';

const store = await openStore(roomOptions('list'));
const list = await openCollection(store, 'list/');

const actions = {
  add: (title) => list.set(list.newId(), { title, done: false }),
  check: (id, done) => list.patch(id, { done }),
  remove: (id) => list.delete(id),
};
list.subscribe((snapshot) => showList(snapshot, actions)); // now, and after each change in any tab
openSync(store).subscribe(showSync);

followRoom(store);
globalThis.tabring = store; // for the browser's console, and for the tests
if (import.meta.env?.DEV) {
  const { mountInspector } = await import('tabring/inspector');
  mountInspector(store);
}
