/**
 * `npm run bench -- page`: benchmarks that use the fixtures of the browser tests. They print times, and judge none. One runs
 * at a time, so that it has the processors for itself.
 */
import { defineConfig } from '@playwright/test';
import { launchOptions } from '../e2e/support/launch.ts';

export default defineConfig({
  testDir: '.',
  testMatch: '*.spec.ts',
  outputDir: '../test-results/bench',
  globalSetup: '../e2e/support/build-page.ts',
  workers: 1,
  timeout: 180_000,
  reporter: 'list',
  use: { launchOptions },
});
