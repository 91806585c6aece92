/** Logging out, and tabs that can no longer save: the packed templates with a keeper, in real tabs. */
import { mkdtemp } from 'node:fs/promises';
import { join } from 'node:path';
import { test as base, expect, type Page } from '@playwright/test';
import { add, packedCommand } from './board.ts';
import { buildBoard, buildList } from './builds.ts';
import { project } from './pack.ts';
import { badgeOf, choose, press } from './phone.ts';

let board: string;
base.beforeAll(async () => {
  board = await buildBoard();
});

async function serveKept(site: string) {
  return packedCommand().serve(['--static', site, '--keep', await mkdtemp(join(project(), 'rooms-'))]);
}

/** `link`: the invitation of the room in `page`, which has one card on the server. */
const test = base.extend<{ link: string }>({
  link: async ({ page }, use) => {
    await using served = await serveKept(board);
    await page.goto(served.url);
    await add({ page }, 'tea');
    await expectRoom(page);
    await use(page.url());
  },
});

const statusOf = (page: Page) => page.locator('tabring-badge > output');
const removed = /The room was removed from this device.*history still has the room’s link/;

async function expectRoom(page: Page): Promise<void> {
  await expect(page.getByLabel('Title')).toHaveValue('tea');
  await expect(statusOf(page)).toHaveText('Saved on the server');
}

async function expectOtherRoom(page: Page, link: string): Promise<void> {
  await expect(statusOf(page)).toContainText('Saved on this device');
  expect(page.url()).not.toBe(link);
  await expect(page.getByLabel('Title')).toHaveCount(0);
}

/** A logout asks before it erases until the revoked invitation's database is sifted and deleted, and the server has its keys. */
async function expectSifted(page: Page): Promise<void> {
  const nodes = () =>
    page.evaluate(async () => (await indexedDB.databases()).filter(({ name = '' }) => /\/[a-z2-7]{12}$/.test(name)));
  await expect.poll(nodes).toHaveLength(1);
  await expect(statusOf(page)).toHaveText('Saved on the server');
}

async function logOut(page: Page): Promise<void> {
  await choose(page, 'Remove from this device', 'Log out');
  await expect(page.locator('body')).toContainText(removed);
}

test('after a logout, neither Back, a reload nor another tab opens the room, but its invitation does', async ({
  context,
  page,
  link,
}) => {
  await page.evaluate(() => localStorage.setItem('tabring/user-name', 'Ada'));
  const away = await context.newPage();
  await away.goto(link);
  await expectRoom(away);
  await away.goto('about:blank');
  await page.goto(link.replace(/#.*/, '#help'));
  await logOut(page);
  expect(await page.evaluate(() => localStorage.getItem('tabring/user-name'))).toBeNull();

  await test.step('Back within the page, and a reload', async () => {
    await page.goBack();
    await expect(page).toHaveURL(link.replace(/#.*/, ''));
    await expect(page.locator('body')).toContainText(removed);
    await page.reload();
    await expectOtherRoom(page, link);
  });
  await test.step('Back in a tab that was at another site', async () => {
    await away.goBack();
    await expectOtherRoom(away, link);
    await away.close();
  });
  await test.step('the invitation in the address bar, in the menu, and in a new tab', async () => {
    await page.goto(link);
    await expectRoom(page);
    await logOut(page);
    await page.goto(link);
    await expectRoom(page);
    await logOut(page);
    await press(page, 'Continue in another room');
    await expectOtherRoom(page, link);
    await choose(page, 'Paste an invitation');
    await page.getByRole('dialog').getByRole('textbox').fill(link);
    await press(page, 'Open the room');
    await expectRoom(page);
    await logOut(page);
    const fresh = await context.newPage();
    await fresh.goto(link);
    await expectRoom(fresh);
    await fresh.reload();
    await expectRoom(fresh);
  });
});

test('a tab from before a revocation says that it cannot save, invites nobody, and is cleared by a logout', async ({
  browser,
  page: owner,
  link,
}) => {
  await using device = await browser.newContext();
  const [stale, fresh] = [await device.newPage(), await device.newPage()];
  await stale.goto(link);
  await expectRoom(stale);
  await choose(stale, 'Invite');
  await choose(owner, 'Revoke a lost device’s access', 'Revoke access');
  await expect(owner.getByRole('dialog')).toContainText('no longer works');
  await expect(stale.getByRole('dialog')).toContainText('no longer has a working invitation');
  await press(stale, 'Close');

  await fresh.goto(owner.url());
  await expectRoom(fresh);
  await expect(badgeOf(stale)).toContainText('can no longer save changes');
  await expect(statusOf(stale)).toHaveText('Changes are not being saved');
  await choose(stale);
  await expect(stale.getByRole('button', { name: 'Paste an invitation' })).toBeVisible();
  await expect(stale.getByRole('button', { name: 'Invite', exact: true })).toHaveCount(0);

  await expectSifted(fresh);
  await logOut(fresh);
  await expect(stale.locator('body')).toContainText(removed);
  await expect.poll(() => stale.evaluate(() => [location.hash, ...Object.keys(sessionStorage)])).toEqual(['']);
  await stale.reload();
  await expectOtherRoom(stale, link);
});

test('what is typed into a tab from before a revocation never reads as saved', async ({ page: owner, browser }) => {
  await using served = await serveKept(await buildList());
  const type = async (page: Page, title: string): Promise<void> => {
    await page.getByLabel('New item').fill(title);
    await press(page, 'Add');
  };
  await owner.goto(served.url);
  await expect(statusOf(owner)).toContainText('Saved on this device');
  await type(owner, 'tea');
  await expect(statusOf(owner)).toHaveText('Saved on the server');
  await using device = await browser.newContext();
  const [stale, fresh] = [await device.newPage(), await device.newPage()];
  await stale.goto(owner.url());
  await expect(statusOf(stale)).toHaveText('Saved on the server');
  await choose(owner, 'Revoke a lost device’s access', 'Revoke access');
  await expect(owner.getByRole('dialog')).toContainText('no longer works');
  await fresh.goto(owner.url());
  await expect(badgeOf(stale)).toContainText('can no longer save changes');
  await type(stale, 'rum');
  await expect(statusOf(stale)).toHaveText('Changes are not being saved');

  await expectSifted(fresh);
  await logOut(fresh);
  await expect(stale.locator('body')).toContainText(removed);
});

test('a tab whose data the browser has deleted does not read as saved', async ({ context, page, link }) => {
  const session = await context.newCDPSession(page);
  await session.send('Storage.clearDataForOrigin', { origin: new URL(link).origin, storageTypes: 'indexeddb' });
  await expect(statusOf(page)).toHaveText('Changes may be lost');
  await press(page, 'Reload');
  await expectRoom(page);
});
