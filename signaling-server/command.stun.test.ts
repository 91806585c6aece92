/** STUN over real sockets on loopback. */

import { randomBytes } from 'node:crypto';
import { createSocket } from 'node:dgram';
import { once } from 'node:events';
import { networkInterfaces } from 'node:os';
import { expect, onTestFinished, test } from 'vitest';
import { attributeTypes, endpointOf, messageTypes, parse, serialize } from '../src/server/stun/message.ts';
import { metric, TestClient } from '../src/server/test-client.ts';
import { protocol } from '../src/wire/version.ts';
import { serve } from './command.ts';

const hasIpv6 = Object.values(networkInterfaces()).some((addresses) =>
  addresses?.some(({ address }) => address === '::1'),
);
const loopbacks = hasIpv6 ? ['127.0.0.1', '::1'] : ['127.0.0.1'];

async function start(environment: Record<string, string>) {
  const { server, notes } = await serve({ environment: { PORT: '0', ...environment }, args: [] });
  onTestFinished(() => server.close());
  const url = `http://127.0.0.1:${server.port}`;
  return { server, url, notes: notes.join('\n'), stunPort: server.stun.state === 'on' ? server.stun.port : 0 };
}

async function udpSocket(address: string) {
  const socket = createSocket(address.includes(':') ? 'udp6' : 'udp4');
  onTestFinished(() => void socket.close());
  await once(socket.bind(0, address), 'listening');
  return socket;
}

const request = () => serialize({ type: messageTypes.bindingRequest, transactionId: randomBytes(12), attributes: [] });
const welcomeOf = async (url: string) => (await TestClient.join(url, 'room', 'aaaaaaaaaaaa')).hear();

test('[SIG-14] a server on all addresses answers STUN on the number of its port, and names it to its tabs', async () => {
  const { server, url, notes } = await start({ HOST: '0.0.0.0' });
  expect(server.stun).toEqual({ state: 'on', port: server.port });
  expect(notes).toContain(`STUN on UDP port ${server.port}`);
  expect(await welcomeOf(url)).toEqual({
    type: 'welcome',
    protocol,
    peers: [],
    iceServers: [{ urls: [`stun:127.0.0.1:${server.port}`] }],
  });
});

test.for(loopbacks)('[SIG-14] behind a proxy, one setting lets a client at %s learn its address', async (address) => {
  const { stunPort } = await start({ TABRING_STUN_PORT: '0' });
  const socket = await udpSocket(address);
  socket.send('no STUN', stunPort, address);
  socket.send(request(), stunPort, address);
  const [bytes] = await once(socket, 'message');
  const response = parse(bytes);
  expect(response && endpointOf(response, attributeTypes.xorMappedAddress)).toEqual({
    address,
    port: socket.address().port,
  });
});

test('[SIG-14] a server on loopback names no STUN server, and warns if it is behind a proxy', async () => {
  const alone = await start({});
  expect([alone.notes.includes('STUN'), await welcomeOf(alone.url)]).toEqual([
    false,
    { type: 'welcome', protocol, peers: [] },
  ]);
  expect((await start({ TABRING_PROXIES: '127.0.0.1' })).notes).toContain('Set TABRING_STUN_PORT=3478');
});

/** Linux takes all of 127.0.0.0/8 as its own, and lists only 127.0.0.1. */
const onLinux = test.runIf(process.platform === 'linux');

async function answererAt(address: string, port: number): Promise<string> {
  const socket = await udpSocket('127.0.0.1');
  socket.send(request(), port, address);
  const [, sender] = await once(socket, 'message');
  return sender.address;
}

onLinux('[SIG-14] the answer comes from the address by which the tab has reached the server', async () => {
  const { server, stunPort } = await start({ HOST: '0.0.0.0' });
  await welcomeOf(`http://127.0.0.2:${server.port}`);
  for (const address of ['127.0.0.1', '127.0.0.2']) expect(await answererAt(address, stunPort)).toBe(address);
});

onLinux('[SIG-14] TABRING_UDP_HOST binds STUN to another address than HTTP', async () => {
  const { stunPort } = await start({ TABRING_STUN_PORT: '0', TABRING_UDP_HOST: '127.0.0.3' });
  expect(await answererAt('127.0.0.3', stunPort)).toBe('127.0.0.3');
  expect((await start({ TABRING_STUN_PORT: '0', TABRING_UDP_HOST: '192.0.2.77' })).notes).toContain('TABRING_UDP_HOST');
});

test.for(['', '0'])('[SIG-14] TABRING_STUN replaces this server, with TABRING_STUN_PORT="%s"', async (port) => {
  const { url } = await start({ HOST: '0.0.0.0', TABRING_STUN: 'stun:stun.shop.example', TABRING_STUN_PORT: port });
  expect(await welcomeOf(url)).toMatchObject({ iceServers: [{ urls: ['stun:stun.shop.example'] }] });
});

test('[SIG-14] if the UDP port is taken, the server says so, and introduces tabs without STUN', async () => {
  const { port } = (await udpSocket('0.0.0.0')).address();
  const { url, notes } = await start({ TABRING_STUN_PORT: String(port) });
  expect(notes).toContain(`UDP port ${port} is taken`);
  expect(await welcomeOf(url)).toEqual({ type: 'welcome', protocol, peers: [] });
});

test('[SIG-14] requests above the rate of an address get no answer', async () => {
  const { url, stunPort } = await start({
    TABRING_STUN_PORT: '0',
    TABRING_STUN_BURST: '5',
    TABRING_STUN_PER_SECOND: '1',
  });
  const socket = await udpSocket('127.0.0.1');
  const begun = performance.now();
  for (let count = 0; count < 50; count++) socket.send(request(), stunPort, '127.0.0.1');
  const counted = (result: string) => metric(url, `tabring_stun_total{result="${result}"}`);
  await expect.poll(async () => (await counted('answered')) + (await counted('limited'))).toBe(50);
  expect(await counted('answered')).toBeGreaterThanOrEqual(5);
  const seconds = (performance.now() - begun) / 1000;
  expect(await counted('answered')).toBeLessThanOrEqual(5 + seconds);
});
