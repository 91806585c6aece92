/** Folders as people's builds make them, over real HTTP. */
import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { mkdir, mkdtemp, readdir, rm, symlink, writeFile } from 'node:fs/promises';
import { connect } from 'node:net';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { type RunningServer, startServer } from './server.ts';
import { bestBrotliAfterMs } from './snapshot.ts';

let folder: string;
let dist: string;
/** The server's temporary folder. */
let temporary: string;
const servers: RunningServer[] = [];

beforeEach(async () => {
  folder = await mkdtemp(join(tmpdir(), 'tabring-static-'));
  dist = join(folder, 'dist');
  temporary = join(folder, 'tmp');
  await mkdir(temporary);
  vi.stubEnv('TMPDIR', temporary);
  vi.stubEnv('TEMP', temporary);
  await write({ 'index.html': 'home' });
});

afterEach(async () => {
  for (const server of servers.splice(0)) await server.close();
  vi.unstubAllEnvs();
  await rm(folder, { recursive: true });
});

async function write(files: Readonly<Record<string, string>>): Promise<void> {
  for (const [name, content] of Object.entries(files)) {
    await mkdir(dirname(join(dist, name)), { recursive: true });
    await writeFile(join(dist, name), content);
  }
}

async function start(): Promise<string> {
  const server = await startServer({ dist, isDemo: false });
  servers.push(server);
  return server.url;
}

async function read(url: string, headers: Record<string, string> = {}): Promise<string> {
  const response = await fetch(url, { headers, redirect: 'manual' });
  return `${response.status} ${await response.text()}`;
}

const notFound = '404 Not found\n';

test('links to files and folders are followed, and dangling or circular links are not found', async ({ skip }) => {
  await write({ 'real/a.txt': 'a' });
  await symlink('real/a.txt', join(dist, 'link.txt')).catch((error) => {
    skip(process.platform === 'win32' && error.code === 'EPERM', 'Windows allows symlinks only in Developer Mode');
    throw error;
  });
  await symlink('real', join(dist, 'linked'));
  await symlink('nowhere', join(dist, 'dangling.txt'));
  await symlink('self.txt', join(dist, 'self.txt'));
  await symlink('..', join(dist, 'real/up'));
  const url = await start();
  expect(await read(`${url}/link.txt`)).toBe('200 a');
  expect(await read(`${url}/linked/a.txt`)).toBe('200 a');
  expect(await read(`${url}/dangling.txt`)).toBe(notFound);
  expect(await read(`${url}/self.txt`)).toBe(notFound);
});

test.each(['logo@2x.png', 'a b.png', 'a+b,c&d=e.png', '100%.png', '%41.png', 'a#b.png', 'cafe\u0301.png'])(
  'the file %s is found by its encoded name',
  async (name) => {
    await write({ [name]: 'picture' });
    expect(await read(`${await start()}/${encodeURIComponent(name)}`)).toBe('200 picture');
  },
);

test('a folder without a slash redirects to the folder, also behind a proxy that adds a prefix', async () => {
  await write({ 'docs/index.html': 'docs', 'docs/a b/index.html': 'deeper' });
  const url = await start();
  for (const [path, expected] of [
    ['/docs', '/docs/'],
    ['/docs?page=2', '/docs/?page=2'],
    ['/docs/a%20b', '/docs/a%20b/'],
  ]) {
    const { status, headers } = await fetch(url + path, { redirect: 'manual' });
    expect(status).toBe(301);
    expect(new URL(String(headers.get('location')), `${url}/shop${path}`).href).toBe(`${url}/shop${expected}`);
  }
  expect(await read(`${url}/docs/`)).toBe('200 docs');
});

test('a page is found without .html, also beside a folder of its name', async () => {
  await write({ 'blog.html': 'blog', 'blog/v1.2.html': 'notes' });
  const url = await start();
  expect(await read(`${url}/blog`)).toBe('200 blog');
  expect(await read(`${url}/blog/`)).toBe('200 blog');
  expect(await read(`${url}/blog/v1.2`)).toBe('200 notes');
  expect(await read(`${url}/a/route`, { Accept: 'text/html' })).toBe('200 home');
});

