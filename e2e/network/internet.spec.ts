/** Browsers behind real NATs and firewalls, with `tabring serve`, `tabring keep` and coturn as docs/OPERATION.md sets them up. */

import { test as base, expect } from '@playwright/test';
import { builtCommand } from '../support/built-command.ts';
import { Cluster, nth } from '../support/cluster.ts';
import { startCoturn } from '../support/coturn.ts';
import { Carts } from '../support/faults/cart-workload.ts';
import { Namespaces } from '../support/faults/namespaces.ts';
import { figure, pageFolder, skip } from '../support/fixtures.ts';
import { type Host, Internet, type RouterOptions, serverAddress } from '../support/internet.ts';
import { keepLinks } from '../support/page-scripts.ts';
import type { Tab } from '../support/tab.ts';
import { Turn } from '../support/turn.ts';

const port = 7420;
const url = `http://${serverAddress}:${port}`;
const tabring = (...args: string[]) => [process.execPath, builtCommand(), ...args];

const test = base.extend<{ internet: Internet; cluster: Cluster }>({
  // biome-ignore lint/correctness/noEmptyPattern: Playwright reads the dependencies from this pattern.
  internet: async ({}, use) => {
    const reason = await Namespaces.unavailable();
    if (reason !== undefined) return skip(reason);
    await using internet = await Internet.create();
    await use(internet);
  },
  cluster: async ({ browser }, use) => {
    const cluster = new Cluster(browser, url, 'homes');
    await use(cluster);
    expect(cluster.errors).toEqual([]);
  },
});

function serve(internet: Internet, environment = {}): Promise<void> {
  const command = tabring('serve', '--static', pageFolder(), '--host', '0.0.0.0', '--port', `${port}`);
  return internet.start(internet.server, command, /Tabring is at/, environment);
}

/** A kept node on the server, behind a firewall that passes only STUN and the node's one port. */
async function keep(internet: Internet, cluster: Cluster): Promise<void> {
  await internet.allowUdpPorts(port, 50_000);
  const command = tabring('keep', cluster.shop, '--data', internet.folder, '--udp-port', '50000');
  await internet.start(internet.server, command, /members? up/);
}

/** coturn on a machine in a cloud. Returns the settings of the signaling server. */
async function startTurn(internet: Internet, hasExternalIp = true): Promise<Record<string, string>> {
  const reason = Turn.unavailable();
  if (reason !== undefined) skip(reason);
  return startCoturn(internet, await internet.addCloudHost(), hasExternalIp);
}

async function twoHomes(internet: Internet, options?: RouterOptions): Promise<[Host, Host]> {
  const first = await internet.addHost(await internet.addRouter(options));
  const second = await internet.addHost(await internet.addRouter(options));
  return [first, second];
}

/** Starts a browser on the host. The function that it returns opens the room there. */
async function prepare(internet: Internet, cluster: Cluster, host: Host): Promise<() => Promise<Tab>> {
  // The page counts as one that came by https, and coturn's self-signed certificate as trusted.
  const args = [`--unsafely-treat-insecure-origin-as-secure=${url}`, '--ignore-certificate-errors'];
  const context = await (await internet.browserOn(host, args)).newContext();
  await context.addInitScript(keepLinks);
  return () => cluster.openIn(context);
}

/** Opens a tab on each host, and prints how long the second one takes to read what the first one has written. */
async function meet(internet: Internet, cluster: Cluster, [one, other]: [Host, Host]): Promise<void> {
  const openFirst = await prepare(internet, cluster, one);
  const openSecond = await prepare(internet, cluster, other);
  await (await openFirst()).put('list', ['tea']);
  const second = await openSecond();
  await cluster.until(async () => expect((await second.get('list')).values).toEqual([['tea']]));
  figure(
    `first read of the new tab: ${Math.round(await second.page.evaluate(() => performance.now()))} ms after its page was requested`,
  );
}

const allUp = (cluster: Cluster, members: number): Promise<number> =>
  cluster.until(async () => {
    const views = await cluster.all((tab) => tab.view());
    for (const view of views) expect(view.members.map(({ status }) => status)).toEqual(Array(members).fill('up'));
  });

/** Both tabs change carts. In the end the carts are equal and whole, and a write of each tab reaches all members. */
async function shop(cluster: Cluster, members: number, meanwhile?: (carts: Carts) => Promise<void>): Promise<void> {
  await allUp(cluster, members);
  const carts = new Carts(cluster);
  for (const tab of cluster.tabs) carts.editIn(tab);
  await carts.progress(5);
  await meanwhile?.(carts);
  await carts.stop();
  await carts.equal();
  const { attempted, acked, recovered, ...wrong } = carts.audit(await carts.read(nth(cluster.tabs, 0)));
  expect(wrong).toEqual({ lost: [], unexpected: [], removedButPresent: [], duplicates: [], miscounted: [] });
  expect(carts.errors).toEqual([]);
  await allUp(cluster, members);
  for (const tab of cluster.tabs) {
    const { quorum, acks } = await tab.put(`last of ${tab.id}`, 1, { w: members });
    expect({ quorum, acks: acks.length }).toEqual({ quorum: 'met', acks: members });
    expect((await tab.view()).alarms.map(({ code }) => code)).not.toContain('no-links');
  }
}

