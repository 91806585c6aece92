/** The settings of the ring, as a page shows and changes them. */
import { expect, type Page } from '@playwright/test';
import { nth } from '../support/cluster.ts';
import { test } from '../support/fixtures.ts';
import { openPanel, openRing } from '../support/ring.ts';

test('[CFG-1] settings of the ring are previewed, refused beside their field, and applied in every tab', async ({
  cluster,
}) => {
  const tabs = await cluster.open(4);
  await cluster.agreed();
  const keys = Array.from({ length: 20 }, (_, at) => `key${at}`);
  await nth(tabs, 0).putAll(keys.map((key) => [key, key]));
  await cluster.expectHeld(keys);
  const copies = async () => (await cluster.all((tab) => tab.held())).flat().length;
  const before = await copies();
  for (const { page } of tabs) {
    await openRing(page, 'Settings');
    await page.getByText('Timeouts, deletions, absent tabs').click();
  }
  const page = nth(tabs, 0).page;
  const other = nth(tabs, 3).page;
  const field = (page: Page, name: string) => page.getByRole('spinbutton', { name, exact: true });
  const n = field(page, 'Copies of a key (N)');
  const w = field(page, 'A save waits for (W)');
  const memory = field(page, 'Deletion history');
  await expect(page.getByTestId('settings-version')).toHaveText('Unchanged since this ring was created.');
  await expect(n).toHaveValue('3');

  // By keyboard: the page shows the effect before the change. A refused field shows the reason, and gets the focus.
  await n.press('ControlOrMeta+a');
  await page.keyboard.type('4');
  await expect(page.getByTestId('effects')).toContainText('about 25% of all copies are new');
  await w.fill('5');
  await w.press('Enter');
  const refusal = 'Type a whole number from 1 to n = 4.';
  await expect(w).toHaveAccessibleDescription(new RegExp(refusal));
  await expect(w).toBeFocused();
  await expect(page.getByRole('status').filter({ hasText: refusal })).toHaveCount(1);
  await expect(field(other, 'Copies of a key (N)')).toHaveValue('3');
  await w.fill('3');
  await expect(page.getByTestId('effects')).toContainText('A save waits for 3 tabs: with 4 tabs, one may be away.');
  await memory.fill('20');
  await page.getByRole('combobox', { name: 'Unit of Deletion history' }).selectOption('h');
  await page.getByRole('button', { name: 'Apply' }).press('Enter');

  for (const { page } of tabs) {
    await expect(field(page, 'Copies of a key (N)')).toHaveValue('4');
    await expect(field(page, 'A save waits for (W)')).toHaveValue('3');
    await expect(field(page, 'Deletion history')).toHaveValue('20');
    await expect(page.getByTestId('settings-version')).toHaveText('Changed since this ring was created.');
    await expect(page.getByTestId('settings-latest')).toContainText('Copies of a key (N) 3 → 4');
    await expect(page.getByTestId('settings-bar')).toHaveCount(0);
  }
  // The bar has gone, so this text has the focus.
  await expect(page.getByText('They apply to all tabs of this room.')).toBeFocused();
  const versions = await cluster.all(({ store }) => store.evaluate((store) => store.view().ring.config.version));
  expect(new Set(versions).size).toBe(1);
  await openPanel(other, 'Tabs');
  await expect(other.getByTestId('figures')).toContainText('4 / 2 / 3');
  // As previewed: a quarter of all copies is new.
  await cluster.expectHeld(keys);
  const after = await copies();
  expect((after - before) / after).toBe(0.25);
});
