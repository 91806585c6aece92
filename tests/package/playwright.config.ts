/**
 * The package as other projects use it: packed, installed in its own project, and processed by their tools. A project's name
 * begins with its tier (scripts/test/tiers.ts).
 */
import { defineConfig } from '@playwright/test';
import { patienceMs } from '../../e2e/support/cluster.ts';
import { lightLaunchOptions } from '../../e2e/support/launch.ts';
import { browserTestsOf, retried, type Tier } from '../../scripts/test/tiers.ts';

const ofTemplates = '**/tests/package/{examples,typed-text}.spec.ts';

function projectsOf(tier: Tier) {
  const grep = browserTestsOf(tier, 'tests/package');
  return [
    // The templates' tests take longest, and share a worker. So they begin first.
    { name: `${tier}-templates`, grep, testMatch: ofTemplates },
    { name: `${tier}-package`, grep, testIgnore: [ofTemplates, ...retried, 'tests/package/app/**'] },
    { name: `${tier}-retried`, grep, testMatch: [...retried], retries: 1 },
  ];
}

export default defineConfig({
  testDir: '.',
  testMatch: '*.spec.ts',
  outputDir: '../../test-results/consumers',
  updateSnapshots: 'none',
  globalSetup: './pack.ts',
  projects: [...projectsOf('ci'), ...projectsOf('all')],
  workers: 2,
  forbidOnly: true,
  timeout: 180_000,
  expect: { timeout: patienceMs },
  reporter: [['list'], ['json', { outputFile: '../../test-results/consumers.json' }]],
  use: { launchOptions: lightLaunchOptions },
});
