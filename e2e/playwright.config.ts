/**
 * Real tabs in a real Chromium. Two tests run at a time, since they mostly wait.
 *
 * Each test is in exactly one of two projects. `short` is part of `npm test`: the tests of network partitions, and those
 * with the tag `@short`. `long` has all others, so a new test belongs to it unless it gets the tag.
 */
import { defineConfig } from '@playwright/test';
import { patienceMs } from './support/cluster.ts';
import { launchOptions } from './support/launch.ts';

/** Playwright matches this against the file name, the title and the tags of a test. */
const short = /\bcuts\.spec\.ts|@short\b/;

export default defineConfig({
  testDir: '.',
  testMatch: '**/*.spec.ts',
  projects: [
    { name: 'short', grep: short, retries: 0 },
    { name: 'long', grepInvert: short, retries: 1 },
  ],
  snapshotPathTemplate: '{testDir}/page/scenes/{arg}{ext}',
  outputDir: '../test-results/e2e',
  globalSetup: './support/build-page.ts',
  workers: 2,
  forbidOnly: true,
  timeout: 180_000,
  expect: { timeout: patienceMs },
  reporter: [['list'], ['json', { outputFile: '../test-results/e2e.json' }]],
  use: { launchOptions },
});
