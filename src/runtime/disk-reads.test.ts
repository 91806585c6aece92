import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { StorageFailure } from '../api/ports.ts';
import type { Entry, Found, Read } from '../core/storage.ts';
import { MemoryStorage } from '../testing/memory-storage.ts';
import { DriverAlarms } from './alarms.ts';
import { Deadlines } from './deadlines.ts';
import { DriverDisk } from './disk.ts';
import { timerClock } from './timer-clock.ts';

/** Storage with values that cannot be read. */
class RottenStorage extends MemoryStorage {
  rotten: (read: Read) => boolean = () => false;

  override async read(read: Read): Promise<Found> {
    if (this.rotten(read)) throw new StorageFailure('failed', 'a block cannot be read');
    return super.read(read);
  }
}

const entry: Entry = { seen: [], live: [], hintFor: [] };
const dots = [
  ['s.1', 1],
  ['s.1', 2],
] as const;
const value = (byte: number) => Uint8Array.of(byte);

async function opened() {
  const storage = new RottenStorage();
  const answers: Found[] = [];
  const deadlines = new Deadlines(timerClock());
  const disk = new DriverDisk(storage, deadlines, new DriverAlarms(deadlines, () => undefined), {
    opened: () => undefined,
    entries: () => undefined,
    ended: () => undefined,
    read: (_id, found) => answers.push(found),
    cleared: () => undefined,
  });
  await disk.open();
  const values = [[dots[0], value(1)] as const, [dots[1], value(2)] as const];
  disk.write({ id: 1, writes: [{ kind: 'key', key: 'cart', entry, values, drop: [] }], strict: true });
  await vi.advanceTimersByTimeAsync(1);
  return { storage, disk, answers };
}

beforeEach(() => {
  vi.useFakeTimers();
});

afterEach(() => {
  vi.useRealTimers();
});

const asksFor = (seq: number) => (read: Read) => read.dots.some((dot) => dot[1] === seq);

test('[STO-2] a value that cannot be read, while the database can, is lost after five tries', async () => {
  const { storage, disk, answers } = await opened();
  storage.rotten = asksFor(2);
  disk.read({ id: 1, key: 'cart', dots, withEntry: true });
  await vi.advanceTimersByTimeAsync(4900);
  expect(answers).toEqual([]);
  await vi.advanceTimersByTimeAsync(200);
  expect(answers).toEqual([{ entry, values: [value(1), undefined] }]);
});

test('[STO-2] so is an entry', async () => {
  const { storage, disk, answers } = await opened();
  storage.rotten = ({ key, withEntry }) => withEntry && key === 'cart';
  disk.read({ id: 1, key: 'cart', dots, withEntry: true });
  await vi.advanceTimersByTimeAsync(5100);
  expect(answers).toEqual([{ entry: undefined, values: [value(1), value(2)] }]);
});

test('[STO-2] while nothing can be read, nothing is lost', async () => {
  const { storage, disk, answers } = await opened();
  storage.rotten = () => true;
  disk.read({ id: 1, key: 'cart', dots, withEntry: true });
  await vi.advanceTimersByTimeAsync(60_000);
  expect(answers).toEqual([]);
  storage.rotten = () => false;
  await vi.advanceTimersByTimeAsync(1100);
  expect(answers).toEqual([{ entry, values: [value(1), value(2)] }]);
});

test('[STO-2] a read that fails a few times is answered with the stored data', async () => {
  const { storage, disk, answers } = await opened();
  storage.rotten = () => true;
  disk.read({ id: 1, key: 'cart', dots, withEntry: false });
  await vi.advanceTimersByTimeAsync(3500);
  storage.rotten = () => false;
  await vi.advanceTimersByTimeAsync(1000);
  expect(answers).toEqual([{ entry: undefined, values: [value(1), value(2)] }]);
});

test('[STO-2] an unreadable value does not repeat other reads of a slow disk', async () => {
  const { storage, disk, answers } = await opened();
  const read = storage.read.bind(storage);
  const asked: string[] = [];
  storage.read = async (what) => {
    asked.push(what.key);
    if (what.key === 'slow') await new Promise((resolve) => setTimeout(resolve, 7500));
    return read(what);
  };
  storage.rotten = asksFor(2);
  disk.read({ id: 1, key: 'slow', dots: [dots[0]], withEntry: false });
  disk.read({ id: 2, key: 'cart', dots, withEntry: false });
  await vi.advanceTimersByTimeAsync(10_000);
  expect(answers).toHaveLength(2);
  expect(asked.filter((key) => key === 'slow')).toHaveLength(1);
});

test('[STO-2] an unreadable value is found, even while ever more reads fail', async () => {
  const { storage, disk, answers } = await opened();
  storage.rotten = asksFor(2);
  for (let id = 1; id <= 16; id++) {
    disk.read({ id, key: 'cart', dots, withEntry: false });
    await vi.advanceTimersByTimeAsync(500);
  }
  expect(answers[0]).toEqual({ entry: undefined, values: [value(1), undefined] });
});
