/** `tabring serve --keep` on real networks. */

import { join } from 'node:path';
import { test as base, expect } from '@playwright/test';
import { builtCommand } from '../support/built-command.ts';
import { Cluster } from '../support/cluster.ts';
import { Namespaces } from '../support/faults/namespaces.ts';
import { pageFolder, skip } from '../support/fixtures.ts';
import { type Host, Internet, serverAddress } from '../support/internet.ts';

const port = 7420;

const test = base.extend<{ internet: Internet }>({
  // biome-ignore lint/correctness/noEmptyPattern: Playwright reads the dependencies from this pattern.
  internet: async ({}, use) => {
    const reason = await Namespaces.unavailable();
    if (reason !== undefined) return skip(reason);
    await using internet = await Internet.create();
    await use(internet);
  },
});

async function serve(internet: Internet): Promise<void> {
  const command = [process.execPath, builtCommand(), 'serve', '--https', '--static', pageFolder()];
  const settings = { HOST: '0.0.0.0', PORT: `${port}`, TABRING_KEEPER_IDLE_MS: '0' };
  return internet.start(internet.server, [...command, '--keep', join(internet.folder, 'rooms')], /It keeps/, settings);
}

/** A tab on the host has a room kept, and closes. A tab with another profile then finds the room in the keeper. */
async function keepAndFind(internet: Internet, host: Host, address: string): Promise<void> {
  const browser = await internet.browserOn(host, ['--ignore-certificate-errors']);
  const cluster = new Cluster(browser, `https://${address}:${port}`, 'homes');
  const [profile, other] = [await browser.newContext(), await browser.newContext()];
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
  await serve(internet);
  await keepAndFind(
    internet,
    await internet.addHost(await internet.addRouter({ onlyTcpPorts: [port] })),
    serverAddress,
  );
});
