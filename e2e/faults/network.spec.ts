/** Networks that mix, delay or drop packets, while carts are edited everywhere. */
import { expect } from '@playwright/test';
import { nth } from '../support/cluster.ts';
import { test } from '../support/faults/fixtures.ts';
import { seen } from '../support/faults/links.ts';
import { Networks } from '../support/faults/network.ts';
import { survive } from '../support/faults/survive.ts';

test('[NET-1] packets come late and out of order', ({ cluster }) => {
  const networks = new Networks();
  return survive(cluster, { prepare: networks.enable }, async ({ tabs, carts }) => {
    for (const { page } of tabs) await networks.become(page, { latency: 100, packetReordering: true });
    await cluster.until(async () => {
      const { members } = await nth(tabs, 0).view();
      const slow = members.filter(({ rttMs = 0 }) => rttMs > 100);
      expect(slow).toHaveLength(tabs.length - 1);
    });
    await carts.progress(5);
    for (const { page } of tabs) await networks.become(page, {});
  });
});

test('[NET-1] a network of 20 kB a second', ({ cluster }) => {
  const networks = new Networks();
  return survive(cluster, { prepare: networks.enable }, async ({ tabs, carts }) => {
    const { page } = nth(tabs, 0);
    await networks.become(page, { downloadThroughput: 20_000, uploadThroughput: 20_000 });
    await carts.progress(3);
    await networks.become(page, {});
  });
});

test('[NET-2] [HINT-1] a tab without a network for 6 s misses nothing', ({ cluster }) => {
  const networks = new Networks();
  return survive(cluster, { prepare: networks.enable }, async ({ tabs, carts }) => {
    const victim = nth(tabs, 0);
    const others = tabs.slice(1);
    const from = performance.now();
    await networks.become(victim.page, { offline: true });
    await seen(cluster, others, [victim], ['unreachable']);
    await carts.progress(5);
    await expect.poll(() => performance.now() - from).toBeGreaterThan(6000);
    await networks.become(victim.page, {});
    await cluster.agreed();
  });
});
