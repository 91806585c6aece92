/**
 * `npm run bench -- load`: the highest rate of requests at which a ring meets Dynamo's service level for two minutes, beside bare tabs.
 * Half of the requests are puts. Each run has a new browser, whose tabs share one profile. The whole search takes about an hour.
 *
 *   --tabs N,…       the sizes of the rings (3,5,8)
 *   --only NAMES     some of: tabring, floor, beside
 *   --rates N,…      runs these rates, in requests per second, instead of searching
 *   --times N        repeats it all (1)
 *   --seconds N      the length of a whole run (120)
 *   --built          takes the packages in lib/ as they are, instead of building them
 *   --beside FOLDER  another checkout of Tabring, with its packages, as one more store
 */
import { resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { row } from '../figures.ts';
import { type Bundled, filesOf, thisCheckout } from '../peers/bundles.ts';
import { Devices } from '../peers/devices.ts';
import { servePages } from '../peers/servers.ts';
import { serveSignaling } from '../peers/signaling.ts';
import { newRoom } from '../peers/works.ts';
import { withFolder } from '../served.ts';
import { highestRate, type Trial } from './level.ts';
import { type Outcome, run } from './run.ts';

const { values } = parseArgs({
  options: {
    tabs: { type: 'string', default: '3,5,8' },
    only: { type: 'string' },
    rates: { type: 'string' },
    times: { type: 'string', default: '1' },
    seconds: { type: 'string', default: '120' },
    built: { type: 'boolean', default: false },
    beside: { type: 'string' },
  },
});

function numbersOf(option: 'tabs' | 'rates' | 'times' | 'seconds', least: number): number[] {
  const numbers = values[option]?.split(',').map(Number) ?? [];
  if (numbers.every((number) => Number.isInteger(number) && number >= least)) return numbers;
  throw new RangeError(`--${option} takes whole numbers from ${least}, not ${values[option]}`);
}

const sizes = numbersOf('tabs', 3);
const rates = numbersOf('rates', 1);
const [times = 1] = numbersOf('times', 1);
const [seconds = 1] = numbersOf('seconds', 1);
const lengths = { short: Math.min(10, seconds), whole: seconds };
const benchMs = times * 4 * 3_600_000;

const scripts = { load: '../load/tabring-page.ts' };
const known: Bundled[] = [
  { name: 'tabring', scripts, checkout: thisCheckout },
  { name: 'floor', scripts: { load: '../load/floor-page.ts' } },
  ...(values.beside === undefined ? [] : [{ name: 'beside', scripts, checkout: resolve(values.beside) }]),
];
const stores = (values.only?.split(',') ?? known.map(({ name }) => name)).map((wanted) => {
  const store = known.find(({ name }) => name === wanted);
  if (store) return store;
  throw new RangeError(`--only knows no '${wanted}': choose from ${known.map(({ name }) => name).join(', ')}`);
});

const columns = ['level', 'seconds', 'late gets', 'late puts', 'failed', 'get p99.9', 'put p50', 'put p99.9', 'CPU'];

function cellsOf({ isMet, seconds, lateGets, latePuts, failed, get, put, cpuMs }: Outcome): string[] {
  const verdict = seconds < lengths.whole ? 'so far' : 'met';
  const figures = [seconds, lateGets, latePuts, failed, get.p999, put.p50, put.p999].map((each) => each.toFixed(0));
  return [isMet ? verdict : 'missed', ...figures, cpuMs.toFixed(2)];
}

/** The stores take turns, since a machine's speed changes within minutes. */
async function compare(tabs: number, trialOf: (name: string) => Trial): Promise<void> {
  for (const rate of rates) for (const { name } of stores) await trialOf(name)(rate, 'whole');
  if (rates.length > 0) return;
  const highest = new Map<string, number | undefined>();
  for (const { name } of stores) highest.set(name, await highestRate(trialOf(name)));
  const floor = highest.get('floor');
  for (const [name, rate] of highest) {
    const ratio = name !== 'floor' && rate && floor ? `, ${(rate / floor).toFixed(2)} of the floor` : '';
    console.log(`highest rate of ${name} with ${tabs} tabs: ${rate ?? 'none'}${ratio}`);
  }
}

await withFolder(benchMs, async (folder) => {
  using pages = await servePages(await filesOf(stores, values.built));
  const origin = `http://127.0.0.1:${pages.port}`;
  const signaling = await serveSignaling(stores, origin);
  const trialOf =
    (name: string, tabs: number): Trial =>
    async (rate, length) => {
      await using devices = new Devices(folder, `${origin}/${name}/load/`);
      const ring = await devices.ofOneProfile(newRoom(signaling.portOf(name)), tabs);
      const outcome = await run(ring, { rate, seconds, endAfter: lengths[length] });
      console.log(row([`${name}, ${tabs} tabs, ${rate}/s`, ...cellsOf(outcome)]));
      return outcome.isMet;
    };
  try {
    console.log(row(['times in ms a request', ...columns]));
    for (const tabs of Array.from({ length: times }, () => sizes).flat())
      await compare(tabs, (name) => trialOf(name, tabs));
  } finally {
    await signaling.close();
  }
});
