import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { KeeperRoom } from '../keeper-room.ts';
import { newRoomId } from '../record.ts';
import { ClockWatch } from './clock-watch.ts';
import { KeeperFolder } from './folder.ts';
import { RoomFiles } from './room-files.ts';

// The node fails to open, so it needs neither SQLite nor WebRTC.
vi.mock('../../node/sqlite.ts', async (original) => ({
  ...(await original()),
  sqliteOfNode: () => () => {
    throw new Error('the disk is gone');
  },
}));

test('[KEEP-10] a tab that waits for the node keeps its room from being closed as idle', async () => {
  const path = mkdtempSync(join(tmpdir(), 'tabring-'));
  onTestFinished(() => rmSync(path, { recursive: true }));
  const record = { app: '', room: 'kitchen', usedAt: 0, keys: 0 };
  const room = new KeeperRoom(newRoomId(), record, {
    diskOf: (id) => new RoomFiles(new KeeperFolder(path), id, vi.fn()),
    natives: Object(),
    clock: new ClockWatch(undefined),
    roomBytes: 100_000,
    // The server does not count a tab whose join waits.
    server: () => ({ connect: vi.fn(), hasClients: () => false, disconnect: vi.fn() }),
    needed: vi.fn(),
    quiet: vi.fn(),
    renamed: vi.fn(),
    twinsOf: () => [],
    forget: vi.fn(),
    log: vi.fn(),
  });
  const joining = room.wake();
  expect(room.hasTabs()).toBe(true);
  await joining;
  expect(room.hasTabs()).toBe(false);
});
