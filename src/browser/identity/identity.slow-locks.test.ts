/** [ID-1] Without Web Locks, a tab takes a lock by deleting a database. Here, the disk is slow to do that. */
import 'fake-indexeddb/auto';
import { afterEach, expect, test, vi } from 'vitest';
import { namespaceOf } from '../../network/namespace.ts';
import { DatabaseLocks } from '../indexeddb/locks.ts';
import { IdbStorage } from '../indexeddb/storage.ts';
import { browserApis, claimNode, hold } from './identity.ts';
import { inherit } from './orphans.ts';
import { FakeLocks, fakeStorage, forceClose } from './profile.fixture.ts';
import { LastingWebLocks } from './web-locks.ts';

const disk = vi.hoisted(() => ({ deletingMs: 0 }));
vi.mock('idb', async (original) => {
  const idb = await original<typeof import('idb')>();
  const deleteDB: typeof idb.deleteDB = async (...of) => {
    await new Promise((resolve) => setTimeout(resolve, disk.deletingMs));
    return idb.deleteDB(...of);
  };
  return { ...idb, deleteDB };
});
afterEach(() => {
  disk.deletingMs = 0;
  vi.unstubAllGlobals();
});

test('[ID-1] [ID-4] a lock that the browser closes under a tab is taken again, even if that is slow', async () => {
  let connection: IDBDatabase | undefined;
  const { open } = indexedDB;
  const opening = vi.spyOn(indexedDB, 'open').mockImplementation((...of) => {
    const request = open.apply(indexedDB, of);
    request.addEventListener('success', () => {
      connection = request.result;
    });
    return request;
  });
  const locks = new DatabaseLocks();
  const held = await hold(locks, 'cleared', { ifAvailable: true });
  const first = connection;
  const lost = vi.fn();
  void held?.lost.then(lost);
  disk.deletingMs = 2500;
  first?.close();
  if (first) forceClose(first);
  await vi.waitFor(() => expect(connection).not.toBe(first), 20_000);
  await vi.waitFor(async () => expect((await locks.query()).held).toEqual([{ name: 'cleared' }]));
  opening.mockRestore();
  expect(lost).not.toHaveBeenCalled();
  held?.release();
});

test('[ID-4] a tab keeps its Web Lock while a slow disk delays the stand-in, also if it asks twice', async () => {
  vi.stubGlobal('navigator', { locks: new FakeLocks() });
  const standIn = new DatabaseLocks();
  const locks = new LastingWebLocks(standIn);
  const held = await hold(locks, 'reopened', { ifAvailable: true });
  const lost = vi.fn();
  void held?.lost.then(lost);
  disk.deletingMs = 2500;
  await Promise.all([locks.hold('reopened'), locks.hold('reopened')]);
  expect((await standIn.query()).held).toEqual([{ name: 'reopened' }]);
  expect(lost).not.toHaveBeenCalled();
  disk.deletingMs = 0;
  held?.release();
});

test('[ID-1] [ID-2] two tabs are two nodes, even if the first lock took 3 s', async () => {
  const namespace = namespaceOf({ room: 'room', signaling: 'ws://signaling.example/' });
  const local = fakeStorage();
  const tab = () => {
    const session = fakeStorage();
    return { ...browserApis, locks: new DatabaseLocks(), session: () => session, local: () => local };
  };
  disk.deletingMs = 3000;
  const first = await claimNode(namespace, tab());
  disk.deletingMs = 0;
  const storage = new IdbStorage(first.database);
  await storage.open(() => undefined);
  const history = [{ stamp: [1, first.node], kind: 'found', partitions: 16, n: 3, r: 2, w: 2 }] as const;
  await storage.write({ id: 1, writes: [{ kind: 'history', history }], strict: true });
  expect(await inherit(namespace, first.node, tab())).toBeUndefined();
  const second = await claimNode(namespace, tab());
  await storage.close();
  expect(second.node).not.toBe(first.node);
  first.release();
  second.release();
});
