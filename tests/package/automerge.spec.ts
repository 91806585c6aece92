/** examples/automerge against the packed package: the acceptance tests that Automerge ships, over a ring of three. */
import { cp, mkdir, mkdtemp, readFile, symlink } from 'node:fs/promises';
import { basename, dirname, join } from 'node:path';
import { expect, test } from '@playwright/test';
import { run } from './empty.ts';
import { project, root } from './pack.ts';

interface Report {
  readonly testResults: { readonly assertionResults: { readonly fullName: string; readonly status: string }[] }[];
}

/** The example's folder within the project of all consumers, where it finds `tabring`. */
async function copyExample(): Promise<string> {
  const folder = await mkdtemp(join(project(), 'automerge-'));
  const filter = (path: string): boolean => basename(path) !== 'node_modules';
  await cp(join(root, 'examples/automerge'), folder, { recursive: true, filter });
  for (const name of ['@automerge/automerge-repo', 'vitest']) {
    await mkdir(dirname(join(folder, 'node_modules', name)), { recursive: true });
    await symlink(join(root, 'node_modules', name), join(folder, 'node_modules', name));
  }
  return folder;
}

test("Automerge's acceptance tests for storage adapters pass over a ring of three", async () => {
  const folder = await copyExample();
  const reporters = ['--reporter=default', '--reporter=json', '--outputFile.json=report.json'];
  await Promise.all([
    run(folder, process.execPath, join(root, 'node_modules/typescript/bin/tsc')),
    run(folder, process.execPath, join(root, 'node_modules/vitest/vitest.mjs'), 'run', ...reporters),
  ]);
  const report: Report = JSON.parse(await readFile(join(folder, 'report.json'), 'utf8'));
  const results = report.testResults.flatMap(({ assertionResults }) => assertionResults);
  expect(results.filter(({ status }) => status !== 'passed')).toEqual([]);
  // The suite has 11 tests, and runs twice.
  expect(results.filter(({ fullName }) => fullName.includes('Storage adapter acceptance tests'))).toHaveLength(22);
});
