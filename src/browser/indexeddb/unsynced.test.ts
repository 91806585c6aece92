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

async function list(): Promise<string[]> {
  const databases = await indexedDB.databases();
  return ['new', 'open', 'closed'].filter((node) => databases.some(({ name }) => name === node));
}

test.each(['open', 'new'])('[SYNC-2] keys that the %s tab takes over during a count are counted', async (heir) => {
  for (const name of await list()) await deleteDB(name);
  await Promise.all([write('open', 'tea'), write('closed', 'rum')]);
  const { open } = Log.prototype;
  const otherIsRead = Promise.withResolvers<void>();
  vi.spyOn(Log.prototype, 'open').mockImplementation(async function (this: Log, ...given) {
    if (this.database.name !== 'closed') return open.apply(this, given).finally(otherIsRead.resolve);
    await otherIsRead.promise;
    await write(heir, 'rum');
    await deleteDB('closed');
    return open.apply(this, given);
  });
  const found = await unsyncedInAll(list);
  expect(found.flatMap(({ states }) => states.map(({ key }) => key))).toEqual(['rum', 'tea']);
});
