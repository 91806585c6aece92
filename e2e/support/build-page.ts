/**
 * Builds the shop and the bare page once before the tests, so that they see the current code. The build has its own
 * folder: `npm start` may be serving another one meanwhile.
 */
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { build } from 'vite';
import { simplePeerPlugin } from '../../scripts/simple-peer/build.mjs';
import { builtPage } from './fixtures.ts';

export default async function buildPage(): Promise<() => Promise<void>> {
  const outDir = await mkdtemp(join(tmpdir(), 'tabring-page-'));
  const root = fileURLToPath(new URL('../..', import.meta.url));
  // Bundling the configuration takes seconds, and Playwright can import it.
  const configLoader = 'native';
  // Each worker copies the folder, and source maps would be most of it.
  await build({ root, configLoader, logLevel: 'warn', build: { outDir, emptyOutDir: true, sourcemap: false } });
  const bare = fileURLToPath(new URL('bare-page', import.meta.url));
  await build({
    root: bare,
    configFile: false,
    logLevel: 'warn',
    plugins: [simplePeerPlugin()],
    worker: { format: 'es' },
    build: {
      outDir,
      emptyOutDir: false,
      assetsDir: 'bare',
      assetsInlineLimit: 0,
      chunkSizeWarningLimit: 1000,
      rolldownOptions: { input: ['bare.html', 'invited.html', 'merging.html'].map((name) => join(bare, name)) },
    },
  });
  process.env[builtPage] = outDir;
  return () => rm(outDir, { recursive: true, force: true });
}
