/** The templates keep typed text through a reload, a write that fails, and another device's edit or delete. */
import { expect, type Locator, type Page } from '@playwright/test';
import { breakableDisks } from '../../e2e/support/faults/disks.ts';
import type { TabRing } from '../../src/testing/playwright.ts';
import { asPhone, badgeOf, choose, misfitsOf, press } from './phone.ts';
import { noise } from './photo.ts';
import { start, test } from './templates.ts';

const noticeOf = (page: Page): Locator => page.locator('#unsaved blockquote');
const titleOf = (page: Page): Locator => page.getByRole('textbox', { name: 'Title' });
const editorOf = (page: Page): Locator => page.getByRole('textbox', { name: 'Notes' });
const caretOf = (field: Locator) => field.evaluate((input: HTMLInputElement) => input.selectionStart);
const placeCaret = (field: Locator, at: number) =>
  field.evaluate((input: HTMLInputElement, at) => input.setSelectionRange(at, at), at);

async function prepare(page: Page): Promise<void> {
  await asPhone(page);
  await page.addInitScript(breakableDisks);
  page.on('dialog', (dialog) => dialog.accept());
}

async function twoDevices(ring: TabRing, url: string): Promise<[Page, Page]> {
  const [ada] = await ring.open(1, { url: `${url}/`, prepare });
  const [ben] = await ring.open(1, { url: ada.page.url(), prepare });
  await ring.agreed();
  return [ada.page, ben.page];
}

async function add(page: Page, title: string): Promise<void> {
  await page.getByLabel(/^New (item|card)$/).fill(title);
  await press(page, 'Add');
}

const saved = (page: Page): Promise<void> => expect(page.locator('tabring-badge output')).toHaveText(/^Saved/);

for (const [template, label, button, result] of [
  ['list', 'New item', 'Add', 'li:has-text("3d8")'],
  ['board', 'New card', 'Add', '[data-text="3d8"]'],
  ['poll', 'Question', 'Ask', 'h2:has-text("3d8")'],
  ['bot', 'Dice', 'Roll', 'li:has-text("3d8")'],
] as const)
  test(`${template}: a form keeps its text through a reload and a failed write, but not a logout`, {
    tag: template === 'list' ? '@ci' : '@all',
  }, async ({ init, ring }) => {
    using server = await start(await init(template));
    const [{ page }] = await ring.open(1, { url: `${server.url}/`, prepare });
    const field = page.getByRole('textbox', { name: label, exact: true });
    if (template === 'poll') {
      await page.getByText('Ask a new question').click();
      await page.getByLabel('Choices').fill('Odd\nEven');
    }
    await field.fill('3d8');
    await page.reload();
    await saved(page);
    await expect(field).toHaveValue('3d8');
    if (template === 'poll') await expect(page.getByLabel('Choices')).toHaveValue('Odd\nEven');

    await page.evaluate(() => disks.refuse(true));
    await press(page, button);
    await expect(page.locator('tabring-badge output')).toHaveText('Changes are not being saved');
    await expect(page.locator(result)).toHaveCount(0);
    await expect(field).toHaveValue('3d8');
    await page.reload();
    await saved(page);
    await press(page, button);
    await expect(page.locator(result)).toHaveCount(1);
    await saved(page);

    await page.reload();
    if (template === 'poll') await page.getByText('Ask a new question').click();
    await saved(page);
    await expect(field).toHaveValue(template === 'bot' ? '3d8' : '');
    await field.fill('door code');
    await choose(page, 'Remove from this device', 'Log out', 'Lose the changes');
    await expect(page.locator('body')).toContainText('The room was removed');
    expect(await page.evaluate(() => JSON.stringify({ ...sessionStorage }))).not.toContain('door code');
  });

