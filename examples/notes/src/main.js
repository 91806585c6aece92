import { openStore, pageInvitation } from 'tabring';
import * as Y from 'yjs';
import { openNotes } from './notes.js';
import { showNotes } from './view.js';

if (import.meta.env.PROD) navigator.serviceWorker?.register('offline.js').catch(console.warn);
import('tabring/elements').catch(console.warn); // the badge and the menu load while the room opens

const options = { ...pageInvitation('notes', { sealed: true }), keep: 'auto' };
const store = await openStore(options);
// If two users edit one field at once, the badge lets them choose. A checksum would mean nothing to them.
const labelField = (field) => field !== 'checksum' && field;
Object.assign(document.querySelector('tabring-badge'), { store, options, labelField });
Object.assign(document.querySelector('tabring-room-menu'), { store, options });

const notes = await openNotes(store);
showNotes(notes);

globalThis.tabring = store; // for the browser's console, and for the tests
if (import.meta.env.DEV) {
  const { mountInspector } = await import('tabring/inspector');
  mountInspector(store);
}

// A room begins with one note. An invited device first waits for the room, which may have deleted that note.
await new Promise((resolve) => notes.sync.subscribe(({ waiting }) => waiting || resolve()));
await notes.list.seed('notes', { title: 'First note' }); // earlier versions of this template have only the document 'notes'

// The notes of Tabring 1.0.0 are whole documents in one key. A new application can leave this out.
for await (const { values } of store.watch('notes')) {
  if (values.length === 0) continue;
  const { doc } = notes.open('notes');
  for (const value of values) Y.applyUpdate(doc, value);
  doc.destroy();
}
