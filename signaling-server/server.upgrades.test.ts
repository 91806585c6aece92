/** Proxies and other clients offer upgrades, and keep connections for later. Browsers do neither. */
import { once } from 'node:events';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { Agent, request } from 'node:http';
import { request as secureRequest } from 'node:https';
import { connect } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { getCertificate } from '@vitejs/plugin-basic-ssl';
import { afterAll, afterEach, beforeAll, expect, it } from 'vitest';
import { closed, metric, TestClient } from '../src/server/test-client.ts';
import { type RunningServer, type ServerOptions, startServer } from './server.ts';

const h2c = { Connection: 'Upgrade, HTTP2-Settings', Upgrade: 'h2c', 'HTTP2-Settings': 'AAMAAABkAAQAoAAAAAIAAAAA' };

let folder: string;
let pem: string;
let server: RunningServer | undefined;

beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), 'tabring-upgrades-'));
  pem = await getCertificate(join(folder, 'certificate'), 'Tabring');
  await writeFile(join(folder, 'index.html'), '<!doctype html><title>Tabring</title>');
  await writeFile(join(folder, 'large.js'), 'x'.repeat(20_000_000));
});
afterAll(() => rm(folder, { recursive: true }));
afterEach(() => server?.close());

async function start(options: ServerOptions = {}): Promise<RunningServer> {
  server = await startServer({ dist: folder, ...options });
  return server;
}

interface Asked {
  readonly method?: string;
  readonly headers?: Record<string, string>;
  readonly agent?: Agent;
}

async function ask(url: string, { method = 'GET', headers = {}, agent }: Asked = {}) {
  const isSecure = url.startsWith('https:');
  const asking = (isSecure ? secureRequest : request)(url, { method, headers, agent, rejectUnauthorized: false });
  asking.end(method === 'POST' ? 'some text' : undefined);
  const [response] = await once(asking, 'response');
  return { status: response.statusCode, body: await text(response), headers: response.headers };
}

it.each(['http', 'https'])('by %s, an offered upgrade other than WebSocket changes no answer', async (protocol) => {
  const { url } = await start(protocol === 'https' ? { certificate: { key: pem, cert: pem } } : {});
  for (const path of ['/', '/healthz', '/nothing', '/metrics']) {
    for (const method of ['GET', 'HEAD', 'POST']) {
      for (const headers of [h2c, { Connection: 'upgrade', Upgrade: 'TLS/1.0, h2c' }]) {
        const plain = await ask(`${url}${path}`, { method });
        const offered = await ask(`${url}${path}`, { method, headers });
        expect(offered.status).toBe(plain.status);
        expect(offered.body.length).toBe(plain.body.length);
        expect(offered.headers['content-security-policy']).toBe(plain.headers['content-security-policy']);
      }
    }
  }
});

it('[SIG-2] a client that offers an upgrade and does not read the answer is cut, too', async () => {
  const { url, port } = await start({ limits: { idleTimeoutMs: 500 } });
  const socket = connect(port, '127.0.0.1');
  socket.on('error', () => undefined);
  const offer = Object.entries(h2c).map(([name, value]) => `${name}: ${value}\r\n`);
  socket.write(`GET /large.js HTTP/1.1\r\nHost: x\r\n${offer.join('')}\r\n`);
  await expect.poll(() => metric(url, 'tabring_refused_total{reason="late"}')).toBe(1);
  socket.resume();
  await closed(socket);
});

it('a connection stays open for longer than proxies keep it, while silent clients are cut soon', async () => {
  const { url, port } = await start({ limits: { headersTimeoutMs: 700, idleTimeoutMs: 700, requestTimeoutMs: 700 } });
  const agent = new Agent({ keepAlive: true, maxSockets: 1 });
  const { headers } = await ask(`${url}/healthz`, { agent });
  // nginx and ALB keep a connection for 60 s, Caddy for 2 minutes.
  expect(Number(/timeout=(\d+)/.exec(String(headers['keep-alive']))?.[1])).toBeGreaterThan(120);
  const [kept] = Object.values(agent.freeSockets).flat();
  for (let turn = 0; turn < 3; turn++) {
    const silent = connect(port, '127.0.0.1');
    silent.on('error', () => undefined).resume();
    await closed(silent);
  }
  expect((await ask(`${url}/healthz`, { agent })).status).toBe(200);
  expect(Object.values(agent.freeSockets).flat()).toEqual([kept]);
  agent.destroy();
});

it('[SIG-2] kept connections make room for newcomers', async () => {
  const { url } = await start({ limits: { requests: 4 } });
  const agent = new Agent({ keepAlive: true });
  await Promise.all([1, 2, 3, 4].map(() => ask(`${url}/healthz`, { agent })));
  const tab = await TestClient.join(url, 'room', 'aaaaaaaaaaaa');
  expect((await tab.hear()).type).toBe('welcome');
  agent.destroy();
});
