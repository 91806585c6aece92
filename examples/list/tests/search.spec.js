import { expect, test } from '@playwright/test';
import { openCollection } from 'tabring';
import { search } from 'tabring/testing/search';
import { actionsOf } from '../src/actions.js';

test('no sequence of faults loses an item that nobody has deleted', () =>
  search({
    open: (store) => openCollection(store, 'list/'),
    actions: {
      add: (list, { id }) => actionsOf(list).add(`item ${id}`),
      check: (list, { pick }) => actionsOf(list).check(pick(list.snapshot().items.keys()), pick([true, false])),
      remove: (list, { pick }) => actionsOf(list).remove(pick(list.snapshot().items)[0]),
    },
    read: (list) => [...list.snapshot().items.values()], // all tabs must agree on it
    check(items, { acknowledged, uncertain }) {
      const removals = [...acknowledged, ...uncertain].filter(({ action }) => action === 'remove');
      const titles = [...items, ...removals.map(({ picks: [[, item]] }) => item)].map(({ title }) => title);
      for (const { action, id } of acknowledged) if (action === 'add') expect(titles).toContain(`item ${id}`);
    },
  }));
