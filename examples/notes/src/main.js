import './errors.js';
import { openStore, openSync } from 'tabring';
import { TabringProvider } from 'tabring/yjs';
import * as Y from 'yjs';
import { showEditor } from './editor.js';
import { followRoom, roomOptions } from './room.js';
import { badgeOf, classOf, noticeOf } from './saved.js';

const store = await openStore(roomOptions('notes'));

const doc = new Y.Doc();
const provider = new TabringProvider(store, 'notes', doc); // in place of y-webrtc and y-indexeddb
provider.on('error', reportError);
showEditor(document.querySelector('#editor'), doc.getText(), provider.awareness);

const badge = document.querySelector('output');
const notice = document.querySelector('#notice');
openSync(store).subscribe((state) => {
  badge.value = badgeOf(state);
  badge.className = classOf(state);
  notice.textContent = noticeOf(state);
});

followRoom(store);
globalThis.tabring = store; // for the browser's console, and for the tests
if (import.meta.env.DEV) {
  const { mountInspector } = await import('tabring/inspector');
  mountInspector(store);
}

// The notes of Tabring 1.0.0 are whole documents in one key. A new application can leave this out.
for await (const { values } of store.watch('notes')) for (const value of values) Y.applyUpdate(doc, value);
