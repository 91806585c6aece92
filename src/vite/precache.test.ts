import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { filesOfPage, writeServiceWorker } from './precache.ts';

function folderWith(files: Record<string, string>): string {
  const folder = mkdtempSync(join(tmpdir(), 'tabring-precache-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), text);
  }
  return folder;
}

test('the worker stores the files that a host serves, and the build names one that is too large', () => {
  const warn = vi.spyOn(console, 'warn').mockReturnValue();
  onTestFinished(() => warn.mockRestore());
  const names = ['index.html', 'a/100% #1@2x.png', 'a/main.js.map', '.vite/manifest.json', '_headers', 'offline.js'];
  const folder = folderWith({
    ...Object.fromEntries(names.map((name) => [name, ''])),
    'film.mp4': 'x'.repeat(1e7 + 1),
  });
  expect(filesOfPage(folder).map(({ url }) => url)).toEqual(['./a/100%25 %231@2x.png', './index.html']);
  expect(warn.mock.calls).toEqual([[expect.stringContaining('film.mp4')]]);
});

test('only other content makes a new version', () => {
  const [one, same, other] = ['tea', 'tea', 'rum'].map((text) => filesOfPage(folderWith({ 'index.html': text })));
  expect(same).toEqual(one);
  expect(other).not.toEqual(one);
});

test.each([
  [
    'index.html',
    '\uFEFF<!-- <head> --><!DOCTYPE html>\n<html lang="de"><head><meta charset="utf-8">STAMP<title>Tü</title>',
  ],
  ['index.html', 'STAMP<header>$&</header>'],
  ['row.html', '<tr></tr>'],
])('%s is stamped as %j, also by a second run', (name, expected) => {
  const folder = folderWith({ [name]: expected.replace('STAMP', '') });
  const files = filesOfPage(folder);
  expect(filesOfPage(folder)).toEqual(files);
  const stamp = `<meta name="tabring-revision" content="${files[0]?.revision}">`;
  expect(readFileSync(join(folder, name), 'utf8')).toBe(expected.replace('STAMP', stamp));
});

test('settings, copies from public/ and the files of the option are editable', () => {
  const built = ['a.css', 'b.css', 'brand.json', 'env-config.js', 'main.js', 'src/config.js'].map((name) => [
    `dist/${name}`,
    '',
  ]);
  const project = folderWith({ ...Object.fromEntries(built), 'public/brand.json': '' });
  const editableIn = (folder: string) =>
    filesOfPage(join(project, folder), { editable: /\.css$/g }).flatMap(({ url, editable }) => (editable ? url : []));
  expect(editableIn('dist')).toEqual(['./a.css', './b.css', './brand.json', './env-config.js']);
  expect(editableIn('public')).toEqual([]);
});

test('a folder without a page is refused', () => {
  expect(() => writeServiceWorker(folderWith({}))).toThrow('has no index.html');
});
