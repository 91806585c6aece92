/** The way back from a wiped board, by the room's menu and beside the packed keeper. */
import { appendFile, mkdtemp, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, type Page } from '@playwright/test';
import { test } from '../../src/testing/playwright.ts';
import { add, cardsOf, packedCommand } from './board.ts';
import { build, copyTemplate } from './builds.ts';
import { project } from './pack.ts';
import { asPhone, badgeOf, choose, misfitsOf, press } from './phone.ts';

const slow = { timeout: 60_000 };

/** A shared text below the board. */
const note = `
import { TabringProvider } from 'tabring/yjs';
import { Doc } from 'yjs';
globalThis.showNote = () => {
  const text = (globalThis.note = new TabringProvider(tabring, 'note', new Doc()).doc.getText());
  const quote = document.body.appendChild(document.createElement('blockquote'));
  text.observe(() => (quote.textContent = text));
};`;

async function showNote(page: Page): Promise<void> {
  await page.waitForFunction('globalThis.tabring');
  await page.evaluate('showNote()');
}

let built: Promise<string> | undefined;

async function buildBoard(): Promise<string> {
  const template = await copyTemplate('board');
  await appendFile(join(template, 'src/main.tsx'), note);
  return build(template);
}

async function cameraPhoto(page: Page) {
  const base64 = await page.evaluate(() => {
    const canvas = Object.assign(document.createElement('canvas'), { width: 4096, height: 1024 });
    return canvas.toDataURL('image/jpeg').replace(/.*,/, '');
  });
  const buffer = Buffer.concat([Buffer.from(base64, 'base64'), Buffer.alloc(1_000_000)]);
  return { name: 'receipt.jpg', mimeType: 'image/jpeg', buffer };
}

async function openBackup(page: Page, buffer: Buffer): Promise<void> {
  await page.keyboard.press('Escape');
  const [chooser] = await Promise.all([page.waitForEvent('filechooser'), choose(page, 'Open a backup')]);
  await chooser.setFiles({ name: 'board.jsonl', mimeType: 'text/plain', buffer });
}

async function expectBoard(page: Page, cards: number, photos = 1): Promise<void> {
  await expect(page.getByLabel('Title')).toHaveCount(cards, slow);
  const images = cardsOf(page).locator('img');
  await expect(images).toHaveCount(photos, slow);
  for (const image of await images.all()) await expect(image).toHaveJSProperty('naturalWidth', 2048, slow);
  await expect(page.locator('blockquote')).toHaveText('Buy tea.', slow);
  await expect(badgeOf(page).locator('output')).toHaveText('Saved on the server', slow);
}

test('[BACK-9] one phone wipes a board and frees its photo, and another one brings all back', async ({ ring }) => {
  test.setTimeout(300_000);
  built ??= buildBoard();
  const rooms = await mkdtemp(join(project(), 'rooms-'));
  await using served = await packedCommand().serve(['--static', await built, '--keep', rooms]);
  const visit = async (url: string) => {
    const tab = await ring.openIn(await ring.newContext(), { url });
    await asPhone(tab.page);
    return { ...tab, dialog: tab.page.getByRole('dialog') };
  };

  const ada = await visit(served.url);
  await showNote(ada.page);
  await add(ada, 'tea');
  await ada.page.getByLabel('Attach photo').setInputFiles(await cameraPhoto(ada.page));
  await ada.page.evaluate("note.insert(0, 'Buy tea.')");
  await expectBoard(ada.page, 1);
  const [download] = await Promise.all([ada.page.waitForEvent('download'), choose(ada.page, 'Save a backup')]);
  const backup = await readFile(await download.path());
  const link = ada.page.url();
  const ben = await visit(link);

  await test.step('the wipe', async () => {
    await showNote(ben.page);
    await expectBoard(ben.page, 1);
    await ben.page.evaluate('note.delete(0, note.length)');
    await press(ben.page, 'Delete');
    await add(ben, 'rum');
    await choose(ben.page, 'Storage');
    await expect(ben.dialog).toContainText(/of 50\sMB on the server.*receipt\.jpg/s, slow);
    await press(ben.page, /^Delete them/);
    await expect(ben.dialog).toContainText(/Freed: [1-9]/, slow);
    await expect(badgeOf(ben.page).locator('output')).toHaveText('Saved on the server', slow);
    await ben.page.goto('about:blank');
  });

  await test.step('into this room', async () => {
    await openBackup(ada.page, Buffer.from('Dear all'));
    await expect(ada.dialog).toContainText('is not a backup', slow);
    await openBackup(ada.page, Buffer.concat([backup, Buffer.from('{"key":"<b>","error":"away"}')]));
    await expect(ada.dialog.getByRole('row')).toHaveText(['Missing', 'Items1', 'Files1', 'Texts1'], slow);
    expect(await misfitsOf(ada.page)).toEqual([]);
    await expect(ada.dialog).not.toContainText('another room');
    await expect(ada.dialog.getByRole('checkbox', { checked: true })).toHaveCount(0);
    await ada.dialog.getByLabel(/tea missing · receipt\.jpg/).check();
    await press(ada.page, 'Bring back what is missing');
    await expect(ada.dialog.getByRole('row')).toHaveText(['Restored', 'Items1', 'Files1'], slow);
    await expect(ada.page.locator('blockquote')).toBeEmpty();
    await openBackup(ada.page, backup.subarray(0, backup.indexOf('\n')));
    await expect(ada.dialog).toContainText('This backup is incomplete', slow);
    await openBackup(ada.page, Buffer.concat([backup, Buffer.from('{"key":"<b>","error":"away"}')]));
    await ada.dialog.getByLabel(/note missing/).check(slow);
    await press(ada.page, 'Bring back what is missing');
    await expect(ada.dialog).toContainText(/Only part.*<b>: /s, slow);
    await press(ada.page, 'Close');
    await ben.page.goto(link);
    await showNote(ben.page);
    for (const { page } of [ben, ada]) await expectBoard(page, 2);
  });

  await test.step('a later card goes only if it is picked', async () => {
    await openBackup(ada.page, backup);
    await ada.dialog.getByLabel('rum added').check(slow);
    expect(await misfitsOf(ada.page)).toEqual([]);
    await press(ada.page, 'Remove 1 for everyone');
    await expect(ada.dialog).toContainText('Removed: 1 of 1.', slow);
    await press(ada.page, 'Close');
    for (const { page } of [ben, ada]) await expectBoard(page, 1);
  });

  await test.step('as a new room', async () => {
    await openBackup(ada.page, backup);
    await expect(ada.dialog).toContainText('already in the room', slow);
    await Promise.all([ada.page.waitForEvent('load', slow), press(ada.page, 'Open as a new room')]);
    await showNote(ada.page);
    expect(ada.page.url()).not.toBe(link);
    await expectBoard(ada.page, 1);
    await press(ada.page, 'Delete');
    await openBackup(ada.page, backup);
    await expect(ada.dialog).toContainText(/is from another room.*All members/s, slow);
  });
});

