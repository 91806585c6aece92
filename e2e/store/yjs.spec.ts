/** `tabring/yjs` below unmodified y-codemirror.next and y-prosemirror. The tests type with the keyboard. */

import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, type Page } from '@playwright/test';
import { build } from 'vite';
import { simplePeerPlugin } from '../../scripts/simple-peer/build.mjs';
import { createSealedSecret } from '../../src/index.ts';
import { type RingTab, test } from '../../src/testing/playwright.ts';
import { Tabring } from '../../tests/servers/keeper.fixture.ts';
import { builtCommand } from '../support/built-command.ts';
import type {} from '../support/editors-page/main.ts';

const pathOf = (path: string): string => fileURLToPath(new URL(path, import.meta.url));
const fields = ['.cm-content', '.ProseMirror'];

test.use({ serviceWorkers: 'allow' });

let folder: string;
test.beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), 'tabring-editors-'));
  await build({
    root: pathOf('../support/editors-page'),
    configFile: false,
    logLevel: 'error',
    plugins: [simplePeerPlugin()],
    worker: { format: 'es' },
    build: { outDir: join(folder, 'dist'), assetsInlineLimit: 0 },
  });
});
test.afterAll(() => rm(folder, { recursive: true, force: true }));

/** Does the same in both editors, and waits until it is stored. */
async function inBoth({ page }: RingTab, act: (keyboard: Page['keyboard']) => Promise<void>): Promise<void> {
  for (const field of fields) {
    await page.locator(field).focus();
    await act(page.keyboard);
  }
  await page.evaluate(() => editors.provider.flush());
}

/** Types at the start or at the end. The selection of all text and an arrow key get there in both editors. */
const write = (tab: RingTab, arrow: 'ArrowLeft' | 'ArrowRight', text: string): Promise<void> =>
  inBoth(tab, async (keyboard) => {
    // ProseMirror hears of a new selection late, and may put the old one back. The text would then replace it.
    await expect(async () => {
      await keyboard.press('ControlOrMeta+a');
      await keyboard.press(arrow);
      const isThere = (key: string): boolean => editors.isAt(key === 'ArrowLeft' ? 'start' : 'end');
      await tab.page.waitForFunction(isThere, arrow, { timeout: 2000 });
    }).toPass({ timeout: 30_000 });
    await keyboard.type(text);
  });

async function expectText(tabs: readonly RingTab[], text: string): Promise<void> {
  for (const { page } of tabs) await expect.poll(() => page.evaluate(() => editors.texts())).toEqual([text, text]);
}

test('[YJS-1] two editors work through a partition, an offline reload, and a keeper while all tabs are closed', async ({
  ring,
}) => {
  test.setTimeout(300_000);
  const options = ['--static', join(folder, 'dist'), '--keep', await mkdtemp(join(folder, 'rooms-'))];
  const serve = (port: string) => new Tabring(builtCommand()).serve(options, { PORT: port });
  await using first = await serve('0');
  const secret = createSealedSecret();
  const errors: string[] = [];
  const prepare = async (page: Page): Promise<void> => void page.on('pageerror', (error) => errors.push(String(error)));
  const open = async (name: string): Promise<RingTab> =>
    (await ring.open(1, { url: `${first.url}/#secret=${secret}&name=${name}`, prepare }))[0];
  const ada = await open('Ada');
  const ben = await open('Ben');
  await ring.agreed(60_000);
  const proseCursor = ben.page.locator('.ProseMirror-yjs-cursor');

  await test.step('text and cursors reach the other tab', async () => {
    await write(ada, 'ArrowRight', 'tea');
    await expectText([ada, ben], 'tea');
    await ada.page.locator('.cm-content').click();
    await expect(ben.page.locator('.cm-ySelectionInfo')).toHaveText('Ada');
    await ada.page.locator('.ProseMirror').click();
    await expect(proseCursor).toContainText('Ada');
  });

  await test.step('both sides of a partition write, and see no cursor of the other', async () => {
    await ring.cut([ada], [ben]);
    await expect(proseCursor).toHaveCount(0);
    await write(ada, 'ArrowLeft', 'a large pot of green ');
    await write(ben, 'ArrowRight', ' with milk and honey');
    await expectText([ada], 'a large pot of green tea');
    await ring.heal();
    await expectText([ada, ben], 'a large pot of green tea with milk and honey');
    await expect(proseCursor).toContainText('Ada');
  });

  await test.step('undo takes back only the text of its tab', async () => {
    // A pause in typing begins a new step, so their number differs from run to run.
    for (let step = 0; step < 20; step++) await inBoth(ben, (keyboard) => keyboard.press('ControlOrMeta+z'));
    await expectText([ada, ben], 'a large pot of green tea');
  });

  await test.step('a tab that loads without any server has the text, and keeps its edits', async () => {
    await ada.page.evaluate(async () => {
      await navigator.serviceWorker.register('/offline.js');
      await navigator.serviceWorker.ready;
    });
    await ring.reload(ada);
    await first.stop('SIGKILL');
    for (const [before, added] of [
      ['', ', hot'],
      [', hot', '!'],
    ] as const) {
      await ring.reload(ada);
      await expectText([ada], `a large pot of green tea${before}`);
      await write(ada, 'ArrowRight', added);
    }
    await expectText([ben], 'a large pot of green tea');
    expect(await ada.page.evaluate(() => editors.provider.status)).toBe('disconnected');
  });

  await using _second = await serve(new URL(first.url).port);
  await ring.agreed(60_000);
  await expectText([ben], 'a large pot of green tea, hot!');

  await test.step('a new device gets all from the keeper, also an update above 1 MiB', async () => {
    await ben.page.evaluate(
      () => editors.provider.doc.getMap('files').set('photo', new Uint8Array(3e6).fill(7)).length,
    );
    await ben.page.evaluate(() => editors.provider.flush());
    await ben.store.evaluate((store) => store.keep());
    await ring.close();
    const cleo = await open('Cleo');
    await expectText([cleo], 'a large pot of green tea, hot!');
    const sum = () =>
      editors.provider.doc
        .getMap<Uint8Array>('files')
        .get('photo')
        ?.reduce((sum, byte) => sum + byte, 0);
    await expect.poll(() => cleo.page.evaluate(sum)).toBe(21e6);
  });
  expect(errors).toEqual([]);
});
