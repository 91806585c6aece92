import 'fake-indexeddb/auto';
import { setImmediate } from 'node:timers/promises';
import { deleteDB } from 'idb';
import { afterEach, expect, test, vi } from 'vitest';
import type { Write } from '../../core/storage.ts';
import { storageContract } from '../../testing/storage.contract.ts';
import { forceClose } from '../identity/profile.fixture.ts';
import { storageOfTest } from './storage.fixture.ts';
import type { IdbStorage } from './storage.ts';

afterEach(() => {
  vi.restoreAllMocks();
  vi.useRealTimers();
});

let names = 0;

storageContract('IndexedDB', () => {
  const name = `contract ${++names}`;
  const connections = new Set<IDBDatabase>();
  const open = indexedDB.open.bind(indexedDB);
  vi.spyOn(indexedDB, 'open').mockImplementation((...args) => {
    const request = open(...args);
    request.addEventListener('success', () => connections.add(request.result));
    return request;
  });
  return {
    storage: () => storageOfTest(name),
    fill: () => failCommits('QuotaExceededError'),
    free: () => vi.mocked(IDBTransaction.prototype.commit).mockRestore(),
    lose: () => {
      for (const connection of connections) forceClose(connection);
      connections.clear();
    },
    wipe: () => deleteDB(name),
  };
});

/** Makes commits fail as on a disk that cannot take them: the transaction aborts with an error of this name. */
function failCommits(error: string): void {
  vi.spyOn(IDBTransaction.prototype, 'commit').mockImplementation(function (this: IDBTransaction) {
    if (this.mode === 'readonly') return;
    Object.defineProperty(this, 'error', { value: new DOMException(undefined, error) });
    this.abort();
  });
}

const put = (key: string, seq: number): Extract<Write, { kind: 'key' }> => ({
  kind: 'key',
  key,
  entry: { seen: [], live: [{ dot: ['aaaaaaaaaa', seq], size: 1, time: 1 }], hintFor: [] },
  values: [[['aaaaaaaaaa', seq], Uint8Array.of(seq)]],
  drop: [],
});

test('[STO-7] of many keys, some come with the opening, and the rest in parts, each once', async () => {
  const storage = await openStorage();
  const keys = Array.from({ length: 6100 }, (_, i) => `key ${i + 10_000}`);
  await storage.write({ id: 1, writes: keys.map((key) => put(key, 1)), strict: true });
  const { entries, rest } = await storage.open(() => undefined);
  expect(Math.floor(entries.length / 500)).toBe(10);
  await storage.write({ id: 2, writes: [put('key 16099', 2), put('key 10000', 2)], strict: true });
  const found = entries.map(([key]) => key);
  for await (const part of rest ?? []) found.push(...part.map(([key]) => key));
  expect(found).toEqual(keys);
});

test('[STO-7] an opening waits for no strict commit, and still counts', async () => {
  const storage = await openStorage();
  const durabilities = spyOnTransactions();
  expect((await storage.open(() => undefined)).epoch).toBe(2);
  expect(durabilities()).not.toContain('strict');
  expect((await storage.open(() => undefined)).epoch).toBe(3);
});

/** A request for which `fails` is true aborts its transaction. */
function failReads(fails: (store: string, key: unknown) => boolean): void {
  // Unlike a browser, a test cannot abort a transaction after its commit.
  vi.spyOn(IDBTransaction.prototype, 'commit').mockReturnValue();
  const aborted = new Set<IDBTransaction>();
  const abort = (transaction: IDBTransaction): void => {
    aborted.add(transaction);
    transaction.abort();
  };
  for (const method of ['get', 'getAll'] as const) {
    const ask: (key: IDBValidKey) => IDBRequest = IDBObjectStore.prototype[method];
    vi.spyOn(IDBObjectStore.prototype, method).mockImplementation(function (this: IDBObjectStore, key: unknown) {
      if (fails(this.name, key)) queueMicrotask(() => aborted.has(this.transaction) || abort(this.transaction));
      return ask.call(this, key as IDBValidKey);
    });
  }
}

test('[STO-14] if records cannot be read together, each is read by itself', async () => {
  const storage = await openStorage();
  const synced = { by: 'devices', upTo: 0, except: [] };
  await storage.write({ id: 1, writes: [{ kind: 'alive', alive: { uptime: 0, at: 0, synced } }], strict: true });
  for (const key of ['a', 'b', 'c']) await storage.write({ id: 1, writes: [put(key, 1)], strict: true });
  failReads((store, key) => store === 'entries' && (key === 2 || key instanceof IDBKeyRange));
  const { entries } = await storage.open(() => undefined);
  expect([entries.map(([key]) => key), storage.damage.count]).toEqual([['a', 'c'], 1]);
  vi.restoreAllMocks();
  failReads((store) => store === 'entries');
  await expect(storage.open(() => undefined)).rejects.toMatchObject({ kind: 'failed' });
});

