/** The second click of a double click does nothing else, except on buttons that are meant for repeating. */
import { expect, type Locator, type Page } from '@playwright/test';
import { addWinsMap } from '../../src/index.ts';
import { test } from '../support/fixtures.ts';

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });
const cartOf = (page: Page) =>
  page
    .locator('li.line')
    .evaluateAll((lines: HTMLElement[]) =>
      lines.map((line) => `${line.querySelector('input')?.value} ${line.dataset.item}`),
    );

/** As a hand does it: the page changes between the two clicks. */
async function doubleClick(target: Locator, between: () => Promise<unknown>): Promise<void> {
  await target.click();
  await between();
  const { mouse } = target.page();
  await mouse.down({ clickCount: 2 });
  await mouse.up({ clickCount: 2 });
}

test('a double click removes one line, and cuts or heals once; on + and − it counts twice', async ({
  page,
  server,
}) => {
  await page.goto(server.url);
  await expect(page.getByTestId('line-loaf')).toBeVisible();
  for (const name of ['Add Eggs', 'Add Honey', 'One Honey more', 'One Eggs less']) await button(page, name).dblclick();
  await expect.poll(() => cartOf(page)).toEqual(['4 honey', '1 loaf']);

  await button(page, 'Remove Honey').dblclick();
  await expect(button(page, 'Undo')).toBeFocused();
  await page.keyboard.press('Enter');
  await button(page, 'Add Lemons').click();
  await button(page, 'One Lemons less').dblclick();
  await expect.poll(() => cartOf(page)).toEqual(['4 honey', '1 loaf']);

  const stage = page.getByTestId('stage');
  await doubleClick(button(page, 'Cut the network'), () => button(page, 'Heal the network').waitFor());
  await expect(stage).toHaveAttribute('data-moment', 'two versions');
  await doubleClick(button(page, 'Heal the network'), () =>
    expect(button(page, 'Cut the network')).toHaveAttribute('aria-disabled', 'false'),
  );
  await expect(stage).toHaveAttribute('data-moment', 'merged');
  await button(page, 'Add Milk').click();
  await expect(page.getByTestId('receipt')).toContainText('Saved on 3 tabs');
  await expect(page.getByTestId('cut-banner')).toBeHidden();
});

test('two quick clicks turn the theme twice', async ({ page, server }) => {
  await page.goto(`${server.url}/#/states/three-tabs`);
  await button(page, 'Theme: auto').dblclick();
  await expect(button(page, 'Theme: dark')).toBeVisible();
});

test('a double tap removes one line, also if the browser does not count taps', async ({ cluster }) => {
  const [{ page }] = await cluster.open(1);
  for (const name of ['Add Eggs', 'Add Honey', 'Add Milk']) await button(page, name).click();
  /** Taps each of the buttons at the place of the first one, or `apart` px further each, as Safari on iOS reports it. */
  const tap = (names: string[], apart = 0) =>
    page.locator('tb-cart').evaluate(
      (cart, [names, apart]) => {
        // An event has the time of its creation, so a busy machine does not part the taps.
        const taps = names.map((name, at) => {
          const init = { bubbles: true, composed: true, cancelable: true, detail: 1, clientX: at * apart };
          const down = new PointerEvent('pointerdown', { ...init, pointerType: 'touch' });
          return { name, events: [down, ...['mousedown', 'click'].map((type) => new MouseEvent(type, init))] };
        });
        for (const { name, events } of taps)
          for (const event of events) cart.shadowRoot?.querySelector(`[aria-label="${name}"]`)?.dispatchEvent(event);
      },
      [names, apart] as const,
    );
  await tap(['Remove Eggs', 'Remove Honey']);
  await expect.poll(() => cartOf(page)).toEqual(['1 honey', '1 milk']);
  await page.getByRole('heading', { name: 'Your cart' }).click();
  await tap(['One Honey more', 'One Milk more'], 44);
  await expect.poll(() => cartOf(page)).toEqual(['2 honey', '2 milk']);
});

test('a double click on "Keep all of them, merged" leaves one version', async ({ cluster }) => {
  const [tab] = await cluster.open(1);
  const { page } = tab;
  await page.getByRole('link', { name: 'Ring', exact: true }).click();
  for (const item of ['eggs', 'milk'])
    await tab.put('cart/other', addWinsMap.add(addWinsMap.emptyMap(), item, 1, `${item}.1#1`));
  await page.evaluate(() => {
    location.hash = location.hash.replace('main', 'other');
  });
  await page.locator('tabring-inspector').getByRole('link', { name: 'Key', exact: true }).click();
  await button(page, 'Keep all of them, merged').dblclick();
  await expect(button(page, 'Keep all of them, merged')).toBeHidden();
  expect((await tab.get('cart/other')).values).toHaveLength(1);
});
