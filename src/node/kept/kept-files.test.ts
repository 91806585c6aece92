/** The symbolic links that kept nodes of earlier builds have left in their folder. */
import { mkdtempSync, readdirSync, realpathSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { addAlias, findFile } from './kept-files.ts';

let folder: string;
let node: string;

beforeEach(() => {
  folder = realpathSync(mkdtempSync(join(tmpdir(), 'tabring-')));
  node = join(folder, 'node.sqlite');
  writeFileSync(node, 'data');
});
afterEach(() => rmSync(folder, { recursive: true }));

test('a symbolic link leads to its node, and finding it changes nothing in the folder', () => {
  symlinkSync('node.sqlite', join(folder, 'link.sqlite'));
  expect(findFile(folder, 'link.sqlite')).toBe(node);
  expect(readdirSync(folder).sort()).toEqual(['link.sqlite', 'node.sqlite']);
});

test('a symbolic link to a name that is now an alias leads to its node', () => {
  addAlias('taken-over.sqlite', node);
  symlinkSync('taken-over.sqlite', join(folder, 'link.sqlite'));
  expect(findFile(folder, 'link.sqlite')).toBe(node);
});
