/** The works of the contest on a list of items. Each is done once by one store, and gives the figures of its rows. */
import { setTimeout as sleep } from 'node:timers/promises';
import type { Page } from '@playwright/test';
import { meterCpu } from '../cpu-time.ts';
import { quantiles } from '../figures.ts';
import type { Arrival } from './contender.ts';
import { type Entrant, newRoom, type Rows, type Work } from './works.ts';

const rallies = { warming: 50, measured: 150 };
/** The items that change while a tab is away. */
const changes = 10;
/** The additions of one measurement. */
const additions = 50;
/** In ms. Within this time a store has written its last changes to the disk, and has ended its repairs. */
const restMs = 1500;

const msOf = ({ all }: Arrival): number => all ?? Number.POSITIVE_INFINITY;

/** The first tab adds the items. Resolves when all tabs show them, and are at rest. */
async function fill(pages: readonly Page[], count: number): Promise<void> {
  await pages[0]?.evaluate((count) => todos.fill(count), count);
  for (const page of pages) {
    const hasAll = await page.evaluate((count) => todos.until(() => todos.list.size() === count), count);
    if (!hasAll) throw new Error(`a tab has not got the ${count} items`);
  }
  await sleep(restMs);
}

/** Two of six tabs rename an item in turns, each when it has seen the edit of the other. The other four follow. */
async function edit({ devices, port }: Entrant): Promise<Rows> {
  const rally = async ([side, count]: readonly [number, number]): Promise<number[]> => {
    const times: number[] = [];
    for (let at = 0; at < count; at++) {
      const start = performance.now();
      if (side === 0) void todos.list.rename(`${2 * at}`, 'seen');
      if (!(await todos.until(() => todos.list.titleOf(`${2 * at + 1 - side}`) === 'seen')))
        throw new Error('an edit was not seen');
      if (side === 1) void todos.list.rename(`${2 * at + 1}`, 'seen');
      times.push((performance.now() - start) / 2);
    }
    return times;
  };
  const pages = await devices.linked(newRoom(port), 6);
  const count = rallies.warming + rallies.measured;
  await fill(pages, 2 * count);
  const [times = []] = await Promise.all([
    pages.at(0)?.evaluate(rally, [0, count] as const),
    pages.at(-1)?.evaluate(rally, [1, count] as const),
  ]);
  return { 'an edit is seen in another of 6 tabs, ms': quantiles(times.slice(rallies.warming)).p50 };
}

/** The bytes of the page's objects and buffers, after a garbage collection. */
async function heapOf(page: Page): Promise<number> {
  const session = await page.context().newCDPSession(page);
  await session.send('HeapProfiler.collectGarbage');
  const { usedSize, backingStorageSize } = await session.send('Runtime.getHeapUsage');
  await session.detach();
  return usedSize + backingStorageSize;
}

/** Two tabs have the items. One of them goes, misses some changes, and returns. Then a third tab comes with an empty profile. */
const items =
  (count: number) =>
  async ({ devices, port }: Entrant): Promise<Rows> => {
    const room = newRoom(port);
    const [staying, returning] = await devices.linked(room, 2);
    if (staying === undefined || returning === undefined) throw new Error('there are two tabs');
    const emptyHeap = await heapOf(returning);
    await fill([staying, returning], count);

    await returning.goto('about:blank');
    const ids = Array.from({ length: changes }, (_, at) => `${at}`);
    await staying.evaluate(
      (ids) => Promise.all(ids.map((id) => todos.list.rename(id, 'missed'))).then(() => undefined),
      ids,
    );
    const returned = await devices.load(returning, { ...room, keys: count });
    const hasCaughtUp = await returning.evaluate(
      (ids) => todos.until(() => ids.every((id) => todos.list.titleOf(id) === 'missed')),
      ids,
    );
    await sleep(restMs);
    const bytes = hasCaughtUp ? await returning.evaluate(() => wires.bytes()) : Number.POSITIVE_INFINITY;
    const heap = await heapOf(returning);

    const { arrival } = await devices.open({ ...room, keys: count });
    const of = `${count.toLocaleString('en')} items`;
    return {
      [`${of}: a new tab has them, ms`]: msOf(arrival),
      [`${of}: a returning tab shows them, ms`]: msOf(returned),
      [`${of}: catching up on ${changes} changes, kB`]: bytes / 1e3,
      [`${of}: memory above an empty list, MB`]: (heap - emptyHeap) / 1e6,
    };
  };

