/** The range of each optional peer is true: the packed package works with its oldest version, and with the newest that npm has today. */
import { cp, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { test as base, expect } from '@playwright/test';
import { lightLaunchOptions } from '../../e2e/support/launch.ts';
import { startServer } from '../../signaling-server/server.ts';
import { emptyFolder, runWith } from './empty.ts';
import { root, tarball } from './pack.ts';
import { serveByVite } from './serve.ts';

const { peerDependencies } = JSON.parse(await readFile(join(root, 'package.json'), 'utf8'));
const ranges: Record<string, string> = { ...peerDependencies, 'react-dom': peerDependencies.react };

const ends = [
  { end: 'oldest', choose: (range: string) => /\d+\.\d+\.\d+/.exec(range)?.[0], runner: [] },
  { end: 'newest', choose: (range: string) => range, runner: ['jest@30'] },
];

for (const { end, choose, runner } of ends)
  base(`the ${end} version of each optional peer works`, async () => {
    base.setTimeout(400_000);
    await emptyFolder(async (folder) => {
      const run = (variables: NodeJS.ProcessEnv, ...command: [string, ...string[]]) =>
        runWith(variables, folder, ...command);
      const peers = Object.entries(ranges).map(([name, range]) => `${name}@${choose(range)}`);
      await run({}, 'npm', 'install', '--ignore-scripts', tarball(), ...peers, ...runner);
      console.log((await run({}, 'npm', 'ls', '--depth=0')).stdout);
      const app = join(root, 'tests/package/app');
      await cp(app, folder, { recursive: true, filter: (path) => path !== join(app, 'package.json') });

      await base.step('fast-check, fake-timers, Yjs, y-protocols and node-datachannel', async () => {
        const server = await startServer({});
        await run({ SERVER: server.url }, process.execPath, 'peers/in-node.js').finally(() => server.close());
      });

      if (runner.length > 0)
        await base.step('the search in Jest, whose timers are fake from the start', async () => {
          const config = { transform: {}, testMatch: ['**/peers/in-jest.js'], fakeTimers: { enableGlobally: true } };
          const jest = ['node_modules/jest/bin/jest.js', '--config', JSON.stringify(config)];
          expect((await run({}, process.execPath, '--experimental-vm-modules', ...jest)).stderr).toContain('2 passed');
        });

      await base.step('Playwright, React and Lit', async () => {
        await using served = await serveByVite(folder, join(folder, 'vite'));
        const variables = { PAGE: served.url, LAUNCH_OPTIONS: JSON.stringify(lightLaunchOptions) };
        const playwright = ['node_modules/@playwright/test/cli.js', 'test', '--config', 'peers/playwright.config.js'];
        expect((await run(variables, process.execPath, ...playwright)).stdout).toContain('1 passed');
      });
    });
  });
