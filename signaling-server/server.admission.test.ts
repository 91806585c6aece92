/** [SIG-2], [SIG-10], [SIG-12] over real connections: which clients get a socket. */
import { once } from 'node:events';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { connect, type Socket } from 'node:net';
import { hostname, tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, describe, expect, it } from 'vitest';
import { AddressLimiter } from '../src/server/address-limiter.ts';
import { withinDescriptors } from '../src/server/descriptors.ts';
import { blockOf, Proxies } from '../src/server/proxies.ts';
import { closed, metric, TestClient } from '../src/server/test-client.ts';
import { type RunningServer, type ServerOptions, startServer } from './server.ts';

let server: RunningServer | undefined;
let sockets: Socket[] = [];

async function start(options: ServerOptions = {}): Promise<string> {
  server = await startServer(options);
  return server.url;
}

afterEach(async () => {
  for (const socket of sockets) socket.destroy();
  sockets = [];
  await server?.close();
  server = undefined;
});

/** Opens a connection and sends only this text. */
async function silent(url: string, text = ''): Promise<Socket> {
  const { hostname: host, port } = new URL(url);
  const socket = connect(Number(port), host);
  sockets.push(socket);
  socket.on('error', () => undefined);
  await once(socket, 'connect');
  socket.write(text);
  return socket;
}

const refused = (url: string, reason: string) => metric(url, `tabring_refused_total{reason="${reason}"}`);

describe('[SIG-2] connections before their upgrade', () => {
  it.each(['', 'GET / HTTP/1.1\r\nHost: x\r\n'])('a client that sends only %j is cut and counted', async (text) => {
    const url = await start({ limits: { headersTimeoutMs: 1000 } });
    const socket = await silent(url, text);
    socket.resume();
    await closed(socket);
    expect(await refused(url, 'late')).toBe(1);
  });

  it('a client that sends its headers byte by byte is cut, too', async () => {
    const url = await start({ limits: { headersTimeoutMs: 1000 } });
    const socket = await silent(url, 'GET / HTTP/1.1\r\nX: ');
    socket.resume();
    const dripping = setInterval(() => socket.write('x'), 10);
    await closed(socket);
    clearInterval(dripping);
    expect(await refused(url, 'late')).toBe(1);
  });

  it('a client that does not read the answer is cut', async () => {
    const dist = await mkdtemp(join(tmpdir(), 'tabring-admission-'));
    await writeFile(join(dist, 'large.js'), 'x'.repeat(20_000_000));
    const url = await start({ limits: { idleTimeoutMs: 500 }, dist });
    await silent(url, 'GET /large.js HTTP/1.1\r\nHost: x\r\n\r\n');
    await expect.poll(() => refused(url, 'late')).toBe(1);
    await rm(dist, { recursive: true });
  });

  it.each([{ requests: 4 }, { requestsPerAddress: 4 }])(
    'above %j the server cuts the connection that has waited longest, and admits newcomers',
    async (limits) => {
      const url = await start({ limits });
      const waiting: Socket[] = [];
      for (let count = 0; count < 4; count += 1) waiting.push(await silent(url));
      const cut = waiting.slice(0, 3).map((socket) => closed(socket.resume()));
      const first = await TestClient.join(url, 'room', 'aaaaaaaaaaaa');
      expect((await first.hear()).type).toBe('welcome');
      for (let count = 0; count < 3; count += 1) waiting.push(await silent(url));
      await Promise.all(cut);
      expect((await fetch(`${url}/healthz`)).status).toBe(200);
      expect(await refused(url, 'crowded')).toBeGreaterThanOrEqual(3);
      expect(await metric(url, 'tabring_connections')).toBe(1);
    },
  );

  // Only Linux has every address of 127.0.0.0/8.
  it.runIf(process.platform === 'linux')(
    '[SIG-12] an address that fills the server loses its own connections',
    async () => {
      const url = await start({ limits: { requests: 4 } });
      const other = connect({ port: Number(new URL(url).port), host: '127.0.0.1', localAddress: '127.0.0.2' });
      sockets.push(other);
      await once(other, 'connect');
      const first = closed((await silent(url)).resume());
      for (let count = 0; count < 5; count += 1) await silent(url);
      await first;
      other.write('GET /healthz HTTP/1.1\r\nHost: x\r\n\r\n');
      expect(String(await Promise.race([once(other, 'data'), closed(other)]))).toContain('200 OK');
    },
  );

  it('sockets of tabs do not count as requests', async () => {
    const url = await start({ limits: { requests: 2 } });
    for (const id of ['a', 'b', 'c', 'd']) {
      const client = await TestClient.join(url, 'room', id.repeat(12));
      expect((await client.hear()).type).toBe('welcome');
    }
    expect(await metric(url, 'tabring_connections')).toBe(4);
    expect(await refused(url, 'crowded')).toBe(0);
  });

  it('all connections fit into the files that the process may open', () => {
    const bounds = { connections: 10_000, requests: 512 };
    for (const descriptors of [256, 1024, 4096, 20_000, 1_000_000]) {
      const { connections, requests } = withinDescriptors(bounds, descriptors);
      // A request has a socket and a file.
      expect(connections + 2 * requests).toBeLessThan(Math.min(descriptors, 11_100));
      expect(connections).toBeGreaterThan(requests);
    }
    expect(withinDescriptors(bounds, 1_000_000)).toEqual(bounds);
    expect(withinDescriptors(bounds, undefined)).toEqual(bounds);
  });
});

