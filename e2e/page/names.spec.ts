/** The names that people give to their tabs. */
import { expect } from '@playwright/test';
import { nth } from '../support/cluster.ts';
import { test } from '../support/fixtures.ts';
import { openRing } from '../support/ring.ts';

test('what a person adds appears with the name and a short highlight; the name is text, and goes with the tab', async ({
  cluster,
}) => {
  const tabs = await cluster.open(2);
  await cluster.agreed();
  const named = nth(tabs, 0);
  const { page } = nth(tabs, 1);
  const field = named.page.getByRole('textbox', { name: 'Your name' });
  await field.pressSequentially('<b>Ada</b> and a long tail');
  await field.press('Enter');
  const name = '<b>Ada</b> and a';
  await named.page.getByRole('button', { name: 'Add Honey' }).click();
  const line = page.getByTestId('line-honey');
  const highlights = () => line.evaluate((line) => line.getAnimations().length);
  const look = () =>
    line.evaluate((line) => [line.getAnimations().length, getComputedStyle(line).getPropertyValue('--highlight')]);
  await expect.poll(look, { intervals: [50] }).toEqual([1, '100%']);
  await expect(line).toContainText(`added by ${name}`);
  await expect(page.getByRole('status').filter({ hasText: 'In another tab: 1 Honey' })).toBeAttached();
  await expect.poll(highlights).toBe(0);
  expect(JSON.stringify(await named.get('cart/main'))).not.toContain('Ada');

  await named.page.reload();
  await expect(field).toHaveValue(name);
  await openRing(named.page, 'Key');
  await expect(named.page.getByTestId('versions')).toContainText(`${name} #1`);
  await openRing(page, 'Key');
  await expect(page.locator('tb-picture').getByRole('button', { name })).toBeVisible();
  // The next tab of that browser is the same node, and another person.
  const context = named.page.context();
  await cluster.closeTab(named);
  await page.reload();
  await expect(page.getByTestId('versions')).toContainText(`${name} #1`);
  expect((await cluster.openIn(context)).id).toBe(named.id);
  await expect(page.locator('tb-picture')).not.toContainText('Ada');

  // An emoji of several code points is one character of a name.
  const family = '👨‍👩‍👧‍👦';
  const own = page.getByRole('textbox', { name: 'Your name' });
  await own.fill(family.repeat(17));
  await own.press('Enter');
  await expect(own).toHaveValue(family.repeat(16));
  await expect(page.locator('.who .disc')).toHaveText(family);
  await expect(page.getByTestId('walk')).toContainText(family);
  expect(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth)).toBe(true);
});
