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
    actions.add(new FormData(form).get('title'));
    form.reset();
    offerUndo([]);
  };
  undo.querySelector('button').onclick = () => {
    actions.undo();
    offerUndo(deleted.slice(0, -1));
  };

  for (const [id, line] of lines) {
    if (snapshot.items.has(id)) continue;
    line.remove();
    lines.delete(id);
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
  line.querySelector('button').onclick = () => {
    actions.remove(id);
    offerUndo([...deleted, line.querySelector('span').textContent]);
    undo.querySelector('button').focus();
  };
  return line;
}