/** The processor time of the page's thread, in ms, for one of several additions. */
async function additionMs(page: Page, first: number, isRead: boolean): Promise<number> {
  const session = await page.context().newCDPSession(page);
  await session.send('Performance.enable', { timeDomain: 'threadTicks' });
  const add = async ([first, count, isRead]: readonly [number, number, boolean]): Promise<void> => {
    for (let at = 0; at < count; at++) {
      await todos.fill(1, first + at);
      if (isRead) todos.list.size();
    }
  };
  await page.evaluate(add, [first, additions, isRead] as const);
  const { metrics } = await session.send('Performance.getMetrics');
  await session.detach();
  return (1000 * (metrics.find(({ name }) => name === 'TaskDuration')?.value ?? Number.NaN)) / additions;
}

/** A lone tab with a subscriber adds items to a short list, and to one that is nearly as long as a collection may be. */
async function add({ devices, port }: Entrant): Promise<Rows> {
  const { page } = await devices.open(newRoom(port));
  const rows: Record<string, number> = {};
  let size = 0;
  for (const count of [1000, 50_000]) {
    const filled = count - 2 * additions;
    await page.evaluate(([more, first]) => todos.fill(more, first), [filled - size, size] as const);
    await sleep(restMs);
    const of = `${count.toLocaleString('en')} items: one addition`;
    rows[`${of}, ms`] = await additionMs(page, filled, false);
    rows[`${of} and a look at the list, ms`] = await additionMs(page, filled + additions, true);
    size = count;
  }
  return rows;
}

/** A lone tab adds a long list at once, adds single items, and reloads. Then a new tab gets the list, which y-webrtc cannot send. */
async function longList({ devices, port, isLocal }: Entrant): Promise<Rows> {
  const room = newRoom(port);
  const count = 20_000;
  const of = `${count.toLocaleString('en')} items`;
  const arrive = async (page: Page, title: string): Promise<Rows> => {
    await sleep(restMs);
    const usedMs = await meterCpu(page);
    const arrival = await devices.load(page, { ...room, keys: count }, 0);
    await sleep(restMs);
    return { [`${of}: ${title}, ms`]: msOf(arrival), [`${of}: ${title}, CPU ms`]: await usedMs() };
  };
  const { page } = await devices.open(room);
  await sleep(restMs);
  const usedMs = await meterCpu(page);
  const { loop, all, task } = await page.evaluate((count) => todos.fillAtOnce(count), count);
  await sleep(2 * restMs);
  const adding = {
    [`${of}: adding them at once, ms`]: all,
    [`${of}: adding them at once, CPU ms`]: await usedMs(),
    [`${of}: the caller's loop, ms`]: loop,
    [`${of}: the longest task without that loop, ms`]: task,
    [`${of}: one addition and a look at the list, ms`]: await additionMs(page, count, true),
  };
  await page.goto('about:blank');
  const returning = await arrive(page, 'a returning tab shows them');
  if (isLocal) return { ...adding, ...returning };
  return { ...adding, ...returning, ...(await arrive(await devices.blank(), 'a new tab has them')) };
}

/** tabring-visit.ts does the work. */
async function visit({ devices, port }: Entrant): Promise<Rows> {
  const { arrival } = await devices.open(newRoom(port));
  return { 'an offline edit is kept, ms after a link with 100 ms round trips': msOf(arrival) };
}

/** The floor's list has no network. */
const without = ['floor'];

export const listWorks: Readonly<Record<string, Work>> = {
  edit: { page: 'list', run: edit, times: 1, without },
  'items-500': { page: 'list', run: items(500), times: 3, without },
  'items-1000': { page: 'list', run: items(1000), times: 3, without },
  'items-10000': { page: 'list', run: items(10_000), times: 1, without },
  'long-list': { page: 'long-list', run: longList, times: 1 },
  add: { page: 'list', run: add, times: 1, without },
  visit: { page: 'visit', run: visit, times: 1 },
};
