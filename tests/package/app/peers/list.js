import assert from 'node:assert';
import { json } from 'tabring';

/** The options of a search of a list with this merge. */
const listWith = (merge) => ({
  store: { codec: json() },
  open: (store) => store,
  actions: { add: (store, { id }) => store.update('list', (siblings) => [...merge(siblings), `item ${id}`]) },
  read: async (store) => [...new Set((await store.get('list')).values.flat())].sort(),
  check(items, { acknowledged }) {
    for (const { id } of acknowledged) assert(items.includes(`item ${id}`), `item ${id} is lost`);
  },
  runs: 3,
});

export const right = listWith((siblings) => new Set(siblings.flat()));
export const wrong = listWith((siblings) => siblings[0] ?? []);
export const report = /Shrinking left 5 of its 12 steps.*DROPPED "item 7"/s;
