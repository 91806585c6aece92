/**
 * `npm run bench -- files`: a file's way from one device to another, in turns with a bare data channel whose two ends commit each chunk.
 * It also measures the edits of an item meanwhile, and the memory of both pages.
 *
 *   --times N       rounds of each size; default 3
 *   --sizes 5,50    the sizes that are timed, in MB
 *   --memory 50,100 the sizes whose memory is measured
 *   --hold-all      both devices hold all files
 */
import { mkdtemp } from 'node:fs/promises';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';
import { type BrowserContext, chromium, type Page } from '@playwright/test';
import { bundleOf } from '../../e2e/support/bundle.ts';
import { launchOptionsWithout } from '../../e2e/support/launch.ts';
import { startServer } from '../../signaling-server/server.ts';
import { quantiles } from '../figures.ts';
import { servePages, serveTopics } from '../peers/servers.ts';
import { withFolder } from '../served.ts';
import type { Way } from './page.ts';

const { values } = parseArgs({
  options: {
    times: { type: 'string', default: '3' },
    sizes: { type: 'string', default: '5,50' },
    memory: { type: 'string', default: '50,100' },
    'hold-all': { type: 'boolean' },
  },
});
const numbersIn = (list: string): number[] => list.split(',').filter(Boolean).map(Number);
const runMs = 190_000;

type Pair = readonly [sender: Page, receiver: Page];

async function transfer([sender, receiver]: Pair, way: Way, bytes: number): Promise<{ ms: number; editMs: number }> {
  await sender.evaluate((bytes) => filePage.prepare(bytes), bytes);
  const waiting = await receiver.evaluateHandle(([way, bytes]) => [filePage.receive(way, bytes)], [
    way,
    bytes,
  ] as const);
  const began = await sender.evaluate((way) => filePage.send(way), way);
  const { at = Number.NaN, editMs = Number.NaN } = (await waiting.evaluate(([arrival]) => arrival)) ?? {};
  return { ms: at - began, editMs };
}

async function time(pair: Pair, megabytes: number): Promise<void> {
  const runs: Record<Way, number[]> = { floor: [], tabring: [] };
  let slowestEdit = 0;
  for (let round = 0; round < Number(values.times); round++) {
    for (const way of ['floor', 'tabring'] as const) {
      const { ms, editMs } = await transfer(pair, way, megabytes * 1e6);
      runs[way].push(ms);
      slowestEdit = Math.max(slowestEdit, editMs);
    }
  }
  const ratio = quantiles(runs.tabring).p50 / quantiles(runs.floor).p50;
  console.log(`${megabytes} MB: floor ${runs.floor.join(', ')} ms; tabring ${runs.tabring.join(', ')} ms`);
  console.log(`  ratio of the medians ${ratio.toFixed(2)}; slowest edit ${slowestEdit} ms`);
}

/** The most that each page's heap and buffers have after a collection of garbage. It includes the store's cache of 32 MiB. */
async function memory(pair: Pair, megabytes: number): Promise<void> {
  let isDone = false;
  const peaks = pair.map(async (page) => {
    const session = await page.context().newCDPSession(page);
    let peak = 0;
    while (!isDone) {
      await page.waitForTimeout(500);
      await session.send('HeapProfiler.collectGarbage');
      const { usedSize, backingStorageSize } = await session.send('Runtime.getHeapUsage');
      peak = Math.max(peak, usedSize + backingStorageSize);
    }
    return (peak / 1e6).toFixed(0);
  });
  await transfer(pair, 'tabring', megabytes * 1e6).finally(() => {
    isDone = true;
  });
  console.log(`${megabytes} MB: peak memory of sender and receiver ${(await Promise.all(peaks)).join(' and ')} MB`);
}

await withFolder(runMs, async (folder) => {
  using pages = await servePages(await bundleOf(fileURLToPath(new URL('page.ts', import.meta.url))));
  using topics = await serveTopics();
  const origin = `http://127.0.0.1:${pages.port}`;
  const signaling = await startServer({ origins: [origin] });
  const query = `signaling=ws://127.0.0.1:${signaling.port}&topics=ws://127.0.0.1:${topics.port}`;
  const contexts: BrowserContext[] = [];
  async function open(): Promise<Page> {
    const profile = await mkdtemp(join(folder, 'profile-'));
    const context = await chromium.launchPersistentContext(profile, launchOptionsWithout('WebRtcHideLocalIpsWithMdns'));
    contexts.push(context);
    const page = await context.newPage();
    await page.goto(`${origin}/#${query}${values['hold-all'] ? '&holdAll' : ''}`);
    await page.waitForFunction(() => 'filePage' in globalThis);
    return page;
  }
  try {
    const pair: Pair = [await open(), await open()];
    for (const page of pair) await page.waitForFunction(() => filePage.isLinked(), undefined, { polling: 100 });
    // A new data channel begins slowly.
    for (const way of ['floor', 'tabring'] as const) await transfer(pair, way, 2e6);
    for (const megabytes of numbersIn(values.sizes)) await time(pair, megabytes);
    for (const megabytes of numbersIn(values.memory)) await memory(pair, megabytes);
  } finally {
    await Promise.all(contexts.map((context) => context.close()));
    await signaling.close();
  }
});
