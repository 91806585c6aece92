import { mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { KeeperFolder } from './folder.ts';

const disk = vi.hoisted(() => ({ isReadOnly: false }));

vi.mock('node:fs', async (original) => {
  const fs = await original<typeof import('node:fs')>();
  const renameSync: typeof fs.renameSync = (from, to) => {
    if (disk.isReadOnly) throw new Error('EROFS');
    fs.renameSync(from, to);
  };
  return { ...fs, renameSync };
});

const report = { pid: 1, at: 1000, hasEnded: true, rooms: {} };
let path: string;

beforeEach(() => {
  disk.isReadOnly = false;
  path = mkdtempSync(join(tmpdir(), 'tabring-'));
  writeFileSync(join(path, 'keeper.lock'), '');
});
afterEach(() => rmSync(path, { recursive: true }));

test('a folder with a report of the old name opens on a read-only disk', () => {
  writeFileSync(join(path, 'keeper.json'), JSON.stringify(report));
  mkdirSync(join(path, 'rooms'));
  disk.isReadOnly = true;
  expect(new KeeperFolder(path).ids()).toEqual([]);
});

test('the last report of an old server that ends while the new one starts replaces no later one', () => {
  const folder = new KeeperFolder(path);
  writeFileSync(join(path, 'keeper.json'), JSON.stringify(report));
  folder.lock(0)?.();
  folder.writeReport({ ...report, at: 2000 });
  expect(new KeeperFolder(path).report?.at).toBe(2000);
  expect(readdirSync(path)).not.toContain('keeper.json');
});
