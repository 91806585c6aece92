const form = document.querySelector('form');
const undo = document.querySelector('#undo p');
const ul = document.querySelector('ul');
const template = document.querySelector('template');

/** The element of each item, by id. An element stays while its item changes, and so keeps the focus. */
const lines = new Map();

/** The titles that the user has deleted since any other edit. "Undo" brings them back one by one. */
let deleted = [];

function offerUndo(titles) {
  deleted = titles;
  undo.hidden = titles.length === 0;
  undo.querySelector('span').textContent = undo.hidden ? '' : `Deleted “${titles.at(-1)}”`;
}

export function showList(snapshot, actions) {
  ul.className = snapshot.status;
  form.inert = false;
  form.onsubmit = (event) => {
    event.preventDefault();
    actions.add(new FormData(form).get('title').trim());
    form.reset();
    offerUndo([]);
  };
  undo.querySelector('button').onclick = () => {
    actions.undo();
    offerUndo(deleted.slice(0, -1));
  };

  for (const [id, line] of lines) {
    if (snapshot.items.has(id)) continue;
    lines.delete(id);
    line.remove();
  }
  for (const [at, [id, { title, done }]] of [...snapshot.items].entries()) {
    if (!lines.has(id)) lines.set(id, ul.insertBefore(newLine(id, actions), ul.children[at] ?? null));
    lines.get(id).querySelector('span').textContent = title;
    lines.get(id).querySelector('input').checked = done;
    lines.get(id).querySelector('.unsynced').hidden = !snapshot.unsynced.has(id);
  }
}

function newLine(id, actions) {
  const line = template.content.firstElementChild.cloneNode(true);
  line.querySelector('input').onchange = ({ target }) => {
    actions.check(id, target.checked);
    offerUndo([]);
  };
  line.querySelector('.edit').onclick = () => edit(id, actions);
  line.querySelector('.delete').onclick = () => {
    actions.remove(id);
    offerUndo([...deleted, line.querySelector('span').textContent]);
    undo.querySelector('button').focus();
  };
  return line;
}

/** Shows a field in place of the item's title. Enter or leaving the field saves the text, and Escape discards it. */
function edit(id, actions) {
  const line = lines.get(id);
  const [editor, button] = [line.querySelector('form'), line.querySelector('.edit')];
  const [field] = editor.elements;
  field.value = line.querySelector('span').textContent;
  const before = field.value.trim();

  function close(text) {
    field.onblur = null;
    line.classList.remove('editing');
    editor.reset();
    // Another tab may have renamed or deleted the item meanwhile. A text that the user has not changed must not undo that.
    if (text === '' || text === before || !lines.has(id)) return;
    actions.rename(id, text);
    offerUndo([]);
  }
  field.onblur = () => close(field.value.trim());
  field.onkeydown = ({ key, isComposing }) => {
    if (key !== 'Escape' || isComposing) return;
    close(before);
    button.focus();
  };
  editor.onsubmit = (event) => {
    event.preventDefault();
    close(field.value.trim());
    button.focus();
  };
  line.classList.add('editing');
  field.focus();
}
