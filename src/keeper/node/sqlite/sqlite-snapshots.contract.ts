/** The tests of snapshots, which sqlite-storage.test.ts runs with a Node.js that has SQLite. */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import type { Write } from '../../../core/storage.ts';
import { openSqlite, withSqlite } from '../../../node/sqlite/sqlite.ts';
import { SqliteStorage } from '../../../node/sqlite/sqlite-storage.ts';
import { beginSnapshot } from '../../../sqlite/snapshots.ts';
import type { Sqlite } from '../../../sqlite/sqlite.ts';
import type { SnapshotQuestion } from '../../../wire/snapshot-messages.ts';
import { hasNews, reapedSetOf } from '../../sqlite/replicas.ts';
import { answerOf } from '../../sqlite/snapshot-answers.ts';
import { expireSnapshots, freeSnapshotValues, hasAvailableSnapshots } from '../../sqlite/snapshot-expiry.ts';
import { damageOf, sizeOf } from './sqlite-check.ts';
import { mergeFiles } from './sqlite-merge.ts';
import { salvage } from './sqlite-salvage.ts';
import { measureSnapshots } from './sqlite-snapshot-copies.ts';

const actor = 'abcdefghij';
const roomBytes = 300_000;

/** The n-th write of a key, which replaces the one before. Without a text, it deletes. */
function writeOf(key: string, n: number, text?: string): Write {
  const values = text === undefined ? [] : [[[actor, n], Buffer.from(`.${text}`).subarray(1)] as const];
  const live = values.map(([dot, { length }]) => ({ dot, size: length, time: 0 }));
  // The core passes no empty value.
  return {
    kind: 'key',
    key,
    entry: { seen: [[actor, 0, [1, n]]], live, hintFor: [] },
    values: text ? values : [],
    drop: [[actor, n - 1]],
  };
}

const setDay = (day: number): void => void vi.setSystemTime((20_000 + day) * 86_400_000);

const sweep = (path: string, days?: number, jumpedAt?: number): void =>
  withSqlite(path, {}, (sqlite) => {
    sqlite.exec('pragma secure_delete = on');
    expireSnapshots(sqlite, days, Date.now(), jumpedAt);
    for (let hasMore = true; hasMore;) hasMore = freeSnapshotValues(sqlite, days, 3);
  });

/** Resolves with the bytes that count for the room's limit. */
async function write(path: string, writes: Write[], days = 5, restoredAt = 0): Promise<number> {
  const guardian = {
    damaged: vi.fn(),
    snapshotRules: () => (days > 0 ? { days, roomBytes, restoredAt } : undefined),
  };
  const storage = new SqliteStorage(path, openSqlite, roomBytes, guardian);
  try {
    await storage.open(vi.fn());
    await storage.write({ id: 1, strict: false, writes });
    return storage.usedBytes ?? Number.NaN;
  } finally {
    await storage.close();
  }
}

const question = { type: 'ask-days', id: 1, bytes: 1e9 } as const;

function textsOf(sqlite: Sqlite, id: string): Record<string, string> {
  const texts: Record<string, string> = {};
  let from: SnapshotQuestion['from'];
  do {
    const answer = answerOf(sqlite, { ...question, day: id, from });
    expect(Buffer.byteLength(JSON.stringify(answer))).toBeLessThan(65_000);
    for (const { key, data } of answer.pieces ?? [])
      texts[key] = (texts[key] ?? '') + (data === undefined ? 'lost' : Buffer.from(data, 'base64url'));
    from = answer.next;
  } while (from);
  return texts;
}

/** The newest first. */
const snapshotsIn = (path: string) =>
  withSqlite(path, {}, (sqlite) => answerOf(sqlite, question).days?.map(({ id }) => textsOf(sqlite, id)));

