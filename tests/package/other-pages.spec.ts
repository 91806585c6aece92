/** Tabring in a page that has its own router, shortcuts and styles. */
import { gzipSync } from 'node:zlib';
import { expect, type Locator, type Page, test } from '@playwright/test';
import { build } from 'esbuild';
import { project } from './pack.ts';
import { asPhone, choose, misfitsOf, press } from './phone.ts';
import { serve } from './serve.ts';

const contents = `
import * as T from 'tabring';
import 'tabring/elements';
import { mountInspector } from 'tabring/inspector';
globalThis.heard = [];
for (const type of ['keydown', 'keypress', 'keyup', 'paste', 'copy', 'beforeinput'])
  addEventListener(type, ({ key }) => heard.push([type, key].join(' ')), true);
addEventListener('input', () => heard.push('input'));
globalThis.enter = async () => {
  // As a router does.
  history.replaceState(null, '', '/lists');
  globalThis.options = T.pageInvitation(localStorage.getItem('route') ?? 'list');
  const store = await T.openStore(options);
  for (const element of document.querySelectorAll('header *')) element.store = store;
  globalThis.inspect = async () => {
    await (await T.openCollection(store, 'item/')).set('tea', { title: 'tea' });
    mountInspector(store);
  };
  return options.secret;
};
globalThis.logOut = () => T.eraseRoom(options, { force: true });
addEventListener('room-removed', (event) => event.preventDefault());
globalThis.opened = enter();`;

async function servePage() {
  const stdin = { contents, resolveDir: project() };
  const { outputFiles } = await build({ stdin, bundle: true, format: 'esm', write: false });
  const html = `<!doctype html><meta name="viewport" content="width=device-width"><script type="module" src="/page.js"></script>
    <header><tabring-room-menu name="list"></tabring-room-menu><tabring-badge page-errors></tabring-badge></header>`;
  return serve(({ url }, response) => {
    const isScript = url === '/page.js';
    response.writeHead(200, { 'Content-Type': `text/${isScript ? 'javascript' : 'html'}; charset=utf-8` });
    response.end(isScript ? outputFiles[0]?.text : html);
  });
}

async function visit(page: Page, url: string): Promise<string> {
  await page.goto(url);
  return page.evaluate('opened');
}

test('a guest enters the room although a router removes the hash, and can log out', async ({ page, browser }) => {
  await using served = await servePage();
  const secret = await visit(page, served.url);
  await using guest = await browser.newPage();
  expect(await visit(guest, served.url)).not.toBe(secret);
  await guest.goto('about:blank');
  expect(await visit(guest, page.url())).toBe(secret);

  await guest.evaluate('logOut()');
  expect(await guest.evaluate('enter()')).not.toBe(secret);
  await guest.reload();
  expect(await guest.evaluate('opened')).not.toBe(secret);
  await guest.goto('about:blank');
  await guest.goBack();
  expect(await guest.evaluate('opened')).not.toBe(secret);
});

test('a guest whom the router leads to another part of the page gets his own room, and is told', async ({
  page,
  browser,
}) => {
  await using served = await servePage();
  const secret = await visit(page, served.url);
  await using guest = await browser.newPage();
  await guest.addInitScript(`localStorage.setItem('route', 'notes')`);
  expect(await visit(guest, page.url())).not.toBe(secret);
  const notice = guest.getByText('This is not the room of your invitation');
  await expect(notice).toBeVisible();
  await guest.getByRole('button', { name: 'Close' }).click();
  await expect(notice).toBeHidden();
});

test('the page hears nothing of what is typed or pasted into the menu, and each other key whole', async ({ page }) => {
  await using served = await servePage();
  await visit(page, served.url);
  await choose(page);
  await page.getByRole('button', { name: 'Rename this room' }).focus();
  await page.keyboard.down('Enter');
  const field = page.getByRole('textbox');
  await expect(field).toBeFocused();
  await page.keyboard.up('Enter');
  await page.keyboard.type('Halls');
  for (const key of ['Backspace', 'ControlOrMeta+a', 'ControlOrMeta+c', 'End', 'ControlOrMeta+v'])
    await page.keyboard.press(key);
  await expect(field).toHaveValue('HallHall');
  await page.keyboard.press('Escape');
  await expect(field).toBeHidden();
  const whole = ['keydown Enter', 'keypress Enter', 'keyup Enter', 'keydown Escape', 'keyup Escape'];
  expect(await page.evaluate('heard')).toEqual(whole);
});

test("what is typed or pasted into the inspector does not bubble to the page's shortcuts", async ({ page }) => {
  await using served = await servePage();
  await visit(page, served.url);
  await page.evaluate('inspect()');
  await page.getByRole('button', { name: /^Tabring inspector/ }).click();
  await press(page, 'Data');
  await page.evaluate(`globalThis.bubbled = [];
    for (const type of ['keydown', 'keyup', 'input', 'paste', 'cut']) document.addEventListener(type, () => bubbled.push(type));`);
  const field = page.getByRole('searchbox', { name: 'Search the values' });
  await field.focus();
  for (const key of ['a', 'ControlOrMeta+a', 'ControlOrMeta+x', 'ControlOrMeta+v']) await page.keyboard.press(key);
  await expect(field).toHaveValue('a');
  expect(await page.evaluate('bubbled')).toEqual([]);
});

