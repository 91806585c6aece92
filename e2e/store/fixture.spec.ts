/** The faults and waits of `tabring/testing/playwright`, on a page with a list. */
import { expect } from '@playwright/test';
import type { RingTab, TabRing } from '../../src/testing/playwright.ts';
import { test } from '../support/kept-list.ts';

const add = ({ store }: RingTab, id: string) => store.evaluate((_, id) => invitedPage.list.set(id, { title: id }), id);
const itemsOf = ({ store }: RingTab) => store.evaluate(() => [...invitedPage.list.snapshot().items.keys()].sort());
const expectItems = (tab: RingTab, ...items: string[]) => expect.poll(() => itemsOf(tab)).toEqual(items);
const expectReach = (ring: TabRing, tab: RingTab, reach: string) =>
  expect.poll(() => ring.syncState(tab)).toMatchObject({ reach });

/** Two devices that share the item 'bread'. */
async function twoDevices(ring: TabRing, url: string) {
  const [ada] = await ring.open(1, { url });
  const [ben] = await ring.open(1, { url: ada.page.url() });
  await add(ada, 'bread');
  await ring.synced(ada);
  await ring.agreed();
  await ring.converged();
  return [ada, ben] as const;
}

test('a cut also holds against a later keeper, and when both tabs load again', async ({ ring, url }) => {
  const [ada] = await ring.open(1, { url });
  const [ben] = await ring.open(1, { url: ada.page.url() });
  await ring.agreed();
  await ring.cut([ada], [ben]);
  await Promise.all([add(ada, 'tea'), add(ben, 'milk')]);
  await Promise.all([ada.page.reload(), ring.reopen(ben)]);
  await expect(ring.converged({ timeout: 4000 })).rejects.toThrow(
    /"item\/milk": no value in tab 1; version \S+ in tab 2\n.*"item\/tea": version \S+ in tab 1; no value in tab 2/,
  );
  await ring.heal();
  await ring.converged();
  for (const tab of [ada, ben]) await ring.synced(tab);
  await expectItems(ada, 'milk', 'tea');
});

test('the report has the concurrent writes since the last close, also after their merge', async ({ ring, url }) => {
  const attached = async (name: string): Promise<string> => {
    const report = new Map<string, string>();
    await ring.attachReport({ attach: async (name, options) => void report.set(name, String(options?.body)) });
    return report.get(`tabring-${name}`) ?? '';
  };
  const rename = ({ store }: RingTab, title: string) =>
    store.evaluate((_, title) => invitedPage.list.patch('bread', { title }), title);
  const [earlier] = await ring.open(1, { url });
  await ring.blockServer(earlier);
  await ring.close();
  expect(await attached('faults')).toContain('blockServer tab 1');

  const [ada, ben] = await twoDevices(ring, url);
  await ring.offline(ben);
  await Promise.all([rename(ada, 'rye'), rename(ben, 'spelt'), add(ben, 'milk')]);
  await ring.reopen(ben);
  await ring.heal();
  await ring.converged();
  await rename(ada, 'toast');
  await ring.converged();
  await expect
    .poll(() => attached('concurrent-writes'))
    .toBe('"item/bread"\n  tab 1 (device 1): {"title":"rye"}\n  tab 2 (device 2): {"title":"spelt"}');
  expect(await attached('faults')).not.toContain('blockServer');
});

test('the keeper serves the side that names it, and a cut right after a heal holds', async ({ ring, url }) => {
  const [ada, ben] = await twoDevices(ring, url);
  await ring.cut([ada], [ben]);
  await ring.heal();
  await ring.cut([ada, ring.keeper], [ben]);
  await Promise.all([add(ada, 'tea'), add(ben, 'milk')]);
  await ring.synced(ada);
  await expect(ring.synced(ben, { timeout: 2000 })).rejects.toThrow('"item/milk" is unsynced');
  expect([await itemsOf(ada), await itemsOf(ben)]).toEqual([
    ['bread', 'tea'],
    ['bread', 'milk'],
  ]);
  await ring.heal();
  await ring.converged();
  await add(ada, 'rum');
  await expectItems(ben, 'bread', 'milk', 'rum', 'tea');
});

test('two phones that are never online together meet at the keeper', async ({ ring, url }) => {
  const [ada, ben] = await twoDevices(ring, url);
  await ring.offline(ben);
  await expect(ring.synced(ben, { timeout: 0 })).rejects.toThrow('tab 2 is not synced');
  await Promise.all([add(ada, 'tea'), add(ben, 'milk')]);
  await ring.reload(ben);
  await expectReach(ring, ben, 'offline');
  expect(await ben.page.evaluate(() => navigator.onLine)).toBe(false);
  await expect(ben.page.evaluate(() => fetch('/'))).rejects.toThrow('Failed to fetch');
  const bensOther = await ring.openIn(ben.page.context(), { url: ben.page.url() });
  await expectItems(bensOther, 'bread', 'milk');
  await ring.synced(ada);
  expect(await itemsOf(ada)).toEqual(['bread', 'tea']);
  await ring.closeTab(ada);

  await ring.online(ben);
  await ring.synced(ben);
  await expectItems(ben, 'bread', 'milk', 'tea');
  await ring.offline(ben);
  await ring.reopen(ada);
  await expectItems(ada, 'bread', 'milk', 'tea');
});

