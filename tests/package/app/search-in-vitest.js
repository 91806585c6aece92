import { json } from 'tabring';
import { search } from 'tabring/testing/search';
import { expect, test } from 'vitest';

// Import these from your app. The first has a bug: it keeps only one of several siblings.
const addItem = (store, item) => store.update('list', (siblings) => [...(siblings[0] ?? []), item]);
const readItems = async (store) => [...new Set((await store.get('list')).values.flat())].sort();

test('no item is lost', { timeout: 120_000 }, () =>
  search({
    store: { codec: json() },
    open: (store) => store,
    actions: { add: (store, { id }) => addItem(store, `item ${id}`) },
    read: readItems,
    check(items, { acknowledged }) {
      for (const { id } of acknowledged) expect(items).toContain(`item ${id}`);
    },
  }),
);
