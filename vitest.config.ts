/**
 * Unit tests lie beside their subject; anything that needs a browser is in e2e.
 *
 * Each tier of scripts/test/tiers.ts has two projects. Most files share a process and its modules, since
 * loading and compiling the store takes longer than their tests.
 */
import { defineConfig } from 'vitest/config';
import { simplePeerPlugin } from './scripts/simple-peer/build.mjs';
import { ownFixtures, unitProjects } from './scripts/test/unit-projects.ts';

/** In ms. It ends a test that hangs, and says nothing about speed. */
const testTimeout = 300_000;

const project = ({ name, isolate, include }: (typeof unitProjects)[number]) => ({
  plugins: [simplePeerPlugin(), !isolate && ownFixtures],
  test: {
    name,
    include,
    isolate,
    // Keeps compiled modules in node_modules, under a hash of their source and of this configuration.
    fsModuleCache: true,
    // Most objects of a test are short-lived. With more room for them, V8 collects garbage less often.
    execArgv: isolate ? [] : ['--min-semi-space-size=64', '--max-semi-space-size=64'],
    testTimeout,
    hookTimeout: testTimeout,
    setupFiles: ['scripts/test/unit-setup.ts'],
    expect: { poll: { timeout: 20_000 } },
  },
});

export default defineConfig({
  test: {
    // By itself it leaves one core of two idle.
    maxWorkers: 2,
    projects: unitProjects.map(project),
  },
});
