/** `tabring/vite` in the servers of Vite. */

import { once } from 'node:events';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { createServer as createHttpServer, type Server } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { PassThrough } from 'node:stream';
import { createLogger, createServer, type InlineConfig, preview } from 'vite';
import { afterAll, beforeAll, expect, onTestFinished, test, vi } from 'vitest';
import { joinOf, TestClient } from '../server/test-client.ts';
import { tabring } from './vite.ts';

let root: string;
beforeAll(async () => {
  root = await mkdtemp(join(tmpdir(), 'tabring-vite-'));
  await writeFile(join(root, 'index.html'), '<!doctype html>');
});
afterAll(() => rm(root, { recursive: true }));

const at = { host: '127.0.0.1', port: 0 };
const options = (): InlineConfig => ({
  root,
  configFile: false,
  logLevel: 'silent',
  plugins: [tabring()],
  build: { outDir: '.' },
  server: at,
  preview: at,
});

test('introduces tabs on the port of vite dev, and leaves other sockets alone', async () => {
  const server = await createServer(options());
  await server.listen();
  try {
    const { port } = Object(server.httpServer?.address());
    const url = `http://127.0.0.1:${port}`;
    const tab = await TestClient.open(`${url}/?room=abc`, { Origin: url });
    tab.say(joinOf({ room: 'r', id: 'aaaaaaaaaaaa', instance: 'one', token: 'the token of aaaaaaaaaaaa' }));
    expect(await tab.hear()).toMatchObject({ type: 'welcome' });
    const others: string[] = [];
    server.httpServer?.on('upgrade', ({ url = '' }, socket) => {
      others.push(url);
      if (url === '/chat') socket.end('HTTP/1.1 418 Chat\r\n\r\n');
    });
    await expect(TestClient.open(`${url}/chat`, { Origin: url })).rejects.toThrow('418');
    expect(others).toEqual(['/chat']);
  } finally {
    await server.close();
  }
});

test('introduces tabs on the port of vite preview', async () => {
  const server = await preview(options());
  try {
    const { port } = Object(server.httpServer.address());
    const client = await TestClient.join(`http://127.0.0.1:${port}`, 'r', 'aaaaaaaaaaaa');
    expect(await client.hear()).toMatchObject({ type: 'welcome' });
  } finally {
    await server.close();
  }
});

test.each([
  [
    'dev',
    ['shop.test', '.tunnel.test'],
    ['shop.test', 'tunnel.test', 'a.b.tunnel.test'],
    ['a.shop.test', 'mytunnel.test'],
  ],
  ['dev', true, ['any.test'], []],
  ['preview', ['shop.test'], ['shop.test'], ['other.test']],
] as const)(
  '[SIG-10] vite %s with allowedHosts %j admits pages of these hosts',
  async (mode, hosts, admitted, refused) => {
    const own = { ...at, allowedHosts: hosts === true ? hosts : [...hosts] };
    const server =
      mode === 'dev'
        ? await (await createServer({ ...options(), server: own })).listen()
        : await preview({ ...options(), preview: own });
    onTestFinished(() => server.close());
    const url = `http://127.0.0.1:${Object(server.httpServer?.address()).port}`;
    const open = (host: string, origin = host) => TestClient.open(url, { Host: host, Origin: `https://${origin}` });
    for (const host of admitted) await open(host);
    for (const host of refused) await expect(open(host)).rejects.toThrow('403');
    await expect(open(admitted[0], 'foreign.test')).rejects.toThrow('403');
  },
);

/** An application's own server. */
async function listening(): Promise<{ http: Server; url: string }> {
  const http = createHttpServer().listen(0, '127.0.0.1');
  await once(http, 'listening');
  onTestFinished(() => {
    http.close();
    http.closeAllConnections();
  });
  return { http, url: `http://127.0.0.1:${Object(http.address()).port}` };
}

async function expectWelcome(url: string, id: string): Promise<TestClient> {
  const tab = await TestClient.open(`${url}/?room=abc`, { Origin: url });
  tab.say(joinOf({ room: 'r', id, instance: 'one', token: `the token of ${id}` }));
  expect(await tab.hear()).toMatchObject({ type: 'welcome' });
  return tab;
}

test('as middleware, introduces tabs on the server that the configuration names, until Vite closes', async () => {
  const { http, url } = await listening();
  const vite = await createServer({ ...options(), server: { middlewareMode: { server: http }, ws: false } });
  const closed = (await expectWelcome(url, 'aaaaaaaaaaaa')).closed();
  await vite.close();
  expect(await closed).toBe(1001);
  expect(http.listenerCount('upgrade')).toBe(0);
});

test('as middleware, finds the server by the request for the page, also after a restart', async () => {
  const { http, url } = await listening();
  const vite = await createServer({ ...options(), server: { middlewareMode: true, ws: false } });
  onTestFinished(() => vite.close());
  http.on('request', vite.middlewares);
  await fetch(url);
  await expectWelcome(url, 'aaaaaaaaaaaa');
  await vite.restart();
  await fetch(url);
  await expectWelcome(url, 'bbbbbbbbbbbb');
  expect(http.listenerCount('upgrade')).toBe(1);
  // No listener takes this socket, so it gets the page, as it would without the plugin.
  await expect(TestClient.open(`${url}/chat`, { Origin: url })).rejects.toThrow('200');
});

test('as middleware, warns if the application takes the sockets of tabs', async () => {
  const { http, url } = await listening();
  http.on('upgrade', (_, socket) => socket.end('HTTP/1.1 418 Chat\r\n\r\n'));
  const warnOnce = vi.fn();
  const vite = await createServer({
    ...options(),
    customLogger: { ...createLogger('silent'), warnOnce },
    server: { middlewareMode: { server: http }, ws: false },
  });
  onTestFinished(() => vite.close());
  await expect(TestClient.open(url, { Origin: url })).rejects.toThrow('418');
  await expect(TestClient.open(`${url}/?room=abc`, { Origin: url })).rejects.toThrow('418');
  expect(warnOnce).toHaveBeenCalledExactlyOnceWith(expect.stringContaining('tabring serve'));
});

test('a module that opens a store runs where import.meta.hot has no data, as in Vitest', async () => {
  const source = "import { openStore } from 'tabring';";
  const added = tabring().transform(source, '/main.js')?.code.replace(source, '') ?? '';
  const run = new Function('hot', `return (async () => { ${added.replaceAll('import.meta.hot', 'hot')} })()`);
  await run(undefined);
  await run({});
  const data = {};
  await run({ data });
  expect(data).toEqual({ opensStores: true });
});

test.each([
  ['nuxt:config', false],
  ['another-framework', true],
])('%s passes WebSockets outside of the base on to its own server; warned: %s', async (name, isWarned) => {
  const { http, url } = await listening();
  let passedOn = 0;
  http.on('upgrade', (request, socket) => {
    if (request.url?.startsWith('/_assets/')) return;
    passedOn += 1;
    setImmediate(() => new PassThrough().pipe(socket));
  });
  const warnOnce = vi.fn();
  const vite = await createServer({
    ...options(),
    base: '/_assets/',
    plugins: [{ name }, tabring()],
    customLogger: { ...createLogger('silent'), warnOnce },
    server: { middlewareMode: { server: http }, ws: false },
  });
  onTestFinished(() => vite.close());
  await expectWelcome(url, 'aaaaaaaaaaaa');
  expect(passedOn).toBe(Number(isWarned));
  expect(warnOnce.mock.calls).toEqual(isWarned ? [[expect.stringContaining('tabring serve')]] : []);
});
