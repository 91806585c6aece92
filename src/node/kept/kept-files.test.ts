import { mkdtempSync, readdirSync, readFileSync, realpathSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { findFile } from './kept-files.ts';

const disk = vi.hoisted(() => ({ isFull: false }));

// A full disk makes the file, and refuses its content.
vi.mock('node:fs', async (original) => {
  const fs = await original<typeof import('node:fs')>();
  const write: typeof fs.writeFileSync = (path, data, options) => {
    fs.writeFileSync(path, disk.isFull ? '' : data, options);
    if (disk.isFull) throw new Error('ENOSPC');
  };
  return { ...fs, writeFileSync: write };
});

let folder: string;
let node: string;

beforeEach(() => {
  disk.isFull = false;
  folder = realpathSync(mkdtempSync(join(tmpdir(), 'tabring-')));
  node = join(folder, 'old.sqlite');
  writeFileSync(node, 'data');
  symlinkSync('old.sqlite', join(folder, 'new.sqlite'));
});
afterEach(() => rmSync(folder, { recursive: true }));

test('[HOST-12] a symbolic link leads to its node on a full disk, and becomes an alias when there is space', () => {
  disk.isFull = true;
  expect(findFile(folder, 'new.sqlite')).toBe(node);
  disk.isFull = false;
  expect(findFile(folder, 'new.sqlite')).toBe(node);
  expect(readdirSync(folder).sort()).toEqual(['new.sqlite.alias', 'old.sqlite']);
});

test('[HOST-12] a migration that was killed while it wrote the alias is repeated', () => {
  writeFileSync(join(folder, 'new.sqlite.alias'), '');
  expect(findFile(folder, 'new.sqlite')).toBe(node);
  expect(readFileSync(join(folder, 'new.sqlite.alias'), 'utf8')).toBe('old.sqlite\n');
});

test('[HOST-12] a link to a link that has been migrated starts no empty node on a full disk', () => {
  symlinkSync('new.sqlite', join(folder, 'newest.sqlite'));
  findFile(folder, 'new.sqlite');
  disk.isFull = true;
  expect(() => findFile(folder, 'newest.sqlite')).toThrow('ENOSPC');
  disk.isFull = false;
  expect(findFile(folder, 'newest.sqlite')).toBe(node);
});
