/** Disks that are full, refuse, vanish or forget, while tabs edit carts everywhere. */
import { randomBytes } from 'node:crypto';
import { cp, rm } from 'node:fs/promises';
import { expect, type Page } from '@playwright/test';
import { type Cluster, nth } from '../support/cluster.ts';
import { breakableDisks } from '../support/faults/disks.ts';
import { test } from '../support/faults/fixtures.ts';
import { survive } from '../support/faults/survive.ts';
import type { Tab } from '../support/tab.ts';

/** A tab whose disk takes nothing may refuse an edit in place of a receipt. */
const refusal = /StorageError/;

/** Waits until the tab has this alarm, or until the alarm has ended. */
function alarmed(cluster: Cluster, tab: Tab, code: string, isRaised: boolean): Promise<number> {
  return cluster.until(async () => {
    const codes = (await tab.view()).alarms.map((alarm) => alarm.code);
    if (isRaised) expect(codes).toContain(code);
    else expect(codes).not.toContain(code);
  });
}

test('[STO-2] [VER-3] the whole storage of a tab is wiped: it gets its replicas back, and writes under another name', ({
  cluster,
  server,
}) =>
  survive(cluster, {}, async ({ tabs, carts }) => {
    const victim = nth(tabs, 0);
    const keysOf = (when: string): string[] => Array.from({ length: 60 }, (_, at) => `${when} ${at}`);
    const write = (keys: string[]) => victim.putAll(keys.map((key) => [key, key]));
    const dotsOf = async (keys: string[]) => (await victim.getAll(keys)).flatMap(({ dots }) => dots);
    const expectRead = async (keys: string[]): Promise<void> => {
      for (const tab of tabs)
        expect((await tab.getAll(keys)).map(({ values }) => values)).toEqual(keys.map((key) => [key]));
    };
    const [before, after] = [keysOf('before'), keysOf('after')];
    await write(before);
    await cluster.expectHeld(before);
    const used = await dotsOf(before);
    const { actor } = (await victim.view()).self;

    const session = await victim.page.context().newCDPSession(victim.page);
    await session.send('Storage.clearDataForOrigin', { origin: server.url, storageTypes: 'all' });
    await expectRead(before);
    await carts.progress(15);
    await cluster.until(async () => expect((await victim.view()).self.actor).not.toBe(actor));
    await cluster.expectHeld(before);
    await cluster.until(() => cluster.expectReplicasEqual(before));

    for (const { quorum } of await write(after)) expect(quorum).toBe('met');
    expect((await dotsOf(after)).filter((dot) => used.includes(dot))).toEqual([]);
    await cluster.expectHeld(after);
    await expectRead([...before, ...after]);
  }));

test('[STO-14] a profile on a disk has its long values after a restart', async ({ cluster, startDevice }) => {
  // Chromium keeps such a value in a file of its own, but not in the profile in memory that other tests have.
  const photo = randomBytes(200_000).toString('base64');
  const first = await startDevice();
  const writer = await cluster.openIn(first.context);
  await writer.put('photo', photo);
  await cluster.closeTab(writer);
  await first.context.close();

  const reader = await cluster.openIn((await startDevice(first.profile)).context);
  expect((await reader.get('photo')).values.map((value) => value === photo)).toEqual([true]);
  expect((await reader.view()).alarms.map(({ code }) => code)).not.toContain('records-lost');
});

test('[STO-2] a quota is used up: the tab takes no more, the others do, and it goes on when there is space', ({
  cluster,
  server,
  startDevice,
}) =>
  survive(cluster, { tabs: 3, refusal }, async ({ tabs, carts }) => {
    const { context } = await startDevice();
    const setQuota = async (page: Page, quota: { quotaSize?: number }): Promise<void> => {
      const session = await context.newCDPSession(page);
      await session.send('Storage.overrideQuotaForOrigin', { origin: server.url, ...quota });
    };
    const victim = await cluster.openIn(context);
    carts.editIn(victim);
    await cluster.agreed();
    const { usage = 0 } = await victim.page.evaluate(() => navigator.storage.estimate());
    await setQuota(victim.page, { quotaSize: usage + 300_000 });
    // A small write may still find room, and then the alarm ends. So this records all alarms, with the present one.
    const alarms = await victim.page.evaluateHandle(() => {
      const codes: string[] = tabring.view().alarms.map(({ code }) => code);
      tabring.addEventListener('alarm', ({ detail }) => codes.push(detail.code));
      return codes;
    });
    let ballast = 0;
    await cluster.until(async () => {
      await nth(tabs, 0).put(`ballast/${ballast++}`, randomBytes(75_000).toString('base64'));
      expect(await alarms.evaluate((codes) => codes)).toContain('storage-full');
    }, 60_000);
    await carts.progress(10, tabs);
    await setQuota(victim.page, {});
    const keys = Array.from({ length: 20 }, (_, at) => `room again/${at}`);
    const isOwn = (await victim.owners(keys)).map((owners) => owners.includes(victim.id));
    await cluster.until(async () => {
      const [key = ''] = keys.filter((_, at) => isOwn[at]);
      const { acks } = await victim.put(key, randomBytes(75_000).toString('base64'), { w: 3 });
      expect(acks).toContain(victim.id);
    });
    await alarmed(cluster, victim, 'storage-full', false);
  }));