const contrastOf = (control: Locator): Promise<number> =>
  control.evaluate((element) => {
    const pen = new OffscreenCanvas(1, 1).getContext('2d') as OffscreenCanvasRenderingContext2D;
    const { webkitTextFillColor, backgroundColor } = getComputedStyle(element);
    const [back = 0, text = 0] = [backgroundColor, webkitTextFillColor].map((fillStyle) => {
      Object.assign(pen, { fillStyle }).fillRect(0, 0, 1, 1);
      const [r = 0, g = 0, b = 0] = Array.from(pen.getImageData(0, 0, 1, 1).data, (byte) => (byte / 255) ** 2.2);
      return 0.2126 * r + 0.7152 * g + 0.0722 * b + 0.05;
    });
    return Math.max(back / text, text / back);
  });

const backgroundOf = (control: Locator): Promise<number[]> =>
  control.evaluate((element) => {
    const pen = new OffscreenCanvas(1, 1).getContext('2d') as OffscreenCanvasRenderingContext2D;
    Object.assign(pen, { fillStyle: getComputedStyle(element).backgroundColor }).fillRect(0, 0, 1, 1);
    return [...pen.getImageData(0, 0, 1, 1).data.slice(0, 3)];
  });

test('the buttons are legible in a header of any colour, and the dialog and the card ignore its layout', async ({
  page,
}) => {
  await using served = await servePage();
  await asPhone(page);
  await visit(page, served.url);
  const style = (text: string) =>
    page.locator('header').evaluate((header, text) => header.setAttribute('style', text), text);
  for (const scheme of ['light', 'dark'])
    for (const color of ['white', 'black', 'gray', '#999', 'red', 'blue', 'lime', 'magenta', '#fff8', 'transparent']) {
      await style(`color-scheme: ${scheme}; color: ${color}; -webkit-text-fill-color: transparent`);
      for (const name of ['Room', 'Invite'])
        expect(await contrastOf(page.getByRole('button', { name })), `${scheme} ${color}`).toBeGreaterThan(4.5);
    }

  // A theme's surface shows, unless the text would be illegible on it.
  const room = page.getByRole('button', { name: 'Room' });
  for (const [color, surface] of [
    ['white', [19, 49, 92]],
    ['#4a2f12', [240, 220, 176]],
  ] as const) {
    await style(`color: ${color}; --tabring-surface: rgb(${surface}); --tabring-accent: rgb(${surface})`);
    expect(await backgroundOf(room)).toEqual(surface);
  }
  for (const color of ['white', 'black'])
    for (const surface of ['white', 'black', '#13315c', '#f0dcb0', 'transparent']) {
      await style(`color: ${color}; --tabring-surface: ${surface}`);
      expect(await contrastOf(room), `${color} on ${surface}`).toBeGreaterThan(4.5);
    }

  await page.evaluate(
    `reportError(new Error('The photo could not be read, because its file has been moved since you chose it.'))`,
  );
  await choose(page);
  await page.locator('dialog').getByRole('button', { name: 'Invite' }).click();
  await style('');
  const floating = page.locator('dialog, [part=card]');
  const sizes = () => floating.evaluateAll((all) => all.map((each) => [each.scrollWidth, each.scrollHeight]));
  await expect(floating).toHaveCount(2);
  const plain = await sizes();
  await style('white-space: nowrap; line-height: 56px; letter-spacing: 4px; text-transform: uppercase');
  expect(await sizes()).toEqual(plain);
  expect(await misfitsOf(page)).toEqual([]);
});

test('the menu says what is wrong with a file', async ({ page }) => {
  await using served = await servePage();
  await visit(page, served.url);
  const line = '{"key":"a","value":"Käse"}\n';
  const files = [
    [gzipSync(line), 'unpack it'],
    [Buffer.from('{\\rtf1 text}'), 'as plain text'],
    [Buffer.from('<!doctype html>'), 'download the file itself'],
    [Buffer.from(line, 'latin1'), 'save the original as UTF-8'],
    [Buffer.from(line, 'utf16le'), 'unknown encoding'],
    [Buffer.from('%PDF-1.7'), 'is not a backup'],
  ] as const;
  for (const [buffer, advice] of files) {
    const chooser = page.waitForEvent('filechooser');
    await choose(page, 'Open a backup');
    await (await chooser).setFiles({ name: 'room', mimeType: 'text/plain', buffer });
    await expect(page.locator('dialog')).toContainText(advice);
    await press(page, 'Close');
  }
});
