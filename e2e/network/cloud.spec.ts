/** Servers in clouds, set up as docs/OPERATION.md says, and `tabring check` from a mobile network. No test here starts a browser. */

import { mkdir, readdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { test as base, expect } from '@playwright/test';
import { builtCommand } from '../support/built-command.ts';
import { settingsInManual } from '../support/documented-configs.ts';
import { Namespaces } from '../support/faults/namespaces.ts';
import { skip } from '../support/fixtures.ts';
import { type Host, Internet, serverAddress } from '../support/internet.ts';

const port = 7420;
const stunPort = 3478;
const udpPort = 50_000;

const test = base.extend<{ internet: Internet; cloud: Host; phone: Host }>({
  // biome-ignore lint/correctness/noEmptyPattern: Playwright reads the dependencies from this pattern.
  internet: async ({}, use) => {
    const reason = await Namespaces.unavailable();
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
  const command = [process.execPath, builtCommand(), 'serve', '--static', join(internet.folder, 'page'), ...args];
  return internet.start(namespace, command, /Tabring is at/, { HOST: '0.0.0.0', PORT: `${port}`, ...environment });
}

const check = (internet: Internet, from: Host, address: string): Promise<string> =>
  internet.output(from.namespace, [process.execPath, builtCommand(), 'check', `http://${address}:${port}`]);

const inCloud = ({ router }: Host) => settingsInManual('in a cloud', { '203.0.113.7': router.address });

const linkAt = (address: string): string => `http://${address}:${port}/#/r/kitchen`;

const visit = (internet: Internet, from: Host, ...args: string[]): Promise<string> =>
  internet.output(from.namespace, [process.execPath, 'e2e/support/keeper-visit.ts', ...args]);

/** Runs `tabring keep` for the room at the server, with one open UDP port. */
async function keepIn(internet: Internet, { namespace }: Host, environment = {}): Promise<void> {
  await internet.allowUdpPortsIn(namespace, udpPort);
  const options = ['--data', join(internet.folder, 'node'), '--udp-port', `${udpPort}`];
  const command = [process.execPath, builtCommand(), 'keep', linkAt(serverAddress), ...options];
  await internet.start(namespace, command, /members? up/, environment);
}

test('[LINK-6] a keeper behind a 1:1 NAT needs no public address', async ({ internet, cloud, phone }) => {
  const { address } = cloud.router;
  const keep = ['--keep', join(internet.folder, 'kept')];
  await serve(internet, cloud.namespace, keep, { TABRING_HOSTS: address, TABRING_STUN_PORT: `${stunPort}` });
  const lines = await check(internet, phone, address);
  expect(lines).toMatch(/^ok +keeper +accepts WebSocket connections/m);
  expect(lines).not.toMatch(/FAIL|exit/);
  expect(await readdir(join(internet.folder, 'kept', 'rooms'))).toEqual([]);
  expect(await visit(internet, phone, linkAt(address), 'keep')).toContain('found tea');
});

test('a kept node behind a 1:1 NAT offers the address that it is given', async ({ internet, cloud, phone }) => {
  await serve(internet, internet.server, [], { TABRING_STUN: 'off' });
  await keepIn(internet, cloud, inCloud(cloud));
  expect(await visit(internet, phone, linkAt(serverAddress))).toContain('found tea');
});

test('a kept node behind a 1:1 NAT learns its address by STUN', async ({ internet, cloud, phone }) => {
  await serve(internet, internet.server, []);
  await keepIn(internet, cloud);
  expect(await visit(internet, phone, linkAt(serverAddress))).toContain('found tea');
});

test('[SIG-14] STUN answers from a further address of its machine', async ({ internet, phone }) => {
  const address = await internet.addServerAddress();
  await serve(internet, internet.server, [], { TABRING_UDP_HOST: address });
  const lines = await check(internet, phone, address);
  expect(lines).toContain(`stun:${address}:${port} sees this machine as ${phone.router.address}`);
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
