import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { StorageFailure, type StoragePort } from '../api/ports.ts';
import type { Entry, Found, Opened, StoredEntries, WriteBatch } from '../core/storage.ts';
import { MemoryDisk, MemoryStorage } from '../testing/memory-storage.ts';
import { DriverAlarms } from './alarms.ts';
import { Deadlines } from './deadlines.ts';
import { DriverDisk } from './disk.ts';
import { timerClock } from './timer-clock.ts';

beforeEach(() => {
  vi.useFakeTimers();
});

afterEach(() => {
  vi.useRealTimers();
});

const sound: Entry = {
  seen: [['aaaaaaaaaa', 0, [1, 1]]],
  live: [{ dot: ['aaaaaaaaaa', 1], size: 1, time: 0 }],
  hintFor: [],
};

/** Opens a disk whose data are not as they were written. */
async function openedWith(
  stored: object,
): Promise<{ opened: Opened; alarms: DriverAlarms; disk: DriverDisk; answers: Found[] }> {
  const storage = new MemoryStorage();
  const open = storage.open.bind(storage);
  storage.open = async (onLost) => ({ ...(await open(onLost)), ...stored });
  storage.read = async () => ({ entry: sound, values: [], ...stored });
  const deadlines = new Deadlines(timerClock());
  const alarms = new DriverAlarms(deadlines, () => undefined);
  const answers: Found[] = [];
  const disk = new DriverDisk(storage, deadlines, alarms, {
    opened: () => undefined,
    entries: () => undefined,
    ended: () => undefined,
    read: (_id, found) => answers.push(found),
    cleared: () => undefined,
  });
  return { opened: await disk.open(), alarms, disk, answers };
}

test.each([
  ['no object', 7],
  ['nothing that an entry has', {}],
  ['names of another build', { clocks: [], owners: [] }],
  ['a version that is none', { ...sound, live: [null] }],
  ['a version that nobody has seen', { ...sound, seen: [] }],
  ['a time that is none', { ...sound, seen: [['aaaaaaaaaa', 'today', [1, 1]]] }],
  ['a writer that nobody is', { ...sound, seen: [['s.1', 0, [1, 1]]], live: [] }],
  ['the same version twice', { ...sound, live: [sound.live[0], sound.live[0]] }],
  ['a hint for nobody', { ...sound, hintFor: [null] }],
  ['an entry of an earlier build, with a context that is none', { versions: [{ context: [] }], hintFor: [] }],
])('[STO-14] an entry that is damaged is left out at opening, and told of: %s', async (_, damaged) => {
  const { opened, alarms } = await openedWith({
    entries: [
      ['damaged', damaged],
      ['sound', sound],
    ],
  });
  expect(opened.entries).toEqual([['sound', sound]]);
  expect(alarms.list()).toMatchObject([{ code: 'records-lost', message: expect.stringMatching(/^1 of/) }]);
});

test('[STO-7] entries that follow an opening come in parts, without damaged ones', async () => {
  const memory = new MemoryDisk();
  const storage = new MemoryStorage(memory);
  const open = storage.open.bind(storage);
  let go = (): void => undefined;
  async function* rest(): AsyncGenerator<StoredEntries> {
    yield [
      ['a', sound],
      ['', sound],
    ];
    await new Promise<void>((resolve) => {
      go = resolve;
    });
    yield [['b', sound]];
  }
  storage.open = async (onLost) => ({ ...(await open(onLost)), rest: rest() });
  const deadlines = new Deadlines(timerClock());
  const alarms = new DriverAlarms(deadlines, () => undefined);
  const told: unknown[] = [];
  const disk: DriverDisk = new DriverDisk(storage, deadlines, alarms, {
    opened: ({ rest }) => {
      told.push('opened');
      if (rest) void disk.readRest(rest);
    },
    entries: (entries, more) => told.push([entries.map(([key]) => key).join(), more]),
    ended: () => undefined,
    read: () => undefined,
    cleared: () => undefined,
  });
  const { rest: first } = await disk.open();
  if (first) void disk.readRest(first);
  await vi.advanceTimersByTimeAsync(1);
  expect([told.splice(0), alarms.list()]).toMatchObject([[['a', true]], [{ code: 'records-lost' }]]);
  const late = go;
  memory.lose();
  await vi.advanceTimersByTimeAsync(1);
  late();
  await vi.advanceTimersByTimeAsync(1);
  expect(told.splice(0)).toEqual(['opened', ['a', true]]);
  go();
  await vi.advanceTimersByTimeAsync(1);
  expect(told).toEqual([
    ['b', true],
    ['', false],
  ]);
});

