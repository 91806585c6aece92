/**
 * `npm run bench -- search`: how many histories of three tabs and twelve steps a minute the search plays, beside `ring.play` in real tabs.
 * The applications take turns, and the CPU time of real tabs is that of the browser's processes that are left at the end of a history.
 *
 *   --runs N        histories of each application in virtual time
 *   --real N        histories in real tabs
 */
import { parseArgs } from 'node:util';
import { chromium } from '@playwright/test';
import buildPage from '../e2e/support/build-page.ts';
import { pageFolder } from '../e2e/support/fixtures.ts';
import { launchOptions } from '../e2e/support/launch.ts';
import { mergingList } from '../e2e/support/merging-list.ts';
import { startServer } from '../signaling-server/server.ts';
import { TabRing, tabOf } from '../src/testing/playwright.ts';
import { counting, rightApps, wrongApps } from '../src/testing/search/apps.fixture.ts';
import { search } from '../src/testing/search/index.ts';
import { meterCpu } from './cpu-time.ts';
import { row } from './figures.ts';

const { values } = parseArgs({
  options: { runs: { type: 'string', default: '300' }, real: { type: 'string', default: '5' } },
});
const [runs, realRuns] = [Number(values.runs), Number(values.real)];
const turns = 3;

interface Cost {
  wallMs: number;
  cpuMs: number;
}

/** Adds the cost of `work` in this process to `cost`. */
async function measure(work: () => Promise<unknown>, cost: Cost = { wallMs: 0, cpuMs: 0 }): Promise<Cost> {
  const [began, before] = [performance.now(), process.cpuUsage()];
  await work();
  const { user, system } = process.cpuUsage(before);
  return { wallMs: cost.wallMs + performance.now() - began, cpuMs: cost.cpuMs + (user + system) / 1000 };
}

const print = (name: string, histories: number, { wallMs, cpuMs }: Cost): void =>
  console.log(row([name, ((60_000 * histories) / wallMs).toFixed(1), (cpuMs / histories).toFixed(0)]));

console.log(row(['search', 'a minute', 'CPU ms each']));
const costs = new Map<string, Cost>();
const perTurn = Math.ceil(runs / turns);
for (let turn = 0; turn < turns; turn++)
  for (const [name, open] of Object.entries(rightApps)) {
    const options = { ...counting(open), seed: 1 + turn * perTurn, runs: perTurn };
    costs.set(name, await measure(() => search(options), costs.get(name)));
  }
for (const [name, cost] of costs) print(name, turns * perTurn, cost);

const removePage = await buildPage();
const server = await startServer({ dist: pageFolder() });
const browser = await chromium.launch(launchOptions);
try {
  const ring = new TabRing(browser, tabOf);
  const page = { url: `${server.url}/merging.html` };
  let browserMs = 0;
  const { wallMs, cpuMs } = await measure(async () => {
    for (let seed = 1; seed <= realRuns; seed++) {
      const [first] = await ring.open(1, page);
      const usedMs = await meterCpu(first.page);
      await ring.open(2, { ...page, url: first.page.url() });
      await ring.play({ ...mergingList, seed });
      browserMs += await usedMs();
      await ring.close();
    }
  });
  print('a list in real tabs', realRuns, { wallMs, cpuMs: cpuMs + browserMs });
} finally {
  await browser.close();
  await server.close();
  await removePage();
}

console.log(row(['\nto find and shrink', 'steps left', 'CPU ms']));
for (const [name, open] of Object.entries(wrongApps)) {
  let steps = Number.NaN;
  const { cpuMs } = await measure(() =>
    search(counting(open)).catch(({ replay }) => {
      steps = replay.steps.length;
    }),
  );
  console.log(row([name, String(steps), cpuMs.toFixed(0)]));
}