test('a text comes as Brotli, and later as a smaller one', async () => {
  const text = Array.from({ length: 2000 }, (_, at) => `const name${at} = ${at * at};`).join('');
  await write({ 'a.js': text });
  const timers = vi.spyOn(globalThis, 'setTimeout');
  const url = `${await start()}/a.js`;
  const [compressBest] = timers.mock.calls.find(([, ms]) => ms === bestBrotliAfterMs) ?? [];
  timers.mockRestore();
  const length = async (): Promise<number> => {
    const answer = await fetch(url, { headers: { 'Accept-Encoding': 'gzip, br' } });
    expect([answer.headers.get('content-encoding'), await answer.text()]).toEqual(['br', text]);
    return Number(answer.headers.get('content-length'));
  };
  const atFirst = await length();
  await compressBest?.();
  expect(await length()).toBeLessThan(atFirst);
});

test('a range is a part of the plain file, and a range outside of the file is refused', async () => {
  await write({ 'a.txt': '0123456789' });
  const url = `${await start()}/a.txt`;
  const part = await fetch(url, { headers: { Range: 'bytes=2-4', 'Accept-Encoding': 'gzip' } });
  expect([part.status, part.headers.get('content-range'), await part.text()]).toEqual([206, 'bytes 2-4/10', '234']);
  expect(await read(url, { Range: 'bytes=-3' })).toBe('206 789');
  expect(await read(url, { Range: 'bytes=0-0' })).toBe('206 0');
  expect(await read(url, { Range: 'bytes=2-4', 'If-Range': '"another"' })).toBe('200 0123456789');
  const outside = await fetch(url, { headers: { Range: 'bytes=900-' } });
  expect([outside.status, outside.headers.get('content-range')]).toEqual([416, 'bytes */10']);
  expect(outside.headers.get('x-content-type-options')).toBe('nosniff');
});

test('hidden files and paths outside of the folder are not found, however they are encoded', async () => {
  await write({
    '.env': 'secret',
    '.git/config': 'secret',
    '.well-known/.env': 'secret',
    '.well-known/security.txt': 'public',
    '../secret.txt': 'secret',
  });
  const url = await start();
  for (const path of [
    '/%2eenv',
    '/.git%2fconfig',
    '/.well-known/.env',
    '/.well-known/..%2f.env',
    '/..%2fsecret.txt',
    '/..%5csecret.txt',
    '/index.html%00',
    `/${'a'.repeat(5000)}`,
  ]) {
    expect(await read(url + path), path).toBe(notFound);
  }
  expect(await read(`${url}/.well-known/security.txt`)).toBe('200 public');
});

test('a file has the same tag on each server, until its content changes', async () => {
  const tag = String((await fetch(await start())).headers.get('etag'));
  await write({ 'index.html': 'home' });
  expect(await read(await start(), { 'If-None-Match': tag })).toBe('304 ');
  await write({ 'index.html': 'HOME' });
  expect(await read(await start(), { 'If-None-Match': tag })).toBe('200 HOME');
});

test('a file that is added after the start is served', async () => {
  const url = await start();
  await write({ '.well-known/acme-challenge/token': 'proof' });
  expect(await read(`${url}/.well-known/acme-challenge/token`)).toBe('200 proof');
});

test('the snapshot is removed when the server closes', async () => {
  await start();
  expect(await readdir(temporary)).toHaveLength(1);
  await servers.pop()?.close();
  expect(await readdir(temporary)).toEqual([]);
});

test('the folder itself is served if the snapshot was cleaned away, or cannot be made', async () => {
  const cleaned = await start();
  await rm(temporary, { recursive: true });
  expect(await read(cleaned)).toBe('200 home');
  const without = await start();
  expect(await read(without)).toBe('200 home');
  await write({ 'index.html': 'a longer home' });
  expect(await read(without)).toBe('200 a longer home');
});

test('a folder that does not exist stops the start', async () => {
  await expect(startServer({ dist: join(folder, 'none') })).rejects.toThrow('ENOENT');
  expect(await readdir(temporary)).toEqual([]);
});

test.runIf(existsSync('/proc/self/fd'))('clients that leave during a download leave no file open', async () => {
  await write({ 'large.bin': 'x'.repeat(20_000_000) });
  const { port } = new URL(await start());
  const openFiles = async () => (await readdir('/proc/self/fd')).length;
  const before = await openFiles();
  for (let count = 0; count < 10; count += 1) {
    const socket = connect(Number(port), '127.0.0.1');
    socket.write('GET /large.bin HTTP/1.1\r\nHost: x\r\n\r\n'.repeat(3));
    await once(socket, 'data');
    socket.destroy();
  }
  await expect.poll(openFiles).toBeLessThanOrEqual(before);
});
