/** Tabs and browsers that stop, stall, die and come back, while tabs edit carts everywhere. */
import { expect } from '@playwright/test';
import { nth } from '../support/cluster.ts';
import { test } from '../support/faults/fixtures.ts';
import { hideable } from '../support/faults/lifecycle.ts';
import { seen, sees } from '../support/faults/links.ts';
import { rendererOf, stopProcess } from '../support/faults/processes.ts';
import { survive } from '../support/faults/survive.ts';
import { Tab } from '../support/tab.ts';

for (const [seconds, what] of [
  [3, 'the others go on without it'],
  [6, 'it takes back what it thought of the others'],
] as const) {
  test(`[MEM-3] a tab's process stands still for ${seconds} s: ${what}`, ({ cluster, browser }) =>
    survive(cluster, {}, async ({ tabs, carts }) => {
      const victim = nth(tabs, 0);
      const others = tabs.slice(1);
      const from = performance.now();
      const goOn = stopProcess(await rendererOf(browser, victim.page));
      try {
        await seen(cluster, others, [victim], ['suspect', 'unreachable']);
        await carts.progress(10, others);
        await expect.poll(() => performance.now() - from).toBeGreaterThan(seconds * 1000);
      } finally {
        goOn();
      }
      // It has heard no peer for as long as no peer has heard it, and must not call them dead for that.
      await sees([victim], others, ['up', 'suspect']);
    }));
}

test('[MEM-4] a hidden tab with timers of 1 Hz, then still for 4 s, is never called dead', ({ cluster, browser }) =>
  survive(cluster, { scripts: [hideable] }, async ({ tabs, carts }) => {
    const victim = nth(tabs, 0);
    const others = tabs.slice(1);
    await victim.page.evaluate(() => lifecycle.hide());
    await seen(cluster, others, [victim], ['hidden']);
    await carts.progress(5);
    const from = performance.now();
    const goOn = stopProcess(await rendererOf(browser, victim.page));
    try {
      while (performance.now() - from < 4000) await sees(others, [victim], ['hidden']);
    } finally {
      goOn();
    }
    await victim.page.evaluate(() => lifecycle.show());
    await seen(cluster, others, [victim], ['up']);
  }));

test('[MEM-4] two tabs on a processor six times as slow', ({ cluster }) =>
  survive(cluster, {}, async ({ tabs, carts }) => {
    const sessions = await Promise.all(tabs.slice(0, 2).map(({ page }) => page.context().newCDPSession(page)));
    for (const session of sessions) await session.send('Emulation.setCPUThrottlingRate', { rate: 6 });
    await carts.progress(8);
    for (const session of sessions) await session.send('Emulation.setCPUThrottlingRate', { rate: 1 });
  }));

test('[ID-1] [HINT-1] a tab crashes and is opened again', ({ cluster }) =>
  survive(cluster, {}, async ({ tabs, carts }) => {
    const victim = nth(tabs, 0);
    const others = tabs.slice(1);
    await cluster.crash(victim);
    await seen(cluster, others, [victim], ['unreachable']);
    await carts.progress(10);
    const again = await cluster.openIn(victim.page.context());
    expect(again.id).toBe(victim.id);
    expect(again.epoch).toBeGreaterThan(victim.epoch);
    carts.editIn(again);
  }));

test('[NET-2] [ID-1] a tab is closed and opened again, three times', ({ cluster }) =>
  survive(cluster, {}, async ({ tabs, carts }) => {
    const others = tabs.slice(1);
    let victim = nth(tabs, 0);
    for (let round = 1; round <= 3; round++) {
      const context = victim.page.context();
      await cluster.closeTab(victim);
      await seen(cluster, others, [victim], ['unreachable']);
      await carts.progress(5);
      const again = await cluster.openIn(context);
      expect(again.id).toBe(victim.id);
      expect(again.epoch).toBeGreaterThan(victim.epoch);
      victim = again;
      carts.editIn(victim);
      await carts.progress(3);
    }
  }));

