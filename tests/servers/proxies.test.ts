/** The proxies of docs/OPERATION.md, with real programs in front of two signaling servers. */

import { afterEach, expect, test } from 'vitest';
import { freePort } from '../../e2e/support/free-port.ts';
import { ask, lackOf, type ProxyName, startProxy } from '../../e2e/support/proxies.ts';
import { type RunningServer, startServer } from '../../signaling-server/server.ts';
import { joinOf, TestClient } from '../../src/server/test-client.ts';
import { protocol } from '../../src/wire/version.ts';

const servers: RunningServer[] = [];

afterEach(async () => {
  for (const server of servers.splice(0)) await server.close();
});

const rooms = Array.from({ length: 20 }, (_, room) => `room ${room}`);
const label = (room: number) => `/?room=${(room * 211).toString(16).padStart(3, '0')}`;
const ids = ['aaaaaaaaaaaa', 'bbbbbbbbbbbb'] as const;

/** Two tabs join each room, one after the other. Returns the tabs that the second one finds. */
async function meetings(url: string, labelOf: (room: number) => string): Promise<unknown[]> {
  const found = rooms.map(async (room, at) => {
    const tabs: TestClient[] = [];
    let welcome: unknown;
    for (const id of ids) {
      const tab = await TestClient.open(url + labelOf(at), { Origin: url });
      tab.say(joinOf({ room, id, instance: 'one', token: `the token of ${id}` }));
      welcome = await tab.hear();
      tabs.push(tab);
    }
    for (const { socket } of tabs) socket.terminate();
    return welcome;
  });
  return Promise.all(found);
}

const met = rooms.map(() => ({ type: 'welcome', protocol, peers: [{ id: ids[0], instance: 'one' }] }));
const joinsAt = async ({ url }: RunningServer): Promise<number> =>
  Number(/^tabring_joins_total (\d+)/m.exec(await (await fetch(`${url}/metrics`)).text())?.[1]);

for (const name of ['nginx', 'caddy'] satisfies ProxyName[]) {
  test(`[SIG-6] ${name} sends each room to one of two servers, and to the other one if that fails`, async ({
    skip,
  }) => {
    const lack = lackOf(name);
    if (lack !== undefined) return skip(lack);
    const [first, second] = [
      await startServer({ proxies: ['127.0.0.1'] }),
      await startServer({ proxies: ['127.0.0.1'] }),
    ];
    servers.push(first, second);
    await using proxy = await startProxy(name, [`127.0.0.1:${first.port}`, `127.0.0.1:${second.port}`]);
    expect((await ask(`${proxy.url}/metrics`)).status).toBe(403);

    expect(await meetings(proxy.url, label)).toEqual(met);
    for (const server of [first, second]) expect(await joinsAt(server)).toBeGreaterThan(0);
    // Clients that send no label meet too.
    expect(await meetings(proxy.url, () => '/')).toEqual(met);

    await first.close();
    expect(await meetings(proxy.url, label)).toEqual(met);
  });
}

test('[SIG-6] nginx keeps each room together as soon as a failed server is back', async ({ skip }) => {
  const lack = lackOf('nginx');
  if (lack !== undefined) return skip(lack);
  const away = await freePort();
  const other = await startServer({ proxies: ['127.0.0.1'] });
  servers.push(other);
  await using proxy = await startProxy('nginx', [`127.0.0.1:${away}`, `127.0.0.1:${other.port}`]);
  expect(await meetings(proxy.url, label)).toEqual(met);

  const back = await startServer({ port: away, proxies: ['127.0.0.1'] });
  servers.push(back);
  expect(await meetings(proxy.url, label)).toEqual(met);
  expect(await joinsAt(back)).toBeGreaterThan(0);
});
