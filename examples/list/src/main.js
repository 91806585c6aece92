import { openCollection, openStore, pageInvitation } from 'tabring';
import { actionsOf } from './actions.js';
import { showList } from './view.js';

if (!import.meta.env?.DEV) navigator.serviceWorker?.register('offline.js').catch(console.warn);
import('tabring/elements').catch(console.warn); // the badge and the menu load while the room opens

const options = { ...pageInvitation('list', { sealed: true }), keep: 'auto' };
const store = await openStore(options);
Object.assign(document.querySelector('tabring-badge'), { store, options });
Object.assign(document.querySelector('tabring-room-menu'), { store, options });

const list = await openCollection(store, 'list/');
const actions = actionsOf(list);
list.subscribe((snapshot) => showList(snapshot, actions)); // now, and after each change in any tab

globalThis.tabring = store; // for the browser's console, and for the tests
if (import.meta.env?.DEV) {
  const { mountInspector } = await import('tabring/inspector');
  mountInspector(store);
}
