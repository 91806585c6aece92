/** Servers in clouds, set up as docs/OPERATION.md says, and `tabring check` from a mobile network. No test here starts a browser. */

import { mkdir, readdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { test as base, expect } from '@playwright/test';
import { findNewerNode, withoutNewerNode } from '../../scripts/newer-node.mjs';
import { builtCommand } from '../support/built-command.ts';
import { startCoturn } from '../support/coturn.ts';
import { settingsInManual } from '../support/documented-configs.ts';
import { Namespaces } from '../support/faults/namespaces.ts';
import { skip } from '../support/fixtures.ts';
import { type Host, Internet, serverAddress } from '../support/internet.ts';
import { Turn } from '../support/turn.ts';

const port = 7420;
const stunPort = 3478;
const udpPort = 50_000;
const onePort = ['--udp-port', `${udpPort}`];
const node = findNewerNode() ?? '';

const test = base.extend<{ internet: Internet; cloud: Host; phone: Host }>({
  // biome-ignore lint/correctness/noEmptyPattern: Playwright reads the dependencies from this pattern.
  internet: async ({}, use) => {
    const reason = node === '' ? withoutNewerNode : ((await Namespaces.unavailable()) ?? Turn.unavailable());
    if (reason !== undefined) return skip(reason);
    await using internet = await Internet.create();
    await mkdir(join(internet.folder, 'page'));
    await writeFile(join(internet.folder, 'page', 'index.html'), '<!doctype html>');
    await use(internet);
  },
  /** It cannot reach its own public address. */
  cloud: async ({ internet }, use) => use(await internet.addCloudHost()),
  phone: async ({ internet }, use) => use(await internet.addHost(await internet.addRouter({ nat: 'symmetric' }))),
});

function serve(internet: Internet, namespace: string, args: readonly string[], environment = {}): Promise<void> {
  const command = [node, builtCommand(), 'serve', '--static', join(internet.folder, 'page'), ...args];
  return internet.start(namespace, command, /Tabring is at/, { HOST: '0.0.0.0', PORT: `${port}`, ...environment });
}

const serveKeeper = (internet: Internet, { namespace, router }: Host, args: readonly string[], environment = {}) =>
  serve(internet, namespace, ['--keep', join(internet.folder, 'kept'), ...args], {
    TABRING_HOSTS: router.address,
    ...environment,
  });

const check = (internet: Internet, from: Host, address: string): Promise<string> =>
  internet.output(from.namespace, [node, builtCommand(), 'check', `http://${address}:${port}`]);

const inCloud = ({ router }: Host) => settingsInManual('in a cloud', { '203.0.113.7': router.address });

async function expectLinks(internet: Internet, phone: Host, { router }: Host): Promise<void> {
  const lines = await check(internet, phone, router.address);
  expect(lines).toMatch(
    new RegExp(`^ok +keeper .* WebRTC .*, it connects, and offers ${router.address}:${udpPort}$`, 'm'),
  );
  expect(lines).not.toMatch(/FAIL|exit/);
  expect(await readdir(join(internet.folder, 'kept', 'rooms'))).toEqual([]);
  const visit = [
    node,
    '--import',
    'tsx',
    'e2e/support/keeper-visit.ts',
    `http://${router.address}:${port}/#/r/kitchen`,
  ];
  expect(await internet.output(phone.namespace, visit)).toContain('found tea');
}

test('[HOST-21] [SIG-16] a keeper behind a 1:1 NAT links without coturn', async ({ internet, cloud, phone }) => {
  await internet.allowUdpPortsIn(cloud.namespace, stunPort, udpPort);
  await serveKeeper(internet, cloud, onePort, { TABRING_STUN_PORT: `${stunPort}`, ...inCloud(cloud) });
  await expectLinks(internet, phone, cloud);
});

test('[HOST-21] [SIG-16] a keeper behind a 1:1 NAT links with coturn on its machine', async ({
  internet,
  cloud,
  phone,
}) => {
  const { TABRING_TURN = '', ...turn } = await startCoturn(internet, cloud);
  await serveKeeper(internet, cloud, onePort, { ...turn, TABRING_TURN: withoutTls(TABRING_TURN), ...inCloud(cloud) });
  await expectLinks(internet, phone, cloud);
});

/** The check would not trust coturn's certificate. */
const withoutTls = (urls: string): string => urls.replace(/,turns:.*/, '');

test('[HOST-21] a keeper learns its address from a TURN server elsewhere, and passes over a dead STUN server', async ({
  internet,
  cloud,
  phone,
}) => {
  const { TABRING_TURN = '', ...turn } = await startCoturn(internet, await internet.addCloudHost());
  await serveKeeper(internet, cloud, onePort, { ...turn, TABRING_TURN: withoutTls(TABRING_TURN) });
  await expectLinks(internet, phone, cloud);
});

test('[SIG-16] the check notes that the keeper lacks its public address', async ({ internet, cloud, phone }) => {
  await serveKeeper(internet, cloud, onePort);
  expect(await check(internet, phone, cloud.router.address)).toMatch(
    /accepts WebSocket connections.*\nnote +keeper .* offers only 10\.78\..*TABRING_PUBLIC_ADDRESS(?![\s\S]*^exit)/m,
  );
});

test('[SIG-16] the check notes that the firewall drops the keeper’s port', async ({ internet, cloud, phone }) => {
  await internet.allowUdpPortsIn(cloud.namespace, port);
  await serveKeeper(internet, cloud, onePort, inCloud(cloud));
  expect(await check(internet, phone, cloud.router.address)).toMatch(
    /accepts WebSocket connections.*\nnote +keeper .* does not answer at .*:50000.*firewall(?![\s\S]*^exit)/m,
  );
});

test('[SIG-14] STUN and the keeper answer from a further address of their machine', async ({ internet, phone }) => {
  const address = await internet.addServerAddress();
  const keep = ['--keep', join(internet.folder, 'kept'), ...onePort];
  await serve(internet, internet.server, keep, { TABRING_UDP_HOST: address });
  const lines = await check(internet, phone, address);
  expect(lines).toContain(`connects, and offers ${address}:${udpPort}\n`);
  expect(lines).not.toMatch(/FAIL|exit/);
});

test('[SIG-14] STUN answers from an address that its machine gets later', async ({ internet, phone }) => {
  await serve(internet, internet.server, [], {
    TABRING_STUN_PORT: `${stunPort}`,
    TABRING_STUN: `stun:198.51.100.2:${stunPort}`,
  });
  const address = await internet.addServerAddress();
  await expect
    .poll(() => check(internet, phone, serverAddress))
    .toContain(`stun:${address}:${stunPort} sees this machine as ${phone.router.address}`);
});
