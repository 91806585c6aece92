/** The fixture's cut covers all stores and tabs of a side, and checks itself. */
import { expect, type Page } from '@playwright/test';
import type { CutPeer, FaultPort } from '../../src/api/fault-port.ts';
import type { OpenOptions, RingTab, TabRing } from '../../src/testing/playwright.ts';
import { test } from '../support/kept-list.ts';

type WithPage = Pick<RingTab, 'page'>;

const add = ({ page }: WithPage, id: string) => page.evaluate((id) => invitedPage.list.set(id, { title: id }), id);
const itemsOf = ({ page }: WithPage) => page.evaluate(() => [...invitedPage.list.snapshot().items.keys()].sort());
const expectItems = (tab: WithPage, ...items: string[]) => expect.poll(() => itemsOf(tab)).toEqual(items);
const notes = () => test.info().annotations.map(({ description }) => description);

async function twoDevices(ring: TabRing, options: OpenOptions) {
  const [ada] = await ring.open(1, options);
  const [ben] = await ring.open(1, { ...options, url: ada.page.url() });
  await ring.agreed();
  return [ada, ben] as const;
}

/** The page's list moves to another room. Its first store stays open. */
const enter = ({ page }: RingTab, isExposed: boolean) =>
  page.evaluate(async (isExposed) => {
    const store = await invitedPage.library.openStore({ room: 'second' });
    Object.assign(invitedPage, { list: await invitedPage.library.openCollection(store, 'item/') });
    if (isExposed) Object.assign(globalThis, { tabring: store });
  }, isExposed);

/** A script by which the page's stores ignore the cut for some peers. */
function leaking(passes: (peer: CutPeer) => unknown) {
  const install = (passes: (peer: CutPeer) => unknown): void =>
    addEventListener('tabring-fault-port', (event) => {
      const port = (event as CustomEvent<FaultPort>).detail;
      const { follow } = port;
      port.follow = (rule) => follow({ cuts: (self, peer) => rule.cuts(self, peer) && !passes(peer) });
    });
  return { content: `(${install})(${passes})` };
}

test('a write that reaches the keeper behind a cut fails the test', async ({ ring, url }) => {
  const [ada] = await ring.open(1, { url, scripts: [leaking(({ kept }) => kept)] });
  await add(ada, 'bread');
  await ring.synced(ada);
  await ring.cut([ada], [ring.keeper]);
  await expect.poll(() => add(ada, 'tea')).toMatchObject({ kept: true });
  await expect(ring.heal()).rejects.toThrow(/partition:\n {2}"item\/tea": written in tab 1, found in keeper\n/);
});

