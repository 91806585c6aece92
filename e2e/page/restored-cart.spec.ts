/** The shop after its cart was replaced in the inspector. */
import { readFile } from 'node:fs/promises';
import { expect, type Page } from '@playwright/test';
import { nth } from '../support/cluster.ts';
import { test } from '../support/fixtures.ts';
import { openPanel, openRing } from '../support/ring.ts';

const press = (page: Page, name: string | RegExp) => page.getByRole('button', { name }).click();
const openShop = (page: Page) => page.getByRole('link', { name: 'Shop', exact: true }).click();
const itemsIn = (page: Page) =>
  page.locator('li.line').evaluateAll((lines: HTMLElement[]) => lines.map(({ dataset }) => dataset.item).join(' '));

async function expectCarts(pages: readonly Page[], items: string): Promise<void> {
  for (const page of pages) await expect.poll(() => itemsIn(page)).toBe(items);
}

/** Returns the function that restores the file. Both begin and end in the shop. */
async function saveRoom(page: Page): Promise<() => Promise<void>> {
  await expect(page.getByTestId('receipt')).toContainText('Saved');
  await openRing(page, 'Files');
  const saving = page.waitForEvent('download');
  await press(page, 'Save to a file');
  const buffer = await readFile(await (await saving).path());
  await openShop(page);
  return async () => {
    await expect(page.getByTestId('receipt')).toContainText('Saved');
    await openRing(page, 'Files');
    const choosing = page.waitForEvent('filechooser');
    await press(page, 'Restore a file');
    await (await choosing).setFiles({ name: 'room.jsonl', mimeType: 'text/plain', buffer });
    await press(page, 'Restore 1 key');
    await expect(page.getByTestId('room-file-end')).toContainText('Changed 1 key.');
    await openShop(page);
  };
}

test('each shop shows a restored cart, and the next click keeps it', async ({ cluster }) => {
  const tabs = await cluster.open(2);
  await cluster.agreed();
  const pages = tabs.map(({ page }) => page);
  const [one, other] = [nth(tabs, 0).page, nth(tabs, 1).page];
  await press(one, 'Add Honey');
  const restore = await saveRoom(one);
  for (const name of ['Remove Honey', 'Add Eggs']) await press(one, name);
  await expectCarts(pages, 'eggs');
  await restore();
  await expectCarts(pages, 'honey');
  await expect(other.getByTestId('replaced')).toBeVisible();
  await press(other, 'Add Milk');
  await expectCarts(pages, 'honey milk');
});

test('among helpers, a line names all who added it, and a restore holds when they leave', async ({ page, server }) => {
  await page.goto(server.url);
  await expect(page.getByTestId('line-loaf')).toContainText('added by Helper 2');
  await press(page, 'Add Honey');
  const restore = await saveRoom(page);
  for (const name of ['Remove Honey', 'Add Sourdough', 'Add Sourdough']) await press(page, name);
  await expect(page.getByTestId('line-loaf')).toContainText(/added by (Helper 2 and .+|.+ and Helper 2)/);
  await restore();
  await expectCarts([page], 'honey');
  await press(page, 'Add Milk');
  await expect(page.getByTestId('receipt')).toContainText('Saved');
  await page.getByTestId('health').click();
  await press(page, 'Remove helper tabs');
  await expect(page.getByTestId('health')).toHaveText('Only you');
  await expectCarts([page], 'honey milk');
});

test('without a shop in view the siblings stay, and Enter twice keeps one of them', async ({ cluster }) => {
  const tabs = await cluster.open(2);
  await cluster.agreed();
  const pages = tabs.map(({ page }) => page);
  const [one, other] = [nth(tabs, 0).page, nth(tabs, 1).page];
  const versions = async () => (await nth(tabs, 0).get('cart/main')).values.length;
  await press(one, 'Cut the network');
  for (const page of pages) await expect(page.getByTestId('cut-banner')).toContainText('cut off from');
  await press(one, 'Add Eggs');
  await press(other, 'Add Milk');
  for (const page of pages) {
    await expect(page.getByTestId('receipt')).toContainText('Saved here only');
    await openRing(page, 'Write');
    await expect(page.getByTestId('life')).toContainText('Done, but W was missed: only 1 copy saved');
  }
  await openPanel(one, 'Key');
  await press(one, 'Reconnect');
  await expectCarts(pages, 'eggs milk');
  // No state says that a write did not happen. The first shop in view would write the merge within this time.
  await one.waitForTimeout(1500);
  const keep = one.getByRole('button', { name: 'Keep version 1' });
  await expect(keep).toBeVisible();
  expect(await versions()).toBe(2);
  const kept = (await one.getByTestId('versions').locator('code').first().innerText()).includes('ggs')
    ? 'eggs'
    : 'milk';
  // Both presses come before the first one has read the key.
  await keep.evaluate((button: HTMLElement) => [button.click(), button.click()]);
  await expect(keep).toBeHidden();
  await expectCarts(pages, kept);
  expect(await versions()).toBe(1);
  await openShop(other);
  await expect(other.getByRole('button', { name: 'See how the cart was merged' })).toBeHidden();
  await press(other, 'Add Honey');
  await expectCarts(pages, [kept, 'honey'].toSorted().join(' '));
});
