/**
 * `npm run build:lib`: compiles the package's modules into lib/, with types and maps. Browsers cannot import
 * simple-peer, since it is no ES module. So the package contains it as one (simple-peer/build.mjs), and its only user
 * imports it by a relative path: an import map needs no entry for it.
 */
import { spawnSync } from 'node:child_process';
import { readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { buildSync } from 'esbuild';
import { buildCli } from './build-cli.mjs';
import { buildOneFile } from './build-one-file.mjs';
import { buildInspector } from './inspector/build.mjs';
import { buildSimplePeer, simplePeer } from './simple-peer/build.mjs';

process.chdir(fileURLToPath(new URL('..', import.meta.url)));
rmSync('lib', { recursive: true, force: true });

const { status } = spawnSync(process.execPath, ['node_modules/typescript/bin/tsc', '-p', 'tsconfig.lib.json'], {
  stdio: 'inherit',
});
if (status !== 0) process.exit(1);

buildSimplePeer('lib/src/browser/simple-peer.js');
const user = 'lib/src/browser/webrtc/data-peer.js';
const parts = readFileSync(user, 'utf8').split(`'${simplePeer}'`);
if (parts.length !== 2) throw new Error(`${user} does not import ${simplePeer} once`);
writeFileSync(user, parts.join(`'../simple-peer.js'`));
await buildOneFile('lib/tabring.min.js');

// The plugin's code is in its bundle, so only its types stay. Of the server's modules, those stay that the Worker or
// `tabring/node` imports.
const { metafile } = buildSync({
  entryPoints: ['lib/signaling-server/cloudflare/index.js', 'lib/src/node/index.js'],
  outdir: 'lib',
  format: 'esm',
  absWorkingDir: process.cwd(),
  bundle: true,
  packages: 'external',
  metafile: true,
  write: false,
});
for (const name of readdirSync('lib/signaling-server', { recursive: true, encoding: 'utf8' })) {
  const path = `lib/signaling-server/${name.replaceAll('\\', '/')}`;
  const module = path.replace(/\.(d\.ts|js\.map)$/, '.js');
  const isUsed = module in metafile.inputs || path.startsWith('lib/signaling-server/cloudflare/');
  if (module.endsWith('.js') && !isUsed) rmSync(path);
}
rmSync('lib/cli/vite.js.map');
buildCli('lib/cli');
await buildInspector();
