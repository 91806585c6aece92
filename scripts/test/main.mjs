/**
 * Runs a suite of suites.mjs, or those of its parts whose names begin with one of the arguments. If a part fails, the later ones
 * still run. A part that gives no result or neither runs nor skips a test is a failure. The last line is the sum.
 */
import '../setup.mjs';
import { resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { providePrograms } from '../install-programs.mjs';
import { runCommand } from './run-script.mjs';
import { runInOrder } from './schedule.mjs';
import { suites } from './suites.mjs';
import { slowest, stopwatch } from './times.mjs';

/** @typedef {import('./reports.mjs').Count} Count */

const [suiteName = '', ...options] = process.argv.slice(2);
const parts = Object.entries(suites[suiteName] ?? {});
const chosen = options.filter((option) => option !== '--install');
const unknown = chosen.find((start) => !parts.some(([name]) => name.startsWith(start)));
if (parts.length === 0 || unknown !== undefined) {
  console.error('This command takes the option --install, and the names of its parts or their beginnings:');
  for (const [name] of parts) console.error(`  ${name}`);
  console.error('To run some tests, use "npm run test:unit -- PATH" or "npm run test:e2e -- PATH".');
  process.exit(2);
}
const suite = Object.fromEntries(
  parts.filter(([name]) => chosen.length === 0 || chosen.some((start) => name.startsWith(start))),
);

process.chdir(fileURLToPath(new URL('../..', import.meta.url)));
// Hundreds of processes load the same modules. From version 22 on, Node.js can keep their compiled code.
process.env.NODE_COMPILE_CACHE ??= resolve('node_modules/.cache/compiled');
// With more memory, npm, bundlers and compilers collect garbage less often. TypeScript and esbuild are written in Go.
process.env.NODE_OPTIONS ??= '--max-semi-space-size=64 --v8-pool-size=1';
process.env.GOGC ??= '400';
process.env.GOMEMLIMIT ??= '3GiB';

if (suiteName !== 'short') providePrograms(options.includes('--install'));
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
 * @param {(text: string) => void} print
 * @returns {Promise<Count>}
 */
async function countOf({ run, needsBrowser, inBackground }, print) {
  if (needsBrowser && whyNoBrowser !== undefined) return { passed: 0, failed: [`did not run. ${whyNoBrowser}`] };
  try {
    const { ok, count, times = [] } = await run((command) => runCommand(command, inBackground ? print : undefined));
    for (const line of slowest(times)) print(`${line}\n`);
    if (count === undefined) return { passed: 0, failed: ok ? [] : ['see above'] };
    if (count.failed.length > 0) return count;
    if (!ok) return { ...count, failed: ['see above'] };
    return count.passed > 0 || count.skipped?.length ? count : { ...count, failed: ['ran no test'] };
  } catch (error) {
    return { passed: 0, failed: [`gave no result: ${messageOf(error)}`] };
  }
}

/** @type {Required<Count>} */
const sum = { passed: 0, failed: [], retried: [], skipped: [] };
/** One line for each part that has ended. @type {string[]} */
const results = [];
const suiteTime = stopwatch();
await runInOrder(suite, async (name, part) => {
  // The output of a part in the background comes in one piece, at its end.
  let kept = '';
  /** @param {string} text */
  const print = (text) => {
    if (part.inBackground) kept += text;
    else process.stdout.write(text);
  };
  const title = part.inBackground ? `${name}, in the background` : name;
  if (part.inBackground) console.log(`── ${title}: begun`);
  print(`\n── ${title}\n`);
  const time = stopwatch();
  const count = await countOf(part, print);
  const result = `${title}: ${count.failed.length === 0 ? 'ok' : 'FAILED'}, ${count.passed} passed, ${time()}`;
  console.log(`${kept}── ${result}`);
  results.push(result);
  sum.passed += count.passed;
  for (const list of /** @type {const} */ (['failed', 'retried', 'skipped']))
    sum[list].push(...(count[list] ?? []).map((test) => `${name}: ${test}`));
});

/**
 * @param {string} heading
 * @param {string[]} tests
 */
function list(heading, tests) {
  if (tests.length > 0) console.log(`\n── ${heading}\n${tests.join('\n')}`);
}

list('parts', results);
list('skipped, since this machine cannot run them', sum.skipped);
list('passed only at the second try: find the cause', sum.retried);
list('failures', sum.failed);
console.log(`\n── ${suiteTime()} in all`);
console.log(`${sum.passed} passed, ${sum.failed.length} failed`);
process.exitCode = sum.failed.length === 0 ? 0 : 1;
