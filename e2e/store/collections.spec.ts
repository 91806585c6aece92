/** Collections in real tabs: a visitor that is reloaded offline, with the browser's own IndexedDB. */
import { expect, type Page } from '@playwright/test';
import type { RunningServer } from '../../signaling-server/server.ts';
import { type TabRing, test } from '../../src/testing/playwright.ts';
import { bundleLibrary } from '../../tests/releases/library.ts';
import { itemsIn, itemsOf, openList, setAll, statusIn } from '../../tests/releases/list-page.ts';
import { addressOf, serveBuilds } from '../../tests/releases/served.ts';

let server: RunningServer;
test.beforeAll(async () => {
  server = await serveBuilds({ present: await bundleLibrary(process.cwd()) });
});
test.afterAll(() => server.close());

const load = (page: Page, room: string, join: 'now' | 'visit'): Promise<number> =>
  openList(page, addressOf(server, 'present'), { room, join });

/** A member, and a visitor that has added the items. `reload` loads the visitor again, offline or online. */
async function roomWith(ring: TabRing, room: string, items: ReturnType<typeof itemsOf>) {
  const member = await (await ring.newContext()).newPage();
  const visitor = await (await ring.newContext()).newPage();
  await load(member, room, 'now');
  await load(visitor, room, 'visit');
  await expect.poll(statusIn(visitor)).toBe('live');
  await setAll(visitor, items);
  await expect.poll(itemsIn(member)).toEqual(items);
  const tab = await ring.adopt(visitor);
  const reload = async (how: 'offline' | 'online'): Promise<number> => {
    await ring[how](tab);
    return load(visitor, room, 'visit');
  };
  return { member, visitor, reload };
}

test('a visitor that is reloaded offline has its 30 items, and its edits arrive later', async ({ ring }) => {
  const { member, visitor, reload } = await roomWith(ring, 'offline', itemsOf(30));
  expect(await reload('offline')).toBe(30);
  await visitor.evaluate(() =>
    Promise.all([
      todoList.patch('0', { title: 'changed' }),
      todoList.increment('0', 'likes'),
      todoList.delete('1'),
      todoList.set('new', { title: 'new', likes: 0 }),
    ]),
  );
  await member.evaluate(() => todoList.increment('0', 'likes', 10));
  const { 1: _, ...kept } = itemsOf(30);
  const expected = (likes: number) => ({ ...kept, 0: { title: 'changed', likes }, new: { title: 'new', likes: 0 } });

  await reload('offline');
  await expect.poll(statusIn(visitor)).toBe('offline');
  await expect.poll(itemsIn(visitor)).toEqual(expected(1));
  await reload('online');
  for (const page of [member, visitor]) await expect.poll(itemsIn(page)).toEqual(expected(11));
});

test('a tab brings back nothing that was deleted while it was away', async ({ ring }) => {
  const { member, visitor, reload } = await roomWith(ring, 'deleted', itemsOf(3));
  expect(await reload('offline')).toBe(3);
  await member.evaluate(() => Promise.all([todoList.delete('1'), todoList.delete('2')]));
  await reload('online');
  await expect.poll(statusIn(visitor)).toBe('live');
  expect(await itemsIn(visitor)()).toEqual(itemsOf(1));
  await visitor.evaluate(() => todoList.increment('0', 'likes'));
  await expect.poll(itemsIn(member)).toEqual({ 0: { title: 'item 0', likes: 1 } });
  expect(await reload('offline')).toBe(1);
});
