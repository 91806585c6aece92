/** The templates as apps on a phone: their service worker, and the elements of `tabring/elements`. */
import { appendFile, mkdtemp, readFile, writeFile } from 'node:fs/promises';
import type { RequestListener } from 'node:http';
import { join } from 'node:path';
import { expect, type Page, test, type WebSocketRoute } from '@playwright/test';
import sirv from 'sirv';
import { problemsOf } from '../../e2e/support/accessibility.ts';
import { closeCodes } from '../../src/wire/signaling/protocol.ts';
import { lastRelease } from '../releases/deployment.ts';
import { recordedCommand } from '../releases/other-builds.ts';
import { Tabring } from '../servers/keeper.fixture.ts';
import { packedCommand } from './board.ts';
import { build, buildList, buildReleased, copyTemplate, unpackRelease } from './builds.ts';
import { run } from './empty.ts';
import { project } from './pack.ts';
import { asPhone, badgeOf, choose, misfitsOf, press, whenCached } from './phone.ts';
import { serve, serveFolder } from './serve.ts';

test.beforeEach(({ page }) => asPhone(page));

const filesOf = (folder: string): RequestListener => sirv(folder, { dev: true, etag: true });
const badGateway: RequestListener = (_, response) => response.writeHead(502).end();
const itemsOf = (page: Page) => page.getByRole('list', { name: 'Items' }).locator('label');

async function add(page: Page, title: string): Promise<void> {
  await page.waitForFunction('globalThis.tabring');
  await page.getByLabel(/^New (item|card)$/).fill(title);
  await page.keyboard.press('Enter');
}

test('a page opens without an answer of its server, and takes a new version without losing an edit', {
  tag: '@ci',
}, async ({ page, context }) => {
  const folder = await copyTemplate('list');
  const files = filesOf(await build(folder));
  let answer = files;
  const downloads: unknown[] = [];
  await using server = await serve((request, response) => {
    response.on('finish', () => response.statusCode === 200 && downloads.push(request.url));
    answer(request, response);
  });
  await page.goto(server.url);
  await add(page, 'tea');
  await whenCached(page);
  expect(downloads.filter((url) => url === '/tabring.min.js')).toHaveLength(1);
  await expect(badgeOf(page)).not.toContainText('new version');

  await appendFile(join(folder, 'src/main.js'), "document.title = 'Second';");
  await build(folder);
  const other = await context.newPage();
  await other.goto(server.url);
  await expect(itemsOf(other)).toHaveText(['tea']);
  await other.getByLabel('New item').fill('half a wo');
  await page.evaluate(() => document.dispatchEvent(new Event('visibilitychange')));
  for (const each of [page, other]) await expect(badgeOf(each)).toContainText('A new version is ready.');
  await page.getByLabel('New item').fill('milk');
  await page.getByRole('button', { name: 'Reload' }).evaluate((reload: HTMLElement) => {
    document.querySelector('form')?.requestSubmit();
    reload.click();
  });
  await expect(page).toHaveTitle('Second');
  await expect(other).toHaveTitle('List');
  await expect(other.getByLabel('New item')).toHaveValue('half a wo');
  await badgeOf(other).evaluate((badge) => badge.replaceWith(document.createElement('tabring-badge')));
  await expect(badgeOf(other)).toContainText('A new version is ready.');
  await other.close();

  for (const [at, fault] of [badGateway, () => undefined].entries()) {
    answer = fault;
    await page.goto(`${server.url}/?fbclid=${at}`);
    await expect(itemsOf(page)).toHaveText(['tea', 'milk']);
  }
  await expect(badgeOf(page)).not.toContainText('new version');
});

