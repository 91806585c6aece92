/**
 * The times that users wait, from their press until they see the result. The tests need the processors for themselves:
 *
 *   THOROUGH=1 npm run test:e2e -- times --workers 1
 */
import { expect, type Page } from '@playwright/test';
import { type Cluster, nth } from '../support/cluster.ts';
import { figure, skip, test } from '../support/fixtures.ts';
import { nameOf } from '../support/tab.ts';

test.beforeEach(() => {
  if (test.info().config.workers > 1) skip('other tests have the processors, too: --workers 1');
});

/** The first page of a browser compiles what later pages find compiled. So this is the median of five. */
async function expectWithin(goalMs: number, what: string, take: () => Promise<number>): Promise<void> {
  const times: number[] = [];
  for (let i = 0; i < 5; i++) times.push(Math.round(await take()));
  figure(`${what} after ${times.join(', ')} ms`);
  expect(times.toSorted((a, b) => a - b)[2]).toBeLessThan(goalMs);
}

/** Checks in each frame, which is more often than a test does. */
const says = (page: Page, text: string): Promise<void> =>
  page.getByTestId('health').filter({ hasText: text }).waitFor({ timeout: 30_000 });

test('a first visit has a cart that can be used within a second', { tag: '@thorough' }, async ({ browser, server }) => {
  await expectWithin(1000, 'a cart', async () => {
    const context = await browser.newContext();
    const page = await context.newPage();
    await page.goto(server.url, { waitUntil: 'commit' });
    const usable = await page.waitForFunction(() => 'tabring' in globalThis && performance.now());
    const ms = Number(await usable.jsonValue());
    await says(page, 'Only you');
    await expect(page.getByRole('button', { name: 'Add Honey' })).toBeEnabled();
    await context.close();
    return ms;
  });
});

test('another tab has joined, and both show it, within 3 s of the press that opened it', { tag: '@thorough' }, async ({
  browser,
  server,
}) => {
  await expectWithin(3000, 'two tabs', async () => {
    const context = await browser.newContext();
    const page = await context.newPage();
    await page.goto(server.url);
    await says(page, 'Only you');
    const opened = context.waitForEvent('page');
    const from = performance.now();
    await page.getByRole('link', { name: 'Open another tab' }).click();
    await Promise.all([page, await opened].map((tab) => says(tab, '2 tabs connected')));
    const ms = performance.now() - from;
    await context.close();
    return ms;
  });
});

test('[MEM-3] within 3.5 s, the ring shows that a killed tab is out of reach: in words, by its shape and its link', {
  tag: '@thorough',
}, async ({ cluster }) => {
  const { page } = nth(await cluster.open(2), 0);
  await page.getByRole('link', { name: 'Ring', exact: true }).click();
  // At rest it is pinged once a second, and has 1.8 s to answer ([MEM-3]).
  await expectWithin(3500, 'a killed tab', () => killed(cluster, page));
});

/** Opens one more tab and kills it. Returns after how long it no longer looks as if it answered. */
async function killed(cluster: Cluster, page: Page): Promise<number> {
  const victim = await cluster.openIn(await cluster.newContext());
  await cluster.agreed();
  const name = await nameOf(victim.page);
  const node = (state: string) => page.getByRole('button', { name: new RegExp(`^${name}, ${state}`) });
  await node('up').click();
  const details = page.getByTestId('chosen-node');
  await expect(details).toContainText(/Link\s*open.*Round trip\s*[0-9]/s);
  // Checked in each frame, since a test itself looks only now and then.
  const seen = page.locator('tb-picture').evaluate(async (picture, id) => {
    const node = () => picture.shadowRoot?.querySelector(`[data-node="${id}"]`)?.getAttribute('aria-label') ?? '';
    while (!/suspect|unreachable/.test(node())) await new Promise(requestAnimationFrame);
    return Date.now();
  }, victim.id);
  const from = Date.now();
  await cluster.crash(victim);
  const ms = (await seen) - from;
  await expect(details).toContainText(/Link\s*no answer.*Round trip\s*–/s);
  return ms;
}
