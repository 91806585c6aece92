/** Tabring as one file, from another origin than the page, as from a CDN. */
import { once } from 'node:events';
import { mkdtemp, readFile, writeFile } from 'node:fs/promises';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { expect } from '@playwright/test';
import { test as base, type TabRing } from '../../src/testing/playwright.ts';
import { project } from './pack.ts';
import { serveFolder } from './serve.ts';

const oneFile = (): Promise<string> => readFile(join(project(), 'node_modules/tabring/lib/tabring.min.js'), 'utf8');

const test = base.extend<{ cdn: string }>({
  /** The origin of a server that has nothing but that file. */
  // biome-ignore lint/correctness/noEmptyPattern: Playwright reads the dependencies from this pattern.
  cdn: async ({}, use) => {
    const code = await oneFile();
    const headers = { 'Content-Type': 'text/javascript', 'Access-Control-Allow-Origin': '*' };
    const server = createServer(({ url }, response) => {
      if (url === '/tabring/lib/tabring.min.js') response.writeHead(200, headers).end(code);
      else response.writeHead(404).end();
    });
    await once(server.listen(0, '127.0.0.1'), 'listening');
    await use(`http://127.0.0.1:${(server.address() as AddressInfo).port}`);
    server.close().closeAllConnections();
  },
});

/** Serves the guide's page under a policy that allows its scripts, its socket, and `more`. */
async function servePage(cdn: string, more: string) {
  const folder = await mkdtemp(join(project(), 'cdn-'));
  const page = (await readFile(join(project(), 'cdn.html'), 'utf8')).replace('https://cdn.example', cdn);
  const policy = `default-src 'none'; script-src 'unsafe-inline' ${cdn}; connect-src 'self'; ${more}`;
  const meta = `<meta http-equiv="Content-Security-Policy" content="${policy}">`;
  await writeFile(join(folder, 'index.html'), page.replace('<title>', `${meta}<title>`));
  return serveFolder(folder);
}

/** Runs in the page. Playwright's tabs are never hidden, so this tells the page that it is. */
function hide(): void {
  Object.defineProperty(document, 'hidden', { value: true });
  document.dispatchEvent(new Event('visibilitychange'));
}

/** Runs in the page. It is the harshest throttling: the page's timers end, and new ones never ring. */
function stopTimers(): void {
  const last = Number(setTimeout(() => undefined));
  for (let timer = 1; timer <= last; timer++) clearTimeout(timer);
  Object.assign(globalThis, { setTimeout: () => 0, setInterval: () => 0 });
}

/** Two tabs share a key. After `change` has run in the first one, its clock still tells it that the other is silent. */
async function expectClock(ring: TabRing, url: string, ...changes: readonly (() => void)[]): Promise<void> {
  const [one, other] = await ring.open(2, { url });
  await ring.agreed();
  await one.store.evaluate((store) => store.put('key', 'value'));
  expect(await other.store.evaluate((store) => store.get('key'))).toMatchObject({ values: ['value'], quorum: 'met' });
  for (const change of changes) await one.page.evaluate(change);
  // The other tab ends nothing, so the first one can learn of the cut only by its own clock.
  await one.store.evaluate((store, id) => store.faults.cut([id], { direction: 'receive' }), other.id);
  const statusOfOther = () =>
    one.store.evaluate((store, other) => store.view().members.find(({ id }) => id === other)?.status, other.id);
  await expect.poll(statusOfOther).toBe('unreachable');
}

test('from another origin, the worker is the clock of a hidden page without timers', { tag: '@ci' }, async ({
  ring,
  cdn,
}) => {
  await using served = await servePage(cdn, 'worker-src blob:');
  await expectClock(ring, served.url, hide, stopTimers);
  for (const { page } of ring.tabs) await expect.poll(() => page.workers().length).toBe(1);
});

test('under a policy without blob workers, the page’s own timers are the clock', async ({ ring, cdn }) => {
  await using served = await servePage(cdn, "worker-src 'self'");
  await expectClock(ring, served.url, hide);
});

test('the file has all exports of the package, and the licenses of its code', async () => {
  const exportsOf = async (path: string) => Object.keys(await import(join(project(), 'node_modules/tabring', path)));
  expect(await exportsOf('lib/tabring.min.js')).toEqual(await exportsOf('lib/src/index.js'));
  const licenses = (await oneFile()).split('/*!').at(-1);
  for (const name of ['Tabring', 'simple-peer', 'idb', 'valibot', '@noble/hashes', '@noble/ciphers', 'pure-rand'])
    expect(licenses).toMatch(new RegExp(`^ *${name}\\b`, 'm'));
  expect(licenses).toContain('Permission to use, copy, modify, and/or distribute');
});
