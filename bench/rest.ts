/**
 * `npm run bench -- rest`: the share of one core that a ring takes while nobody uses it. All processes of the browser count.
 * The tabs have a store alone (alone.ts), so the demo's interface does not count. The floor is the same ring with its
 * nodes paused: the browser still keeps their links alive.
 *
 *   --tabs 5,16    the sizes of the rings
 *   --seconds N    length of each measurement
 */
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import type { Page } from '@playwright/test';
import { startServer } from '../signaling-server/server.ts';
import { buildAlone } from './build-alone.ts';
import { meterCpu } from './cpu-time.ts';
import { row } from './figures.ts';
import { withFolder } from './served.ts';
import { Tabs } from './tabs.ts';

const { values } = parseArgs({
  options: { tabs: { type: 'string', default: '5,16' }, seconds: { type: 'string', default: '20' } },
});
const seconds = Number(values.seconds);
const runMs = 600_000;
/** In ms. After the last tab has joined, the browser still compiles, and collects the garbage of the start. */
const settleMs = 30_000;
/** In ms. A node can be paused for no longer. */
const pauseMs = 60_000;
if (!(seconds > 0 && seconds * 1000 < pauseMs)) throw new RangeError('--seconds must be above 0 and below 60');

declare global {
  /** Of `countFrames`. */
  var framesSent: number;
}

/** Runs in each page before its own code. */
function countFrames(): void {
  globalThis.framesSent = 0;
  RTCDataChannel.prototype.send = new Proxy(RTCDataChannel.prototype.send, {
    apply(send, channel, parameters) {
      globalThis.framesSent += 1;
      Reflect.apply(send, channel, parameters);
    },
  });
}

const framesOf = async (pages: readonly Page[]): Promise<number> =>
  (await Promise.all(pages.map((page) => page.evaluate(() => framesSent)))).reduce((all, each) => all + each, 0);

async function measure(name: string, pages: readonly Page[]): Promise<void> {
  if (pages[0] === undefined) throw new RangeError('--tabs must be above 0');
  const before = await framesOf(pages);
  const usedMs = await meterCpu(pages[0]);
  await sleep(seconds * 1000);
  const rates = [(await usedMs()) / 10, (await framesOf(pages)) - before].map((all) => (all / seconds).toFixed(1));
  console.log(row([name, ...rates]));
}

/** Runs in a page. A browser without windows hides no page by itself. */
function hide(): void {
  Object.defineProperty(document, 'hidden', { value: true });
  document.dispatchEvent(new Event('visibilitychange'));
}

await withFolder(runMs, async (folder) => {
  const dist = join(folder, 'page');
  await buildAlone(dist);
  const server = await startServer({ dist });
  console.log(row(['at rest', '% of a core', 'messages/s']));
  try {
    for (const tabs of values.tabs.split(',').map(Number)) {
      await using opened = new Tabs(folder);
      const pages = await opened.open(`${server.url}/alone.html#rest-${tabs}`, tabs, 1, countFrames);
      await sleep(settleMs);
      await measure(`${tabs} tabs`, pages);
      for (const page of pages) await page.evaluate(hide);
      await measure(`${tabs} hidden tabs`, pages);
      for (const page of pages) await page.evaluate((ms) => tabring.faults.pause(ms), pauseMs);
      await measure(`${tabs} tabs, links alone (floor)`, pages);
    }
  } finally {
    await server.close();
  }
});
