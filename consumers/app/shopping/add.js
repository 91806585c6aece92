import { json, openStore, union } from 'tabring/node';

const store = await openStore(process.argv[2], { codec: json() });
await store.update('list', (versions) => union.withItem(union.union(versions), 'bread'));
for await (const { values } of store.watch('list')) {
  const list = union.union(values);
  console.log(list.join(', '));
  if (list.includes('butter')) break; // add it in a tab
}
await store.close();
