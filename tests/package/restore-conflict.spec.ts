/** The badge's notice and the menu's preview when an edit has met a restore. */
import { expect, test } from '@playwright/test';
import { build } from 'esbuild';
import { project } from './pack.ts';
import { asPhone, badgeOf, misfitsOf, press } from './phone.ts';
import { serve } from './serve.ts';

const html = `<!doctype html><meta name="color-scheme" content="light dark">
<tabring-badge></tabring-badge><tabring-room-menu name="kitchen"></tabring-room-menu><blockquote></blockquote>
<script type="module" src="/page.js"></script>`;

/** A disconnected provider misses the restore, as an offline device does. */
const contents = `
import { exportRoom, openStore, restoreRoom } from 'tabring';
import 'tabring/elements';
import { TabringProvider } from 'tabring/yjs';
import { Doc } from 'yjs';
const store = await openStore({ room: 'kitchen', signaling: false });
for (const element of document.querySelectorAll('tabring-badge, tabring-room-menu')) element.store = store;
const editor = new TabringProvider(store, 'Medicine', new Doc());
const text = editor.doc.getText();
text.observe(() => (document.querySelector('blockquote').textContent = text));
await editor.whenSynced;
const write = ({ doc, flush }, ...delta) => (doc.getText().applyDelta(delta), flush());
globalThis.collide = async () => {
  text.delete(0, text.length);
  await write(editor, { insert: 'Give 15 <b>mg' });
  const backup = await Array.fromAsync(exportRoom(store));
  await write(editor, { retain: 6 }, { delete: 1 }, { insert: '3' });
  const other = new TabringProvider(store, 'Medicine', new Doc());
  await other.whenSynced;
  other.disconnect();
  await restoreRoom(store, backup);
  await write(other, { retain: 5 }, { delete: 1 }, { insert: '2' });
  await other.destroy();
};`;

test('the badge reports an edit that has met a restore, and the user picks a version', async ({ page }) => {
  const { outputFiles } = await build({
    stdin: { contents, resolveDir: project() },
    bundle: true,
    format: 'esm',
    write: false,
  });
  await using server = await serve(({ url }, response) => {
    response.writeHead(200, { 'Content-Type': `text/${url === '/' ? 'html' : 'javascript'}; charset=utf-8` });
    response.end(url === '/' ? html : outputFiles[0]?.text);
  });
  const [notice, text] = [badgeOf(page).getByText('A text was restored'), page.locator('blockquote')];
  const mixed = /^Give (25|52) <b>mg$/;
  const collide = async (): Promise<void> => {
    await page.waitForFunction(() => 'collide' in globalThis);
    await page.evaluate('collide()');
    await expect(notice).toBeVisible();
  };
  await asPhone(page);
  await page.goto(`${server.url}/#/r/kitchen`);
  await collide();
  await page.reload();
  await press(page, 'Compare versions');
  await expect(page.getByRole('region')).toHaveText([mixed, 'Give 23 <b>mg']);
  expect(await misfitsOf(page)).toEqual([]);
  await Promise.all([page.waitForEvent('download'), press(page, 'Use the version without the restore')]);
  await expect(page.getByRole('dialog')).toContainText('is back');
  await expect(text).toHaveText('Give 23 <b>mg');
  await expect(notice).toHaveCount(0);
  await press(page, 'Close');

  await collide();
  await press(page, 'Compare versions');
  await press(page, 'Keep it as it is now');
  await expect(notice).toHaveCount(0);
  await expect(text).toHaveText(mixed);
});
