/**
 * `npm run bench -- load`: how a ring copes with requests that come at a fixed rate, however long its answers take.
 *
 *   npm run bench -- load                                    5 tabs, 500 requests a second for 15 s, half of them puts
 *   npm run bench -- load --tabs 8 --rate 300 --puts 0.1     other values
 *   npm run bench -- load --sweep                            raises the rate until it is too much (see `sweep`)
 *   npm run bench -- load --report                           all figures of the service level (see service-level.ts)
 *
 *   --bare         the same requests over bare channels, without a store: what the machine can do
 *   --profiles N   number of browsers; the last one has the rest of the tabs
 *   --rounds N     repeats the load; the first round is slower, since all code is new to the tabs
 *   --seconds N    length of each load
 *   --page FOLDER  measures the page that was built there, instead of building it
 *   --json         one JSON line instead of tables
 *
 * With --report, only --rounds and these count:
 *
 *   --only NAMES     some of: 5x500, 8x500, 5x1000, shop, ring, highest
 *   --beside FOLDER  another checkout of Tabring, with its packages: it takes turns with this one, except in `highest`
 */
import { parseArgs } from 'node:util';
import type { Page } from '@playwright/test';
import { countCosts } from './costs.ts';
import { msOf, row } from './figures.ts';
import { connect } from './floors.ts';
import { fillStock, type Load, type LoadFigures, openLoop } from './open-loop.ts';
import { withPage } from './served.ts';
import { reportServiceLevel } from './service-level.ts';
import { Tabs } from './tabs.ts';

const { values } = parseArgs({
  options: {
    tabs: { type: 'string', default: '5' },
    profiles: { type: 'string', default: '1' },
    rate: { type: 'string', default: '500' },
    puts: { type: 'string', default: '0.5' },
    rounds: { type: 'string', default: '1' },
    seconds: { type: 'string', default: '15' },
    bare: { type: 'boolean', default: false },
    sweep: { type: 'boolean', default: false },
    report: { type: 'boolean', default: false },
    only: { type: 'string' },
    beside: { type: 'string' },
    page: { type: 'string' },
    json: { type: 'boolean', default: false },
  },
});
const tabs = Number(values.tabs);
const load: Load = {
  rate: Number(values.rate),
  puts: Number(values.puts),
  seconds: Number(values.seconds),
  bare: values.bare,
};
const runMs = 600_000;
/** The pause after each load. */
const restMs = 5000;

/** A ring keeps up with a load if this share of the requests has ended by its end. */
const enough = 0.95;
const first = 50;
const growth = 1.4;

/**
 * Raises the rate until it is too much. Then it takes twice the last good rate, and 5 s later the first one, to see
 * what is left of the overload.
 */
async function sweep(pages: readonly Page[]): Promise<LoadFigures[]> {
  const all: LoadFigures[] = [];
  for (let rate = first; ; rate = Math.round(rate * growth)) {
    const figures = await openLoop(pages, { ...load, rate }, restMs);
    all.push(figures);
    if (figures.goodput < enough * rate) break;
  }
  const knee = all.at(-2) ?? all[0];
  if (knee) for (const rate of [2 * knee.rate, first]) all.push(await openLoop(pages, { ...load, rate }, restMs));
  return all;
}

function tableOf(all: readonly LoadFigures[]): string {
  const names = [
    '',
    'p50 ms',
    'p95 ms',
    'p99 ms',
    'p99.9 ms',
    'goodput',
    'failed',
    'hints',
    'bytes',
    'messages',
    'frames',
    'commits',
  ];
  const rows = all.flatMap(({ rate, get, put, goodput, failed, hints, costs }) => {
    const failures = Object.entries(failed).map(([name, count]) => `${count} ${name}`);
    const counts = [costs.messages, costs.frames, costs.commits].map((count) => count.toFixed(2));
    const others = [goodput.toFixed(0), failures.join() || '0', `${hints}`, costs.bytes.toFixed(0), ...counts];
    return [row([`${rate}/s: get`, ...msOf(get), ...others]), row([`${rate}/s: put`, ...msOf(put)])];
  });
  return [row(names), ...rows].join('\n');
}

async function measure(url: string, folder: string): Promise<void> {
  await using opened = new Tabs(folder);
  const pages = await opened.open(`${url}/#/r/load`, tabs, Number(values.profiles), countCosts);
  await fillStock(pages);
  // Connects each page with the one before it and the one after it.
  if (load.bare) for (const [at, page] of pages.entries()) await connect(page, [pages[(at + 1) % tabs] ?? page]);
  const all = values.sweep ? await sweep(pages) : [];
  if (!values.sweep)
    for (let round = 0; round < Number(values.rounds); round++) all.push(await openLoop(pages, load, restMs));
  console.log(values.json ? JSON.stringify(all) : tableOf(all));
}

if (values.report)
  await reportServiceLevel({ only: values.only?.split(','), beside: values.beside, rounds: Number(values.rounds) });
else await withPage(values.page, runMs, measure);
