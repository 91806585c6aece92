/** After a heal, each tab explains the merge with the same four carts, and raises no alarm. */
import { expect, type Page } from '@playwright/test';
import { test } from '../support/fixtures.ts';

test.use({ viewport: { width: 1280, height: 800 } });

async function press(page: Page, ...names: string[]): Promise<void> {
  for (const name of names) await page.getByRole('button', { name, exact: true }).click();
}

const sideOf = async (page: Page) => /^Side (.): /.exec(await page.title())?.[1];
const itemsIn = (page: Page, cart: string, at = 0) => page.getByTestId(`merge-${cart}`).nth(at).getByRole('listitem');
const reasons = (page: Page) => page.getByTestId('merge-notice').getByTestId('merge-reasons').getByRole('listitem');

/** Collects each text of the element with this test id. */
const record = (page: Page, id: string) =>
  page.getByTestId(id).evaluateHandle((element) => {
    const texts = new Set<string>();
    const changes = { subtree: true, childList: true, characterData: true };
    new MutationObserver(() => texts.add(element.textContent)).observe(element, changes);
    return texts;
  });

/** Cuts the network. Returns a page of side A and one of side B. */
async function cut(pages: readonly [Page, ...Page[]]): Promise<[Page, Page]> {
  await press(pages[0], 'Cut the network');
  await expect.poll(() => Promise.all(pages.map(sideOf))).not.toContain(undefined);
  const sides = await Promise.all(pages.map(sideOf));
  const [a, b] = ['A', 'B'].map((side) => pages[sides.indexOf(side)]);
  if (!a || !b) throw new Error('a split has two sides');
  return [a, b];
}

async function heal(a: Page, b: Page): Promise<void> {
  for (const page of [a, b]) await expect(page.getByTestId('receipt')).toContainText('Saved');
  await press(a, 'Heal the network');
}

test('two cuts in a row are each explained by four carts, in view and without an alarm', async ({ cluster }) => {
  const [{ page: one }, { page: two }] = await cluster.open(2);
  await cluster.agreed();
  await press(one, 'Add Honey', 'Add Sourdough');
  await expect(two.getByTestId('line-loaf')).toBeVisible();
  const [a, b] = await cut([one, two]);
  await press(a, 'Remove Honey', 'Add Eggs');
  await press(b, 'Add Honey', 'Add Eggs', 'Add Milk');
  await expect
    .poll(() => a.evaluate(() => tabring.view().members.map(({ status }) => status)))
    .toContain('unreachable');
  const said = await record(a, 'status-details');
  await heal(a, b);
  for (const page of [a, b]) {
    await expect(itemsIn(page, 'result')).toHaveText(['2 × Eggs', '1 × Honey', '1 × Sourdough', '1 × Milk']);
    await expect(itemsIn(page, 'before')).toHaveText(['1 × Honey', '1 × Sourdough']);
    await expect(itemsIn(page, 'side', 0)).toHaveText(['1 × Eggs', 'Honey removed', '1 × Sourdough']);
    await expect(itemsIn(page, 'side', 1)).toHaveText(['1 × Eggs', '2 × Honey', '1 × Sourdough', '1 × Milk']);
    await expect(reasons(page)).toHaveText([/^Eggs:/, /^Honey:.*a removal takes only/, /^Milk:/, /^Sourdough:/]);
    await expect(page.getByTestId('stage')).toBeInViewport({ ratio: 0.99 });
    await expect(page.getByTestId('health')).toHaveText('2 tabs connected');
  }
  await expect(b.getByTestId('merge-side').getByRole('heading')).toHaveText(['Side A', 'Side B (yours)']);
  expect((await said.evaluate((texts) => [...texts])).join()).not.toMatch(/not receive|out of reach|no answer|alarm/);

  await cut([a, b]);
  await expect(a.getByTestId('merge-notice')).toBeHidden();
  await press(a, 'Remove Eggs', 'Remove Honey');
  await press(b, 'Remove Sourdough', 'Remove Milk');
  await heal(a, b);
  for (const page of [a, b]) {
    await expect(page.getByTestId('merge-result')).toContainText('empty');
    await expect(itemsIn(page, 'before')).toHaveCount(4);
    await expect(reasons(page)).toHaveText([
      'Eggs and Honey: Side A removed these, so the cart has none.',
      'Sourdough and Milk: Side B removed these, so the cart has none.',
    ]);
  }
});

test('a short cut in which both sides only remove something is explained', async ({ cluster }) => {
  const [{ page: one }, { page: two }] = await cluster.open(2);
  await cluster.agreed();
  await press(one, 'Add Honey', 'Add Eggs');
  await expect(two.getByTestId('line-eggs')).toBeVisible();
  const [a, b] = await cut([one, two]);
  await press(a, 'Remove Honey');
  await press(b, 'Remove Eggs');
  await heal(a, b);
  for (const page of [a, b]) await expect(page.getByTestId('merge-result')).toContainText('empty');
});

test('a tab that opens after the merge neither calls the cart empty nor explains the merge', async ({ cluster }) => {
  const [{ page: one }, { page: two }] = await cluster.open(2);
  await cluster.agreed();
  const [a, b] = await cut([one, two]);
  await press(a, 'Add Honey');
  await press(b, 'Add Eggs');
  await heal(a, b);
  await expect(a.getByTestId('merge-before')).toContainText('empty');
  await expect.poll(() => a.evaluate(async () => (await tabring.get('cart/main')).values.length)).toBe(1);
  await a.context().addInitScript(() => {
    const texts = new Set<string>();
    Object.assign(globalThis, { texts });
    const look = (): void => {
      let root: ParentNode | null | undefined = document;
      for (const name of ['tb-app', 'tb-shop', 'tb-stage']) root = root?.querySelector(name)?.shadowRoot;
      texts.add(root?.querySelector('.basket.here')?.textContent ?? '');
      requestAnimationFrame(look);
    };
    look();
  });
  const { page } = await cluster.openIn(a.context());
  const texts = () => page.evaluate(() => [...Reflect.get(globalThis, 'texts')].join());
  await expect.poll(texts).toContain('Honey');
  expect(await texts()).not.toContain('empty');
  await expect(page.getByRole('button', { name: 'See how the cart was merged' })).toBeHidden();
});
