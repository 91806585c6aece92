/** Four browsers, each in its own network. The cables and the bridge between them drop packets. */
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect } from '@playwright/test';
import { Cluster, nth } from '../support/cluster.ts';
import { Device } from '../support/faults/device.ts';
import { seen, sees, takenForDead } from '../support/faults/links.ts';
import { Namespaces } from '../support/faults/namespaces.ts';
import { type Scenario, survive } from '../support/faults/survive.ts';
import { test as base, pageFolder, skip } from '../support/fixtures.ts';

const count = 4;

interface Networked {
  readonly networks: Namespaces;
  readonly devices: readonly Device[];
}

interface Fixtures {
  /** Tabs of the four browsers edit carts of a new room while the scenario goes on. */
  surviveApart: (scenario: (networks: Namespaces, ...ring: Parameters<Scenario>) => Promise<void>) => Promise<void>;
}

let rooms = 0;

const test = base.extend<Fixtures, { networked: Networked | string }>({
  networked: [
    // biome-ignore lint/correctness/noEmptyPattern: Playwright reads the dependencies from this pattern.
    async ({}, use) => {
      const reason = await Namespaces.unavailable();
      if (reason !== undefined) return use(reason);
      const profiles = await mkdtemp(join(tmpdir(), 'tabring-profiles-'));
      const networks = await Namespaces.create(count, pageFolder());
      const devices: Device[] = [];
      try {
        for (let at = 0; at < count; at++) {
          const args = [`--unsafely-treat-insecure-origin-as-secure=${networks.url}`];
          devices.push(await Device.start(join(profiles, `${at}`), { program: await networks.browserOf(at), args }));
        }
        await use({ networks, devices });
      } finally {
        for (const device of devices) await device[Symbol.asyncDispose]();
        await networks[Symbol.asyncDispose]();
        await rm(profiles, { recursive: true, force: true });
      }
    },
    { scope: 'worker', timeout: 120_000 },
  ],
  surviveApart: async ({ browser, networked }, use) => {
    if (typeof networked === 'string') return skip(networked);
    const { networks, devices } = networked;
    const cluster = new Cluster(browser, networks.url, `apart-${++rooms}`);
    await use((scenario) =>
      survive(cluster, { tabs: () => Promise.all(devices.map(({ context }) => cluster.openIn(context))) }, (ring) =>
        scenario(networks, ring),
      ),
    );
    await networks.drop([]);
    for (const tab of cluster.tabs) await tab.page.close();
    if (cluster.errors.length > 0) throw new Error(`uncaught in a page: ${cluster.errors.join('\n')}`);
  },
});

test('[MEM-5] [AE-1] networks: two halves that no packet crosses', { tag: '@ci' }, ({ surviveApart }) =>
  surviveApart(async (networks, { cluster, tabs, carts }) => {
    await networks.drop(networks.between([0, 1], [2, 3]));
    await seen(cluster, tabs.slice(0, 2), tabs.slice(2), ['unreachable']);
    await seen(cluster, tabs.slice(2), tabs.slice(0, 2), ['unreachable']);
    await carts.progress(10);
    await networks.drop([]);
  }),
);

test('[MEM-3] [RELAY-1] networks: two of them reach the others, but not each other', ({ surviveApart }) =>
  surviveApart(async (networks, { cluster, tabs, carts }) => {
    const a = nth(tabs, 0);
    const b = nth(tabs, 1);
    const bridges = tabs.slice(2);
    await networks.drop(networks.between([0], [1]));
    await seen(cluster, [a, b], [a, b], ['suspect']);
    await carts.progress(10);
    await sees([a, b], bridges, ['up']);
    // The browsers give up the link after some 17 s. Then the other tabs relay.
    await expect
      .poll(async () => (await a.view()).relayed?.map(({ peer }) => peer), { timeout: 45_000 })
      .toEqual([b.id]);
    await seen(cluster, [a, b], [a, b], ['up']);
    await carts.progress(10);
    await networks.drop([]);
  }));

test('[MEM-3] networks: packets between two of them pass in one direction only', ({ surviveApart }) =>
  surviveApart(async (networks, { cluster, tabs, carts }) => {
    const a = nth(tabs, 0);
    const b = nth(tabs, 1);
    await networks.drop([{ from: 0, to: 1 }]);
    await seen(cluster, [a, b], [a, b], ['suspect']);
    for (let round = 0; round < 5; round++) {
      await carts.progress(4);
      // A suspect while the link looks open, and up through a relay after that.
      await sees([a, b], [a, b], ['suspect', 'up']);
      await sees(tabs.slice(2), tabs, ['up']);
    }
    await networks.drop([]);
  }));

test('[MEM-3] networks: one loses packets in both directions: at one in ten, the others do not call it dead', ({
  surviveApart,
}) =>
  surviveApart(async (networks, { cluster, tabs, carts }) => {
    const victim = nth(tabs, 0);
    const others = tabs.slice(1);
    const lose = (share: number) =>
      networks.drop([
        { from: 0, share },
        { to: 0, share },
      ]);
    await lose(30);
    await carts.progress(5, others);
    await lose(10);
    await seen(cluster, others, [victim], ['up']);
    expect(await takenForDead(others, [victim], carts.progress(15, others))).toBeLessThan(0.1);
    await networks.drop([]);
  }));

test('[MEM-3] [HINT-1] networks: a cable is pulled and put back, again and again', ({ surviveApart }) =>
  surviveApart(async (networks, { cluster, tabs, carts }) => {
    const victim = nth(tabs, 0);
    const others = tabs.slice(1);
    for (let flap = 0; flap < 3; flap++) {
      await networks.plug(0, 'down');
      await seen(cluster, others, [victim], ['suspect', 'unreachable']);
      await carts.progress(3, others);
      await networks.plug(0, 'up');
      await seen(cluster, others, [victim], ['up']);
    }
  }));

test('[REQ-2] [NET-14] [NET-15] networks: a tab with a megabit a second reads and writes long values', async ({
  browser,
  networked,
}) => {
  if (typeof networked === 'string') return skip(networked);
  test.slow();
  const { networks, devices } = networked;
  const cluster = new Cluster(browser, networks.url, `apart-${++rooms}`);
  const tabs = await Promise.all(devices.map(({ context }) => cluster.openIn(context)));
  await cluster.agreed();
  const [slow, other] = [nth(tabs, 0), nth(tabs, 1)];
  const names = Array.from({ length: 100 }, (_, at) => `photo ${at}`);
  const owners = await other.owners(names);
  const [theirs = '', own = ''] = names.filter((_, at) => !owners[at]?.includes(slow.id));
  await other.put(theirs, 'x'.repeat(999_998), { w: 3 });
  await networks.bandwidth(0, 1000);
  try {
    const read = await slow.get(theirs);
    expect([read.found, read.quorum]).toEqual(['value', 'met']);
    await slow.put(own, 'x'.repeat(500_000));
    const hints = () => slow.page.evaluate(() => tabring.view().hints.held);
    await expect.poll(hints, { timeout: 90_000 }).toBe(0);
    expect((await other.get(own)).found).toBe('value');
  } finally {
    await networks.bandwidth(0, undefined);
    for (const tab of tabs) await tab.page.close();
  }
});

test('[NET-1] networks: one of 200 kilobits a second', ({ surviveApart }) =>
  surviveApart(async (networks, { carts }) => {
    await networks.bandwidth(0, 200);
    await carts.progress(5);
    await networks.bandwidth(0, undefined);
  }));
