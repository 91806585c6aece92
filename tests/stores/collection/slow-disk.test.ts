/** The opening of a collection on a disk that is slow, or fails. */
import { expect, test, vi } from 'vitest';
import { sleep } from '../../../src/async/sleep.ts';
import { tea, todosOf } from '../../../src/collection/collection.fixture.ts';
import { openCollection } from '../../../src/collection/open-collection.ts';
import { nobody, open, optionsOn, ring, within } from '../../../src/store/store.fixture.ts';

/** A store whose disk has one item, and takes 30 s to list its keys. */
async function slowStore() {
  const { hub, disks, a: before } = await ring(1);
  const [disk = nobody()] = disks;
  await within((await todosOf(before)).set('1', tea));
  await within(before.close());
  const options = optionsOn(hub, disk);
  const storage = options.ports?.storage ?? nobody();
  const openAtOnce = storage.open;
  const opening = vi.spyOn(storage, 'open').mockImplementation(async (onLost) => {
    const stored = await openAtOnce(onLost);
    async function* rest() {
      await sleep(30_000);
      yield stored.entries;
    }
    return { ...stored, entries: [], rest: rest() };
  });
  return { store: await open(hub, disk, options), disk, opening };
}

test('a collection waits for the items of a slow disk', async () => {
  const { store } = await slowStore();
  const items = openCollection(store, 'todo/').then((todos) => [...todos.snapshot().items.values()]);
  expect(await within(items, 60_000)).toEqual([tea]);
});

test('a collection whose disk fails opens, and says that it is loading', async () => {
  const { store, disk, opening } = await slowStore();
  opening.mockRejectedValue(new Error('the database is gone'));
  disk.lose();
  const todos = await within(openCollection(store, 'todo/'), 6000);
  expect(todos.snapshot().status).toBe('loading');
});
