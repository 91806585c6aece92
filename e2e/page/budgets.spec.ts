/** The costs of the page for its users: bytes, the time until a press shows, and work while nothing happens. */
import { readdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { expect, type Page } from '@playwright/test';
import { nth } from '../support/cluster.ts';
import { figure, pageFolder, test } from '../support/fixtures.ts';

/** KiB after gzip. The engine alone, with WebRTC, is two thirds of the first page. */
const budgets = { first: 250, ring: 66, lessons: 40, story: 6, german: 25, extras: 15 };

test('the page is no larger than its budgets, and is served compressed', async ({ server }) => {
  const assets = join(pageFolder(), 'assets');
  const document = await readFile(join(pageFolder(), 'index.html'), 'utf8');
  const files = (await readdir(assets)).filter((name) => /\.(js|css)$/.test(name));
  const isFirst = (name: string) => document.includes(name);
  const kib = async (wanted: (name: string) => boolean) => {
    const contents = await Promise.all(files.filter(wanted).map((name) => readFile(join(assets, name))));
    return Math.round(contents.reduce((sum, content) => sum + gzipSync(content).length, 0) / 1024);
  };
  const startsWith =
    (...starts: readonly string[]) =>
    (name: string) =>
      !isFirst(name) && starts.some((start) => name.startsWith(start));
  const sizes = {
    first: await kib(isFirst),
    ring: await kib(startsWith('ring-', 'picture-')),
    lessons: await kib(startsWith('learn-')),
    story: await kib(startsWith('story-')),
    german: await kib(startsWith('german-')),
    // All other files, so that none is without a budget. Visitors do not load the gallery.
    extras: await kib((name) => !isFirst(name) && !/^(ring|picture|learn|story|german|gallery)-/.test(name)),
  };
  figure(`KiB after gzip: ${JSON.stringify(sizes)}`);
  for (const [part, budget] of Object.entries(budgets)) {
    const size = sizes[part as keyof typeof budgets];
    expect(size, part).toBeGreaterThan(1);
    expect(size, part).toBeLessThanOrEqual(budget);
  }
  const script = files.find(isFirst);
  const { headers } = await fetch(`${server.url}/assets/${script}`);
  expect(headers.get('content-encoding')).toBe('gzip');
});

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

test('changes of the cart are painted within 50 ms, even with all links cut', async ({ cluster }) => {
  const { page } = nth(await cluster.open(2), 0);
  await cluster.agreed();
  await page.evaluate(() => tabring.faults.cut(tabring.view().members.map(({ id }) => id)));
  const median = async (): Promise<number> => {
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
    return times.toSorted((a, b) => a - b)[times.length / 2] ?? Number.POSITIVE_INFINITY;
  };
  // Other tests use the processors, too. So this waits until the page has had one for itself.
  await expect.poll(median, { timeout: 60_000 }).toBeLessThan(50);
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
  await page.getByRole('button', { name: 'Add Honey' }).click();
  await expect(page.getByTestId('receipt')).toContainText('Saved on 1 tab');
  for (const place of ['Shop', 'Ring']) {
    await page.getByRole('link', { name: place, exact: true }).click();
    await expect.poll(() => framesOf(500), { timeout: 20_000 }).toBe(0);
    const frames = await framesOf(2000);
    figure(`${place}: ${frames} paints in 2 s`);
    expect(frames).toBeLessThanOrEqual(1);
  }
  await page.close();
});

test('[MON-3] a page asks other nodes what they see only while it shows the ring, and is not hidden', {
  tag: '@thorough',
}, async ({ cluster }) => {
  const { page } = nth(await cluster.open(2), 0);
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
  await page.getByRole('link', { name: 'Ring', exact: true }).click();
  await expect.poll(asked).toBeGreaterThan(2);
  await hide(true);
  expect(await askedIn(2500)).toBe(0);
  await hide(false);
  expect(await askedIn(2500)).toBeGreaterThan(0);
  await page.getByRole('link', { name: 'Shop', exact: true }).click();
  expect(await askedIn(2500)).toBe(0);
});
