// A note is an item with a title, and a Yjs document whose name is the item's id.
import { openCollection, openSync } from 'tabring';
import { deleteDocument, TabringProvider } from 'tabring/yjs';
import * as Y from 'yjs';

const checksumOf = (text) => [...`${text}`].reduce((sum, letter) => (31 * sum + letter.codePointAt(0)) | 0, 0);

export async function openNotes(store) {
  const list = await openCollection(store, 'note/');
  const sync = openSync(store);
  return {
    list,
    sync,

    add() {
      const id = list.newId();
      list.set(id, { title: '' });
      return id;
    },

    /** To close the text, call `doc.destroy()`. The provider then stores the last edits. */
    open(id) {
      const doc = new Y.Doc();
      const provider = new TabringProvider(store, id, doc); // in place of y-webrtc and y-indexeddb
      provider.on('error', reportError);
      return provider;
    },

    // The trash leaves the document alone, so edits from other devices still arrive.
    trash: (id, doc) => list.patch(id, { trashed: true, checksum: checksumOf(doc.getText()) }),
    restore: (id) => list.patch(id, { trashed: false }),
    isEditedInTrash: (id, doc) => list.get(id)?.checksum !== checksumOf(doc.getText()),

    /** A device that is behind would delete edits that its user has not seen. A room with only this device is never behind. */
    isUpToDate() {
      const { freshness, keeper, waiting } = sync.snapshot();
      return freshness === 'current' || (keeper === 'none' && !waiting && sync.devices().length === 0);
    },

    async deletePermanently(id) {
      await deleteDocument(store, id); // first, so that an interruption leaves no text without an item
      await list.delete(id);
    },
  };
}
