/** Collections of 1.0.0 in a real browser: its recorded profiles. */
import { expect, type Page } from '@playwright/test';
import type { RunningServer } from '../../signaling-server/server.ts';
import { type TabRing, test } from '../../src/testing/playwright.ts';
import { writeDatabases } from '../../tests/releases/databases.ts';
import { type Family, type Profile, recordedFamily } from '../../tests/releases/family.ts';
import { bundleLibrary } from '../../tests/releases/library.ts';
import { conflictsIn, itemsIn, type ListOptions, openList } from '../../tests/releases/list-page.ts';
import { addressOf, serveBuilds } from '../../tests/releases/served.ts';

let server: RunningServer;
test.beforeAll(async () => {
  server = await serveBuilds({ present: await bundleLibrary(process.cwd()) });
});
test.afterAll(() => server.close());

const dayMs = 86_400_000;
const newDevice = async (ring: TabRing): Promise<Page> => (await ring.newContext()).newPage();
const load = (page: Page, options: ListOptions) => openList(page, addressOf(server, 'present'), options);

async function restored(ring: TabRing, profile: Profile, now: number): Promise<Page> {
  const page = await newDevice(ring);
  await page.clock.setSystemTime(now);
  await page.goto(addressOf(server, 'present'));
  await page.evaluate(writeDatabases, ['', profile.databases] as const);
  await page.evaluate((stored) => void Object.assign(localStorage, stored), profile.localStorage);
  return page;
}

/** Opens the profile twice while no other tab is open. The first opening deletes its copies. */
async function expectWhole(page: Page, { node, items, conflicts }: Profile, place: Family['place']): Promise<void> {
  const copies = () =>
    page.evaluate(async () => (await indexedDB.databases()).filter(({ name }) => name?.startsWith('copies of')));
  expect(await copies()).toHaveLength(1);
  for (const opening of ['first', 'second']) {
    expect(await load(page, place), opening).toBe(Object.keys(items).length);
    expect([await itemsIn(page)(), await conflictsIn(page)()]).toEqual([items, conflicts]);
    expect(await page.evaluate(() => tabring.view().self.id)).toBe(node);
    await expect.poll(copies).toEqual([]);
    await page.evaluate(() => tabring.close());
  }
}

for (const days of [1, 90])
  test(`[HOLD-9] [STO-4] profiles of 1.0.0 open whole on day ${days}, and pass on what only a copy had`, async ({
    ring,
  }) => {
    const { at, place, ...family } = recordedFamily(server.url);
    const visitor = await restored(ring, family.visitor, at + days * dayMs);
    const member = await restored(ring, family.member, at + days * dayMs);
    await expectWhole(visitor, family.visitor, place);
    await expectWhole(member, family.member, place);

    // Each profile still shows an item that the other one knows to be deleted.
    const { 'shared 1': one, 'shared 2': other, ...items } = { ...family.member.items, ...family.visitor.items };
    expect([one, other]).not.toContain(undefined);
    const united = { ...items, 'shared 0': { title: 'item 0', likes: 111 } };
    for (const page of [member, visitor]) await load(page, place);
    for (const page of [member, visitor]) await expect.poll(itemsIn(page)).toEqual(united);
    expect((await conflictsIn(member)())['copied 0']).toHaveProperty('title');
    // The visitor has not opened this collection since the upgrade.
    const notes = await member.evaluateHandle(() => library.openCollection(tabring, 'note/'));
    await expect.poll(() => notes.evaluate((notes) => notes.get('door'))).toEqual({ code: 1234 });

    await member.evaluate(() => todoList.patch('copied 0', { title: 'agreed' }));
    await visitor.evaluate(() => todoList.increment('copied 0', 'likes'));
    for (const page of [member, visitor]) {
      await expect.poll(itemsIn(page)).toEqual({ ...united, 'copied 0': { title: 'agreed', likes: 6 } });
      expect((await conflictsIn(page)())['copied 0']).toEqual({});
    }
  });