const putLong = (key: string, seq: number): Write => ({
  ...put(key, seq),
  values: [[['aaaaaaaaaa', seq], new Uint8Array(600).fill(seq)]],
});

async function openStorage(): Promise<IdbStorage> {
  const storage = storageOfTest(`test ${++names}`);
  await storage.open(() => undefined);
  return storage;
}

/** The compactor begins a second after the opening, and a busy machine would then count its transactions too. */
function openWithoutCompactor(): Promise<IdbStorage> {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  return openStorage();
}

/** Lists the durability of each further transaction of the last storage. An earlier test's compaction may still be under way. */
function spyOnTransactions(): () => (IDBTransactionDurability | undefined)[] {
  const { mock } = vi.spyOn(IDBDatabase.prototype, 'transaction');
  const isOwn = (at: number): boolean => (mock.contexts[at] as IDBDatabase).name === `test ${names}`;
  return () => mock.calls.filter((_, at) => isOwn(at)).map(([, , options]) => options?.durability);
}

test('[STO-8] all writes of one turn are one transaction', async () => {
  const storage = await openWithoutCompactor();
  const durabilities = spyOnTransactions();
  const write = (id: number, strict: boolean) => storage.write({ id, writes: [put('k', id)], strict });

  const first = [write(1, false), write(2, true), write(3, false)];
  for (let turn = 0; turn < 100 && durabilities().length === 0; turn++) await setImmediate();
  const second = Array.from({ length: 50 }, (_, i) => write(4 + i, false));
  expect(durabilities()).toEqual(['strict']);
  await Promise.all(first);
  await Promise.all(second);
  expect(durabilities()).toEqual(['strict', 'relaxed']);
});

test('[STO-19] the reads of one turn are one transaction, and a later read sees later writes', async () => {
  const storage = await openWithoutCompactor();
  const read = (key: string, seq: number) =>
    storage.read({ id: 1, key, dots: [['aaaaaaaaaa', seq]], withEntry: false });
  await storage.write({ id: 1, writes: [putLong('a', 1), putLong('b', 2)], strict: true });
  const transactions = spyOnTransactions();
  const found = await Promise.all([read('a', 1), read('b', 2)]);
  expect(found.map(({ values }) => values[0]?.[0])).toEqual([1, 2]);
  expect(transactions()).toHaveLength(1);

  const [, , later] = await Promise.all([
    read('a', 1),
    storage.write({ id: 2, writes: [put('c', 3)], strict: true }),
    read('c', 3),
  ]);
  expect(later.values[0]?.[0]).toBe(3);
});

test('[STO-19] a record that cannot be read fails no other read of its turn', async () => {
  const storage = await openStorage();
  const keys = ['a', 'damaged', 'c'];
  await storage.write({ id: 1, writes: keys.map((key) => putLong(key, 1)), strict: true });
  failReads((_, key) => Object(key)[0] === 'damaged');
  const read = (key: string) => storage.read({ id: 1, key, dots: [['aaaaaaaaaa', 1]], withEntry: true });
  const found = await Promise.all(keys.map(read));
  expect(found.map(({ values }) => values[0]?.length)).toEqual([600, undefined, 600]);
});

test('[STO-1] a write resolves only after the transaction is complete', async () => {
  const storage = await openStorage();
  const order: string[] = [];
  const begin = IDBDatabase.prototype.transaction;
  vi.spyOn(IDBDatabase.prototype, 'transaction').mockImplementation(function (this: IDBDatabase, ...args) {
    const transaction = begin.apply(this, args);
    transaction.addEventListener('complete', () => order.push('complete'));
    return transaction;
  });
  await storage.write({ id: 1, writes: [put('k', 1)], strict: true }).then(() => order.push('resolved'));
  expect(order).toEqual(['complete', 'resolved']);
});

test('a transaction that fails for another reason is “failed”, with all its writes', async () => {
  const storage = await openStorage();
  failCommits('UnknownError');
  const writes = [1, 2].map((id) => storage.write({ id, writes: [put(`k${id}`, id)], strict: true }));
  for (const write of writes) await expect(write).rejects.toMatchObject({ kind: 'failed' });
  vi.restoreAllMocks();
  await storage.write({ id: 3, writes: [put('k3', 3)], strict: true });
  expect((await storage.open(() => undefined)).entries.map(([key]) => key)).toEqual(['k3']);
});

test('a batch is stored as a whole, or not at all', async () => {
  const storage = await openStorage();
  const broken: Write = { kind: 'history', history: [(() => undefined) as never] };
  await expect(storage.write({ id: 1, writes: [put('a', 1), broken], strict: true })).rejects.toMatchObject({
    kind: 'failed',
  });
  expect((await storage.open(() => undefined)).entries).toEqual([]);
});

