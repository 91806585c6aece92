/** A visitor finds both sides of a cut, and learns when they agree again. */
import { expect, type Page } from '@playwright/test';
import { test } from '../support/fixtures.ts';

test.use({ viewport: { width: 360, height: 640 } });

const press = (page: Page, name: string) => page.getByRole('button', { name, exact: true }).click();
const iconOf = (page: Page) => page.locator('link[rel=icon]').getAttribute('href');
const sideOf = async (page: Page) => /^Side (.): /.exec(await page.title())?.[1];

const hide = (page: Page, value: boolean) =>
  page.evaluate((value) => {
    Object.defineProperty(document, 'hidden', { configurable: true, value });
    document.dispatchEvent(new Event('visibilitychange'));
  }, value);

test('the tab strip shows the sides, and each device opens a window on the other one', async ({ cluster }) => {
  const [{ page: one }, { page: two }] = await cluster.open(2);
  await cluster.agreed();
  await hide(two, true);
  await press(one, 'Cut the network');
  await expect.poll(async () => [await sideOf(one), await sideOf(two)].sort()).toEqual(['A', 'B']);
  expect(await iconOf(one)).not.toBe(await iconOf(two));
  await hide(two, false);
  await press(one, 'Add Honey');
  await press(two, 'Add Eggs');
  const pages = [one, two];
  for (const [near, far, item] of [
    [one, two, /Eggs/],
    [two, one, /Honey/],
  ] as const) {
    const [opened] = await Promise.all([near.context().waitForEvent('page'), press(near, 'Open the other side')]);
    await expect.poll(() => sideOf(opened)).toBe(await sideOf(far));
    await expect(opened.getByTestId('side-here').getByRole('listitem')).toHaveText([item]);
    pages.push(opened);
  }
  await expect(one.getByTestId('line-eggs')).toBeHidden();
  await press(one, 'Heal the network');
  for (const page of pages) {
    await expect(page.getByTestId('cart').locator('.line')).toHaveCount(2);
    await expect.poll(() => sideOf(page)).toBeUndefined();
  }
});

/** Whether the page draws its own disc, and its own cart, to the left of the other side's. */
async function isOnLeft(page: Page): Promise<boolean[]> {
  const own = await page.locator('tb-picture').getByRole('img', { name: /, you/ }).getAttribute('data-side');
  const [here, there] = await Promise.all(['side-here', 'side-there'].map((id) => page.getByTestId(id).boundingBox()));
  return [own === '0', (here?.x ?? 0) < (there?.x ?? 0)];
}

test('two windows draw the sides alike, and keep them in the next cut', async ({ cluster }) => {
  const [{ page }] = await cluster.open(3);
  await cluster.agreed();
  await press(page, 'Cut the network');
  const [opened] = await Promise.all([page.context().waitForEvent('page'), press(page, 'Open the other side')]);
  await press(opened, 'Add Honey');
  await expect(opened.getByTestId('moment')).toContainText('This side has changed the cart');
  const sides = () => Promise.all([page, opened].map(sideOf));
  const first = await sides();
  expect(first.toSorted()).toEqual(['A', 'B']);
  for (const [at, each] of [page, opened].entries())
    await expect.poll(() => isOnLeft(each)).toEqual([first[at] === 'A', first[at] === 'A']);
  await press(page, 'Heal the network');
  for (const each of [page, opened]) await expect(each.getByTestId('health')).toHaveText('4 tabs connected');
  await press(opened, 'Cut the network');
  await expect.poll(sides).toEqual(first);
});

/** Runs in a page. */
function brokenWordsIn(element: Element): string[] {
  const texts = [...element.childNodes].filter((node) => node instanceof Text);
  return texts.flatMap((text) =>
    [...text.data.matchAll(/\w+/g)].flatMap(({ 0: word, index }) => {
      const range = new Range();
      range.setStart(text, index);
      range.setEnd(text, index + word.length);
      return range.getClientRects().length > 1 ? word : [];
    }),
  );
}

test('if only one side has shopped, the page says when the sync is done, and where the cart is', async ({
  cluster,
}) => {
  const [{ page }] = await cluster.open(1);
  const { page: other } = await cluster.openIn(page.context());
  await cluster.agreed();
  await page.getByRole('textbox', { name: 'Your name' }).fill('Wilhelmina Meyer');
  await press(page, 'Cut the network');
  await expect(page).toHaveTitle(/^Side .: Wilhelmina Meyer/);
  await expect(other).toHaveTitle(/^Side/);
  const title = page.getByTestId('side-there').getByRole('paragraph').first();
  expect(await title.evaluate(({ scrollWidth, clientWidth }) => scrollWidth - clientWidth)).toBe(0);
  await press(page, 'Add Honey');
  await expect(page.getByTestId('receipt')).toContainText('Saved');
  await press(page, 'Heal the network');
  for (const each of [other, page]) await expect(each.getByTestId('moment')).toContainText('the same cart again');
  await expect(other.getByTestId('line-honey')).toBeVisible();
  await expect(page.getByTestId('replay-offer')).toBeVisible();
  expect(await page.getByTestId('health').evaluate(brokenWordsIn)).toEqual([]);
  await page.getByRole('link', { name: 'Ring', exact: true }).click();
  await expect(page.getByTestId('keys')).toContainText('in this browser only');
});
