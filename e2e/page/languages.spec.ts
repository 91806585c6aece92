/** The page in German: chosen in its header or wished for by the browser, with the store left as it is. */
import { expect, type Page } from '@playwright/test';
import { problemsOf } from '../support/accessibility.ts';
import { test } from '../support/fixtures.ts';
import { cutOffTexts } from '../support/overflow.ts';

async function expectWholeStatus(page: Page): Promise<void> {
  expect(await page.locator('tb-status *').evaluateAll(cutOffTexts)).toEqual([]);
  const [line, said] = await Promise.all(
    ['.status', 'summary .said'].map((part) => page.locator(`tb-status ${part}`).boundingBox()),
  );
  expect(said?.height).toBeLessThanOrEqual(line?.height ?? 0);
}

/** The options in the page's visible texts that begin on one line and end on another. */
const brokenOptions = (page: Page): Promise<string[]> =>
  page.locator('tb-app :is(p, span)').evaluateAll((elements) =>
    elements
      .flatMap(({ childNodes }) => [...childNodes].filter((node) => node instanceof Text))
      .flatMap((text) =>
        [...text.data.matchAll(/--\w*/g)].flatMap(({ 0: option, index }) => {
          const range = new Range();
          range.setStart(text, index);
          range.setEnd(text, index + option.length);
          return range.getClientRects().length > 1 ? [option] : [];
        }),
      ),
  );

test('German applies at once, everywhere and for the next visit, and the store stays open', { tag: '@ci' }, async ({
  page,
  server,
}) => {
  await page.goto(`${server.url}/#/r/kitchen/cart/main`);
  await page.getByRole('button', { name: 'Add Sourdough' }).click();
  await expect(page.getByTestId('receipt')).toContainText('Saved on 1 tab');
  const opened = await page.evaluateHandle(() => globalThis.tabring);

  await page.getByRole('button', { name: 'Deutsch' }).click();
  await expect(page.locator('html')).toHaveAttribute('lang', 'de');
  await expect(page.getByRole('button', { name: 'English' })).toBeFocused();
  await expect(page.getByRole('heading', { name: 'Dein Warenkorb' })).toBeVisible();
  await expect(page.getByTestId('line-loaf')).toContainText('Brot');
  await expect(page.getByTestId('receipt')).toContainText('Gespeichert auf 1 Tab');
  await expect(page.getByTestId('total')).toHaveText(/^4,80\s€$/);
  await page.getByRole('link', { name: 'Ring', exact: true }).click();
  await page.getByRole('link', { name: 'Schlüssel', exact: true }).click();
  await expect(page.getByTestId('walk')).toContainText('im Uhrzeigersinn');
  await page.getByRole('link', { name: 'Lektionen' }).click();
  await page.getByRole('link', { name: 'Was, wenn ein Besitzer fehlt?' }).click();
  await expect(page.getByTestId('sentence')).toContainText('Ameise, Biene und Coyote besitzen den Warenkorb');
  expect(await problemsOf(page)).toEqual([]);
  expect(await opened.evaluate((store) => store === globalThis.tabring)).toBe(true);

  await page.reload();
  await expect(page.getByTestId('sentence')).toContainText('Ameise');
  await expect(page).toHaveTitle('Lektionen · Tabring');
  await page.getByRole('button', { name: 'English' }).click();
  await expect(page.getByTestId('sentence')).toContainText('Ant, Bee and Cat own the cart');
});

test('on a phone, the German header has one line, and the status of a cut is whole', { tag: '@ci' }, async ({
  browser,
  server,
}) => {
  const page = await browser.newPage({ locale: 'de', viewport: { width: 360, height: 640 } });
  await page.goto(server.url);
  const heightOfStatus = async () => (await page.locator('tb-status .status').boundingBox())?.height;
  await expect(page.locator('tb-status .note')).toContainText('simuliert');
  const height = await heightOfStatus();
  await page.getByRole('button', { name: 'Das Netz unterbrechen' }).click();
  await expect(page.getByTestId('health')).toContainText('getrennt von');
  expect(await page.locator('tb-status *').evaluateAll(cutOffTexts)).toEqual([]);
  // Here a button takes room from the sentence.
  await page.getByRole('link', { name: 'Ring', exact: true }).click();
  await expect(page.locator('tb-status .line > button')).toBeVisible();
  await expectWholeStatus(page);
  expect(await heightOfStatus()).toBe(height);
  for (const width of [360, 320]) {
    await page.setViewportSize({ width, height: 640 });
    expect((await page.getByRole('banner').boundingBox())?.height).toBeLessThan(2 * 44);
  }
  await page.close();
});

test('on a phone, each German status can be read whole, and no command breaks inside an option', async ({
  browser,
  server,
}) => {
  const page = await browser.newPage({ locale: 'de', viewport: { width: 360, height: 640 } });
  for (const scene of ['left', 'one-way', 'cut-off', 'suspected', 'teacher', 'ring-isolated', 'plain-http']) {
    await page.goto(`${server.url}/#/states/${scene}`);
    await expect(page.locator(`tb-gallery[data-shown="${scene}"]`)).toBeAttached();
    await expectWholeStatus(page);
  }
  const expectWholeOptions = async () => {
    await expect(page.getByText('--https').first()).toBeVisible();
    for (let width = 320; width <= 420; width += 5) {
      await page.setViewportSize({ width, height: 640 });
      expect(await brokenOptions(page), `at ${width} px`).toEqual([]);
    }
  };
  await page.getByTestId('health').click();
  await expectWholeOptions();
  await page.goto(`${server.url}/#/r/kitchen/cart/main`);
  await page.locator('tb-invite .ways > button').last().click();
  await expectWholeOptions();
  await page.close();
});

test('a browser that prefers German shows German, and the mirrored gallery runs from right to left', async ({
  browser,
  server,
}) => {
  const context = await browser.newContext({ locale: 'de-AT' });
  const page = await context.newPage();
  await page.goto(`${server.url}/#/states/three-tabs`);
  await expect(page.getByRole('heading', { name: 'Dein Warenkorb' })).toBeVisible();
  await page.goto(`${server.url}/#/states/three-tabs?mirrored`);
  await expect(page.locator('html')).toHaveAttribute('dir', 'rtl');
  await expect(page.getByRole('heading', { name: 'Yóóür çárt' })).toBeVisible();
  for (const scene of ['three-tabs', 'ring-states', 'settings-preview']) {
    await page.goto(`${server.url}/#/states/${scene}?mirrored`);
    await expect(page.locator(`tb-gallery[data-shown="${scene}"]`)).toBeAttached();
    for (const width of [1280, 360]) {
      await page.setViewportSize({ width, height: 740 });
      const excess = () => page.evaluate(() => document.documentElement.scrollWidth - innerWidth);
      await expect.poll(excess, `pixels that ${scene} is too wide at ${width} px`).toBeLessThanOrEqual(0);
    }
  }
  await context.close();
});
