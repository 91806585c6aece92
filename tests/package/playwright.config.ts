/**
 * The package as other projects use it: packed, installed in its own project, and processed by their tools. All of these
 * tests are part of `npm run test:long`.
 */
import { defineConfig } from '@playwright/test';
import { patienceMs } from '../../e2e/support/cluster.ts';
import { lightLaunchOptions } from '../../e2e/support/launch.ts';

const ofTemplates = '**/tests/package/examples.spec.ts';

export default defineConfig({
  testDir: '.',
  testMatch: '*.spec.ts',
  outputDir: '../../test-results/consumers',
  updateSnapshots: 'none',
  globalSetup: './pack.ts',
  // The templates' tests take longest, and share a worker. So they begin first.
  projects: [
    { name: 'templates', testMatch: ofTemplates },
    { name: 'package', testIgnore: [ofTemplates, 'tests/package/app/**'] },
  ],
  retries: 1,
  workers: 2,
  forbidOnly: true,
  timeout: 180_000,
  expect: { timeout: patienceMs },
  reporter: [['list'], ['json', { outputFile: '../../test-results/consumers.json' }]],
  use: { launchOptions: lightLaunchOptions },
});
