/** Helper tabs: a living ring for a visitor who is alone. */
import { expect, type Page } from '@playwright/test';
import { nth } from '../support/cluster.ts';
import { test } from '../support/fixtures.ts';
import { openDetails } from '../support/tab.ts';

const press = (page: Page, name: string) => page.getByRole('button', { name }).click();
const itemsOf = (page: Page) =>
  page.locator('li.line').evaluateAll((lines: HTMLElement[]) => lines.map(({ dataset }) => dataset.item));

test('four marked helpers join a new room, and leave with their items for a real tab; no change of the user is lost', async ({
  cluster,
  server,
}) => {
  const first = nth(await cluster.open(1, { url: server.url }), 0);
  const { page } = first;
  const health = page.getByTestId('health');
  const receipt = page.getByTestId('receipt');
  await expect(health).toHaveText('5 tabs connected');
  await expect(page.getByTestId('line-loaf')).toBeVisible();
  await press(page, 'Add Honey');
  await expect(receipt).toContainText('Saved on 3 tabs');
  await expect(receipt).toContainText('Helper');
  expect((await first.view()).members).toHaveLength(1);
  expect(JSON.stringify((await first.get('cart/main')).values)).not.toContain('loaf');

  // The room has never had another tab, so the helpers return after a reload.
  await cluster.reload(first);
  await expect(health).toHaveText('5 tabs connected');
  await expect.poll(() => itemsOf(page)).toEqual(['honey']);
  await openDetails(page);
  await expect(page.getByTestId('helpers')).toContainText('simulated');
  await press(page, 'Remove helper tabs');
  await expect(health).toHaveText('Only you');
  await page.keyboard.press('Escape');
  await press(page, 'Add Honey');
  await expect(receipt).toContainText('Saved on 1 tab');
  await press(page, 'Add helper tabs');
  await press(page, 'Cut the network');
  await expect(page.getByTestId('side-there')).toContainText('Eggs');
  await press(page, 'Add Pears');
  await press(page, 'Heal the network');
  await expect(page.getByTestId('line-eggs')).toHaveAttribute('data-merged');
  await press(page, 'Cut the network');
  // The ids decide whether this tab is in the larger half. The banner names two tabs, and counts three.
  await expect(page.getByTestId('cut-banner')).toContainText(/cut off from (Helper|3 tabs)/);
  await press(page, 'Add Milk');

  const second = nth(await cluster.open(1, { url: page.url() }), 0);
  await expect(page.getByTestId('simulated')).toBeHidden();
  await cluster.agreed();
  for (const tab of [first, second]) {
    await expect.poll(() => itemsOf(tab.page)).toEqual(['honey', 'milk', 'pear']);
    await expect(tab.page.getByTestId('item-count')).toHaveText('4 items');
    await expect(tab.page.getByTestId('health')).toHaveText('2 tabs connected');
    expect((await tab.view()).members).toHaveLength(2);
    expect((await tab.get('cart/main')).quorum).toBe('met');
  }
});

test('a visitor who returns by the plain URL is offered the last cart, also after a visit without shopping', async ({
  page,
  server,
}) => {
  const offer = page.getByRole('link', { name: 'Open your last cart' });
  const visit = async () => {
    await page.goto('about:blank');
    await page.goto(server.url);
    await expect(page.getByTestId('line-loaf')).toBeVisible();
  };
  await visit();
  await expect(offer).toBeHidden();
  await page.getByRole('button', { name: 'Add Honey' }).click();
  await expect.poll(() => page.evaluate(async () => (await tabring.get('cart/main')).values.length)).toBe(1);
  await visit();
  await page.getByRole('button', { name: 'Cut the network' }).click();
  await expect(page.getByTestId('stage')).toHaveAttribute('data-moment', 'two versions');
  await page.getByRole('button', { name: 'Heal the network' }).click();
  await expect(page.getByTestId('stage')).toHaveAttribute('data-moment', 'merged');
  await expect.poll(() => page.evaluate(async () => (await tabring.get('cart/main')).values.length)).toBe(1);
  await visit();
  await offer.click();
  await expect(page.getByTestId('line-honey')).toBeVisible();
  await expect(offer).toBeHidden();
});

test('a cut and its merge outlast a visit to the lessons and to the replay', async ({ page, server }) => {
  const follow = (name: string) => page.getByRole('link', { name, exact: true }).click();
  const there = page.getByTestId('side-there').getByRole('listitem');
  await page.goto(server.url);
  await expect(page.getByTestId('line-loaf')).toBeVisible();
  await press(page, 'Cut the network');
  await expect(there).toHaveCount(3);
  const shown = await there.allTextContents();
  await follow('Lessons');
  await expect(page.getByTestId('cart')).toBeHidden();
  await follow('Shop');
  await expect(there).toHaveText(shown);

  await press(page, 'Heal the network');
  const merged = page.getByTestId('merge-result').getByRole('listitem');
  const lines = ['1 × Basil', '1 × Eggs', '1 × Lemons', '1 × Sourdough'];
  await expect(merged).toHaveText(lines);
  await follow('Replay the split');
  await expect(page.getByTestId('replay')).toBeVisible();
  await page.goBack();
  await expect(merged).toHaveText(lines);
});
