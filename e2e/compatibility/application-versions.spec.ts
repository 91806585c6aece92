/** Versions 1 and 2 of one application in one room. Version 2 has renamed `name` to `title`. */
import { expect, type Page } from '@playwright/test';
import type { RunningServer } from '../../signaling-server/server.ts';
import type { Collection } from '../../src/index.ts';
import { test } from '../../src/testing/playwright.ts';
import { bundleLibrary } from '../../tests/releases/library.ts';
import { addressOf, serveBuilds } from '../../tests/releases/served.ts';

declare global {
  var taskList: Collection<Record<string, unknown>>;
}

let server: RunningServer;
test.beforeAll(async () => {
  server = await serveBuilds({ present: await bundleLibrary(process.cwd()) });
});
test.afterAll(() => server.close());

async function load(page: Page, versions?: { version: 2; minVersion?: 1 }): Promise<void> {
  await page.goto(addressOf(server, 'present'));
  await page.waitForFunction(() => 'library' in globalThis);
  await page.evaluate(async (versions) => {
    globalThis.tabring = await library.openStore({ room: 'tasks' });
    const migrate = ({ name, ...rest }: Record<string, unknown>) => ({ title: name, ...rest });
    globalThis.taskList = await library.openCollection(tabring, 'task/', versions && { ...versions, migrate });
  }, versions);
}

const itemsIn = (page: Page) => () => page.evaluate(() => Object.fromEntries(taskList.snapshot().items));

test('[COLL-17] [COLL-18] version 2 keeps the offline edits of version 1, and can then declare it outdated', async ({
  ring,
}) => {
  const older = await (await ring.newContext()).newPage();
  const newer = await (await ring.newContext()).newPage();
  await load(older);
  await load(newer, { version: 2, minVersion: 1 });
  await older.evaluate(() => taskList.set('a', { name: 'tea' }));
  await expect.poll(itemsIn(newer)).toEqual({ a: { title: 'tea' } });
  await newer.evaluate(() => taskList.add('a', 'tags', 'hot'));
  await expect.poll(itemsIn(older)).toMatchObject({ a: { name: 'tea', tags: ['hot'] } });

  await older.evaluate(() => taskList.close());
  await ring.blockServer(await ring.adopt(older));
  await load(older);
  await older.evaluate(() => Promise.all([taskList.patch('a', { name: 'gin' }), taskList.set('b', { name: 'milk' })]));
  await newer.evaluate(() => Promise.all([taskList.patch('a', { title: 'rum' }), taskList.add('a', 'tags', 'new')]));
  expect(await itemsIn(newer)()).toEqual({ a: { title: 'rum', tags: ['hot', 'new'] } });
  await ring.unblockServer();
  await load(older);
  await expect.poll(itemsIn(newer)).toEqual({ a: { title: 'rum', tags: ['hot', 'new'] }, b: { title: 'milk' } });
  await expect.poll(() => newer.evaluate(() => taskList.conflicts('a'))).toEqual({ title: ['gin'] });

  await load(newer, { version: 2 });
  await newer.evaluate(() => taskList.patch('b', { title: 'oat milk' }));
  await expect.poll(() => older.evaluate(() => taskList.snapshot().outdated)).toBe(true);
  await expect(older.evaluate(() => taskList.delete('a'))).rejects.toThrow('this page is outdated');
});
