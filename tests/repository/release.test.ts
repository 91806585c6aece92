/** Each place that tells the version of the package, of its protocol or of its database agrees with the code, and a release can try the manual's installs. */
import { expect, test } from 'vitest';
import { checkInstalls } from '../../scripts/release/checks.ts';
import { triedPackages } from '../../scripts/release/examples.ts';
import { databaseVersion } from '../../src/browser/indexeddb/version.ts';
import { protocol } from '../../src/wire/version.ts';
import { filesIn, read } from './declarations.ts';

const { version } = JSON.parse(read('package.json'));

test('the lock file, the changelog and the names of the packed file have the version of the package', () => {
  expect(JSON.parse(read('package-lock.json')).version).toBe(version);
  expect(/^## \[(\d.*?)\]/m.exec(read('CHANGELOG.md'))?.[1]).toBe(version);
  const pages = ['README.md', ...filesIn('docs', /\.md$/), ...filesIn('examples', /\.md$/)];
  const named = pages.flatMap((page) => read(page).match(/(?<=tabring-)\d[\d.]+(?=\.tgz)/g) ?? []);
  expect(named.filter((each) => each !== version)).toEqual([]);
});

test('COMPATIBILITY has the protocol and the database of this version', () => {
  const build = read('CHANGELOG.md').includes('## [Unreleased]') ? 'unreleased' : version;
  expect(read('docs/COMPATIBILITY.md')).toContain(`| ${build} | ${protocol} | ${databaseVersion} |`);
});

test('`release:check` has an example for each package that the manual installs', () => {
  const pages = new Map(['README.md', ...filesIn('docs', /\.md$/)].map((page) => [page, read(page)]));
  expect(checkInstalls(pages, triedPackages)).toEqual([]);
});
