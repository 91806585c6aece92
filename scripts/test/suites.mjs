/** The parts of `npm test` and of `npm run test:long`, in their order. Together they have every test. */
import { existsSync, readFileSync, rmSync } from 'node:fs';
import { countBrowserTests, countPlantedBugs, countSeeds, countUnitTests } from './reports.mjs';
import { runScript } from './run-script.mjs';

/** `count` is absent for the static checks, which have no tests to count. @typedef {{ ok: boolean, count?: import('./reports.mjs').Count }} Result */

/** @param {string} text */
function reportIn(text) {
  if (!text.startsWith('{')) throw new Error('it has ended without a report: see its output above');
  return JSON.parse(text);
}

/**
 * Runs a script that writes its report to a file.
 * @param {string} file
 * @param {Parameters<typeof runScript>} script
 */
async function withReport(file, ...script) {
  // The report of an earlier run must not pass for this one's.
  rmSync(file, { force: true });
  const { ok } = await runScript(...script);
  return { ok, report: reportIn(existsSync(file) ? readFileSync(file, 'utf8') : '') };
}

async function staticChecks() {
  const { ok } = await runScript('check');
  return { ok };
}

/** @param {'!long-*' | 'long-*'} project */
async function unitTests(project) {
  const file = 'test-results/unit.json';
  const reporters = ['--reporter=default', '--reporter=json', `--outputFile.json=${file}`];
  const { ok, report } = await withReport(file, 'test:unit', '--project', project, ...reporters);
  return { ok, count: countUnitTests(report) };
}

/** @param {string[]} options */
async function simulation(...options) {
  const { ok, lastLine } = await runScript('sim', ...options, '--json');
  return { ok, count: countSeeds(reportIn(lastLine)) };
}

async function plantedBugs() {
  const { ok, lastLine } = await runScript('sim', 'mutants', '--quick');
  return { ok, count: countPlantedBugs(reportIn(lastLine)) };
}

/** @param {'short' | 'alone' | 'long-*'} project */
async function browserTests(project) {
  const { ok, report } = await withReport('test-results/e2e.json', 'test:e2e', '--project', project);
  return { ok, count: countBrowserTests(report) };
}

async function consumers() {
  const { ok, report } = await withReport('test-results/consumers.json', 'test:consumers');
  return { ok, count: countBrowserTests(report) };
}

/** @typedef {{ run: () => Promise<Result>, needsBrowser?: boolean }} Part */

/** The short suite needs only npm's packages and a Chromium. @type {Readonly<Record<string, Readonly<Record<string, Part>>>>} */
export const suites = {
  short: {
    'static checks': { run: staticChecks },
    'unit tests': { run: () => unitTests('!long-*') },
    simulation: { run: () => simulation('--seeds', '16', '--events', '2000') },
    'browser tests': { run: () => browserTests('short'), needsBrowser: true },
  },
  long: {
    'long unit tests': { run: () => unitTests('long-*') },
    consumers: { run: consumers, needsBrowser: true },
    'browser tests that run alone': { run: () => browserTests('alone'), needsBrowser: true },
    'long browser tests': { run: () => browserTests('long-*'), needsBrowser: true },
    'long simulation': { run: () => simulation('--seeds', '16', '--events', '10000') },
    'simulation of collections': {
      run: () => simulation('--collections', '--churn', '--seeds', '8', '--nodes', '5', '--events', '2000'),
    },
    'simulation of everyday rooms': { run: () => simulation('--everyday', '--seeds', '24') },
    'planted bugs': { run: plantedBugs },
  },
};
