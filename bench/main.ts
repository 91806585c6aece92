/**
 * `npm run bench`: the latency of requests in real tabs with real disks, compared with the floors of the platform.
 * Floors and requests are measured in turns, so that other work on the machine affects both alike. Then Tabring
 * beside other stores, see peers/contest.ts.
 *
 *   --only NAMES     some of: requests; the works seen, arrive, bulk, cut, outage, edit, items-500, items-1000,
 *                    items-10000, long-list, add, visit, keystroke, text-100k, text-5m, keystrokes-100k,
 *                    open-50, open-sealed, open-1000, open-10000, open-beside-10000, open-beside-40000, open-deleted;
 *                    the stores floor, y-webrtc, y-websocket, pouchdb, tabring, tabring-yjs, beside
 *   --times N        how often each store does each work
 *   --built          takes the packages in lib/ as they are, instead of building them
 *   --page FOLDER    measures the requests of the page that was built there, instead of building it
 *   --beside FOLDER  another checkout of Tabring, with its packages, as one more store
 *   --json           one JSON line instead of tables
 */
import { parseArgs } from 'node:util';
import type { Page } from '@playwright/test';
import { type Figures, quantiles, type Ratios, ratiosOf, tableOf } from './figures.ts';
import { bare, connect } from './floors.ts';
import { type Contest, contest, contestTable } from './peers/contest.ts';
import { freshKeys, gets, overheardPuts, puts, throughput, updates } from './requests.ts';
import { withFolder, withPage } from './served.ts';
import { Tabs } from './tabs.ts';

interface Layout {
  readonly name: string;
  readonly tabs: number;
  readonly profiles: number;
}

const layouts: readonly Layout[] = [
  { name: '3 tabs, one profile', tabs: 3, profiles: 1 },
  { name: '5 tabs, one profile', tabs: 5, profiles: 1 },
  { name: '3 tabs, three profiles', tabs: 3, profiles: 3 },
];

const rounds = 10;
const perRound = 50;
const bytes = 300;
const inFlight = 32;
/** No round begins after this time. */
const layoutMs = 14_000;
const runMs = 240_000;
const contestMs = 2_400_000;
/** Requests of each kind before the measurement. After some hundred, the page's compiler is still at work. */
const warming = 3000;

async function measure(url: string, folder: string, { name, tabs, profiles }: Layout): Promise<Figures> {
  await using opened = new Tabs(folder);
  const [near, ...others] = await opened.open(`${url}/#/r/bench-${tabs}-${profiles}`, tabs, profiles);
  if (near === undefined || others.length < 2) throw new RangeError('a layout has three tabs or more');
  await connect(near, others.slice(0, 2));
  await warmUp(near, tabs > 3);
  const end = performance.now() + layoutMs;

  const all: { [name in 'roundTrip' | 'bareGet' | 'barePut' | 'put' | 'overheard' | 'get' | 'update']: number[] } = {
    roundTrip: [],
    bareGet: [],
    barePut: [],
    put: [],
    overheard: [],
    get: [],
    update: [],
  };
  const forwarded: number[] = [];
  for (let round = 0; round < rounds && performance.now() < end; round++) {
    all.roundTrip.push(...(await bare(near, 'round trip', perRound, bytes)));
    all.barePut.push(...(await bare(near, 'put', perRound, bytes)));
    const keys = await freshKeys(near, perRound, true);
    all.put.push(...(await puts(near, keys)));
    all.overheard.push(...(await overheardPuts(near, await freshKeys(near, perRound, true))));
    forwarded.push(...(await puts(near, await freshKeys(near, tabs > 3 ? perRound : 0, false))));
    all.bareGet.push(...(await bare(near, 'get', perRound, bytes)));
    all.get.push(...(await gets(near, keys)));
    all.update.push(...(await updates(near, 'updated', perRound)));
  }
  return {
    layout: name,
    roundTrip: quantiles(all.roundTrip),
    bareGet: quantiles(all.bareGet),
    barePut: quantiles(all.barePut),
    put: quantiles(all.put),
    overheard: quantiles(all.overheard),
    forwarded: forwarded.length > 0 ? quantiles(forwarded) : undefined,
    get: quantiles(all.get),
    update: quantiles(all.update),
    throughput: await throughput(near, await freshKeys(near, rounds * perRound, true), inFlight),
  };
}

/** Warms the page up: users keep a tab for hours, not only for its first seconds. */
async function warmUp(page: Page, forwards: boolean): Promise<void> {
  const keys = await freshKeys(page, warming, true);
  await puts(page, keys);
  await gets(page, keys);
  // This tab owns none of these keys.
  if (forwards) await puts(page, await freshKeys(page, warming, false));
  await throughput(page, await freshKeys(page, 2 * perRound, true), inFlight);
  for (const request of ['get', 'put'] as const) await bare(page, request, perRound, bytes);
}

const { values: options } = parseArgs({
  options: {
    json: { type: 'boolean' },
    page: { type: 'string' },
    only: { type: 'string' },
    beside: { type: 'string' },
    times: { type: 'string' },
    built: { type: 'boolean' },
  },
});
const only = options.only?.split(',');
const times = options.times === undefined ? undefined : Number(options.times);
if (times !== undefined && !(Number.isInteger(times) && times > 0))
  throw new RangeError(`--times takes a whole number above 0, not ${options.times}`);
const requests: (Figures & { readonly ratios: Ratios })[] = [];
let peers: Contest = {};

if (only === undefined || only.includes('requests'))
  await withPage(options.page, runMs, async (url, folder) => {
    for (const layout of layouts) {
      const figures = await measure(url, folder, layout);
      requests.push({ ...figures, ratios: ratiosOf(figures) });
      if (!options.json) console.log(`${tableOf(figures)}\n`);
    }
  });
if (options.only !== 'requests')
  await withFolder(contestMs, async (folder) => {
    const measured = options.json ? () => undefined : console.log;
    peers = await contest(folder, { only, beside: options.beside, times, isBuilt: options.built === true, measured });
    if (!options.json) console.log(`\n${contestTable(peers)}`);
  });
if (options.json) console.log(JSON.stringify({ requests, peers }));
