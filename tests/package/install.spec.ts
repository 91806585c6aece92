/** The package as npm installs it in an empty project: from a repository, and from the packed file. */
import { existsSync } from 'node:fs';
import { mkdir, readFile, realpath } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import { test as base, expect } from '@playwright/test';
import { skip } from '../../e2e/support/fixtures.ts';
import { emptyFolder, run } from './empty.ts';
import { project, root, tarball } from './pack.ts';

const test = base.extend<{ empty: string }>({
  // biome-ignore lint/correctness/noEmptyPattern: Playwright reads the dependencies from this pattern.
  empty: ({}, use) => emptyFolder(use),
});

/** A repository with one commit: all files of this one as they are now. */
async function committed(): Promise<string> {
  const repository = join(project(), 'repository');
  const author = ['-c', 'user.name=Tabring', '-c', 'user.email=tabring@localhost', '-c', 'commit.gpgsign=false'];
  const git = (...parameters: readonly string[]) =>
    run(root, 'git', `--git-dir=${repository}`, `--work-tree=${root}`, ...author, ...parameters);
  await git('init', '--quiet');
  await git('add', '--all');
  await git('commit', '--quiet', '--allow-empty', '--message', 'As it is now');
  return `git+file://${repository}`;
}

/** The npm of this major version; undefined if it is not available. */
async function npmOf(version: string): Promise<string | undefined> {
  const folder = join(project(), 'npm', version);
  const npm = join(folder, 'node_modules/npm/bin/npm-cli.js');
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

/** 10 comes with Node 20 and 22, 11 with Node 24. */
for (const version of ['10', '11'])
  for (const [source, specOf] of Object.entries({ 'a git repository': committed, 'the packed file': tarball })) {
    test(`[INIT-2] npm ${version} installs the package from ${source}, and a new project names that`, async ({
      empty,
    }) => {
      // For a repository, npm installs all that the build needs, which takes minutes on busy cores.
      test.setTimeout(560_000);
      const npm = await npmOf(version);
      if (npm === undefined) return skip(`npm ${version} is not to be had here`);
      const spec = await specOf();
      await run(empty, process.execPath, npm, 'install', '--prefer-offline', spec);
      expect(await run(empty, process.execPath, '--eval', imports)).toBe('openStore MemoryHub simulate\n');

      await run(empty, 'node_modules/.bin/tabring', 'init', 'app');
      const { tabring } = JSON.parse(await readFile(join(empty, 'app/package.json'), 'utf8')).dependencies;
      const file = /^file:(.*)/.exec(tabring)?.[1];
      if (file === undefined) expect(tabring).toBe(spec);
      else expect(await realpath(resolve(empty, 'app', file))).toBe(await realpath(spec));
    });
  }
