/** The story for a first look: two tabs with one cart, in the page of a visitor who has opened nothing but the link. */
import { expect, type Locator, type Page } from '@playwright/test';
import { nth } from '../support/cluster.ts';
import { test } from '../support/fixtures.ts';

const told = (page: Page): Locator => page.getByTestId('told');
const cartOf = (page: Page, who: 'Ada' | 'Ben'): Locator => page.getByTestId(`tab-${who}`).getByRole('list');
const press = (page: Page, name: string): Promise<void> =>
  page.getByTestId('story').getByRole('button', { name }).press('Enter');

test('one press starts it, it ends by itself within a minute, and one press opens a second real tab', async ({
  cluster,
}) => {
  const { page } = nth(await cluster.open(1), 0);
  await page.clock.install();
  await page.getByRole('button', { name: 'Watch it in one minute' }).click();
  await expect(told(page)).toContainText('Ada and Ben share a cart');
  const moments = new Set<string | null>();
  for (let second = 0; second < 60; second += 1) {
    moments.add(await page.getByTestId('story').getAttribute('data-moment'));
    await page.clock.runFor(1000);
  }
  expect([...moments].filter((moment) => moment !== 'meeting')).toEqual([
    'begin',
    'together',
    'cut',
    'one-sided',
    'apart',
    'joined',
  ]);
  for (const who of ['Ada', 'Ben'] as const)
    for (const item of ['Honey', 'Lemons', 'Eggs']) await expect(cartOf(page, who)).toContainText(`1 × ${item}`);

  const opened = page.waitForEvent('popup');
  await page.getByRole('link', { name: 'Now with a real tab' }).click();
  await cluster.adopt(await opened);
  await page.clock.resume();
  await expect(page.getByTestId('health')).toHaveText('2 tabs connected');
});

test('a reader drives it by keyboard, and each step is read out', async ({ page, server }) => {
  await page.goto(server.url);
  await page.getByRole('button', { name: 'Watch it in one minute' }).press('Enter');
  await expect(page.getByRole('heading', { name: 'Two tabs, one cart' })).toBeFocused();
  await press(page, 'Ben: Add Eggs');
  await expect(page.getByTestId('story').getByRole('button', { name: 'Play' })).toBeVisible();
  await expect(cartOf(page, 'Ada')).toContainText('1 × Eggs');
  await press(page, 'Cut');
  await press(page, 'Ben: Add Eggs');
  await press(page, 'Ada: Add Honey');
  await expect(page.getByTestId('tab-Ada')).toContainText('Saved here only');
  await expect(cartOf(page, 'Ada')).toContainText('1 × Eggs');
  await expect(cartOf(page, 'Ben')).not.toContainText('Honey');
  await press(page, 'Reconnect');
  for (const who of ['Ada', 'Ben'] as const) {
    await expect(cartOf(page, who)).toContainText('2 × Eggs');
    await expect(cartOf(page, who)).toContainText('1 × Honey');
  }
  await expect(page.getByRole('status').filter({ hasText: 'nothing was lost' })).toBeAttached();
  await press(page, 'Close');
  await expect(page.getByTestId('story')).toBeHidden();
  await expect(page.getByRole('button', { name: 'Watch it in one minute' })).toBeVisible();
});

test('on a phone, in German and without motion, the whole scene is in view', async ({ browser, server }) => {
  const page = await browser.newPage({
    viewport: { width: 390, height: 844 },
    locale: 'de-DE',
    reducedMotion: 'reduce',
  });
  await page.goto(server.url);
  await page.getByRole('button', { name: 'In einer Minute ansehen' }).click();
  await expect(told(page)).toContainText('Ada und Ben');
  await expect(page.getByTestId('story')).toBeInViewport({ ratio: 1 });
  await page.close();
});
