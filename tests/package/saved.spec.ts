/** "Is it saved?": what the packed board tells its users in everyday situations, in real tabs. */
import { mkdtemp } from 'node:fs/promises';
import { join } from 'node:path';
import { type BrowserContext, expect } from '@playwright/test';
import { test as base, type RingTab } from '../../src/testing/playwright.ts';
import type { Served } from '../servers/keeper.fixture.ts';
import { add, cardsOf, packedCommand } from './board.ts';
import { buildBoard } from './builds.ts';
import { project } from './pack.ts';
import { badgeOf, choose, press, whenCached } from './phone.ts';
import { serveFolder } from './serve.ts';

let board: string;
base.beforeAll(async () => {
  board = await buildBoard();
});

const test = base.extend<{
  /** Opens the address in this browser profile, or in a new one. */
  visit: (url: string, device?: BrowserContext) => Promise<RingTab>;
  /** Starts the server with a keeper. Each start has the same port and folder. */
  startKeeper: () => Promise<Served>;
}>({
  visit: ({ ring }, use) => use(async (url, device) => ring.openIn(device ?? (await ring.newContext()), { url })),
  // biome-ignore lint/correctness/noEmptyPattern: Playwright reads the dependencies from this pattern.
  startKeeper: async ({}, use) => {
    const folder = await mkdtemp(join(project(), 'keeper-'));
    const command = packedCommand();
    let port = '0';
    await use(async () => {
      const served = await command.serve(['--static', board, '--keep', join(folder, 'rooms')], { PORT: port });
      port = new URL(served.url).port;
      return served;
    });
  },
});

const deviceOf = ({ page }: RingTab): BrowserContext => page.context();
const noticeOf = ({ page }: RingTab) => badgeOf(page).locator('[aria-live=polite]');
const alarmsOf = ({ store }: RingTab) => store.evaluate((store) => store.view().alarms.map(({ code }) => code));

/** Runs in the page. An unsynced card has a star. */
const titlesIn = (list: Element): string[] =>
  [...list.children].map((card) => {
    const title = card.querySelector<HTMLInputElement>('[aria-label=Title]')?.value;
    return card.querySelector('.unsynced') ? `${title}*` : `${title}`;
  });

/** The badge of a device that was up to date, and now hears of no other one ([SYNC-14]). */
const stale = (badge: string): RegExp => new RegExp(`^${badge} · last update \\d`);

async function expectBoard({ page }: RingTab, badge: string | RegExp, titles: readonly string[]): Promise<void> {
  await expect.poll(() => cardsOf(page).evaluate(titlesIn), { timeout: 60_000 }).toEqual(titles);
  await expect(cardsOf(page)).toHaveAttribute('aria-busy', 'false');
  await expect(page.getByRole('status')).toHaveText(badge);
}

test('an offline edit and an offline delete are on this device only, also after a reload', async ({
  ring,
  visit,
  startKeeper,
}) => {
  await using server = await startKeeper();
  let ann = await visit(server.url);
  await add(ann, 'rum');
  await expectBoard(ann, 'Saved on the server', ['rum']);
  await whenCached(ann.page);
  await ring.closeTab(ann);
  await server.stop('SIGTERM');

  ann = await visit(server.url, deviceOf(ann));
  await expect(noticeOf(ann)).toContainText('No connection');
  await expectBoard(ann, stale('Saved on the server'), ['rum']);
  await ann.page.getByRole('button', { name: 'Delete' }).click();
  await expectBoard(ann, stale('Saved on this device'), []);
  await add(ann, 'tea');
  await expectBoard(ann, stale('Saved on this device'), ['tea*']);
  await ann.page.reload();
  await expectBoard(ann, stale('Saved on this device'), ['tea*']);

  await using _back = await startKeeper();
  await expectBoard(ann, 'Saved on the server', ['tea']);
  await ring.closeTab(ann);
  await expectBoard(await visit(ann.page.url()), 'Saved on the server', ['tea']);
});

test('without a keeper, an invited tab waits for the owner, and to be alone is no error', async ({ ring, visit }) => {
  await using server = await serveFolder(board);
  let ann = await visit(server.url);
  const link = ann.page.url();
  await add(ann, 'hotel');
  const second = await visit(link, deviceOf(ann));
  for (const tab of [ann, second]) await expectBoard(tab, 'Saved on this device', ['hotel*']);
  for (const tab of [second, ann]) await ring.closeTab(tab);

  const ben = await visit(link);
  await expect(noticeOf(ben)).toHaveText('Waiting for a device that has this room’s data.');
  await add(ben, 'taxi');
  await expectBoard(ben, 'Saved on this device', ['taxi*']);
  await expect(cardsOf(ben.page)).not.toHaveClass('live');

  ann = await visit(link, deviceOf(ann));
  for (const tab of [ann, ben]) {
    await expect.poll(async () => (await cardsOf(tab.page).evaluate(titlesIn)).sort()).toEqual(['hotel', 'taxi']);
    await expect(tab.page.getByRole('status')).toHaveText('Saved on other devices');
  }
  for (const tab of [ann, ben]) await ring.closeTab(tab);

  const alone = await visit(link, deviceOf(ben));
  await expect(cardsOf(alone.page)).toHaveClass('offline');
  await expect(alone.page.getByRole('status')).toHaveText(stale('Saved on other devices'));
  await expect(noticeOf(alone)).toBeEmpty();
  expect(await alarmsOf(alone)).toEqual([]);
});

