/**
 * `npm run bench -- hall`: a crowd of real tabs, each with a storage of its own. It measures how long all take to have their links,
 * whether an Add in each tab within one second counts, and the share of a core that the idle room takes.
 *
 *   --tabs N       the size of the room (60)
 *   --every MS     the time from the opening of one tab to the next (250)
 *   --alone        tabs with a store alone (alone.ts), without the demo's interface. Sixty demos overload two cores
 *   --seconds N    length of the idle measurement (20)
 *
 * Fails if a tab lacks its links or an addition in the end.
 */
import { setTimeout as sleep } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import { type Browser, chromium, type Page } from '@playwright/test';
import { launchOptionsWithout } from '../e2e/support/launch.ts';
import '../e2e/support/tab.ts';
import { buildAlone } from './build-alone.ts';
import { withFolder, withPage } from './served.ts';

const { values } = parseArgs({
  options: {
    tabs: { type: 'string', default: '60' },
    every: { type: 'string', default: '250' },
    alone: { type: 'boolean', default: false },
    seconds: { type: 'string', default: '20' },
  },
});
const tabs = Number(values.tabs);
const seconds = Number(values.seconds);
/** In ms. */
const times = { run: 600_000, state: 120_000, poll: 1000, settle: 15_000, lead: 3000, presses: 1000 };

/** Returns the seconds until the condition holds in all pages at once. */
async function until(pages: readonly Page[], holds: (tabs: number) => boolean, since: number): Promise<string> {
  let missing = pages.length;
  for (let look = 0; Date.now() - since < times.state; look++) {
    // One after the other, and only as far as needed: looking takes processor time, too.
    missing = pages.length;
    for (const page of pages.toReversed()) {
      if (!(await page.evaluate(holds, tabs))) break;
      missing -= 1;
    }
    if (missing === 0) return `${((Date.now() - since) / 1000).toFixed(1)} s`;
    if (look % 5 === 4) console.error(`  ${missing} tabs to go`);
    await sleep(times.poll);
  }
  const advice = 'If all cores were busy, pass --alone, or fewer --tabs';
  throw new Error(`${missing} tabs have not got there within ${times.state / 1000} s. ${advice}`);
}

/** In a page: whether its node reaches all members, and as a visitor in a crowd has its gateways. */
function isLinked(tabs: number): boolean {
  if (!('tabring' in globalThis)) return false;
  const { self, members, crowd } = tabring.view();
  const present = members.filter(({ status }) => status !== 'left' && status !== 'out');
  const hasGateways = !self.visits || tabs <= 12 || crowd?.gateways.length === 2;
  return hasGateways && present.length >= 5 && present.every(({ status }) => status === 'up');
}

async function cpuSeconds(browser: Browser): Promise<number> {
  const session = await browser.newBrowserCDPSession();
  const { processInfo } = await session.send('SystemInfo.getProcessInfo');
  await session.detach();
  return processInfo.reduce((sum, { cpuTime }) => sum + cpuTime, 0);
}

/** Each tab adds one item at its moment within the second. Returns when the first one does. */
async function press(pages: readonly Page[]): Promise<number> {
  const find = (page: Page) =>
    values.alone ? undefined : page.getByRole('button', { name: 'Add Honey' }).elementHandle();
  const buttons = await Promise.all(pages.map(find));
  const first = Date.now() + times.lead;
  const add = ([button, at, index]: readonly [unknown, number, number]): void => {
    const update = () => tabring.update('list', (lists) => [...new Set([...lists.flat(), index])]);
    setTimeout(() => (button instanceof HTMLElement ? button.click() : update()), at - Date.now());
  };
  const momentOf = (index: number): number => first + (index * times.presses) / pages.length;
  await Promise.all(pages.map((page, index) => page.evaluate(add, [buttons[index], momentOf(index), index] as const)));
  return first;
}

/** In a page: notes how many items it shows, or its watcher has heard of. */
async function countItems(element: Element | undefined): Promise<void> {
  if (element) {
    Object.defineProperty(globalThis, 'items', { get: () => Number.parseInt(element.textContent, 10) });
    return;
  }
  for await (const { values } of tabring.watch('list'))
    Object.assign(globalThis, { items: new Set(values.flat()).size });
}

async function measure(address: string): Promise<void> {
  const browser = await chromium.launch(launchOptionsWithout('WebRtcHideLocalIpsWithMdns'));
  try {
    const pages: Page[] = [];
    while (pages.length < tabs) {
      const page = await browser.newPage({ viewport: { width: 390, height: 780 } });
      // The compiler adds calls of this function to code that is sent to a page.
      await page.addInitScript('globalThis.__name = (value) => value');
      page.on('pageerror', (error) => console.error(`  in a page: ${error.message}`));
      pages.push(page);
    }
    await pages[0]?.goto(address);
    await pages[0]?.waitForFunction(() => 'tabring' in globalThis);
    const opened = Date.now();
    const before = await cpuSeconds(browser);
    const open = (page: Page, at: number) =>
      sleep(at * Number(values.every)).then(() => page.goto(address, { timeout: times.state }));
    await Promise.all(pages.slice(1).map(open));
    console.log(`${tabs} pages are loaded: ${((Date.now() - opened) / 1000).toFixed(1)} s`);
    console.log(
      `all are linked: ${await until(pages, isLinked, opened)}, with ${((await cpuSeconds(browser)) - before).toFixed(0)} s of processor time`,
    );
    for (const page of pages) {
      const count = values.alone ? undefined : await page.getByTestId('item-count').elementHandle();
      // A watch ends with its page.
      page.evaluate(countItems, count).catch(() => undefined);
    }
    await sleep(times.settle);
    const idle = await cpuSeconds(browser);
    await sleep(seconds * 1000);
    console.log(`idle: ${((100 * ((await cpuSeconds(browser)) - idle)) / seconds).toFixed(0)}% of a core`);
    const views = await Promise.all(pages.map((page) => page.evaluate(() => tabring.view())));
    const links = (visits: boolean): number[] =>
      views
        .filter(({ self }) => self.visits === visits)
        .map((view) => view.links.filter(({ state }) => state === 'open').length);
    console.log(`links of members: ${links(false).join(', ')}; of a visitor at most ${Math.max(0, ...links(true))}`);
    const hasAll = (tabs: number): boolean => Reflect.get(globalThis, 'items') === tabs;
    console.log(
      `each tab has all ${tabs} additions: ${await until(pages, hasAll, await press(pages))} after the first`,
    );
  } finally {
    await browser.close();
  }
}

if (values.alone)
  await withFolder(times.run, async (folder) => {
    await buildAlone(folder);
    await withPage(folder, times.run, (url) => measure(`${url}/alone.html#hall`));
  });
else await withPage(undefined, times.run, (url) => measure(`${url}/#/r/hall/cart/main`));
