import { showEditor } from './editor.js';
import { buttonOf, showRows, titleOf } from './rows.js';

const $ = (selector) => document.querySelector(selector);

export function showNotes(notes) {
  /** The note in the editor: `{ id, closing, provider, wasDeleted }`. */
  let open;
  /** Once the user has picked or touched that note, it stays open even if another device moves it to the trash. */
  let isPicked = false;
  /** A phone shows either the list or the note. It begins with the note only if that is the only one. */
  let wantsList = false;
  let isAsking = false;
  /** The id that "Undo" would take out of the trash. */
  let deleted;

  function openNote(id) {
    if (id === open?.id) return;
    const before = open;
    open = id && { id, closing: new AbortController() };
    isAsking = false;
    before?.closing.abort();
    if (!open) return;
    notes.follow(id, open.closing.signal, (provider, closed, wasDeleted) => {
      Object.assign(open, { provider, wasDeleted });
      showEditor($('#editor'), provider.doc.getText(), provider.awareness, closed);
      provider.on('synced', ({ synced }) => synced && render());
      provider.doc.on('update', showTextDeleted);
    });
  }

  function showTextDeleted() {
    if (open?.provider.doc.getText().length > 0) open.wasDeleted = false;
    $('#emptied').hidden = !open?.wasDeleted || !open.provider.synced;
  }

  function pick(id) {
    openNote(id);
    isPicked = true;
    wantsList = false;
    deleted = undefined;
    render();
    buttonOf(id)?.scrollIntoView({ block: 'nearest' });
  }

  function showList() {
    wantsList = true;
    render();
  }

  function render() {
    const items = notes.all();
    isPicked &&= items.has(open?.id);
    if (!isPicked) openNote([...items.keys()].find((id) => !items.get(id).trashed));
    showRows(notes, items, open?.id, pick);

    const note = items.get(open?.id);
    const mayDestroy = notes.isUpToDate() && open?.provider.synced;
    isAsking &&= Boolean(note?.trashed && mayDestroy);
    document.body.dataset.shows = note && !wantsList && (isPicked || items.size === 1) ? 'note' : 'list';
    $('article').hidden = !note;
    $('#title').value = note?.title ?? '';
    $('#delete').hidden = Boolean(note?.trashed);
    $('#trashed').hidden = !note?.trashed || isAsking;
    $('#ask').disabled = !mayDestroy;
    $('#behind').hidden = Boolean(mayDestroy);
    $('#question').hidden = !isAsking;
    $('#undo p').hidden = !items.get(deleted)?.trashed;
    $('#undo span').textContent = `Moved “${titleOf(items.get(deleted))}” to the trash`;
    showTextDeleted();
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
  $('#back').onclick = () => {
    showList();
    buttonOf(open.id).focus();
  };
  $('article').addEventListener('focusin', () => pick(open.id));
  $('#title').oninput = ({ target }) => notes.rename(open.id, target.value);
  $('#delete').onclick = () => {
    [deleted, isPicked] = [open.id, false];
    notes.trash(open.id, open.provider);
    showList();
    $('#undo button').focus();
  };
  $('#undo button').onclick = () => {
    notes.restore(deleted);
    pick(deleted);
  };
  $('#restore').onclick = () => notes.restore(open.id);
  $('#ask').onclick = () => ask(true);
  $('#cancel').onclick = () => ask(false);
  $('#destroy').onclick = () => {
    const { id } = open;
    pick(undefined); // closes the editor, whose next edit would store the text again
    showList();
    notes.deletePermanently(id);
  };

  notes.subscribe(render);
}
