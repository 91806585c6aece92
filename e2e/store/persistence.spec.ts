/** Storage that lasts: what the browser says of it, and profiles whose site data is deleted, with tabs open and closed. */
import { type BrowserContext, expect, type Page } from '@playwright/test';
import { nth } from '../support/cluster.ts';
import { test } from '../support/faults/fixtures.ts';
import { figure } from '../support/fixtures.ts';
import { openRing } from '../support/ring.ts';
import type { Tab } from '../support/tab.ts';

const keys = Array.from({ length: 60 }, (_, at) => `key ${at}`);
const entries = keys.map((key) => [key, `value of ${key}`] as const);

/** All that the origin has in this profile: databases, local and session storage. */
async function clear(page: Page, origin: string): Promise<void> {
  const session = await page.context().newCDPSession(page);
  await session.send('Storage.clearDataForOrigin', { origin, storageTypes: 'all' });
}

const codesOf = async (tab: Tab): Promise<string[]> => (await tab.view()).alarms.map(({ code }) => code);

async function expectAllRead(tab: Tab): Promise<void> {
  const found = (await tab.getAll(keys)).map(({ values }) => values);
  expect(found).toEqual(entries.map(([, value]) => [value]));
}

const setQuota = async (context: BrowserContext, page: Page, origin: string, quotaSize?: number): Promise<void> => {
  const session = await context.newCDPSession(page);
  await session.send('Storage.overrideQuotaForOrigin', { origin, ...(quotaSize && { quotaSize }) });
};

test('the page asks the browser to keep what it stores when somebody presses for that, and shows its answer', async ({
  cluster,
}) => {
  const [tab] = await cluster.open(1, { url: cluster.shop });
  const { page } = tab;
  await cluster.until(async () => expect((await tab.view()).storage).toBeDefined());
  const { usageBytes = 0, quotaBytes = 0, persisted } = (await tab.view()).storage ?? {};
  expect({ persisted, isWithin: usageBytes < quotaBytes }).toEqual({ persisted: false, isWithin: true });
  await openRing(page, 'Files');
  const panel = page.getByTestId('disk');
  await expect(panel).toContainText('that this browser allows');
  // The page has no data yet that a user would miss.
  await expect(panel.getByRole('button')).toHaveCount(0);
  await tab.put('cart/main', 'something');
  await panel.getByRole('button', { name: 'Ask the browser to keep it' }).click();
  await expect(panel).toContainText('declined');
  expect(await codesOf(tab)).toEqual(['storage-evictable']);

  const session = await page.context().newCDPSession(page);
  const { targetInfo } = await session.send('Target.getTargetInfo');
  const { browserContextId = '' } = targetInfo;
  await session.send('Browser.grantPermissions', { permissions: ['durableStorage'], browserContextId });
  await panel.getByRole('button', { name: 'Ask the browser to keep it' }).click();
  await expect(panel).toContainText('keeps this data until you delete it');
  expect([await codesOf(tab), (await tab.view()).storage?.persisted]).toEqual([[], true]);
});

test('a device that is nearly full is an alarm before a write is refused, until there is space', async ({
  cluster,
  server,
  startDevice,
}) => {
  // With this feature, Chromium always reports 10 GiB of free space.
  const { context } = await startDevice(undefined, { disabled: ['StaticStorageQuota'] });
  const tab = await cluster.openIn(context);
  await tab.putAll(entries);
  const used = () => tab.page.evaluate(async () => (await navigator.storage.estimate()).usage ?? 0);
  await expect.poll(used, 'the reserve').toBeGreaterThan(256 * 1024);
  const usage = await used();
  await setQuota(context, tab.page, server.url, Math.ceil(usage * 1.08));
  await cluster.reload(tab);
  await cluster.until(async () => expect(await codesOf(tab)).toEqual(['storage-nearfull', 'storage-evictable']));
  await expectAllRead(tab);
  await setQuota(context, tab.page, server.url);
  await cluster.reload(tab);
  await cluster.until(async () => expect((await tab.view()).storage).toBeDefined());
  expect(await codesOf(tab)).toEqual([]);
});

