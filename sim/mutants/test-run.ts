/** Runs the tests of one file over a product with a bug, until one fails. All pass without the bug, since `.ci/run` runs them, too. */
import { mkdirSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { build, type Plugin } from 'esbuild';
import { startVitest } from 'vitest/node';
import { anchored, corePath, coreSources, plant } from './anchor.ts';
import { firstTests } from './first-tests.ts';
import type { Change } from './mutant.ts';

const root = fileURLToPath(new URL('../../', import.meta.url));

/** A bundle in this folder finds the packages. */
const cache = join(root, 'node_modules/.cache');

/** The title of a test that fails with the bug. */
export async function failingTest(bug: Change, file: string): Promise<string | undefined> {
  mkdirSync(cache, { recursive: true });
  const folder = mkdtempSync(join(cache, 'planted-'));
  try {
    const bundled = await bundle(anchored(bug, coreSources()), file, folder);
    const likely = firstTests()[bug.name];
    return (likely && (await firstFailure(bundled, likely))) ?? (await firstFailure(bundled));
  } catch (cause) {
    throw new Error(`'${bug.name}': the tests of ${file} do not run`, { cause });
  } finally {
    rmSync(folder, { recursive: true });
  }
}

/** Node loads and runs one bundle much faster than Vitest does its modules. So the tests cannot use `vi.mock`. */
async function bundle(bug: Change, file: string, folder: string): Promise<string> {
  const outfile = join(folder, 'planted.test.mjs');
  const planting: Plugin = {
    name: 'plant',
    setup: ({ onLoad }) =>
      onLoad({ filter: /\.ts$/ }, ({ path }) => {
        if (path !== resolve(corePath, bug.file)) return undefined;
        return { contents: plant(bug, readFileSync(path, 'utf8')), loader: 'ts' };
      }),
  };
  await build({
    entryPoints: [join(root, file)],
    outfile,
    bundle: true,
    platform: 'node',
    format: 'esm',
    target: 'node26',
    packages: 'external',
    ignoreAnnotations: true,
    logLevel: 'error',
    plugins: [planting],
  });
  return outfile;
}

/** Runs the tests with this text in their title. */
async function firstFailure(bundled: string, title = ''): Promise<string | undefined> {
  const vitest = await startVitest('test', [], {
    root: dirname(bundled),
    config: false,
    exclude: [],
    server: { deps: { external: [/planted\.test\.mjs/] } },
    execArgv: ['--min-semi-space-size=64', '--max-semi-space-size=64'],
    testNamePattern: title.replace(/\W/g, '\\$&'),
    watch: false,
    bail: 1,
    testTimeout: 60_000,
    reporters: [{}],
  });
  const modules = vitest.state.getTestModules();
  const tests = modules.flatMap((module) => [...module.children.allTests()]);
  await vitest.close();
  // A test that fails has found the bug, and is no failure of this process.
  process.exitCode = 0;
  if (tests.length === 0) throw new Error(modules[0]?.errors()[0]?.message ?? 'the file has no tests');
  const failed = tests.find((test) => test.result().state === 'failed');
  // A name that does not exist is an error in the bug's text.
  const [error] = failed?.result().errors ?? [];
  if (error?.message.endsWith('is not defined')) throw new Error(error.message);
  return failed?.name;
}
