/** Planted files break the walls between folders and the purity of the core, and each breach is reported. */
import { spawnSync } from 'node:child_process';
import { cpSync, existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, posix } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, onTestFinished, test } from 'vitest';
import { breachesIn, pathsOf } from './check-walls.mjs';
import { layers, libraries, narrow, withoutNode } from './walls.mjs';

const root = fileURLToPath(new URL('../..', import.meta.url));

test.for([
  [
    'src/core/a.ts',
    'node:crypto',
    'idb',
    'valibot',
    '../wire/codec.ts',
    '../api/ports.ts',
    '../async/sleep.ts',
    './node.ts',
  ],
  ['src/core/node.ts', '../runtime/driver.ts', '../../sim/world/host.ts'],
  ['src/core/dynamo/ring/a.ts', '../../node.ts', '../../wiring/compose.ts', '../replica/merkle.ts'],
  ['src/core/dynamo/replica/a.ts', '../coordinator/put.ts', '../membership/a.ts', '../repair/anti-entropy.ts'],
  ['src/core/dynamo/membership/a.ts', '../repair/anti-entropy.ts', '../coordinator/put.ts', '../../routes/a.ts'],
  ['src/core/dynamo/coordinator/a.ts', '../membership/a.ts', '../repair/anti-entropy.ts', '../../lists/a.ts'],
  ['src/core/dynamo/repair/a.ts', '../coordinator/get.ts', '../../devices/a.ts', '../../wiring/compose.ts'],
  ['src/core/dynamo/node.ts', '../lists/a.ts', '../pacing/a.ts', '../capabilities/needs.ts', '../file-keys.ts'],
  ['src/core/capabilities/a.ts', '../wiring/environment.ts', '../wiring/compose.ts'],
  ['src/wire/a.ts', '../runtime/driver.ts', '../api/ports.ts', 'ws'],
  ['src/runtime/a.ts', '../browser/clock.ts', '../store/store.ts'],
  ['src/browser/a.ts', '../store/store.ts', '../index.ts', 'simple-peer', 'idb'],
  ['src/reconcile/a.ts', '../core/ids.ts', '../api/api.ts', 'valibot'],
  ['src/store/a.ts', '../network/transport.ts', '../../sim/world/host.ts', '../collection/api.ts', 'node:fs'],
  ['src/index.ts', './files/index.ts', './yjs/index.ts', './node/index.ts', 'react', 'lit', 'yjs'],
  ['src/yjs/a.ts', '../store/store.ts', '../files/index.ts'],
  ['src/keeper/a.ts', 'node:fs', '../../cli/main.ts'],
  ['sim/world/a.ts', '../load/clients.ts', '../checkers/acks.ts', '../../src/runtime/driver.ts'],
  ['web/main.ts', '../src/store/store.ts', '../sim/world/world.ts', 'node:fs'],
  ['web/ring/a.ts', '../../src/node/index.ts', '../../signaling-server/server.ts', 'idb'],
  ['src/server/a.ts', '../core/ids.ts', '../keeper/directory.ts'],
  ['signaling-server/a.ts', '../src/core/ids.ts', '../src/index.ts', '../src/keeper/directory.ts'],
])('%s cannot import across its walls', ([file = '', ...names]) => {
  for (const name of names)
    expect(breachesIn({ [file]: `import '${name}';` }), name).toEqual([expect.stringContaining('may not import')]);
});

test.for([
  "import type { A } from '%';",
  "export { a } from '%';",
  "export * from '%';",
  "const load = () => import('%');",
])('%s may lead down, and not up', (line) => {
  expect(breachesIn({ 'src/wire/a.ts': line.replace('%', '../core/a.ts') })).toEqual([]);
  expect(breachesIn({ 'src/core/a.ts': line.replace('%', '../wire/a.ts') })).toHaveLength(1);
});

