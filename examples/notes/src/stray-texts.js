// A text can outlast its item: a restore brings or leaves it alone, or a device that has missed the deletion goes on typing.
import { TabringProvider } from 'tabring/yjs';
import * as Y from 'yjs';

/**
 * Returns a map with the first line of each text that has no item, and calls `changed` after each change of that map.
 * It writes no item, since the item may only be late, or the text's deletion may be on its way.
 */
export function followStrayTexts(store, list, changed) {
  const strays = new Map();
  /** The documents that have changed since they were last read here. */
  const unread = new Set();
  let isReading = false;

  async function read(id) {
    const { doc, whenSynced } = new TabringProvider(store, id, new Y.Doc());
    await whenSynced;
    const [line] = /\S.{0,59}/u.exec(doc.getText().toString()) ?? [];
    doc.destroy();
    if (line) strays.set(id, line);
    else strays.delete(id);
    changed();
  }

  async function readStrays() {
    for (const id of strays.keys()) if (list.get(id) && strays.delete(id)) unread.add(id);
    const id = [...unread].find((id) => !list.get(id));
    if (id === undefined || isReading || list.snapshot().status === 'loading') return;
    unread.delete(id);
    isReading = true;
    await read(id).catch(report);
    isReading = false;
    void readStrays();
  }

  async function watchDocuments() {
    for await (const { changes } of store.bytes.watchPrefix('yjs/', { hold: true })) {
      for (const key of changes.keys()) {
        const id = key.split('/')[1].replace(/%25|%2F/g, decodeURIComponent);
        // A deleted document leaves only a note.
        if (id && (strays.has(id) || !/\/deleted-\d+$/.test(key))) unread.add(id);
      }
      void readStrays();
    }
  }

  const report = (error) => store.closed.aborted || reportError(error);
  list.subscribe(readStrays);
  watchDocuments().catch(report);
  return strays;
}
