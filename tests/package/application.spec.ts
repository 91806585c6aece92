/** An application from scratch, as the README starts one: an empty folder, the packed package, and `tabring init`. */
import { type ChildProcess, spawn } from 'node:child_process';
import { existsSync } from 'node:fs';
import { cp, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { expect, type Page } from '@playwright/test';
import { createInvitation, formatInvitation } from '../../src/index.ts';
import { type TabRing, test as withRing } from '../../src/testing/playwright.ts';
import { emptyFolder, environment, run } from './empty.ts';
import { root, tarball } from './pack.ts';
import { serving } from './serving.ts';

const test = withRing.extend<object, { application: string }>({
  /** Installed once for all tests of this file. */
  application: [
    // biome-ignore lint/correctness/noEmptyPattern: Playwright reads the dependencies from this pattern.
    async ({}, use) =>
      emptyFolder(async (folder) => {
        const { version } = JSON.parse(await readFile(join(root, 'node_modules/vite/package.json'), 'utf8'));
        await run(folder, 'npm', 'install', '--prefer-offline', tarball());
        await run(folder, 'npx', 'tabring', 'init');
        await run(folder, 'npm', 'install', '--prefer-offline', `vite@${version}`);
        await cp(join(root, 'tests/package/app/add.js'), join(folder, 'add.js'));
        await use(folder);
      }),
    { scope: 'worker', timeout: 180_000 },
  ],
});

const develop = (application: string) =>
  serving(application, 'npm', 'run', 'dev', '--', '--host', '127.0.0.1', '--port', '0');

async function buildAndStart(application: string) {
  if (!existsSync(join(application, 'dist'))) await run(application, 'npm', 'run', 'build');
  return serving(application, 'npx', 'tabring', 'serve', '--static', 'dist', '--port', '0');
}

const newLink = ({ url }: { url: string }, name: string) => formatInvitation(createInvitation(name), `${url}/`);

const itemsOf = (page: Page) => page.getByRole('list', { name: 'Items' }).locator('label');

/** If one of two tabs adds an item, both show it. */
async function expectSharedList(ring: TabRing, url: string): Promise<void> {
  const tabs = await ring.open(2, { url });
  await ring.agreed();
  for (const [at, item] of ['milk', 'tea'].entries()) {
    await tabs[at]?.page.getByLabel('New item').fill(item);
    await tabs[at]?.page.getByRole('button', { name: 'Add', exact: true }).click();
    for (const { page } of tabs) await expect(itemsOf(page).last()).toHaveText(item);
  }
  for (const { page } of tabs) await expect(itemsOf(page)).toHaveText(['milk', 'tea']);
  await itemsOf(tabs[0].page).getByRole('checkbox').first().check();
  await expect(itemsOf(tabs[1].page).getByRole('checkbox').first()).toBeChecked();
}

test('two tabs share a list by Vite alone, and are still two nodes after a module was replaced', async ({
  application,
  ring,
}) => {
  const module = join(application, 'src/main.js');
  const text = await readFile(module, 'utf8');
  // Vite replaces such a module while its page stays, as it does with those of frameworks.
  await writeFile(module, `import.meta.hot?.accept();\n${text}`);
  using server = await develop(application);
  const url = newLink(server, 'kitchen');
  await expectSharedList(ring, url);
  const tabs = ring.tabs.splice(0);
  const reloaded = tabs.map(({ page }) => page.waitForEvent('load'));
  await writeFile(module, `import.meta.hot?.accept();\n${text}// Another version.\n`);
  await Promise.all(reloaded);
  for (const { page } of tabs) await ring.adopt(page);
  await ring.agreed();
  expect(ring.tabs.map(({ id }) => id)).toEqual(tabs.map(({ id }) => id));
});

test('npx tabring serve --static serves the build, with its signaling', async ({ application, ring }) => {
  using server = await buildAndStart(application);
  const url = newLink(server, 'kitchen');
  await expectSharedList(ring, url);
  for (const { page } of ring.tabs) await expect.poll(() => page.workers().length).toBe(1);
});

async function installWebRtc(application: string): Promise<void> {
  if (existsSync(join(application, 'node_modules/node-datachannel'))) return;
  const { version } = JSON.parse(await readFile(join(root, 'node_modules/node-datachannel/package.json'), 'utf8'));
  await run(application, 'npm', 'install', '--prefer-offline', `node-datachannel@${version}`);
}

test('a script of ten lines adds an item that a tab shows, and sees the answer', { tag: '@ci' }, async ({
  application,
  ring,
}) => {
  await installWebRtc(application);
  using server = await develop(application);
  const url = newLink(server, 'kitchen');
  const [{ page }] = await ring.open(1, { url });
  const answer = async (): Promise<void> => {
    await expect(itemsOf(page)).toHaveText(['bread']);
    await itemsOf(page).getByRole('checkbox').click();
  };
  const [said] = await Promise.all([run(application, process.execPath, 'add.js', url), answer()]);
  expect(said).toBe('Added bread. Tick it in a tab.\nA tab has ticked it.\n');
});

test('a kept node has the list while every browser is closed, and a file takes it to another room', {
  tag: '@ci',
}, async ({ application, ring }) => {
  await installWebRtc(application);
  const tabring = join(application, 'node_modules/tabring/lib/cli/main.js');
  const keep = async (link: string): Promise<ChildProcess> => {
    const child = spawn(process.execPath, [tabring, 'keep', '--data', 'kept', link], {
      cwd: application,
      env: environment,
    });
    for await (const line of createInterface(child.stdout)) if (/members up/.test(line)) return child;
    throw new Error('the kept node has ended');
  };
  using server = await buildAndStart(application);
  const url = newLink(server, 'kitchen');
  const [kitchen, garden] = [url, newLink(server, 'garden')];
  await expectSharedList(ring, url);
  const kept = [await keep(kitchen)];
  try {
    const status = () => run(application, process.execPath, tabring, 'status', '--data', 'kept');
    await expect.poll(status, { timeout: 30_000 }).toMatch(/: 2 keys/);
    await ring.close();
    // It exits with 1, since the closed tabs may have more data.
    const command = 'npx tabring export "$0" > room.jsonl || grep -q list room.jsonl';
    await run(application, 'sh', '-c', command, kitchen);
    kept.push(await keep(garden));
    await run(application, 'npx', 'tabring', 'import', garden, 'room.jsonl');
    const valuesOf = (file: string) =>
      file
        .trim()
        .split('\n')
        .map((line) => ({ ...JSON.parse(line), history: '', room: '' }));
    const file = await readFile(join(application, 'room.jsonl'), 'utf8');
    expect(valuesOf(await run(application, 'npx', 'tabring', 'export', garden))).toEqual(valuesOf(file));
    for (const { page } of await ring.open(1, { url })) await expect(itemsOf(page)).toHaveText(['milk', 'tea']);
  } finally {
    for (const child of kept) child.kill('SIGTERM');
  }
});