test('[STO-4] an entry under an invalid key is left out', async () => {
  const entries = [
    ['', sound],
    ['a\ud800', sound],
    ['k'.repeat(1701), sound],
    ['key', sound],
  ];
  const { opened, alarms } = await openedWith({ entries });
  expect(opened.entries).toEqual([['key', sound]]);
  expect(alarms.list()).toMatchObject([{ code: 'records-lost', message: expect.stringMatching(/^3 of/) }]);
});

test('[STO-4] [RING-2] damaged events of a history are left out, and the rest stands', async () => {
  const leave = { stamp: [1, 'aaaaaaaaaaaa'], kind: 'leave', node: 'bbbbbbbbbbbb' };
  const alive = { uptime: 1, at: 2 };
  const whole = await openedWith({ history: [leave], alive });
  expect([whole.opened.history, whole.opened.alive, whole.alarms.list()]).toEqual([[leave], alive, []]);
  const damaged = await openedWith({ history: [leave, { ...leave, node: 7 }], alive: { uptime: 'long' } });
  expect([damaged.opened.history, damaged.opened.alive]).toEqual([[leave], undefined]);
  expect(damaged.alarms.list()).toMatchObject([
    { code: 'history-mended', message: expect.stringContaining('(1 of them)') },
  ]);
});

test('[STO-4] unknown stored fields are not handed on', async () => {
  const more = { ...sound, later: 1, live: sound.live.map((version) => ({ ...version, later: 1 })) };
  const { opened, alarms } = await openedWith({ entries: [['key', more]] });
  expect([opened.entries, alarms.list()]).toEqual([[['key', sound]], []]);
});

test('[STO-4] damaged parts of a read are answered as lost', async () => {
  const { disk, answers } = await openedWith({
    entry: { ...sound, live: 'x' },
    values: [Uint8Array.of(1), 'x', undefined],
  });
  const dots = [1, 2, 3].map((seq) => ['s.1', seq] as const);
  disk.read({ id: 1, key: 'cart', dots, withEntry: true });
  await vi.advanceTimersByTimeAsync(1);
  expect(answers).toEqual([{ entry: undefined, values: [Uint8Array.of(1), undefined, undefined] }]);
});

/** A disk whose present connection has gone bad. The next one is good, unless all are bad. */
class BadConnections extends MemoryStorage {
  bad: 'this one' | 'all' | 'none' = 'none';
  /** How a bad connection answers. */
  manner: 'refuse' | 'hang' = 'refuse';
  openings = 0;

  override async open(onLost: () => void): Promise<Opened> {
    this.openings++;
    if (this.bad === 'this one') this.bad = 'none';
    if (this.manner === 'hang') await this.#fails();
    return super.open(onLost);
  }
  override async write(batch: WriteBatch): Promise<void> {
    await this.#fails();
    return super.write(batch);
  }
  async #fails(): Promise<void> {
    if (this.bad === 'none') return;
    if (this.manner === 'hang') await new Promise(() => undefined);
    throw new StorageFailure('failed', 'UnknownError');
  }
}

async function overBad() {
  const storage = new BadConnections();
  const deadlines = new Deadlines(timerClock());
  const alarms = new DriverAlarms(deadlines, () => undefined);
  const ended: boolean[] = [];
  const disk = new DriverDisk(storage, deadlines, alarms, {
    opened: () => undefined,
    entries: () => undefined,
    ended: (_, complete) => ended.push(complete),
    read: () => undefined,
    cleared: () => undefined,
  });
  await disk.open();
  let id = 0;
  const write = (): void => disk.write({ id: ++id, writes: [{ kind: 'epoch', epoch: id }], strict: true });
  return { storage, disk, alarms, ended, write };
}

test('[STO-2] a database that keeps refusing work is opened again', async () => {
  const { storage, alarms, ended, write } = await overBad();
  storage.bad = 'this one';
  write();
  await vi.advanceTimersByTimeAsync(900);
  expect([ended, alarms.list().map(({ code }) => code)]).toEqual([[false], ['storage-failed']]);
  await vi.advanceTimersByTimeAsync(200);
  expect(storage.openings).toBe(2);
  write();
  await vi.advanceTimersByTimeAsync(1);
  expect([ended, alarms.list()]).toEqual([[false, true], []]);
});

test('[STO-2] so again and again, ever more slowly, while the alarm lasts', async () => {
  const { storage, alarms, write } = await overBad();
  storage.bad = 'all';
  const openings: number[] = [];
  for (let second = 0; second < 120; second++) {
    write();
    await vi.advanceTimersByTimeAsync(1000);
    expect(alarms.list().map(({ code }) => code)).toContain('storage-failed');
    if (second === 29 || second === 119) openings.push(storage.openings);
  }
  expect(openings[0]).toBeGreaterThan(3);
  expect(openings[1]).toBeLessThan(12);
  storage.bad = 'none';
  write();
  await vi.advanceTimersByTimeAsync(1000);
  expect(alarms.list()).toEqual([]);
});

