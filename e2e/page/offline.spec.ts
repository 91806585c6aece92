/** The page without its server, and a newer build of it. */
import { cp, mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, type Page } from '@playwright/test';
import { startServer } from '../../signaling-server/server.ts';
import { figure, pageFolder, test } from '../support/fixtures.ts';
import { openRing } from '../support/ring.ts';
import { openDetails } from '../support/tab.ts';

test.use({ serviceWorkers: 'allow' });

const add = (page: Page, product: string) => page.getByRole('button', { name: `Add ${product}` }).click();
const isKept = (page: Page) => page.evaluate(async () => (await navigator.serviceWorker.ready).active !== null);
const idOf = (page: Page) => page.evaluate(() => globalThis.tabring.view().self.id);

test('a page that is reloaded without its server is the same node with its cart, and works on', async ({
  browser,
  page,
  server,
}) => {
  await page.goto(server.url);
  // If the helpers are late, the page first shows the shop without them.
  await expect(page.getByTestId('simulated')).toBeVisible();
  await add(page, 'Sourdough');
  await expect(page.getByTestId('receipt')).toContainText('Saved on 3 tabs');
  const node = await idOf(page);
  const invitation = await page.locator('tb-invite').evaluate((invite) => String(Reflect.get(invite, 'link')));
  expect(await isKept(page)).toBe(true);
  await server.close();

  const from = performance.now();
  await page.reload();
  await expect(page.getByTestId('line-loaf')).toBeVisible();
  await add(page, 'Sourdough');
  // Without the server, the tab cannot know that it is still alone in its room ([PUT-15]).
  await expect(page.getByTestId('receipt')).toContainText('Saved here only');
  figure(
    `without its server the page was loaded, and had saved a change, after ${Math.round(performance.now() - from)} ms`,
  );
  expect(await idOf(page)).toBe(node);
  await expect(page.getByTestId('simulated')).toHaveCount(0);
  await openRing(page, 'Key');
  await expect(page.getByTestId('walk')).toContainText('owner');
  await page.getByRole('link', { name: 'Lessons' }).click();
  await page.getByRole('link', { name: 'Which tabs hold a key?' }).click();
  await expect(page.getByTestId('sentence')).toContainText('Five open tabs');
  await page.getByRole('button', { name: 'Deutsch' }).click();
  await expect(page.getByTestId('sentence')).toContainText('Fünf');

  const again = await startServer({ dist: pageFolder(), port: server.port });
  const other = await browser.newPage();
  try {
    await other.goto(invitation);
    await expect(other.getByTestId('health')).toContainText(/^2 tabs connected/, { timeout: 40_000 });
    await expect(other.getByTestId('line-loaf').getByRole('spinbutton')).toHaveValue('2');
  } finally {
    await other.close();
    await again.close();
  }
});

test('without its server, a tab that is alone calls its empty cart empty', async ({ page, server }) => {
  await page.goto(server.url);
  await expect(page.getByTestId('simulated')).toBeVisible();
  expect(await isKept(page)).toBe(true);
  await server.close();

  await page.reload();
  await expect(page.getByText('Your cart is empty')).toBeVisible({ timeout: 40_000 });
  await expect(page.getByTestId('side-here')).toContainText('empty');
});

/** Another build: the same page with another title. */
async function newerBuild(): Promise<string> {
  const folder = await mkdtemp(join(tmpdir(), 'tabring-newer-'));
  await cp(pageFolder(), folder, { recursive: true });
  const change = async (name: string, from: string | RegExp, to: string) => {
    const path = join(folder, name);
    const text = await readFile(path, 'utf8');
    expect(text).toMatch(from);
    await writeFile(path, text.replace(from, to));
  };
  await change('index.html', '<head>', '<head><meta name="build" content="newer">');
  await change('index.html', /(?<="tabring-revision" content=")\w+/, 'revised');
  await change('service-worker.js', /(?<=index\.html","revision":")\w+/, 'revised');
  return folder;
}

test('a newer build waits until the user asks for it, and the other tabs keep theirs', async ({ context, server }) => {
  const mark = (page: Page) => page.locator('meta[name=build]');
  const page = await context.newPage();
  const other = await context.newPage();
  await page.goto(server.url);
  await expect(page.getByTestId('health')).toHaveText('5 tabs connected');
  expect(await isKept(page)).toBe(true);
  await other.goto(page.url());
  await expect(other.getByTestId('health')).toContainText(/^2 tabs connected/);
  await server.close();
  const folder = await newerBuild();
  const newer = await startServer({ dist: folder, port: server.port });
  try {
    await page.reload();
    const notice = page.getByTestId('newer-page');
    await expect(notice).toContainText('A newer version');
    await expect(mark(page)).toHaveCount(0);
    await openDetails(page);
    await notice.getByRole('button', { name: 'Reload' }).click();
    await expect(mark(page)).toHaveCount(1);
    await expect(notice).toBeHidden();
    await expect(other.getByText('Update available')).toBeVisible();
    await expect(mark(other)).toHaveCount(0);
    await add(other, 'Sourdough');
    await expect(page.getByTestId('line-loaf')).toBeVisible();
  } finally {
    await newer.close();
    await rm(folder, { recursive: true });
  }
});
