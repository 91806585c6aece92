// Typed text can be lost in two ways: its write fails, or another device deletes the note permanently. The user then gets it as a draft.

const deleted = 'This note was deleted while you were editing it. Copy what you need:';

/** Returns a function that follows the typing in an open note, until its signal aborts. */
export function guardTypedTexts(notes, drafts) {
  /** By id: the texts of closed notes whose last edits are only on this device. Each room has a node of its own. */
  const key = `unsynced/${notes.nodeId()}`;
  const unsynced = new Map(drafts.get(key));
  const store = () => drafts.set(key, unsynced.size > 0 && [...unsynced]);

  notes.subscribe(() => {
    if (notes.list.snapshot().status === 'loading') return;
    for (const [id, text] of unsynced) {
      const isGone = !notes.list.get(id) && !notes.isStray(id);
      if (isGone) drafts.rescue(`text/${id}`, text, deleted);
      if (!isGone && !notes.isSynced()) continue;
      unsynced.delete(id);
      store();
    }
  });

  return (id, provider, signal) => {
    const typing = { hasTyped: false, title: '', lose: () => end(true) };
    let hasFailed = false;
    provider.doc.on('update', (_update, origin, _doc, { local }) => {
      typing.hasTyped ||= local && origin !== provider;
    });
    provider.on('error', () => {
      hasFailed = true;
    });

    const textOf = () => `${typing.title}\n${provider.doc.getText()}`.trim();
    function end(isDeleted) {
      if (!typing.hasTyped) return;
      typing.hasTyped = false;
      const text = textOf();
      if (isDeleted) return drafts.rescue(`text/${id}`, text, deleted);
      provider.flush().catch(() => drafts.rescue(`text/${id}`, text));
      if (notes.isUpToDate()) return;
      unsynced.set(id, text);
      store();
    }
    const leavePage = () => {
      if (hasFailed && notes.sync.snapshot().saving) drafts.rescue(`text/${id}`, textOf());
      end(false);
    };
    addEventListener('pagehide', leavePage, { signal });
    signal.addEventListener('abort', () => end(signal.reason === 'deleted'));
    return typing;
  };
}
