/** examples/accounts in real tabs, used only through its page. */
import { type Browser, expect, type Page, test } from '@playwright/test';
import { skip } from '../../e2e/support/fixtures.ts';
import { findNewerNode, withoutNewerNode } from '../../scripts/newer-node.mjs';
import { build, copyTemplate } from './builds.ts';
import { run } from './empty.ts';
import { serving } from './serving.ts';

const node = findNewerNode();

const button = (page: Page, name: string) => page.getByRole('button', { name });
const itemsOf = (page: Page) => page.locator('li span');
const statusOf = (page: Page) => page.locator('tabring-badge > output');

async function logIn(page: Page, name: string, action = 'Log in'): Promise<void> {
  await page.getByLabel('Name').fill(name);
  await page.getByLabel('Password').fill(`password of ${name}`);
  await button(page, action).click();
  await expect(button(page, `Log out ${name}`)).toBeVisible();
}

async function add(page: Page, title: string): Promise<void> {
  await page.locator('#add:not([inert]) input').fill(title);
  await button(page, 'Add').click();
}

async function expectSaved(page: Page, titles: string[]): Promise<void> {
  await expect(itemsOf(page)).toHaveText(titles);
  await expect(statusOf(page)).toHaveText('Saved on the server');
}

async function newDevice(browser: Browser, url: string): Promise<Page> {
  const page = await (await browser.newContext()).newPage();
  await page.goto(url);
  return page;
}

test('accounts keep their lists apart in one browser, lose no unsynced edit, and share', async ({ browser }) => {
  if (node === undefined) return skip(withoutNewerNode);
  const folder = await copyTemplate('accounts');
  await build(folder);
  const start = (port: string) => serving(folder, 'env', `PORT=${port}`, node, 'server.js');
  let laptop: Page;
  {
    using first = await start('0');
    laptop = await newDevice(browser, first.url);
    await logIn(laptop, 'ada', 'Create account');
    await add(laptop, 'tea');
    await expectSaved(laptop, ['tea']);
    await laptop.evaluate('navigator.serviceWorker.ready');
  }
  await using profile = laptop.context();
  const { origin, port } = new URL(laptop.url());

  await test.step('Ada edits and logs out while the server is down', async () => {
    await expect.poll(() => fetch(origin).catch(() => 'down')).toBe('down');
    await using otherTab = await profile.newPage();
    await otherTab.goto(origin);
    await expect(itemsOf(otherTab)).toHaveText(['tea']);
    await add(laptop, 'milk');
    await button(laptop, 'Log out').click();
    for (const tab of [laptop, otherTab]) await expect(tab.getByLabel('Password')).toBeVisible();
  });

  using _server = await start(port);
  const phone = await newDevice(browser, origin);
  await using _phone = phone.context();

  await test.step("Ben has his own list on Ada's laptop, and Ada has hers on her phone", async () => {
    await laptop.reload();
    await logIn(laptop, 'ben', 'Create account');
    await add(laptop, 'gift');
    await expectSaved(laptop, ['gift']);
    await logIn(phone, 'ada');
    await expect(itemsOf(phone)).toHaveText(['tea']);
  });

  await test.step("Ben shares his list, and Ada's next login delivers her edit", async () => {
    await laptop.getByLabel('Share with').fill('ada');
    await button(laptop, 'Share').click();
    await expect(laptop.locator('#message')).toHaveText('ada can now open your list.');
    await button(laptop, 'Log out').click();
    await logIn(laptop, 'ada');
    await expect(itemsOf(phone)).toHaveText(['tea', 'milk']);
    await phone.reload();
    await phone.getByRole('link', { name: 'ben’s list' }).click();
    await expect(itemsOf(phone)).toHaveText(['gift']);
  });

  await test.step('an ended session asks for a login, and keeps its edit', async () => {
    await phone.request.post(`${origin}/api/logout`);
    await add(phone, 'cake');
    await button(phone, 'Log in').click();
    await logIn(phone, 'ada');
    await expectSaved(phone, ['gift', 'cake']);
  });

  await test.step('Ada starts anew after the operator has deleted her list', async () => {
    const tabring = (...words: string[]) =>
      run(folder, node, '../node_modules/tabring/lib/cli/main.js', ...words, '--data', '.data/rooms');
    const [id = ''] = /\b[\da-f]{16}\b/.exec(await tabring('status', '--owner', 'ada')) ?? [];
    await tabring('forget', id);
    await Promise.all([laptop.waitForEvent('load'), button(laptop, 'start over').click()]);
    await add(laptop, 'rice');
    await expectSaved(laptop, ['rice']);
  });
});
