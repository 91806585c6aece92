import { mount } from 'svelte';
import { openCollection, openPresence, openStore, pageInvitation } from 'tabring';
import * as v from 'valibot';
import Poll from './Poll.svelte';

const question = v.object({ text: v.string(), choices: v.array(v.string()) });
const vote = v.object({ questionId: v.string(), choice: v.number() });

if (import.meta.env.PROD) navigator.serviceWorker?.register('offline.js').catch(console.warn);
import('tabring/elements').catch(console.warn); // the badge and the menu load while the room opens

const options = { ...pageInvitation('poll', { sealed: true }), keep: 'auto' };
const store = await openStore(options);
// If two tabs of a device vote at once, the poll shows which vote counts. The badge would show only ids and indexes.
const labelField = (field, key) => !key.startsWith('vote/') && field;
Object.assign(document.querySelector('tabring-badge'), { store, options, labelField });
Object.assign(document.querySelector('tabring-room-menu'), { store, options });

const questions = await openCollection(store, 'question/', { schema: question });
const votes = await openCollection(store, 'vote/', { schema: vote });
const people = openPresence(store);
const device = store.view().self.zone; // the same in all tabs of a browser profile
people.set({ device });

mount(Poll, { target: document.querySelector('main'), props: { questions, votes, people, device } });

globalThis.tabring = store; // for the browser's console, and for the tests
if (import.meta.env.DEV) {
  const { mountInspector } = await import('tabring/inspector');
  mountInspector(store);
}
