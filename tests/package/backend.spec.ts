/** The package beside a real backend: in a server's bundle, in workers, and with the login at another origin. */
import { mkdtemp, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { expect, test } from '@playwright/test';
import { build as esbuild } from 'esbuild';
import { build as vite } from 'vite';
import webpack from 'webpack';
import { run } from './empty.ts';
import { project } from './pack.ts';
import { serving } from './serving.ts';

test.beforeEach(() => {});

async function folderWith(server: string): Promise<string> {
  const folder = await mkdtemp(join(project(), 'backend-'));
  await writeFile(join(folder, 'server.js'), server);
  return folder;
}

const writesAndReads = `
import { createServer } from 'node:http';
import { openCollection, openStore, openSync } from 'tabring/node';
import { attachKeeper } from 'tabring/server';

const server = createServer().listen(0, '127.0.0.1', async () => {
  await attachKeeper(server, { folder: 'rooms' });
  const options = { room: 'kitchen', signaling: 'http://127.0.0.1:' + server.address().port, keep: true };
  const writer = await openStore(options);
  await (await openCollection(writer, 'list/')).set('a', { title: 'tea' });
  await openSync(writer).whenSynced();
  await writer.close();
  const reader = await openStore(options);
  console.log('read', (await openCollection(reader, 'list/')).get('a').title);
  await reader.close();
  server.close();
});`;

/** Each resolves with the bundle's path within the folder. */
const bundlers: Record<string, (folder: string, entry: string) => Promise<string>> = {
  async esbuild(folder, entry) {
    const outfile = join(folder, 'out.cjs');
    await esbuild({ entryPoints: [entry], outfile, bundle: true, minify: true, platform: 'node' });
    return 'out.cjs';
  },
  async webpack(path, entry) {
    const compiler = webpack({ mode: 'none', target: 'node', entry, output: { path, filename: '[name].cjs' } });
    const stats = await promisify(compiler.run.bind(compiler))();
    expect(stats?.compilation.errors.map(({ message }) => message)).toEqual([]);
    return 'main.cjs';
  },
  async Vite(root, ssr) {
    await vite({ root, configFile: false, logLevel: 'warn', build: { ssr }, ssr: { noExternal: true } });
    return 'dist/server.js';
  },
};

for (const [name, bundle] of Object.entries(bundlers))
  test(`a backend without node-datachannel runs as a bundle of ${name}`, async () => {
    const folder = await folderWith(writesAndReads);
    expect(await run(folder, process.execPath, await bundle(folder, join(folder, 'server.js')))).toContain('read tea');
  });

/** The page has one port, and the keeper another. */
const twoOrigins = `
import { once } from 'node:events';
import express from 'express';
import { attachKeeper } from 'tabring/server';

async function listen(app) {
  const server = app.listen(0, '127.0.0.1');
  await once(server, 'listening');
  return [server, 'http://127.0.0.1:' + server.address().port];
}
const [server, signaling] = await listen(express());
const store = \`import * as T from './tabring.min.js';
  const store = await T.openStore({ room: 'kitchen', signaling: '\${signaling}', keep: true });
  const list = await T.openCollection(store, 'list/');
  Object.assign(globalThis, { list, sync: T.openSync(store) });
  await list.set(globalThis.constructor.name, {});\`;
const [, page] = await listen(
  express()
    .use(express.static('../node_modules/tabring/lib'))
    .get('/', (_, response) => response.send('<!doctype html>'))
    .get('/store.js', (_, response) => response.type('js').send(store))
    .get('/disconnect', (_, response) => response.send(keeper.disconnect('ada'))),
);
const keeper = await attachKeeper(server, {
  folder: 'rooms',
  environment: { TABRING_ORIGINS: page },
  admit: ({ headers }) => headers.get('Cookie') === 'user=ada' && { owner: 'ada' },
});
console.log(page);`;

test('a backend at another origin asks for a login when the session ends', async ({ page, context }) => {
  using server = await serving(await folderWith(twoOrigins), process.execPath, 'server.js');
  await context.addCookies([{ name: 'user', value: 'ada', url: server.url }]);
  await page.goto(server.url);
  await page.evaluate("import('./store.js').then(() => sync.whenSynced())");
  await context.clearCookies();
  await fetch(`${server.url}/disconnect`);
  await expect.poll(() => page.evaluate('sync.snapshot().server')).toBe('login');
});

test('workers open a kept room, and their edits reach another device', { tag: '@ci' }, async ({ browser }) => {
  using server = await serving(await folderWith(twoOrigins), process.execPath, 'server.js');
  await using writer = await browser.newPage();
  await using reader = await browser.newPage();
  for (const page of [writer, reader]) {
    await page.context().addCookies([{ name: 'user', value: 'ada', url: server.url }]);
    await page.goto(server.url);
  }
  await writer.evaluate(
    "void (self.all = [Worker, SharedWorker].map((Kind) => new Kind('store.js', { type: 'module' })))",
  );
  await reader.evaluate("import('./store.js')");
  await expect
    .poll(() => reader.evaluate('[...list.snapshot().items.keys()]'))
    .toEqual(['DedicatedWorkerGlobalScope', 'SharedWorkerGlobalScope', 'Window']);
});
