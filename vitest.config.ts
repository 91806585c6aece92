/**
 * Unit tests lie beside their subject; anything that needs a browser is in e2e.
 *
 * Each file is in exactly one project. The projects `long-*` are part of `npm run test:long`, the others of `npm test`.
 */
import { defineConfig } from 'vitest/config';
import { simplePeerPlugin } from './scripts/simple-peer/build.mjs';

/** In ms. It ends a test that hangs, and says nothing about speed. */
const testTimeout = 120_000;

/** These tests change nothing outside of themselves, and share what they load. */
const pure = { isolate: false, testTimeout };

const edges = {
  testTimeout,
  hookTimeout: testTimeout,
  setupFiles: ['tests/repository/patient-waits.ts'],
  expect: { poll: { timeout: 20_000 } },
};

const wholeSimulations = 'sim/{run,experiments,mutants}/**/*.test.ts';

/** These need more than npm's packages: a Node.js with SQLite, and actionlint. */
const withOtherPrograms = ['src/node/sqlite-storage.test.ts', 'tests/repository/workflow.test.ts'];

export default defineConfig({
  test: {
    // By itself it leaves one core of two idle.
    maxWorkers: 2,
    projects: [
      { test: { ...pure, name: 'pure', include: ['{src/core,sim}/**/*.test.ts'], exclude: [wholeSimulations] } },
      { test: { ...pure, name: 'long-pure', include: [wholeSimulations] } },
      {
        plugins: [simplePeerPlugin()],
        test: {
          ...edges,
          name: 'edges',
          include: ['{src,signaling-server,web,tests/repository,scripts}/**/*.test.ts'],
          exclude: ['src/core/**', ...withOtherPrograms],
        },
      },
      {
        plugins: [simplePeerPlugin()],
        test: {
          ...edges,
          name: 'long-edges',
          include: ['{cli,tests/servers,tests/robustness}/**/*.test.ts', ...withOtherPrograms],
        },
      },
    ],
  },
});