const check = (internet: Internet, { namespace }: Host): Promise<string> =>
  internet.output(namespace, tabring('check', url));

test('[SIG-14] two homes behind ordinary NATs link with tabring serve alone', { tag: '@ci' }, async ({
  internet,
  cluster,
}) => {
  await serve(internet);
  const homes = await twoHomes(internet);
  await meet(internet, cluster, homes);
  await shop(cluster, 2);
  const lines = await check(internet, homes[0]);
  expect(lines).toContain(`sees this machine as ${homes[0].router.address}`);
  expect(lines).not.toContain('FAIL');
});

test('tabs behind symmetric NATs form one ring through a kept node', async ({ internet, cluster }) => {
  await serve(internet);
  await keep(internet, cluster);
  await meet(internet, cluster, await twoHomes(internet, { nat: 'symmetric' }));
  await shop(cluster, 3);
});

test('tabs in a Wi-Fi with client isolation form one ring through a kept node', async ({ internet, cluster }) => {
  await serve(internet);
  await keep(internet, cluster);
  const wifi = await internet.addRouter();
  await meet(internet, cluster, [await internet.addHost(wifi), await internet.addHost(wifi)]);
  await shop(cluster, 3);
});

for (const [transport, turnPort] of [
  ['TCP', 3478],
  ['TLS', 5349],
] as const) {
  test(`[NET-6] tabs without UDP link through coturn by ${transport}`, async ({ internet, cluster }) => {
    await serve(internet, await startTurn(internet));
    await meet(internet, cluster, await twoHomes(internet, { onlyTcpPorts: [port, turnPort] }));
    await shop(cluster, 2);
  });
}

test('tabring check names a missing STUN server, and a TURN server that lacks external-ip', async ({ internet }) => {
  const { TABRING_TURN = '', TABRING_TURN_SECRET } = await startTurn(internet, false);
  const overTcp = TABRING_TURN.split(',').filter((each) => each.endsWith('tcp'));
  await serve(internet, { TABRING_STUN: 'off', TABRING_TURN: overTcp.join(), TABRING_TURN_SECRET });
  const lines = await check(internet, await internet.addHost(await internet.addRouter()));
  expect(lines).toMatch(/^FAIL +STUN .*TABRING_STUN_PORT/m);
  expect(lines).toMatch(/^FAIL +TURN .*external-ip=198\.51\.100\./m);
});

test('[NET-8] a tab whose address changes during writes is linked again, and loses nothing', { tag: '@ci' }, async ({
  internet,
  cluster,
}) => {
  await serve(internet);
  const homes = await twoHomes(internet);
  const mobile = await internet.addRouter();
  await meet(internet, cluster, homes);
  const { page } = nth(cluster.tabs, 0);

  async function relinked(what: string, change: () => Promise<void>): Promise<void> {
    const known = await page.evaluate(() => links.channels.length);
    await change();
    const ms = await cluster.until(async () => {
      expect(
        await page.evaluate((known) => links.channels.slice(known).map(({ readyState }) => readyState), known),
      ).toContain('open');
    });
    figure(`${what}: linked again after ${ms} ms`);
  }

  await shop(cluster, 2, async (carts) => {
    await relinked('the router gets another address', () => internet.renumber(homes[0].router));
    await carts.progress(3);
    await relinked('the device moves to another network', () => internet.move(homes[1], mobile));
    await carts.progress(3);
  });
});

for (const [network, options, environment, words] of [
  ['symmetric NATs', { nat: 'symmetric' }, {}, /^These networks need a relay.*symmetric NAT.*tabring keep.*TURN/],
  ['blocked UDP', { onlyTcpPorts: [port] }, {}, /^UDP seems to be blocked.*TCP or TLS/],
  ['no STUN', {}, { TABRING_STUN: 'off' }, /^No STUN server is configured.*TABRING_STUN_PORT/],
] as const) {
  test(`with ${network} and no relay, the alarm names the cause and the fixes`, async ({ internet, cluster }) => {
    await serve(internet, environment);
    const [one, other] = await twoHomes(internet, options);
    const first = await (await prepare(internet, cluster, one))();
    await (await prepare(internet, cluster, other))();
    await cluster.until(async () => {
      expect((await first.view()).alarms.find(({ code }) => code === 'no-links')?.message).toMatch(words);
    });
  });
}
