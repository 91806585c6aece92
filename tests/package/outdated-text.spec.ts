/** Two versions of an application with y-prosemirror share a document. Only version 2 knows quotes. */
import { join } from 'node:path';
import { expect, test } from '@playwright/test';
import { build } from 'esbuild';
import { project, root } from './pack.ts';
import { asPhone, badgeOf, misfitsOf, press } from './phone.ts';
import { serve } from './serve.ts';

const htmlOf = (version: number) => `<!doctype html><html data-version="${version}">
<meta name="color-scheme" content="light dark"><tabring-badge></tabring-badge><main></main>
<script type="module" src="/page.js"></script>`;

const contents = `
import { Schema } from 'prosemirror-model';
import { EditorState } from 'prosemirror-state';
import { EditorView } from 'prosemirror-view';
import { openStore } from 'tabring';
import 'tabring/elements';
import { TabringProvider } from 'tabring/yjs';
import { ySyncPlugin } from 'y-prosemirror';
import { Doc } from 'yjs';
const version = Number(document.documentElement.dataset.version);
const store = await openStore({ room: 'kitchen', signaling: false });
document.querySelector('tabring-badge').store = store;
const provider = new TabringProvider(store, 'minutes', new Doc(), { version, minVersion: version });
const block = (tag) => ({ group: 'block', content: 'text*', toDOM: () => [tag, 0] });
const nodes = { doc: { content: 'block+' }, text: {}, paragraph: block('p') };
const schema = new Schema({ nodes: version === 1 ? nodes : { ...nodes, quote: block('blockquote') } });
const state = EditorState.create({ schema, plugins: [ySyncPlugin(provider.doc.getXmlFragment())] });
const view = new EditorView(document.querySelector('main'), { state });
await provider.whenSynced;
globalThis.write = (type, text) => {
  view.dispatch(view.state.tr.insert(view.state.doc.content.size, schema.node(type, null, schema.text(text))));
  return provider.flush();
};`;

test('[YJS-15] an old editor deletes no new block, and its badge offers the update', async ({ page, context }) => {
  const { outputFiles } = await build({
    stdin: { contents, resolveDir: project() },
    nodePaths: [join(root, 'node_modules')],
    bundle: true,
    format: 'esm',
    write: false,
  });
  let deployed = 1;
  await using server = await serve(({ url }, response) => {
    response.writeHead(200, { 'Content-Type': `text/${url === '/' ? 'html' : 'javascript'}; charset=utf-8` });
    response.end(url === '/' ? htmlOf(deployed) : outputFiles[0]?.text);
  });
  await asPhone(page);
  await page.goto(server.url);
  await page.waitForFunction(() => 'write' in globalThis);
  await page.evaluate(`write('paragraph', 'Minutes.')`);

  deployed = 2;
  const laptop = await context.newPage();
  await laptop.goto(server.url);
  await laptop.waitForFunction(() => 'write' in globalThis);
  await expect(laptop.locator('main')).toHaveText('Minutes.');
  await laptop.evaluate(`write('quote', 'We agree.')`);

  await expect(badgeOf(page)).toContainText('This page can no longer save changes to the text.');
  await expect(page.locator('main')).toHaveText('Minutes.');
  expect(await misfitsOf(page)).toEqual([]);
  await press(page, 'Reload');
  for (const each of [page, laptop]) await expect(each.locator('blockquote')).toHaveText('We agree.');
  await expect(badgeOf(page)).not.toContainText('new version');
});
