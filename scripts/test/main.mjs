/**
 * Runs a suite of suites.mjs: `npm test` the short one, `npm run test:long` the long one. The parts run one after the
 * other, since each keeps all cores busy. If a part fails, the later ones still run. A part that gives no result or
 * counts no test is a failure. The last line is the sum.
 */
import '../setup.mjs';
import { fileURLToPath } from 'node:url';
import { providePrograms } from '../install-programs.mjs';
import { suites } from './suites.mjs';

/** @typedef {import('./reports.mjs').Count} Count */

const [suiteName = '', ...options] = process.argv.slice(2);
const suite = suites[suiteName];
const isLong = suiteName === 'long';
if (suite === undefined || options.some((option) => !isLong || option !== '--install')) {
  console.error(`This command takes ${isLong ? 'only the option --install' : 'no arguments'}.`);
  console.error('To run some tests, use "npm run test:unit -- PATH" or "npm run test:e2e -- PATH".');
  process.exit(2);
}

process.chdir(fileURLToPath(new URL('../..', import.meta.url)));

if (isLong) providePrograms(options.includes('--install'));
const whyNoBrowser = await prepareBrowser();

/** Returns the reason if there is no browser. */
async function prepareBrowser() {
  // This module needs packages, which are there only after the set-up.
  const { provideChromium } = await import('../install-chromium.mjs');
  try {
    console.log(`The browser of the tests is ${provideChromium()}`);
    return undefined;
  } catch (error) {
    console.log(`${messageOf(error)}\nThe tests that need no browser run now.`);
    return messageOf(error);
  }
}

/** @param {unknown} error */
function messageOf(error) {
  return error instanceof Error ? error.message : String(error);
}

/**
 * @param {import('./suites.mjs').Part} part
 * @returns {Promise<Count>}
 */
async function countOf({ run, needsBrowser }) {
  if (needsBrowser && whyNoBrowser !== undefined) return { passed: 0, failed: [`did not run. ${whyNoBrowser}`] };
  try {
    const { ok, count } = await run();
    if (count === undefined) return { passed: 0, failed: ok ? [] : ['see above'] };
    if (count.failed.length > 0) return count;
    if (!ok) return { ...count, failed: ['see above'] };
    return count.passed > 0 ? count : { ...count, failed: ['ran no test'] };
  } catch (error) {
    return { passed: 0, failed: [`gave no result: ${messageOf(error)}`] };
  }
}

/** @param {number} begun */
const secondsSince = (begun) => Math.round((Date.now() - begun) / 1000);

/** @type {Required<Count>} */
const sum = { passed: 0, failed: [], retried: [], skipped: [] };
const suiteBegun = Date.now();
for (const [name, part] of Object.entries(suite)) {
  console.log(`\n── ${name}`);
  const begun = Date.now();
  const count = await countOf(part);
  console.log(
    `── ${name}: ${count.failed.length === 0 ? 'ok' : 'FAILED'}, ${count.passed} passed, ${secondsSince(begun)} s`,
  );
  sum.passed += count.passed;
  for (const list of /** @type {const} */ (['failed', 'retried', 'skipped']))
    sum[list].push(...(count[list] ?? []).map((test) => `${name}: ${test}`));
}

/**
 * @param {string} heading
 * @param {string[]} tests
 */
function list(heading, tests) {
  if (tests.length > 0) console.log(`\n── ${heading}\n${tests.join('\n')}`);
}

list('skipped, since this machine cannot run them', sum.skipped);
list('passed only at the second try: find the cause', sum.retried);
list('failures', sum.failed);
console.log(`\n── ${secondsSince(suiteBegun)} s in all`);
console.log(`${sum.passed} passed, ${sum.failed.length} failed`);
process.exitCode = sum.failed.length === 0 ? 0 : 1;
