/** The times that users of the page wait, from their press until they see the result. */
import { expect, type Page } from '@playwright/test';
import { type Cluster, nth } from '../e2e/support/cluster.ts';
import { figure, test } from '../e2e/support/fixtures.ts';
import { nameOf } from '../e2e/support/tab.ts';

/** The first page of a browser compiles what later pages find compiled. So there are five runs. */
async function measure(what: string, take: () => Promise<number>): Promise<void> {
  const times: number[] = [];
  for (let i = 0; i < 5; i++) times.push(Math.round(await take()));
  figure(`${what} after ${times.join(', ')} ms`);
}

/** Checks in each frame, which is more often than a test does. */
const says = (page: Page, text: string): Promise<void> =>
  page.getByTestId('health').filter({ hasText: text }).waitFor();

test('from a first visit until its cart can be used', async ({ browser, server }) => {
  await measure('a cart', async () => {
    const context = await browser.newContext();
    const page = await context.newPage();
    await page.goto(server.url, { waitUntil: 'commit' });
    const usable = await page.waitForFunction(() => 'tabring' in globalThis && performance.now());
    const ms = Number(await usable.jsonValue());
    await says(page, '5 tabs connected');
    await expect(page.getByRole('button', { name: 'Add Honey' })).toBeEnabled();
    await context.close();
    return ms;
  });
});

test('from the press that opens another tab until both tabs show it', async ({ browser, server }) => {
  await measure('two tabs', async () => {
    const context = await browser.newContext();
    const page = await context.newPage();
    await page.goto(server.url);
    await says(page, '5 tabs connected');
    const opened = context.waitForEvent('page');
    const from = performance.now();
    await page.getByRole('link', { name: 'Open another tab' }).click();
    await Promise.all([page, await opened].map((tab) => says(tab, '2 tabs connected')));
    const ms = performance.now() - from;
    await context.close();
    return ms;
  });
});

test('from the crash of a tab until the ring shows it', async ({ cluster }) => {
  const { page } = nth(await cluster.open(2, { url: cluster.shop }), 0);
  await page.getByRole('link', { name: 'Ring', exact: true }).click();
  // At rest it is pinged once a second, and has 1.8 s to answer ([MEM-3]).
  await measure('a killed tab', () => killed(cluster, page));
});

/** Opens one more tab and kills it. Returns after how long it no longer looks as if it answered. */
async function killed(cluster: Cluster, page: Page): Promise<number> {
  const victim = await cluster.openIn(await cluster.newContext(), { url: cluster.shop });
  await cluster.agreed();
  const name = await nameOf(victim.page);
  const node = (state: string) => page.getByRole('button', { name: new RegExp(`^${name}, ${state}`) });
  await node('up').click();
  // Checked in each frame, since a test itself looks only now and then.
  const seen = page.locator('tb-picture').evaluate(async (picture, id) => {
    const node = () => picture.shadowRoot?.querySelector(`[data-node="${id}"]`)?.getAttribute('aria-label') ?? '';
    while (!/suspect|unreachable/.test(node())) await new Promise(requestAnimationFrame);
    return Date.now();
  }, victim.id);
  const from = Date.now();
  await cluster.crash(victim);
  return (await seen) - from;
}

/** Presses a button. Returns how many ms later the page was painted with this line, or without it (`isThere`). */
const paintedAfter = (page: Page, button: string, line: string, isThere: boolean): Promise<number> =>
  page.getByRole('button', { name: button }).evaluate(
    async (button, { line, isThere }) => {
      if (!(button instanceof HTMLElement)) throw new TypeError('a button');
      const has = (root: Element): boolean =>
        [...(root.shadowRoot?.children ?? []), ...root.children].some(
          (element) => element.getAttribute('data-testid') === line || has(element),
        );
      const from = performance.now();
      button.click();
      while (has(document.body) !== isThere) await new Promise(requestAnimationFrame);
      // The browser paints the changes of a frame's callbacks before the next task.
      await new Promise((painted) => requestAnimationFrame(() => setTimeout(painted)));
      return performance.now() - from;
    },
    { line, isThere },
  );

test('from a press in the cart until it is painted, with all links cut', async ({ cluster }) => {
  const { page } = nth(await cluster.open(2, { url: cluster.shop }), 0);
  await cluster.agreed();
  await page.evaluate(() => tabring.faults.cut(tabring.view().members.map(({ id }) => id)));
  const times: number[] = [];
  for (const [product, line] of [
    ['Honey', 'line-honey'],
    ['Lemons', 'line-lemon'],
    ['Eggs', 'line-eggs'],
  ] as const) {
    times.push(await paintedAfter(page, `Add ${product}`, line, true));
    times.push(await paintedAfter(page, `Remove ${product}`, line, false));
  }
  figure(`painted after ${times.map(Math.round).join(', ')} ms`);
});
