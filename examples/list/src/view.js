import { openDrafts } from './drafts.js';

const form = document.querySelector('form');
const undo = document.querySelector('#undo p');
const ul = document.querySelector('ul');
const template = document.querySelector('template');
const drafts = openDrafts(location.pathname); // typed text survives a reload, and a write that fails
drafts.keep(form.elements.title);

/** The element of each item, by id. An element stays while its item changes, and so keeps the focus. */
const lines = new Map();

/** The items that the page shows. */
let items;

/** The open editor: `{ id, finish }`. Its line stays even if another device deletes the item. */
let editing;

/** The titles that the user has deleted since any other edit. "Undo" brings them back one by one. */
let deleted = [];

function offerUndo(titles) {
  deleted = titles;
  undo.hidden = titles.length === 0;
  undo.querySelector('span').textContent = undo.hidden ? '' : `Deleted “${titles.at(-1)}”`;
}

export function showList(snapshot, actions) {
  const isFirst = !items;
  items = snapshot.items;
  ul.className = snapshot.status;
  form.inert = false;
  form.onsubmit = (event) => {
    event.preventDefault();
    void drafts.submit(form.elements.title, actions.add);
    offerUndo([]);
  };
  undo.querySelector('button').onclick = () => {
    actions.undo();
    offerUndo(deleted.slice(0, -1));
  };

  removeDeletedLines();
  let previous;
  for (const [id, { title, done }] of items) {
    if (!lines.has(id))
      lines.set(id, ul.insertBefore(newLine(id, actions), previous ? previous.nextSibling : ul.firstChild));
    const line = lines.get(id);
    line.querySelector('span').textContent = title;
    line.querySelector('input').checked = done;
    line.querySelector('.unsynced').hidden = !snapshot.unsynced.has(id);
    previous = line;
  }
  if (isFirst) resumeEdit(actions);
}

function removeDeletedLines() {
  for (const [id, line] of lines) {
    line.querySelector('.deleted').hidden = items.has(id);
    if (items.has(id) || id === editing?.id) continue;
    lines.delete(id);
    line.remove();
  }
}

function newLine(id, actions) {
  const line = template.content.firstElementChild.cloneNode(true);
  line.querySelector('input').onchange = ({ target }) => {
    actions.check(id, target.checked);
    offerUndo([]);
  };
  line.querySelector('.edit').onclick = () => edit(id, items.get(id), actions);
  line.querySelector('.delete').onclick = () => {
    editing?.finish();
    actions.remove(id);
    offerUndo([...deleted, line.querySelector('span').textContent]);
    undo.querySelector('button').focus();
  };
  return line;
}

/** Opens the editor that was open before a reload. */
function resumeEdit(actions) {
  const { id, base, text } = drafts.get('edit') ?? {};
  if (items.has(id)) return edit(id, base, actions, text);
  if (id) drafts.rescue(`title/${id}`, text, 'The item that you were editing is not in this list. You had typed:');
  drafts.set('edit', undefined);
}

/** Shows a field in place of the title of `base`, the item. Enter or leaving the field saves the text, and Escape discards it. */
function edit(id, base, actions, typed = base.title) {
  editing?.finish();
  const line = lines.get(id);
  const [editor, button] = [line.querySelector('form'), line.querySelector('.edit')];
  const [field] = editor.elements;
  field.value = base.title;
  const before = field.value.trim();
  field.value = typed;

  function close(text) {
    editing = undefined;
    field.onblur = null;
    line.classList.remove('editing');
    editor.reset();
    drafts.set('edit', undefined);
    // A text that the user has not changed must not undo another device's delete.
    if (text === '' || text === before) return removeDeletedLines();
    void drafts.save(`title/${id}`, text, () => actions.rename(id, text, base));
    offerUndo([]);
  }
  const finish = () => close(field.value.trim());
  field.oninput = () => drafts.set('edit', { id, base, text: field.value });
  field.onblur = finish;
  field.onkeydown = ({ key, isComposing }) => {
    if (key !== 'Escape' || isComposing) return;
    close(before);
    button.focus();
  };
  editor.onsubmit = (event) => {
    event.preventDefault();
    finish();
    button.focus();
  };
  editing = { id, finish };
  line.classList.add('editing');
  field.focus();
}
