/** `tabring serve --keep` of a recorded build or of this one, with a page for the library of each. */
import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { buildCli } from '../../scripts/build-cli.mjs';
import { type Served, Tabring } from '../servers/keeper.fixture.ts';
import { bundleLibrary, withFilesAndYjs } from './library.ts';
import { recorded } from './other-builds.ts';
import { writeBuilds } from './served.ts';

const root = fileURLToPath(new URL('../..', import.meta.url));

/** The last build of protocol 9. */
export const ofProtocol9 = 'tabring-336c95d3';
export const ofProtocol11 = 'tabring-1.2.0';
export const ofProtocol12 = 'tabring-1.3.0';
/** The last release whose overwrites expire like deletes. */
export const beforeOverwriteRecords = 'tabring-1.4.0';
/** The last release whose Yjs documents have no `minVersion`. */
export const beforeTextVersions = 'tabring-1.5.0';
/** The last release whose requests wait for silent tabs. */
export const beforeQuickRequests = 'tabring-1.6.0';
/** The last release whose records in IndexedDB have no checksums. */
export const beforeChecksums = 'tabring-1.7.0';
export const lastRelease = 'tabring-1.8.0';

const withCommand = [
  ofProtocol9,
  ofProtocol11,
  ofProtocol12,
  beforeOverwriteRecords,
  beforeTextVersions,
  beforeQuickRequests,
  beforeChecksums,
  lastRelease,
] as const;

export type ServerBuild = (typeof withCommand)[number] | 'this';
export type PageBuild = ServerBuild | 'tabring-1.0.0';

export interface Deployment extends AsyncDisposable {
  /** The folder of the pages. */
  readonly site: string;
  /** Runs the command `tabring`. Resolves with its output and exit code. */
  run(build: ServerBuild, ...args: readonly string[]): Promise<string>;
  /** An empty folder for a keeper. */
  newFolder(): Promise<string>;
  /** Without `rooms`, the server has no keeper. With `after`, it stops that server and takes its address. */
  serve(
    build: ServerBuild,
    options?: { rooms?: string; after?: Served; environment?: Record<string, string> },
  ): Promise<Served>;
}

/** `node`: a Node.js with SQLite. `addressOf` in served.ts gives the address of a `PageBuild`. */
export async function prepareDeployment(node: string): Promise<Deployment> {
  // Here the commands find the packages that they import.
  const cache = join(root, 'node_modules/.cache');
  await mkdir(cache, { recursive: true });
  const folder = await mkdtemp(join(cache, 'tabring-builds-'));
  const site = join(folder, 'site');
  await writeBuilds(site, {
    'tabring-1.0.0': await recorded('tabring-1.0.0'),
    [ofProtocol9]: await recorded(ofProtocol9),
    [ofProtocol11]: await recorded(ofProtocol11),
    [ofProtocol12]: await recorded(ofProtocol12),
    [beforeOverwriteRecords]: await recorded(beforeOverwriteRecords),
    [beforeTextVersions]: await recorded(beforeTextVersions),
    [beforeQuickRequests]: await recorded(beforeQuickRequests),
    [beforeChecksums]: await recorded(beforeChecksums),
    [lastRelease]: await recorded(lastRelease),
    this: await bundleLibrary(root, [withFilesAndYjs]),
  } satisfies Record<PageBuild, string>);
  await writeFile(join(site, 'index.html'), '<!doctype html><title>Builds</title>');
  await writeFile(join(folder, 'package.json'), '{ "type": "module" }');
  const commandOf = (build: string): string => join(folder, build === 'this' ? 'cli/main.js' : `${build}.js`);
  for (const build of withCommand) await writeFile(commandOf(build), await recorded(`${build}.cli`));
  buildCli(join(folder, 'cli'));
  return {
    site,
    run: (build, ...args) => new Tabring(node, commandOf(build)).run(...args),
    newFolder: () => mkdtemp(join(folder, 'rooms-')),
    async serve(build, { rooms, after, environment } = {}) {
      await after?.stop('SIGTERM');
      const options = ['--static', site, ...(rooms === undefined ? [] : ['--keep', rooms])];
      return new Tabring(node, commandOf(build)).serve(options, {
        ...environment,
        PORT: after ? new URL(after.url).port : '0',
      });
    },
    [Symbol.asyncDispose]: () => rm(folder, { recursive: true }),
  };
}
