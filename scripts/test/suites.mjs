/** The parts of each tier, in their order. tiers.ts says which test files a tier has. */
import { spawnSync } from 'node:child_process';
import { existsSync, readFileSync, rmSync } from 'node:fs';
import {
  countBrowserTests,
  countPlantedBugs,
  countSeeds,
  countUnitTests,
  timesOfBrowserTests,
  timesOfUnitTests,
} from './reports.mjs';
import { script } from './tools.mjs';

/**
 * `count` is absent for the static checks, which have no tests to count.
 * @typedef {{ ok: boolean, count?: import('./reports.mjs').Count, times?: import('./times.mjs').Time[] }} Result
 * @typedef {(command: string) => Promise<{ ok: boolean, lastLine: string }>} Shell
 * @typedef {import('./schedule.mjs').Place & { run: (shell: Shell) => Promise<Result>, needsBrowser?: boolean }} Part
 * @typedef {import('./tools.mjs').Tool} Tool
 */

const sim = script('sim');
const vitest = script('test:unit');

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
 * @param {string} name of the report
 * @param {string[]} options
 * @returns {Part}
 */
const unitTests = (name, ...options) => ({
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
 * @param {string[]} options
 * @returns {Part}
 */
const simulation = (...options) => ({
  async run(shell) {
    const { ok, lastLine } = await shell(sim(...options, '--json'));
    return { ok, count: countSeeds(reportIn(lastLine)) };
  },
});

/**
 * @param {string[]} options
 * @returns {Part}
 */
const plantedBugs = (...options) => ({
  async run(shell) {
    const { ok, lastLine } = await shell(sim('mutants', ...options));
    return { ok, count: countPlantedBugs(reportIn(lastLine)) };
  },
});

/** Each commit gets seeds of its own, unless `SEEDS_FROM` names the first one. */
function firstFreshSeed() {
  const commit = spawnSync('git', ['rev-parse', 'HEAD'], { cwd: import.meta.dirname, encoding: 'utf8' }).stdout ?? '';
  return process.env.SEEDS_FROM || 1000 + (Number.parseInt(commit.slice(0, 7), 16) || 0);
}

const fresh = `--from=${firstFreshSeed()}`;

/** @param {string[]} options */
const freshSeeds = (...options) => simulation(fresh, '--seeds=100', ...options);

/** @param {Part} part */
const inBackground = (part) => ({ ...part, inBackground: true });

/** @param {Part} part */
const onAllCores = (part) => ({ ...part, needsAllCores: true });

/** It needs only npm's packages and a Chromium. */
const short = {
  'short-seeds': inBackground(simulation('--workers=1', '--seeds=3', '--events=2000')),
  'short-history': inBackground(simulation('histories', '--seeds=1')),
  'short-unit': unitTests('short-unit', '--project=short-*'),
  'short-tabs': onAllCores(browserTests(script('test:e2e'), 'e2e', '--project=short')),
};

/** @type {Readonly<Record<string, Part>>} */
const ci = {
  'ci-histories': inBackground(simulation('histories', '--workers=1', '--mixed', '--seeds=30')),
  'ci-static': { run: (shell) => shell(script('check')()) },
  'ci-seeds': inBackground(simulation('--workers=1', '--seeds=16', '--events=2000')),
  'ci-collections': inBackground(
    simulation('--workers=1', '--collections', '--churn', '--seeds=8', '--nodes=5', '--events=2000'),
  ),
  'ci-planted-bugs': inBackground(plantedBugs('--quick', '--workers=1')),
  'ci-unit': inBackground(unitTests('ci-unit', '--project=ci-shared')),
  'ci-processes': unitTests('ci-processes', '--project=ci-isolated'),
  'ci-package': browserTests(script('test:consumers'), 'consumers', '--project=ci-*'),
  'ci-compare': onAllCores(simulation('compare')),
  'ci-alone': onAllCores(browserTests(script('test:e2e'), 'e2e', '--project=ci-alone')),
  'ci-tabs': onAllCores(browserTests(script('test:e2e'), 'e2e', '--project=ci-tabs*')),
};

const all = {
  'all-unit': unitTests('all-unit', '--project=all-*'),
  'all-package': browserTests(script('test:consumers'), 'consumers', '--project=all-*'),
  'all-alone': onAllCores(browserTests(script('test:e2e'), 'e2e', '--project=all-alone')),
  'all-tabs': onAllCores(browserTests(script('test:e2e'), 'e2e', '--project=all-tabs*')),
  'all-planted-bugs': plantedBugs(),
  'all-seeds-long': simulation('--seeds=16', '--events=10000'),
  'all-seeds-faults': freshSeeds(),
  'all-seeds-collections': freshSeeds('--collections', '--churn', '--events=2000'),
  'all-seeds-crowd': freshSeeds('--crowd', '--events=2000'),
  'all-seeds-mesh': freshSeeds('--mesh', '--events=2000'),
  'all-seeds-histories': simulation('histories', fresh, '--mixed', '--seeds=100'),
  'all-compare': simulation('compare', '--from=151', '--seeds=200'),
};

/** By the command: `npm test`, `test:long` and `test:all`. @type {Readonly<Record<string, Readonly<Record<string, Part>>>>} */
export const suites = { short, long: ci, all: { ...short, ...ci, ...all } };
