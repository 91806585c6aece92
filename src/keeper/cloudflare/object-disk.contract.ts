/** The tests of a room's format, which sqlite-storage.test.ts runs with a Node.js that has SQLite. */
import { expect, onTestFinished, test, vi } from 'vitest';
import type { Dot } from '../../core/ids.ts';
import { numberOf, type Sqlite } from '../../sqlite/sqlite.ts';
import { ObjectDisk } from './object-disk.ts';
import { ObjectSqlite } from './object-sqlite.ts';

function asObject(sqlite: Sqlite): ObjectSqlite {
  const exec = (sql: string, ...values: unknown[]) => {
    const isScript = sql.includes(';');
    if (isScript) sqlite.exec(sql);
    const rows = isScript ? [] : sqlite.prepare(sql).all(...values);
    return { toArray: () => rows.map((row) => Object(row)) };
  };
  const unused = { getAlarm: vi.fn(), setAlarm: vi.fn(), deleteAlarm: vi.fn(), deleteAll: vi.fn() };
  return new ObjectSqlite({ ...unused, sql: { databaseSize: 0, exec }, transactionSync: (work) => work() });
}

export function objectDiskTests(open: (path: string) => Sqlite): void {
  test('[EDGE-10] only a room with inline values has a format that 1.3.0 refuses, at no row per commit', async () => {
    vi.setSystemTime(1e12);
    onTestFinished(() => void vi.useRealTimers());
    const sqlite = asObject(open(':memory:'));
    const record = { app: '', room: 'kitchen', usedAt: 0, keys: 0 };
    const disk = ObjectDisk.create(sqlite, { id: 'id', name: 'kitchen', version: 1, record });
    const storage = disk.storage(1e9, { snapshotRules: () => undefined });
    const format = () => numberOf(sqlite, 'select format from listing');
    const changes = () => numberOf(sqlite, 'select total_changes()');
    const write = (id: number) => {
      const dot: Dot = ['abcdefghij', id];
      const entry = { seen: [[dot[0], 0, [1, id]]], live: [{ dot, size: 1, time: 0 }], hintFor: [] } as const;
      const values = [[dot, Uint8Array.of(id)] as const];
      const drop: Dot[] = [[dot[0], id - 1]];
      return storage.write({ id, strict: true, writes: [{ kind: 'key', key: 'note', entry, values, drop }] });
    };
    await storage.open(vi.fn());
    await write(1);
    expect(format()).toBe(3);
    await write(2);
    expect(format()).toBeGreaterThan(3);
    const before = changes();
    await write(3);
    expect(changes() - before).toBe(1);
    disk.save({ ...record, keys: 1 });
    expect(format()).toBeGreaterThan(3);
    expect(ObjectDisk.find(sqlite)?.listing.record.keys).toBe(1);
    await storage.close();
    expect(format()).toBe(3);
    sqlite.exec('update listing set format = 4');
    expect(() => ObjectDisk.find(sqlite)).toThrow('a newer version');
  });
}
