/** Edits of an item that has not loaded. */
import { expect, test, vi } from 'vitest';
import { slowPair } from '../../../src/collection/call-order.fixture.ts';
import { type Todo, tea, todosOf } from '../../../src/collection/collection.fixture.ts';
import { within } from '../../../src/store/store.fixture.ts';

/** Two lists on a slow line. `item` is on its way to the first. */
async function listsWith(item?: Todo) {
  const { store, other } = await slowPair(300, 300);
  const [mine, theirs] = [await todosOf(store), await todosOf(other)];
  if (item) void theirs.set('1', item);
  await vi.advanceTimersByTimeAsync(10);
  const settled = async (edits: Promise<unknown>[]) => {
    await within(Promise.all(edits));
    await vi.advanceTimersByTimeAsync(5000);
    expect(theirs.get('1')).toEqual(mine.get('1'));
    return mine.get('1');
  };
  return { mine, settled };
}

const rum: Todo = { title: 'rum', done: true, likes: 3 };

test.each([undefined, rum])('edits that wait stay before a later one with initial: %o', async (item) => {
  const { mine, settled } = await listsWith(item);
  const edits = [mine.patch('1', { title: 'old' }), mine.patch('1', { likes: 5 })];
  await vi.advanceTimersByTimeAsync(10);
  edits.push(mine.patch('1', { title: 'new' }, { initial: tea }), mine.increment('1', 'likes', 1, { initial: tea }));
  expect(mine.get('1')).toEqual({ title: 'new', done: false, likes: 6 });
  expect(await settled(edits)).toEqual({ ...(item ?? tea), title: 'new', likes: 6 });
});

test('an edit that waits before a delete does not change the item that initial then creates', async () => {
  const { mine, settled } = await listsWith(rum);
  const edits = [mine.patch('1', { title: 'old' }), mine.delete('1'), mine.patch('1', { likes: 1 }, { initial: tea })];
  expect(await settled(edits)).toEqual({ ...tea, likes: 1 });
});

test.each(['seed', 'initial'])("[COLL-14] a patch to the value of a %s wins against the room's item", async (how) => {
  const { mine, settled } = await listsWith(rum);
  const first = how === 'seed' ? mine.seed('1', tea) : mine.increment('1', 'likes', 1, { initial: tea });
  const second = mine.patch('1', { done: false }, how === 'seed' ? {} : { initial: tea });
  expect(await settled([first, second])).toMatchObject({ title: 'rum', done: false });
});

test("[COLL-14] a patch to the value of a stored seed wins against the room's item that is on its way", async () => {
  const { mine, settled } = await listsWith(rum);
  const seeding = mine.seed('1', tea);
  await vi.advanceTimersByTimeAsync(200);
  expect(await settled([seeding, mine.patch('1', { done: false })])).toEqual({ ...rum, done: false });
});
