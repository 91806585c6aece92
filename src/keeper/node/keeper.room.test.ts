import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { KeeperRoom } from '../keeper-room.ts';
import { OpenRooms } from '../open-rooms.ts';
import { newRoomId } from '../record.ts';
import { KeeperFolder } from './folder.ts';
import { createKeyPair } from './key-pair.ts';
import { listingOf } from './listing.ts';
import { RoomFiles } from './room-files.ts';
import { ClockWatch } from './upkeep/clock-watch.ts';

// The node fails to open, so it needs neither SQLite nor WebRTC.
vi.mock('../../node/sqlite/sqlite.ts', async (original) => ({
  ...(await original()),
  openSqlite: () => {
    throw new Error('the disk is gone');
  },
}));

function brokenRoom(hasClients: boolean) {
  const path = mkdtempSync(join(tmpdir(), 'tabring-'));
  onTestFinished(() => rmSync(path, { recursive: true }));
  const record = { app: '', room: 'kitchen', usedAt: 0, keys: 0 };
  const folder = new KeeperFolder(path);
  const failed = vi.fn();
  const room = new KeeperRoom(newRoomId(), record, {
    diskOf: (id) => new RoomFiles(folder, id, vi.fn()),
    createKeyPair,
    clock: new ClockWatch(undefined),
    roomBytes: 100_000,
    server: () => ({ connect: vi.fn(), hasClients: () => hasClients, disconnect: vi.fn() }),
    needed: vi.fn(),
    quiet: vi.fn(),
    troubled: failed,
    renamed: vi.fn(),
    twinsOf: () => [],
    forget: vi.fn(),
    log: vi.fn(),
  });
  return { room, failed, folder };
}

test('[KEEP-10] a tab that waits for the node keeps its room from being closed as idle', async () => {
  // The server does not count a tab whose join waits.
  const { room } = brokenRoom(false);
  const joining = room.wake();
  expect(room.hasTabs()).toBe(true);
  await joining;
  expect(room.hasTabs()).toBe(false);
});

test('the first keys of a room are listed without a running keeper, and later keys cost no write', () => {
  const { room, folder } = brokenRoom(true);
  mkdirSync(join(folder.path, 'rooms'));
  room.rewrite();
  const save = vi.spyOn(folder, 'save');
  for (const keys of [0, 2, 3]) {
    vi.spyOn(room, 'view').mockReturnValue({ keys, alarms: [] });
    room.saveIfDue();
  }
  expect(listingOf(folder).rooms).toMatchObject([{ keys: 2 }]);
  expect(save).toHaveBeenCalledOnce();
});

test('[RETRY-9] the keeper backs off from a database that does not open, until a tab asks', async () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const { room, failed } = brokenRoom(true);
  const open = new OpenRooms(1, vi.fn());
  const attemptsIn = async (seconds: number): Promise<number> => {
    failed.mockClear();
    for (let second = 0; second < seconds; second++) {
      open.tick();
      await vi.advanceTimersByTimeAsync(1000);
    }
    return failed.mock.calls.length;
  };
  await open.wake(room);
  await attemptsIn(50);
  expect(await attemptsIn(300)).toBe(10);
  await open.wake(room);
  expect(failed).toHaveBeenCalledTimes(11);
});
