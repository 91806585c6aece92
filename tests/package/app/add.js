import { openCollection, openStore } from 'tabring/node';

const store = await openStore(process.argv[2]);
const list = await openCollection(store, 'list/');
const id = list.newId();
await list.set(id, { title: 'bread', done: false });
console.log('Added bread. Tick it in a tab.');
await new Promise((resolve) => list.subscribe(({ items }) => items.get(id)?.done && resolve()));
console.log('A tab has ticked it.');
await store.close();
