// A note is an item with a title, and a Yjs document whose name is the item's id.
import { openCollection, openSync } from 'tabring';
import { deleteDocument, TabringProvider } from 'tabring/yjs';
import * as Y from 'yjs';
import { followStrayTexts } from './stray-texts.js';

const checksumOf = (text) => [...`${text}`].reduce((sum, letter) => (31 * sum + letter.codePointAt(0)) | 0, 0);

export async function openNotes(store) {
  const list = await openCollection(store, 'note/');
  const sync = openSync(store);
  const listeners = new Set();
  const changed = () => {
    for (const listener of listeners) listener();
  };
  const strays = followStrayTexts(store, list, changed);
  list.subscribe(changed);
  sync.subscribe(changed);

  /** A text without an item shows in the trash. It gets an item when the user changes it. */
  const strayNote = (id) => ({ title: strays.get(id), trashed: true });
  const isStray = (id) => strays.has(id) && !list.get(id);
  const update = (id, fields) => (isStray(id) ? list.set(id, { ...strayNote(id), ...fields }) : list.patch(id, fields));

  /** To close the text, call `doc.destroy()`. The provider then stores the last edits. */
  function open(id) {
    const doc = new Y.Doc();
    const provider = new TabringProvider(store, id, doc); // in place of y-webrtc and y-indexeddb
    provider.on('error', reportError);
    doc.on('update', (_update, origin) => origin !== provider && isStray(id) && update(id, {}));
    return provider;
  }

  /** Calls `show` with the note's provider, until `signal` aborts. A deleted text stays in its `Doc`, so `show` then gets a new one. */
  function follow(id, signal, show, wasDeleted = false) {
    const provider = open(id);
    const closing = new AbortController();
    signal.addEventListener('abort', () => closing.abort());
    provider.on('deleted', () => {
      closing.abort('deleted');
      follow(id, signal, show, true);
    });
    show(provider, closing.signal, wasDeleted);
    closing.signal.addEventListener('abort', () => provider.doc.destroy());
  }

  /** A device that is behind would delete edits that its user has not seen. A room with only this device is never behind. */
  function isUpToDate() {
    const { freshness, keeper, waiting } = sync.snapshot();
    return freshness === 'current' || (keeper === 'none' && !waiting && sync.devices().length === 0);
  }

  return {
    list,
    sync,
    open,
    follow,
    isStray,
    isUpToDate,
    nodeId: () => store.view().self.id,

    /** Whether the other devices have this one's edits, and this one has theirs. */
    isSynced() {
      const { freshness, saving, unsynced } = sync.snapshot();
      return freshness === 'current' && !saving && unsynced === 0;
    },

    /** By id, also those in the trash. */
    all: () => new Map([...[...strays.keys()].map((id) => [id, strayNote(id)]), ...list.snapshot().items]),

    /** Calls the listener now, and after each change in any tab. */
    subscribe(listener) {
      listeners.add(listener);
      listener();
    },

    add() {
      const id = list.newId();
      list.set(id, { title: '' });
      return id;
    },

    rename: (id, title) => update(id, { title }),

    /** The trash leaves the document alone, so edits from other devices still arrive. The checksum is of the text that the user saw. */
    trash(id, { doc, synced }) {
      const isLoaded = synced || doc.getText().length > 0;
      return list.patch(id, { trashed: true, checksum: isLoaded ? checksumOf(doc.getText()) : null });
    },
    restore: (id) => update(id, { trashed: false }),

    /** A text also differs on a device that is behind, and after its deletion. Neither is an edit. */
    hasLateEdits(id, { doc, synced }) {
      const { checksum } = list.get(id) ?? {};
      const isKnown = typeof checksum === 'number' && synced && isUpToDate() && doc.getText().length > 0;
      return isKnown && checksum !== checksumOf(doc.getText());
    },

    async deletePermanently(id) {
      // Tabring 1.0.0 kept the first note in a plain key, from which main.js would bring it back.
      const first = id === 'notes' && (await store.get(id));
      if (first?.values?.length) await store.delete(id, { context: first.context });
      await deleteDocument(store, id); // first, so that an interruption leaves no text without an item
      if (list.get(id)) await list.delete(id);
    },
  };
}
