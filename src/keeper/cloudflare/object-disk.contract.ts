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
  test.for([3, 3.5])(
    '[EDGE-10] a room of format %d opens with its inline values, and is migrated once',
    async (old) => {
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
      for (const id of [1, 2]) await write(id);
      sqlite.exec('update listing set format = ?', old);

      async function lastValue() {
        const found = ObjectDisk.find(sqlite)?.storage(1e9, { snapshotRules: () => undefined });
        await found?.open(vi.fn());
        return (await found?.read({ id: 0, key: 'note', dots: [['abcdefghij', 2]], withEntry: false }))?.values;
      }
      sqlite.exec('pragma query_only = on');
      expect([await lastValue(), format()]).toEqual([[Uint8Array.of(2)], old]);
      sqlite.exec('pragma query_only = off');
      expect([await lastValue(), format()]).toEqual([[Uint8Array.of(2)], 4]);
      const before = changes();
      ObjectDisk.find(sqlite);
      expect(changes()).toBe(before);
      sqlite.exec('update listing set format = 5');
      expect(() => ObjectDisk.find(sqlite)).toThrow('a newer version');
    },
  );
}
