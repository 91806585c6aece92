import { createSocket } from 'node:dgram';
import { once } from 'node:events';
import { expect, onTestFinished, test, vi } from 'vitest';
import { startServer } from '../../signaling-server/server.ts';
import { json } from '../../src/index.ts';
import { openNode } from '../../src/node/open-node.ts';
import { nodeIceConfig, parsePortRange } from '../../src/node/webrtc/ice-config.ts';

test('ports are read as people type them', () => {
  expect(parsePortRange('50000')).toEqual({ first: 50_000, last: 50_000 });
  for (const text of ['50000-50100', ' 50000 – 50100 ', '50000:50100', '50000..50100'])
    expect(parsePortRange(text)).toEqual({ first: 50_000, last: 50_100 });
  for (const text of ['', '0', '70000', '2-1', '1-', 'udp']) expect(parsePortRange(text)).toBeUndefined();
});

test('only addresses that libdatachannel can use are passed on', () => {
  const urls = [
    'turn:a.example',
    'turn:a.example?transport=tcp',
    'turns:a.example',
    'stun:[2001:db8::1]',
    'stun:b.example',
  ];
  const config = { iceServers: [{ urls, username: '1:a', credential: 'x/y' }] };
  const usable = (last: number) => nodeIceConfig(config, { udpPorts: { first: 1, last } }, () => undefined).iceServers;
  expect(usable(2)).toEqual([
    { urls: 'turn:a.example', username: '1%3Aa', credential: 'x%2Fy' },
    expect.objectContaining({ urls: 'stun:b.example' }),
  ]);
  expect(usable(1)).toEqual([{ urls: 'stun:a.example:3478' }, { urls: 'stun:b.example' }]);
});

/** The system hands out ports from 32768 on, so no other socket takes this one by chance. */
async function freePortFrom(first: number): Promise<number> {
  for (let port = first; port < first + 100; port += 1) if (!(await isTaken(port))) return port;
  throw new Error(`no free UDP port from ${first} on`);
}

async function isTaken(port: number): Promise<boolean> {
  const socket = createSocket('udp4');
  const outcome = await once(socket.bind(port), 'listening').catch(() => 'taken');
  socket.close();
  return outcome === 'taken';
}

test('a node links to two others through one UDP port, and warns once of each address that it leaves out', async () => {
  const warn = vi.spyOn(console, 'warn').mockImplementation(() => undefined);
  onTestFinished(() => warn.mockRestore());
  const server = await startServer({ stun: { port: 0 } });
  onTestFinished(() => server.close());
  const link = `${server.url}/#/r/kitchen`;
  const codec = json<number>();
  const port = await freePortFrom(20_000);

  const iceServers = [{ urls: ['stun:[::1]:3478', 'turns:127.0.0.1:5349'], username: 'u', credential: 'c' }];
  await using kept = await openNode(link, { codec, iceServers, udpPorts: { first: port, last: port } });
  await using second = await openNode(link, { codec });
  await using third = await openNode(link, { codec });
  await second.put('key', 1, { w: 3 });
  expect((await third.get('key')).values).toEqual([1]);
  await expect.poll(() => kept.view().links.map(({ state }) => state), { timeout: 20_000 }).toEqual(['open', 'open']);
  expect(await isTaken(port)).toBe(true);
  expect(warn.mock.calls).toEqual([
    [expect.stringContaining('stun:[::1]:3478')],
    [expect.stringContaining('only over UDP')],
  ]);
});

test('two hosts with one UDP port each link in several rooms', async () => {
  const server = await startServer();
  onTestFinished(() => server.close());
  const ports = [await freePortFrom(20_100), await freePortFrom(20_200)];
  const openings = ['kitchen', 'garden', 'cellar'].flatMap((room) =>
    ports.map((port) => openNode(`${server.url}/#/r/${room}`, { udpPorts: { first: port, last: port } })),
  );
  const nodes = await Promise.all(openings);
  onTestFinished(async () => void (await Promise.allSettled(nodes.map((node) => node.close()))));
  const states = () => nodes.flatMap((node) => node.view().links.map(({ state }) => state));
  await expect.poll(states).toEqual(Array(6).fill('open'));
});
