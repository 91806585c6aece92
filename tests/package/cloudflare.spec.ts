/** The board on workerd, by the files of docs/OPERATION.md: an empty folder, npm, and the packed package. */
import { cp, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, type Page } from '@playwright/test';
import { fileInManual } from '../../e2e/support/documented-configs.ts';
import { Workerd, wranglerSetting } from '../../e2e/support/workerd.ts';
import { createSealedSecret } from '../../src/index.ts';
import { test } from '../../src/testing/playwright.ts';
import { buildBoard } from './builds.ts';
import { emptyFolder, run } from './empty.ts';
import { tarball } from './pack.ts';

async function add(page: Page, title: string): Promise<void> {
  await page.getByLabel('New card').fill(title);
  await page.getByRole('button', { name: 'Add' }).click();
}

const titlesOf = (page: Page): Promise<string[]> =>
  page.getByLabel('Title').evaluateAll((inputs: HTMLInputElement[]) => inputs.map(({ value }) => value));

test('[EDGE-1] the board runs on workerd', ({ ring }) =>
  emptyFolder(async (folder) => {
    await run(folder, 'npm', 'install', '--prefer-offline', tarball());
    const main = join(folder, wranglerSetting('main'));
    const assets = join(folder, wranglerSetting('directory'));
    await writeFile(main, fileInManual(wranglerSetting('main')));
    await cp(await buildBoard(), assets, { recursive: true });
    // Without the file's `[vars]`, which name a STUN server on the internet.
    const workerd = await Workerd.start({ main, assets });
    try {
      expect(await run(folder, 'npx', 'tabring', 'check', workerd.url)).toMatch(/^ok +origin/m);
      const url = `${workerd.url}/#/r/~kitchen?s=${createSealedSecret()}`;
      const [first, second] = await ring.open(2, { url });
      await ring.agreed();
      await add(first.page, 'milk');
      await expect.poll(() => titlesOf(second.page)).toEqual(['milk']);
      await expect(first.store.evaluate((store) => store.keep())).rejects.toThrow('has no keeper');

      await workerd.hibernate();
      const [late] = await ring.open(1, { url });
      await expect.poll(() => titlesOf(late.page)).toEqual(['milk']);
      await add(late.page, 'tea');
      for (const { page } of ring.tabs) await expect.poll(() => titlesOf(page)).toEqual(['milk', 'tea']);
    } finally {
      await workerd.close();
    }
  }));
