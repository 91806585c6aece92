/** The signaling server goes away and comes back ([SIG-8]). Only first contact between browsers needs it. */
import { expect } from '@playwright/test';
import { startServer } from '../../signaling-server/server.ts';
import { nth } from '../support/cluster.ts';
import { figure, pageFolder, test } from '../support/fixtures.ts';
import { keepLinks } from '../support/page-scripts.ts';

test('[SIG-1] [MEM-5] without the signaling server, tabs go on and mend their links, and later unite with a newcomer', async ({
  cluster,
  server,
}) => {
  const tabs = await cluster.open(3, { scripts: [keepLinks] });
  await cluster.agreed();
  const context = await cluster.newContext();
  const newcomer = await context.newPage();
  await newcomer.goto(cluster.shop.replace(cluster.room, `${cluster.room}-other`));
  await newcomer.waitForFunction(() => 'tabring' in globalThis);

  await server.close();
  await cluster.until(async () => {
    const views = await cluster.all((tab) => tab.view());
    expect(views.map(({ signaling }) => signaling)).toEqual(['connecting', 'connecting', 'connecting']);
  });
  for (const [at, tab] of tabs.entries()) {
    expect((await tab.put(`without ${at}`, at)).quorum).toBe('met');
    for (const reader of tabs) expect((await reader.get(`without ${at}`)).values).toEqual([at]);
  }

  const { page } = nth(tabs, 0);
  const made = await page.evaluate(() => links.connections.length);
  await page.evaluate(() => links.breakOne());
  const mended = await cluster.until(async () => {
    expect(await page.evaluate(() => links.connections.length)).toBeGreaterThan(made);
    for (const { links } of await cluster.all((tab) => tab.view())) {
      expect(links.map(({ state }) => state)).toEqual(['open', 'open']);
    }
  });
  figure(`a broken link was made again through the third tab in ${mended} ms`);
  await cluster.agreed();

  // The page is there already; only its room is new to it. It must not take the old room's store for the new one.
  await newcomer.evaluate((room) => {
    Reflect.deleteProperty(globalThis, 'tabring');
    location.hash = `#/r/${room}/cart/main`;
  }, cluster.room);
  const tab = await cluster.adopt(newcomer);
  await expect(newcomer.getByTestId('health')).toContainText(/^Only you.*the server cannot be reached/);
  await tab.put('without 1', 'alone');

  const again = await startServer({ dist: pageFolder(), port: server.port });
  try {
    const from = performance.now();
    await cluster.agreed();
    figure(`the newcomer was a member ${Math.round(performance.now() - from)} ms after the signaling server was back`);
    for (const reader of cluster.tabs)
      await expect.poll(async () => (await reader.get('without 1')).values.toSorted()).toEqual([1, 'alone']);
    expect((await tab.put('with', 'all')).quorum).toBe('met');
    // The others try again with backoff.
    const states = async () => (await cluster.all((other) => other.view())).map(({ signaling }) => signaling);
    await expect.poll(states).toEqual(['open', 'open', 'open', 'open']);
  } finally {
    await cluster.close();
    await again.close();
  }
});
