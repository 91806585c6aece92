// The list of notes, and the trash.

/** By id. A row stays while its note changes, and so keeps the focus. */
const rows = new Map();

export const titleOf = (note) => note?.title?.trim() || 'Untitled';

export const buttonOf = (id) => rows.get(id)?.li.querySelector('button');

export function showRows(notes, items, openId, pick) {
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
      rows.set(id, newRow(notes, id, Boolean(note.trashed), pick));
      ul.insertBefore(rows.get(id).li, ul.children[at] ?? null);
    }
    const { li, showRemark } = rows.get(id);
    li.querySelector('span').textContent = titleOf(note);
    buttonOf(id).ariaCurrent = id === openId;
    showRemark();
  }
  document.querySelector('nav summary').dataset.count = next.trash || '';
}

/** A row in the trash follows its text only while it is on the screen, since a store can open only 500 documents. */
function newRow(notes, id, trashed, pick) {
  const li = document.querySelector('template').content.firstElementChild.cloneNode(true);
  li.querySelector('button').onclick = () => pick(id);
  const remark = li.querySelector('small');
  let provider;
  let following;
  const showRemark = () => {
    const hasLateEdits = provider && notes.hasLateEdits(id, provider);
    remark.textContent = notes.isStray(id)
      ? 'Recovered text'
      : hasLateEdits
        ? 'Edits arrived after it was deleted'
        : '';
    remark.hidden = !remark.textContent;
  };
  const screen = new IntersectionObserver((changes) => {
    following?.abort();
    if (!changes.at(-1).isIntersecting) return;
    following = new AbortController();
    notes.follow(id, following.signal, (opened) => {
      provider = opened;
      provider.on('synced', showRemark);
      provider.doc.on('update', showRemark);
    });
  });
  if (trashed) screen.observe(li);
  const remove = () => {
    screen.disconnect();
    following?.abort();
    li.remove();
  };
  return { li, trashed, showRemark, remove };
}
