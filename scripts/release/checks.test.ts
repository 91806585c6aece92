import { expect, test } from 'vitest';
import { checkAdvisories, checkChangelog, checkInstalls, checkManual, checkVersion, installsIn } from './checks.ts';

const ready = { version: '2.1.0', lockedVersion: '2.1.0', isCommitted: true, otherTags: ['v2.0.0'] };
const problem = (text: string) => [expect.stringContaining(text)];

test('a version names exactly one commit', () => {
  expect(checkVersion(ready)).toEqual([]);
  expect(checkVersion({ ...ready, otherTags: ['v2.1.0'] })).toEqual(problem('Another commit'));
  expect(checkVersion({ ...ready, isCommitted: false })).toEqual(problem('Commit them'));
  expect(checkVersion({ ...ready, lockedVersion: '2.0.0' })).toEqual(problem('package-lock.json'));
  expect(checkVersion({ ...ready, version: '2.1.0-0', lockedVersion: '2.1.0-0' })).toEqual(problem('development'));
});

test('the changelog begins with the changes of the version', () => {
  const section = '## [2.1.0] - 2030-01-02\n\n### Fixed\n\n- A bug.\n\n';
  expect(checkChangelog(`# Changelog\n\n${section}`, '2.1.0')).toEqual([]);
  expect(checkChangelog(`## [Unreleased]\n\n- More.\n\n${section}`, '2.1.0')).toEqual(problem('heading'));
  expect(checkChangelog(section, '2.2.0')).toEqual(problem('heading'));
  expect(checkChangelog(`## [2.2.0] - 2030-02-03\n\n${section}`, '2.2.0')).toEqual(problem('List the changes'));
});

test('the manual installs the version', () => {
  const pages = new Map([['README.md', 'npm install ./tabring-2.1.0.tgz']]);
  expect(checkManual(pages, '2.1.0')).toEqual([]);
  expect(checkManual(pages, '2.2.0')).toEqual(problem('README.md installs tabring-2.1.0.tgz'));
});

test('each package that the manual installs from the registry needs an example', () => {
  const pages = new Map([
    [
      'README.md',
      'npm install --prefix . ./tabring-2.1.0.tgz &&\nnpm install && npm run dev\nnpm install git+file:///clone',
    ],
    ['guide.md', 'Run `npm install -D fast-check@5` and `npm i @playwright/test yjs`, or `npm install`.'],
  ]);
  expect(installsIn(pages)).toEqual([
    ['-D', 'fast-check@5'],
    ['@playwright/test', 'yjs'],
  ]);
  expect(checkInstalls(pages, ['fast-check', '@playwright/test', 'yjs'])).toEqual([]);
  expect(checkInstalls(pages, ['fast-check', '@playwright/test'])).toEqual(problem('installs yjs'));
});

test('a registry that does not answer does not count as one without advisories', () => {
  expect(checkAdvisories('{"vulnerabilities":{}}')).toEqual([]);
  expect(checkAdvisories('{"vulnerabilities":{"ws":{"severity":"high"}}}')).toEqual(problem('ws has an advisory'));
  expect(checkAdvisories('{"message":"connect ECONNREFUSED"}')).toBeUndefined();
  expect(checkAdvisories('')).toBeUndefined();
});