test('without the server, a reloaded tab is offline and syncs when it is back', async ({ ring, url }) => {
  const [ada, ben] = await twoDevices(ring, url);
  await ring.blockServer();
  await add(ada, 'tea');
  await ring.reload(ada);
  await expect.poll(() => ring.syncState(ada)).toMatchObject({ reach: 'offline', unsynced: 1, server: undefined });
  expect(await ada.page.evaluate(() => navigator.onLine)).toBe(true);
  await ring.unblockServer();
  await ring.synced(ada);
  await expectItems(ben, 'bread', 'tea');
});

test('an idle tab is synced only with the writes that it has missed in a short cut', { tag: '@all' }, async ({
  ring,
  url,
}) => {
  const [ada, ben] = await twoDevices(ring, url);
  await ring.cut([ada, ring.keeper], [ben]);
  await add(ada, 'tea');
  await ring.heal();
  await ring.synced(ben);
  expect(await ben.store.evaluate((store) => store.view().keys)).toBe(
    await ada.store.evaluate((store) => store.view().keys),
  );
});

test('after a heal, a tab is synced only with the writes of its closed sibling', { tag: '@all' }, async ({
  ring,
  url,
}) => {
  const [ada] = await ring.open(1, { url });
  const other = await ring.openIn(ada.page.context(), { url: ada.page.url() });
  await ring.cut([ada, ring.keeper], [other]);
  await Promise.all([add(ada, 'tea'), add(other, 'milk')]);
  await ring.closeTab(other);
  await ring.synced(ada);
  expect(await itemsOf(ada)).toEqual(['tea']);
  await ring.heal();
  await ring.synced(ada);
  expect(await itemsOf(ada)).toEqual(['milk', 'tea']);
});

test.describe('without a keeper', () => {
  test.use({ isKept: false });

  test('tabs in different rooms are neither cut nor compared', async ({ ring, url }) => {
    const [ada, ben] = await ring.open(2, { url });
    for (const call of [() => ring.cut([ada], [ben]), () => ring.converged(), () => ring.agreed(100)])
      await expect(call()).rejects.toThrow('tab 1 and tab 2 are in different rooms');
  });

  test('no data leaves a frozen or closed tab of the same profile', async ({ ring, url }) => {
    const [ada] = await ring.open(1, { url });
    const ben = await ring.openIn(ada.page.context(), { url: ada.page.url() });
    await ring.agreed();
    await ada.store.evaluate((store) => store.configure({ heirAfterMs: 1000 }));
    await ring.freeze(ben);
    await ring.cut([ada], [ben]);
    await add(ada, 'tea');
    await expect(ring.converged()).rejects.toThrow('tab 2 is frozen');
    await ring.freeze(ada, { silent: true });
    await ring.resume(ben);
    await add(ben, 'milk');
    await ring.closeTab(ben);
    await ring.resume(ada);
    const getsMilk = () => expect.poll(() => itemsOf(ada), { timeout: 6000 }).toContain('milk');
    await expect(getsMilk()).rejects.toThrow();

    const report = new Map<string, string>();
    await ring.attachReport({ attach: async (name, options) => void report.set(name, String(options?.body)) });
    expect(report.get('tabring-faults')).toMatch(/freeze tab 2\n.*cut tab 1 \| tab 2 \| keeper\n/);
    expect(JSON.parse(report.get('tabring-sync-states') ?? '')).toMatchObject({
      'tab 1': { unsyncedKeys: ['item/tea'] },
      'tab 2': 'closed',
    });
    const { id } = ben;
    await ring.reopen(ben);
    expect([ben.id, await itemsOf(ben)]).toEqual([id, ['milk']]);
    await ring.closeTab(ben);
    await ring.heal();
    await expectItems(ada, 'milk', 'tea');
  });

  test('an empty cut fails, an unnamed tab links the sides, and plain keys are compared', async ({ ring, url }) => {
    const [ada, ben] = await twoDevices(ring, url);
    for (const groups of [
      [],
      [[ada, ben]],
      [[ada], []],
      [[ada], [ada]],
      [[ada], [ring.keeper]],
      [[ada], [{ id: 'x' }]],
    ])
      await expect(ring.cut(...groups)).rejects.toThrow('would cut nothing');
    await ada.store.evaluate((store) => store.configure({ n: 1, r: 1, w: 1 }));
    await ring.agreed();
    await ring.cut([ada], [ben]);
    await ada.store.evaluate((store) => store.put('plain', new Uint8Array(1)));
    await expect(ring.converged({ timeout: 0 })).rejects.toThrow(/"plain": version \S+ in tab 1; no value in tab 2/);
    const [cleo] = await ring.open(1, { url: ada.page.url() });
    await Promise.all([add(ada, 'tea'), add(ben, 'milk')]);
    await expectItems(cleo, 'bread', 'milk', 'tea');
    await ring.heal();
    await ring.converged();
  });
});

test.describe('at the limit of new rooms', () => {
  test.use({ roomsPerHour: 1 });

  test('a wait that fails names the limit', async ({ ring, url }) => {
    const [ada] = await ring.open(1, { url });
    await add(ada, 'tea');
    await ring.synced(ada);
    const [ben] = await ring.open(1, { url, contextOptions: { locale: 'de' } });
    await add(ben, 'milk');
    await expect.poll(() => ring.syncState(ben)).toMatchObject({ keeper: 'refused' });
    await expect(ring.synced(ben, { timeout: 0 })).rejects.toThrow(/Their alarms:.*tab 2: .*ROOMS_PER_HOUR/s);
  });
});
