/** One press pauses or kills tabs of the room. They come back as the same nodes, and nothing is lost. */
import { expect, type Page } from '@playwright/test';
import { nth } from '../support/cluster.ts';
import { test } from '../support/fixtures.ts';
import { openRing } from '../support/ring.ts';
import { nameOf } from '../support/tab.ts';

const openPage = (page: Page, name: 'Shop' | 'Ring') => page.getByRole('link', { name, exact: true }).click();
const add = (page: Page, product: string) => page.getByRole('button', { name: `Add ${product}` }).click();

test('one press kills all other tabs of the room, and each comes back as the same node with the cart', {
  tag: '@ci',
}, async ({ cluster }) => {
  const tabs = await cluster.open(3);
  await cluster.agreed();
  const pages = tabs.map(({ page }) => page);
  const { page } = nth(tabs, 0);
  await add(page, 'Honey');
  for (const each of pages) await expect(each.getByTestId('line-honey')).toBeVisible();
  await openRing(page, 'Faults');
  await page.getByRole('button', { name: 'Kill others' }).click();
  for (const each of pages.slice(1)) await expect(each.getByTestId('killed')).toBeVisible();
  await expect(page.getByTestId('health')).toContainText('1 of 3 tabs connected');
  await openPage(page, 'Shop');
  await add(page, 'Lemons');
  // One tab is started by its button, and the other one when its user comes back to it.
  await nth(tabs, 1).page.getByRole('button', { name: 'Start it now' }).click();
  await nth(tabs, 2).page.evaluate(() => document.dispatchEvent(new Event('visibilitychange')));
  for (const each of pages) {
    await expect(each.getByTestId('health')).toContainText(/^3 tabs connected/, { timeout: 60_000 });
    for (const item of ['honey', 'lemon']) await expect(each.getByTestId(`line-${item}`)).toBeVisible();
  }
  expect((await cluster.all((tab) => tab.view())).map(({ self }) => self.id).toSorted()).toEqual(cluster.ids);
});

test('one press pauses a tab: the others go on without it, and it does its waiting work afterwards', async ({
  cluster,
}) => {
  const tabs = await cluster.open(3);
  await cluster.agreed();
  const { page } = nth(tabs, 0);
  const { page: paused } = nth(tabs, 1);
  const name = await nameOf(paused);
  await openRing(page, 'Tabs');
  await page.getByTestId('members').getByRole('button', { name }).click();
  await page.getByRole('button', { name: 'Pause for 15 s' }).click();
  await expect(paused.getByTestId('health')).toHaveText('This tab is paused');
  await add(paused, 'Lemons');
  await openPage(page, 'Shop');
  await expect(page.getByTestId('health')).toContainText(`${name} out of reach`);
  await add(page, 'Honey');
  await expect(page.getByTestId('receipt')).toContainText('Saved');
  await expect(page.getByTestId('line-lemon')).toBeHidden();
  for (const { page: each } of tabs) {
    await expect(each.getByTestId('health')).toContainText(/^3 tabs connected/, { timeout: 45_000 });
    for (const item of ['honey', 'lemon']) await expect(each.getByTestId(`line-${item}`)).toBeVisible();
  }
});

test('[HINT-1] before a tab is killed, the page says how many keys will lack an owner, and hints keep as many', async ({
  cluster,
}) => {
  const tabs = [...(await cluster.open(2)), ...(await cluster.open(3, { url: cluster.bare }))];
  await cluster.agreed();
  const first = nth(tabs, 0);
  const killed = nth(tabs, 1);
  const { page } = first;
  const keys = await first.keyOfEachPartition();
  await openPage(page, 'Ring');
  await page.locator(`tb-picture [data-node="${killed.id}"]`).click();
  await page.getByRole('button', { name: 'Kill for 15 s' }).click();
  const effects = await page.locator('tb-plan').getByTestId('effects').innerText();
  expect(effects).toContain('No key moves.');
  const { hash } = (await first.view()).ring;
  await page.getByRole('button', { name: 'Yes, kill it' }).click();
  await expect(page.getByTestId('health')).toContainText('4 of 5 tabs connected');
  await first.putAll(keys.map((key) => [key, key]));
  const others = tabs.filter((tab) => tab !== killed);
  /** For how many keys in a hundred a node keeps a hint for this tab. */
  const kept = async () => {
    const hints = await Promise.all(
      others.map(async (tab) => (await tab.held()).filter(({ role }) => role === 'hint')),
    );
    return (100 * new Set(hints.flat().map(({ key }) => key)).size) / keys.length;
  };
  const said = Number(/(\d+)% of all keys lack an owner/.exec(effects)?.[1]);
  expect(said, effects).toBeGreaterThan(0);
  await expect.poll(async () => Math.abs((await kept()) - said)).toBeLessThanOrEqual(2);
  await expect(page.getByTestId('health')).toContainText(/^5 tabs connected/, { timeout: 45_000 });
  await expect.poll(kept).toBe(0);
  expect((await first.view()).ring.hash).toBe(hash);
});
