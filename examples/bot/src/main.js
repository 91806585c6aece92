import 'tabring/elements';
import { openCollection, openPresence, openStore, pageInvitation } from 'tabring';
import { openDrafts } from './drafts.js';

if (import.meta.env.PROD) navigator.serviceWorker?.register('offline.js').catch(console.warn);

const options = { ...pageInvitation('dice', { sealed: true }), keep: 'auto' };
const store = await openStore(options);
Object.assign(document.querySelector('tabring-badge'), { store, options });
Object.assign(document.querySelector('tabring-room-menu'), { store, options });

const rolls = await openCollection(store, 'roll/');

const form = document.querySelector('form');
const drafts = openDrafts(location.pathname); // typed text survives a reload, and a write that fails
drafts.keep(form.elements.dice);
form.inert = false;
form.addEventListener('submit', (event) => {
  event.preventDefault();
  const dice = form.elements.dice.value;
  void drafts.save(`roll/${dice}`, dice, () => rolls.set(rolls.newId(), { dice }));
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

openPresence(store).subscribe((states) => {
  const hasBot = [...states.values()].some(({ isBot }) => isBot);
  document.querySelector('section').hidden = hasBot;
  document.querySelector('pre').textContent = `npm run bot -- "${location.href}"`;
});

globalThis.tabring = store; // for the browser's console, and for the tests
if (import.meta.env.DEV) {
  const { mountInspector } = await import('tabring/inspector');
  mountInspector(store);
}
