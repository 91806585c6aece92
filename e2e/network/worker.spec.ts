/** Real tabs whose page and signaling come from the Worker, on workerd. */
import { test as base, expect } from '@playwright/test';
import { Cluster, nth } from '../support/cluster.ts';
import { pageFolder } from '../support/fixtures.ts';
import { Workerd } from '../support/workerd.ts';

const test = base.extend<{ workerd: Workerd; cluster: Cluster }>({
  // biome-ignore lint/correctness/noEmptyPattern: Playwright reads the dependencies from this pattern.
  workerd: async ({}, use) => {
    const workerd = await Workerd.start({ assets: pageFolder() });
    await use(workerd);
    await workerd.close();
  },
  cluster: async ({ browser, workerd }, use) => {
    const cluster = new Cluster(browser, workerd.url, 'kitchen');
    await use(cluster);
    await cluster.close();
    expect(cluster.errors).toEqual([]);
  },
});

const statesOf = (cluster: Cluster) => cluster.all(async (tab) => (await tab.view()).signaling);

test('[EDGE-2] [EDGE-3] the object hibernates by itself under open tabs, and a newcomer then finds them', async ({
  cluster,
  workerd,
}) => {
  const tabs = await cluster.open(2);
  await cluster.agreed();
  expect((await nth(tabs, 0).put('list', 'milk')).quorum).toBe('met');
  const before = await workerd.constructions();

  await expect.poll(() => workerd.isAwake(), { timeout: 60_000, intervals: [250] }).toBe(false);
  const newcomer = nth(await cluster.open(1, { url: cluster.shop }), 0);
  await cluster.agreed();
  expect((await newcomer.get('list')).values).toEqual(['milk']);
  expect(await workerd.constructions()).toBeGreaterThan(before);
});

test('[EDGE-2] tabs go on through a restart, and meet a newcomer', async ({ cluster, workerd }) => {
  const tab = nth(await cluster.open(1), 0);
  const other = nth(await cluster.open(1), 0);
  await cluster.agreed();

  await workerd.kill();
  await expect.poll(() => statesOf(cluster)).toEqual(['connecting', 'connecting']);
  expect((await other.put('list', 'tea')).quorum).toBe('met');
  await workerd.run();
  await expect.poll(() => statesOf(cluster)).toEqual(['open', 'open']);

  await workerd.hibernate();
  const newcomer = nth(await cluster.open(1), 0);
  await cluster.agreed();
  for (const reader of [tab, newcomer]) expect((await reader.get('list')).values).toEqual(['tea']);
});
