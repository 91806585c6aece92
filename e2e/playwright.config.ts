/**
 * Real tabs in a real Chromium. Three tests run at a time, since those of the store mostly wait. At most two of them are
 * tests of the page, which keep a core busy, or short tests, which get no second try.
 *
 * Each test is in exactly one of five projects. `short` is part of `npm test`: the tests with the tag `@short`.
 * Those with the tag `@alone` need both cores, so `npm run test:long` runs their project by itself.
 * Of all others, `long-cuts` has the network partitions, `long-page` has those in page/, and `long-store` the rest.
 */
import { defineConfig } from '@playwright/test';
import { patienceMs } from './support/cluster.ts';
import { launchOptions, lightLaunchOptions } from './support/launch.ts';

const short = /@short\b/;
const alone = /@alone\b/;
const ofThePage = '**/e2e/page/*.spec.ts';
const ofCuts = '**/e2e/cuts.spec.ts';
const long = { grepInvert: [short, alone], retries: 1, use: { launchOptions: lightLaunchOptions } };

export default defineConfig({
  testDir: '.',
  testMatch: '**/*.spec.ts',
  projects: [
    { name: 'short', grep: short, retries: 0, workers: 2 },
    { ...long, name: 'alone', grep: alone, grepInvert: short, workers: 1 },
    { name: 'long-cuts', testMatch: ofCuts, grepInvert: long.grepInvert, retries: 0 },
    { ...long, name: 'long-page', testMatch: ofThePage, workers: 2 },
    {
      ...long,
      name: 'long-store',
      testIgnore: [ofThePage, ofCuts],
      // If one of these tests opens the shop, it needs neither its animations nor its offline copy.
      use: { ...long.use, serviceWorkers: 'block', contextOptions: { reducedMotion: 'reduce' } },
    },
  ],
  snapshotPathTemplate: '{testDir}/page/scenes/{arg}{ext}',
  outputDir: '../test-results/e2e',
  globalSetup: './support/build-page.ts',
  workers: 3,
  forbidOnly: true,
  timeout: 180_000,
  expect: { timeout: patienceMs },
  reporter: [['list'], ['json', { outputFile: '../test-results/e2e.json' }]],
  use: { launchOptions },
});