test('a room that began while the server was away is kept when the server is back', async ({
  ring,
  visit,
  startKeeper,
}) => {
  await using server = await startKeeper();
  const earlier = await visit(server.url);
  await whenCached(earlier.page);
  // Without its rooms, the page makes a new one.
  await earlier.page.evaluate(() => localStorage.clear());
  await ring.closeTab(earlier);
  await server.stop('SIGTERM');

  const ann = await visit(server.url, deviceOf(earlier));
  expect(ann.page.url()).not.toBe(earlier.page.url());
  await add(ann, 'hotel');
  await expectBoard(ann, 'Saved on this device', ['hotel*']);
  await using _back = await startKeeper();
  await expectBoard(ann, 'Saved on the server', ['hotel']);
  await ring.closeTab(ann);
  await expectBoard(await visit(ann.page.url()), 'Saved on the server', ['hotel']);
});

test('after "Revoke a lost device’s access", the old link says so, and its edits come along to the new link', async ({
  ring,
  visit,
  startKeeper,
}) => {
  await using server = await startKeeper();
  const ann = await visit(server.url);
  const bookmark = ann.page.url();
  await add(ann, 'hotel');
  let ben = await visit(bookmark);
  await expectBoard(ben, 'Saved on the server', ['hotel']);
  await ring.closeTab(ben);
  await choose(ann.page, 'Revoke a lost device’s access', 'Revoke access');
  await expect(ann.page.getByRole('dialog')).toContainText('The old invitation no longer works');
  await expect(ann.page.getByRole('textbox', { name: 'Invitation' })).toHaveValue(
    await ann.page.evaluate(() => location.href),
  );
  await expect(ann.page).not.toHaveURL(bookmark);
  await ring.closeTab(ann);

  ben = await visit(bookmark, deviceOf(ben));
  await expect(noticeOf(ben)).toContainText('This link was replaced');
  await add(ben, 'taxi');
  await expectBoard(ben, stale('Saved on this device'), ['hotel', 'taxi*']);
  expect(ben.page.url()).toBe(bookmark);
  await ring.closeTab(ben);

  ben = await visit(ann.page.url(), deviceOf(ben));
  await expectBoard(ben, 'Saved on the server', ['hotel', 'taxi']);
  await expect(noticeOf(ben)).toBeEmpty();
  await ring.closeTab(ben);
  await expectBoard(await visit(ann.page.url()), 'Saved on the server', ['hotel', 'taxi']);
});

test('a user returns to an earlier room, and cannot write into an open one', async ({ visit }) => {
  await using server = await serveFolder(board);
  const ann = await visit(server.url);
  await add(ann, 'hotel');
  await expectBoard(ann, 'Saved on this device', ['hotel*']);
  const lured = await visit(`${server.url}/#/r/board`, deviceOf(ann));
  await expect(noticeOf(lured)).toContainText('you can only read it');
  await add(lured, 'door code');
  await expect(lured.page.getByText('open only for reading').first()).toBeVisible();
  expect(await lured.store.evaluate((store) => store.view().keys)).toBe(0);

  await choose(lured.page, 'Switch rooms', /Opened on/);
  await expect(lured.page.getByLabel('Title')).toHaveValue('hotel');
});

/** Runs in the page. The names of all databases and cached pages, and all stored texts. */
async function storedTexts(): Promise<string> {
  const databases = (await indexedDB.databases()).map(({ name }) => name);
  const requests = await Promise.all((await caches.keys()).map(async (name) => (await caches.open(name)).keys()));
  const cached = requests.flat().map(({ url }) => url);
  return JSON.stringify([databases, cached, { ...localStorage }, { ...sessionStorage }, location.href]);
}

test('"Remove from this device" warns of unsynced edits, and leaves nothing in two tabs offline', async ({
  visit,
  startKeeper,
}) => {
  await using server = await startKeeper();
  const ann = await visit(server.url);
  const link = ann.page.url();
  const second = await visit(link, deviceOf(ann));
  await add(ann, 'hotel');
  await expectBoard(second, 'Saved on the server', ['hotel']);
  await whenCached(ann.page);
  await server.stop('SIGTERM');
  await add(second, 'taxi');
  await expectBoard(ann, stale('Saved on this device'), ['hotel', 'taxi*']);
  const traces = new RegExp(`\\+secret|~board|${link.slice(-20)}`);
  expect(await ann.page.evaluate(storedTexts)).toMatch(traces);

  await choose(ann.page, 'Remove from this device', 'Log out');
  await expect(ann.page.getByRole('dialog')).toContainText('only on this device');
  await press(ann.page, 'Close');
  await expectBoard(second, stale('Saved on this device'), ['hotel', 'taxi*']);

  await choose(ann.page, 'Remove from this device', 'Log out', 'Lose the changes');
  for (const { page } of [ann, second]) {
    await expect(page.locator('body')).toContainText('The room was removed from this device');
    await expect.poll(() => page.evaluate(storedTexts)).not.toMatch(traces);
  }
  await using _back = await startKeeper();
  await expectBoard(await visit(link, deviceOf(ann)), 'Saved on the server', ['hotel']);
});

test('leave() in a kept room does not wait for a closed device', async ({ ring, visit, startKeeper }) => {
  await using server = await startKeeper();
  const ann = await visit(server.url);
  const ben = await visit(ann.page.url());
  await add(ann, 'hotel');
  await expectBoard(ben, 'Saved on the server', ['hotel']);
  await ring.closeTab(ben);
  await add(ann, 'taxi');
  await expectBoard(ann, 'Saved on the server', ['hotel', 'taxi']);
  await ann.store.evaluate((store) => store.leave());
  await expectBoard(await visit(ben.page.url()), 'Saved on the server', ['hotel', 'taxi']);
});
