/** The fixture's faults of single paths, and its crashes. Each test fails if its fault does nothing. */
import { expect, type Page } from '@playwright/test';
import type { FaultPort } from '../../src/api/fault-port.ts';
import type { OpenOptions, RingTab, TabRing } from '../../src/testing/playwright.ts';
import { test } from '../support/kept-list.ts';

const add = ({ page }: RingTab, id: string) => page.evaluate((id) => invitedPage.list.set(id, { title: id }), id);
const itemsOf = ({ page }: RingTab) => page.evaluate(() => [...invitedPage.list.snapshot().items.keys()].sort());
const expectItems = (tab: RingTab, ...items: string[]) => expect.poll(() => itemsOf(tab)).toEqual(items);
const notes = () => test.info().annotations.map(({ description }) => description);
const cutsOf = ({ store }: RingTab) =>
  store.evaluate((store) => store.view().links.flatMap(({ peer, state }) => (state === 'cut' ? peer : [])));

async function devices<N extends number>(ring: TabRing, others: N, options: OpenOptions) {
  const [first] = await ring.open(1, options);
  const rest = await ring.open(others, { ...options, url: first.page.url() });
  await ring.agreed();
  return [first, rest] as const;
}

async function faultsOf(ring: TabRing): Promise<string> {
  const report = new Map<string, string>();
  await ring.attachReport({ attach: async (name, options) => void report.set(name, String(options?.body)) });
  return report.get('tabring-faults') ?? '';
}

/** In ms, from the write until the reader's list has the item. Both pages have this machine's clock. */
async function travelMs(writer: RingTab, reader: RingTab, id: string): Promise<number> {
  const arrival = reader.page.waitForFunction((id) => invitedPage.list.snapshot().items.has(id) && Date.now(), id);
  const from = Date.now();
  await add(writer, id);
  return Number(await (await arrival).jsonValue()) - from;
}

async function crashByItself(page: Page): Promise<void> {
  const session = await page.context().newCDPSession(page);
  await Promise.all([page.waitForEvent('crash'), void session.send('Page.crash').catch(() => undefined)]);
}

test('a slow path to the keeper delays both directions, also after a reload', async ({ ring, url }) => {
  const [ada] = await ring.open(1, { url });
  await add(ada, 'bread');
  await ring.synced(ada);
  await ring.slow(400, [ada], [ring.keeper]);
  await ring.reload(ada);
  await ring.synced(ada);
  const from = performance.now();
  await add(ada, 'tea');
  await ada.page.waitForFunction(() => invitedPage.library.openSync(tabring).snapshot().unsynced === 0);
  expect(performance.now() - from).toBeGreaterThan(800);
  await ring.heal();
  expect(notes()).toEqual([]);
});

test('the keeper carries nothing around a one-way cut, but may be a bridge', async ({ ring, url }) => {
  const [ada, [ben]] = await devices(ring, 1, { url });
  await add(ada, 'bread');
  await Promise.all([ring.synced(ada), ring.synced(ben)]);
  await ring.cutOneWay([ada], [ben]);
  await Promise.all([add(ada, 'tea'), add(ben, 'milk')]);
  await ring.synced(ben);
  await expect(ring.synced(ada, { timeout: 0 })).rejects.toThrow('"item/tea" is unsynced');
  expect(await itemsOf(ben)).toEqual(['bread', 'milk']);

  await ring.cut([ada, ring.keeper], [ring.keeper, ben]);
  await ring.heal([ada], [ben]);
  await expectItems(ben, 'bread', 'milk', 'tea');
  expect(await cutsOf(ada)).toEqual([ben.id]);
});