test('list: an edited title outlasts a reload, a delete and a failed write', async ({ init, ring }) => {
  using server = await start(await init('list'));
  const [ada, ben] = await twoDevices(ring, server.url);
  const notesOfNewLines = await ben
    .getByRole('list', { name: 'Items', includeHidden: true })
    .evaluateHandle((list: HTMLElement) => {
      const areVisible: unknown[] = [];
      const look = () => areVisible.push(list.querySelector('.deleted')?.checkVisibility());
      new MutationObserver(look).observe(list, { childList: true });
      return areVisible;
    });
  await add(ada, 'tea');
  await ben.getByRole('checkbox').check();
  expect(await notesOfNewLines.jsonValue()).toEqual([false]);
  await expect(ada.getByRole('checkbox')).toBeChecked();
  await press(ada, 'Edit');
  await titleOf(ada).fill('green');
  await ada.reload();
  await expect(titleOf(ada)).toHaveValue('green');
  await ring.agreed();

  await press(ben, 'Delete');
  await expect(ada.getByText('deleted elsewhere')).toBeVisible();
  expect(await misfitsOf(ada)).toEqual([]);
  await ada.keyboard.type(' tea\n');
  await expect(ben.getByRole('checkbox', { name: 'green tea' })).toBeChecked();

  await ada.evaluate('tabring.close()');
  await press(ada, 'Edit');
  await ada.keyboard.type(' <b>\n');
  await expect(noticeOf(ada)).toHaveText('green tea <b>');
  await ada.reload();
  await expect(noticeOf(ada)).toHaveText('green tea <b>');
  await press(ada, 'Discard');
  await expect(noticeOf(ada)).toHaveCount(0);

  await ring.agreed();
  await press(ada, 'Edit');
  await titleOf(ada).fill('black tea');
  await press(ben, 'Delete');
  await expect(ada.getByText('deleted elsewhere')).toBeVisible();
  await ada.reload();
  await expect(noticeOf(ada)).toHaveText('black tea');
});

test('list: a title that was renamed behind an open editor is not lost', async ({ init, ring }) => {
  using server = await start(await init('list'));
  const [ada, ben] = await twoDevices(ring, server.url);
  await add(ada, 'tea');
  for (const page of [ada, ben]) await press(page, 'Edit');
  await titleOf(ada).fill('green tea');
  await placeCaret(titleOf(ada), 5);
  await titleOf(ben).fill('black tea');
  await ben.getByRole('button', { name: 'Delete' }).focus();
  await ben.getByRole('checkbox').check();
  await expect(ada.locator('[type=checkbox]')).toBeChecked();
  await ada.keyboard.type('ish\n');
  await expect(ben.getByRole('checkbox', { name: 'greenish tea' })).toBeChecked();

  await expect(badgeOf(ben).locator('dd')).toHaveText(['black tea', 'greenish tea']);
  await add(ben, 'rum');
  await ben.getByRole('button', { name: 'Delete' }).last().click();
  for (const name of ['Use mine', 'Undo']) await press(ben, name);
  await expect(ada.locator('li label')).toHaveText(['black tea', 'rum']);
});

for (const template of ['board', 'notes'])
  test(`${template}: a title keeps its caret, and the text of a failed write`, async ({ init, ring }) => {
    using server = await start(await init(template));
    const [ada, ben] = await twoDevices(ring, server.url);
    if (template === 'board') await add(ada, 'tea');
    await titleOf(ada).fill('buy tea');
    await placeCaret(titleOf(ada), 4);
    await expect(titleOf(ben)).toHaveValue('buy tea');
    for (const [text, caret] of [
      ['buy tea today', 4],
      ['do buy tea today', 7],
      ['buy tea today', 4],
    ] as const) {
      await titleOf(ben).fill(text);
      await expect(titleOf(ada)).toHaveValue(text);
      expect(await caretOf(titleOf(ada))).toBe(caret);
    }

    for (const tab of ring.tabs.slice(1)) await ring.closeTab(tab);
    await ada.evaluate(() => disks.refuse(true));
    await ada.keyboard.type('green');
    await expect(noticeOf(ada)).toHaveText('buy greentea today');
    await ada.keyboard.type(' ');
    await expect(noticeOf(ada)).toHaveText('buy green tea today');
    await expect(titleOf(ada)).toHaveValue('buy green tea today');
    await titleOf(ada).blur();
    await expect(titleOf(ada)).toHaveValue('buy tea today');

    await ada.evaluate(() => disks.refuse(false));
    await expect(ada.locator('tabring-badge output')).not.toHaveText('Changes are not being saved');
    await press(ada, 'Save again');
    await expect(noticeOf(ada)).toHaveCount(0);
    await expect(titleOf(ada)).toHaveValue('buy green tea today');
  });

