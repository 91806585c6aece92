/**
 * Pages made by each bundler, and one without a bundler. Two tabs of a real browser each open a store, and are one
 * ring. Invariant: the pages have only the files of a release.
 */
import { copyFile, mkdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { expect } from '@playwright/test';
import { type BuildOptions, build } from 'esbuild';
import { build as buildByVite } from 'vite';
import webpack from 'webpack';
import type { Store } from '../../src/index.ts';
import { type TabRing, test } from '../../src/testing/playwright.ts';
import { project, root } from './pack.ts';
import { serveByVite, serveFolder } from './serve.ts';

/**
 * KiB after gzip, far above the size of `openStore`. This is no goal: it catches accidents, such as a second copy of the
 * store in the bundle. If deliberate changes come near it, raise it.
 */
const kibMax = 320;

declare global {
  /** Of app/main.js. */
  var openClosedRoom: () => Promise<Store<unknown>>;
}

/** Runs in the page. */
const silent = (store: Store<unknown>): string[] =>
  store.view().members.flatMap(({ id, status }) => (status === 'up' ? [] : [id]));

/**
 * Two tabs are one ring, and one gets what the other puts. `hasWorker`: whether the clock of each runs in a worker.
 */
async function expectRing(ring: TabRing, url: string, hasWorker: boolean): Promise<void> {
  const [one, other] = await ring.open(2, { url });
  if (one === undefined || other === undefined) throw new Error('two tabs');
  await ring.agreed();
  await one.store.evaluate((store) => store.put('key', 'value'));
  const found = await other.store.evaluate((store) => store.get('key'));
  expect(found).toMatchObject({ values: ['value'], quorum: 'met' });
  for (const { page } of ring.tabs) await expect.poll(() => page.workers().length).toBe(hasWorker ? 1 : 0);
}

/** The same for app/main.js. It then opens a room with a secret, though it gets no more files. */
async function expectApp(ring: TabRing, url: string, hasWorker: boolean): Promise<void> {
  await expectRing(ring, url, hasWorker);
  const [one] = ring.tabs;
  await one?.page.route('**/*', (route) => route.abort());
  await one?.page.evaluate(async () => (await openClosedRoom()).close());
}

/** Without its clock, a node does not notice that a peer is silent. */
async function expectClock(ring: TabRing): Promise<void> {
  await ring.cut(...ring.tabs.map((tab) => [tab]));
  for (const { store } of ring.tabs) await expect.poll(() => store.evaluate(silent)).toHaveLength(1);
}

/** A folder for a bundle of main.js, with its page. */
async function newFolder(name: string): Promise<string> {
  const folder = join(project(), 'bundles', name);
  await mkdir(folder, { recursive: true });
  await copyFile(join(project(), 'index.html'), join(folder, 'index.html'));
  return folder;
}

const bundleOptions = (outdir: string): BuildOptions => ({
  entryPoints: [join(project(), 'main.js')],
  outdir,
  bundle: true,
  format: 'esm',
  minify: true,
});

test('Vite, development server', async ({ ring }) => {
  await using served = await serveByVite(project(), join(project(), 'vite'));
  await expectApp(ring, `${served.url}/#vite-dev`, true);
});

test('Vite, build', async ({ ring }) => {
  const outDir = join(project(), 'bundles/vite');
  await buildByVite({ root: project(), logLevel: 'warn', build: { outDir } });
  await using served = await serveFolder(outDir);
  await expectApp(ring, `${served.url}/#vite`, true);
});

test('webpack', async ({ ring }) => {
  const path = await newFolder('webpack');
  const entry = join(project(), 'main.js');
  // Its minifier takes many seconds, and is not the subject of the test.
  const optimization = { minimize: false };
  const stats = await new Promise<webpack.Stats | undefined>((resolve, reject) => {
    webpack({ mode: 'production', context: project(), entry, output: { path }, optimization }, (error, stats) =>
      error ? reject(error) : resolve(stats),
    );
  });
  expect(stats?.toJson({ errors: true }).errors).toEqual([]);
  await using served = await serveFolder(path);
  await expectApp(ring, `${served.url}/#webpack`, true);
});

test('[MEM-4] esbuild does not copy the worker: the page’s own timers are the clock', async ({ ring }) => {
  const folder = await newFolder('esbuild');
  await build(bundleOptions(folder));
  await using served = await serveFolder(folder);
  await expectApp(ring, `${served.url}/#esbuild`, false);
  await expectClock(ring);
});

test('[MEM-4] esbuild, with the worker’s file copied beside the bundle', async ({ ring }) => {
  const folder = await newFolder('esbuild-worker');
  await build({ ...bundleOptions(folder), splitting: true });
  const worker = join(project(), 'node_modules/tabring/lib/src/browser/clock-worker.js');
  await copyFile(worker, join(folder, 'clock-worker.js'));
  await using served = await serveFolder(folder);
  await expectApp(ring, `${served.url}/#esbuild-worker`, true);
  await expectClock(ring);
});

const cases = [
  { name: 'a module without the file', format: 'esm', isNamed: false },
  { name: 'a classic script', format: 'iife', isNamed: false },
  { name: 'a classic script that names the file', format: 'iife', isNamed: true },
] as const;

for (const { name, format, isNamed } of cases)
  test(`${name} has its worker or one warning, and violates no policy`, { tag: '@ci' }, async ({ page }) => {
    const folder = await newFolder(name);
    const contents = `import { openStore } from 'tabring';
      addEventListener('securitypolicyviolation', ({ blockedURI }) => console.warn(blockedURI));
      globalThis.opened = Promise.all(['a', 'b'].map(async (room) => (await openStore({ room })).view().self.id));`;
    const stdin = { contents, resolveDir: project() };
    await build({ stdin, outfile: join(folder, 'main.js'), bundle: true, format, logLevel: 'error' });
    await copyFile(join(project(), 'node_modules/tabring/lib/src/browser/clock-worker.js'), join(folder, 'timers.js'));
    await writeFile(
      join(folder, 'index.html'),
      `<!doctype html><meta http-equiv="Content-Security-Policy" content="default-src 'self'">
      ${isNamed ? '<meta name="tabring-clock" content="timers.js">' : ''}
      <script ${format === 'esm' ? 'type="module"' : ''} src="main.js"></script>`,
    );
    await using served = await serveFolder(folder);
    const warnings: string[] = [];
    page.on('console', (message) => message.type() === 'warning' && warnings.push(message.text()));
    await page.goto(served.url);
    await page.evaluate('opened');
    await expect.poll(() => page.workers().length).toBe(isNamed ? 2 : 0);
    await expect.poll(() => warnings).toEqual(isNamed ? [] : [expect.stringContaining('timer worker has not started')]);
  });

const withCollection = { contents: "import './main.js'; export { openCollection } from 'tabring';" };

test(`a bundle is one file, of at most ${kibMax} KiB after gzip`, async () => {
  const entries = {
    openStore: {},
    'with openCollection': { entryPoints: [], stdin: { ...withCollection, resolveDir: project() } },
  };
  for (const [name, entry] of Object.entries(entries)) {
    const { outputFiles } = await build({ ...bundleOptions(project()), ...entry, splitting: true, write: false });
    const kib = outputFiles.reduce((sum, { contents }) => sum + gzipSync(contents).length / 1024, 0);
    console.log(`  ${name}: esbuild, minified, after gzip: ${kib.toFixed(1)} KiB`);
    expect(outputFiles).toHaveLength(1);
    expect(kib).toBeLessThan(kibMax);
  }
});

test('no bundler, an import map', async ({ ring }) => {
  await using served = await serveFolder(project());
  await expectApp(ring, `${served.url}/import-map.html#import-map`, true);
});

test('the page of this repository, from Vite’s development server', async ({ ring }) => {
  await using served = await serveByVite(root, join(project(), 'vite-of-the-repository'));
  await expectRing(ring, `${served.url}/#/r/vite-dev/cart/main`, true);
});
