import { expect } from '@playwright/test';
import { test } from 'tabring/testing/playwright';

const itemsOf = ({ page }) => page.getByRole('list', { name: 'Items' }).locator('label');

async function add({ page }, title) {
  await page.getByLabel('New item').fill(title);
  await page.getByRole('button', { name: 'Add', exact: true }).click();
}

test('items from both sides of a network partition reach all tabs', async ({ ring }) => {
  const [ada] = await ring.open(1); // each tab has a browser profile of its own
  const [ben] = await ring.open(1, { url: ada.page.url() }); // the address is the invitation
  await ring.agreed(); // they are one ring

  await ring.cut([ada], [ben]); // also from the keeper
  await add(ada, 'tea');
  await add(ben, 'milk');
  await expect.poll(() => ring.syncState(ben)).toMatchObject({ reach: 'nobody' });
  await expect(itemsOf(ada)).toHaveText(['tea']);
  await expect(itemsOf(ben)).toHaveText(['milk']);

  await ring.heal();
  await ring.converged();
  for (const tab of [ada, ben]) await expect(itemsOf(tab)).toHaveText(['tea', 'milk']);
});
