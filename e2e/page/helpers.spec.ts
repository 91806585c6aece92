/** Helper tabs: a living ring for a visitor who is alone. */
import { expect, type Page } from '@playwright/test';
import { nth } from '../support/cluster.ts';
import { test } from '../support/fixtures.ts';
import { openRing } from '../support/ring.ts';

const press = (page: Page, name: string) => page.getByRole('button', { name }).click();
const visit = (page: Page, name: string) => page.getByRole('link', { name, exact: true }).click();

test('four marked helpers join one tab and leave for a real one; neither that nor a reload loses a change', async ({
  cluster,
}) => {
  const first = nth(await cluster.open(1), 0);
  const { page } = first;
  const health = page.getByTestId('health');
  const receipt = page.getByTestId('receipt');
  await press(page, 'Add Lemons');
  await press(page, 'Add helper tabs');
  await expect(health).toHaveText('5 tabs connected');
  await expect(page.getByTestId('helpers')).toContainText('simulated');
  await press(page, 'Add Honey');
  await expect(receipt).toContainText('Saved on 3 tabs');
  await expect(receipt).toContainText('Helper');

  await press(page, 'Remove helper tabs');
  await expect(health).toHaveText('Only you');
  await press(page, 'Add helper tabs');
  await expect(health).toHaveText('5 tabs connected');
  await press(page, 'Add Honey');
  await expect(receipt).toContainText('Saved on 3 tabs');
  cluster.forget(first);
  await page.reload();
  const reloaded = await cluster.adopt(page);
  await expect(health).toHaveText('Only you');
  await expect(page.getByTestId('item-count')).toHaveText('3 items');
  await press(page, 'Add helper tabs');
  await openRing(page, 'Faults');
  await expect(page.locator('tb-picture').getByText('simulated')).toHaveCount(4);
  await press(page, 'Split in two halves');
  await expect(page.getByTestId('cut-banner')).toContainText('cut off from Helper');
  await visit(page, 'Shop');
  await press(page, 'Add Eggs');

  const second = nth(await cluster.open(1), 0);
  await expect(page.getByTestId('helpers')).toBeHidden();
  await cluster.agreed();
  for (const tab of [reloaded, second]) {
    await expect(tab.page.getByTestId('item-count')).toHaveText('4 items');
    await expect(tab.page.getByTestId('health')).toHaveText('2 tabs connected');
    expect((await tab.view()).members).toHaveLength(2);
    expect((await tab.get('cart/main')).quorum).toBe('met');
  }
});
