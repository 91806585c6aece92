/**
 * `npm run build:lib`: compiles the package's modules into lib/, with types and maps. Browsers cannot import
 * simple-peer, since it is no ES module. So the package contains it as one (simple-peer/build.mjs), and its only user
 * imports it by a relative path: an import map needs no entry for it. The same goes for X25519 of @noble/curves, base64
 * of @scure/base and the generator of pure-rand, which existing import maps do not name.
 */
import { spawnSync } from 'node:child_process';
import { readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { buildSync } from 'esbuild';
import { buildCli } from './build-cli.mjs';
import { buildOneFile } from './build-one-file.mjs';
import { buildSimplePeer, simplePeer } from './simple-peer/build.mjs';
import { buildWebEntries } from './web-entries/build.mjs';

process.chdir(fileURLToPath(new URL('..', import.meta.url)));
rmSync('lib', { recursive: true, force: true });

// `npm run check` checks the types. The output is the same without that, and takes half the time.
const compiler = ['node_modules/typescript/bin/tsc', '-p', 'scripts/tsconfig.lib.json', '--noCheck'];
const { status } = spawnSync(process.execPath, compiler, { stdio: 'inherit' });
if (status !== 0) process.exit(1);

buildSimplePeer('lib/src/network/simple-peer.js');
importBundled('lib/src/network/webrtc/data-peer.js', simplePeer, '../simple-peer.js');
const curves = '@noble/curves/ed25519.js';
bundleParts(curves, 'x25519', 'lib/src/room/secret/x25519.js');
importBundled('lib/src/room/secret/key-pair.js', curves, './x25519.js');
bundleParts('@scure/base', 'base64, base64url', 'lib/src/wire/scure-base.js');
for (const name of ['base64', 'base64-url']) importBundled(`lib/src/wire/${name}.js`, '@scure/base', './scure-base.js');
const generator = 'pure-rand/generator/xoroshiro128plus';
bundleParts(generator, 'xoroshiro128plus', 'lib/src/core/step/xoroshiro.js');
importBundled('lib/src/core/step/random.js', generator, './xoroshiro.js');
await buildOneFile('lib/tabring.min.js');

// Of the server's modules, those stay that the Worker or `tabring/node` imports.
const { metafile } = buildSync({
  entryPoints: ['lib/src/server/cloudflare/index.js', 'lib/src/keeper/cloudflare/index.js', 'lib/src/node/index.js'],
  outdir: 'lib',
  format: 'esm',
  absWorkingDir: process.cwd(),
  bundle: true,
  packages: 'external',
  metafile: true,
  write: false,
});
for (const name of readdirSync('lib/src/server', { recursive: true, encoding: 'utf8' })) {
  const path = `lib/src/server/${name.replaceAll('\\', '/')}`;
  const module = path.replace(/\.(d\.ts|js\.map)$/, '.js');
  const isUsed = module in metafile.inputs || /^lib\/src\/server\/(cloudflare\/|admit\.)/.test(path);
  if (module.endsWith('.js') && !isUsed) rmSync(path);
}
// This code is in the bundles of lib/cli, so only its public types stay.
for (const folder of ['lib/src/keeper/node', 'lib/src/vite'])
  for (const name of readdirSync(folder))
    if (!/^(server|vite|vite-types|precache)\.d\.ts/.test(name)) rmSync(`${folder}/${name}`, { recursive: true });
buildCli('lib/cli');
await buildWebEntries();

/**
 * Makes a compiled module import a file of the package in place of a library.
 * @param {string} module
 * @param {string} library
 * @param {string} file
 */
function importBundled(module, library, file) {
  const parts = readFileSync(module, 'utf8').split(`'${library}'`);
  if (parts.length !== 2) throw new Error(`${module} does not import ${library} once`);
  writeFileSync(module, parts.join(`'${file}'`));
}

/**
 * Writes some exports of a library into a module of the package.
 * @param {string} library
 * @param {string} names
 * @param {string} outfile
 */
function bundleParts(library, names, outfile) {
  buildSync({
    stdin: { contents: `export { ${names} } from '${library}';`, resolveDir: process.cwd() },
    absWorkingDir: process.cwd(),
    outfile,
    bundle: true,
    format: 'esm',
    external: ['@noble/hashes'],
    sourcemap: true,
  });
}
