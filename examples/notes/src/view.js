import { showText } from './caret.js';
import { openDrafts } from './drafts.js';
import { showEditor } from './editor.js';
import { buttonOf, showRows, titleOf } from './rows.js';
import { guardTypedTexts } from './typed-texts.js';

const $ = (selector) => document.querySelector(selector);

export function showNotes(notes) {
  const drafts = openDrafts(location.pathname);
  const guardTyping = guardTypedTexts(notes, drafts);
  /** The note in the editor: `{ id, closing, provider, typing, wasDeleted }`. */
  let open;
  /** Once the user has picked or touched that note, it stays open even if another device moves it to the trash. */
  let isPicked = false;
  /** A phone shows either the list or the note. It begins with the note only if that is the only one. */
  let wantsList = false;
  let isAsking = false;
  /** The last title that the user has typed: `{ hasFailed }`. If its write fails, it stays until the user leaves the field. */
  let typedTitle;
  /** The id that "Undo" would take out of the trash. */
  let deleted;

  function openNote(id) {
    if (id === open?.id) return;
    const before = open;
    open = id && { id, closing: new AbortController() };
    isAsking = false;
    typedTitle = undefined;
    before?.closing.abort();
    if (!open) return;
    notes.follow(id, open.closing.signal, (provider, closed, wasDeleted) => {
      Object.assign(open, { provider, wasDeleted, typing: guardTyping(id, provider, closed) });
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
    if (open && !items.has(open.id)) open.typing.lose();
    isPicked &&= items.has(open?.id);
    if (!isPicked) openNote([...items.keys()].find((id) => !items.get(id).trashed));
    showRows(notes, items, open?.id, pick);

    const note = items.get(open?.id);
    const mayDestroy = notes.isUpToDate() && open?.provider.synced;
    isAsking &&= Boolean(note?.trashed && mayDestroy);
    document.body.dataset.shows = note && !wantsList && (isPicked || items.size === 1) ? 'note' : 'list';
    $('article').hidden = !note;
    if (!typedTitle?.hasFailed) showText($('#title'), note?.title ?? '');
    if (open) open.typing.title = $('#title').value;
    $('#delete').hidden = Boolean(note?.trashed);
    $('#trashed').hidden = !note?.trashed || isAsking;
    $('#ask').disabled = !mayDestroy;
    $('#behind').hidden = Boolean(mayDestroy);
    $('#question').hidden = !isAsking;
    $('#undo p').hidden = !items.get(deleted)?.trashed;
    $('#undo span').textContent = `Moved “${titleOf(items.get(deleted))}” to the trash`;
    showTextDeleted();
  }

  async function rename({ target: field }) {
    const [{ id }, { value: text, selectionEnd: caret }] = [open, field];
    const typed = { hasFailed: false };
    typedTitle = typed;
    open.typing.hasTyped = true;
    try {
      await drafts.save(`title/${id}`, text, () => notes.rename(id, text));
    } catch (error) {
      typed.hasFailed = true;
      if (typed === typedTitle) Object.assign(field, { value: text }).setSelectionRange(caret, caret);
      throw error; // the badge says why
    }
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
  $('#title').oninput = rename;
  $('#title').onblur = () => {
    typedTitle = undefined;
    showText($('#title'), notes.all().get(open?.id)?.title ?? '');
  };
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