export function snapshotTests(): void {
  let folder: string;
  let path: string;
  const newPath = (): string => join(mkdtempSync(join(folder, 'file-')), 'node.sqlite');
  beforeEach(() => {
    folder = mkdtempSync(join(tmpdir(), 'tabring-'));
    path = newPath();
    setDay(0);
  });
  afterEach(() => {
    vi.useRealTimers();
    rmSync(folder, { recursive: true });
  });

  test('[DAY-1] each snapshot is a state that the room had, and each state that has lasted a minute has one', async () => {
    const step = fc.record({
      laterMs: fc.constantFrom(1000, 1000, 60_000, 60_000, 86_400_000, 6 * 86_400_000),
      key: fc.constantFrom('a', 'a\0b', 'ä', '\x01'.repeat(1024)),
      length: fc.constantFrom(undefined, 0, 1, 5, 40_000),
    });
    const property = fc.property(fc.array(step, { minLength: 14, maxLength: 14 }), async (steps) => {
      const [file, room, counts] = [newPath(), new Map<string, string>(), new Map<string, number>()];
      const states = new Map<number, Record<string, string>>();
      for (const { laterMs, key, length } of steps) {
        vi.setSystemTime(Date.now() + laterMs);
        const before = Object.fromEntries(room);
        states.set(Date.now(), before);
        const n = (counts.get(key) ?? 0) + 1;
        const text = length === undefined ? undefined : ''.padEnd(length, `${n}abcdef`);
        counts.set(key, n);
        sweep(file, 5);
        await write(file, [writeOf(key, n, text)]);
        if (laterMs >= 60_000 && room.size > 0) expect(snapshotsIn(file)?.[0]).toEqual(before);
        withSqlite(file, {}, (sqlite) => {
          for (const { id, at, bytes } of answerOf(sqlite, question).days ?? []) {
            const [texts, { total }] = [textsOf(sqlite, id), answerOf(sqlite, { ...question, day: id })];
            expect([texts, total]).toEqual([states.get(at), { values: Object.keys(texts).length, bytes }]);
          }
        });
        if (text === undefined) room.delete(key);
        else room.set(key, text);
      }
    });
    await fc.assert(property, { seed: 1, numRuns: 8 });
  });

  test('[DAY-1] a restore does not wait for the minute, and a flood of deletes makes few snapshots', async () => {
    await write(path, [writeOf('a', 1, 'tea')]);
    await write(path, [writeOf('a', 2, 'rum')]);
    vi.setSystemTime(Date.now() + 1000);
    await write(path, [writeOf('a', 3, 'tea')], 5, Date.now());
    await write(path, [writeOf('a', 4, 't')], 5, Date.now());
    await write(path, [writeOf('a', 5)], 5, Date.now());
    expect(snapshotsIn(path)).toEqual([{ a: 't' }, { a: 'rum' }]);
    for (let n = 1; n < 20; n++) await write(path, [writeOf('job', n, n % 2 ? 'to do' : undefined)]);
    expect(snapshotsIn(path)).toHaveLength(4);
  });

  test('[DAY-3] a snapshot reads and writes only what has changed, also after all others have expired', async () => {
    await write(
      path,
      Array.from({ length: 200 }, (_, at) => writeOf(`${at}`, 1, 'tea')),
    );
    setDay(1);
    await write(path, [writeOf('7', 2, 'rum')]);
    setDay(9);
    sweep(path, 5);
    withSqlite(path, {}, (sqlite) => {
      expect(hasAvailableSnapshots(sqlite)).toBe(false);
      const read = vi.fn(() => 1);
      Object(sqlite).function('read', { varargs: true }, read);
      sqlite.exec('create temp view bytes as select rowid, * from main.bytes where read(key)');
      beginSnapshot(sqlite, 5, Date.now());
      expect(read.mock.calls.length).toSatisfy((rows: number) => rows > 0 && rows < 20);
      expect(Object(sqlite.prepare('select total_changes() as rows').get()).rows).toBeLessThan(6);
    });
    expect(snapshotsIn(path)?.map((texts) => [Object.keys(texts).length, texts[7]])).toEqual([[200, 'rum']]);
  });

  test('[DAY-1] a snapshot has empty values, also those that an earlier build has stored without a row', async () => {
    await write(path, [writeOf('old', 1, '')], 0);
    withSqlite(path, {}, (sqlite) => sqlite.exec('delete from bytes'));
    await write(path, [writeOf('new', 1, '')], 0);
    expect(damageOf(path)).toBeUndefined();
    setDay(1);
    await write(path, [writeOf('old', 2), writeOf('new', 2)]);
    expect(snapshotsIn(path)).toEqual([{ old: '', new: '' }]);
  });

  test('[DAY-1] a wipe is recorded after the clock has gone back', async () => {
    setDay(900);
    await write(path, [writeOf('a', 1, 'tea')]);
    setDay(1);
    await write(path, [writeOf('a', 2)]);
    expect(snapshotsIn(path)).toEqual([{ a: 'tea' }]);
  });

  test('[DAY-2] [DAY-3] filling and emptying a room ends no snapshot, and stays within the bound', async () => {
    await write(path, [writeOf('a', 1, 'tea'), writeOf('b', 1, 'rum')]);
    setDay(1);
    const removal: Write = { kind: 'key', key: 'b', entry: undefined, values: [], drop: [] };
    await write(path, [writeOf('a', 1, 'under the same dot'), removal]);
    for (let n = 1; n < 40; n++) {
      setDay(1 + n / 8);
      sweep(path, 5);
      await write(path, [writeOf('junk', n, 'x'.repeat(250_000))], 5, Date.now());
    }
    expect(snapshotsIn(path)?.at(-1)).toEqual({ a: 'tea', b: 'rum' });
    expect(sizeOf(path)).toBeLessThan((3 * 5 + 4) * roomBytes);
    await expect(write(path, [writeOf('more', 1, 'x'.repeat(50_000))])).rejects.toMatchObject({ kind: 'full' });
  });

  test('a write that is far too large is refused before it costs a snapshot', async () => {
    await write(path, [writeOf('a', 1, 'tea')]);
    const before = snapshotsIn(path);
    setDay(1);
    const newKey = { ...writeOf('b', 1, 'x'.repeat(2 * roomBytes)), drop: [] };
    await expect(write(path, [newKey])).rejects.toMatchObject({ kind: 'full' });
    expect(snapshotsIn(path)).toEqual(before);
  });

  test('[DAY-2] a date on which the room is replaced many times keeps its first snapshots and its latest', async () => {
    for (let n = 1; n <= 20; n++) {
      setDay(n / 100);
      await write(path, [writeOf('a', n, `${n}`), writeOf('junk', n, 'x'.repeat(100_000))]);
    }
    expect(snapshotsIn(path)?.map(({ a }) => a)).toEqual(['19', '18', '17', '3', '2', '1']);
    expect(snapshotsIn(path)?.every(({ junk }) => junk?.length === 100_000)).toBe(true);
    expect(sizeOf(path)).toBeLessThan(3 * roomBytes);
  });

  test('[DAY-3] a value is stored once, frees the room when it is deleted, and goes with its last snapshot', async () => {
    await write(path, [writeOf('photo', 1, 'pixel'.repeat(40_000))]);
    const size = sizeOf(path);
    for (const day of [1, 2, 3]) {
      setDay(day);
      await write(path, [writeOf('a', day, 'tea')]);
    }
    expect(await write(path, [writeOf('photo', 2)])).toBeLessThan(40_000);
    expect(sizeOf(path)).toBeLessThan(size + 10_000);
    setDay(8);
    sweep(path, 5);
    expect(await write(path, [writeOf('a', 4)])).toBeGreaterThan(20_000);
    expect(readFileSync(path).includes('pixel')).toBe(false);
  });

  test('[DAY-1] a room that is filled and wiped on one date has a snapshot from before the wipe', async () => {
    await write(path, [writeOf('a', 1, 'tea'), writeOf('b', 1, 'rum'), writeOf('note', 1, 'Buy')]);
    for (const key of ['a', 'b']) await write(path, [writeOf(key, 2)]);
    await write(path, [writeOf('note', 2, 'Buy gin')]);
    setDay(1 / 16);
    await write(path, [writeOf('note', 3, '')]);
    expect(snapshotsIn(path)).toEqual([{ note: 'Buy gin' }, { a: 'tea', b: 'rum', note: 'Buy' }]);
  });

  test('[DAY-2] many snapshots push none out of the list', async () => {
    await write(path, [writeOf('a', 1, 'tea')]);
    withSqlite(path, {}, (sqlite) => {
      sqlite.exec('begin');
      for (let n = 0; n < 700; n++) beginSnapshot(sqlite, 5, Date.now());
      const { days = [], next } = answerOf(sqlite, question);
      const all = days.concat(answerOf(sqlite, { ...question, from: next }).days ?? []);
      expect(new Set(all.map(({ id }) => id)).size).toBe(700);
    });
  });

  test.each([
    ['when their time is over', undefined, 6],
    ['at once with 0 days', 0, 1],
  ])('[DAY-3] without the option, snapshots stay whole, and go %s', async (_, days, today) => {
    await write(path, [writeOf('a', 1, 'tea'), writeOf('b', 1, 'rum')]);
    setDay(1);
    await write(path, [writeOf('a', 2)]);
    await write(path, [writeOf('b', 2), writeOf('c', 1, 'green tea')], 0);
    await write(path, [writeOf('c', 2)], 0);
    await new SqliteStorage(path, openSqlite, roomBytes, { damaged: vi.fn() }).destroy();
    sweep(path);
    expect([snapshotsIn(path), readFileSync(path).includes('green tea')]).toEqual([[{ a: 'tea', b: 'rum' }], false]);
    setDay(today);
    sweep(path, days);
    expect(snapshotsIn(path)).toEqual([]);
  });

  test('[DAY-7] a clock that jumps again and again leaves a bounded number of snapshots', async () => {
    for (let n = 1; n <= 10; n++) {
      setDay(100 * n);
      await write(path, [writeOf('a', n, `${n}`)]);
      sweep(path, 5, Date.now());
    }
    expect(
      snapshotsIn(path)
        ?.map(({ a }) => a)
        .join(),
    ).toBe('9,8,7,6,5,4');
  });

  test('[KEEP-33] a zeroed page at the end of a long value is damage, and costs only that value', async () => {
    const long = writeOf('a', 1, 'the end'.padStart(9000));
    await write(path, [long, writeOf('b', 1, 'rum'.repeat(3000))], 0);
    await write(path, [Object.assign(long, { values: [] })], 0);
    const [bytes, target] = [readFileSync(path), newPath()];
    const at = Math.floor(bytes.indexOf('the end') / 4096) * 4096;
    writeFileSync(path, bytes.fill(0, at, at + 4096));
    expect(damageOf(path)).toMatch('checksum');
    await salvage(path, target);
    const keys = withSqlite(target, {}, (sqlite) => sqlite.prepare('select cast(key as text) as key from bytes').all());
    expect([damageOf(target), keys]).toEqual([undefined, [{ key: 'b' }]]);
  });

  test.each(['green tea', 'white rum'])(
    '[KEEP-33] a changed byte of %s is damage, also after a merge, and a backup repairs it',
    async (text) => {
      const [merged, saved, repaired] = [newPath(), newPath(), newPath()];
      await write(path, [writeOf('a', 1, 'green tea'), writeOf('b', 1, 'white rum')]);
      await write(path, [writeOf('a', 2)]);
      await mergeFiles([{ path }], merged);
      for (const file of [path, merged]) {
        const [damaged, bytes] = [newPath(), readFileSync(file)];
        bytes.write('X', bytes.indexOf(text));
        writeFileSync(damaged, bytes);
        expect(damageOf(damaged)).toMatch('checksum');
        if (file === path) await salvage(damaged, saved);
      }
      expect(JSON.stringify(snapshotsIn(saved))).toMatch('lost');
      await mergeFiles([{ path: saved }, { path }], repaired);
      expect(snapshotsIn(repaired)).toEqual([{ a: 'green tea', b: 'white rum' }]);
    },
  );

  test('a delete that only the reaped set remembers holds against an old backup', async () => {
    const [backup, empty] = [newPath(), newPath()];
    const isNews = (copy: string, room: string, until?: number) =>
      withSqlite(copy, {}, (a) => withSqlite(room, {}, (b) => hasNews(a, b, Date.now(), until)));
    await write(backup, [writeOf('a', 1, 'tea')], 0);
    for (const file of [path, empty]) await write(file, [], 0);
    withSqlite(path, {}, (sqlite) => {
      const reaped = reapedSetOf(sqlite);
      reaped.add(reaped.lacking('a', [[actor, 0, [1, 2]]], 0));
      reaped.save(true);
    });
    expect([isNews(backup, path), isNews(path, backup), isNews(backup, empty)]).toEqual([false, true, true]);
    // A room that never had the value needs the delete too, unless it may be a revoked device's.
    expect([isNews(path, empty), isNews(path, empty, 0), isNews(path, path)]).toEqual([true, false, false]);
    for (const paths of [
      [path, backup],
      [backup, path],
    ]) {
      const merged = newPath();
      await mergeFiles(
        paths.map((path) => ({ path })),
        merged,
      );
      expect(withSqlite(merged, {}, (sqlite) => sqlite.prepare('select * from bytes').all())).toEqual([]);
    }
  });

  test('[DAY-5] a merge keeps the snapshots of each file apart, also if it is repeated', async () => {
    const [twin, once, twice, long] = [newPath(), newPath(), newPath(), 'x'.repeat(100_000)];
    await write(path, [writeOf('a', 1, long), writeOf('b', 1, 'rum')]);
    await write(twin, [writeOf('c', 1, 'gin')]);
    setDay(1);
    await write(path, [writeOf('d', 1, 'ale')]);
    await write(twin, [writeOf('a', 2)]);
    await mergeFiles([{ path }, { path: twin }], once);
    await mergeFiles([{ path: once }, { path: twin }], twice);
    withSqlite(twice, {}, measureSnapshots);
    setDay(2);
    expect(await write(twice, [writeOf('b', 2), writeOf('c', 2)])).toBeLessThan(40_000);
    expect(snapshotsIn(twice)).toEqual([{ b: 'rum', c: 'gin', d: 'ale' }, { a: long, b: 'rum' }, { c: 'gin' }]);
  });

  test('[DAY-5] a zeroed page costs a snapshot only what stood on it', async () => {
    await write(path, [writeOf('a', 1, 'tea'), writeOf('b', 1, 'rum')]);
    setDay(1);
    await write(path, [writeOf('a', 2)]);
    const [whole, saved] = [readFileSync(path), [] as unknown[]];
    for (let at = 0; at < whole.length; at += 4096) {
      const target = newPath();
      writeFileSync(path, Buffer.from(whole).fill(0, at, at + 4096));
      await salvage(path, target);
      saved.push(snapshotsIn(target));
    }
    const harmed = saved.filter((snapshots) => JSON.stringify(snapshots) !== '[{"a":"tea","b":"rum"}]');
    expect(harmed).toEqual([[], [{ a: 'tea', b: 'lost' }], [], [{}]]);
  });
}
