/** A room is saved to a file, and read into another one. */
import { readFile } from 'node:fs/promises';
import { expect } from '@playwright/test';
import { nth } from '../support/cluster.ts';
import { test } from '../support/fixtures.ts';
import { openRing } from '../support/ring.ts';

test('[FILE-1] the page saves a room to a file, and merges a file into a room', async ({
  cluster,
  server,
  browser,
}) => {
  const { page } = nth(await cluster.open(2), 0);
  await cluster.agreed();
  await page.getByRole('button', { name: 'Add Honey' }).click();
  await expect(page.getByTestId('receipt')).toContainText('Saved on 2 tabs');
  await page.evaluate(() => tabring.put('note', 'Grüße'));
  await openRing(page, 'Files');
  const saving = page.waitForEvent('download');
  await page.getByRole('button', { name: 'Save to a file' }).click();
  const download = await saving;
  expect(download.suggestedFilename()).toMatch(/^tabring-.+-\d{4}-\d\d-\d\d\.jsonl$/);
  await expect(page.getByTestId('room-file-end')).toHaveText('Saved 2 keys.');
  const file = await readFile(await download.path(), 'utf8');
  expect(
    file
      .trimEnd()
      .split('\n')
      .map((line) => JSON.parse(line).key),
  ).toEqual(['cart/main', 'note']);

  const other = await (await browser.newContext({ locale: 'de' })).newPage();
  await other.goto(`${server.url}/#/r/elsewhere/cart/main`);
  await other.getByRole('link', { name: 'Ring', exact: true }).click();
  await other.getByRole('button', { name: 'Störungen, Einstellungen, Dateien' }).click();
  await other.getByRole('link', { name: 'Dateien' }).click();
  const buffer = Buffer.from(`\uFEFFdamaged\r\n${file.replaceAll('\n', '\r\n')}`);
  await other.locator('input[type=file]').setInputFiles({ name: 'room.jsonl', mimeType: 'text/plain', buffer });
  await expect(other.getByTestId('room-file-end')).toHaveText(
    '2 Schlüssel geändert. Zeilen, die nicht zu gebrauchen waren: 1.',
  );
  await other.getByRole('link', { name: 'Laden' }).click();
  await expect(other.getByTestId('line-honey')).toBeVisible();
  await other.context().close();
});

test('the page shows what a backup would restore, and restores the keys of a prefix', async ({ cluster }) => {
  const { page } = nth(await cluster.open(1), 0);
  await page.evaluate(async () => {
    for (const key of ['list/deleted', 'list/overwritten', 'note', 'same']) await tabring.put(key, 'good');
  });
  await openRing(page, 'Files');
  const saving = page.waitForEvent('download');
  await page.getByRole('button', { name: 'Save to a file' }).click();
  const backup = await readFile(await (await saving).path());
  await page.evaluate(async () => {
    await tabring.delete('list/deleted');
    for (const key of ['list/overwritten', 'note']) await tabring.update(key, () => 'mistake');
  });
  const choose = async (button: string, buffer: Buffer): Promise<void> => {
    const choosing = page.waitForEvent('filechooser');
    await page.getByRole('button', { name: button }).click();
    await (await choosing).setFiles({ name: 'room.jsonl', mimeType: 'text/plain', buffer });
  };
  const valuesOf = (key: string) => page.evaluate(async (key) => (await tabring.get(key)).values, key);
  const [end, effects] = [page.getByTestId('room-file-end'), page.getByTestId('restore-effects')];

  await choose('Read a file', Buffer.from('key,value\na,1\n'));
  await expect(end).toContainText('This is not a room export');
  await choose('Read a file', backup);
  await expect(end).toContainText('Changed 0 keys. Newer in the room: 3 keys.');

  await choose('Restore a file', backup.subarray(0, backup.indexOf('\n')));
  await expect(effects).toContainText('This file has only a part of its room.');
  await choose('Restore a file', backup);
  await expect(effects).toContainText('Would overwrite: list/overwritten and note.');
  await page.getByLabel('Only keys that begin with').fill('list/');
  await expect(effects.locator('p')).toHaveText([
    'Would bring back: list/deleted.',
    'Would overwrite: list/overwritten.',
  ]);
  expect(await valuesOf('list/deleted')).toEqual([]);
  await page.getByRole('button', { name: 'Restore 2 keys' }).click();
  await expect(end).toHaveText('Changed 2 keys.');
  expect([await valuesOf('list/deleted'), await valuesOf('note')]).toEqual([['good'], ['mistake']]);
});