test.describe('without a keeper', () => {
  test.use({ isKept: false });

  test('tabs that share a group talk, and a tab changes sides without a full heal', async ({ ring, url }) => {
    const [ada, [ben, cleo]] = await devices(ring, 2, { url });
    await ring.cut([ada, ben], [ben, cleo]);
    await ring.reload(ben);
    await Promise.all([add(ada, 'tea'), add(cleo, 'milk')]);
    await expectItems(ben, 'milk', 'tea');
    expect(await Promise.all([ada, ben, cleo].map(cutsOf))).toEqual([[cleo.id], [], [ada.id]]);
    await ring.converged();

    await ring.cut([ada, ben], [cleo]);
    await ring.heal([cleo, ben], [ben, ada]);
    await add(ada, 'rum');
    await expectItems(ben, 'milk', 'rum', 'tea');
    expect(await itemsOf(cleo)).toEqual(['milk', 'tea']);
    await ring.cut([ada], [ben, cleo]);
    await ring.heal([ada, ben], [cleo]);
    await add(ada, 'salt');
    await expectItems(cleo, 'milk', 'rum', 'tea');
    expect(await itemsOf(ben)).toEqual(['milk', 'rum', 'tea']);
    await ring.heal();
    expect(notes()).toEqual([]);
    expect(await faultsOf(ring)).toMatch(/cut tab 1 \| tab 2, tab 3 \| keeper\n.*heal tab 1, tab 2 \| tab 3\n/);
  });

  test('a one-way cut passes the other direction, and survives a reload', async ({ ring, url }) => {
    const [ada, [ben]] = await devices(ring, 1, { url });
    await ring.cutOneWay([ada], [ben]);
    await add(ben, 'milk');
    await expectItems(ada, 'milk');
    await Promise.all([ring.reload(ada), ring.reload(ben)]);
    await add(ada, 'tea');
    await expect(ring.converged({ timeout: 2000 })).rejects.toThrow(/"item\/tea": version \S+ in tab 1; no value/);
    await expect(ring.heal([ben], [ada])).rejects.toThrow(/heal nothing.*\n {2}cutOneWay tab 1 \| tab 2$/);
    await ring.heal([ada], [ben]);
    await expectItems(ben, 'milk', 'tea');
  });

  test('a write that takes the closed direction fails the test', async ({ ring, url }) => {
    const ignoreCuts = (): void =>
      addEventListener('tabring-fault-port', (event) => {
        (event as CustomEvent<FaultPort>).detail.follow = () => undefined;
      });
    const [ada, [ben]] = await devices(ring, 1, { url, scripts: [ignoreCuts] });
    await ring.cutOneWay([ada], [ben]);
    await Promise.all([add(ada, 'tea'), add(ben, 'milk')]);
    await ring.converged();
    await expect(ring.heal([ada], [ben])).rejects.toThrow(/partition:\n {2}"item\/tea": .* found in tab 2\nUnless/);
  });

  test('a slow path delays each direction, and its heal lets the waiting messages pass', async ({ ring, url }) => {
    const [ada, [ben]] = await devices(ring, 1, { url });
    await ring.slow(60_000, [ada], [ben]);
    await ring.slow(700, [ben], [ada]);
    await ring.reload(ben);
    await ring.agreed();
    expect(await travelMs(ada, ben, 'tea')).toBeGreaterThan(700);
    expect(await travelMs(ben, ada, 'milk')).toBeGreaterThan(700);

    await ring.slow(60_000, [ada], [ben]);
    await add(ada, 'rum');
    expect(await itemsOf(ben)).toEqual(['milk', 'tea']);
    await ring.heal([ada], [ben]);
    await expectItems(ben, 'milk', 'rum', 'tea');
    expect(await faultsOf(ring)).toContain('slow 700 ms tab 2 | tab 1 | keeper');
    expect(notes()).toEqual([]);
  });

  test('a call that cannot do what it says rejects, or leaves a note', async ({ ring, url, page }) => {
    const [ada, [ben]] = await devices(ring, 1, { url });
    await expect(ring.cut([ada, ben], [ben])).rejects.toThrow('each pair of these nodes shares a group');
    await expect(ring.cutOneWay([ada], [ada, ben])).rejects.toThrow('both among the senders and');
    await expect(ring.cutOneWay([ada], [])).rejects.toThrow('would cut nothing');
    await expect(ring.slow(0, [ada], [ben])).rejects.toThrow('takes a delay above 0');
    await expect(ring.slow(100, [ada], [ring.keeper])).rejects.toThrow('would slow nothing: the server has no keeper');
    await expect(ring.heal([ada], [ben])).rejects.toThrow('No path is cut or slow');
    await expect(ring.heal([ada], Object(ben))).rejects.toThrow('takes a list of tabs for each side');
    await expect(Reflect.apply(ring.cutOneWay, ring, [[ada], [ben], [ada]])).rejects.toThrow('takes two groups');
    // A callback gets arguments that are no groups.
    await Promise.all([ring.cut([ada], [ben])]).then(ring.heal.bind(ring));
    await expect(ring.heal([ada], [ben])).rejects.toThrow('No path is cut or slow');

    await page.goto(ada.page.url());
    await page.waitForFunction(() => globalThis.tabring);
    const cleo = await ring.adopt(page);
    await expect(ring.slow(100, [ada], [cleo])).rejects.toThrow(/tab 3 has opened its store before.*ring.reload/);
    await ring.reload(cleo);
    await ring.cut([ada], [ben, cleo]);
    await expect(ring.heal([ben, cleo])).rejects.toThrow('would heal nothing');
    await expect(ring.heal(Object(ada))).rejects.toThrow('takes a list of tabs for each side');
    await ring.slow(100, [ada], [cleo]);
    await ring.heal();
    expect(notes()).toEqual(['no message was delayed by slow 100 ms tab 1 | tab 3']);
    // Playwright gives the steps only to reporters.
    const steps: { title: string }[] = Reflect.get(test.info(), '_steps');
    expect(steps.map(({ title }) => title)).toEqual(
      expect.arrayContaining([
        'ring.cutOneWay tab 1 | tab 1, tab 2',
        'ring.slow 100 ms tab 1 | tab 3',
        'ring.heal tab 1 | tab 2',
      ]),
    );
  });

  test('a crash has no goodbye, and the tab reopens with its disk and its faults', async ({ ring, url }) => {
    const notePagehide = (): void => addEventListener('pagehide', () => localStorage.setItem('pagehide', 'yes'));
    const [ada, [ben]] = await devices(ring, 1, { url, scripts: [notePagehide] });
    await ring.cutOneWay([ada], [ben]);
    await add(ben, 'milk');
    const { id, page } = ben;
    await Promise.all([page.waitForEvent('crash'), ring.crash(ben)]);
    const seen = () => ada.store.evaluate((store, id) => store.view().members.find((each) => each.id === id), id);
    await expect.poll(seen).toMatchObject({ status: 'unreachable' });
    expect(await seen()).not.toMatchObject({ closed: true });
    await expect(ring.crash(ben)).rejects.toThrow('tab 2 has crashed. Call ring.reopen first');

    await add(ada, 'tea');
    await ring.reopen(ben);
    await expectItems(ben, 'milk');
    expect([ben.id, await ben.page.evaluate(() => localStorage.getItem('pagehide'))]).toEqual([id, null]);
    await expect.poll(() => cutsOf(ben)).toEqual([ada.id]);
    await ring.heal();
    await expectItems(ben, 'milk', 'tea');
  });

  test('the ring copes with pages that have crashed or closed by themselves', async ({ ring, url }) => {
    const [ada, [ben, cleo]] = await devices(ring, 2, { url });
    const other = await ring.openIn(ben.page.context(), { url: ben.page.url() });
    await add(ben, 'milk');
    await Promise.all([crashByItself(ben.page), cleo.page.close()]);
    for (const method of ['reload', 'freeze', 'resume', 'synced', 'syncState'] as const) {
      await expect(ring[method](ben)).rejects.toThrow('tab 2 has crashed. Call ring.reopen first');
      await expect(ring[method](cleo)).rejects.toThrow('tab 3 is closed. Call ring.reopen first');
    }
    await ring.heal();
    await ring.converged();
    await ring.offline(ben, cleo);
    await ring.blockServer();
    await ring.slow(50, [ada], [ben, other], [cleo]);
    await ring.cut([ada], [ben, other], [cleo]);
    expect(await faultsOf(ring)).toContain('unexpected crash of tab 2');
    await ring.heal();
    await Promise.all([ring.reopen(ben), ring.reopen(cleo)]);
    await ring.converged();
    await expectItems(ben, 'milk');
  });
});
