/** The package as npm installs it in an empty project: from a repository, and from the packed file. */
import { existsSync } from 'node:fs';
import { mkdir, readFile, realpath, writeFile } from 'node:fs/promises';
import { basename, delimiter, join, resolve } from 'node:path';
import { test as base, expect } from '@playwright/test';
import { skip } from '../../e2e/support/fixtures.ts';
import { emptyFolder, run, runWith } from './empty.ts';
import { project, root, tarball } from './pack.ts';

const test = base.extend<{ empty: string }>({
  // biome-ignore lint/correctness/noEmptyPattern: Playwright reads the dependencies from this pattern.
  empty: ({}, use) => emptyFolder(use),
});

/**
 * Writes the lockfile with the address of each package in this machine's registry, and returns its path. Without addresses, npm reads the
 * list of all versions of each package, even if its cache has the file with the locked hash.
 */
async function lockfileWithAddresses(): Promise<string> {
  const registry = (await run(root, 'npm', 'config', 'get', 'registry')).trim().replace(/\/$/, '');
  const lock = JSON.parse(await readFile(join(root, 'package-lock.json'), 'utf8'));
  for (const [path, entry] of Object.entries<Record<string, string>>(lock.packages)) {
    const { name = path.replace(/.*node_modules\//, ''), version, integrity } = entry;
    if (integrity) entry.resolved ??= `${registry}/${name}/-/${basename(name)}-${version}.tgz`;
  }
  const file = join(project(), 'lockfile-with-addresses.json');
  await writeFile(file, JSON.stringify(lock));
  return file;
}

/** A repository with one commit: all files of this one as they are now. */
async function committed(): Promise<string> {
  const repository = join(project(), 'repository');
  const author = ['-c', 'user.name=Tabring', '-c', 'user.email=tabring@localhost', '-c', 'commit.gpgsign=false'];
  const git = (...parameters: readonly string[]) =>
    run(root, 'git', `--git-dir=${repository}`, `--work-tree=${root}`, ...author, ...parameters);
  await git('init', '--quiet');
  await git('add', '--all');
  const lockfile = await git('hash-object', '-w', await lockfileWithAddresses());
  await git('update-index', '--cacheinfo', `100644,${lockfile.trim()},package-lock.json`);
  await git('commit', '--quiet', '--allow-empty', '--message', 'As it is now');
  // npm clones it up to three times, and each clone would pack it anew.
  await git('repack', '--quiet', '-a', '-d', '--window=0');
  return `git+file://${repository}`;
}

/** The folder with the command of npm in this major version; undefined if it is not available. */
async function npmOf(version: string): Promise<string | undefined> {
  const folder = join(project(), 'npm', version);
  const npm = join(folder, 'node_modules/.bin');
  if (existsSync(npm)) return npm;
  await mkdir(folder, { recursive: true });
  const installed = run(folder, 'npm', 'install', '--prefer-offline', '--prefix', folder, `npm@${version}`);
  return installed.then(
    () => npm,
    () => undefined,
  );
}

const imports = `Promise.all(['tabring', 'tabring/testing', 'tabring/sim'].map((name) => import(name)))
  .then(([{ openStore }, { MemoryHub }, { simulate }]) => console.log(openStore.name, MemoryHub.name, simulate.name))`;

/** The guide's block of commands for each source, with this repository in place of the clone. */
const sources = {
  // The set-up has run the first command, `npm pack`.
  'the packed file': async ([packed = '']: string[]) => ({
    spec: tarball(),
    commands: packed.replace(/^npm pack .*/, '').replace(/\.\/tabring-.*\.tgz/, tarball()),
  }),
  async 'a git repository'([, fromGit = '']: string[]) {
    const spec = await committed();
    return { spec, commands: fromGit.replace('git+file:///path/to/clone', spec) };
  },
};

/** Node.js 26 comes with npm 11. */
for (const version of ['11', '12'])
  for (const [source, commandsOf] of Object.entries(sources)) {
    test(`npm ${version} installs the package from ${source}, and a new project names that`, async ({ empty }) => {
      // For a repository, npm installs all that the build needs, which takes minutes on busy cores.
      test.setTimeout(560_000);
      const npm = await npmOf(version);
      if (npm === undefined) return skip(`npm ${version} is not to be had here`);
      const guide = await readFile(join(root, 'docs/guide/install.md'), 'utf8');
      const { spec, commands } = await commandsOf(guide.match(/(?<=```sh\n)[^`]+/g) ?? []);
      const PATH = [npm, process.env.PATH].join(delimiter);
      const shell = (cwd: string, script: string) =>
        runWith({ PATH, npm_config_prefer_offline: 'true' }, cwd, 'sh', '-ec', script);
      expect((await shell(empty, 'npm --version')).stdout).toMatch(new RegExp(`^${version}\\.`));
      await shell(empty, commands);
      expect(await run(empty, process.execPath, '--eval', imports)).toBe('openStore MemoryHub simulate\n');

      await run(empty, 'node_modules/.bin/tabring', 'init', 'app');
      const { tabring } = JSON.parse(await readFile(join(empty, 'app/package.json'), 'utf8')).dependencies;
      const file = /^file:(.*)/.exec(tabring)?.[1];
      if (file === undefined) expect(tabring).toBe(spec);
      else expect(await realpath(resolve(empty, 'app', file))).toBe(await realpath(spec));
      if (version === '12') await shell(join(empty, 'app'), 'npm install --package-lock-only --ignore-scripts');
    });
  }
