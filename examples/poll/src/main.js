import './errors.js';
import { mount } from 'svelte';
import { openCollection, openPresence, openStore, openSync } from 'tabring';
import * as v from 'valibot';
import Poll from './Poll.svelte';
import { followRoom, roomOptions } from './room.js';

const question = v.object({ text: v.string(), choices: v.array(v.string()) });
const vote = v.object({ questionId: v.string(), choice: v.number() });

const store = await openStore(roomOptions('poll'));
const questions = await openCollection(store, 'question/', { schema: question });
const votes = await openCollection(store, 'vote/', { schema: vote });
const people = openPresence(store);
people.set({});

mount(Poll, { target: document.querySelector('main'), props: { questions, votes, people, sync: openSync(store) } });

followRoom(store);
globalThis.tabring = store; // for the browser's console, and for the tests
if (import.meta.env.DEV) {
  const { mountInspector } = await import('tabring/inspector');
  mountInspector(store);
}
