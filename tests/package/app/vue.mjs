import { openCollection, openPresence, openStore } from 'tabring';
import { MemoryHub, MemoryStorage } from 'tabring/testing';
import { effectScope, watchSyncEffect } from 'vue';
import { useSnapshot } from './in-vue.js';

const ports = { transport: new MemoryHub().transport(), storage: new MemoryStorage() };
const store = await openStore({ room: 'kitchen', signaling: 'ws://127.0.0.1:7420', ports });
const [todos, people] = [await openCollection(store, 'todo/'), openPresence(store)];
const shown = new Set();
const scope = effectScope();
scope.run(() => {
  const [list, here] = [useSnapshot(todos), useSnapshot(people)];
  watchSyncEffect(() => shown.add(`${list.value.items.size} of ${here.value.size}`));
});
await todos.set('a', { title: 'tea' });
people.set({ name: 'Ada' });
scope.stop();
await todos.set('b', { title: 'rum' });
console.log([...shown].join(', '));
await store.close();
