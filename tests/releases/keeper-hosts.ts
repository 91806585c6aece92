/** A keeper with snapshots, on Node.js or workerd, whose date and files can be set. */

import { Workerd } from '../../e2e/support/workerd.ts';
import type { Served } from '../servers/keeper.fixture.ts';
import type { Build, Deployment } from './deployment.ts';
import { type Family, filesIn } from './family.ts';

export const hostNames = ['node', 'workerd'] as const;
export type HostName = (typeof hostNames)[number];

export interface KeeperHost extends AsyncDisposable {
  readonly folder: string;
  /** Starts or restarts the server, always at the same URL. `clock` is a result of `clockAt`. */
  start(clock: string): Promise<{ readonly url: string }>;
  /** Resolves with the keeper's files. */
  stop(): Promise<Family['folder']>;
}

/** A script for a page or a server, after which `Date.now()` runs on from this time. */
export const clockAt = (time: number): string => `Date.now = () => new Date().getTime() + ${time - Date.now()};`;

const environment = { TABRING_KEEPER_DAYS: '14' };

/** The environment in which Node.js runs a result of `clockAt` first. */
export const withClock = (clock: string) => ({
  NODE_OPTIONS: `--import=data:text/javascript,${encodeURIComponent(clock)}`,
});

export async function nodeHost(deployment: Deployment, build: Build = 'this'): Promise<KeeperHost> {
  const rooms = await deployment.newFolder();
  let server: Served | undefined;
  return {
    folder: rooms,
    async start(clock) {
      server = await deployment.serve(build, {
        rooms,
        ...(server && { after: server }),
        environment: { ...environment, ...withClock(clock) },
      });
      return server;
    },
    async stop() {
      await server?.stop('SIGTERM');
      return filesIn(rooms);
    },
    [Symbol.asyncDispose]: async () => void (await server?.stop('SIGKILL')),
  };
}

/** `main`: the Worker of another build. */
export async function workerdHost({ site }: Deployment, main?: string): Promise<KeeperHost> {
  const options = { hasKeeper: true, assets: site, variables: environment, ...(main && { main }) };
  const workerd = await Workerd.start(options);
  await workerd.kill();
  return {
    folder: workerd.folder,
    async start(clock) {
      await workerd.deploy({ ...options, prelude: clock });
      return workerd;
    },
    async stop() {
      await workerd.kill();
      const files = Object.entries(await filesIn(workerd.folder));
      return Object.fromEntries(files.filter(([path]) => /[\da-f]{64}\.sqlite(?:-wal)?$/.test(path)));
    },
    [Symbol.asyncDispose]: () => workerd.close(),
  };
}
