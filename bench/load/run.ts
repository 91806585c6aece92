/** One run of a load in the tabs of a new ring. It ends as soon as it cannot meet the service level any more. */
import { setTimeout as sleep } from 'node:timers/promises';
import type { Page } from '@playwright/test';
import { meterCpu } from '../cpu-time.ts';
import { type Quantiles, quantiles } from '../figures.ts';
import { canMeet, type Misses } from './level.ts';
import type {} from './open-loop.ts';

export interface Plan {
  /** Requests per second of all tabs together. */
  readonly rate: number;
  /** The length of a whole run, which decides how many requests may be late. */
  readonly seconds: number;
  /** The seconds after which this run ends. */
  readonly endAfter: number;
}

export interface Outcome extends Misses {
  readonly isMet: boolean;
  /** How long it was measured. */
  readonly seconds: number;
  readonly get: Quantiles;
  readonly put: Quantiles;
  /** Of the whole browser, for each request. */
  readonly cpuMs: number;
}

/** In seconds. The tabs compile their code meanwhile. */
const warmUp = 5;
const pollMs = 1000;

async function progressOf(pages: readonly Page[]): Promise<ReturnType<typeof load.progress>> {
  const all = await Promise.all(pages.map((page) => page.evaluate(() => load.progress())));
  const sum = (name: keyof Misses): number => all.reduce((total, each) => total + each[name], 0);
  const isOver = all.every((each) => each.isOver);
  return { lateGets: sum('lateGets'), latePuts: sum('latePuts'), failed: sum('failed'), isOver };
}

/** The load goes on after an early end, so the caller must close the tabs. */
export async function run(pages: readonly Page[], { rate, seconds, endAfter }: Plan): Promise<Outcome> {
  const [first] = pages;
  if (first === undefined) throw new RangeError('a ring needs tabs');
  for (const page of pages) await page.waitForFunction((tabs) => load.tabs() === tabs, pages.length, { polling: 100 });
  await Promise.all(pages.map((page) => page.evaluate(() => load.fill())));
  const ofTab = { rate: rate / pages.length, warmUp, measured: endAfter };
  await Promise.all(pages.map((page) => page.evaluate((ofTab) => load.start(ofTab), ofTab)));
  await sleep(1000 * warmUp);

  const start = performance.now();
  const usedMs = await meterCpu(first);
  let progress = await progressOf(pages);
  while (!progress.isOver && canMeet(progress, rate * seconds)) {
    await sleep(pollMs);
    progress = await progressOf(pages);
  }
  const measured = Math.min(endAfter, (performance.now() - start) / 1000);
  const cpuMs = (await usedMs()) / (rate * measured);

  const timesOf = async (kind: 'get' | 'put'): Promise<Quantiles> =>
    quantiles((await Promise.all(pages.map((page) => page.evaluate((kind) => load.times(kind), kind)))).flat());
  const isMet = canMeet(progress, rate * seconds);
  return { ...progress, isMet, seconds: measured, get: await timesOf('get'), put: await timesOf('put'), cpuMs };
}
