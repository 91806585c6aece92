/** If this Node.js has no SQLite, a newer one runs this file. The long suite provides it (scripts/install-programs.mjs). */
import { spawn } from 'node:child_process';
import { copyFileSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { fileURLToPath } from 'node:url';
import { describe, expect, test } from 'vitest';
import { objectDiskTests } from '../../keeper/cloudflare/object-disk.contract.ts';
import { damageTests } from '../../keeper/node/sqlite/sqlite-damage.contract.ts';
import { snapshotTests } from '../../keeper/node/sqlite/sqlite-snapshots.contract.ts';
import type { Sqlite } from '../../sqlite/sqlite.ts';
import { storageContract } from '../../testing/storage.contract.ts';
import { expectOfflineList } from './offline-list.fixture.ts';
import { openSqlite } from './sqlite.ts';
import { inlineTests } from './sqlite-inline.contract.ts';
import { SqliteStorage } from './sqlite-storage.ts';
import { tableTests } from './sqlite-tables.contract.ts';
import { batchOf } from './writes.fixture.ts';

const folder = (): string => mkdtempSync(join(tmpdir(), 'tabring-'));

storageContract('SQLite', () => {
  const path = join(folder(), 'node.sqlite');
  let last: SqliteStorage | undefined;
  let sqlite: Sqlite | undefined;
  const open = (path: string): Sqlite => {
    sqlite = openSqlite(path);
    return sqlite;
  };
  /** SQLite reports a fault at the first request. */
  const ask = (): void => void last?.read({ id: 0, key: 'k', dots: [], withEntry: true }).catch(() => undefined);
  return {
    storage: () => {
      last = new SqliteStorage(path, open);
      return last;
    },
    // Makes SQLite refuse each commit.
    fill: () => {
      if (sqlite === undefined) return;
      const exec = sqlite.exec.bind(sqlite);
      sqlite.exec = (sql) => {
        if (sql === 'commit') throw Object.assign(new Error('database or disk is full'), { errcode: 13 });
        exec(sql);
      };
    },
    free: () => Reflect.deleteProperty(Object(sqlite), 'exec'),
    lose: () => {
      sqlite?.close();
      ask();
    },
    wipe: async () => {
      for (const end of ['', '-wal']) rmSync(path + end, { force: true });
      await last?.write({ id: 0, writes: [], strict: false }).catch(() => undefined);
    },
  };
});

describe('the tables', tableTests);
describe('damaged and shared files', damageTests);
describe('snapshots', snapshotTests);
describe('inline values', inlineTests);
describe('a Durable Object', () => objectDiskTests(openSqlite));

describe('SQLite', () => {
  const keysOf = async (path: string): Promise<string[]> => {
    const storage = new SqliteStorage(path, openSqlite);
    const { entries, rest = [] } = await storage.open(() => undefined);
    const keys = entries.map(([key]) => key);
    for await (const more of rest) keys.push(...more.map(([key]) => key));
    await storage.close();
    return keys;
  };

  test('[STO-1] a process that is killed while it writes has lost nothing that it acknowledged', async () => {
    const path = join(folder(), 'node.sqlite');
    const program = fileURLToPath(new URL('writes.fixture.ts', import.meta.url));
    const child = spawn(process.execPath, [program, path], {
      stdio: ['ignore', 'pipe', 'inherit'],
    });
    const acked: string[] = [];
    for await (const line of createInterface(child.stdout)) if (acked.push(line) === 300) child.kill('SIGKILL');
    expect(acked.length).toBeGreaterThan(299);
    const kept = new Set(await keysOf(path));
    expect(acked.filter((key) => !kept.has(key))).toEqual([]);
  });

  test.each([
    { since: 'nothing', runs: ['a'], loaded: 0 },
    { since: 'a merge', loaded: 1 },
    { since: 'a write', runs: ['a'], loaded: 2 },
    { since: 'a write after an opening on a full disk', runs: ['a'], loaded: 2 },
  ])('[WAKE-2] with $since since its summary, a file opens with $loaded entries', async ({ since, runs, loaded }) => {
    let refusals = 0;
    const storage = new SqliteStorage(join(folder(), 'node.sqlite'), (path) => {
      const sqlite = openSqlite(path);
      const exec = sqlite.exec.bind(sqlite);
      sqlite.exec = (sql) => {
        if (sql === 'commit' && refusals-- > 0) throw Object.assign(new Error('the disk is full'), { errcode: 13 });
        exec(sql);
      };
      return sqlite;
    });
    const reopen = () => storage.close().then(() => storage.open(() => undefined));
    const { epoch } = await reopen();
    const alive = { uptime: 0, at: 0, summary: { epoch }, ...(runs && { runs }) };
    await storage.write(batchOf('first'));
    await storage.write({ id: 2, strict: false, writes: [{ kind: 'alive', alive }] });
    refusals = Number(since.includes('full'));
    if (since.includes('write')) await reopen().then(() => storage.write(batchOf('second')));
    expect((await reopen()).entries).toHaveLength(loaded);
    await storage.close();
  });

  test('a list works offline after a reopening', async () => {
    const path = join(folder(), 'node.sqlite');
    await expectOfflineList(() => new SqliteStorage(path, openSqlite));
  });

  test('soon after a write, the file alone has it', async () => {
    const [path, copy] = [join(folder(), 'node.sqlite'), join(folder(), 'copy.sqlite')];
    const storage = new SqliteStorage(path, openSqlite);
    await storage.open(() => undefined);
    await storage.write(batchOf('k'));
    const keysOfCopy = () => {
      copyFileSync(path, copy);
      return keysOf(copy);
    };
    await expect.poll(keysOfCopy, { interval: 300 }).toEqual(['k']);
    await storage.close();
  });

  test('[STO-1] on macOS, a commit flushes the cache of the drive', async () => {
    let sqlite: Sqlite | undefined;
    const storage = new SqliteStorage(join(folder(), 'node.sqlite'), (path) => {
      sqlite = openSqlite(path);
      return sqlite;
    });
    await storage.open(() => undefined);
    expect(sqlite?.prepare('pragma fullfsync').get()).toEqual({ fullfsync: 1 });
    await storage.close();
  });

  test('[STO-7] keys of all kinds come back, the first of many at once', async () => {
    const path = join(folder(), 'node.sqlite');
    const storage = new SqliteStorage(path, openSqlite);
    await storage.open(() => undefined);
    const keys = ['a\0b', 'a\0c', '\uFEFFbom', '😀', ...Array.from({ length: 12_000 }, (_, at) => `key ${at}`)];
    await Promise.all(keys.map((key) => storage.write(batchOf(key))));
    await storage.close();
    expect((await keysOf(path)).toSorted()).toEqual(keys.toSorted());
  });

  test('[SIG-4] the host’s notes and the token are there after opening again', async () => {
    const path = join(folder(), 'below', 'node.sqlite');
    const storage = new SqliteStorage(path, openSqlite);
    storage.setNote('secret', 'a');
    const { token } = storage;
    await storage.close();
    const again = new SqliteStorage(path, openSqlite);
    expect([again.note('secret'), again.note('other'), again.token]).toEqual(['a', undefined, token]);
    expect(token).toHaveLength(24);
    await again.close();
  });

  test('[STO-2] a file that cannot be used is refused with the cause, and left as it was', async () => {
    const refusal = (path: string) =>
      new SqliteStorage(path, openSqlite)
        .open(() => undefined)
        .then(
          () => 'opened',
          (error: Error) => error.message,
        );
    const path = join(folder(), 'node.sqlite');
    const storage = new SqliteStorage(path, openSqlite);
    await storage.open(() => undefined);
    expect(await refusal(path)).toMatch(/another process has .*node.sqlite open/);
    await storage.write(batchOf('k'));
    await storage.close();
    const sqlite = openSqlite(path);
    sqlite.exec('pragma user_version = 1000');
    sqlite.close();
    expect(await refusal(path)).toMatch(/a newer version of Tabring/);
    writeFileSync(path, 'no database '.repeat(1000));
    expect(await refusal(path)).toMatch(/is damaged: move it away/);
    expect(readFileSync(path, 'utf8')).toMatch(/^no database/);
    expect(await refusal(tmpdir())).toMatch(/cannot be opened/);
    expect(await refusal(join(path, 'node.sqlite'))).toMatch(/cannot be opened/);
  });
});
