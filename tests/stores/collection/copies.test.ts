/** Which lists a device has a copy of, and what a list without one says. */
import { expect, test } from 'vitest';
import { type Todo, tea, todosOf } from '../../../src/collection/collection.fixture.ts';
import { openCollection } from '../../../src/collection/open-collection.ts';
import { limits } from '../../../src/core/limits.ts';
import { newDisk, open, ring, until, within } from '../../../src/store/store.fixture.ts';

test('[HOLD-21] a list says that the device has no copy until it has loaded, also after a reload', async () => {
  const { hub, a } = await ring(1);
  await within((await todosOf(a)).set('1', tea));
  const disk = newDisk();
  const visit = () => open(hub, disk, { join: 'visit' });
  const offlineSnapshot = async () => {
    const store = await visit();
    store.faults.cut([a.view().self.id]);
    const todos = await within(openCollection(store, 'todo/'));
    await until(() => todos.snapshot().status === 'offline');
    const { hasCopy, items } = todos.snapshot();
    store.faults.heal();
    await within(store.close());
    return { hasCopy, size: items.size };
  };
  expect(await offlineSnapshot()).toEqual({ hasCopy: false, size: 0 });
  const online = await visit();
  expect((await todosOf(online)).snapshot().hasCopy).toBe(true);
  await within(online.close());
  expect(await offlineSnapshot()).toEqual({ hasCopy: true, size: 1 });
});

test('[HOLD-7] a device opens more small lists offline than it follows, and sends its edits of them later', async () => {
  const { hub, a } = await ring(1);
  const prefixes = Array.from({ length: limits.heldPrefixes + 3 }, (_, at) => `chat/${at}/`);
  const all = await todosOf(a, {}, 'chat/');
  await within(all.set('0/first', tea));
  const visitor = await open(hub, newDisk(), { join: 'visit' });
  await (await todosOf(visitor, {}, 'chat/0/')).close();
  visitor.faults.cut([a.view().self.id]);
  const openAll = async (): Promise<void> => {
    for (const prefix of prefixes.slice(1)) await (await within(openCollection(visitor, prefix))).close();
  };
  await openAll();
  const oldest = await within(openCollection<Todo>(visitor, 'chat/0/'));
  expect(oldest.snapshot()).toMatchObject({ hasCopy: true, items: new Map([['first', tea]]) });
  await within(oldest.set('answer', tea));
  await oldest.close();
  await openAll();
  visitor.faults.heal();
  await until(() => all.get('0/answer') !== undefined);
});
