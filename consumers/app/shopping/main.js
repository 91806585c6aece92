import { openCollection, openStore } from 'tabring';

const store = await openStore({ room: 'kitchen' });
const list = await openCollection(store, 'list/');
globalThis.tabring = store; // for the browser's console, and for tests in real tabs

document.querySelector('form').addEventListener('submit', (event) => {
  event.preventDefault();
  list.set(list.newId(), { title: event.target.elements[0].value, done: false });
  event.target.reset();
});

function lineOf([id, { title, done }]) {
  const box = Object.assign(document.createElement('input'), { type: 'checkbox', checked: done });
  box.addEventListener('change', () => list.patch(id, { done: box.checked }));
  const line = document.createElement('li');
  line.append(box, title);
  return line;
}

list.subscribe(({ items }) => document.querySelector('ul').replaceChildren(...[...items].map(lineOf)));
