/** Projects as `tabring init` of the packed package makes them. */
import { existsSync } from 'node:fs';
import { mkdir, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { templates } from '../../cli/init/templates.ts';
import { test as base } from '../../src/testing/playwright.ts';
import { emptyFolder, run } from './empty.ts';
import { root, tarball } from './pack.ts';
import { serving } from './serving.ts';

/** The packages that the templates name, each in the oldest version that they allow, so that no release changes a run. */
async function packagesOfTemplates(): Promise<Set<string>> {
  const packages = new Set<string>();
  for (const template of Object.keys(templates)) {
    const manifest = JSON.parse(await readFile(join(root, 'examples', template, 'package.json'), 'utf8'));
    for (const [name, range] of Object.entries<string>({ ...manifest.dependencies, ...manifest.devDependencies }))
      packages.add(name === 'tabring' ? tarball() : `${name}@${range.replace('^', '')}`);
  }
  return packages;
}

export const test = base.extend<{ init: (template: string) => Promise<string> }, { installed: string }>({
  /** One installation for all templates. Each finds its packages in the folder above it. */
  installed: [
    // biome-ignore lint/correctness/noEmptyPattern: Playwright reads the dependencies from this pattern.
    async ({}, use) =>
      emptyFolder(async (folder) => {
        // With workspaces, Vite may serve the files of this folder, as it would those of a project's own node_modules.
        await writeFile(join(folder, 'package.json'), '{ "private": true, "workspaces": [] }');
        await run(folder, 'npm', 'install', '--prefer-offline', ...(await packagesOfTemplates()));
        await use(folder);
      }),
    { scope: 'worker', timeout: 300_000 },
  ],
  /** The tests of one template share its project. */
  init: ({ installed }, use) =>
    use(async (template) => {
      const name = `Übung ${template}`;
      if (existsSync(join(installed, name))) return join(installed, name);
      await run(installed, 'node_modules/.bin/tabring', 'init', name, '--template', template);
      // For Vite's cache.
      await mkdir(join(installed, name, 'node_modules'));
      return join(installed, name);
    }),
});

export async function start(folder: string) {
  if (!existsSync(join(folder, 'dist'))) await run(folder, 'npm', 'run', 'build');
  return serving(folder, 'npm', 'start', '--', '--port', '0');
}