describe('[SIG-10] origins and hosts', () => {
  const at = (host: string) => ({ Host: host, Origin: `http://${host}` });

  it('DNS rebinding is refused: the host must be a name of this server', async () => {
    const url = await start({ hosts: ['shop.example'] });
    for (const host of ['evil.example', 'evil.example:80', 'localhost.evil.example', '127.0.0.1.evil.example', 'x y']) {
      await expect(TestClient.open(url, at(host))).rejects.toThrow('403');
    }
    expect(await refused(url, 'host')).toBe(5);
    for (const host of [
      'localhost',
      'LOCALHOST:7420',
      'a.localhost',
      '[::1]:7420',
      '192.0.2.7:80',
      'shop.example:81',
    ]) {
      await TestClient.open(url, at(host));
    }
    await TestClient.open(url, at(hostname()));
  });
});

describe('[SIG-2] addresses', () => {
  const from = (url: string, address: string) => TestClient.open(url, { Origin: url, 'X-Forwarded-For': address });

  it.each([
    ['192.0.2.7', '192.0.2.7'],
    ['::ffff:192.0.2.7', '192.0.2.7'],
    ['::1', '0:0:0:0::/64'],
    ['2001:db8::7', '2001:db8:0:0::/64'],
    ['2001:db8:0:0:1:2:3:4', '2001:db8:0:0::/64'],
    ['2001:0DB8:0:1::', '2001:db8:0:1::/64'],
    ['fe80::1%eth0', 'fe80:0:0:0::/64'],
    ['fe80::1%br-lan.10', 'fe80:0:0:0::/64'],
    ['::ffff:c000:207', '192.0.2.7'],
    ['', ''],
  ])('%s counts as %s', (address, block) => {
    expect(blockOf(address)).toBe(block);
  });

  it('[SIG-12] behind a trusted proxy, the address that it names counts, or its IPv6 /64', async () => {
    const url = await start({ limits: { connectionsPerAddress: 1 }, proxies: ['127.0.0.0/8', '10.0.0.1'] });
    await from(url, '192.0.2.1');
    await from(url, '192.0.2.2, 10.0.0.1');
    await from(url, 'made up, 192.0.2.3');
    await from(url, '2001:db8::1');
    await from(url, '2001:db8:0:1::1');
    // Some proxies write the port as well.
    await from(url, '192.0.2.4:50600');
    await from(url, '[2001:db8:0:2::1]:50600');
    for (const address of [
      '192.0.2.1',
      '10.0.0.1, 192.0.2.2',
      'other, 192.0.2.3',
      '2001:db8::2',
      '192.0.2.4',
      '2001:db8:0:2::2',
    ]) {
      await expect(from(url, address)).rejects.toThrow('503');
    }
  });

  it.each([
    ['0.0.0.0/0', '192.0.2.7', true],
    ['0.0.0.0/0', '2001:db8::7', false],
    ['10.0.0.0/8', '::ffff:10.1.2.3', true],
    ['10.0.0.0/8', '11.0.0.1', false],
    ['::ffff:10.0.0.1', '10.0.0.1', true],
    ['fd00::/8', 'fd12::1', true],
    ['::1', '::2', false],
  ])('whether the proxies %s include %s: %s', (proxy, address, isIncluded) => {
    expect(new Proxies([proxy]).includes(address)).toBe(isIncluded);
  });

  it('without a trusted proxy, the header is ignored', async () => {
    const url = await start({ limits: { connectionsPerAddress: 1 } });
    await from(url, '192.0.2.1');
    await expect(from(url, '192.0.2.2')).rejects.toThrow('503');
  });

  it.each(['10.0.0.0/33', '10.0.0.0/x', '10.0.0.0/8/8', 'proxy.example', '::1/129', '10.0.0.1/', '10', '10.1/8'])(
    'the proxy %s is refused, and the error names the variable',
    (proxy) => {
      expect(() => new Proxies([proxy])).toThrow('TABRING_PROXIES');
    },
  );

  it('an address that connects faster than the rate is refused, and other addresses are not', async () => {
    const url = await start({ limits: { joinsPerSecond: 1, joinBurst: 3 }, proxies: ['127.0.0.1'] });
    for (let count = 0; count < 3; count += 1) (await from(url, '192.0.2.1')).socket.terminate();
    await expect(from(url, '192.0.2.1')).rejects.toThrow('429');
    await from(url, '192.0.2.2');
    expect(await refused(url, 'rate')).toBe(1);
  });

  it('after a flood, its address has to wait before it can connect again', async () => {
    const limits = { joinsPerSecond: 1, joinBurst: 21, messageBurst: 1, messagesPerSecond: 1, messagesWaiting: 1 };
    const url = await start({ limits, proxies: ['127.0.0.1'] });
    const client = await from(url, '192.0.2.1');
    const closed = client.closed();
    for (let count = 0; count < 100; count += 1) client.say({ type: 'ping' });
    expect(await closed).toBe(1008);
    await expect(from(url, '192.0.2.1')).rejects.toThrow('429');
    await from(url, '192.0.2.2');
  });

  it('the server forgets quiet addresses', () => {
    const addresses = new AddressLimiter({ connectionsPerAddress: 2, joinsPerSecond: 10, joinBurst: 10 });
    for (let count = 0; count < 1000; count += 1) {
      expect(addresses.admit(`of ${count}`, count)).toBeUndefined();
      if (count > 0) addresses.release(`of ${count}`);
    }
    expect(addresses.admit('later', 60_000)).toBeUndefined();
    expect(addresses.size).toBe(2);
  });
});
