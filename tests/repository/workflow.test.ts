/** The GitHub workflow is valid, and runs all tests. */
import { spawnSync } from 'node:child_process';
import { expect, test } from 'vitest';
import { findActionlint, withoutActionlint } from '../../scripts/actionlint.mjs';
import { filesIn, read, root } from './declarations.ts';

const workflow = read('.github/workflows/tests.yml');

test('the workflow runs two tiers for each commit, and all on a schedule', () => {
  expect(workflow).toMatch(/^ +- run: npm test$/m);
  expect(workflow).toMatch(/^ +- run: .*npm run test:long -- --install$/m);
  expect(workflow).toMatch(/^ +schedule:\n +- cron: /m);
  expect(workflow).toMatch(/npm run test:all -- --install\n +if: github.event_name == 'schedule'/);
});

test('the workflow runs `npm test` on the oldest Node.js, and on the current one', () => {
  expect(workflow).toMatch(/node: \['26'\]\n +include:\n.*\n +node: current$/m);
  expect(workflow).toMatch(/node-version: \$\{\{ matrix\.node \}\}\n +- run: npm test$/m);
});

test('actionlint finds nothing in the workflows', ({ skip }) => {
  const actionlint = findActionlint() ?? skip(withoutActionlint);
  // Its verdict must not depend on the other linters that a machine happens to have.
  const options = ['-no-color', '-shellcheck=', '-pyflakes=', '-'];
  const lint = (input: string) => spawnSync(actionlint, options, { cwd: root, input, encoding: 'utf8' });

  const misspelt = lint(workflow.replace('runs-on:', 'run-on:'));
  expect(misspelt).toMatchObject({ status: 1, stdout: expect.stringContaining('run-on') });
  for (const file of filesIn('.github/workflows', /\.ya?ml$/)) {
    expect(lint(read(file)), file).toMatchObject({ status: 0, stdout: '' });
  }
});
