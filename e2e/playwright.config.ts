/**
 * Real tabs in a real Chromium. Two tests run at a time: with more, tabs starve on two cores.
 *
 * Each test is in one project, whose name begins with its tier (scripts/test/tiers.ts). Those of disks also run with SQLite.
 */
import { defineConfig } from '@playwright/test';
import { browserTestsOf, retried, type Tier } from '../scripts/test/tiers.ts';
import { patienceMs } from './support/cluster.ts';
import { inSqlite, launchOptions, lightLaunchOptions } from './support/launch.ts';

/** These tests need both cores, so the runner starts their project by itself. */
const alone = /@alone\b/;
const notAlone = /^(?!.*@alone\b)/;
const ofTheGallery = '**/e2e/page/{accessibility,docs-site,picture,scenes}.spec.ts';
const ofCuts = '**/e2e/cuts.spec.ts';
// The shop's offline copy takes a third of the time in which a tab opens. A test that needs it allows service workers.
const light = { launchOptions: lightLaunchOptions, serviceWorkers: 'block' } as const;
// Each frame is drawn without a graphics card. A test of something that moves asks for motion.
const still = { ...light, contextOptions: { reducedMotion: 'reduce' } } as const;

function projectsOf(tier: Tier) {
  const grep = browserTestsOf(tier, 'e2e');
  const others = { grep, grepInvert: alone };
  return [
    { name: `${tier}-alone`, grep, grepInvert: notAlone, workers: 1, use: still },
    { name: `${tier}-tabs-gallery`, ...others, testMatch: ofTheGallery, workers: 1, use: light },
    { name: `${tier}-tabs-retried`, ...others, testMatch: [...retried], workers: 1, retries: 1, use: still },
    { name: `${tier}-tabs`, ...others, testIgnore: [ofTheGallery, ofCuts, ...retried], use: still },
    { name: `${tier}-tabs-cuts`, ...others, testMatch: ofCuts, fullyParallel: true },
  ];
}

const withSqlite = {
  name: 'all-tabs-sqlite',
  testMatch: [
    '**/e2e/faults/{disks,power-cut,processes}.spec.ts',
    '**/e2e/store/crash.spec.ts',
    '**/e2e/compatibility/migration.spec.ts',
  ],
  // These only slow a tab down, or use no profile of Chromium on a disk.
  grepInvert: /stands still|\[MEM-4\]|tabs? of 1\.8\.0|in Firefox/,
  workers: 1,
  use: { ...still, launchOptions: { ...lightLaunchOptions, args: [...lightLaunchOptions.args, inSqlite] } },
};

export default defineConfig({
  testDir: '.',
  testMatch: '**/*.spec.ts',
  projects: [
    { name: 'short', grep: browserTestsOf('short', 'e2e') },
    ...projectsOf('ci'),
    ...projectsOf('all'),
    withSqlite,
  ],
  snapshotPathTemplate: '{testDir}/page/scenes/{arg}{ext}',
  // Git keeps each version of a picture for ever. So only `--update-snapshots` writes one, even if it is missing.
  updateSnapshots: 'none',
  outputDir: '../test-results/e2e',
  globalSetup: ['./support/build-page.ts', './support/built-command.ts'],
  workers: 2,
  forbidOnly: true,
  timeout: 180_000,
  expect: { timeout: patienceMs },
  reporter: [['list'], ['json', { outputFile: '../test-results/e2e.json' }]],
  use: { launchOptions },
});
