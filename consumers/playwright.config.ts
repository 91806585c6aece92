/**
 * The package as other projects use it: packed, installed in its own project, and processed by their tools. Tests with
 * the tag `@thorough` run with THOROUGH=1.
 */
import { defineConfig } from '@playwright/test';
import { launchOptions } from '../e2e/support/launch.ts';

export default defineConfig({
  testDir: '.',
  testMatch: '*.spec.ts',
  testIgnore: 'app/**',
  outputDir: '../test-results/consumers',
  globalSetup: './pack.ts',
  ...(process.env.THOROUGH !== '1' && { grepInvert: /@thorough/ }),
  workers: 1,
  retries: 0,
  forbidOnly: true,
  timeout: 60_000,
  reporter: [['list'], ['json', { outputFile: '../test-results/consumers.json' }]],
  use: { launchOptions },
});
