/** A link that replays a split and its merge. */
import { expect } from '@playwright/test';
import { nth } from '../support/cluster.ts';
import { test } from '../support/fixtures.ts';
import { openRing } from '../support/ring.ts';
import { heal, nameOf } from '../support/tab.ts';

test('a link made after a reload plays a split and its merge in another browser; a cut or damaged link says which it is', async ({
  cluster,
  page: reader,
}) => {
  const tabs = await cluster.open(2);
  await cluster.agreed();
  const { page } = nth(tabs, 0);
  const other = nth(tabs, 1);
  await page.getByRole('button', { name: 'Add Honey' }).click();
  await openRing(page, 'Faults');
  await page.getByRole('button', { name: 'Split in two halves' }).click();
  await page.getByRole('link', { name: 'Shop', exact: true }).click();
  for (const { page } of tabs) await expect(page.getByTestId('cut-banner')).toContainText('cut off from');
  await page.getByRole('button', { name: 'Add Lemons' }).click();
  await other.page.getByRole('button', { name: 'Add Eggs' }).click();
  for (const { page } of tabs) await expect(page.getByTestId('receipt')).toContainText('Saved here only');
  // The recording goes on over a reload.
  await page.reload();
  await expect(page.getByTestId('cut-banner')).toContainText('cut off from');
  // The recorder loads after the shop. A heal before that counts as one during the reload.
  await expect(page.locator('tb-replay-offer:defined')).toBeAttached();
  await expect(page.getByTestId('replay-offer')).toHaveCount(0);
  await heal(page);
  await expect(page.getByTestId('line-eggs')).toBeVisible();
  await expect(page.getByTestId('replay-offer')).toBeInViewport();
  const recorder = await nameOf(page);
  await page.getByRole('link', { name: 'Replay the split' }).click();
  await expect(page.getByRole('slider')).toHaveAttribute('max', '4');
  const link = page.url();

  await reader.emulateMedia({ reducedMotion: 'no-preference' });
  await reader.goto(link);
  await expect(reader.getByTestId('about')).toContainText('Tabring keeps data in open browser tabs');
  await expect(reader.getByRole('slider')).not.toHaveValue('0');
  await reader.getByRole('slider').press('Home');
  const steps = [
    ['share one cart', ['Honey'], []],
    ['The network is cut', ['Honey'], ['Honey']],
    ['adds Lemons', ['Honey', 'Lemons'], []],
    ['The network is back', ['Honey', 'Lemons'], ['Eggs', 'Honey']],
    ['the changes from both', ['Eggs the other side', 'Honey', `Lemons ${recorder}’s side`], []],
  ] as const;
  for (const [sentence, ...sides] of steps) {
    await expect(reader.getByTestId('told')).toContainText(sentence);
    for (const [side, items] of sides.entries())
      await expect(reader.getByTestId(`side-${side}`).getByRole('listitem')).toContainText(
        items.map((item) => `1 × ${item}`),
      );
    await expect(reader.getByRole('listitem')).toHaveCount(sides.flat().length);
    await reader.getByRole('slider', { name: 'Time' }).press('ArrowRight');
  }
  expect(await reader.evaluate(() => indexedDB.databases())).toEqual([]);

  await reader.goto(link.slice(0, -30));
  await expect(reader.getByRole('alert')).toContainText('The link was cut short');
  await reader.goto(link.slice(0, -30) + 'A'.repeat(30));
  await expect(reader.getByRole('alert')).toContainText('The link was altered');
});