test('[SIG-47] a page that a newer server refuses gets the new version with one reload', {
  tag: '@ci',
}, async ({ page }) => {
  const folder = await copyTemplate('list');
  await using server = await serveFolder(await build(folder));
  const sockets: WebSocketRoute[] = [];
  await page.routeWebSocket(/./, (socket) => {
    sockets.push(socket);
    socket.connectToServer();
  });
  await page.goto(server.url);
  await add(page, 'tea');
  await whenCached(page);

  await appendFile(join(folder, 'src/main.js'), "document.title = 'Second';");
  await build(folder);
  await page.routeWebSocket(/./, (socket) => socket.onMessage(() => socket.close({ code: closeCodes.newerServer })));
  for (const socket of sockets) await socket.close();
  await expect(badgeOf(page)).toContainText('This page is out of date.');
  await expect(badgeOf(page)).toContainText('A new version is ready.');
  await page.getByRole('button', { name: 'Reload' }).first().click();
  await expect(page).toHaveTitle('Second');
  await expect(itemsOf(page)).toHaveText(['tea']);
});

test('a board of 2.0.0 runs unchanged', { tag: '@ci' }, async ({ page }) => {
  await using server = await serveFolder(await buildReleased('board'));
  await page.goto(server.url);
  await add(page, 'tea');
  await expect(page.getByLabel('Title')).toHaveValue('tea');
  await expect(badgeOf(page)).toContainText('Saved on this device');
});

test('[NET-5] an installed app of 2.0.0 saves on its device, asks for a reload, and then merges its edits', {
  tag: '@ci',
}, async ({ page, context, browser }) => {
  const folder = await mkdtemp(join(project(), 'installed-'));
  const [oldPage, oldCommand] = [join(folder, 'page'), join(folder, 'command.js')];
  await unpackRelease('page', oldPage);
  await writeFile(oldCommand, await recordedCommand(lastRelease));
  const newPage = await buildReleased('list');
  const keep = ['--keep', join(folder, 'rooms')];
  const savedIn = (tab: Page) => () => tab.evaluate("tabring['~internals'].sync().snapshot().saved");

  await using before = await new Tabring(oldCommand).serve(['--static', oldPage, ...keep]);
  await page.goto(before.url);
  await add(page, 'tea');
  await expect.poll(savedIn(page)).toBe('server');
  await whenCached(page);
  const link = page.url();
  await page.close();
  await before.stop('SIGTERM');

  await using after = await packedCommand().serve(['--static', newPage, ...keep], { PORT: new URL(link).port });
  await using laptop = await browser.newPage();
  await laptop.goto(link);
  await add(laptop, 'rum');
  await expect(itemsOf(laptop)).toHaveText(['tea', 'rum']);

  // The worker of 2.0.0 serves its own page once more.
  const app = await context.newPage();
  await app.goto(after.url);
  await add(app, 'milk');
  await app.getByRole('checkbox', { name: 'tea' }).check();
  await expect(badgeOf(app)).toContainText('A new version is ready.');
  await expect.poll(savedIn(app)).toBe('device');
  await expect(itemsOf(app)).toHaveText(['tea', 'milk']);
  await expect(itemsOf(laptop)).toHaveText(['tea', 'rum']);

  // The page may have a second such button by now, on the card that calls it out of date.
  await app.getByRole('button', { name: 'Reload' }).first().click();
  for (const tab of [app, laptop]) {
    await expect(itemsOf(tab)).toHaveText(['tea', 'rum', 'milk']);
    await expect(tab.getByRole('checkbox', { name: 'tea' })).toBeChecked();
    await expect.poll(savedIn(tab)).toBe('server');
  }
  await expect(badgeOf(app)).not.toContainText('new version');
});

