/** The steps of a search in real tabs, on a page with and without a merge bug. */
import { expect } from '@playwright/test';
import { json } from '../../src/index.ts';
import { TabRing, tabOf } from '../../src/testing/playwright.ts';
import { type Calls, type Step, search } from '../../src/testing/search/index.ts';
import { test as base } from '../support/fixtures.ts';
import { mergingList } from '../support/merging-list.ts';

const test = base.extend<{ ring: TabRing }>({
  ring: async ({ browser }, use) => {
    const ring = new TabRing(browser, tabOf);
    await use(ring);
    await ring.close();
  },
});

test.describe.configure({ mode: 'parallel' });

test('the steps that a search has found fail in real tabs, and the timeline marks the merge', async ({
  ring,
  server,
}) => {
  const { replay } = await search({
    store: { codec: json<string[]>() },
    open: (store) => store,
    actions: { add: (store, { id }) => store.update('list', ([first = []]) => [...first, `item ${id}`]) },
    read: async (store) => (await store.get('list')).values.flat().sort(),
    check: mergingList.check,
  }).catch((error) => error);
  await ring.open(1, { url: `${server.url}/merging.html?bug` });
  const timeline =
    /cut tab 1 \| tab 2.*tab 1 writes "list": \["item \d+"\].*heal.*merges "list".*\n +! +DROPPED "item/s;
  await expect(ring.play({ ...mergingList, ...replay })).rejects.toThrow(
    new RegExp(`is lost.*${timeline.source}`, 's'),
  );

  await ring.close();
  const report = new Map<string, string>();
  await ring.attachReport({ attach: async (name, options) => void report.set(name, String(options?.body)) });
  expect(report.get('tabring-timeline')).toMatch(timeline);
});

test('the timeline has a write that a page makes as soon as its store is open', async ({ ring, server }) => {
  const writeAtOnce = () =>
    Object.defineProperty(globalThis, 'tabring', {
      configurable: true,
      set(value) {
        Object.defineProperty(globalThis, 'tabring', { value });
        void value.put('first', ['tea']);
      },
    });
  const [ada] = await ring.open(1, { url: `${server.url}/merging.html`, scripts: [writeAtOnce] });
  await ada.store.evaluate((store) => store.delete('first'));
  const timeline = async () => {
    const report: unknown[] = [];
    await ring.attachReport({ attach: async (_, options) => void report.push(options?.body) });
    return report.at(-1);
  };
  await expect.poll(timeline).toMatch(/tab 1 writes "first": \["tea"\].*tab 1 deletes "first"/s);
});

test('each kind of step runs in real tabs', { tag: '@all' }, async ({ ring, server }) => {
  test.slow();
  const add = (tab: number, id: number, more = {}): Step => ({ action: 'add', tab, id, ...more });
  const steps: Step[] = [
    { fault: 'clock', tab: 2, ms: 86_400_000 },
    {
      fault: 'cut',
      groups: [
        [1, 2],
        [2, 3],
      ],
      nextMs: 0,
    },
    ...[add(1, 1, { nextMs: 0 }), add(1, 2, { nextMs: 0 }), add(3, 3)],
    { fault: 'stall', tab: 3, ms: 2000, nextMs: 0 },
    { fault: 'cutOneWay', groups: [[1], [2, 3]], nextMs: 0 },
    add(3, 4, { nextMs: 0 }),
    { fault: 'reload', tab: 2, nextMs: 0 },
    { fault: 'heal' },
    { fault: 'slow', groups: [[1], [2, 3]], ms: 200, nextMs: 0 },
    add(1, 5),
    { fault: 'crash', tab: 1 },
    add(1, 6),
  ];
  let told: Calls | undefined;
  const check: typeof mergingList.check = (items, calls) => {
    told = calls;
    return mergingList.check(items, calls);
  };
  const [first] = await ring.open(1, { url: `${server.url}/merging.html` });
  const { page } = first;
  await ring.play({ ...mergingList, check, steps });
  expect(told?.acknowledged.map(({ id }) => id).sort()).toEqual([1, 2, 3, 4, 5, 6]);
  expect(first.page).not.toBe(page);
  for (const { page } of ring.tabs) expect(await page.evaluate(() => new Date().constructor === Date)).toBe(true);
  const times = await Promise.all(ring.tabs.map(({ page }) => page.evaluate(() => Date.now())));
  expect(times.map((time) => Math.abs(Math.round((time - Date.now()) / 86_400_000))).sort()).toEqual([0, 0, 1]);
});

for (const seed of Array.from({ length: Number(process.env.SEEDS ?? 2) }, (_, at) => at + 1))
  test(`the steps of seed ${seed} pass with a correct merge`, { tag: '@all' }, async ({ ring, server }) => {
    test.slow();
    await ring.open(1, { url: `${server.url}/merging.html` });
    await ring.play({ ...mergingList, seed });
    expect(ring.tabs).toHaveLength(3);
  });

test('heal ends all faults as the callback of a call that opens tabs', async ({ ring, server }) => {
  const heal: () => Promise<void> = ring.heal.bind(ring);
  const [ada] = await ring.open(1, { url: `${server.url}/merging.html` });
  const url = ada.page.url();
  for (const open of [() => ring.open(1, { url }), () => Promise.all([ring.openIn(ada.page.context(), { url })])]) {
    await ring.offline(ada);
    await open().then(heal);
    expect(await ada.page.evaluate(() => navigator.onLine)).toBe(true);
  }
  const more = await ring.open(1, { url });
  await ring.cut([ada], more);
  await expect(ring.heal(more)).rejects.toThrow('would heal nothing');
});
