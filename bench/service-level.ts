/**
 * `npm run bench -- load --report`: whether rings hold Dynamo's service level, 99.9% of the requests within 300 ms. Each
 * measurement has a new browser, whose tabs share one profile. Builds take turns, since a machine's speed changes within minutes.
 */
import { join, resolve } from 'node:path';
import type { Page } from '@playwright/test';
import { startServer } from '../signaling-server/server.ts';
import { buildAlone } from './build-alone.ts';
import { countCosts } from './costs.ts';
import { row } from './figures.ts';
import { fillStock, type LoadFigures, openLoop } from './open-loop.ts';
import { buildInto, withFolder } from './served.ts';
import { Tabs } from './tabs.ts';

export interface ReportOptions {
  /** Names of cases, and `highest`. All if undefined. */
  readonly only: readonly string[] | undefined;
  /** Another checkout of Tabring. */
  readonly beside: string | undefined;
  readonly rounds: number;
}

/** `alone`: a store without an interface. The others are views of the demo page. */
const addresses = {
  alone: 'alone.html#load',
  shop: '#/r/load',
  ring: '#/r/load/ring',
};

interface Room {
  readonly view: keyof typeof addresses;
  readonly tabs: number;
}

interface Case extends Room {
  readonly name: string;
  readonly rate: number;
}

const cases: readonly Case[] = [
  { name: '5x500', view: 'alone', tabs: 5, rate: 500 },
  { name: '8x500', view: 'alone', tabs: 8, rate: 500 },
  { name: '5x1000', view: 'alone', tabs: 5, rate: 1000 },
  { name: 'shop', view: 'shop', tabs: 5, rate: 500 },
  { name: 'ring', view: 'ring', tabs: 5, rate: 500 },
];

const serviceMs = 300;
/** The load before a measurement, in which the tabs compile their code. */
const warmUpSeconds = 3;
const measuredSeconds = 10;
const runMs = 3_600_000;

/** The search for the highest rate. */
const search = {
  tabs: [3, 5, 8],
  rates: [300, 400, 500, 650, 800, 1000, 1250, 1500, 2000, 2500, 3000, 4000],
  seconds: 5,
};

/** A checkout, whose pages are built when they are first needed. */
class Build {
  readonly name: string;
  readonly #checkout: string | undefined;
  readonly #folder: string;
  readonly #built = new Set<string>();

  /** `checkout`: undefined for this one. `folder`: for pages and profiles. */
  constructor(name: string, checkout: string | undefined, folder: string) {
    this.name = name;
    this.#checkout = checkout;
    this.#folder = folder;
  }

  /** Opens the tabs of a new room for the time of `run`. */
  async inRoom<T>({ view, tabs }: Room, run: (pages: readonly Page[]) => Promise<T>): Promise<T> {
    const server = await startServer({ dist: await this.#pageOf(view) });
    try {
      await using opened = new Tabs(this.#folder);
      const pages = await opened.open(`${server.url}/${addresses[view]}`, tabs, 1, countCosts);
      await fillStock(pages);
      return await run(pages);
    } finally {
      await server.close();
    }
  }

  async #pageOf(view: Room['view']): Promise<string> {
    const dist = join(this.#folder, `${this.name}-${view === 'alone' ? 'alone' : 'demo'}`);
    if (!this.#built.has(dist)) await (view === 'alone' ? buildAlone : buildInto)(dist, this.#checkout);
    this.#built.add(dist);
    return dist;
  }
}

const halfPuts = (pages: readonly Page[], rate: number, seconds: number): Promise<LoadFigures> =>
  openLoop(pages, { rate, seconds, puts: 0.5, bare: false });

const failuresOf = ({ failed }: LoadFigures): number => Object.values(failed).reduce((sum, count) => sum + count, 0);

const holds = (figures: LoadFigures): boolean =>
  failuresOf(figures) === 0 && figures.get.p999 <= serviceMs && figures.put.p999 <= serviceMs;

const head = row([
  'ms; counts for a request',
  'get p50',
  'get p99.9',
  'put p50',
  'put p99.9',
  'failed',
  'messages',
  'frames',
  'commits',
]);

function lineOf(title: string, figures: LoadFigures): string {
  const { get, put, costs } = figures;
  const times = [get.p50, get.p999, put.p50, put.p999].map((ms) => ms.toFixed(0));
  const counts = [costs.messages, costs.frames, costs.commits].map((count) => count.toFixed(2));
  return row([title, ...times, `${failuresOf(figures)}`, ...counts]);
}

/** Raises the rate until two rates in a row miss the service level, since one may miss it by chance. Returns the last that held. */
async function highestRate(pages: readonly Page[]): Promise<number | undefined> {
  await halfPuts(pages, search.rates[0] ?? 0, warmUpSeconds);
  let highest: number | undefined;
  let misses = 0;
  for (const rate of search.rates) {
    const figures = await halfPuts(pages, rate, search.seconds);
    console.log(lineOf(`${pages.length} tabs, ${rate} a second`, figures));
    if (holds(figures)) highest = rate;
    misses = holds(figures) ? 0 : misses + 1;
    if (misses === 2) break;
  }
  return highest;
}

/** Prints each line as soon as it is measured. */
export async function reportServiceLevel({ only, beside, rounds }: ReportOptions): Promise<void> {
  const names = [...cases.map(({ name }) => name), 'highest'];
  const unknown = only?.find((name) => !names.includes(name));
  if (unknown !== undefined) throw new Error(`--only knows no '${unknown}': choose from ${names.join(', ')}`);
  const isChosen = (name: string): boolean => only?.includes(name) ?? true;

  await withFolder(runMs, async (folder) => {
    const own = new Build('tabring', undefined, folder);
    const builds = beside === undefined ? [own] : [own, new Build('beside', resolve(beside), folder)];
    console.log(head);
    for (const chosen of cases.filter(({ name }) => isChosen(name))) {
      for (const build of Array.from({ length: rounds }, () => builds).flat()) {
        const figures = await build.inRoom(chosen, async (pages) => {
          await halfPuts(pages, chosen.rate, warmUpSeconds);
          return halfPuts(pages, chosen.rate, measuredSeconds);
        });
        console.log(lineOf(`${chosen.name}, ${build.name}`, figures));
      }
    }
    for (const tabs of isChosen('highest') ? search.tabs : []) {
      const rate = await own.inRoom({ view: 'alone', tabs }, highestRate);
      console.log(`highest rate at which ${tabs} tabs hold the service level: ${rate ?? 'none of these'}`);
    }
  });
}
