import { expect, test } from 'vitest';
import { exportRoom, holdPrefix, importRoom, releasePrefix, restoreRoom, type Store } from '../../../src/index.ts';
import { type CartItems, ring } from '../../../src/store/store.fixture.ts';

async function all<T>(items: AsyncIterable<T>): Promise<T[]> {
  const found: T[] = [];
  for await (const item of items) found.push(item);
  return found;
}

const missing = undefined as never;

const calls: Record<string, (store: Store<CartItems>, backup: string) => Promise<unknown>> = {
  keys: async (store) => all(store.keys({ prefix: missing })),
  watchPrefix: async (store) => all(store.watchPrefix(missing)),
  holdPrefix: (store) => holdPrefix(store, missing),
  releasePrefix: (store) => releasePrefix(store, missing),
  exportRoom: async (store) => all(exportRoom(store, { prefix: missing })),
  importRoom: (store, backup) => all(importRoom(store, backup, { prefix: missing, restore: true })),
  restoreRoom: (store, backup) => restoreRoom(store, backup, { only: missing }),
};

test.each(Object.entries(calls))('%s refuses an undefined filter, and changes nothing', async (_, call) => {
  const { a: store } = await ring(1);
  await store.put('ada/cart', ['tea']);
  const backup = (await all(exportRoom(store))).join('');
  await store.update('ada/cart', () => ['rum']);
  await expect(call(store, backup)).rejects.toThrow(/undefined/);
  expect((await store.get('ada/cart')).values).toEqual([['rum']]);
  expect(await all(store.keys())).toEqual(['ada/cart']);
});
