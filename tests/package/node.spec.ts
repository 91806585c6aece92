/**
 * The package in Node, for compilers and for linters of packages, and the examples of docs/guide
 * (src/readme.test.ts).
 */
import { execFile } from 'node:child_process';
import { existsSync } from 'node:fs';
import { readdir, readFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { promisify } from 'node:util';
import { checkPackage, createPackageFromTarballData, type Problem } from '@arethetypeswrong/core';
import { expect, test } from '@playwright/test';
import { publint } from 'publint';
import { formatMessage } from 'publint/utils';
import { lightLaunchOptions } from '../../e2e/support/launch.ts';
import { copyTemplate } from './builds.ts';
import { project, root, tarball } from './pack.ts';
import { serveByVite } from './serve.ts';

const execute = promisify(execFile);

/** Runs a Node script in the project. Returns what it prints, and rejects with that if it fails. */
async function node(parameters: readonly string[], env: Readonly<Record<string, string>> = {}): Promise<string> {
  const options = { cwd: project(), env: { ...process.env, FORCE_COLOR: '0', ...env } };
  const { stdout } = await execute(process.execPath, parameters, options).catch(({ stdout, stderr }) => {
    throw new Error(`node ${parameters.join(' ')}\n${stdout}${stderr}`);
  });
  return stdout;
}

test('Node, without a DOM: two stores in memory', { tag: '@ci' }, async () => {
  expect(await node(['node.mjs'])).toBe("[ [ 'tea' ] ] met\n");
});

test('Vue follows a collection and a presence by `subscribe`, until its scope ends', async () => {
  expect(await node(['vue.mjs'])).toBe('0 of 0, 1 of 0, 1 of 1\n');
});

test('Node: the simulator runs a seed, and again to the same end', async () => {
  const said = await node(['sim.mjs']);
  expect(said).toMatch(/^\[\] \d{2,} \{.*: \d.*\} [0-9a-f]+\n$/s);
  expect(await node(['sim.mjs'])).toBe(said);
});

test('Playwright: the example of tabring/testing/playwright', { tag: '@ci' }, async () => {
  await using served = await serveByVite(project(), join(project(), 'vite-of-the-example'));
  const runner = join(root, 'node_modules/@playwright/test/cli.js');
  const env = { PAGE: served.url, LAUNCH_OPTIONS: JSON.stringify(lightLaunchOptions) };
  // Other tests unpack the last release's examples into the project.
  const example = join(project(), 'cut.spec.ts');
  expect(await node([runner, 'test', example, '--reporter=line'], env)).toContain('1 passed');
});

/** All types are checked except the compiler's own, with the strictest settings that a project may have. */
const strict = [
  '--noEmit',
  '--strict',
  '--skipLibCheck',
  'false',
  '--skipDefaultLibCheck',
  '--noUncheckedIndexedAccess',
  '--exactOptionalPropertyTypes',
  '--target',
  'es2022',
  '--lib',
  'es2022,dom',
];
/** Playwright's types need them; without them, ours must not. */
const nodeTypes = ['--typeRoots', join(root, 'node_modules/@types'), '--types', 'node'];

test('TypeScript 5.9, strict, without skipLibCheck, in both ways of finding modules', { tag: '@ci' }, async () => {
  const compiler = join(root, 'tests/package/node_modules/typescript/bin/tsc');
  const compile = (module: string, resolution: string, ...rest: readonly string[]) =>
    node([compiler, ...strict, '--module', module, '--moduleResolution', resolution, ...rest]);
  const board = join(await copyTemplate('board'), 'src/board.tsx');
  const components = [
    'in-lit.ts',
    'in-react.tsx',
    'todos-in-lit.ts',
    'todos-in-react.tsx',
    'inspector-in-react.tsx',
    'elements-in-react.tsx',
    board,
  ];
  // As in the board's tsconfig.json.
  const sources = ['--jsx', 'react-jsx', '--allowImportingTsExtensions', '--allowJs'];
  await Promise.all([
    compile('esnext', 'bundler', 'types.ts', ...components, ...sources),
    compile('nodenext', 'nodenext', 'types.ts', 'cut.spec.ts', ...nodeTypes),
    // The last --lib counts.
    compile('nodenext', 'nodenext', 'in-node.ts', '--lib', 'es2022', ...nodeTypes),
  ]);
});

test('the package has the licenses of all code that it contains', { tag: '@ci' }, async () => {
  const licenses = await readFile(join(project(), 'node_modules/tabring/THIRD-PARTY-LICENSES'), 'utf8');
  const isNamed = (name: string) => licenses.includes(` ${name},`) || licenses.includes(` ${name}: Copyright`);
  const lib = join(project(), 'node_modules/tabring/lib');
  const map = await readFile(join(lib, 'src/network/simple-peer.js.map'), 'utf8');
  const bundles = (await readdir(join(lib, 'cli'))).map((name) => readFile(join(lib, 'cli', name), 'utf8'));
  // The bundles have a comment above each module.
  const sources = [
    ...JSON.parse(map).sources,
    ...(await Promise.all(bundles)).join().matchAll(/^\/\/ node_modules.*/gm),
  ];
  const contained = sources.flatMap((source) => /node_modules\/((?:@[^/]+\/)?[^/]+)/.exec(String(source))?.[1] ?? []);
  expect(contained).toContain('simple-peer');
  expect(contained).not.toContain('ws');
  expect(contained.filter((name) => !isNamed(name))).toEqual([]);
});

test('the package has all that its README links to, and all pages and pictures of the manual', async () => {
  const installed = join(project(), 'node_modules/tabring');
  const linked = new Set(['README.md']);
  // A Set also iterates over what is added meanwhile.
  for (const file of linked) {
    expect(existsSync(join(installed, file)), file).toBe(true);
    if (!file.endsWith('.md')) continue;
    const text = await readFile(join(installed, file), 'utf8');
    for (const [, link = ''] of text.matchAll(/\]\(([^):#]+)[#)]/g)) {
      const path = join(dirname(file), link);
      if (file === 'README.md' || path.startsWith('docs')) linked.add(path);
    }
  }
  expect(linked).toContain(join('docs/guide/lists.md'));
  expect(existsSync(join(installed, 'docs/.vitepress'))).toBe(false);
});

test('publint finds nothing', { tag: '@ci' }, async () => {
  const { buffer } = new Uint8Array(await readFile(tarball()));
  const { messages, pkg } = await publint({ pack: { tarball: buffer }, strict: true });
  expect(messages.map((message) => formatMessage(message, pkg))).toEqual([]);
});

test('are-the-types-wrong finds nothing, but that there is no CommonJS', async () => {
  const result = await checkPackage(createPackageFromTarballData(await readFile(tarball())));
  if (result.types === false) throw new Error('no types');
  expect(Object.keys(result.entrypoints)).toContain('./vite');
  const isOfOldNode = (problem: Problem) => 'resolutionKind' in problem && problem.resolutionKind === 'node16-cjs';
  expect(result.problems.filter((problem) => !isOfOldNode(problem))).toEqual([]);
});
