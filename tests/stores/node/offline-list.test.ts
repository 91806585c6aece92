/** sqlite-storage.test.ts has the same test for SQLite. */
import { test } from 'vitest';
import { expectOfflineList } from '../../../src/node/sqlite/offline-list.fixture.ts';
import { MemoryDisk, MemoryStorage } from '../../../src/testing/index.ts';

test('a list on a disk of tabring/testing works offline after a reopening', async () => {
  const disk = new MemoryDisk();
  await expectOfflineList(() => new MemoryStorage(disk));
});
