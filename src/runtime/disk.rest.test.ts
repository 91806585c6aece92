/** Reading a large database while the node already answers requests ([STO-7]). */
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { StorageFailure } from '../api/ports.ts';
import type { StoredEntries } from '../core/storage.ts';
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

test('[STO-7] an unreadable page does not open the database again and again', async () => {
  const storage = new MemoryStorage(new MemoryDisk());
  const open = storage.open.bind(storage);
  let opens = 0;
  async function* rest(): AsyncGenerator<StoredEntries> {
    await new Promise((resolve) => setTimeout(resolve, 20));
    throw new StorageFailure('failed', 'a block cannot be read');
  }
  storage.open = async (onLost) => {
    opens += 1;
    return { ...(await open(onLost)), rest: rest() };
  };
  const refused: number[] = [];
  const deadlines = new Deadlines(timerClock());
  const disk: DriverDisk = new DriverDisk(storage, deadlines, new DriverAlarms(deadlines, () => undefined), {
    opened: ({ rest }) => {
      if (rest) void disk.readRest(rest);
    },
    entries: () => undefined,
    ended: (id, ok) => {
      if (!ok) refused.push(id);
    },
    read: () => undefined,
    cleared: () => undefined,
  });
  const { rest: first } = await disk.open();
  if (first) void disk.readRest(first);
  for (let id = 1; id <= 6000; id++) {
    disk.write({ id, writes: [{ kind: 'epoch', epoch: id }], strict: false });
    await vi.advanceTimersByTimeAsync(10);
  }
  expect(opens).toBeLessThan(20);
});

test('[STO-7] the node gets the entries of a list once, and then all others', async () => {
  const storage = new MemoryStorage();
  async function* pageOf(...keys: string[]): AsyncGenerator<StoredEntries> {
    yield keys.map((key) => [key, { seen: [['aaaaaaaaaa', 0, [1, 1]]], live: [], hintFor: [] }]);
  }
  const open = storage.open.bind(storage);
  storage.open = async (onLost) => ({ ...(await open(onLost)), rest: pageOf('other', 'todo/a', 'todo/late') });
  Object.assign(storage, { readPrefix: () => pageOf('todo/a') });
  const delivered: string[] = [];
  const deadlines = new Deadlines(timerClock());
  const disk = new DriverDisk(storage, deadlines, new DriverAlarms(deadlines, () => undefined), {
    opened: () => undefined,
    entries: (entries) => void delivered.push(...entries.map(([key]) => key)),
    ended: () => undefined,
    read: () => undefined,
    cleared: () => undefined,
  });
  const { rest } = await disk.open();
  const reading = rest && disk.readRest(rest, true);
  disk.readFirst('todo/', { found: () => undefined, complete: () => undefined });
  await reading;
  expect(delivered).toEqual(['todo/a', 'other', 'todo/late']);
});

test('[STO-7] the node gets a list that opens while the rest is read, although the rest then has nothing left', async () => {
  const storage = new MemoryStorage();
  async function* list(): AsyncGenerator<StoredEntries> {
    yield [['todo/a', { seen: [['aaaaaaaaaa', 0, [1, 1]]], live: [], hintFor: [] }]];
  }
  async function* rest(): AsyncGenerator<StoredEntries> {
    yield [];
    await new Promise<void>((complete) => disk.readFirst('todo/', { found: () => undefined, complete }));
  }
  const open = storage.open.bind(storage);
  storage.open = async (onLost) => ({ ...(await open(onLost)), rest: rest() });
  Object.assign(storage, { readPrefix: list });
  const delivered: string[] = [];
  const deadlines = new Deadlines(timerClock());
  const disk = new DriverDisk(storage, deadlines, new DriverAlarms(deadlines, () => undefined), {
    opened: () => undefined,
    entries: (entries, hasMore) => void delivered.push(...entries.map(([key]) => key), ...(hasMore ? [] : ['end'])),
    ended: () => undefined,
    read: () => undefined,
    cleared: () => undefined,
  });
  const opened = await disk.open();
  await (opened.rest && disk.readRest(opened.rest));
  expect(delivered).toEqual(['todo/a', 'end']);
});
