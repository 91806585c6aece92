/** Runs the tests of one file over a core with a bug, until one fails. */
import { fileURLToPath } from 'node:url';
import { type CliOptions, startVitest } from 'vitest/node';
import { planting } from './build.ts';
import type { Mutant } from './mutant.ts';

const root = fileURLToPath(new URL('../../', import.meta.url));

/** Whether a test fails. All pass without the bug, since `.ci/run` runs them, too. */
export async function failsTest(mutant: Mutant, file: string): Promise<boolean> {
  // Without the configuration of the suite: its projects would not have the plugin, nor the bug.
  const options: CliOptions = {
    root,
    config: false,
    watch: false,
    bail: 1,
    testTimeout: 60_000,
    reporters: [{}],
  };
  const vitest = await startVitest('test', [file], options, { plugins: [planting([mutant])] });
  const tests = vitest.state.getTestModules().flatMap((module) => [...module.children.allTests()]);
  const states = tests.map((test) => test.result().state);
  await vitest.close();
  // A test that fails has found the bug, and is no failure of this process.
  process.exitCode = 0;
  if (states.length === 0) throw new Error(`'${mutant.name}': there are no tests in ${file}`);
  return states.includes('failed');
}
