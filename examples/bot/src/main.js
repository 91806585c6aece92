import './errors.js';
import { openCollection, openPresence, openStore, openSync } from 'tabring';
import { followRoom, roomOptions } from './room.js';
import { badgeOf, classOf, noticeOf } from './saved.js';

const store = await openStore(roomOptions('dice'));
const rolls = await openCollection(store, 'roll/');

const form = document.querySelector('form');
form.inert = false;
form.addEventListener('submit', (event) => {
  event.preventDefault();
  rolls.set(rolls.newId(), { dice: new FormData(form).get('dice') });
});

function lineOf({ dice, answer = '' }, isUnsynced) {
  const line = document.createElement('li');
  line.append(dice);
  if (isUnsynced)
    line.append(Object.assign(document.createElement('small'), { className: 'unsynced', textContent: 'only here' }));
  line.append(Object.assign(document.createElement('strong'), { textContent: answer }));
  return line;
}
rolls.subscribe(({ items, unsynced }) => {
  const lines = [...items].map(([id, roll]) => lineOf(roll, unsynced.has(id)));
  document.querySelector('ol').replaceChildren(...lines.reverse());
});

openSync(store).subscribe((state) => {
  Object.assign(document.querySelector('output'), { value: badgeOf(state), className: classOf(state) });
  document.querySelector('#notice').textContent = noticeOf(state);
});

openPresence(store).subscribe((states) => {
  const hasBot = [...states.values()].some(({ isBot }) => isBot);
  document.querySelector('section').hidden = hasBot;
  document.querySelector('pre').textContent = `npm run bot -- "${location.href}"`;
});

followRoom(store);
globalThis.tabring = store; // for the browser's console, and for the tests
if (import.meta.env.DEV) {
  const { mountInspector } = await import('tabring/inspector');
  mountInspector(store);
}
