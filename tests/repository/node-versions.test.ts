/** `engines` of package.json says which versions of Node are supported, and all other places agree with it. */
import { spawnSync } from 'node:child_process';
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { filesIn, read, root } from './declarations.ts';

const { engines } = JSON.parse(read('package.json'));

/** Runs a program in a Node that claims to have this version. */
function runWith(version: string, program: string[]) {
  const claim = `Object.defineProperty(process, 'versions', { value: { ...process.versions, node: '${version}' } });`;
  const preload = `--import=data:text/javascript,${encodeURIComponent(claim)}`;
  const { status, stderr } = spawnSync(process.execPath, [preload, ...program], { cwd: root, encoding: 'utf8' });
  return { status, stderr };
}

test.for([
  ['the set-up', ['scripts/node-version.mjs']],
  ['the command', ['cli/main.ts', 'status', '--help']],
] as const)('%s refuses an older Node, and no other', ([, program]) => {
  expect(engines.node).toBe('>=26.0.0');
  for (const version of ['20.19.0', '25.9.0'])
    expect(runWith(version, [...program])).toEqual({
      status: 1,
      stderr: expect.stringContaining(`needs Node.js 26 or newer, and this is ${version}`),
    });
  for (const version of ['26.0.0', '28.1.0']) expect(runWith(version, [...program])).toEqual({ status: 0, stderr: '' });
});

test('each example requires the same version of Node', () => {
  const examples = readdirSync(join(root, 'examples'), { withFileTypes: true }).filter((entry) => entry.isDirectory());
  expect(examples.map(({ name }) => name)).toContain('list');
  for (const { name } of examples)
    expect(JSON.parse(read(`examples/${name}/package.json`)).engines, name).toEqual(engines);
});

test('the documentation requires no other version of Node', () => {
  const pages = ['README.md', 'CONTRIBUTING.md', ...filesIn('docs', /\.md$/)];
  const named = pages.flatMap((page) => read(page).match(/(?<=Node(?:\.js)? )[\d.]+(?= or newer)/g) ?? []);
  expect(new Set(named)).toEqual(new Set(['26']));
});
