/** sqlite-storage.test.ts has the same test for SQLite. */
import { test } from 'vitest';
import { MemoryDisk, MemoryStorage } from '../../testing/index.ts';
import { expectOfflineList } from './offline-list.fixture.ts';

test('[COLL-2] a list on a disk of tabring/testing works offline after a reopening', async () => {
  const disk = new MemoryDisk();
  await expectOfflineList(() => new MemoryStorage(disk));
});
