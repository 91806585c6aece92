/** An application whose users make their own rooms, as the guide has it: an empty folder, npm, and the packed package. */
import { cp, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { type Browser, expect, type Page, test } from '@playwright/test';
import '../../e2e/support/tab.ts';
import { Tabring } from '../servers/keeper.fixture.ts';
import { emptyFolder, run } from './empty.ts';
import { root, tarball } from './pack.ts';

/** The package, in the version that this repository has. */
async function pinned(name: string): Promise<string> {
  const { version } = JSON.parse(await readFile(join(root, 'node_modules', name, 'package.json'), 'utf8'));
  return `${name}@${version}`;
}

/** A page in a browser profile that has never seen the application. Closing the page deletes the profile. */
async function openFresh(browser: Browser, url: string): Promise<Page> {
  const page = await browser.newPage();
  await page.goto(url);
  await page.waitForFunction('globalThis.tabring');
  return page;
}

/** Runs in a page. */
async function writeNotes(user: string): Promise<void> {
  for (let at = 0; at < 20; at++) await tabring.put(`note ${at}`, `${user} ${at}`);
  await tabring.delete('note 0');
  await tabring.keep();
}

/** Runs in a page. */
async function readNotes(): Promise<{ notes: unknown[]; coverage: number }> {
  for await (const { status } of tabring.watchPrefix('note ')) if (status === 'live') break;
  const keys = tabring.keys();
  const notes: unknown[] = [];
  for await (const key of keys) notes.push(...(await tabring.get(key)).values);
  return { notes: notes.sort(), coverage: keys.coverage };
}

test('[KEEP-4] two users make a room each, and fresh browsers find both in the keeper of the packed package', async ({
  browser,
}) => {
  await emptyFolder(async (folder) => {
    const packages = [tarball(), await pinned('vite')];
    await run(folder, 'npm', 'install', '--prefer-offline', ...packages);
    await cp(join(root, 'tests/package/app/kept.js'), join(folder, 'main.js'));
    await writeFile(join(folder, 'index.html'), '<!doctype html><script type="module" src="./main.js"></script>');
    await run(folder, 'npx', 'vite', 'build');
    const command = new Tabring(join(folder, 'node_modules/tabring/lib/cli/main.js'));
    const options = ['--static', join(folder, 'dist'), '--keep', join(folder, 'rooms')];

    await using server = await command.serve(options);
    const invitations = new Map<string, string>();
    for (const user of ['ann', 'bob']) {
      const page = await openFresh(browser, server.url);
      await page.evaluate(writeNotes, user);
      invitations.set(user, new URL(page.url()).hash);
      await page.close();
    }

    for (const [user, hash] of invitations) {
      const page = await openFresh(browser, `${server.url}/${hash}`);
      const notes = Array.from({ length: 19 }, (_, at) => `${user} ${at + 1}`).sort();
      expect(await page.evaluate(readNotes)).toEqual({ notes, coverage: 1 });
      await page.close();
    }
    expect(await command.run('status', '--data', join(folder, 'rooms'))).toMatch(/is running .*: 2 rooms.*exit 0$/s);
  });
});
