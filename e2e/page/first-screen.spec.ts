/** The first screen: the ring, its main button, the shop and the cart are in view together, and tell what a cut does to a cart. */
import { expect, type Page } from '@playwright/test';
import { test } from '../support/fixtures.ts';

const add = (page: Page, product: string) => page.getByRole('button', { name: `Add ${product}` }).click();
const mainButton = (page: Page) => page.getByTestId('main-button');
const side = (page: Page, which: 'here' | 'there') => page.getByTestId(`side-${which}`);
const reaches = (page: Page, moment: string) =>
  expect(page.getByTestId('stage')).toHaveAttribute('data-moment', moment);

/** Asserts that the parts of the screen are in view, in both sizes and languages. Returns where they are. */
async function places(page: Page, drawing = page.locator('tb-picture')): Promise<unknown[]> {
  const found = [];
  const lines = page.getByTestId('cart').locator('.line');
  const steady = [
    page.locator('tb-status'),
    mainButton(page),
    page.locator('.product').first(),
    lines.nth(0),
    lines.nth(1),
  ];
  for (const [language, switchTo] of [
    ['de', 'DE, Deutsch'],
    ['en', 'EN, English'],
  ] as const) {
    await page.getByRole('button', { name: switchTo }).dispatchEvent('click');
    await expect(page.locator('html')).toHaveAttribute('lang', language);
    for (const viewport of [
      { width: 390, height: 844 },
      { width: 1366, height: 768 },
    ]) {
      await page.setViewportSize(viewport);
      await page.evaluate(() => scrollTo(0, 0));
      for (const part of [page.getByRole('heading', { level: 1 }), drawing, ...steady])
        await expect(part, `${language} ${viewport.width}`).toBeInViewport({ ratio: 0.99 });
      for (const part of steady)
        found.push(await part.evaluate((each) => Math.round(each.getBoundingClientRect().top)));
    }
  }
  return found;
}

test('a lone visitor cuts and heals a simulated ring on one screen, where nothing jumps', { tag: '@ci' }, async ({
  page,
  server,
}) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto(server.url);
  await expect(page.getByRole('heading', { level: 1 })).toContainText('Dynamo');
  await expect(page.getByTestId('simulated')).toBeVisible();
  await expect(page.locator('tb-picture [data-node]')).toHaveCount(5);
  await expect(page.getByTestId('line-loaf')).toContainText('added by Helper 2');
  await add(page, 'Honey');
  await expect(page.getByTestId('receipt')).toContainText('Saved on 3 tabs');
  await expect(page.getByTestId('moment')).toContainText('Now cut the network');
  const before = await places(page);

  await expect(mainButton(page)).toHaveText('Cut the network');
  await mainButton(page).press('Enter');
  await expect(side(page, 'there')).toContainText('1 × Eggs');
  await expect(page.locator('tb-picture .cut')).toBeAttached();
  await add(page, 'Pears');
  await reaches(page, 'two versions');
  await expect(side(page, 'here')).toContainText('1 × Pears');
  await expect(side(page, 'here')).not.toContainText('Eggs');
  await expect(side(page, 'there')).not.toContainText('Pears');
  await expect(page.getByTestId('health')).toContainText('This tab is cut off from');
  expect(await places(page)).toEqual(before);

  await expect(mainButton(page)).toHaveText('Heal the network');
  await mainButton(page).press('Enter');
  await expect(page.getByRole('status').filter({ hasText: 'The changes are now combined' })).toBeAttached();
  await reaches(page, 'merged');
  await expect(mainButton(page)).toBeFocused();
  await expect(page.getByTestId('line-eggs')).toContainText(/merged · 1 added by Helper \d/);
  await expect(page.getByTestId('line-pear')).toHaveAttribute('data-merged');
  await expect(page.getByTestId('line-honey')).not.toHaveAttribute('data-merged');
  const notice = page.getByTestId('merge-notice');
  expect(await places(page, notice)).toEqual(before);
  await expect(page.getByTestId('merge-before').getByRole('listitem')).toHaveText(['1 × Honey', '1 × Sourdough']);
  await expect(page.getByTestId('merge-side')).toContainText([/Side A \(yours\).*Pears/s, /Side B.*Eggs/s]);
  await expect(notice).toContainText('Pears: Side A added 1, so the cart has 1.');
  await expect(page.getByTestId('moment').getByRole('link')).toHaveText(['the ring', 'the lessons']);
  await page.getByRole('button', { name: 'Full history' }).click();
  const added = page.locator('.part.added', { hasText: '1 × Eggs' });
  await expect(page.getByTestId('history').getByRole('button').filter({ has: added })).toContainText(
    /D\d+\s+Helper \d/,
  );
  await page.keyboard.press('Escape');
  await page.getByRole('button', { name: 'Show the ring again' }).press('Enter');
  await expect(page.locator('tb-picture')).toBeVisible();
  await expect(mainButton(page)).toBeFocused();
  await page.getByRole('button', { name: 'See how the cart was merged' }).press('Enter');
  await expect(notice.getByRole('heading', { level: 2 })).toBeFocused();
  await add(page, 'Milk');
  await expect(notice).toBeHidden();
});

test('with real tabs, the other side shows the cart as it was last seen, and none after a reload', async ({
  cluster,
}) => {
  const [{ page }, { page: other }] = await cluster.open(2);
  await cluster.agreed();
  await add(page, 'Honey');
  await expect(other.getByTestId('line-honey')).toBeVisible();
  await mainButton(page).click();
  for (const each of [page, other]) await reaches(each, 'cut');
  await add(page, 'Lemons');
  await add(other, 'Eggs');
  await expect(side(page, 'here').getByRole('listitem')).toHaveText(['1 × Honey', '1 × Lemons']);
  await expect(side(page, 'there')).toContainText('last seen');
  await expect(side(page, 'there').getByRole('listitem')).toHaveText(['1 × Honey']);
  await expect(other.getByTestId('receipt')).toContainText('Saved here only');
  await other.reload();
  await expect(side(other, 'there')).toContainText('not known here');
  await expect(other.getByTestId('simulated')).toHaveCount(0);
  await mainButton(page).click();
  for (const each of [page, other])
    for (const item of ['lemon', 'eggs']) await expect(each.getByTestId(`line-${item}`)).toBeVisible();
  await expect(page.getByTestId('merge-before')).toContainText(/Before the cut\s+1 × Honey/);
  await expect(other.getByTestId('merge-before')).toContainText('not seen by this tab');
});

test('alarms open from the status line, over the page, and close with Escape', async ({ page, server }) => {
  await page.goto(`${server.url}/#/states/plain-http`);
  const summary = page.getByTestId('status-details').locator('summary');
  await expect(summary).toContainText('1 alarm');
  await expect(page.getByTestId('alarm')).toBeHidden();
  const before = await page.getByTestId('cart').boundingBox();
  await summary.press('Enter');
  await expect(page.getByTestId('alarm')).toBeVisible();
  await expect(page.getByText(/has the code [A-Z]{2}\d\d/)).toBeVisible();
  expect(await page.getByTestId('cart').boundingBox()).toEqual(before);
  await page.keyboard.press('Escape');
  await expect(page.getByTestId('alarm')).toBeHidden();
  await expect(summary).toBeFocused();
});
