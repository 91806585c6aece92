/**
 * `npm run bench -- sealing`: what a sealed room costs beside an ordinary room with a secret. Both are measured in turns.
 *
 *   a put of 300 B in a ring of three tabs
 *   a tab that is opened again shows a list of 10,000 items, from the request of its page and from the call of `openStore`
 *
 *   --only put, --only list  measures one of them
 */
import { setTimeout as sleep } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import type { Page } from '@playwright/test';
import { startServer } from '../signaling-server/server.ts';
import { createSealedSecret, createSecret } from '../src/index.ts';
import { buildPage } from './build-alone.ts';
import { quantiles, row } from './figures.ts';
import type {} from './sealing-page.ts';
import { withFolder } from './served.ts';
import { Tabs } from './tabs.ts';

const { only } = parseArgs({ options: { only: { type: 'string' } } }).values;
const runMs = 400_000;
const puts = { rounds: 20, each: 25, bytes: 300 };
const openings = { rounds: 9, items: 10_000 };

type Times = Readonly<Record<string, readonly number[]>>;

/** Prints the medians of both kinds of rooms, without the first round. The kinds take turns at going first. */
async function compare<R>(rooms: readonly R[], rounds: number, measure: (room: R) => Promise<Times>): Promise<void> {
  const samples = new Map<string, [ordinary: number[], sealed: number[]]>();
  for (let round = 0; round <= rounds; round++) {
    for (const room of round % 2 === 0 ? rooms : rooms.toReversed()) {
      for (const [name, times] of Object.entries(await measure(room))) {
        if (round === 0) samples.set(name, [[], []]);
        else samples.get(name)?.[rooms.indexOf(room)]?.push(...times);
      }
    }
  }
  for (const [name, kinds] of samples) {
    const [ordinary = 0, sealed = 0] = kinds.map((times) => quantiles(times).p50);
    console.log(row([name, ordinary.toFixed(2), sealed.toFixed(2), (sealed / ordinary).toFixed(2)]));
  }
}

/** Runs in a page. */
async function timePuts({ each, bytes }: typeof puts): Promise<Times> {
  const times: number[] = [];
  for (let at = 0; at < each; at++) {
    const [key, start] = [crypto.randomUUID(), performance.now()];
    await tabring.put(key, 'x'.repeat(bytes - 2));
    times.push(performance.now() - start);
  }
  return { put: times };
}

/** Runs in a page. */
async function fill(items: number): Promise<void> {
  const newItem = () => ({ title: crypto.randomUUID(), done: false, likes: 0 });
  for (let from = 0; from < items; from += 250)
    await Promise.all(Array.from({ length: 250 }, (_, at) => sealing.list.set(`${from + at}`, newItem())));
}

async function timeOpening(page: Page, address: string): Promise<Times> {
  const told = page.waitForEvent('console', (message) => message.text().startsWith('shown'));
  await page.goto(address);
  const said = (await told).text();
  if (said !== `shown ${openings.items}`) throw new Error(`the list is not whole: ${said}`);
  const times = await page.evaluate(() => ({
    'list, from the request': [sealing.shownAt],
    'list, from openStore': [sealing.shownAt - sealing.beganAt],
  }));
  await page.evaluate(() => tabring.close());
  await page.goto('about:blank');
  // The browser frees the last page meanwhile.
  await sleep(300);
  return times;
}

/** Opens an ordinary room and a sealed one, each in a browser of its own. */
async function openRooms(opened: Tabs, url: string, tabs: number): Promise<{ page: Page; address: string }[]> {
  const rooms = [];
  for (const secret of [createSecret(), createSealedSecret()]) {
    const address = `${url}/sealing.html#${secret}`;
    const [page] = await opened.open(address, tabs, 1);
    if (page === undefined) throw new Error('there is a tab');
    rooms.push({ page, address });
  }
  return rooms;
}

async function comparePuts(url: string, folder: string): Promise<void> {
  await using opened = new Tabs(folder);
  await compare(await openRooms(opened, url, 3), puts.rounds, ({ page }) => page.evaluate(timePuts, puts));
}

async function compareOpenings(url: string, folder: string): Promise<void> {
  await using opened = new Tabs(folder);
  const rooms = await openRooms(opened, url, 1);
  for (const { page } of rooms) {
    await page.evaluate(fill, openings.items);
    // Pages arrive late if their requests pass through the benchmark.
    await page.context().unrouteAll({ behavior: 'wait' });
    await page.goto('about:blank');
  }
  await compare(rooms, openings.rounds, ({ page, address }) => timeOpening(page, address));
}

await withFolder(runMs, async (folder) => {
  const dist = `${folder}/page`;
  await buildPage('sealing.html', dist);
  const server = await startServer({ dist });
  try {
    console.log(row(['median ms', 'ordinary', 'sealed', 'ratio']));
    if (only !== 'list') await comparePuts(server.url, folder);
    if (only !== 'put') await compareOpenings(server.url, folder);
  } finally {
    await server.close();
  }
});
