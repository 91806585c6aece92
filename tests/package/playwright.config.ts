/**
 * The package as other projects use it: packed, installed in its own project, and processed by their tools. All of these
 * tests are part of `npm run test:long`.
 */
import { defineConfig } from '@playwright/test';
import { patienceMs } from '../../e2e/support/cluster.ts';
import { lightLaunchOptions } from '../../e2e/support/launch.ts';

export default defineConfig({
  testDir: '.',
  testMatch: '*.spec.ts',
  testIgnore: 'tests/package/app/**',
  outputDir: '../../test-results/consumers',
  globalSetup: './pack.ts',
  projects: [{ name: 'long', retries: 1 }],
  workers: 2,
  forbidOnly: true,
  timeout: 180_000,
  expect: { timeout: patienceMs },
  reporter: [['list'], ['json', { outputFile: '../../test-results/consumers.json' }]],
  use: { launchOptions: lightLaunchOptions },
});
