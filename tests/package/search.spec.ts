/** The guide's searches, with the packed package in Vitest and in Node's own runner. */
import { cp, mkdir, readdir, readFile, symlink, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { expect, test } from '@playwright/test';
import { emptyFolder, run } from './empty.ts';
import { project, root } from './pack.ts';

const example = (name: string) => readFile(join(project(), name), 'utf8');
const fewRuns = (code: string): string => code.replace('search({', 'search({ runs: 5,');
const withoutTimes = (text: string): string => text.replaceAll(/ *\d+\.\d\d s/g, ' TIME');

async function link(from: string, folder: string, name: string): Promise<void> {
  await mkdir(dirname(join(folder, 'node_modules', name)), { recursive: true });
  await symlink(join(from, 'node_modules', name), join(folder, 'node_modules', name));
}

test("the guide's searches ask for their packages, and then print what it says", () =>
  emptyFolder(async (folder) => {
    // A copy, so that it finds only the packages of this folder.
    await cp(join(project(), 'node_modules/tabring'), join(folder, 'node_modules/tabring'), { recursive: true });
    for (const name of await readdir(join(project(), 'node_modules')))
      if (name !== 'tabring' && !name.startsWith('.')) await link(project(), folder, name);
    const inNode = () => run(folder, process.execPath, '--test', '--test-reporter=tap', 'votes.js');
    const inVitest = () => run(folder, process.execPath, join(root, 'node_modules/vitest/vitest.mjs'), 'run');

    await writeFile(join(folder, 'votes.js'), fewRuns(await example('search-in-node.js')));
    await expect(inNode()).rejects.toThrow('npm install -D fast-check @sinonjs/fake-timers');
    for (const name of ['fast-check', '@sinonjs/fake-timers', 'vitest']) await link(root, folder, name);
    expect(await inNode()).toContain('# pass 1');

    const wrong = await example('search-in-vitest.js');
    await writeFile(join(folder, 'list.test.js'), wrong);
    expect(withoutTimes(await inVitest().catch(String))).toContain(withoutTimes(await example('search-report.txt')));
    await writeFile(join(folder, 'list.test.js'), fewRuns(wrong.replace('(siblings[0] ?? [])', 'siblings.flat()')));
    expect(await inVitest()).toContain('1 passed');
  }));