test('[STO-6] [MEM-6] a profile cleared while its tab is closed comes back as a new node, and its old one goes out', async ({
  cluster,
  server,
}) => {
  const context = await cluster.newContext();
  const tab = await cluster.openIn(context);
  const others = await cluster.open(3);
  await cluster.agreed();
  await tab.page.evaluate(() => tabring.configure({ outAfterMs: 3000 }));
  await tab.putAll(entries);
  await cluster.closeTab(tab);
  const page = await context.newPage();
  await clear(page, server.url);
  const from = performance.now();
  await page.goto(cluster.address);
  const again = await cluster.adopt(page);
  expect(again.id).not.toBe(tab.id);
  expect(await codesOf(again)).toEqual([]);
  await expectAllRead(again);
  const isOut = async (): Promise<void> => {
    const { members } = await nth(others, 0).view();
    expect(members.find(({ id }) => id === tab.id)?.status).toBe('out');
  };
  await cluster.until(isOut);
  await cluster.expectHeld(keys);
  figure(`a cleared profile was a new node, and its old one out, after ${Math.round(performance.now() - from)} ms`);
});

test('[STO-6] [ID-1] site data deleted under two open tabs of a profile: both say so, and are the same nodes when loaded again', async ({
  cluster,
  server,
}) => {
  const context = await cluster.newContext();
  const pair = [
    await cluster.openIn(context, { url: cluster.shop }),
    await cluster.openIn(context, { url: cluster.shop }),
  ];
  await cluster.open(3);
  await cluster.agreed();
  const { zone } = (await nth(pair, 0).view()).self;
  await nth(pair, 0).putAll(entries);
  await cluster.expectHeld(keys);
  await clear(nth(pair, 0).page, server.url);
  for (const tab of pair) {
    await cluster.until(async () => expect(await codesOf(tab)).toEqual(['storage-cleared']));
    await expect(tab.page.getByTestId('alarm')).toContainText('This tab’s data was deleted');
    await expectAllRead(tab);
  }
  await cluster.expectHeld(keys);
  for (const tab of pair) {
    const { id } = tab;
    await cluster.reload(tab);
    // The tab has its node and its zone again, so copies stay in different profiles.
    expect((await tab.view()).self).toMatchObject({ id, zone });
    expect(tab.epoch).toBeGreaterThan(1);
    await cluster.agreed();
    await expectAllRead(tab);
    await cluster.until(async () => expect(await codesOf(tab)).toEqual([]));
  }
  await cluster.expectHeld(keys);
});

test('[STO-6] of a tab that is alone, what it acknowledges after its site data was deleted is on the new disk', async ({
  cluster,
  server,
}) => {
  const [tab] = await cluster.open(1);
  const { page } = tab;
  await tab.putAll(entries);
  // Writes go on all the time, one after the other.
  const writes = await page.evaluateHandle(() => {
    const state = { begun: 0, acked: [] as string[], refused: [] as string[], goesOn: true };
    const next = async (): Promise<void> => {
      const isCleared = tabring.view().alarms.some(({ code }) => code === 'storage-cleared');
      const key = `${isCleared ? 'after' : 'before'} ${state.begun++}`;
      await tabring.put(key, key).then(
        ({ durable }) => {
          if (durable === 1 && isCleared) state.acked.push(key);
        },
        (error) => state.refused.push(error.name),
      );
      // If writes are refused at once, this loop would leave the page no time for anything else.
      await new Promise((resolve) => setTimeout(resolve));
      if (state.goesOn) await next();
    };
    void next();
    return state;
  });
  await cluster.until(async () => expect(await writes.evaluate(({ begun }) => begun)).toBeGreaterThan(20));
  await clear(page, server.url);
  await cluster.until(async () => expect(await writes.evaluate(({ acked }) => acked.length)).toBeGreaterThan(50));
  const { acked, refused } = await writes.evaluate((state) => {
    state.goesOn = false;
    return { acked: [...state.acked], refused: [...state.refused] };
  });
  expect(refused.filter((name) => name !== 'StorageError')).toEqual([]);
  await cluster.reload(tab);
  const found = await tab.getAll(acked);
  expect(found.filter(({ values }, at) => values[0] !== acked[at])).toEqual([]);
  figure(
    `${acked.length} puts were acknowledged after the database was made again, ${refused.length} refused meanwhile`,
  );
});