test('[STO-2] [STO-1] no transaction of a tab is committed for a while', ({ cluster }) =>
  survive(cluster, { scripts: [breakableDisks], refusal }, async ({ tabs, carts }) => {
    const victim = nth(tabs, 0);
    await victim.page.evaluate(() => disks.refuse(true));
    await alarmed(cluster, victim, 'storage-failed', true);
    await carts.progress(10, tabs.slice(1));
    await cluster.until(async () => expect(await victim.page.evaluate(() => disks.failed)).toBeGreaterThan(3));
    await victim.page.evaluate(() => disks.refuse(false));
    await alarmed(cluster, victim, 'storage-failed', false);
  }));

test('while all disks stall, the shop says that saving is slow, and saves each edit afterwards', async ({
  cluster,
}) => {
  const [shop] = await cluster.open(1, { url: cluster.shop, scripts: [breakableDisks] });
  const [other] = await cluster.open(1, { url: cluster.bare, scripts: [breakableDisks] });
  await cluster.agreed();
  const { page } = shop;
  await cluster.all((tab) => tab.page.evaluate(() => disks.stall(true)));
  await page.getByRole('button', { name: 'Add Honey' }).click();
  await expect(page.getByTestId('health')).toContainText('Saving is slow');
  await page.getByRole('button', { name: 'Add Milk' }).click();
  // The stall outlasts several request timeouts.
  for (const key of ['a', 'b', 'c']) await expect(shop.put(key, 1)).rejects.toThrow();
  expect((await shop.view()).alarms).toMatchObject([{ code: 'slow' }]);

  await cluster.all((tab) => tab.page.evaluate(() => disks.stall(false)));
  await expect(page.getByTestId('receipt')).toContainText('Saved on 2 tabs');
  expect(JSON.stringify((await other.get('cart/main')).values)).toMatch(/honey.*milk/i);
  expect(await shop.view()).toMatchObject({ alarms: [], self: { epoch: shop.epoch } });
});

test('[STO-2] [VER-3] the database of a tab is closed under it, five times', ({ cluster }) =>
  survive(cluster, { scripts: [breakableDisks], refusal }, async ({ tabs, carts }) => {
    const victim = nth(tabs, 0);
    for (let round = 0; round < 5; round++) {
      const { epoch } = (await victim.view()).self;
      await victim.page.evaluate(() => disks.close());
      await carts.progress(5);
      await cluster.until(async () => expect((await victim.view()).self.epoch).toBeGreaterThan(epoch));
    }
  }));

test('[AE-1] [VER-3] rot: a reloaded tab finds every second record of its disk damaged', ({ cluster }) =>
  survive(cluster, { scripts: [breakableDisks] }, async ({ tabs, carts }) => {
    // After all carts were edited, the tab holds some of them, and so has something to lose.
    await carts.progress(carts.keys.length);
    const held = await Promise.all(tabs.map(async (tab) => (await tab.view()).keys));
    const victim = nth(tabs, held.indexOf(Math.max(...held)));
    cluster.forget(victim);
    expect(await victim.page.evaluate(() => disks.rot())).toBeGreaterThan(0);
    await victim.page.reload();
    const again = await cluster.adopt(victim.page);
    expect(again.id).toBe(victim.id);
    carts.editIn(again);
    await carts.progress(10);
  }));

test('[VER-1] an older copy of a profile is restored: the tab resumes its node, and reuses no dot', ({
  cluster,
  startDevice,
}) =>
  survive(cluster, {}, async ({ carts }) => {
    const first = await startDevice();
    const { profile } = first;
    /** Edits with the profile as it is, and closes the browser. */
    const edit = async (device: typeof first, edits: number): Promise<string> => {
      const victim = await cluster.openIn(device.context);
      carts.editIn(victim);
      await carts.progress(edits);
      await cluster.closeTab(victim);
      await device.context.close();
      return victim.id;
    };
    const id = await edit(first, 5);
    await cp(profile, `${profile}-copy`, { recursive: true });
    expect(await edit(await startDevice(profile), 10)).toBe(id);
    await rm(profile, { recursive: true });
    await cp(`${profile}-copy`, profile, { recursive: true });
    const third = await startDevice(profile);
    const victim = await cluster.openIn(third.context);
    expect(victim.id).toBe(id);
    carts.editIn(victim);
    await carts.progress(10);
    await rm(`${profile}-copy`, { recursive: true });
  }));