test('[STO-2] a connection that was closed without an event is noticed at the next write', async () => {
  const onLost = vi.fn();
  const storage = storageOfTest(`test ${++names}`);
  await storage.open(onLost);
  vi.spyOn(IDBDatabase.prototype, 'transaction').mockImplementationOnce(() => {
    throw new DOMException('The database connection is closing.', 'InvalidStateError');
  });
  await expect(storage.write({ id: 1, writes: [put('k', 1)], strict: true })).rejects.toMatchObject({ kind: 'lost' });
  expect(onLost).toHaveBeenCalledTimes(1);
  await storage.open(onLost);
  await storage.write({ id: 2, writes: [put('k', 1)], strict: true });
});

test.each([
  ['lost its store id', (meta: IDBObjectStore) => meta.delete('storeId')],
  ['a store id after which nobody can be named', (meta: IDBObjectStore) => meta.put('my store', 'storeId')],
])('[VER-1] a database that has %s gets a new one, and its first epoch', async (_, damage) => {
  const name = `test ${++names}`;
  const storage = storageOfTest(name);
  const { storeId } = await storage.open(() => undefined);
  await storage.write({ id: 1, writes: [put('k', 1), { kind: 'epoch', epoch: 5 }], strict: true });
  await storage.close();
  await new Promise((resolve) => {
    const request = indexedDB.open(name);
    request.addEventListener('success', () => {
      const transaction = request.result.transaction('notes', 'readwrite');
      damage(transaction.objectStore('notes'));
      transaction.addEventListener('complete', () => {
        request.result.close();
        resolve(undefined);
      });
    });
  });
  const opened = await storage.open(() => undefined);
  expect(opened.storeId).not.toBe(storeId);
  expect(opened.epoch).toBe(1);
  expect(opened.entries).toHaveLength(1);
});

/** A database of the previous version. Another page has it open, and does not close it. */
async function heldOpen(): Promise<{ name: string; letGo: () => void }> {
  const name = `test ${++names}`;
  const request = indexedDB.open(name, 1);
  request.addEventListener('upgradeneeded', () => {
    for (const store of ['meta', 'clocks', 'values']) request.result.createObjectStore(store);
  });
  await new Promise((resolve) => request.addEventListener('success', resolve));
  return { name, letGo: () => request.result.close() };
}

async function epochOf(name: string): Promise<number> {
  const storage = storageOfTest(name);
  const { epoch } = await storage.open(() => undefined);
  await storage.close();
  return epoch;
}

test('an upgrade that another connection holds up fails after 5 s, with a named cause', async () => {
  const { name, letGo } = await heldOpen();
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  let outcome: string | undefined;
  const opening = storageOfTest(name).open(() => undefined);
  opening.then(String, String).then((text) => {
    outcome = text;
  });
  await vi.waitUntil(() => {
    vi.advanceTimersByTime(1000);
    return outcome;
  });
  vi.useRealTimers();
  expect(outcome).toMatch(/another tab has this database open.*close the other tabs/);
  letGo();
  // When the cancelled opening succeeds late, it counts no epoch and leaves no connection open.
  expect(await epochOf(name)).toBe(1);
  await deleteDB(name, { blocked: () => expect.unreachable('a connection was left open') });
});

test('an opening that is closed before the database answers ends at once, and leaves nothing open', async () => {
  const { name, letGo } = await heldOpen();
  const storage = storageOfTest(name);
  const opening = storage.open(() => undefined);
  const outcome = opening.then(String, String);
  await storage.close();
  expect(await outcome).toMatch(/not open/);
  letGo();
  expect(await epochOf(name)).toBe(1);
  await deleteDB(name, { blocked: () => expect.unreachable('a connection was left open') });
});

test('opening and closing at any time leaves at most one connection', async () => {
  const name = `test ${++names}`;
  const storage = storageOfTest(name);
  const openings = [storage.open(() => undefined), storage.open(() => undefined)].map((opening) =>
    opening.then(
      () => 'open',
      () => 'called off',
    ),
  );
  expect(await Promise.all(openings)).toEqual(['called off', 'open']);
  const last = storage.open(() => undefined).catch(() => undefined);
  await Promise.all([storage.close(), storage.close(), last]);
  await deleteDB(name, { blocked: () => expect.unreachable('a connection was left open') });
});

test('[STO-2] closing does not wait for ever for a transaction', async () => {
  const name = `test ${++names}`;
  const storage = storageOfTest(name);
  await storage.open(() => undefined);
  vi.spyOn(IDBTransaction.prototype, 'addEventListener').mockImplementation(() => undefined);
  vi.spyOn(IDBTransaction.prototype, 'commit').mockImplementation(() => undefined);
  void storage.write({ id: 1, writes: [put('k', 1)], strict: true }).catch(() => undefined);
  await Promise.resolve();
  await expect(storage.close()).resolves.toBeUndefined();
  vi.restoreAllMocks();
  await deleteDB(name);
});
