/** A room is saved to a file, and read into another one. */
import { readFile } from 'node:fs/promises';
import { expect, type Page } from '@playwright/test';
import { nth } from '../support/cluster.ts';
import { test } from '../support/fixtures.ts';

const openRing = (page: Page) => page.getByRole('link', { name: 'Ring', exact: true }).click();

test('[FILE-1] the page saves a room to a file, and merges a file into a room', { tag: '@short' }, async ({
  cluster,
  server,
  browser,
}) => {
  const { page } = nth(await cluster.open(2), 0);
  await cluster.agreed();
  await page.getByRole('button', { name: 'Add Honey' }).click();
  await expect(page.getByTestId('receipt')).toContainText('Saved on 2 tabs');
  await page.evaluate(() => tabring.put('note', 'Grüße'));
  await openRing(page);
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
  await other.goto(server.url);
  await other.getByRole('link', { name: 'Ring', exact: true }).click();
  const buffer = Buffer.from(`\uFEFFdamaged\r\n${file.replaceAll('\n', '\r\n')}`);
  await other.locator('input[type=file]').setInputFiles({ name: 'room.jsonl', mimeType: 'text/plain', buffer });
  await expect(other.getByTestId('room-file-end')).toHaveText(
    '2 Schlüssel eingelesen. Zeilen, die nicht zu gebrauchen waren: 1.',
  );
  await other.getByRole('link', { name: 'Laden' }).click();
  await expect(other.getByTestId('line-honey')).toBeVisible();
  await other.context().close();
});
