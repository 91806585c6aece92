import './errors.js';
import { openStore } from 'tabring';
import * as Y from 'yjs';
import { roomOptions } from './room.js';
import { shareDocument } from './share.js';
import { bindTextarea } from './textarea.js';

const store = await openStore(roomOptions('notes')); // without a codec, values are bytes
const doc = new Y.Doc();
bindTextarea(document.querySelector('textarea'), doc.getText());

const status = document.querySelector('output');
function showState(state) {
  status.value = state;
  status.className = state;
}
showState('saved');
shareDocument(store, 'notes', doc, showState).catch(reportError);

// If the server runs with --keep, it gets the secret and keeps the room while all tabs are closed.
store.keep().catch((error) => error.reason === 'no-keeper' || console.warn(error));

globalThis.tabring = store; // for the browser's console, and for the tests
if (import.meta.env.DEV) {
  const { mountInspector } = await import('tabring/inspector');
  mountInspector(store);
}
