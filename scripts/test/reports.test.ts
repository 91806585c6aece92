import { expect, test } from 'vitest';
import { countBrowserTests, countUnitTests, timesOfBrowserTests } from './reports.mjs';
import { slowest } from './times.mjs';

const spec = (title: string, status: string, error?: string, skip?: string) => ({
  file: 'a.spec.ts',
  title,
  tests: [
    {
      status,
      annotations: skip ? [{ type: 'skip', description: skip }] : [],
      results: error ? [{ error: { message: error } }, {}] : [{}],
    },
  ],
});

test('a browser test that passes at its second try counts, and is named with its first error', () => {
  const inner = { specs: [spec('two', 'flaky', 'too late'), spec('three', 'unexpected', 'wrong')] };
  const specs = [spec('one', 'expected'), spec('four', 'skipped', undefined, 'needs root')];
  expect(countBrowserTests({ suites: [{ specs, suites: [inner] }] })).toEqual({
    passed: 2,
    failed: ['a.spec.ts: three\n  wrong'],
    retried: ['a.spec.ts: two\n  too late'],
    skipped: ['a.spec.ts: four\n  needs root'],
  });
});

test('the slowest files and tests come first, and all tries of a test count', () => {
  const timed = (file: string, title: string, ...tries: number[]) => ({
    file,
    title,
    tests: [{ status: 'expected', annotations: [], results: tries.map((duration) => ({ duration })) }],
  });
  const specs = [timed('a', 'one', 4000), timed('b', 'two', 2000), timed('b', 'three', 1500, 1500)];
  expect(slowest(timesOfBrowserTests({ specs })).map((line) => line.trim())).toEqual([
    ...['The slowest files:', '5.0 s  b', '4.0 s  a'],
    ...['The slowest tests:', '4.0 s  a: one', '3.0 s  b: three', '2.0 s  b: two'],
  ]);
});

test('a file of tests that cannot be loaded is a failure', () => {
  const file = { name: 'a.test.ts', status: 'failed', message: 'no such module', assertionResults: [] };
  expect(countUnitTests({ testResults: [file] }).failed).toEqual(['a.test.ts\n  no such module']);
  expect(countBrowserTests({ errors: [{ message: 'no such module' }] }).failed).toHaveLength(1);
});
