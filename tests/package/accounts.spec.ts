/** examples/accounts in real tabs, used only through its page and its routes. */
import { once } from 'node:events';
import { cp, rm } from 'node:fs/promises';
import { request } from 'node:http';
import { join } from 'node:path';
import { type Browser, expect, type Page, test } from '@playwright/test';
import { invitationIdOf } from '../../src/keeper/invitation-id.ts';
import { build, copyTemplate } from './builds.ts';
import { run } from './empty.ts';
import { serving } from './serving.ts';

const tabringCommand = '../node_modules/tabring/lib/cli/main.js';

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

async function buildExample() {
  const folder = await copyTemplate('accounts');
  await build(folder);
  return { folder, start: (port: string) => serving(folder, 'env', `PORT=${port}`, process.execPath, 'server.js') };
}

test('accounts keep their lists apart in one browser, lose no unsynced edit, and share', async ({ browser }) => {
  const { folder, start } = await buildExample();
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
    await otherTab.getByLabel('New item').fill('door code');
    await otherTab.reload();
    await expect(otherTab.getByLabel('New item')).toHaveValue('door code');
    await add(laptop, 'milk');
    await button(laptop, 'Log out').click();
    for (const tab of [laptop, otherTab]) await expect(tab.getByLabel('Password')).toBeVisible();
    expect(await otherTab.evaluate(() => JSON.stringify({ ...sessionStorage }))).not.toContain('door code');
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
    await expectSaved(phone, ['gift']);
    // The page checks its session without waiting for each list to find out why the hook refuses it.
    await phone.context().route(/\/sync\//, (route) => route.abort());
    await Promise.all([
      phone.waitForResponse((response) => response.status() === 401),
      phone.request.post(`${origin}/api/logout`),
    ]);
    await phone.context().unrouteAll();
    await add(phone, 'cake');
    await button(phone, 'Log in').click();
    await logIn(phone, 'ada');
    await expectSaved(phone, ['gift', 'cake']);
  });

  await test.step('Ada starts anew after the operator has deleted her list', async () => {
    const tabring = (...words: string[]) =>
      run(folder, process.execPath, tabringCommand, ...words, '--data', '.data/rooms');
    const [id = ''] = /\b[\da-f]{16}\b/.exec(await tabring('status', '--owner', 'ada')) ?? [];
    await tabring('forget', id);
    await Promise.all([laptop.waitForEvent('load'), button(laptop, 'start over').click()]);
    await add(laptop, 'rice');
    await expectSaved(laptop, ['rice']);
  });
});

test('a shared list syncs off screen, and outlasts a removed guest and a deleted one', async ({ browser }) => {
  using server = await (await buildExample()).start('0');
  const { origin } = new URL(server.url);
  await using ada = await browser.newPage();
  await using ben = await browser.newPage();
  await using cleo = await browser.newPage();
  const post = async (page: Page, route: string, data: object) =>
    expect(await page.request.post(`${origin}/api/${route}`, { data })).toBeOK();
  const notShared = (page: Page) => page.getByText('This list is not shared with you');

  await test.step("Cleo opens Ada's list before Ada does", async () => {
    for (const [name, page] of Object.entries({ ada, ben, cleo }))
      await post(page, 'login', { name, password: `password of ${name}`, isNew: true });
    for (const guest of ['ben', 'cleo']) await post(ada, 'share', { guest });
    await cleo.goto(`${origin}/?list=ada`);
    await add(cleo, 'tea');
    await expectSaved(cleo, ['tea']);
    for (const page of [ada, ben]) {
      await page.goto(`${origin}/?list=ada`);
      await expectSaved(page, ['tea']);
    }
  });

  let isWeak = true;
  const { lists } = await (await ada.request.get(`${origin}/api/account`)).json();
  await cleo.context().route('**/api/**', (route) => isWeak || route.continue());
  await cleo.routeWebSocket(new RegExp(invitationIdOf(lists[0])), (socket) =>
    isWeak ? socket.close() : socket.connectToServer(),
  );

  await test.step('Cleo edits it without an answer from the backend, and her own list says so', async () => {
    await cleo.reload();
    await add(cleo, 'milk');
    await expect(itemsOf(cleo)).toHaveText(['tea', 'milk']);
    await expect(statusOf(cleo)).toContainText('this device');
    await cleo.getByRole('link', { name: 'cleo’s list' }).click();
    await expect(statusOf(cleo)).toHaveText('Still syncing ada’s list');
  });

  await test.step("Ada removes Ben, and Cleo's edit arrives under the new invitation", async () => {
    await button(ada, 'Remove ben').click();
    await expect(notShared(ben)).toBeVisible();
    await add(ada, 'gift');
    isWeak = false;
    await cleo.reload();
    await expectSaved(ada, ['tea', 'milk', 'gift']);
    await expectSaved(cleo, []);
    await expect(itemsOf(ben)).toHaveText([]);
  });

  const deleteAccount = async (page: Page) => {
    page.once('dialog', (dialog) => dialog.accept());
    await button(page, 'Delete account').click();
    await expect(page.getByLabel('Password')).toBeVisible();
  };

  await test.step("The list outlasts Cleo's account, and ends with Ada's", async () => {
    await deleteAccount(cleo);
    await expect(button(ada, 'Remove cleo')).toBeHidden();
    await add(ada, 'cake');
    await expectSaved(ada, ['tea', 'milk', 'gift', 'cake']);
    await post(ada, 'share', { guest: 'ben' });
    await ben.reload();
    await expectSaved(ben, ['tea', 'milk', 'gift', 'cake']);
    await deleteAccount(ada);
    await expect(notShared(ben)).toBeVisible();
  });
});

