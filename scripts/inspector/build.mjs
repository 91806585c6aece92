/**
 * Bundles `tabring/inspector` from the demo's components: a small entry, and the view, which the entry loads when it is shown. The view
 * imports nothing: an application needs no Lit, may have any version of it, and may load `tabring` as one file.
 */
import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, relative, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { build } from 'esbuild';

const root = fileURLToPath(new URL('../..', import.meta.url));
const outdir = resolve(root, 'lib/web/inspector');

/** @param {string} path */
const inRepository = (path) => relative(root, path).replaceAll('\\', '/');

/**
 * In another page, elements need the package's own prefix. And `rem` would follow that page's root, which is often 10px.
 * @param {string} source
 */
const forOtherPages = (source) =>
  source.replace(/\btb-(?=[a-z])/g, 'tabring-').replace(/(\d*\.?\d+)rem\b/g, (_, rem) => `${16 * Number(rem)}px`);

/** @type {import('esbuild').Plugin} */
const plugin = {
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

/** Replaces what the compiler has written to lib/web, but for the public types. */
export async function buildInspector() {
  const types = ['index.d.ts', 'api.d.ts'].map((name) => ({ name, text: readFileSync(resolve(outdir, name)) }));
  rmSync(resolve(root, 'lib/web'), { recursive: true });
  const { metafile } = await build({
    absWorkingDir: root,
    entryPoints: ['web/inspector/index.ts'],
    outdir,
    bundle: true,
    splitting: true,
    format: 'esm',
    target: 'es2023',
    // The view uses no module that imports it.
    external: ['simple-peer'],
    plugins: [plugin],
    inject: ['scripts/inspector/own-global.mjs'],
    // Lit reaches these two without `globalThis`.
    define: { 'Symbol.metadata': 'globalThis.litMetadata', litPropertyMetadata: 'globalThis.litPropertyMetadata' },
    metafile: true,
    logLevel: 'warning',
  });
  for (const { name, text } of types) writeFileSync(resolve(outdir, name), text);
  const inputs = Object.values(metafile.outputs).flatMap((output) => Object.entries(output.inputs));
  checkLicenses(inputs.filter(([, { bytesInOutput }]) => bytesInOutput > 0).map(([path]) => path));
}

/** @param {string[]} inputs */
function checkLicenses(inputs) {
  const licenses = readFileSync(resolve(root, 'THIRD-PARTY-LICENSES'), 'utf8');
  const packages = new Set(inputs.flatMap((input) => /.*node_modules\/((?:@[^/]+\/)?[^/]+)/.exec(input)?.[1] ?? []));
  const missing = [...packages].filter((name) => !licenses.includes(`  ${name}: Copyright`));
  if (missing.length > 0) throw new Error(`the inspector contains ${missing.join(', ')}: add to THIRD-PARTY-LICENSES`);
}
