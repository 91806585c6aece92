/** Reads the reports of Vitest, Playwright and the simulator into one shape. */
import { relative } from 'node:path';
import { stripVTControlCharacters } from 'node:util';

/**
 * @typedef {object} Count
 * @property {number} passed
 * @property {string[]} failed each with the first lines of its error
 * @property {string[]} [retried] tests that failed once and then passed, each with its first error
 * @property {string[]} [skipped] tests that this machine cannot run, each with the reason
 */

/**
 * @typedef {{ status: string, annotations: { type: string, description?: string }[], results: { duration?: number, error?: { message?: string } }[] }} BrowserTest
 * @typedef {{ specs?: { file: string, title: string, tests: BrowserTest[] }[], suites?: BrowserSuite[], errors?: { message?: string }[] }} BrowserSuite
 * @typedef {{ status: string, fullName: string, duration?: number, failureMessages: string[] }} UnitTest
 * @typedef {{ name: string, status: string, message: string, assertionResults: UnitTest[] }} UnitFile
 */

/**
 * A test's name above the first lines of a message, without colours.
 * @param {string} name
 * @param {string | undefined} message
 */
function described(name, message) {
  const lines = stripVTControlCharacters(message ?? '').split('\n');
  return [name, ...lines.slice(0, 12)].join('\n  ').trimEnd();
}

/**
 * @param {BrowserSuite} suite
 * @returns {{ file: string, title: string, test: BrowserTest }[]}
 */
function testsIn({ specs = [], suites = [] }) {
  const own = specs.flatMap(({ file, title, tests }) => tests.map((test) => ({ file, title, test })));
  return [...own, ...suites.flatMap(testsIn)];
}

/**
 * @param {BrowserSuite} report of Playwright's JSON reporter
 * @returns {Required<Count>}
 */
export function countBrowserTests(report) {
  /** @type {Required<Count>} */
  const count = { passed: 0, failed: [], retried: [], skipped: [] };
  for (const { message } of report.errors ?? []) count.failed.push(described('outside of the tests', message));
  for (const { file, title, test } of testsIn(report)) {
    const name = `${file}: ${title}`;
    const firstError = test.results.find(({ error }) => error)?.error?.message;
    const whySkipped = test.annotations.find(({ type }) => type === 'skip')?.description;
    if (test.status === 'expected' || test.status === 'flaky') count.passed += 1;
    if (test.status === 'flaky') count.retried.push(described(name, firstError));
    if (test.status === 'unexpected') count.failed.push(described(name, firstError));
    if (test.status === 'skipped') count.skipped.push(described(name, whySkipped));
  }
  return count;
}

/**
 * @param {{ testResults: UnitFile[] }} report of Vitest's JSON reporter
 * @returns {Count}
 */
export function countUnitTests({ testResults }) {
  /** @type {Required<Count>} */
  const count = { passed: 0, failed: [], retried: [], skipped: [] };
  for (const file of testResults) {
    for (const { status, fullName, failureMessages } of file.assertionResults) {
      if (status === 'passed') count.passed += 1;
      else if (status === 'failed') count.failed.push(described(fullName, failureMessages[0]));
      else count.skipped.push(fullName);
    }
    const hasFailedTest = file.assertionResults.some(({ status }) => status === 'failed');
    // A file that cannot be loaded has no tests that could fail.
    if (file.status === 'failed' && !hasFailedTest) count.failed.push(described(file.name, file.message));
  }
  return count;
}

/**
 * All tries of a test count.
 * @param {BrowserSuite} report
 */
export const timesOfBrowserTests = (report) =>
  testsIn(report).map(({ file, title, test }) => ({
    file,
    title,
    ms: test.results.reduce((sum, { duration = 0 }) => sum + duration, 0),
  }));

/** @param {{ testResults: UnitFile[] }} report */
export const timesOfUnitTests = ({ testResults }) =>
  testResults.flatMap(({ name, assertionResults }) =>
    assertionResults.map(({ fullName, duration }) => ({
      file: relative('.', name),
      title: fullName,
      ms: duration ?? 0,
    })),
  );

/**
 * @param {{ seeds: number, failedSeeds: number[] }} report the last line of `npm run sim -- --json`
 * @returns {Count}
 */
export const countSeeds = ({ seeds, failedSeeds }) => ({
  passed: seeds - failedSeeds.length,
  failed: failedSeeds.map((seed) => `seed ${seed}`),
});

/**
 * @param {{ mutants: { name: string, killed: boolean }[] }} report the last line of `npm run sim -- mutants`
 * @returns {Count}
 */
export const countPlantedBugs = ({ mutants }) => ({
  passed: mutants.filter(({ killed }) => killed).length,
  failed: mutants.filter(({ killed }) => !killed).map(({ name }) => `not noticed: ${name}`),
});