test('[SEC-25] [SEC-27] a list outlasts a restore from before an unshare, and the removed guest stays out', async ({
  browser,
}) => {
  const { folder, start } = await buildExample();
  const [data, backup] = [join(folder, '.data'), join(folder, 'backup')];
  let server = await start('0');
  using _server = { [Symbol.dispose]: () => server[Symbol.dispose]() };
  const { origin, port } = new URL(server.url);
  await using ada = await browser.newPage();
  await using ben = await browser.newPage();
  await using cleo = await browser.newPage();
  const post = async (page: Page, route: string, data: object) =>
    expect(await page.request.post(`${origin}/api/${route}`, { data })).toBeOK();
  const listsOf = async (page: Page) => (await (await page.request.get(`${origin}/api/account`)).json()).lists;
  async function restartWith(from: string, to: string): Promise<void> {
    for (const page of [ada, cleo]) await page.goto('about:blank');
    await server.stop();
    await rm(to, { recursive: true, force: true });
    await cp(from, to, { recursive: true });
    server = await start(port);
  }

  for (const [name, page] of Object.entries({ ada, ben, cleo }))
    await post(page, 'login', { name, password: `password of ${name}`, isNew: true });
  for (const guest of ['ben', 'cleo']) await post(ada, 'share', { guest });
  await ada.goto(origin);
  await add(ada, 'tea');
  await expectSaved(ada, ['tea']);
  await restartWith(data, backup);
  await ada.goto(origin);
  await button(ada, 'Remove ben').click();
  await expect(button(ada, 'Remove ben')).toBeHidden();
  await add(ada, 'milk');
  await expectSaved(ada, ['tea', 'milk']);

  await test.step("Ada's device brings the newer invitation back, which Cleo gets and Ben does not", async () => {
    await restartWith(backup, data);
    await ada.goto(origin);
    await expect(ada.locator('#paused span')).toHaveText('ben');
    await expectSaved(ada, ['tea', 'milk']);
    await cleo.goto(`${origin}/?list=ada`);
    await expectSaved(cleo, ['tea', 'milk']);
    expect(await listsOf(ben)).toMatchObject([{ owner: 'ben' }]);
  });

  await test.step("a guest cannot make Ada's invitation that of her own list", async () => {
    const lists = await listsOf(cleo);
    for (const successor of [lists[1].secret, '', undefined]) {
      const data = { secret: lists[0].secret, successor };
      expect((await cleo.request.post(`${origin}/api/restore-invitation`, { data })).status()).toBe(409);
    }
    expect(await listsOf(cleo)).toEqual(lists);
  });

  await test.step('after another restore, Ada removes Ben again before her device connects', async () => {
    await restartWith(backup, data);
    await post(ada, 'unshare', { guest: 'ben' });
    await ada.goto(origin);
    await expect(button(ada, 'Remove cleo')).toBeVisible();
    await add(ada, 'rice');
    await expectSaved(ada, ['tea', 'milk', 'rice']);
    await post(ada, 'share', { guest: 'ben' });
    await ben.goto(`${origin}/?list=ada`);
    await expectSaved(ben, ['tea', 'milk', 'rice']);
  });
});

test('an account ends with its list and no other, although the database is older than the rooms', async ({
  playwright,
}) => {
  const { folder, start } = await buildExample();
  const [database, backup] = [join(folder, '.data/accounts.sqlite'), join(folder, 'backup.sqlite')];
  let server = await start('0');
  using _server = { [Symbol.dispose]: () => server[Symbol.dispose]() };
  await using client = await playwright.request.newContext({ extraHTTPHeaders: { Connection: 'close' } });
  const post = async (route: string, data = {}) => (await client.post(`${server.url}/api/${route}`, { data })).status();
  const enter = (name: string, isNew = false) => post('login', { name, password: `password of ${name}`, isNew });
  async function restartWith(from: string, to: string): Promise<void> {
    await server.stop();
    await cp(from, to);
    server = await start('0');
  }
  const owners = async () => {
    const status = await run(folder, process.execPath, tabringCommand, 'status', '--data', '.data/rooms');
    return [...(status.match(/(?<=owner )\w+/g) ?? [])].sort();
  };

  for (const name of ['ada', 'ben']) await enter(name, true);
  await restartWith(database, backup);
  await enter('cleo', true);
  for (const [name, guest] of Object.entries({ ada: 'ben', ben: 'ada', cleo: 'ada' })) {
    await enter(name);
    for (const route of ['share', 'unshare']) expect(await post(route, { guest })).toBe(200);
  }
  await restartWith(backup, database);
  expect(await owners()).toEqual(['ada', 'ben', 'cleo']);

  await enter('ada');
  expect(await post('delete')).toBe(200);
  expect(await owners()).toEqual(['ben', 'cleo']);
  // The database has lost Cleo. A new account with her name would take her list with it.
  expect([await enter('cleo', true), await enter('ada', true)]).toEqual([409, 200]);
});

test('the server stops although a client keeps its connection busy', async () => {
  let hasEnded = false;
  {
    using server = await (await buildExample()).start('0');
    const headers = { 'Content-Type': 'application/json', Expect: '100-continue' };
    const unfinished = request(`${server.url}/api/login`, { method: 'POST', headers });
    await once(unfinished, 'continue');
    unfinished.on('error', () => {
      hasEnded = true;
    });
  }
  await expect.poll(() => hasEnded).toBe(true);
});
