/** The tests of the tables, which sqlite-storage.test.ts runs with a Node.js that has SQLite. */
import { spawn, spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { once } from 'node:events';
import { mkdtempSync, readdirSync, readFileSync, rmSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterEach, beforeEach, expect, onTestFinished, test, vi } from 'vitest';
import { numberOf } from '../../sqlite/sqlite.ts';
import { openSqlite } from './sqlite.ts';
import { SqliteStorage } from './sqlite-storage.ts';
import { batchOf } from './writes.fixture.ts';

export function tableTests(): void {
  let folder: string;
  let path: string;
  beforeEach(() => {
    folder = mkdtempSync(join(tmpdir(), 'tabring-'));
    path = join(folder, 'node.sqlite');
  });
  afterEach(() => rmSync(folder, { recursive: true }));

  const sizeOf = (file: string): number => statSync(file, { throwIfNoEntry: false })?.size ?? 0;

  async function opened(maxBytes?: number): Promise<SqliteStorage> {
    const storage = new SqliteStorage(path, openSqlite, maxBytes);
    await storage.open(() => undefined);
    return storage;
  }

  /** Writes a file as 1.1.0 does, with values of 1,000 bytes. Returns their digest. */
  function writeEarlierFile(keys: number): string {
    const sqlite = openSqlite(path);
    sqlite.exec(`
    pragma journal_mode = wal;
    create table meta (name text primary key, value text) without rowid;
    create table entries (key blob primary key, entry text) without rowid;
    create table bytes (key blob, dot text, bytes blob, primary key (key, dot)) without rowid;
    pragma user_version = 3;
    insert into meta values ('storeId', 'abcdefghijkl');
    with recursive each(at) as (select 1 union select at + 1 from each limit ${keys})
      insert into entries select cast('item/' || at as blob), json_object('at', at) from each;
    insert into bytes select key, 'abcdefghij:1', randomblob(1000) from entries;`);
    sqlite.close();
    return digest();
  }

  function digest(): string {
    const sqlite = openSqlite(path);
    expect(sqlite.prepare('pragma integrity_check').get()).toEqual({ integrity_check: 'ok' });
    const sql =
      "select hex(key), entry, dot, hex(bytes), value from entries join bytes using (key), meta where name = 'storeId' order by key";
    const rows = sqlite.prepare(sql).all();
    sqlite.close();
    return createHash('sha256').update(JSON.stringify(rows)).digest('hex');
  }

  test('[HOST-13] values take little more than their size, and a deletion frees and erases it', async () => {
    const storage = await opened(1_600_000);
    const value = Buffer.alloc(1000, 'private ');
    const writes = Array.from({ length: 1000 }, (_, at) => batchOf(`key ${at}`).writes).flat();
    await storage.write({
      id: 1,
      strict: false,
      writes: writes.map((write) => ({ ...write, values: [[['abcdefghij', 1], value]] })),
    });
    await storage.write({ id: 2, strict: false, writes: writes.map((write) => ({ ...write, entry: undefined })) });
    await expect.poll(() => sizeOf(path) + sizeOf(`${path}-wal`)).toBeLessThan(50_000);
    await storage.close();
    expect(readFileSync(path, 'latin1')).not.toContain('private');
  });

  test('chunks leave a tenth of the limit to other values', async () => {
    const storage = await opened(2_000_000);
    const write = (key: string, bytes: number) =>
      storage.write({
        ...batchOf(key),
        writes: batchOf(key).writes.map((write) => ({
          ...write,
          values: [[['abcdefghij', 1], new Uint8Array(bytes)]],
        })),
      });
    await write('tabring.files/chunk/photo/0000', 1_000_000);
    await expect(write('tabring.files/chunk/photo/0001', 850_000)).rejects.toThrow('at its limit');
    await write('card/tea', 850_000);
    await storage.close();
  });

  test('[RETRY-7] a full room writes no row for a new key, and takes no snapshot for a refused edit', async () => {
    const rules = { days: 5, roomBytes: 200_000, restoredAt: 0 };
    const storage = new SqliteStorage(path, openSqlite, 200_000, { damaged: vi.fn(), snapshotRules: () => rules });
    const count = (sql: string) => storage.query((sqlite) => numberOf(sqlite, `select ${sql}`));
    const write = (key: string, version: number, size: number) => {
      const dot = ['abcdefghij', version] as const;
      const entry = { seen: [[dot[0], 0, [1, version]]], live: [{ dot, size, time: 0 }], hintFor: [] } as const;
      const [values, drop] = [[[dot, new Uint8Array(size)] as const], version > 1 ? [[dot[0], 1] as const] : []];
      return storage.write({ id: version, strict: false, writes: [{ kind: 'key', key, entry, values, drop }] });
    };
    vi.setSystemTime(1e12);
    onTestFinished(() => void vi.useRealTimers());
    await storage.open(vi.fn());
    for (let at = 0; at < 400 && !storage.isAtLimit; at++) await write(`key ${at}`, 1, 500).catch(() => undefined);
    vi.setSystemTime(1e12 + 300_000);
    const rows = count('total_changes()');
    await expect(write('new', 1, 500)).rejects.toThrow('at its limit');
    expect(count('total_changes()')).toBe(rows);
    await expect(write('key 0', 2, 30_000)).rejects.toThrow('at its limit');
    expect(count('count(*) from days')).toBe(1);
    await write('key 0', 2, 400);
    expect([count('count(*) from days'), count('total(length(bytes)) from day_values')]).toEqual([2, 500]);
    await storage.close();
  });

  test.for(['vacuum', 'copy'])(
    '[HOST-13] a migration that is killed in its %s ends at the next opening',
    async (step) => {
      const before = writeEarlierFile(5000);
      const size = sizeOf(path);
      const program = fileURLToPath(new URL('writes.fixture.ts', import.meta.url));
      const child = spawn(process.execPath, [program, path], { stdio: 'ignore' });
      const isInStep = () => (step === 'vacuum' ? sizeOf(`${path}-journal`) > size / 4 : sizeOf(path) > size * 1.05);
      // A timer could miss the step.
      for (const until = Date.now() + 60_000; !isInStep() && Date.now() < until;);
      child.kill('SIGKILL');
      await once(child, 'exit');
      expect(sizeOf(`${path}-journal`)).toBeGreaterThan(0);

      await (await opened()).close();
      expect(readdirSync(folder)).toEqual(['node.sqlite']);
      expect(sizeOf(path)).toBeLessThan(size / 3);
      expect(digest()).toBe(before);
    },
  );

  test('[HOST-13] a file works on a disk that is too full for its migration, and is migrated later', async ({
    skip,
  }) => {
    const mount = (options: string) => spawnSync('mount', ['-t', 'tmpfs', '-o', options, 'tmpfs', folder]).status === 0;
    if (!mount('size=20m')) skip('a small disk needs Linux and root');
    const warn = vi.spyOn(console, 'warn').mockReturnValue();
    try {
      const before = writeEarlierFile(1000);
      const size = sizeOf(path);
      for (const free of [0.03, 0.3, 0.9, 1.05, 1.2, 2]) {
        expect(mount(`remount,size=${Math.round(size * (1 + free))}`)).toBe(true);
        const storage = await opened();
        await storage.write(batchOf(`with ${free}`));
        await storage.close();
        expect(sizeOf(path)).toBeLessThan(size * 1.02);
        expect(digest()).toBe(before);
      }
      expect(warn).toHaveBeenCalledWith(expect.stringContaining('disk is full'));
      expect(sizeOf(path)).toBeLessThan(size / 3);
    } finally {
      warn.mockRestore();
      spawnSync('umount', ['--lazy', folder]);
    }
  });
}
