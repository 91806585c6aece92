import './errors.js';
import { openCollection, openPresence, openStore } from 'tabring';
import { roomOptions } from './room.js';

const store = await openStore(roomOptions('dice'));
const rolls = await openCollection(store, 'roll/');

const form = document.querySelector('form');
form.inert = false;
form.addEventListener('submit', (event) => {
  event.preventDefault();
  rolls.set(rolls.newId(), { dice: new FormData(form).get('dice') });
});

function lineOf({ dice, answer = '' }) {
  const line = document.createElement('li');
  line.append(dice, Object.assign(document.createElement('strong'), { textContent: answer }));
  return line;
}
rolls.subscribe(({ items }) =>
  document.querySelector('ol').replaceChildren(...[...items.values()].reverse().map(lineOf)),
);

openPresence(store).subscribe((states) => {
  const hasBot = [...states.values()].some(({ isBot }) => isBot);
  const status = document.querySelector('output');
  status.value = hasBot ? 'the bot is here' : 'the bot is away';
  status.className = hasBot ? 'live' : 'offline';
  document.querySelector('section').hidden = hasBot;
  document.querySelector('pre').textContent = `npm run bot -- "${location.href}"`;
});

// If the server runs with --keep, it gets the secret and keeps the room while all tabs are closed.
store.keep().catch((error) => error.reason === 'no-keeper' || console.warn(error));

globalThis.tabring = store; // for the browser's console, and for the tests
if (import.meta.env.DEV) {
  const { mountInspector } = await import('tabring/inspector');
  mountInspector(store);
}
