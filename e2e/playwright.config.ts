/**
 * Real tabs in a real Chromium. Two tests run at a time, since they mostly wait. A test that fails once has failed.
 * Tests with the tag `@thorough` take long, and a shorter test has the same subject: they run with THOROUGH=1.
 */
import { defineConfig } from '@playwright/test';
import { launchOptions } from './support/launch.ts';

export default defineConfig({
  testDir: '.',
  testMatch: '**/*.spec.ts',
  snapshotPathTemplate: '{testDir}/page/scenes/{arg}{ext}',
  outputDir: '../test-results/e2e',
  globalSetup: './support/build-page.ts',
  ...(process.env.THOROUGH !== '1' && { grepInvert: /@thorough/ }),
  workers: 2,
  retries: 0,
  forbidOnly: true,
  timeout: 120_000,
  // How long a test waits for a state: tabs, links and the browser itself share the processors.
  expect: { timeout: 20_000 },
  reporter: [['list'], ['json', { outputFile: '../test-results/e2e.json' }]],
  use: { launchOptions },
});
