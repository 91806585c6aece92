/** The tests of damaged and shared files, which sqlite-storage.test.ts runs with a Node.js that has SQLite. */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import type { Write } from '../../../core/storage.ts';
import { openSqlite, withSqlite } from '../../../node/sqlite/sqlite.ts';
import { SqliteStorage } from '../../../node/sqlite/sqlite-storage.ts';
import { damageOf, isSurelySound, sizeOf } from './sqlite-check.ts';
import { salvage } from './sqlite-salvage.ts';

const dot = ['abcdefghij', 1] as const;
const page = 4096;

/** The value of key 0 is empty. */
function writeOf(at: number, length = 500): Write {
  const value = new Uint8Array(at === 0 ? 0 : length).fill(at);
  const entry = { seen: [[dot[0], 0, [1, 1]]], live: [{ dot, size: value.length, time: 0 }], hintFor: [] } as const;
  return { kind: 'key', key: `key ${at}`, entry, values: at === 0 ? [] : [[dot, value]], drop: [] };
}

export function damageTests(): void {
  let folder: string;
  let path: string;
  const damaged = vi.fn();
  beforeEach(async () => {
    folder = mkdtempSync(join(tmpdir(), 'tabring-'));
    path = join(folder, 'node.sqlite');
    await (await written(0, 80)).close();
  });
  afterEach(() => rmSync(folder, { recursive: true }));

  async function written(from: number, length: number): Promise<SqliteStorage> {
    const storage = new SqliteStorage(path, openSqlite, undefined, { damaged });
    await storage.open(() => undefined);
    await storage.write({ id: 1, strict: false, writes: Array.from({ length }, (_, at) => writeOf(from + at)) });
    return storage;
  }

  /** How many keys are saved of a file with these bytes. */
  async function savedOf(bytes: Buffer): Promise<number> {
    const target = join(mkdtempSync(join(folder, 'saved-')), 'node.sqlite');
    writeFileSync(path, bytes);
    expect(damageOf(path)).toBeDefined();
    await salvage(path, target);
    expect([damageOf(target), readFileSync(path).equals(bytes)]).toEqual([undefined, true]);
    return withSqlite(target, {}, (sqlite) => sqlite.prepare('select key from entries').all().length);
  }

  test('[KEEP-33] each zeroed page is found, and only the root of a table costs all keys', async () => {
    const whole = readFileSync(path);
    const saved: number[] = [];
    for (let at = 0; at < whole.length; at += page)
      saved.push(await savedOf(Buffer.from(whole).fill(0, at, at + page)));
    expect(saved[0]).toBe(80);
    expect(saved.filter((keys) => keys < 40)).toHaveLength(2);
    // The entries take four pages. A page of values has at most 8.
    expect(saved.filter((keys) => keys < 72)).toHaveLength(2 + 4);
  });

  test('[SLEEP-7] the check on another thread finds a changed value, a zeroed page and a foreign file', async () => {
    const storage = await written(0, 0);
    await storage.write({ id: 2, strict: false, writes: [writeOf(200, 20_000)] });
    await storage.close();
    const whole = readFileSync(path);
    const at = whole.lastIndexOf(Buffer.alloc(1000, 200));
    const verdicts: boolean[] = [];
    for (const bytes of [
      whole,
      Buffer.from(whole).fill(1, at, at + 1),
      Buffer.from(whole).fill(0, 9 * page, 10 * page),
      'no database',
    ]) {
      writeFileSync(path, bytes);
      verdicts.push(await isSurelySound(path));
    }
    expect(verdicts).toEqual([true, false, false, false]);
  });

  test('[KEEP-33] a file that was cut short gives its first keys', async () => {
    expect(await savedOf(readFileSync(path).subarray(0, -2.5 * page))).toBeGreaterThan(50);
    expect(await savedOf(Buffer.from('no database'))).toBe(0);
  });

  test('[KEEP-33] a file beside the log of a later one is saved whole', async () => {
    const backup = readFileSync(path);
    await (await written(80, 80)).close();
    const storage = await written(160, 20);
    const log = readFileSync(`${path}-wal`);
    await storage.close();
    writeFileSync(`${path}-wal`, log);
    expect(damageOf(path)).toBeUndefined();
    expect(await savedOf(backup)).toBe(80);
  });

  test.each(['page', 'byte'])('[KEEP-33] a read that meets a damaged %s tells the host', async (unit) => {
    const bytes = readFileSync(path);
    const length = unit === 'page' ? page : 1;
    const start = Math.floor(bytes.lastIndexOf(Buffer.alloc(500, 40)) / length) * length;
    writeFileSync(path, bytes.fill(0, start, start + length));
    const storage = await written(0, 0);
    damaged.mockClear();
    await expect(storage.read({ id: 0, key: 'key 40', dots: [dot], withEntry: false })).rejects.toThrow('is damaged');
    expect(damaged).toHaveBeenCalled();
    await storage.close();
  });

  test('a checkpoint does not wait for a reader, and follows when that has gone', async () => {
    vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
    try {
      const storage = await written(80, 1);
      withSqlite(path, { readOnly: true }, (reader) => {
        reader.exec('begin; select * from entries');
        const start = performance.now();
        // Ten attempts, of which each could wait for a second.
        for (let left = 10; left > 0; left--) vi.advanceTimersToNextTimer();
        expect(performance.now() - start).toBeLessThan(5000);
        expect(sizeOf(`${path}-wal`)).toBeGreaterThan(0);
      });
      vi.advanceTimersToNextTimer();
      expect(sizeOf(`${path}-wal`)).toBe(0);
      await storage.close();
    } finally {
      vi.useRealTimers();
    }
  });
}
