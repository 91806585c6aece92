// The list of notes, and the trash.

/** By id. A row stays while its note changes, and so keeps the focus. */
const rows = new Map();

export const titleOf = (note) => note?.title || 'Untitled';

export function showRows(notes, openId, pick) {
  const { items } = notes.list.snapshot();
  for (const [id, row] of rows) {
    if (items.has(id) && row.trashed === Boolean(items.get(id).trashed)) continue;
    row.remove();
    rows.delete(id);
  }
  const next = { notes: 0, trash: 0 };
  for (const [id, note] of items) {
    const place = note.trashed ? 'trash' : 'notes';
    const [ul, at] = [document.getElementById(place), next[place]++];
    if (!rows.has(id)) {
      rows.set(id, newRow(notes, id, pick));
      ul.insertBefore(rows.get(id).li, ul.children[at] ?? null);
    }
    const { li, showEdits } = rows.get(id);
    li.querySelector('span').textContent = titleOf(note);
    li.querySelector('button').ariaCurrent = id === openId;
    showEdits();
  }
}

/** A row in the trash follows its text only while it is on the screen, since a store can open only 500 documents. */
function newRow(notes, id, pick) {
  const li = document.querySelector('template').content.firstElementChild.cloneNode(true);
  li.querySelector('button').onclick = () => pick(id);
  const trashed = Boolean(notes.list.get(id).trashed);
  let provider;
  const showEdits = () => {
    if (provider?.synced) li.querySelector('small').hidden = !notes.isEditedInTrash(id, provider.doc);
  };
  const screen = new IntersectionObserver((changes) => {
    provider?.doc.destroy();
    provider = changes.at(-1).isIntersecting ? notes.open(id) : undefined;
    provider?.on('synced', showEdits);
    provider?.doc.on('update', showEdits);
  });
  if (trashed) screen.observe(li);
  const remove = () => {
    screen.disconnect();
    provider?.doc.destroy();
    li.remove();
  };
  return { li, trashed, showEdits, remove };
}
