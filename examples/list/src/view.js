import { badgeOf, classOf, noticeOf } from './saved.js';

const form = document.querySelector('form');
const badge = document.querySelector('output');
const notice = document.querySelector('#notice');
const ul = document.querySelector('ul');
const template = document.querySelector('template');

/** The element of each item, by id. An element stays while its item changes, and so keeps the focus. */
const lines = new Map();

export function showSync(state) {
  badge.value = badgeOf(state);
  badge.className = classOf(state);
  notice.textContent = noticeOf(state);
}

export function showList(snapshot, actions) {
  ul.className = snapshot.status;
  form.inert = false;
  form.onsubmit = (event) => {
    event.preventDefault();
    actions.add(new FormData(form).get('title'));
    form.reset();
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
  line.querySelector('input').onchange = ({ target }) => actions.check(id, target.checked);
  line.querySelector('button').onclick = () => actions.remove(id);
  return line;
}
