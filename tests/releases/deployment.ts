/** `tabring serve --keep` of a recorded release or of this build, with a page for the library of each. */
import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { buildCli } from '../../scripts/build-cli.mjs';
import { type Served, Tabring } from '../servers/keeper.fixture.ts';
import { bundleLibrary, withFilesAndYjs } from './library.ts';
import { recorded, recordedCommand } from './other-builds.ts';
import { writeBuilds } from './served.ts';

const root = fileURLToPath(new URL('../..', import.meta.url));

export const lastRelease = 'tabring-2.0.0';

/** The last release whose databases have one record for each key. Its code stays for the tests of their conversion. */
export const lastWithoutLog = 'tabring-1.8.0';

export type Build = typeof lastRelease | typeof lastWithoutLog | 'this';

export interface Deployment extends AsyncDisposable {
  /** The folder of the pages. */
  readonly site: string;
  /** Runs the command `tabring`. Resolves with its output and exit code. */
  run(build: Build, ...args: readonly string[]): Promise<string>;
  /** An empty folder for a keeper. */
  newFolder(): Promise<string>;
  /** Without `rooms`, the server has no keeper. With `after`, it stops that server and takes its address. */
  serve(
    build: Build,
    options?: { rooms?: string; after?: Served; environment?: Record<string, string> },
  ): Promise<Served>;
}

/** `addressOf` in served.ts gives the address of a `Build`. */
export async function prepareDeployment(): Promise<Deployment> {
  // Here the commands find the packages that they import.
  const cache = join(root, 'node_modules/.cache');
  await mkdir(cache, { recursive: true });
  const folder = await mkdtemp(join(cache, 'tabring-builds-'));
  const site = join(folder, 'site');
  await writeBuilds(site, {
    [lastRelease]: await recorded(lastRelease),
    [lastWithoutLog]: await recorded(lastWithoutLog),
    this: await bundleLibrary(root, [withFilesAndYjs]),
  } satisfies Record<Build, string>);
  await writeFile(join(site, 'index.html'), '<!doctype html><title>Builds</title>');
  await writeFile(join(folder, 'package.json'), '{ "type": "module" }');
  const commandOf = (build: string): string => join(folder, build === 'this' ? 'cli/main.js' : `${build}.js`);
  for (const release of [lastRelease, lastWithoutLog])
    await writeFile(commandOf(release), await recordedCommand(release));
  buildCli(join(folder, 'cli'));
  return {
    site,
    run: (build, ...args) => new Tabring(commandOf(build)).run(...args),
    newFolder: () => mkdtemp(join(folder, 'rooms-')),
    async serve(build, { rooms, after, environment } = {}) {
      await after?.stop('SIGTERM');
      const options = ['--static', site, ...(rooms === undefined ? [] : ['--keep', rooms])];
      return new Tabring(commandOf(build)).serve(options, {
        ...environment,
        PORT: after ? new URL(after.url).port : '0',
      });
    },
    [Symbol.asyncDispose]: () => rm(folder, { recursive: true }),
  };
}