test('the menu invites, saves a backup, and takes a pasted invitation, also in German', {
  tag: '@ci',
}, async ({ page }) => {
  await using server = await serveFolder(await buildList());
  // A headless browser has no share sheet, and installs nothing.
  await page.addInitScript(() => {
    navigator.share = async (data) => void Object.assign(globalThis, { shared: data?.url });
    navigator.storage.persist = async () => Reflect.set(globalThis, 'hasAsked', true);
  });
  await page.goto(server.url);
  await add(page, 'tea');
  const link = page.url();
  const dialog = page.getByRole('dialog');
  const expectUsable = async () => expect([...(await problemsOf(page)), ...(await misfitsOf(page))]).toEqual([]);

  await test.step('by keyboard', async () => {
    await page.getByRole('button', { name: 'Room' }).press('Enter');
    await expect(dialog.getByRole('heading')).toBeFocused();
    await expectUsable();
    for (const key of ['Tab', 'Tab', 'Enter']) await page.keyboard.press(key);
    await expect(dialog.getByRole('img', { name: 'QR code' })).toBeVisible();
    await expect(dialog.getByRole('textbox')).toHaveValue(link);
    await expectUsable();
    for (const key of ['Tab', 'Tab', 'Enter', 'Escape']) await page.keyboard.press(key);
    expect(await page.evaluate('shared')).toBe(link);
    await expect(page.getByRole('button', { name: 'Room' })).toBeFocused();
  });

  await test.step('the installation asks for lasting storage, and a backup has the items', async () => {
    // The store has asked at its first write.
    expect(await page.evaluate('globalThis.hasAsked')).toBe(true);
    await page.evaluate('delete globalThis.hasAsked');
    await page.evaluate(() => dispatchEvent(new Event('appinstalled')));
    await page.waitForFunction('globalThis.hasAsked');
    const [download] = await Promise.all([page.waitForEvent('download'), choose(page, 'Save a backup')]);
    expect(await readFile(await download.path(), 'utf8')).toContain('"tea"');
    await expect(dialog).toContainText('The backup is in your downloads.');
  });

  await test.step('from a new room, a message with the link leads back', async () => {
    await press(page, 'Switch rooms');
    await Promise.all([page.waitForEvent('load'), press(page, 'New room')]);
    await expect(badgeOf(page).getByRole('button')).toHaveText('Invite');
    await choose(page);
    const rename = dialog.getByRole('button', { name: 'Rename this room' });
    await expect(rename).toBeVisible();
    await expect(dialog).not.toContainText('Save a backup');
    await rename.click();
    await dialog.getByRole('textbox').fill('<i>Bar</i>');
    await page.keyboard.press('Enter');
    await expect(dialog.getByRole('heading')).toHaveText('Room <i>Bar</i>');
    await press(page, 'Close');
    await add(page, 'rum');
    await expect(itemsOf(page)).toHaveText(['rum']);
    await expect(badgeOf(page).getByRole('button')).toHaveCount(0);
    await choose(page, 'Paste an invitation');
    const paste = async (text: string): Promise<void> => {
      await dialog.getByRole('textbox').fill(text);
      await press(page, 'Open the room');
    };
    for (const [text, answer] of [
      ['', 'No invitation found'],
      [link.slice(0, -5), 'cut short'],
      [link.replace(server.url, 'https://other.example'), 'is for other.example'],
    ] as const) {
      await paste(text);
      await expect(dialog).toContainText(answer);
    }
    for (const name of ['Back', 'Paste an invitation']) await press(page, name);
    await paste(`Join us: <${link.slice(0, -20)}\n${link.slice(-20)}>. See you!`);
    await expect(itemsOf(page)).toHaveText(['tea']);
  });

  await test.step('the language, own texts and colours of the page count', async () => {
    await page.locator('tabring-room-menu').evaluate((menu: HTMLElement) => {
      document.documentElement.lang = 'de';
      Object.assign(menu, { texts: { menu: '<b>WG</b>' } }).style.setProperty('--tabring-accent', 'rgb(1, 2, 3)');
    });
    await expect(page.getByRole('status')).toHaveText('Auf diesem Gerät gespeichert');
    await press(page, '<b>WG</b>');
    await expect(page.getByRole('button', { name: 'Einladen' })).toHaveCSS('background-color', 'rgb(1, 2, 3)');
    expect(await misfitsOf(page)).toEqual([]);
  });

  await test.step('after a damaged link, the menu still leads to a room', async () => {
    await page.goto(`${server.url}/#/r/~list?s=cut`);
    await expect(badgeOf(page)).toContainText('cut short');
    for (const name of ['Paste an invitation', 'Back', 'Switch rooms', /^<i>Bar/]) await press(page, name);
    await expect(itemsOf(page)).toHaveText(['rum']);
  });
});

test('a server may import the elements, which does nothing there', async () => {
  const script = "console.log(Object.keys(await import('tabring/elements')).length);";
  expect(await run(project(), process.execPath, '--input-type=module', '--eval', script)).toBe('0\n');
});
