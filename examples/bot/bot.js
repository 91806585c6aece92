import { openCollection, openPresence, openStore } from 'tabring/node';
import { roll } from './dice.js';

const [invitation] = process.argv.slice(2);
if (invitation === undefined) {
  console.error('Pass the URL of the room’s page, in quotes: npm run bot -- "LINK"');
  process.exit(1);
}

const store = await openStore(invitation);
const rolls = await openCollection(store, 'roll/');
openPresence(store).set({ isBot: true });

const answered = new Set();
rolls.subscribe(({ items }) => {
  for (const [id, { dice, answer }] of items) {
    if (answer !== undefined || answered.has(id)) continue;
    answered.add(id);
    rolls.patch(id, { answer: roll(dice) }).catch(console.error);
  }
});

// The bot's data is in memory. close() hands it to the open tabs. With force, the process also ends if there are none.
for (const signal of ['SIGINT', 'SIGTERM']) process.on(signal, () => store.close({ force: true }));
console.log('The bot is in the room. Press Ctrl+C to stop it.');
