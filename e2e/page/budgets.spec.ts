/** The costs of the page for its users: bytes, and work while nothing happens. */
import { readdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { expect } from '@playwright/test';
import { figure, pageFolder, test } from '../support/fixtures.ts';
import { openRing } from '../support/ring.ts';

test.use({ serviceWorkers: 'allow' });

/**
 * KiB after gzip, for all scripts and styles that a visitor can load. This is no goal: it is far above their size, and
 * catches accidents, such as a compiler or a test library in the bundle.
 */
const ceilingKib = 800;

test('the size of the page is reported and below a ceiling, and the page is served compressed', {
  tag: '@ci',
}, async ({ server }) => {
  const assets = join(pageFolder(), 'assets');
  const document = await readFile(join(pageFolder(), 'index.html'), 'utf8');
  // Visitors do not load the gallery of scenes.
  const files = (await readdir(assets)).filter((name) => /\.(js|css)$/.test(name) && !name.startsWith('gallery-'));
  const kibOf = async (names: readonly string[]): Promise<number> => {
    const contents = await Promise.all(names.map((name) => readFile(join(assets, name))));
    return Math.round(contents.reduce((sum, content) => sum + gzipSync(content).length, 0) / 1024);
  };
  const first = files.filter((name) => document.includes(name));
  const firstKib = await kibOf(first);
  const allKib = await kibOf(files);
  figure(`KiB after gzip: ${firstKib} for the first page, ${allKib} with all that loads on demand`);
  expect(firstKib).toBeGreaterThan(0);
  expect(allKib).toBeLessThanOrEqual(ceilingKib);

  const script = first.find((name) => name.endsWith('.js'));
  const { headers } = await fetch(`${server.url}/assets/${script}`, { headers: { 'accept-encoding': 'gzip' } });
  expect(headers.get('content-encoding')).toBe('gzip');
});

test('nothing is painted while nothing happens', async ({ browser, server }) => {
  // With motion, the ring would show the last write once more.
  const page = await browser.newPage({ reducedMotion: 'reduce' });
  const framesOf = async (ms: number): Promise<number> => {
    await browser.startTracing(page, { categories: ['disabled-by-default-devtools.timeline', 'devtools.timeline'] });
    // This measures a span of time, so there is no state to wait for.
    await page.waitForTimeout(ms);
    const { traceEvents } = JSON.parse(String(await browser.stopTracing())) as { traceEvents: { name: string }[] };
    return traceEvents.filter(({ name }) => name === 'Paint').length;
  };
  await page.goto(server.url);
  // After this purchase, the helpers rest, too.
  await expect(page.getByTestId('line-loaf')).toBeVisible();
  await page.getByRole('button', { name: 'Add Honey' }).click();
  // The live region repeats the receipt up to two seconds later, which paints too.
  await expect(page.locator('tb-announcer').first()).toContainText('Saved on 3 tabs');
  for (const place of ['Shop', 'Ring']) {
    await page.getByRole('link', { name: place, exact: true }).click();
    await expect.poll(() => framesOf(500)).toBe(0);
    const frames = await framesOf(2000);
    figure(`${place}: ${frames} paints in 2 s`);
    expect(frames).toBeLessThanOrEqual(1);
  }
  await page.close();
});

test('a page asks other nodes what they see only while it shows their links, and is not hidden', async ({
  cluster,
}) => {
  const { page } = await cluster.openShopWith(1);
  await cluster.agreed();
  const questions = await page.evaluateHandle(() => {
    const counted = { asked: 0 };
    const { ask } = tabring;
    Object.assign(tabring, {
      ask: (node: string) => {
        counted.asked += 1;
        return ask(node);
      },
    });
    return counted;
  });
  const asked = () => questions.evaluate((counted) => counted.asked);
  const askedIn = async (ms: number): Promise<number> => {
    const before = await asked();
    // This measures a span of time, so there is no state to wait for.
    await page.waitForTimeout(ms);
    return (await asked()) - before;
  };
  const hide = (hidden: boolean) =>
    page.evaluate((hidden) => {
      Object.defineProperty(document, 'hidden', { configurable: true, value: hidden });
      document.dispatchEvent(new Event('visibilitychange'));
    }, hidden);
  expect(await askedIn(2500)).toBe(0);
  await openRing(page, 'Links');
  await expect.poll(asked).toBeGreaterThan(2);
  await hide(true);
  expect(await askedIn(2500)).toBe(0);
  await hide(false);
  const before = await asked();
  await expect.poll(asked).toBeGreaterThan(before);
  await page.getByRole('link', { name: 'Shop', exact: true }).click();
  await expect(page.getByTestId('cart')).toBeVisible();
  expect(await askedIn(2500)).toBe(0);
});