/** The server's clock is a day behind until the file `today` exists. */
const clockUntil = (today: string): string => `
const [now, { existsSync }] = [Date.now, require('node:fs')];
Date.now = () => now() - (existsSync(${JSON.stringify(today)}) ? 0 : 86_400_000);`;

test('one phone wipes a sealed board, another one gets yesterday back, and it stays', async ({ ring }) => {
  test.setTimeout(300_000);
  built ??= buildBoard();
  const folder = await mkdtemp(join(project(), 'days-'));
  const [clock, today] = [join(folder, 'clock.cjs'), join(folder, 'today')];
  await writeFile(clock, clockUntil(today));
  const options = ['--static', await built, '--keep', join(folder, 'rooms'), '--keep-days', '14'];
  await using served = await packedCommand().serve(options, { NODE_OPTIONS: `--require ${JSON.stringify(clock)}` });
  const visit = async (url: string): Promise<Page> => {
    const { page } = await ring.openIn(await ring.newContext(), { url });
    await asPhone(page);
    await showNote(page);
    return page;
  };

  const ada = await visit(served.url);
  const link = ada.url();
  await test.step('yesterday', async () => {
    for (let card = 0; card < 50; card++) {
      await ada.getByLabel('New card').fill(`card ${card}`);
      await ada.keyboard.press('Enter');
      await expect(ada.getByLabel('New card')).toHaveValue('');
    }
    for (const at of [0, 1])
      await cardsOf(ada)
        .getByRole('listitem')
        .nth(at)
        .getByLabel('Attach photo')
        .setInputFiles(await cameraPhoto(ada));
    await ada.evaluate("note.insert(0, 'Buy tea.')");
    await expectBoard(ada, 50, 2);
    await ada.goto('about:blank');
  });

  await writeFile(today, '');
  const ben = await visit(link);
  await test.step('the wipe', async () => {
    await expectBoard(ben, 50, 2);
    await ben.evaluate('note.delete(0, note.length)');
    await cardsOf(ben)
      .getByRole('button', { name: 'Delete' })
      .evaluateAll((buttons: HTMLElement[]) => buttons.map((button) => button.click()));
    await expect(ben.getByLabel('Title')).toHaveCount(0, slow);
    await expect(badgeOf(ben).locator('output')).toHaveText('Saved on the server', slow);
    await choose(ben, 'Storage');
    await press(ben, /^Delete them/);
    await expect(ben.getByRole('dialog')).toContainText(/Freed: [1-9]/, slow);
    await expect(badgeOf(ben).locator('output')).toHaveText('Saved on the server', slow);
    await ben.goto('about:blank');
  });

  const cleo = await visit(link);
  await test.step('five taps', async () => {
    const dialog = cleo.getByRole('dialog');
    await choose(cleo, 'Go back to an earlier day');
    await expect(dialog).toContainText('Choose one', slow);
    expect(await misfitsOf(cleo)).toEqual([]);
    await dialog
      .getByRole('button', { name: /^Before / })
      .first()
      .click();
    await expect(dialog.getByRole('row')).toHaveText(['Missing', 'Items50', 'Files2', 'Texts1'], slow);
    await dialog.getByLabel('Select all').check();
    await press(cleo, 'Bring back what is missing');
    await expect(dialog).toContainText('The backup was restored.', slow);
    await press(cleo, 'Close');
    await expectBoard(cleo, 50, 2);
  });

  await test.step('all phones return', async () => {
    for (const page of [ben, ada]) {
      await page.goto(link);
      await showNote(page);
    }
    await ben.getByLabel('New card').fill('sorry');
    await ben.keyboard.press('Enter');
    for (const page of [ben, ada, cleo]) await expectBoard(page, 51, 2);
  });
});
