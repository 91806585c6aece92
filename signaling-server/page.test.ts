/** The page's files and headers over real HTTP. */
import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { type IncomingHttpHeaders, request } from 'node:http';
import { connect } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { buffer } from 'node:stream/consumers';
import { gunzipSync } from 'node:zlib';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { type RunningServer, startServer } from './server.ts';

let dist: string;
let server: RunningServer;

/** `fetch` normalizes paths; this sends them unchanged. */
function get(path: string, headers: Record<string, string> = {}, method = 'GET') {
  const { hostname, port } = new URL(server.url);
  return new Promise<{ status: number | undefined; body: string; bytes: Buffer; headers: IncomingHttpHeaders }>(
    (resolve, reject) => {
      const outgoing = request({ hostname, port, path, headers, method }, async (response) => {
        const bytes = await buffer(response);
        resolve({ status: response.statusCode, body: bytes.toString(), bytes, headers: response.headers });
      });
      outgoing.on('error', reject);
      outgoing.end();
    },
  );
}

beforeAll(async () => {
  const folder = await mkdtemp(join(tmpdir(), 'tabring-page-'));
  dist = join(folder, 'dist');
  await mkdir(join(dist, 'assets'), { recursive: true });
  await writeFile(join(folder, 'secret.txt'), 'secret');
  await writeFile(join(dist, 'index.html'), '<!doctype html><title>Tabring</title>');
  await writeFile(join(dist, 'assets', 'main-abc.js'), 'export {};');
  await writeFile(join(dist, 'assets', 'gone-abc.js'), 'export {};');
  await writeFile(join(dist, 'service-worker.js'), 'addEventListener("fetch", () => {});');
  await writeFile(join(dist, 'café.html'), 'coffee');
  await writeFile(join(dist, '.env'), 'secret');
  server = await startServer({ dist });
});

afterAll(async () => {
  await server.close();
  await rm(join(dist, '..'), { recursive: true });
});

