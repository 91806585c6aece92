import 'fake-indexeddb/auto';
import { deleteDB } from 'idb';
import { afterEach, expect, test, vi } from 'vitest';
import { openStore } from '../../store/open-store.ts';
import { MemoryHub } from '../../testing/index.ts';
import { Log } from './log.ts';
import { storageOfTest } from './storage.fixture.ts';
import { unsyncedInAll } from './unsynced.ts';

afterEach(() => {
  vi.restoreAllMocks();
});

async function write(database: string, key: string): Promise<void> {
  const ports = { transport: new MemoryHub().transport(), storage: storageOfTest(database) };
  await using store = await openStore({ room: 'test', signaling: '', ports });
  await store.put(key, Uint8Array.of(1));
}

test('[SYNC-2] the keys of a database that an heir takes over during the count are counted', async () => {
  await Promise.all([write('heir', 'tea'), write('closed', 'rum')]);
  const { open } = Log.prototype;
  const heirIsRead = Promise.withResolvers<void>();
  vi.spyOn(Log.prototype, 'open').mockImplementation(async function (this: Log, ...given) {
    if (this.database.name === 'heir') return open.apply(this, given).finally(heirIsRead.resolve);
    await heirIsRead.promise;
    await write('heir', 'rum');
    await deleteDB('closed');
    return open.apply(this, given);
  });
  const found = await unsyncedInAll(['heir', 'closed']);
  expect(found.flatMap(({ states }) => states.map(({ key }) => key))).toEqual(['rum', 'tea']);
});