test('subfolders may not import each other, also through a third one', () => {
  const chain = { 'web/a/x.ts': "import '../b/y.ts';", 'web/b/x.ts': "import '../c/y.ts';" };
  expect(breachesIn(chain)).toEqual([]);
  expect(breachesIn({ ...chain, 'web/c/x.ts': "import '../a/y.ts';" })).toHaveLength(3);
});

test('no part of src imports signaling-server, not even a type', () => {
  for (const path of layers.flatMap(pathsOf).filter((each) => each.startsWith('src/'))) {
    const file = path.endsWith('.ts') ? path : `${path}/a.ts`;
    const server = posix.relative(posix.dirname(file), 'signaling-server/server.ts');
    expect(breachesIn({ [file]: `import type { A } from '${server}';` }), file).toHaveLength(1);
  }
});

test('a Worker loads no module of Node, also through other files', () => {
  const entry = { 'src/keeper/cloudflare/index.ts': "import '../../node/a.ts';" };
  expect(breachesIn({ ...entry, 'src/node/a.ts': "import type { Stats } from 'node:fs';" })).toEqual([]);
  expect(breachesIn({ ...entry, 'src/node/a.ts': "import 'node:fs';" })).toHaveLength(1);
});

test('a new folder needs a layer, and the walls name only paths that exist', () => {
  expect(breachesIn({ 'src/new/a.ts': '' })).toEqual(['src/new/a.ts is in no layer']);
  const names = [...layers, ...Object.entries(narrow).flat(), ...Object.values(libraries), ...withoutNode];
  expect(names.flatMap(pathsOf).filter((path) => !existsSync(join(root, path)))).toEqual([]);
});

test('the linter reports time, randomness and promises in the core, and files that import each other', () => {
  const planted = [
    ['src/core/clock.ts', 'export const now = () => Date.now();', 'noRestrictedGlobals'],
    ['src/core/timer.ts', 'export const later = (f: () => void) => setTimeout(f, 1);', 'noRestrictedGlobals'],
    ['src/core/promise.ts', 'export const none = Promise.resolve();', 'noRestrictedGlobals'],
    ['src/core/dice.ts', 'export const dice = () => Math.random();', 'plugin'],
    ['src/core/wait.ts', 'export const wait = async (f: () => unknown) => await f();', 'plugin'],
    ['src/core/ring/one.ts', "export { two as one } from './two.ts';", 'noImportCycles'],
    ['src/core/ring/two.ts', "export { one as two } from './one.ts';", 'noImportCycles'],
    ['web/theme/one.ts', "import type { Two } from './two.ts';", 'noImportCycles'],
    ['web/theme/two.ts', "import type { One } from './one.ts';", 'noImportCycles'],
  ] as const;
  const folder = mkdtempSync(join(tmpdir(), 'tabring-walls-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  for (const name of ['tests/repository/pure-core.grit', 'package.json']) cpSync(join(root, name), join(folder, name));
  const config = JSON.parse(readFileSync(join(root, 'biome.json'), 'utf8'));
  writeFileSync(join(folder, 'biome.json'), JSON.stringify({ ...config, vcs: { enabled: false } }));
  for (const [file, line] of planted) {
    mkdirSync(dirname(join(folder, file)), { recursive: true });
    writeFileSync(join(folder, file), `${line}\n`);
  }
  const biome = join(root, 'node_modules/@biomejs/biome/bin/biome');
  const parameters = [biome, 'lint', '--reporter=json', '--max-diagnostics=none', folder];
  const { stdout } = spawnSync(process.execPath, parameters, { cwd: folder, encoding: 'utf8' });
  const reports: { category: string; severity: string; location: { path: string } }[] = JSON.parse(stdout).diagnostics;
  const isReported = (file: string, rule: string): boolean =>
    reports.some(
      ({ category, severity, location }) =>
        severity === 'error' && category.endsWith(rule) && location.path.endsWith(file),
    );
  expect(planted.filter(([file, , rule]) => !isReported(file, rule))).toEqual([]);
});
