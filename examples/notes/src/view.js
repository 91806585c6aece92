import { showEditor } from './editor.js';
import { showRows, titleOf } from './rows.js';

const $ = (selector) => document.querySelector(selector);

export function showNotes(notes) {
  /** The note in the editor: `{ id, provider, closing }`. */
  let open;
  /** Once the user has picked or touched that note, it stays open even if another device moves it to the trash. */
  let isPicked = false;
  let isAsking = false;
  /** The id that "Undo" would take out of the trash. */
  let deleted;

  function openNote(id) {
    if (id === open?.id) return;
    const before = open;
    open = id && { id, provider: notes.open(id), closing: new AbortController() };
    isAsking = false;
    before?.closing.abort();
    before?.provider.doc.destroy();
    if (!open) return;
    showEditor($('#editor'), open.provider.doc.getText(), open.provider.awareness, open.closing.signal);
    open.provider.on('synced', ({ synced }) => synced && render());
  }

  function pick(id) {
    openNote(id);
    isPicked = true;
    deleted = undefined;
    render();
  }

  function render() {
    const { items } = notes.list.snapshot();
    isPicked &&= items.has(open?.id);
    if (!isPicked) openNote([...items.keys()].find((id) => !items.get(id).trashed));
    showRows(notes, open?.id, pick);

    const note = items.get(open?.id);
    const mayDestroy = notes.isUpToDate() && open?.provider.synced;
    isAsking &&= Boolean(note?.trashed && mayDestroy);
    $('article').hidden = !note;
    $('#title').value = note?.title ?? '';
    $('#delete').hidden = Boolean(note?.trashed);
    $('#trashed').hidden = !note?.trashed || isAsking;
    $('#ask').disabled = !mayDestroy;
    $('#behind').hidden = Boolean(mayDestroy);
    $('#question').hidden = !isAsking;
    $('#undo p').hidden = !items.get(deleted)?.trashed;
    $('#undo span').textContent = `Moved “${titleOf(items.get(deleted))}” to the trash`;
  }

  function ask(yes) {
    isAsking = yes;
    render();
    $(yes ? '#cancel' : '#ask').focus();
  }

  $('#new').disabled = false;
  $('#new').onclick = () => {
    pick(notes.add());
    $('#title').focus();
  };
  $('article').addEventListener('focusin', () => pick(open.id));
  $('#title').oninput = ({ target }) => notes.list.patch(open.id, { title: target.value });
  $('#delete').onclick = () => {
    [deleted, isPicked] = [open.id, false];
    notes.trash(open.id, open.provider.doc);
    render();
    $('#undo button').focus();
  };
  $('#undo button').onclick = () => {
    notes.restore(deleted);
    pick(deleted);
  };
  $('#restore').onclick = () => notes.restore(open.id);
  $('#ask').onclick = () => ask(true);
  $('#cancel').onclick = () => ask(false);
  $('#destroy').onclick = ({ detail }) => {
    if (detail > 1) return; // the second half of a double click is no answer
    const { id } = open;
    pick(undefined); // closes the editor, whose next edit would store the text again
    notes.deletePermanently(id);
  };

  notes.list.subscribe(render); // now, and after each change in any tab
  notes.sync.subscribe(render);
}