test('[ID-1] [SIG-4] a browser that is killed right after its first tab opened is the same profile, and is let in', async ({
  cluster,
  startDevice,
}) => {
  const [witness] = await cluster.open(1);
  const device = await startDevice();
  const victim = await cluster.openIn(device.context);
  const { zone } = (await victim.view()).self;
  cluster.forget(victim);
  await device.kill();
  const { context } = await startDevice(device.profile);
  const again = await cluster.openIn(context);
  const { id, zone: inZone } = (await again.view()).self;
  expect([id, inZone]).toEqual([victim.id, zone]);
  await cluster.agreed();
  const links = (await witness?.view())?.links;
  expect(links).toEqual([{ peer: victim.id, state: 'open' }]);
});

test('[SEC-3] a browser that is killed right after its room got another secret finds its data by both links', async ({
  server,
  startDevice,
}) => {
  const device = await startDevice();
  const page = await device.context.newPage();
  await page.goto(server.url);
  const before = await Tab.of(page);
  await before.put('pantry', 'saffron');
  const old = page.url();
  const secret = await page.evaluate(() => tabring.rotate());
  await device.kill();

  const link = old.replace(/[\w-]{43}$/, secret);
  const { context } = await startDevice(device.profile);
  for (const url of [link, old]) {
    const again = await context.newPage();
    await again.goto(url);
    const tab = await Tab.of(again);
    expect([tab.id, (await tab.get('pantry')).values]).toEqual([before.id, ['saffron']]);
    await expect(again).toHaveURL(link);
    await again.close();
  }
});

for (const end of ['reloaded', 'closed'] as const) {
  test(`[STO-44] a tab that is ${end} keeps a long edit at pagehide, which waits behind another transaction`, async ({
    server,
    startDevice,
  }) => {
    const { context } = await startDevice();
    let page = await context.newPage();
    await page.goto(server.url);
    await (await Tab.of(page)).put('before', 1);
    await page.evaluate(async () => {
      const { name = '' } =
        (await indexedDB.databases()).find(({ name }) => name?.endsWith(tabring.view().self.id)) ?? {};
      const opening = indexedDB.open(name);
      await new Promise((resolve) => opening.addEventListener('success', resolve));
      await tabring.get('last words');
      addEventListener('pagehide', () => {
        // This transaction lasts as long as its page.
        const entries = opening.result.transaction('entries', 'readwrite').objectStore('entries');
        const ask = (): void => entries.count().addEventListener('success', ask);
        ask();
        void tabring.put('last words', 'x'.repeat(200_000));
      });
    });
    if (end === 'reloaded') await page.reload();
    else {
      const url = page.url();
      await Promise.all([page.waitForEvent('close'), page.close({ runBeforeUnload: true })]);
      page = await context.newPage();
      await page.goto(url);
    }
    const { values } = await (await Tab.of(page)).get('last words');
    expect(values.map((value) => String(value).length)).toEqual([200_000]);
    expect(await page.evaluate(() => Object.keys(localStorage).filter((key) => key.includes('commits')))).toEqual([]);
  });
}

test('[STO-1] [ID-1] a browser is killed with both of its tabs, and is started again on its profile', ({
  cluster,
  startDevice,
}) =>
  survive(cluster, { tabs: 3 }, async ({ tabs, carts }) => {
    const device = await startDevice();
    const victims = [await cluster.openIn(device.context), await cluster.openIn(device.context)];
    for (const victim of victims) carts.editIn(victim);
    await cluster.agreed();
    const { zone } = (await nth(victims, 0).view()).self;
    await carts.progress(10);
    for (const victim of victims) cluster.forget(victim);
    await device.kill();
    await seen(cluster, tabs, victims, ['unreachable']);
    await carts.progress(10);
    const { context } = await startDevice(device.profile);
    const again = [await cluster.openIn(context), await cluster.openIn(context)];
    expect(again.map(({ id }) => id).toSorted()).toEqual(victims.map(({ id }) => id).toSorted());
    for (const tab of again) expect((await tab.view()).self.zone).toBe(zone);
    for (const tab of again) carts.editIn(tab);
  }));
