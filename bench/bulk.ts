/**
 * `npm run bench -- bulk`: the cost of storing many keys at once.
 *
 *   1,000 keys of 1 KB by eight tabs, which share the work: bytes on the wire, keys in each tab, bytes in IndexedDB
 *   2,000 keys of 300 B by one of two tabs: keys per second, each on both disks
 *
 *   --page FOLDER  measures the page that was built there, instead of building it
 */
import { parseArgs } from 'node:util';
import type { Page } from '@playwright/test';
import { countCosts } from './costs.ts';
import { withPage } from './served.ts';
import { Tabs } from './tabs.ts';
import '../e2e/support/tab.ts';

const { values } = parseArgs({ options: { page: { type: 'string' } } });
const runMs = 120_000;
const n = 3;

/** Milliseconds in which one tab has written all these keys. Throws if a key is not where it should be. */
const load = (page: Page, count: number, bytes: number): Promise<number> =>
  page.evaluate(
    async ([count, bytes]) => {
      // JSON's quotes are two bytes.
      const entries = Array.from({ length: count }, () => [crypto.randomUUID(), 'x'.repeat(bytes - 2)] as const);
      const since = performance.now();
      for await (const outcome of tabring.putMany(entries))
        if (outcome.status === 'rejected' || outcome.value.quorum === 'under') throw new Error('a put was not stored');
      return performance.now() - since;
    },
    [count, bytes] as const,
  );

async function byEight(url: string, folder: string): Promise<void> {
  const tabs = 8;
  const keys = 1000;
  const bytes = 1024;
  await using opened = new Tabs(folder);
  const pages = await opened.open(`${url}/#/r/bulk-8`, tabs, 1, countCosts);
  const sent = (): Promise<number[]> => Promise.all(pages.map((page) => page.evaluate(() => costs.bytes)));
  const stored = async (): Promise<number> =>
    (await pages[0]?.evaluate(async () => (await navigator.storage.estimate()).usage)) ?? 0;
  const sum = (all: readonly number[]): number => all.reduce((total, each) => total + each, 0);
  const wire = sum(await sent());
  const disk = await stored();
  const times = await Promise.all(pages.map((page) => load(page, keys / tabs, bytes)));
  const held = await Promise.all(pages.map((page) => page.evaluate(() => tabring.view().keys)));
  const onWire = sum(await sent()) - wire;
  const onDisk = (await stored()) - disk;
  console.log(`1,000 keys of 1 KB by eight tabs: ${(Math.max(...times) / 1000).toFixed(2)} s`);
  console.log(
    `  on the wire: ${(onWire / 1e6).toFixed(2)} MB, of ${((keys * bytes * n) / 1e6).toFixed(2)} MB that are stored`,
  );
  console.log(
    `  keys held by each tab: ${held.join(', ')}, together ${(sum(held) / (keys * n)).toFixed(2)} times what is to be`,
  );
  console.log(`  in IndexedDB: ${(onDisk / (keys * bytes * n)).toFixed(2)} times the values`);
}

async function byOneOfTwo(url: string, folder: string): Promise<void> {
  const keys = 2000;
  await using opened = new Tabs(folder);
  const [page] = await opened.open(`${url}/#/r/bulk-2`, 2, 1);
  if (page === undefined) throw new Error('there are two tabs');
  for (let round = 1; round <= 5; round++)
    console.log(
      `2,000 keys of 300 B on both disks: ${Math.round(keys / ((await load(page, keys, 300)) / 1000))} keys/s`,
    );
}

await withPage(values.page, runMs, async (url, folder) => {
  await byEight(url, folder);
  await byOneOfTwo(url, folder);
});
