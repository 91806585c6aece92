/**
 * `npm run bench -- open`: how soon a tab is useful, in ms since its page was requested.
 *
 *   a new tab joins two others that have 1,000 keys of 300 B: its first put has its quorum, its first key is read, it has
 *   all of them; once with the demo, and once with a store alone (alone.ts); beside a bare page that does as much with one
 *   other, see bare-opening.ts; ten of each, in turns
 *   a tab is opened again that holds 1,000, 10,000 and 100,000 keys: it answers, and the longest task of its page
 *
 *   --page FOLDER  measures the page that was built there, instead of building it; the store alone is of this source
 */
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import type { BrowserContext, Page } from '@playwright/test';
import { type Bulk, type Opening, openBare } from './bare-opening.ts';
import { buildAlone } from './build-alone.ts';
import { msOf, quantiles, row } from './figures.ts';
import { withPage } from './served.ts';
import { Tabs } from './tabs.ts';
import '../e2e/support/tab.ts';

const { values } = parseArgs({ options: { page: { type: 'string' } } });
const runMs = 400_000;
const rounds = 10;
const bulk: Bulk = { keys: 1000, bytes: 300 };

declare global {
  /** The longest of the page's tasks that took more than 50 ms. */
  var longestTask: number;
}

/** Runs in each page before its own code, and uses the store as soon as it is there. */
function askAtOnce({ keys }: Bulk): void {
  const measure = async (store: typeof tabring): Promise<Opening> => {
    while ((await store.put(`new ${crypto.randomUUID()}`, 'x')).quorum !== 'met');
    const put = performance.now();
    while ((await store.get('key 1')).values.length === 0);
    const first = performance.now();
    while (store.view().keys < keys) await new Promise((resolve) => setTimeout(resolve, 10));
    return { put, first, all: performance.now() };
  };
  Object.defineProperty(globalThis, 'tabring', {
    configurable: true,
    set(store: typeof tabring) {
      Object.defineProperty(globalThis, 'tabring', { value: store });
      void measure(store).then((opening) => console.log(JSON.stringify(opening)));
    },
  });
}

const fill = (page: Page, from: number, to: number, bytes: number): Promise<void> =>
  page.evaluate(
    async ([from, to, bytes]) => {
      const entries = function* (): Generator<[string, string]> {
        for (let at = from; at < to; at++) yield [`key ${at}`, 'x'.repeat(bytes - 2)];
      };
      for await (const outcome of tabring.putMany(entries())) if (outcome.status === 'rejected') throw outcome.reason;
    },
    [from, to, bytes] as const,
  );

async function newcomer(context: BrowserContext, address: string): Promise<Opening> {
  const page = await context.newPage();
  // The page reports by itself: a request to a page that has just begun takes tens of milliseconds.
  const told = page.waitForEvent('console', (message) => message.text().startsWith('{"put":'));
  await page.goto(address);
  const figures: Opening = JSON.parse((await told).text());
  // The next tab of this profile would be this node again, and could open without the others.
  await page.evaluate(() => globalThis.tabring?.leave());
  await page.close();
  return figures;
}

async function joining(url: string, folder: string): Promise<void> {
  await using opened = new Tabs(folder);
  const room = `${url}/#/r/opening`;
  const [one] = await opened.open(room, 2, 1);
  if (one === undefined) throw new Error('there are two tabs');
  const context = one.context();
  await fill(one, 0, bulk.keys, bulk.bytes);
  await context.addInitScript(askAtOnce, bulk);
  await context.addInitScript(openBare, bulk);
  // Pages arrive late if their requests pass through the test.
  await context.unrouteAll({ behavior: 'wait' });
  const bare = `${url}/bare.html`;
  const other = await context.newPage();
  await other.goto(bare);
  const addresses = { floor: bare, 'store alone': `${url}/alone/alone.html`, demo: room };
  const all = Object.entries(addresses).map(([name, address]) => ({ name, address, openings: [] as Opening[] }));
  for (let round = 0; round < rounds; round++)
    for (const { address, openings } of all) openings.push(await newcomer(context, address));
  console.log(row(['a new tab', 'p50 ms', 'p95 ms', '', '', 'p50 / floor']));
  for (const step of ['put', 'first', 'all'] as const) {
    const figures = all.map(({ name, openings }) => ({
      name,
      of: quantiles(openings.map((opening) => opening[step])),
    }));
    for (const { name, of } of figures) {
      const ratio = of.p50 / (figures[0]?.of.p50 ?? Number.NaN);
      console.log(row([`${step}: ${name}`, ...msOf(of).slice(0, 2), '', '', ratio.toFixed(2)]));
    }
  }
}

/** In each page, before anything else. */
function watchTasks(): void {
  globalThis.longestTask = 0;
  new PerformanceObserver((list) => {
    for (const { duration } of list.getEntries()) globalThis.longestTask = Math.max(globalThis.longestTask, duration);
  }).observe({ type: 'longtask', buffered: true });
}

async function again(url: string, folder: string): Promise<void> {
  await using opened = new Tabs(folder);
  const [page] = await opened.open(`${url}/#/r/again`, 1, 1, watchTasks);
  if (page === undefined) throw new Error('there is a tab');
  let held = 0;
  for (const keys of [1000, 10_000, 100_000]) {
    await fill(page, held, keys, 100);
    held = keys;
    await page.reload();
    const ms = await page.evaluate(async () => {
      while (!('tabring' in globalThis)) await new Promise((resolve) => setTimeout(resolve, 2));
      await tabring.get('key 1');
      return performance.now();
    });
    const task = await page.evaluate(() => longestTask);
    console.log(`${keys} keys: answers after ${Math.round(ms)} ms, longest task ${Math.round(task)} ms`);
  }
}

const measure = async (url: string, folder: string): Promise<void> => {
  await joining(url, folder);
  await again(url, folder);
};
await withPage(values.page, runMs, measure, async (dist) => {
  await writeFile(join(dist, 'bare.html'), '<!doctype html>');
  await buildAlone(join(dist, 'alone'));
});