test.describe('without a keeper', () => {
  test.use({ isKept: false });

  test('a write or delete that crosses a link fails the test, even without a heal', async ({ ring, url }) => {
    const [ada, ben] = await twoDevices(ring, { url, scripts: [leaking(() => true)] });
    await ada.store.evaluate((store) => store.put('plain', new Uint8Array(1)));
    await ring.cut([ada], [ben]);
    await ada.store.evaluate((store) => store.delete('plain', { w: 2 }));
    await add(ada, 'tea');
    await expectItems(ben, 'tea');
    await ring.closeTab(ben);
    await expect(ring.close()).rejects.toThrow(/"plain": .*\n.*"item\/tea": written in tab 1, found in tab 2/);
  });

  test("a write that crosses by a closed tab's database fails the test", async ({ ring, url }) => {
    const [ada] = await ring.open(1, { url, scripts: [leaking(({ isLocal }) => isLocal)] });
    const other = await ring.openIn(ada.page.context(), { url: ada.page.url() });
    await ring.cut([ada], [other]);
    await add(other, 'tea');
    await ring.closeTab(other);
    await expectItems(ada, 'tea');
    await expect(ring.heal()).rejects.toThrow('"item/tea": written in tab 2, found in tab 1');
  });

  for (const isExposed of [true, false])
    test(`a cut covers a later room, ${isExposed ? 'exposed' : 'not exposed'}`, async ({ ring, url }) => {
      const [ada, ben] = await twoDevices(ring, { url });
      await ring.cut([ada], [ben]);
      await Promise.all([enter(ada, isExposed), enter(ben, isExposed)]);
      await Promise.all([add(ada, 'tea'), add(ben, 'milk')]);
      await expect(ring.converged({ timeout: 1000 })).rejects.toThrow(/"item\/tea" in tab 1.*: {"title":"tea"}/);
      await expect(ring.synced(ada, { timeout: 0 })).rejects.toThrow('"item/tea" is unsynced');
      await ring.heal();
      await ring.converged();
      await expectItems(ben, 'milk', 'tea');
      expect(notes()).toEqual([]);
    });

  test("unnamed tabs take their device's side, and a third device gets a note", async ({ ring, url }) => {
    const [ada, ben] = await twoDevices(ring, { url });
    const earlier = await ring.openIn(ada.page.context(), { url: ada.page.url() });
    await ring.cut([ada], [ben]);
    const page: Page = await ben.page.context().newPage();
    await page.goto(ben.page.url());
    await page.waitForFunction(() => globalThis.tabring);
    await Promise.all([add(earlier, 'tea'), add({ page }, 'milk')]);
    await expectItems(ada, 'tea');
    await expectItems(ben, 'milk');
    await ring.heal();
    await expectItems({ page }, 'milk', 'tea');
    expect(notes()).toEqual([]);

    await Promise.all([page.close(), ring.closeTab(earlier)]);
    const [cleo] = await ring.open(1, { url: ada.page.url() });
    await ring.cut([ada], [ben]);
    await add(ada, 'rum');
    await expectItems(cleo, 'milk', 'rum', 'tea');
    await ring.heal();
    expect(notes()).toEqual([expect.stringContaining('tab 4 is in no group')]);
  });

  test('devices with one saved login have the login, and identities of their own', async ({ ring, url }) => {
    const [first] = await ring.open(1, { url });
    await first.page.evaluate(() => localStorage.setItem('login', 'ada'));
    const storageState = await first.page.context().storageState({ indexedDB: true });
    const [copy] = await ring.open(1, { url: first.page.url(), contextOptions: { storageState, locale: 'de-DE' } });
    expect(await copy.page.evaluate(() => [localStorage.getItem('login'), navigator.language])).toEqual([
      'ada',
      'de-DE',
    ]);
    await ring.agreed();
    expect(await copy.store.evaluate((store) => new Set(store.view().members.map(({ zone }) => zone)).size)).toBe(2);
  });

  test('each call is one step, at the line of the test', async ({ ring, url }) => {
    const [ada, ben] = await twoDevices(ring, { url });
    await ring.cut([ada], [ben]);
    await ring.heal();
    await ring.converged();
    // Playwright gives the steps only to reporters.
    const steps: unknown[] = Reflect.get(test.info(), '_steps');
    const titles = ['ring.agreed', 'ring.cut tab 1 | tab 2', 'ring.heal', 'ring.converged'];
    expect(steps.slice(-4)).toMatchObject(
      titles.map((title) => ({ title, steps: [], stack: [{ file: test.info().file }] })),
    );
  });

  test('a page without a store gets a hint', async ({ ring }) => {
    const page = await (await ring.newContext()).newPage();
    page.setDefaultTimeout(100);
    await expect(ring.adopt(page)).rejects.toThrow('exposes no store. Set `globalThis.tabring = store`');
  });

  test('the hint has the error that has stopped the page', async ({ ring }) => {
    const page = await (await ring.newContext()).newPage();
    await Promise.all([page.waitForEvent('pageerror'), page.setContent('<script>start()</script>')]);
    page.setDefaultTimeout(100);
    await expect(ring.adopt(page)).rejects.toThrow('Its last uncaught error: start is not defined');
  });

  test('the hint has the error of openStore, even if a timeout closes the page', async ({ ring }) => {
    const page = await (await ring.newContext()).newPage();
    await page.evaluate(() => Reflect.set(globalThis, Symbol.for('tabring.failed-opening'), new Error('no secret')));
    await page.evaluate('var polls = 0; void Object.defineProperty(globalThis, "tabring", { get() { polls++ } })');
    const message = ring.adopt(page).catch(String);
    await page.waitForFunction('polls > 40');
    await page.close();
    expect(await message).toContain('openStore failed with Error: no secret');
  });

  test('a cached app that goes offline while it is closed reaches no server', async ({ ring, url }) => {
    const [ada] = await ring.open(1, { url: new URL('/', url).href, contextOptions: { serviceWorkers: 'allow' } });
    await ada.page.evaluate(async () => void (await navigator.serviceWorker.ready));
    await ring.reload(ada);
    await ada.page.waitForFunction(() => navigator.serviceWorker.controller);
    const ask = () => ada.page.evaluate(async () => (await fetch('/prices', { method: 'POST' })).type).catch(String);
    await ring.closeTab(ada);
    await ring.offline(ada);
    await ring.reopen(ada);
    expect(await ask()).toContain('Failed to fetch');
    await ring.online(ada);
    expect(await ask()).toBe('basic');
  });
});
