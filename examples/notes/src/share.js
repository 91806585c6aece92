import * as Y from 'yjs';

/**
 * Keeps a Yjs document in one key, until the store closes. Each version of the key is a whole document. Tabs that write
 * at the same time leave siblings, and Yjs merges them. `onState` gets 'saving', and then 'saved' or 'unsaved'.
 */
export async function shareDocument(store, key, doc, onState) {
  let hasEdits = false;
  let isSaving = false;

  function merge(siblings) {
    for (const sibling of siblings) Y.applyUpdate(doc, sibling, store);
  }

  function nextVersion(siblings) {
    merge(siblings);
    hasEdits = false;
    return Y.encodeStateAsUpdate(doc);
  }

  doc.on('update', async (_update, origin) => {
    if (origin === store) return;
    hasEdits = true;
    if (isSaving) return; // edits in quick succession share a put
    isSaving = true;
    onState('saving');
    try {
      while (hasEdits) await store.update(key, nextVersion);
      onState('saved');
    } catch (error) {
      onState('unsaved');
      reportError(error);
    }
    isSaving = false;
  });

  for await (const { values } of store.watch(key)) merge(values);
}
