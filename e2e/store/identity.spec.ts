/** Which node a tab is: for duplicated and reloaded tabs, and if storage is wiped under a running tab. */
import { expect } from '@playwright/test';
import { test } from '../support/fixtures.ts';
import type { Tab } from '../support/tab.ts';

declare global {
  /** The content of the tab's sessionStorage when its page began. */
  var inherited: readonly string[];
}

/** The dots of each of these keys, as their replicas hold them. */
async function dotsOf(tab: Tab, keys: readonly string[]): Promise<string[]> {
  const states = await Promise.all(keys.map((key) => tab.inspect(key)));
  return [...new Set(states.flat().flatMap(({ versions }) => versions.map(({ dot }) => dot)))];
}

const actorOf = (dot: string): string => dot.slice(0, dot.lastIndexOf(':'));

test('[ID-1] [VER-1] a tab opened by a tab, with a copy of its session, is a node of its own', async ({ cluster }) => {
  const [original] = await cluster.open(1, {
    scripts: [
      () => {
        globalThis.inherited = Object.values(sessionStorage);
      },
    ],
  });
  if (original === undefined) throw new Error('a tab');
  const opened = original.page.context().waitForEvent('page');
  await original.page.evaluate(() => {
    window.open(location.href);
  });
  const copy = await cluster.adopt(await opened);
  expect(await copy.page.evaluate(() => inherited)).toContain(original.id);
  expect(copy.id).not.toBe(original.id);
  await cluster.agreed();

  const keys = Array.from({ length: 40 }, (_, at) => `both write ${at}`);
  await Promise.all(cluster.tabs.map((tab) => tab.putAll(keys.map((key) => [key, tab.id]))));
  const actors = new Set((await cluster.all((tab) => tab.view())).map(({ self }) => self.actor));
  expect(actors.size).toBe(2);
  for (const key of keys) expect(new Set((await dotsOf(original, [key])).map(actorOf))).toEqual(actors);
  for (const { values } of await copy.getAll(keys)) expect(values.toSorted()).toEqual(cluster.ids);
});

test('[VER-1] after each opening, a tab writes under another name, and replaces its earlier writes', async ({
  cluster,
}) => {
  const [tab] = await cluster.open(1);
  if (tab === undefined) throw new Error('a tab');
  const dots: string[] = [];
  const write = async (tab: Tab, value: string): Promise<void> => {
    const { context } = await tab.get('key');
    await tab.put('key', value, { context });
    const got = await tab.get('key');
    expect(got.values).toEqual([value]);
    dots.push(...got.dots);
  };
  await write(tab, 'load 0');
  for (let load = 1; load <= 5; load++) {
    await cluster.reload(tab);
    await write(tab, `load ${load}`);
  }
  const context = tab.page.context();
  await cluster.crash(tab);
  const again = await cluster.openIn(context);
  expect(again.id).toBe(tab.id);
  expect((await again.get('key')).values).toEqual(['load 5']);
  await write(again, 'after the crash');
  expect(new Set(dots.map(actorOf)).size).toBe(7);
  const [replica] = await again.inspect('key');
  expect(Object.keys(replica?.versions[0]?.seen ?? {}).toSorted()).toEqual(dots.map(actorOf).toSorted());
});

test('[ID-1] [VER-3] a reloaded tab is the same node with its data, in a new epoch', async ({ cluster }) => {
  const [tab] = await cluster.open(1);
  await tab.put('key', 'before');
  const { id, epoch } = tab;
  await cluster.reload(tab);
  expect(tab.id).toBe(id);
  expect(tab.epoch).toBeGreaterThan(epoch);
  const got = await tab.get('key');
  expect(got.values).toEqual(['before']);
  await tab.put('key', 'after', { context: got.context });
  expect((await tab.get('key')).values).toEqual(['after']);
});

test('[ID-1] [STO-6] no tab takes the node of another open tab, even after site data was cleared', async ({
  cluster,
  server,
}) => {
  const [tab] = await cluster.open(1);
  const context = tab.page.context();
  const session = await context.newCDPSession(tab.page);
  for (const time of ['once', 'twice']) {
    await session.send('Storage.clearDataForOrigin', { origin: server.url, storageTypes: 'all' });
    await cluster.until(async () => {
      await tab.put(time, time);
      const { alarms } = await tab.view();
      expect(alarms.map(({ code }) => code)).toEqual(['storage-cleared']);
    });
  }
  const other = await cluster.openIn(context);
  expect(other.id).not.toBe(tab.id);
  await cluster.agreed();
  await other.put('cart', 'tea');
  expect((await tab.get('cart')).values).toEqual(['tea']);
  // A reloaded page has its node back, and what it stored.
  const { id } = tab;
  await cluster.reload(tab);
  expect(tab.id).toBe(id);
  await cluster.agreed();
});
