import { expect, test } from 'vitest';
import { countBrowserTests, countUnitTests } from './reports.mjs';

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

test('a file of tests that cannot be loaded is a failure', () => {
  const file = { name: 'a.test.ts', status: 'failed', message: 'no such module', assertionResults: [] };
  expect(countUnitTests({ testResults: [file] }).failed).toEqual(['a.test.ts\n  no such module']);
  expect(countBrowserTests({ errors: [{ message: 'no such module' }] }).failed).toHaveLength(1);
});
