/** The build of the template `list` has no bundler, so it must refuse a page that would not load. */
import { spawnSync } from 'node:child_process';
import { cpSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { read, root } from './declarations.ts';

/** Builds a copy of the template with these further files. */
function build(files: Record<string, string>) {
  const cwd = mkdtempSync(join(tmpdir(), 'tabring-list-'));
  onTestFinished(() => rmSync(cwd, { recursive: true }));
  for (const name of ['build.js', 'index.html', 'public', 'src'])
    cpSync(join(root, 'examples/list', name), join(cwd, name), { recursive: true });
  const installed = {
    'package.json': '{ "type": "module" }',
    'node_modules/tabring/package.json': '{ "exports": { ".": "./lib/src/index.js", "./*": "./lib/*.mjs" } }',
    'node_modules/tabring/lib/elements.mjs': '',
    'node_modules/tabring/lib/vite.mjs': 'export function writeServiceWorker() {}',
    'node_modules/tabring/lib/src/index.js': '',
    'node_modules/tabring/lib/src/browser/clock-worker.js': '',
    'node_modules/tabring/lib/tabring.min.js': '',
  };
  for (const [name, text] of Object.entries({ ...installed, ...files })) {
    mkdirSync(dirname(join(cwd, name)), { recursive: true });
    writeFileSync(join(cwd, name), text);
  }
  return spawnSync(process.execPath, ['build.js'], { cwd, encoding: 'utf8', timeout: 20_000 });
}

test.each([
  ['valibot', "import * as v from 'valibot';"],
  ['tabring/files', 'import {\n  openFiles,\n} from "tabring/files";'],
  ['@shop/polyfill', "import '@shop/polyfill';"],
])('the build of the list refuses an import of %s, and names the remedy', (name, code) => {
  const { status, stderr } = build({ 'src/more.js': code });
  expect(stderr).toContain(`src/more.js imports "${name}"`);
  expect(stderr).toContain('vite build');
  expect(status).toBe(1);
});

test('the build of the list takes URLs, and the names and folders of its import map', () => {
  const { status, stderr } = build({
    'index.html': read('examples/list/index.html').replace('"tabring":', '"dates/": "./src/dates/", "tabring":'),
    'src/more.js': "import 'dates/week.js';\nimport 'https://cdn.example/tea.js';",
  });
  expect([status, stderr]).toEqual([0, '']);
});
