/** The table of the room as each of its tabs sees it, compared with the cuts that the test makes. */
import { expect, type Page } from '@playwright/test';
import { nth } from '../support/cluster.ts';
import { test } from '../support/fixtures.ts';
import { openRing } from '../support/ring.ts';
import { nameOf } from '../support/tab.ts';

const openLinks = (page: Page) => openRing(page, 'Links');
const cells = (page: Page, state: string) => page.getByTestId('links').locator(`td[data-state="${state}"]`);
const summary = (page: Page) => page.getByTestId('links-summary');
const facts = (page: Page) => page.getByTestId('facts');

/** Three tabs have six directions, each of which is in one of these states. */
async function expectCells(page: Page, counts: Readonly<Record<string, number>>): Promise<void> {
  for (const [state, count] of Object.entries(counts)) await expect(cells(page, state)).toHaveCount(count);
}

test('a one-way cut is one cell, and a sentence that names both tabs', { tag: '@ci' }, async ({ cluster }) => {
  const tabs = await cluster.open(3);
  await cluster.agreed();
  const { page } = nth(tabs, 0);
  const sender = nth(tabs, 1);
  const receiver = nth(tabs, 2);
  const from = await nameOf(sender.page);
  const to = await nameOf(receiver.page);
  await openLinks(page);
  await expectCells(page, { open: 6 });
  await expect(summary(page)).toHaveText('All tabs hear each other.');

  await openRing(sender.page, 'Faults');
  await sender.page.getByText('Cut single connections').click();
  await sender.page.getByRole('combobox', { name: to }).selectOption('receives only');
  await expectCells(page, { 'one-way': 1, open: 5 });
  await expect(summary(page)).toHaveText(`${to} does not hear ${from}.`);
  const row = page
    .getByTestId('links')
    .getByRole('row')
    .filter({ has: page.locator('td[data-state="one-way"]') });
  await expect(row.getByRole('rowheader')).toHaveAccessibleName(new RegExp(`${from}$`));

  // The page shows how the other end sees the link, also after a reload.
  await page.getByTestId('links').getByRole('button', { name: to }).click();
  const viewpoint = page.getByTestId('viewpoint');
  await expect(viewpoint.getByRole('heading')).toHaveText(`As ${to} sees it`);
  await expect(viewpoint).toContainText(`Cannot reach${from}`);
  await page.reload();
  await expect(viewpoint).toContainText(`Cannot reach${from}`);

  await sender.page.evaluate(() => tabring.faults.heal());
  await expectCells(page, { open: 6 });
  await expect(viewpoint).toContainText('none: all tabs answer');
});

test('a healed cut is not shown, even if one of its ends has not answered since', async ({ cluster }) => {
  const tabs = [...(await cluster.open(1)), ...(await cluster.open(2, { url: cluster.bare }))];
  await cluster.agreed();
  const { page } = nth(tabs, 0);
  const silent = nth(tabs, 1);
  const other = nth(tabs, 2);
  await openLinks(page);
  await silent.page.evaluate((id) => tabring.faults.cut([id]), other.id);
  await expectCells(page, { cut: 2, open: 4 });
  await page.evaluate((silent) => {
    const { ask } = tabring;
    const answer = (node: string) => (node === silent ? Promise.reject(new Error('no answer')) : ask(node));
    Object.assign(tabring, { ask: answer });
  }, silent.id);
  await silent.page.evaluate(() => tabring.faults.heal());
  await expectCells(page, { open: 6 });
});

test('two tabs in a cut see different rooms, and tabs behind the cut stay unknown', async ({ cluster }) => {
  const tabs = await cluster.open(3);
  await cluster.agreed();
  const alone = nth(tabs, 0);
  const together = nth(tabs, 1);
  for (const { page } of [alone, together]) {
    await openLinks(page);
    await expectCells(page, { open: 6 });
  }
  await cluster.cut([alone], tabs.slice(1));
  await expectCells(alone.page, { cut: 4, unknown: 2 });
  await expectCells(together.page, { cut: 4, open: 2 });
  await expect(facts(alone.page)).toContainText('this side has 1 tab');
  await expect(facts(together.page)).toContainText('this side has 2 tabs');
  await cluster.heal();
  for (const { page } of [alone, together]) {
    await expectCells(page, { open: 6 });
    await expect(summary(page)).toHaveText('All tabs hear each other.');
  }
});
