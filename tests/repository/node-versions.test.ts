/** `engines` of package.json says which versions of Node are supported, and all other places agree with it. */
import { spawnSync } from 'node:child_process';
import { expect, test } from 'vitest';
import { filesIn, read } from './declarations.ts';

const { engines } = JSON.parse(read('package.json'));

/** The output of the set-up in a Node that claims to have this version. */
function saidBy(version: string): string {
  const claim = `Object.defineProperty(process, 'versions', { value: { ...process.versions, node: '${version}' } });`;
  const check = JSON.stringify(new URL('../../scripts/node-version.mjs', import.meta.url));
  const { stderr } = spawnSync(process.execPath, ['--eval', `${claim} import(${check})`], { encoding: 'utf8' });
  return stderr;
}

test('the set-up refuses each Node that cannot `require` ES modules, and no other', () => {
  expect(engines.node).toBe('^20.19.0 || >=22.12.0');
  const refused = ['20.18.3', '21.7.3', '22.11.0'];
  for (const version of refused)
    expect(saidBy(version)).toBe(`Tabring needs Node 20.19, 22.12 or newer; this is ${version}.\n`);
  for (const version of ['20.19.0', '22.12.0', '24.1.0']) expect(saidBy(version)).toBe('');
});

test('the documentation names no other version of Node, except the first with SQLite', () => {
  const [, withSqlite] = /has from version (\d+\.\d+) on/.exec(read('src/node/sqlite/sqlite.ts')) ?? [];
  const pages = ['README.md', ...filesIn('docs', /\.md$/)];
  const named = pages.flatMap((page) => read(page).match(/(?<=Node(?:\.js)? )\d+\.\d+/g) ?? []);
  expect(named.length).toBeGreaterThan(0);
  expect(named.filter((version) => version !== withSqlite && !engines.node.includes(`${version}.0`))).toEqual([]);
});
