/** The parts of `npm test` and of `npm run test:long`, in their order. Together they have every test. */
import { existsSync, readFileSync, rmSync } from 'node:fs';
import { findNewerNode, withoutNewerNode } from '../newer-node.mjs';
import {
  countBrowserTests,
  countPlantedBugs,
  countSeeds,
  countUnitTests,
  timesOfBrowserTests,
  timesOfUnitTests,
} from './reports.mjs';
import { quickScript, script } from './tools.mjs';

/**
 * `count` is absent for the static checks, which have no tests to count.
 * @typedef {{ ok: boolean, count?: import('./reports.mjs').Count, times?: import('./times.mjs').Time[] }} Result
 * @typedef {(command: string) => Promise<{ ok: boolean, lastLine: string }>} Shell
 * @typedef {import('./schedule.mjs').Place & { run: (shell: Shell) => Promise<Result>, needsBrowser?: boolean }} Part
 * @typedef {import('./tools.mjs').Tool} Tool
 */

/** @param {string} text */
function reportIn(text) {
  if (!text.startsWith('{')) throw new Error('it has ended without a report: see its output above');
  return JSON.parse(text);
}

/**
 * Runs a command that writes its report to a file.
 * @param {string} file
 * @param {Shell} shell
 * @param {string} command
 */
async function withReport(file, shell, command) {
  // The report of an earlier run must not pass for this one's.
  rmSync(file, { force: true });
  const { ok } = await shell(command);
  return { ok, report: reportIn(existsSync(file) ? readFileSync(file, 'utf8') : '') };
}

/**
 * @param {Tool} vitest
 * @param {string} name of the report
 * @param {string[]} options
 * @returns {Part}
 */
const unitTests = (vitest, name, ...options) => ({
  async run(shell) {
    const file = `test-results/${name}.json`;
    const reporters = ['--reporter=default', '--reporter=json', `--outputFile.json=${file}`];
    const { ok, report } = await withReport(file, shell, vitest(...options, ...reporters));
    return { ok, count: countUnitTests(report), times: timesOfUnitTests(report) };
  },
});

/**
 * @param {Tool} playwright
 * @param {'e2e' | 'consumers'} name of the report, as Playwright's configuration has it
 * @param {string[]} options
 * @returns {Part}
 */
const browserTests = (playwright, name, ...options) => ({
  needsBrowser: true,
  async run(shell) {
    const { ok, report } = await withReport(`test-results/${name}.json`, shell, playwright(...options));
    return { ok, count: countBrowserTests(report), times: timesOfBrowserTests(report) };
  },
});

/**
 * @param {Tool} sim
 * @param {string[]} options
 * @returns {Part}
 */
const simulation = (sim, ...options) => ({
  inBackground: true,
  async run(shell) {
    const { ok, lastLine } = await shell(sim(...options, '--json'));
    return { ok, count: countSeeds(reportIn(lastLine)) };
  },
});

// These are for parts whose subject is not Node.js. All others stay on the version that runs the tests, the oldest in CI.
const quickSim = quickScript('sim', 'scripts/commands/sim.ts');
const quickVitest = quickScript('test:unit', 'node_modules/vitest/vitest.mjs', 'run');
const quickE2e = quickScript('test:e2e', 'node_modules/@playwright/test/cli.js', 'test', '-c', 'e2e');

/** @type {Part} */
const plantedBugs = {
  inBackground: true,
  async run(shell) {
    const { ok, lastLine } = await shell(quickSim('mutants', '--quick'));
    return { ok, count: countPlantedBugs(reportIn(lastLine)) };
  },
};

/** @type {Part} */
const histories = {
  inBackground: true,
  run: async (shell) =>
    findNewerNode()
      ? simulation(quickSim, 'histories', '--mixed', '--seeds=30', '--workers=1').run(shell)
      : { ok: true, count: { passed: 0, failed: [], skipped: [withoutNewerNode] } },
};

/** The short suite needs only npm's packages and a Chromium. @type {Readonly<Record<string, Readonly<Record<string, Part>>>>} */
export const suites = {
  short: {
    simulation: simulation(script('sim'), '--seeds=16', '--events=2000'),
    'static checks': { run: (shell) => shell(script('check')()) },
    'unit tests': unitTests(script('test:unit'), 'unit', '--project=!long-*'),
    'browser tests': { ...browserTests(script('test:e2e'), 'e2e', '--project=short'), needsAllCores: true },
  },
  long: {
    // It has one worker, so it runs while the foreground has work for the other core.
    'histories of the whole product': histories,
    'long unit tests': { ...unitTests(quickVitest, 'long-shared', '--project=long-shared'), inBackground: true },
    'planted bugs': plantedBugs,
    'servers and commands': unitTests(script('test:unit'), 'long-isolated', '--project=long-isolated'),
    consumers: browserTests(script('test:consumers'), 'consumers'),
    'browser tests that run alone': { ...browserTests(quickE2e, 'e2e', '--project=alone'), needsAllCores: true },
    // These use the moments in which all browser tests wait.
    'simulation of everyday rooms': simulation(quickSim, '--workers=1', '--everyday', '--seeds=24'),
    'long simulation': simulation(quickSim, '--workers=1', '--seeds=16', '--events=10000'),
    'simulation of collections': simulation(
      quickSim,
      '--workers=1',
      '--collections',
      '--churn',
      '--seeds=8',
      '--nodes=5',
      '--events=2000',
    ),
    'long browser tests': browserTests(quickE2e, 'e2e', '--project=long-*'),
  },
};
