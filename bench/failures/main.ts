/**
 * `npm run bench -- failures`: the latency of requests while tabs fall silent, or the ring is cut. Each fault begins 2 s into a load of
 * 14 s, and the requests of the running tabs count from then on. Each store takes about two minutes.
 *
 *   --tabs N         the members of the ring (8)
 *   --rate N         the requests per second of all tabs together (40)
 *   --times N        repeats it all (1)
 *   --built          takes the packages in lib/ as they are, instead of building them
 *   --beside FOLDER  another checkout of Tabring, with its packages, as one more store
 */
import { resolve } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import type { Page } from '@playwright/test';
import { row } from '../figures.ts';
import { level } from '../load/level.ts';
import { type Bundled, filesOf, thisCheckout } from '../peers/bundles.ts';
import { Devices } from '../peers/devices.ts';
import { servePages } from '../peers/servers.ts';
import { serveSignaling } from '../peers/signaling.ts';
import { newRoom } from '../peers/works.ts';
import { withFolder } from '../served.ts';
import type { Timed } from './tabring-page.ts';

const { values } = parseArgs({
  options: {
    tabs: { type: 'string', default: '8' },
    rate: { type: 'string', default: '40' },
    times: { type: 'string', default: '1' },
    built: { type: 'boolean', default: false },
    beside: { type: 'string' },
  },
});

function numberOf(option: 'tabs' | 'rate' | 'times', least: number): number {
  const number = Number(values[option]);
  if (Number.isInteger(number) && number >= least) return number;
  throw new RangeError(`--${option} takes a whole number from ${least}, not ${values[option]}`);
}

const [tabs, rate, times] = [numberOf('tabs', 3), numberOf('rate', 1), numberOf('times', 1)];

/** In ms. `calm`: the time that the ring gets before each fault, to finish its repairs. */
const lasts = { load: 14_000, beforeFault: 2000, calm: 5000 };

interface Fault {
  readonly name: string;
  /** How many tabs fall silent. They make no requests. */
  readonly silent: number;
  readonly isCut?: true;
}

const faults: readonly Fault[] = [
  { name: 'no fault', silent: 0 },
  { name: 'two silent', silent: 2 },
  { name: 'halves', silent: 0, isCut: true },
];

async function begin({ silent, isCut }: Fault, pages: readonly Page[]): Promise<void> {
  const paused = pages.slice(tabs - silent);
  await Promise.all(paused.map((page) => page.evaluate((ms) => failing.faults.pause(ms), lasts.load)));
  if (!isCut) return;
  const ids = await Promise.all(pages.map((page) => page.evaluate(() => failing.id)));
  const othersOf = (at: number): string[] => ids.filter((_, other) => other < tabs / 2 !== at < tabs / 2);
  await Promise.all(pages.map((page, at) => page.evaluate((others) => failing.faults.cut(others), othersOf(at))));
}

async function whole(pages: readonly Page[]): Promise<void> {
  for (const page of pages) await page.waitForFunction((tabs) => failing.tabs() === tabs, tabs, { polling: 200 });
}

async function measure(fault: Fault, pages: readonly Page[]): Promise<string[]> {
  await whole(pages);
  await sleep(lasts.calm);
  const [start, everyMs] = [Date.now(), (1000 * tabs) / rate];
  const loads = pages.slice(0, tabs - fault.silent).map((page, at) => {
    const plan = [start + (at * everyMs) / tabs, lasts.load / everyMs, everyMs] as const;
    return page.evaluate((plan) => failing.load(...plan), plan);
  });
  await sleep(lasts.beforeFault);
  await begin(fault, pages);
  const from = Date.now();
  const requests = (await Promise.all(loads)).flat().filter(({ dueAt }) => dueAt >= from);
  await Promise.all(pages.map((page) => page.evaluate(() => failing.faults.heal())));
  return cellsOf(requests, from);
}

const columns = ['requests', 'late', 'late until', 'get', 'empty get', 'put', 'under', 'failed'];

function cellsOf(requests: readonly Timed[], from: number): string[] {
  const late = requests.filter(({ ms }) => ms > level.ms);
  const longest = (wanted: Timed['kind']): number =>
    Math.max(0, ...requests.filter(({ kind }) => kind === wanted).map(({ ms }) => ms));
  const count = (wanted: Timed['end']): number => requests.filter(({ end }) => end === wanted).length;
  const lateUntil = Math.max(0, ...late.map(({ dueAt }) => dueAt - from));
  const figures = [requests.length, late.length, lateUntil, longest('get'), longest('empty get'), longest('put')];
  return [...figures, count('under'), count('failed')].map((figure) => figure.toFixed(0));
}

const scripts = { failures: '../failures/tabring-page.ts' };
const stores: Bundled[] = [
  { name: 'tabring', scripts, checkout: thisCheckout },
  ...(values.beside === undefined ? [] : [{ name: 'beside', scripts, checkout: resolve(values.beside) }]),
];

await withFolder(times * stores.length * 600_000, async (folder) => {
  using served = await servePages(await filesOf(stores, values.built));
  const origin = `http://127.0.0.1:${served.port}`;
  const signaling = await serveSignaling(stores, origin);
  try {
    console.log(row([`late: over ${level.ms} ms; longest, in ms`, ...columns]));
    for (const { name } of Array.from({ length: times }, () => stores).flat()) {
      await using devices = new Devices(folder, `${origin}/${name}/failures/`);
      const pages = await devices.ofOneProfile(newRoom(signaling.portOf(name)), tabs);
      await whole(pages);
      await pages[0]?.evaluate(() => failing.fill());
      for (const fault of faults) console.log(row([`${name}, ${fault.name}`, ...(await measure(fault, pages))]));
      for (const page of pages.slice(1)) await page.evaluate(() => failing.hide());
      for (const fault of faults.slice(1))
        console.log(row([`${name}, ${fault.name}, hidden`, ...(await measure(fault, pages))]));
    }
  } finally {
    await signaling.close();
  }
});
