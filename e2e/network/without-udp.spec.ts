/** A browser whose WebRTC may send no UDP, with a page that came by plain http. It needs no root, unlike keeper.spec.ts. */
import { once } from 'node:events';
import { type AddressInfo, connect, createServer } from 'node:net';
import { pipeline } from 'node:stream';
import { chromium, expect, test } from '@playwright/test';
import { createSealedSecret } from '../../src/index.ts';
import { prepareDeployment } from '../../tests/releases/deployment.ts';
import { itemsIn, itemsOf, openList, setAll } from '../../tests/releases/list-page.ts';
import { addressOf } from '../../tests/releases/served.ts';
import { launchOptions } from '../support/launch.ts';

/** A proxy that drops the subprotocols of each upgrade. A browser sends that as the first request of a connection. */
async function startProxy(to: string) {
  const proxy = createServer((client) =>
    client.once('data', (request) => {
      const server = connect(Number(new URL(to).port), '127.0.0.1');
      server.write(String(request).replace(/^Sec-WebSocket-Protocol:.*\r\n/im, ''));
      pipeline(client, server, client, () => undefined);
    }),
  );
  await once(proxy.listen(0, '127.0.0.1'), 'listening');
  return { port: (proxy.address() as AddressInfo).port, [Symbol.dispose]: () => void proxy.close() };
}

test('[LINK-6] devices without UDP sync through the keeper, also behind a proxy that drops subprotocols, through a rotation and a restart', async () => {
  await using deployment = await prepareDeployment();
  const rooms = await deployment.newFolder();
  const environment = { TABRING_HOSTS: 'home.test' };
  await using server = await deployment.serve('this', { rooms, environment });
  // The browser and its headless shell name this switch differently.
  const withoutUdp = ['--', '--force-'].map((prefix) => `${prefix}webrtc-ip-handling-policy=disable_non_proxied_udp`);
  const args = [
    ...launchOptions.args,
    ...withoutUdp,
    '--no-proxy-server',
    '--host-resolver-rules=MAP home.test 127.0.0.1',
  ];
  await using browser = await chromium.launch({ ...launchOptions, args });
  const address = addressOf(server, 'this').replace('127.0.0.1', 'home.test');
  const place = { room: 'kitchen', secret: createSealedSecret() };
  const [phone, laptop] = [await browser.newPage(), await browser.newPage()];

  await openList(phone, address, place);
  expect(await phone.evaluate(() => isSecureContext)).toBe(false);
  await setAll(phone, itemsOf(1));
  await phone.evaluate(() => tabring.keep());
  using proxy = await startProxy(server.url);
  await openList(laptop, address.replace(/:\d+/, `:${proxy.port}`), place);
  await expect.poll(itemsIn(laptop)).toEqual(itemsOf(1));

  await phone.evaluate(() => tabring.rotate());
  await setAll(laptop, itemsOf(2));
  await expect.poll(itemsIn(phone)).toEqual(itemsOf(2));

  await using restarted = await deployment.serve('this', { rooms, environment, after: server });
  await setAll(phone, itemsOf(3));
  await expect.poll(itemsIn(laptop)).toEqual(itemsOf(3));
  await expect.poll(() => restarted.metric('tabring_socket_links')).toBe(2);
  const links = await phone.evaluate(() => tabring.view().links);
  expect(links.filter(({ state }) => state === 'open')).toHaveLength(1);
});
