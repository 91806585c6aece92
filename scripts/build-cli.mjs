/**
 * Bundles the command `tabring`, `tabring/server` and `tabring/vite` for Node. Declared dependencies stay imports, so that
 * users can audit and update them.
 */
import { chmodSync, readFileSync, rmSync } from 'node:fs';
import { resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { buildSync } from 'esbuild';
import { buildSimplePeer, simplePeer } from './simple-peer/build.mjs';

const root = fileURLToPath(new URL('..', import.meta.url));

/** Node never starts it. But the store's code names it, so the bundler of a backend fails if it is missing. */
const clockWorker = 'src/browser/clock-worker.ts';

/** @param {string} outdir relative to the repository */
export function buildCli(outdir) {
  const { dependencies, peerDependencies } = JSON.parse(readFileSync(`${root}/package.json`, 'utf8'));
  const ownPeer = resolve(root, outdir, `${simplePeer}.js`);
  buildSimplePeer(ownPeer);
  buildSync({
    absWorkingDir: root,
    alias: { [simplePeer]: ownPeer },
    // Each command is a separate file, so it loads only the code that it needs.
    entryPoints: ['cli/main.ts', 'cli/serve.ts', 'src/keeper/node/server.ts', 'src/vite/vite.ts', clockWorker],
    entryNames: '[name]',
    outdir,
    bundle: true,
    splitting: true,
    format: 'esm',
    platform: 'node',
    target: 'node26',
    external: [...Object.keys(dependencies), ...Object.keys(peerDependencies)],
    logLevel: 'warning',
  });
  for (const end of ['', '.map']) rmSync(ownPeer + end);
  chmodSync(resolve(root, outdir, 'main.js'), 0o755);
}

if (process.argv[1] === fileURLToPath(import.meta.url)) buildCli('lib/cli');
