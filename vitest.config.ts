import { defineConfig } from 'vitest/config';
import { simplePeerPlugin } from './scripts/simple-peer/build.mjs';

/** In ms. It ends a test that hangs, and says nothing about speed. */
const testTimeout = 120_000;

/** Unit tests lie beside their subject; anything that needs a browser is in e2e. */
export default defineConfig({
  test: {
    // By itself it leaves one core of two idle.
    maxWorkers: 2,
    projects: [
      // They change nothing outside of themselves, and share what they load.
      { test: { name: 'pure', include: ['{src/core,sim}/**/*.test.ts'], isolate: false, testTimeout } },
      {
        plugins: [simplePeerPlugin()],
        test: {
          name: 'edges',
          include: ['{src,signaling-server,cli,web,integration,stress,checks,scripts}/**/*.test.ts'],
          exclude: ['src/core/**'],
          testTimeout,
          hookTimeout: testTimeout,
          setupFiles: ['checks/patient-waits.ts'],
          expect: { poll: { timeout: 20_000 } },
        },
      },
    ],
  },
});
