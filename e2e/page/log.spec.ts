/** The log beside the ring: what a tab sent and received, and how long its requests took. */
import { readFile } from 'node:fs/promises';
import { expect, type Page } from '@playwright/test';
import { nth } from '../support/cluster.ts';
import { test } from '../support/fixtures.ts';
import { openRing } from '../support/ring.ts';
import { nameOf } from '../support/tab.ts';

/** How often the chart is drawn while the page looks at its store this many times. */
const drawnWithin = (page: Page, looks: number): Promise<number> =>
  page.evaluate(
    (looks) =>
      new Promise((resolve) => {
        const { prototype } = CanvasRenderingContext2D;
        const { clearRect } = prototype;
        const { view } = tabring;
        let drawn = 0;
        let left = looks;
        prototype.clearRect = function (...area) {
          const root = this.canvas.getRootNode();
          if (root instanceof ShadowRoot && root.host.localName === 'tb-latencies') drawn += 1;
          clearRect.apply(this, area);
        };
        tabring.view = () => {
          left -= 1;
          if (left === 0) {
            Object.assign(prototype, { clearRect });
            Object.assign(tabring, { view });
            resolve(drawn);
          }
          return view.call(tabring);
        };
      }),
    looks,
  );

test('puts are in the log and in the chart; the log is filtered, paused and exported', { tag: '@ci' }, async ({
  cluster,
}) => {
  const tabs = await cluster.open(2);
  await cluster.agreed();
  const tab = nth(tabs, 0);
  const { page } = tab;
  await openRing(page, 'Log');
  await expect(page).toHaveURL(/show=log/);
  const puts = page.getByTestId('log').getByRole('listitem').filter({ hasText: 'asked put' });
  const timed = page.getByTestId('latencies').getByRole('row', { name: /^put/ });
  await tab.put('notes/one', 1);
  await tab.put('notes/two', 2);
  await expect(puts).toHaveCount(2);
  await expect(timed).toHaveAccessibleName(/^put 2 [\d.]+ ms [\d.]+ ms$/);
  await expect(page.getByTestId('latencies')).toHaveAccessibleName('The latest requests, while you were watching');

  // The filter stays while events come, and is in the address.
  await page.getByRole('searchbox', { name: 'Filter' }).fill('notes/two');
  await expect(page).toHaveURL(/find=notes%2Ftwo/);
  await expect(puts).toHaveCount(1);
  await tab.put('notes/one', 3);
  await tab.put('notes/two', 4);
  await expect(puts).toHaveCount(2);

  // A paused log stays as it is. The export has what the filter shows.
  await page.getByRole('button', { name: 'Pause', exact: true }).click();
  await tab.put('notes/two', 5);
  await expect(timed).toHaveAccessibleName(/^put 5 /);
  await expect(puts).toHaveCount(2);
  const downloading = page.waitForEvent('download');
  await page.getByRole('button', { name: 'Export' }).click();
  const download = await downloading;
  expect(download.suggestedFilename()).toMatch(new RegExp(`^tabring-${cluster.room}-[\\dT-]+\\.jsonl$`));
  const events = (await readFile(await download.path(), 'utf8'))
    .trimEnd()
    .split('\n')
    .map((line) => JSON.parse(line));
  await expect(page.getByTestId('log-count')).toHaveText(new RegExp(`^${events.length} of \\d+ events$`));
  const asked = events.filter(({ kind, name }) => kind === 'asked' && name === 'put');
  expect(asked.map(({ key }) => key)).toEqual(['notes/two', 'notes/two']);
  const { time, from } = asked.at(-1);
  expect(from).toBe(await nameOf(page));
  await expect(puts.first()).toContainText(time.slice(11, 19));

  const rows = page.getByTestId('log').getByRole('button');
  await rows.first().press('ArrowDown');
  await expect(rows.nth(1)).toBeFocused();
  await page.keyboard.press('Enter');
  await expect(page).toHaveURL(/key=notes%2Ftwo&show=log/);
  await expect(page.getByTestId('ring-sentence')).toContainText('notes/two');
});

test('the log shows reads and saves, but not the watches of other tabs', async ({ cluster }) => {
  const tab = nth(await cluster.open(2), 0);
  await cluster.agreed();
  const { page } = tab;
  await openRing(page, 'Log');
  // A tab that shows another cart watches its key at both of these tabs.
  await cluster.open(1, { url: cluster.address.replace('/cart/main', '/cart/other') });
  await tab.put('notes', 1);
  const events = page.getByTestId('log').getByRole('listitem');
  await expect(events.filter({ hasText: 'asked put' })).toHaveCount(1);
  await expect(events.filter({ hasText: 'watch' })).toHaveCount(0);
});

test('the chart is drawn after a request, and not at rest', async ({ cluster }) => {
  const [tab] = await cluster.open(1);
  const { page } = tab;
  await page.emulateMedia({ reducedMotion: 'no-preference' });
  await openRing(page, 'Log');
  await tab.put('notes/one', 1);
  await expect(page.getByTestId('latencies')).toBeVisible();
  // The page draws the chart after the look that finds the request.
  const busy = drawnWithin(page, 8);
  await tab.put('notes/one', 2);
  expect(await busy).toBeGreaterThan(0);
  expect(await drawnWithin(page, 3)).toBe(0);
});
