import { expect, test } from 'vitest';
import type { KeyListing } from '../../src/index.ts';
import { FixtureStore } from '../fixtures/fixture-store.ts';
import { firstKeys, rowOf, storedHere } from './key-rows.ts';

const up = { status: 'up' } as const;

/** A store of 10,000 keys, which counts those that it has listed. */
function counting() {
  const counted = { listed: 0 };
  async function* each(): AsyncGenerator<string> {
    while (counted.listed < 10_000) yield `key/${String(counted.listed++).padStart(4, '0')}`;
  }
  const keys = (): KeyListing => ({ [Symbol.asyncIterator]: each, total: 10_000, unreached: [], coverage: 1 });
  return { counted, store: { keys } };
}

test('unsynced keys come first and once, and no more keys are listed than are shown', async () => {
  const { store, counted } = counting();
  const unsynced = new Set(['key/9999', 'key/deleted', 'key/0001', 'other']);
  const { keys } = await firstKeys(store, unsynced, { prefix: 'key/', most: 5 });
  expect(keys).toEqual(['key/0001', 'key/9999', 'key/deleted', 'key/0000', 'key/0002']);
  expect(counted.listed).toBe(3);
});

test('if unsynced keys fill the list, no node is asked for keys', async () => {
  const { store, counted } = counting();
  const unsynced = new Set(Array.from({ length: 10_000 }, (_, at) => `key/${9999 - at}`));
  expect((await firstKeys(store, unsynced, { prefix: '', most: 2 })).keys).toEqual(['key/0', 'key/1']);
  expect(counted.listed).toBe(0);
});

test('a node with a replaced version is no holder', async () => {
  const store = new FixtureStore({ members: [up, up, up], values: { tea: ['green'] }, lags: 'black' });
  const [first, second, late] = store.explain('tea').walk.map(({ node }) => node);
  expect(await rowOf(store, 'tea', undefined)).toMatchObject({
    text: '"green"',
    holders: [first, second],
    behind: [late],
  });
});

test('a node that does not answer is no holder', async () => {
  const store = new FixtureStore({ members: [up, { status: 'unreachable' }], values: { tea: ['green'] } });
  expect(await rowOf(store, 'tea', undefined)).toMatchObject({ holders: [store.view().self.id], behind: [] });
});

test('a visitor finds the keys that it stores itself', async () => {
  const store = new FixtureStore({ members: [up], visits: true, values: { tea: [1], jam: [2] } });
  expect(await storedHere(store, ['tea', 'milk'])).toEqual(new Set(['tea']));
});