describe('the page', () => {
  it('is checked again at each load, and its hashed files are cached for ever', async () => {
    const page = await get('/');
    expect(page).toMatchObject({ status: 200, headers: { 'cache-control': 'no-cache' } });
    expect(page.body).toContain('Tabring');
    const script = await get('/assets/main-abc.js');
    expect(script).toMatchObject({ status: 200, headers: { 'content-type': 'text/javascript' } });
    expect(script.headers['cache-control']).toBe('public, max-age=31536000, immutable');
  });

  it.each(['/', '/healthz', '/metrics', '/nothing', '/assets/main-abc.js'])(
    '%s has the security headers',
    async (path) => {
      const { headers } = await get(path);
      const policy = String(headers['content-security-policy']);
      for (const part of ["default-src 'none'", "script-src 'self'", "frame-ancestors 'none'", 'lit-html']) {
        expect(policy).toContain(part);
      }
      expect(policy).toContain("require-trusted-types-for 'script'");
      expect(policy).not.toContain('unsafe');
      expect(headers['x-content-type-options']).toBe('nosniff');
      expect(headers['referrer-policy']).toBe('no-referrer');
      expect(headers['cross-origin-opener-policy']).toBe('same-origin');
    },
  );

  it.each(['/nothing', '/../secret.txt', '/%2e%2e/secret.txt', '/..%2fsecret.txt', '/%', '//', '/assets'])(
    '%s is not found',
    async (path) => {
      const { status, body } = await get(path);
      expect({ status, body }).toEqual({ status: 404, body: 'Not found\n' });
    },
  );

  it.each([
    ['/%23/r/~calm-cove-x2f7/cart/main?s=abc', '/#/r/~calm-cove-x2f7/cart/main?s=abc'],
    ['/%2523/r/caf%25C3%25A9', '/#/r/caf%25C3%25A9'],
    ['/%23%2Fr%2Fkitchen', '/#%2Fr%2Fkitchen'],
    ['/shop/%23/r/kitchen/ring', '/shop/#/r/kitchen/ring'],
    ['/%23//b.example/%0d%0aX: y', '/#//b.example/%0d%0aX:%20y'],
  ])('%s, a link whose # was encoded, leads to the page', async (path, page) => {
    const { status, headers } = await get(path.replace(' ', '%20'));
    expect(status).toBe(302);
    expect(new URL(String(headers.location), new URL(path, server.url)).href).toBe(new URL(page, server.url).href);
  });

  it('answers only GET and HEAD', async () => {
    expect((await get('/', {}, 'POST')).status).toBe(405);
    expect(await get('/', {}, 'HEAD')).toMatchObject({ status: 200, body: '' });
  });

  it('[SIG-3] pages of other origins can see that the server is there, and read nothing', async () => {
    const policy = async (method: string) => (await get('/', {}, method)).headers['cross-origin-resource-policy'];
    expect([await policy('HEAD'), await policy('GET')]).toEqual(['cross-origin', 'same-origin']);
  });

  it('any page can read the answer to a probe, which names no file', async () => {
    const accept = { Accept: 'application/x-tabring-probe' };
    const headers = { 'access-control-allow-origin': '*', 'content-type': accept.Accept };
    for (const path of ['/', '/missing.js'])
      expect(await get(path, accept, 'HEAD')).toMatchObject({ status: 200, headers });
    expect((await get('/', accept)).headers).not.toHaveProperty('access-control-allow-origin');
  });

  it('is found with and without .html, and hidden files are not', async () => {
    for (const path of ['/index.html', '/index', '/?a=b', '/caf%C3%A9.html'])
      expect((await get(path)).status).toBe(200);
    expect((await get('/.env')).status).toBe(404);
  });

  it('is compressed if the client accepts gzip, and not sent again if the client has it', async () => {
    const plain = await get('/assets/main-abc.js');
    const packed = await get('/assets/main-abc.js', { 'Accept-Encoding': 'br;q=0, gzip' });
    expect(packed.headers).toMatchObject({ 'content-encoding': 'gzip', vary: 'Accept-Encoding' });
    expect(gunzipSync(packed.bytes).toString()).toBe(plain.body);
    expect((await get('/assets/main-abc.js', { 'Accept-Encoding': 'gzip;q=0' })).body).toBe(plain.body);
    for (const path of ['/', '/assets/main-abc.js']) {
      const { headers } = await get(path);
      const again = await get(path, { 'If-None-Match': String(headers.etag) });
      expect(again).toMatchObject({ status: 304, body: '', headers: { etag: headers.etag } });
    }
  });

  it('stays whole while a new build is written to its folder', async () => {
    const paths = ['/', '/assets/main-abc.js', '/assets/gone-abc.js', '/service-worker.js'];
    const read = () =>
      Promise.all(
        paths.flatMap((path) =>
          [{}, { 'Accept-Encoding': 'gzip' }].flatMap((headers) =>
            ['GET', 'HEAD'].map(async (method) => {
              const { status, body, headers: all } = await get(path, headers, method);
              return { status, body, length: all['content-length'], etag: all.etag };
            }),
          ),
        ),
      );
    const before = await read();
    expect(before.every(({ status }) => status === 200)).toBe(true);
    // Like Vite, first empty the folder.
    await rm(dist, { recursive: true });
    expect(await read()).toEqual(before);
    await mkdir(join(dist, 'assets'), { recursive: true });
    await writeFile(join(dist, 'index.html'), '');
    expect(await read()).toEqual(before);
    await writeFile(join(dist, 'index.html'), '<!doctype html><title>Tabring, in a later and longer build</title>');
    await writeFile(join(dist, 'assets', 'main-abc.js'), 'export const longer = true;');
    await writeFile(join(dist, 'assets', 'new-abc.js'), 'export {};');
    expect(await read()).toEqual(before);
    const next = await startServer({ dist });
    const page = await (await fetch(next.url)).text();
    await next.close();
    expect(page).toContain('longer build');
  });

  it('answers only a few of many requests that one connection sends at once', async () => {
    const { port } = new URL(server.url);
    const socket = connect(Number(port), '127.0.0.1');
    let received = '';
    socket.on('data', (data) => {
      received += String(data);
    });
    socket.on('error', () => undefined);
    socket.write('GET /assets/main-abc.js HTTP/1.1\r\nHost: x\r\n\r\n'.repeat(500));
    await new Promise((resolve) => socket.once('close', resolve));
    expect(received.split('HTTP/1.1').length - 1).toBeLessThan(10);
  });

  it('says that it is healthy', async () => {
    expect(await get('/healthz')).toMatchObject({ status: 200, body: 'ok\n' });
  });
});
