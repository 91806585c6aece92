/** A signaling server that is gone, says nothing, or lies, while tabs edit carts everywhere, and links break. */
import { expect } from '@playwright/test';
import { startServer } from '../../signaling-server/server.ts';
import { type Cluster, nth } from '../support/cluster.ts';
import { SignalingProxy } from '../support/faults/signaling-proxy.ts';
import { type Ring, survive } from '../support/faults/survive.ts';
import { pageFolder, test } from '../support/fixtures.ts';

/** Ends one connection of a tab. The other tabs introduce its two ends to each other again. */
async function breakAndMend(ring: Ring): Promise<void> {
  const { cluster, tabs, carts } = ring;
  const { page } = nth(tabs, 0);
  const made = await page.evaluate(() => links.connections.length);
  await page.evaluate(() => links.breakOne());
  await carts.progress(5);
  await cluster.until(async () => {
    expect(await page.evaluate(() => links.connections.length)).toBeGreaterThan(made);
    await expectLinked(ring);
  });
}

/** Waits until each tab reports this state of its connection to the signaling server. */
function signalingIs(cluster: Cluster, state: 'open' | 'connecting'): Promise<number> {
  return cluster.until(async () => {
    for (const { signaling } of await cluster.all((tab) => tab.view())) expect(signaling).toBe(state);
  });
}

/** Each tab has an open link to each of the others. */
async function expectLinked({ tabs }: Ring): Promise<void> {
  for (const { links } of await Promise.all(tabs.map((tab) => tab.view()))) {
    expect(links.filter(({ state }) => state === 'open')).toHaveLength(tabs.length - 1);
  }
}

test('[SIG-1] [MEM-5] the signaling server is gone, and comes back', async ({ cluster, server }) => {
  let again: Awaited<ReturnType<typeof startServer>> | undefined;
  try {
    await survive(cluster, {}, async (ring) => {
      await server.close();
      await breakAndMend(ring);
      again = await startServer({ dist: pageFolder(), port: server.port });
      await signalingIs(cluster, 'open');
    });
  } finally {
    await again?.close();
  }
});

test('[SIG-1] the signaling server takes connections and says nothing', ({ cluster }) => {
  const proxy = new SignalingProxy();
  return survive(cluster, { prepare: proxy.intercept }, async (ring) => {
    await proxy.become('silent');
    await breakAndMend(ring);
    // A tab whose socket closes stays `open` until its first try to get another one has failed ([SIG-6]).
    await signalingIs(cluster, 'connecting');
    await proxy.become('honest');
    await signalingIs(cluster, 'open');
  });
});

test('[SIG-1] [NET-3] a signaling server lies: what it breaks is whole again once it is honest', ({ cluster }) => {
  const proxy = new SignalingProxy();
  return survive(cluster, { prepare: proxy.intercept }, async (ring) => {
    await proxy.become('lying');
    await cluster.until(async () => expect(proxy.lies).toBeGreaterThan(20));
    await ring.carts.progress(5);
    await proxy.become('honest');
    await cluster.until(() => expectLinked(ring), 45_000);
  });
});