test('board: the user types on while another device moves and deletes her card', async ({ init, ring }) => {
  using server = await start(await init('board'));
  const [ada, ben] = await twoDevices(ring, server.url);
  for (const title of ['tea', 'rum']) await add(ada, title);
  await ben.getByRole('button', { name: 'Like' }).first().click();
  await titleOf(ada).first().press('Home');
  await ada.keyboard.type('gr');
  await ben.getByRole('button', { name: 'Move down' }).first().click();
  await expect(titleOf(ada).last()).toHaveValue('grtea');
  await ada.keyboard.type('e');
  await expect(titleOf(ben).last()).toHaveValue('gretea');

  await ben.getByRole('button', { name: 'Delete' }).last().click();
  await expect(noticeOf(ada)).toHaveText('gretea');
  expect(await misfitsOf(ada)).toEqual([]);
  await ada.keyboard.type('en ');
  await expect(titleOf(ben).last()).toHaveValue('green tea');
  await expect(ben.getByRole('button', { name: 'Like (1)' })).toBeVisible();
  await expect(noticeOf(ada)).toHaveCount(0);

  await ben.getByRole('button', { name: 'Delete' }).last().click();
  await expect(noticeOf(ada)).toHaveText('green tea');
  await titleOf(ada).last().blur();
  await expect(titleOf(ada)).toHaveCount(1);
  await expect(noticeOf(ada)).toHaveText('green tea');
});

test('board: only a picture is a photo, and a device is here once', async ({ init, ring }) => {
  using server = await start(await init('board'));
  const [ada, ben] = await twoDevices(ring, server.url);
  const { page: second } = await ring.openIn(ada.context(), { url: ada.url() });
  await second.getByLabel('Your name').fill('Ada');
  for (const page of [second, ada, ben])
    await expect(page.getByRole('list', { name: 'Who is here' }).getByText(/^(Ada|Guest)/)).toHaveCount(2);

  await add(ada, 'tea');
  const attach = (name: string, mimeType: string, buffer: Buffer) =>
    ada.getByLabel('Attach photo').setInputFiles({ name, mimeType, buffer });
  for (const [name, type, content] of [
    ['bill.pdf', 'application/pdf', '%PDF-1.7'],
    ['fake.png', 'image/png', 'no picture'],
    ['empty.jpg', 'image/jpeg', ''],
  ] as const) {
    await attach(name, type, Buffer.from(content));
    await expect(ada.getByText(`“${name}” is not a picture`)).toBeVisible();
  }
  expect(await misfitsOf(ada)).toEqual([]);
  expect(await ada.evaluate('Array.fromAsync(tabring.keys({ prefix: "tabring.files/" }))')).toEqual([]);
  await attach('bill.bmp', 'image/bmp', noise());
  await expect(ben.getByRole('img', { name: 'bill.bmp' })).toBeVisible();
  await expect(ada.getByText('is not a picture')).toHaveCount(0);
});

for (const editor of ['open', 'closed'])
  test(`notes: a note that is deleted permanently leaves its text to the typist (editor ${editor})`, async ({
    init,
    ring,
  }) => {
    using server = await start(await init('notes'));
    const [ada, ben] = await twoDevices(ring, server.url);
    await editorOf(ada).fill('Tent.');
    await expect(editorOf(ben)).toContainText('Tent.');
    // Without Ada, Ben's device is not up to date. A third one keeps it so.
    await ring.open(1, { url: ada.url() });
    await ring.agreed();
    if (editor === 'closed') {
      await ring.cut(ring.tabs.slice(0, 1), ring.tabs.slice(1));
      await expect(badgeOf(ada)).toContainText('last update');
    }
    await ada.keyboard.type(' Code 4711.');
    if (editor === 'closed') for (const name of ['All notes', 'New note']) await press(ada, name);
    else await expect(editorOf(ben)).toContainText('4711');

    await press(ben, 'Delete');
    await ben.getByText('Trash', { exact: true }).click();
    for (const name of [/^First note/, 'Delete permanently', 'Delete for everyone']) await press(ben, name);
    await expect(ben.locator('#trash li')).toHaveCount(0);
    if (editor === 'closed') await ring.heal();
    await expect(noticeOf(ada)).toContainText('Tent. Code 4711.');
    expect(await misfitsOf(ada)).toEqual([]);
    await expect(noticeOf(ben)).toHaveCount(0);
  });

test('notes: a text that the disk refuses outlasts a reload', async ({ init, ring }) => {
  using server = await start(await init('notes'));
  const [{ page }] = await ring.open(1, { url: `${server.url}/`, prepare });
  await editorOf(page).fill('Tent.');
  await saved(page);
  await page.evaluate(() => disks.refuse(true));
  await page.keyboard.type(' Code 4711.');
  await expect(badgeOf(page).getByRole('alert')).not.toBeEmpty();
  await page.reload();
  await expect(noticeOf(page)).toContainText('Tent. Code 4711.');
});
