/**
 * Bundles what the package takes from web/: `tabring/inspector`, `tabring/elements`, and the service worker of `precache`. Each contains
 * its libraries: an application needs no Lit and no Workbox, may have any version of them, and may load `tabring` as one file.
 */
import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, relative, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { build } from 'esbuild';

const root = fileURLToPath(new URL('../..', import.meta.url));

/** @param {string} path */
const inRepository = (path) => relative(root, path).replaceAll('\\', '/');

/**
 * In another page, elements need the package's own prefix. And `rem` would follow that page's root, which is often 10px.
 * @param {string} source
 */
const forOtherPages = (source) =>
  source.replace(/\btb-(?=[a-z])/g, 'tabring-').replace(/(\d*\.?\d+)rem\b/g, (_, rem) => `${16 * Number(rem)}px`);

/** @type {import('esbuild').Plugin} */
const inspectorPlugin = {
  name: 'tabring-inspector',
  setup(bundler) {
    bundler.onResolve({ filter: /\?inline$/ }, ({ path, resolveDir, kind }) =>
      bundler.resolve(path.replace('?inline', ''), { resolveDir, kind }),
    );
    bundler.onLoad({ filter: /\.(ts|css)$/ }, ({ path }) => {
      if (inRepository(path).startsWith('src/')) return undefined;
      // The inspector speaks English. Another language would announce itself to the application's own @lit/localize.
      if (inRepository(dirname(path)) === 'web/locales') return { contents: 'export const templates = {};' };
      return { contents: forOtherPages(readFileSync(path, 'utf8')), loader: path.endsWith('.css') ? 'text' : 'ts' };
    });
  },
};

/**
 * The elements close stores and erase rooms, so they use the page's own copy of Tabring.
 * @type {import('esbuild').Plugin}
 */
const pagesTabring = {
  name: 'tabring-of-the-page',
  setup: ({ onResolve }) => onResolve({ filter: /\/src\/index\.ts$/ }, () => ({ path: 'tabring', external: true })),
};

/** @satisfies {import('esbuild').BuildOptions} */
const withOwnLit = {
  format: 'esm',
  inject: ['scripts/web-entries/own-global.mjs'],
  // Lit reaches these two without `globalThis`.
  define: { 'Symbol.metadata': 'globalThis.litMetadata', litPropertyMetadata: 'globalThis.litPropertyMetadata' },
};

const publicTypes = ['inspector/index', 'inspector/api', 'elements/index', 'elements/api', 'elements/english'];

/** Replaces what the compiler has written to lib/web, but for the public types. */
export async function buildWebEntries() {
  const paths = publicTypes.map((name) => resolve(root, `lib/web/${name}.d.ts`));
  const types = paths.map((path) => ({ path, text: readFileSync(path) }));
  rmSync(resolve(root, 'lib/web'), { recursive: true });
  // A small entry, and the view, which the entry loads when it is shown.
  await bundle({
    ...withOwnLit,
    entryPoints: ['web/inspector/index.ts'],
    outdir: 'lib/web/inspector',
    splitting: true,
    // The view uses no module that imports it.
    external: ['simple-peer'],
    plugins: [inspectorPlugin],
  });
  // Lit cannot load on a server. With `require`, the bundle runs it only in a page, and still before the page's own module.
  const isNeeded =
    "typeof customElements !== 'undefined' && typeof document !== 'undefined' && !customElements.get('tabring-badge')";
  await bundle({
    ...withOwnLit,
    stdin: { contents: `if (${isNeeded}) require('./web/elements/index.ts');`, resolveDir: root },
    outfile: 'lib/web/elements/index.js',
    minify: true,
    plugins: [pagesTabring],
  });
  await bundle({
    entryPoints: ['web/offline/service-worker.ts'],
    outdir: 'lib/cli',
    minify: true,
    banner: {
      js: '/*! Contains Workbox: Copyright 2018 Google LLC, and @noble/hashes: Copyright (c) 2022 Paul Miller. MIT License. */',
    },
  });
  for (const { path, text } of types) writeFileSync(path, text);
}

/** @param {import('esbuild').BuildOptions} options */
async function bundle(options) {
  const common = { absWorkingDir: root, bundle: true, target: 'es2023' };
  const { metafile } = await build({ ...common, ...options, metafile: true, logLevel: 'warning' });
  const inputs = Object.values(metafile.outputs).flatMap((output) => Object.entries(output.inputs));
  checkLicenses(inputs.filter(([, { bytesInOutput }]) => bytesInOutput > 0).map(([path]) => path));
}

/** @param {string[]} inputs */
function checkLicenses(inputs) {
  const licenses = readFileSync(resolve(root, 'THIRD-PARTY-LICENSES'), 'utf8');
  const packages = new Set(inputs.flatMap((input) => /.*node_modules\/((?:@[^/]+\/)?[^/]+)/.exec(input)?.[1] ?? []));
  const missing = [...packages].filter((name) => !licenses.includes(`  ${name}: Copyright`));
  if (missing.length > 0) throw new Error(`the package contains ${missing.join(', ')}: add to THIRD-PARTY-LICENSES`);
}
