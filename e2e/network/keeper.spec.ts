/** `tabring serve --keep` on real networks. By WebRTC, the keeper ignores the addresses of these tabs, so each link begins with the tab's checks. */

import { join } from 'node:path';
import { test as base, expect } from '@playwright/test';
import { findNewerNode, withoutNewerNode } from '../../scripts/newer-node.mjs';
import { builtCommand } from '../support/built-command.ts';
import { Cluster } from '../support/cluster.ts';
import { settingsInManual } from '../support/documented-configs.ts';
import { Namespaces } from '../support/faults/namespaces.ts';
import { pageFolder, skip } from '../support/fixtures.ts';
import { type Host, Internet, serverAddress } from '../support/internet.ts';

const port = 7420;
const udpPort = 50_000;

const test = base.extend<{ internet: Internet }>({
  // biome-ignore lint/correctness/noEmptyPattern: Playwright reads the dependencies from this pattern.
  internet: async ({}, use) => {
    const reason = await Namespaces.unavailable();
    if (reason !== undefined) return skip(reason);
    await using internet = await Internet.create();
    await use(internet);
  },
});

async function serve(internet: Internet, namespace: string, args: readonly string[], environment = {}): Promise<void> {
  const node = findNewerNode();
  if (node === undefined) return skip(withoutNewerNode);
  const command = [node, builtCommand(), 'serve', '--https', '--static', pageFolder(), ...args];
  const settings = { HOST: '0.0.0.0', PORT: `${port}`, TABRING_KEEPER_IDLE_MS: '0', ...environment };
  return internet.start(namespace, [...command, '--keep', join(internet.folder, 'rooms')], /It keeps/, settings);
}

/** The page's sockets ask for no link, as behind a proxy that drops their subprotocols. Its tab then falls back on WebRTC. */
function withoutSocketLinks(): void {
  globalThis.WebSocket = new Proxy(WebSocket, { construct: (Socket, [address]) => new Socket(address) });
}

/** A tab on the host has a room kept, and closes. A tab with another profile then finds the room in the keeper. */
async function keepAndFind(
  internet: Internet,
  host: Host,
  address: string,
  by: 'socket' | 'WebRTC' = 'WebRTC',
): Promise<void> {
  const browser = await internet.browserOn(host, ['--ignore-certificate-errors']);
  const cluster = new Cluster(browser, `https://${address}:${port}`, 'homes');
  const [profile, other] = [await browser.newContext(), await browser.newContext()];
  if (by === 'WebRTC') for (const each of [profile, other]) await each.addInitScript(withoutSocketLinks);
  const first = await cluster.openIn(profile);
  await first.put('list', ['tea']);
  await first.page.evaluate(() => tabring.keep());
  await profile.close();
  const fresh = await cluster.openIn(other);
  await cluster.until(async () => expect(await fresh.get('list')).toMatchObject({ values: [['tea']], quorum: 'met' }));
  expect(cluster.errors).toEqual([]);
}

test('[LINK-6] tabs reach the keeper from a network that passes only one TCP port', { tag: '@ci' }, async ({
  internet,
}) => {
  await serve(internet, internet.server, []);
  await keepAndFind(
    internet,
    await internet.addHost(await internet.addRouter({ onlyTcpPorts: [port] })),
    serverAddress,
    'socket',
  );
});

test('[KEEP-8] [LINK-6] tabs behind a symmetric NAT reach the keeper through its one UDP port', async ({
  internet,
}) => {
  await internet.allowUdpPorts(port, udpPort);
  await serve(internet, internet.server, ['--udp-port', `${udpPort}`]);
  await keepAndFind(internet, await internet.addHost(await internet.addRouter({ nat: 'symmetric' })), serverAddress);
});

test('[KEEP-8] tabs reach a keeper in a network that has only private addresses', async ({ internet }) => {
  const host = await internet.addHost(await internet.addRouter());
  await serve(internet, host.router.namespace, []);
  await keepAndFind(internet, host, `${host.subnet}.1`);
});

test('[KEEP-8] [HOST-21] tabs reach a keeper in a cloud, whose machine does not have its public address', async ({
  internet,
}) => {
  const cloud = await internet.addCloudHost();
  const settings = settingsInManual('in a cloud', { '203.0.113.7': cloud.router.address });
  await serve(internet, cloud.namespace, ['--udp-port', `${udpPort}`], settings);
  await keepAndFind(
    internet,
    await internet.addHost(await internet.addRouter({ nat: 'symmetric' })),
    cloud.router.address,
  );
});
