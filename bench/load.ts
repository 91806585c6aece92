/**
 * `npm run bench:load`: how a ring copes with requests that come at a fixed rate, however long its answers take.
 *
 *   npm run bench:load                                       5 tabs, 500 requests a second for 15 s, half of them puts
 *   npm run bench:load -- --tabs 8 --rate 300 --puts 0.1     other values
 *   npm run bench:load -- --sweep                            raises the rate until it is too much (see `sweep`)
 *
 *   --bare         the same requests over bare channels, without a store: what the machine can do
 *   --profiles N   number of browsers; the last one has the rest of the tabs
 *   --rounds N     repeats the load; the first round is slower, since all code is new to the tabs
 *   --seconds N    length of each load
 *   --page FOLDER  measures the page that was built there, instead of building it
 *   --json         one JSON line instead of tables
 */
import { parseArgs } from 'node:util';
import type { Page } from '@playwright/test';
import { msOf, row } from './figures.ts';
import { connect } from './floors.ts';
import { countSends, type Load, type LoadFigures, openLoop } from './open-loop.ts';
import { withPage } from './served.ts';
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
    const figures = await openLoop(pages, { ...load, rate });
    all.push(figures);
    if (figures.goodput < enough * rate) break;
  }
  const knee = all.at(-2) ?? all[0];
  if (knee) for (const rate of [2 * knee.rate, first]) all.push(await openLoop(pages, { ...load, rate }));
  return all;
}

function tableOf(all: readonly LoadFigures[]): string {
  const names = ['', 'p50 ms', 'p95 ms', 'p99 ms', 'p99.9 ms', 'goodput', 'failed', 'hints', 'bytes', 'sends'];
  const rows = all.flatMap(({ rate, get, put, goodput, failed, hints, bytes, sends }) => {
    const failures = Object.entries(failed).map(([name, count]) => `${count} ${name}`);
    const others = [goodput.toFixed(0), failures.join() || '0', `${hints}`, bytes.toFixed(0), sends.toFixed(1)];
    return [row([`${rate}/s: get`, ...msOf(get), ...others]), row([`${rate}/s: put`, ...msOf(put)])];
  });
  return [row(names), ...rows].join('\n');
}

await withPage(values.page, runMs, async (url, folder) => {
  await using opened = new Tabs(folder);
  const pages = await opened.open(`${url}/#/r/load`, tabs, Number(values.profiles), countSends);
  // Connects each page with the one before it and the one after it.
  if (load.bare) for (const [at, page] of pages.entries()) await connect(page, [pages[(at + 1) % tabs] ?? page]);
  const all = values.sweep ? await sweep(pages) : [];
  if (!values.sweep) for (let round = 0; round < Number(values.rounds); round++) all.push(await openLoop(pages, load));
  console.log(values.json ? JSON.stringify(all) : tableOf(all));
});
