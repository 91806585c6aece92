/** [SIG-2] by https, where a request and its connection have different sockets. */
import { mkdtemp, rm } from 'node:fs/promises';
import { get } from 'node:https';
import { connect, type Socket } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { connect as connectSecurely } from 'node:tls';
import { getCertificate } from '@vitejs/plugin-basic-ssl';
import { afterAll, afterEach, beforeAll, expect, it } from 'vitest';
import { closed, TestClient } from '../src/server/test-client.ts';
import { type RunningServer, type ServerOptions, startServer } from './server.ts';

let folder: string;
let pem: string;
let server: RunningServer | undefined;

beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), 'tabring-https-'));
  pem = await getCertificate(folder, 'Tabring');
});
afterAll(() => rm(folder, { recursive: true }));
afterEach(() => server?.close());

async function start(limits: NonNullable<ServerOptions['limits']>): Promise<RunningServer> {
  server = await startServer({ limits, certificate: { key: pem, cert: pem } });
  return server;
}

const metricsOf = (url: string): Promise<string> =>
  new Promise((resolve, reject) => {
    get(`${url}/metrics`, { rejectUnauthorized: false, agent: false }, (response) => resolve(text(response))).on(
      'error',
      reject,
    );
  });

it('[SIG-2] by https, too, sockets of tabs do not count as requests', async () => {
  const { url } = await start({ requests: 2 });
  const tabs: TestClient[] = [];
  for (const id of ['a', 'b', 'c', 'd']) {
    const tab = await TestClient.join(url, 'room', id.repeat(12));
    expect((await tab.hear()).type).toBe('welcome');
    tabs.push(tab);
  }
  expect(await metricsOf(url)).toContain('tabring_connections 4');
  expect(tabs.map(({ socket }) => socket.readyState)).toEqual([1, 1, 1, 1]);
});

it('[SIG-2] by https, too, a silent client is cut in time, and counted', async () => {
  const { url, port } = await start({ headersTimeoutMs: 500, idleTimeoutMs: 20_000 });
  const socket = connect(port, '127.0.0.1');
  socket.on('error', () => undefined);
  socket.resume();
  await closed(socket);
  expect(await metricsOf(url)).toContain('tabring_refused_total{reason="late"} 1');
});

it('[SIG-12] 300 phones behind one address all get the page, though each opens six connections before it asks', async () => {
  // Other tests share the processor, so the limits of time are not the subject here.
  const { port, url } = await start({ headersTimeoutMs: 60_000, requestTimeoutMs: 60_000, idleTimeoutMs: 60_000 });
  const open = async () => {
    const socket = connect(port, '127.0.0.1').on('error', () => undefined);
    await new Promise((resolve) => socket.once('connect', resolve).once('close', resolve));
    return socket;
  };
  const load = (socket: Socket) =>
    new Promise((resolve) => {
      const createConnection = () => connectSecurely({ socket, rejectUnauthorized: false });
      get(`${url}/healthz`, { createConnection }, (response) => resolve(response.resume().statusCode)).on(
        'error',
        resolve,
      );
    });
  const firsts = await Promise.all(Array.from({ length: 300 }, open));
  const spares = await Promise.all(Array.from({ length: 5 * 300 }, open));
  // The system queues connections in order. So the server has accepted all of them when it answers a later one.
  await metricsOf(url);
  const results = await Promise.all(firsts.map(load));
  for (const socket of [...firsts, ...spares]) socket.destroy();
  expect(results.filter((status) => status === 200)).toHaveLength(300);
});