test('[STO-2] one refused write is no reason, if others succeed', async () => {
  const { storage, write } = await overBad();
  storage.bad = 'all';
  write();
  await vi.advanceTimersByTimeAsync(1);
  storage.bad = 'none';
  write();
  await vi.advanceTimersByTimeAsync(60_000);
  expect(storage.openings).toBe(1);
});

test('a silent database raises the alarm `slow`, stays open, and fails no write', async () => {
  const { storage, alarms, ended, write } = await overBad();
  storage.manner = 'hang';
  storage.bad = 'this one';
  write();
  await vi.advanceTimersByTimeAsync(2900);
  write();
  expect(alarms.list()).toEqual([]);
  await vi.advanceTimersByTimeAsync(200);
  expect(alarms.list()).toMatchObject([{ code: 'slow' }]);
  await vi.advanceTimersByTimeAsync(600_000);
  expect([ended, storage.openings]).toEqual([[], 1]);
});

test('an opening without an answer fails after 60 s, with a named cause', async () => {
  const storage = new BadConnections();
  storage.manner = 'hang';
  storage.bad = 'all';
  const nobody = (): void => undefined;
  const deadlines = new Deadlines(timerClock());
  const disk = new DriverDisk(storage, deadlines, new DriverAlarms(deadlines, nobody), {
    opened: nobody,
    entries: nobody,
    ended: nobody,
    read: nobody,
    cleared: nobody,
  });
  const opening = disk.open().then(String, String);
  await vi.advanceTimersByTimeAsync(60_000);
  expect(await opening).toMatch(/did not open \(no answer for 60 s\): close other tabs/);
});

test.each([
  ['succeeds', 3, /^opened$/],
  ['fails if the disk then stops', Number.POSITIVE_INFINITY, /no answer for 60 s/],
])('an opening that makes progress for minutes %s', async (_, steps, result) => {
  const memory = new MemoryStorage();
  const open = memory.open.bind(memory);
  const storage: StoragePort = memory;
  storage.open = async (onLost, onProgress) => {
    for (let step = 0; step < steps; step++) {
      await new Promise((resolve) => setTimeout(resolve, step < 3 ? 50_000 : 1_000_000));
      onProgress?.();
    }
    return open(onLost);
  };
  const nobody = (): void => undefined;
  const deadlines = new Deadlines(timerClock());
  const handlers = { opened: nobody, entries: nobody, ended: nobody, read: nobody, cleared: nobody };
  const disk = new DriverDisk(storage, deadlines, new DriverAlarms(deadlines, nobody), handlers);
  const opening = disk.open().then(() => 'opened', String);
  await vi.advanceTimersByTimeAsync(210_000);
  expect(await opening).toMatch(result);
});

test('[STO-2] [STO-6] an opening after a loss does not wait for ever either', async () => {
  const { storage, disk, alarms, write, ended } = await overBad();
  storage.bad = 'all';
  write();
  storage.manner = 'hang';
  await vi.advanceTimersByTimeAsync(90_000);
  expect(storage.openings).toBeGreaterThan(2);
  expect(alarms.list().at(-1)).toMatchObject({
    code: 'storage-lost',
    message: expect.stringMatching(/reload the page$/),
  });
  storage.bad = 'none';
  await vi.advanceTimersByTimeAsync(61_000);
  write();
  await vi.advanceTimersByTimeAsync(1);
  expect([ended.at(-1), alarms.list()]).toEqual([true, []]);
  await disk.close();
});

test('[STO-6] a database that was deleted while it was open is a named alarm', async () => {
  const memory = new MemoryDisk();
  const deadlines = new Deadlines(timerClock());
  const alarms = new DriverAlarms(deadlines, () => undefined);
  const told: string[] = [];
  const disk = new DriverDisk(new MemoryStorage(memory), deadlines, alarms, {
    opened: ({ storeId }) => told.push(storeId),
    entries: () => undefined,
    ended: (_, complete) => told.push(complete ? 'on disk' : 'refused'),
    read: () => undefined,
    cleared: () => told.push('cleared'),
  });
  const { storeId } = await disk.open();
  disk.write({ id: 1, writes: [], strict: true });
  memory.wipe();
  await vi.advanceTimersByTimeAsync(1);
  const now = told.at(-1);
  expect(told).toEqual(['refused', 'cleared', now]);
  expect(now).not.toBe(storeId);
  expect(alarms.list()).toMatchObject([
    {
      code: 'storage-cleared',
      message: expect.stringMatching(/stored data was deleted.*recovers the data that other tabs have/),
    },
  ]);
  memory.lose();
  await vi.advanceTimersByTimeAsync(200);
  expect([told.slice(3), alarms.list()]).toEqual([[now], []]);
});
