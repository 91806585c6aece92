import { expect, test } from 'vitest';
import { browserTestsOf, entries, retried, testFiles, tierOf, tiers } from './tiers.ts';
import { unitProjects } from './unit-projects.ts';

test('a test file in no tier is an error', () => {
  for (const file of ['bench/new.test.ts', 'e2e/page/new.spec.ts']) expect(() => tierOf(file)).toThrow('is in no tier');
  expect(new Set(testFiles.map(tierOf))).toEqual(new Set(tiers));
});

test('Vitest or Playwright runs each test file, and only once', () => {
  const ofVitest = unitProjects.flatMap(({ include }) => include);
  const ofPlaywright = testFiles.filter((file) => /^(e2e|tests\/package)\/.*\.spec\.ts$/.test(file));
  expect([...ofVitest, ...ofPlaywright].sort()).toEqual(testFiles.toSorted());
});

test('each entry names a test file, and stands in one tier', () => {
  const all = Object.values(entries).flat();
  expect([...all, ...retried].filter((entry) => !testFiles.some((file) => file.startsWith(entry)))).toEqual([]);
  expect(all.filter((entry, at) => all.indexOf(entry) !== at)).toEqual([]);
});

test.for([
  ['faults/power-cut.spec.ts a title', 'ci'],
  ['faults\\power-cut.spec.ts a title', 'ci'],
  ['faults/links.spec.ts a title @alone', 'ci'],
  ['faults/links.spec.ts a title @all', 'all'],
  ['page/links.spec.ts a title', 'all'],
  ['page/links.spec.ts a title @ci @alone', 'ci'],
  ['cuts.spec.ts a title @short', 'short'],
])('the browser test "%s" is only in the tier %s', ([title, tier]) => {
  const matching = tiers.filter((each) => browserTestsOf(each, 'e2e').some((grep) => grep.test(`project ${title}`)));
  expect(matching).toEqual([tier]);
});
