/**
 * Programs that follow the user docs of 2.0.0 compile and run with the packed package. examples.spec.ts runs the tests of that release's
 * templates, and the guide's samples that need real tabs.
 */
import { mkdir, mkdtemp, readFile, symlink, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { expect, test } from '@playwright/test';
import { build, unpackRelease } from './builds.ts';
import { run } from './empty.ts';
import { project, root } from './pack.ts';

const compiler = join(root, 'tests/package/node_modules/typescript/bin/tsc');
const node = (folder: string, ...parameters: string[]): Promise<string> => run(folder, process.execPath, ...parameters);

test('a program with the names that the docs of 2.0.0 show compiles and runs', async () => {
  const folder = join(project(), 'earlier');
  await node(folder, compiler, '--outDir', 'compiled');
  expect(await node(folder, 'compiled/program.js')).toBe('as before\n');
});

/** The README and the guide of 2.0.0, with its templates, and with the test and the files that have each of its samples. */
async function unpackGuide(): Promise<string> {
  const folder = await mkdtemp(join(project(), 'guide-'));
  await unpackRelease('guide', folder);
  await unpackRelease('templates', join(folder, 'examples'));
  // The release ran its samples on its source.
  const samples = join(folder, 'src/readme.test.ts');
  const onPackage = (await readFile(samples, 'utf8')).replaceAll(/'\.((?:\/\w+)?)\/index\.ts'/g, "'tabring$1'");
  await writeFile(samples, onPackage);
  for (const name of ['vitest', 'fake-indexeddb', 'valibot', '@types/node']) {
    await mkdir(dirname(join(folder, 'node_modules', name)), { recursive: true });
    await symlink(join(root, 'node_modules', name), join(folder, 'node_modules', name));
  }
  return folder;
}

test('the samples of the guide of 2.0.0 compile', async () => {
  const folder = await unpackGuide();
  const components = ['in-lit.ts', 'todos-in-lit.ts', 'in-react.tsx', 'elements-in-react.tsx'];
  const files = [
    'src/readme.test.ts',
    'examples/board/src/board.tsx',
    ...components.map((name) => `tests/package/app/${name}`),
  ];
  const compilerOptions = {
    target: 'esnext',
    module: 'esnext',
    moduleResolution: 'bundler',
    jsx: 'react-jsx',
    types: ['node'],
    strict: true,
    noEmit: true,
    skipLibCheck: true,
    allowJs: true,
    allowImportingTsExtensions: true,
  };
  await writeFile(join(folder, 'tsconfig.json'), JSON.stringify({ compilerOptions, files }));
  expect(await node(folder, compiler)).toBe('');
});

test('the samples of the guide of 2.0.0 run, and print what it says', async () => {
  const folder = await unpackGuide();
  const said = await node(folder, join(root, 'node_modules/vitest/vitest.mjs'), 'run', '--testTimeout=60000', 'src');
  expect(said).toMatch(/Tests +\d{2} passed/);
  const scripts = join(folder, 'tests/package/app');
  expect(await node(scripts, 'node.mjs')).toBe("[ [ 'tea' ] ] met\n");
  expect(await node(scripts, 'vue.mjs')).toBe('0 of 0, 1 of 0, 1 of 1\n');
  expect(await node(scripts, 'sim.mjs')).toMatch(/^\[\] \d{2,} /);
});

test('the accounts example of 2.0.0 builds', async () => {
  const folder = await mkdtemp(join(project(), 'accounts-'));
  await unpackRelease('templates', folder);
  expect(await readFile(join(await build(join(folder, 'accounts')), 'index.html'), 'utf8')).toContain('<script');
});
