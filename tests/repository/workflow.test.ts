/** The GitHub workflow is valid, and runs all tests. */
import { spawnSync } from 'node:child_process';
import { expect, test } from 'vitest';
import { findActionlint, withoutActionlint } from '../../scripts/actionlint.mjs';
import { filesIn, read, root } from './declarations.ts';

const workflow = read('.github/workflows/tests.yml');

test('the workflow runs both suites', () => {
  expect(workflow).toMatch(/^ +- run: npm test$/m);
  expect(workflow).toMatch(/^ +- run: .*npm run test:long -- --install$/m);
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
