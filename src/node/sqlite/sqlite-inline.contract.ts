/** The tests of inline values, which sqlite-storage.test.ts runs with a Node.js that has SQLite. */
import * as fc from 'fast-check';
import { afterEach, expect, test, vi } from 'vitest';
import { StorageFailure } from '../../api/ports.ts';
import type { Dot } from '../../core/ids.ts';
import { isInSnapshotSql, ofRoomSql } from '../../sqlite/snapshots.ts';
import { numberOf, tables } from '../../sqlite/sqlite.ts';
import { type Disk, SqlStorage } from '../../sqlite/storage.ts';
import { openSqlite } from './sqlite.ts';

const actor = 'abcdefghij';

/** A keeper's room in memory, with snapshots. */
async function openRoom(billsRows: boolean) {
  const sqlite = openSqlite(':memory:');
  for (const [name, columns] of tables) sqlite.exec(`create table ${name} (${columns})`);
  const disk: Disk = {
    name: 'the room',
    keeper: { billsRows, snapshotRules: () => ({ days: 5, roomBytes: 1e9, restoredAt: 0 }) },
    connect: () => ({ sqlite, statements: new Map(), transact: (_, write) => write(), close: vi.fn() }),
    afterTurn: queueMicrotask,
    failureOf: (error) => StorageFailure.of(error),
    mayLackSpace: () => true,
    destroy: vi.fn(),
  };
  let storage: SqlStorage;
  let count = 0;
  const versions = new Map<string, { dot: Dot; size: number; time: number }[]>();
  const dotsOf = (key: string): Dot[] => (versions.get(key) ?? []).map(({ dot }) => dot);
  const room = {
    sqlite,
    /** Without a `close` before it, this is a restart after a crash. */
    async open() {
      storage = new SqlStorage(disk, 1e9);
      await storage.open(vi.fn());
    },
    close: () => storage.close(),
    write(key: string, kind: 'add' | 'replace' | 'delete' | 'forget', text: string) {
      const [dot, value]: [Dot, Uint8Array] = [[actor, ++count], new TextEncoder().encode(text)];
      const added = kind === 'add' || kind === 'replace' ? [{ dot, size: value.length, time: 0 }] : [];
      const drop = kind === 'add' ? [] : dotsOf(key);
      const live = kind === 'add' ? [...(versions.get(key) ?? []), ...added] : added;
      versions.set(key, live);
      const entry = kind === 'forget' ? undefined : ({ seen: [[actor, 0, [1, count]]], live, hintFor: [] } as const);
      const values = added.map(() => [dot, value] as const);
      return storage.write({ id: count, strict: true, writes: [{ kind: 'key', key, entry, values, drop }] });
    },
    async read(key: string) {
      const { values } = await storage.read({ id: 0, key, dots: dotsOf(key), withEntry: false });
      return values.map((value) => value && new TextDecoder().decode(value));
    },
  };
  await room.open();
  return room;
}

export function inlineTests(): void {
  afterEach(() => void vi.useRealTimers());

  test('[EDGE-10] a key that keeps changing writes one row a commit, and can be read after a crash without a write', async () => {
    vi.setSystemTime(1e12);
    const room = await openRoom(true);
    const changes = () => numberOf(room.sqlite, 'select total_changes()');
    for (const text of ['a', 'b']) await room.write('yjs/notes/1', 'replace', text);
    const before = changes();
    for (const text of 'cdef') await room.write('yjs/notes/1', text === 'e' ? 'replace' : 'add', text);
    expect(changes() - before).toBe(4);
    room.sqlite.exec('pragma query_only = on');
    await room.open();
    expect(await room.read('yjs/notes/1')).toEqual(['e', 'f']);
    await room.close();
  });

  test('[EDGE-10] inline values change no read, no snapshot and no table of a closed room', async () => {
    const step = fc.record({
      laterMs: fc.constantFrom(200, 200, 200, 200, 3000, 60_000),
      key: fc.constantFrom('a\0ä', 'yjs/notes/1'),
      kind: fc.constantFrom('add', 'add', 'replace', 'replace', 'delete', 'forget'),
      length: fc.constantFrom(3, 3, 50, 9000),
      crashes: fc.boolean(),
    });
    const contents = [
      'select hex(key), entry from entries order by 1',
      'select hex(key), dot, hex(bytes) from bytes order by 1, 2',
      "select name from meta where name like 'inline%'",
      `select at, hex(key), dot, count, size, hex(ifnull(v.bytes, (select b.bytes ${ofRoomSql()})))
        from days join day_values v on ${isInSnapshotSql('number')} order by 1, 2, 3`,
    ];
    const property = fc.property(fc.array(step, { minLength: 20, maxLength: 20 }), async (steps) => {
      const run = async (billsRows: boolean): Promise<unknown[]> => {
        vi.setSystemTime(1e12);
        const [room, seen] = [await openRoom(billsRows), [] as unknown[]];
        await room.write('first', 'add', 'first');
        for (const [at, { laterMs, key, kind, length, crashes }] of steps.entries()) {
          vi.setSystemTime(Date.now() + laterMs);
          await room.write(key, kind, `${at}`.padEnd(length));
          if (crashes) await room.open();
          seen.push(await room.read(key));
        }
        await room.close();
        return [...seen, ...contents.map((sql) => room.sqlite.prepare(sql).all())];
      };
      expect(await run(true)).toEqual(await run(false));
    });
    await fc.assert(property, { numRuns: 30 });
  });
}
