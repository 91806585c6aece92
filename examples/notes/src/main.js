import './errors.js';
import { openStore } from 'tabring';
import { TabringProvider } from 'tabring/yjs';
import * as Y from 'yjs';
import { showEditor } from './editor.js';
import { roomOptions } from './room.js';

const store = await openStore(roomOptions('notes'));

const doc = new Y.Doc();
const provider = new TabringProvider(store, 'notes', doc); // in place of y-webrtc and y-indexeddb
provider.on('error', reportError);
showEditor(document.querySelector('#editor'), doc.getText(), provider.awareness);

provider.on('synced', () => {
  document.querySelector('output').value = 'live';
});

// If the server runs with --keep, it gets the secret and keeps the room while all tabs are closed.
store.keep().catch((error) => error.reason === 'no-keeper' || console.warn(error));

globalThis.tabring = store; // for the browser's console, and for the tests
if (import.meta.env.DEV) {
  const { mountInspector } = await import('tabring/inspector');
  mountInspector(store);
}

// The notes of Tabring 1.0.0 are whole documents in one key. A new application can leave this out.
for await (const { values } of store.watch('notes')) for (const value of values) Y.applyUpdate(doc, value);
