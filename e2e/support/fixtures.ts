/**
 * The basis of the tests in real tabs: the server of the production build, and the tabs of a new room. If a page
 * throws, the test fails, whatever it asserts.
 */
import { basename, dirname } from 'node:path';
import { test as base } from '@playwright/test';
import { type RunningServer, startServer } from '../../signaling-server/server.ts';
import { StaticFiles } from '../../signaling-server/static-files.ts';
import type { Limits } from '../../src/server/limits.ts';
import { Cluster, type TabPage } from './cluster.ts';

/** The environment variable that names the folder of the built page. */
export const builtPage = 'TABRING_BUILT_PAGE';

export function pageFolder(): string {
  const folder = process.env[builtPage];
  if (folder === undefined) throw new Error('the page is built by the global set-up');
  return folder;
}

let rooms = 0;

const newRoom = (): string => `room-${++rooms}`;

const pageFor = (testFile: string): TabPage => (basename(dirname(testFile)) === 'page' ? 'shop' : 'bare');

interface Fixtures {
  /** A test may lower them, for example so that a few tabs are a crowd. */
  serverLimits: Partial<Limits>;
  /** Serves the page and introduces its tabs; a test may close it. */
  server: RunningServer;
  /** Its tabs load the shop in the tests of e2e/page, and the bare page in all others. */
  cluster: Cluster;
}

export const test = base.extend<Fixtures, { pageFiles: StaticFiles }>({
  // To copy and compress the page takes half a second, so the servers of a worker share one copy.
  pageFiles: [
    // biome-ignore lint/correctness/noEmptyPattern: Playwright reads the dependencies from this pattern.
    async ({}, use) => {
      const files = await StaticFiles.open(pageFolder());
      await use(files);
      files.close();
    },
    { scope: 'worker' },
  ],
  serverLimits: [{}, { option: true }],
  server: async ({ pageFiles, serverLimits }, use) => {
    const server = await startServer({ dist: pageFiles, limits: serverLimits });
    await use(server);
    await server.close();
  },
  cluster: async ({ browser, server }, use, info) => {
    const cluster = new Cluster(browser, server.url, newRoom(), pageFor(info.file));
    await use(cluster);
    if (info.status !== info.expectedStatus) await Promise.all([cluster.attachReport(info), attachViews(cluster)]);
    await cluster.close();
    if (cluster.errors.length > 0) throw new Error(`uncaught in a page: ${cluster.errors.join('\n')}`);
  },
});

/** The views of the nodes when a test failed. */
async function attachViews(cluster: Cluster): Promise<void> {
  const views = await cluster.all((tab) => tab.view().catch(String)).catch(String);
  const text = JSON.stringify(
    views,
    (name, value) => (name === 'owners' || name === 'primaries' ? undefined : value),
    1,
  );
  await base.info().attach('views', { body: text, contentType: 'application/json' });
}

/** Prints a measured time or count, on the console and in the report. */
export function figure(description: string): void {
  base.info().annotations.push({ type: 'figure', description });
  console.log(`  ${description}`);
}

/** Skips a test that this machine cannot run, and prints why. */
export function skip(reason: string): void {
  figure(`skipped: ${reason}`);
  base.info().skip(true, reason);
}
