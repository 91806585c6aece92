/** No tab answers another one here, so each takes all others for frozen. There is no network. */
import { openDB } from 'idb';
import { afterEach, expect, test, vi } from 'vitest';
import { deleteMarked } from '../../../src/browser/indexeddb/blocked.ts';
import { changeRecords, recordOf } from '../../../src/browser/indexeddb/namespaces.ts';
import { IdbStorage } from '../../../src/browser/indexeddb/storage.ts';
import { signaling } from '../../../src/browser/page.fixture.ts';
import { type FileReference, openFiles } from '../../../src/files/index.ts';
import { createSecret, eraseRoom, exportRoom, openStore, openSync, type Store } from '../../../src/index.ts';

vi.setConfig({ testTimeout: 60_000 });
afterEach(() => void vi.restoreAllMocks());

const patient = { timeout: 30_000 };
const photo = 'photo'.repeat(1000);

const open = (room: string) => openStore<unknown>({ room, signaling });
const textOf = async (store: Store<unknown>, file: FileReference) => (await openFiles(store).get(file)).text();

const databasesOf = async (room: string): Promise<string[]> =>
  (await indexedDB.databases()).flatMap(({ name }) => (name?.includes(`/${room}/`) ? name : []));

/** The number of chunks in each database of the room, ascending. */
async function chunksIn(room: string): Promise<number[]> {
  const count = async (name: string): Promise<number> => {
    const database = await openDB(name);
    const keys = await database.getAllKeys('values').finally(() => database.close());
    return keys.filter((key) => String(key).includes('/chunk/')).length;
  };
  return (await Promise.all((await databasesOf(room)).map(count))).sort();
}

async function lend(room: string) {
  const lender = await open(room);
  await openFiles(lender).holdAll();
  const file = await openFiles(lender).put(new Blob([photo]));
  return { lender, file, borrower: await open(room) };
}

test('[ID-13] new tabs open, hold and export the photo of a frozen tab without a copy, also after a reload', async () => {
  const { lender, borrower, file } = await lend('once');
  expect(await textOf(borrower, file)).toBe(photo);
  await openFiles(borrower).hold(file);
  let backup = '';
  for await (const line of exportRoom(borrower)) backup += line;
  expect(backup).toContain(btoa(photo.slice(0, 300)));
  await borrower.close();
  await using reloaded = await open('once');
  expect(await textOf(reloaded, file)).toBe(photo);
  expect((await chunksIn('once')).filter((count) => count > 0)).toEqual([1]);
  await lender.close();
});

test('[ID-13] the heir of a lender stores the photo, and another borrower finds it there', async () => {
  const { lender, borrower, file } = await lend('heir');
  await using third = await open('heir');
  await lender.close();
  await expect.poll(() => databasesOf('heir'), patient).toHaveLength(2);
  for (const tab of [borrower, third]) expect(await textOf(tab, file)).toBe(photo);
  expect(await chunksIn('heir')).toEqual([0, 1]);
  await borrower.close();
});

test('[ID-13] the database of a lender stays if its heir has no space for the photo', async () => {
  const { lender, borrower, file } = await lend('full');
  const warn = vi.spyOn(console, 'warn').mockReturnValue();
  const { write } = IdbStorage.prototype;
  vi.spyOn(IdbStorage.prototype, 'write').mockImplementation(async function (this: IdbStorage, batch) {
    if (batch.writes.some((each) => each.kind === 'key' && each.key.includes('/chunk/'))) throw new Error('full');
    return write.call(this, batch);
  });
  await lender.close();
  await expect.poll(() => `${warn.mock.calls}`, patient).toContain('could not be handed over yet');
  expect(await textOf(borrower, file)).toBe(photo);
  await borrower.close();
});

test('[ID-12] each transaction of an opening, a copy and an erasure is committed before its first answer', async () => {
  const committed = vi.spyOn(IDBTransaction.prototype, 'commit');
  const late: string[] = [];
  const { dispatchEvent } = IDBRequest.prototype;
  vi.spyOn(IDBRequest.prototype, 'dispatchEvent').mockImplementation(function (this: IDBRequest, event) {
    const { transaction } = this;
    if (transaction && transaction.mode !== 'versionchange' && !committed.mock.contexts.includes(transaction))
      late.push(`${transaction.mode} ${[...transaction.objectStoreNames]}`);
    return dispatchEvent.call(this, event);
  });
  const options = { room: 'all', secret: createSecret(), signaling };
  const first = await openStore(options);
  const file = await openFiles(first).put(new Blob([photo]));
  await (await openStore(options)).close();
  const again = await openStore(options);
  await textOf(again, file);
  await Promise.all([first.close(), again.close()]);
  await eraseRoom(options, { force: true });
  expect(late).toEqual([]);
});

test('[ID-12] changes of one record by several tabs at once all count', async () => {
  const tabs = ['a', 'b', 'c'];
  await Promise.all(tabs.map((tab) => changeRecords(['room/'], ({ former }) => ({ former: [...former, tab] }))));
  expect((await recordOf('room/'))?.former.toSorted()).toEqual(tabs);
});

test('[ID-12] a tab opens while a frozen reader holds up the deletion of a database', async () => {
  await (await open('deleted')).close();
  const [name = ''] = await databasesOf('deleted');
  const frozenReader = await openDB(name);
  const deleted = deleteMarked(name);
  await using tab = await open('deleted');
  expect((await tab.put('tea', Uint8Array.of(1))).acks).toHaveLength(1);
  frozenReader.close();
  await deleted;
});

test('[ID-12] beside a blocked database, a tab opens, writes and says so, and gets the photo when the block ends', async () => {
  await using frozen = await open('blocked');
  const file = await openFiles(frozen).put(new Blob([photo]));
  const [name = ''] = await databasesOf('blocked');
  const database = await openDB(name);
  // A tab that waited for the whole copy would give up later.
  let blockedUntil = performance.now() + 9000;
  const block = async (): Promise<void> => {
    const { store } = database.transaction('notes', 'readwrite');
    while (performance.now() < blockedUntil) await store.get('');
    database.close();
  };
  void block();
  await using tab = await open('blocked');
  await tab.put('tea', Uint8Array.of(1));
  expect(performance.now()).toBeLessThan(blockedUntil);
  expect(openSync(tab).snapshot()).toMatchObject({ blocked: true, saved: 'device' });
  blockedUntil = 0;
  await expect.poll(() => textOf(tab, file), patient).toBe(photo);
  await expect.poll(() => openSync(tab).snapshot().blocked, patient).toBeUndefined();
});
