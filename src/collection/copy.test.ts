/** The copy in IndexedDB, in a page whose node is alone. Its watch is silenced where a test must show that items come from the copy. */
import { openDB } from 'idb';
import { afterEach, expect, test, vi } from 'vitest';
import type { Store, StoreOptions } from '../api/api.ts';
import { signaling } from '../browser/page.fixture.ts';
import { createSecret, openCollection, openStore } from '../index.ts';

const stores: Store<Uint8Array>[] = [];
afterEach(async () => {
  vi.restoreAllMocks();
  await Promise.all(stores.splice(0).map((store) => store.close()));
});

const patience = { timeout: 20_000 };

async function open(options: StoreOptions<Uint8Array>): Promise<Store<Uint8Array>> {
  const store = await openStore({ signaling, ...options });
  stores.push(store);
  return store;
}

async function fill(store: Store<Uint8Array>, count: number): Promise<void> {
  const todos = await openCollection(store, 'todo/');
  await Promise.all(Array.from({ length: count }, (_, at) => todos.set(`${at}`, { at })));
  await todos.close();
}

/** The ids that a collection has before its watch has said anything. */
async function copiedIn(store: Store<Uint8Array>, prefix = 'todo/'): Promise<string[]> {
  const silent = { [Symbol.asyncIterator]: () => ({ next: () => new Promise<never>(() => undefined) }) };
  const watch = vi.spyOn(store.bytes, 'watchPrefix').mockReturnValue(silent);
  const todos = await openCollection(store, prefix);
  await todos.close();
  watch.mockRestore();
  return [...todos.snapshot().items.keys()];
}

const copyDatabases = async (): Promise<string[]> =>
  (await indexedDB.databases()).flatMap(({ name = '' }) => (name.startsWith('copies of') ? [name] : []));

test('[COLL-2] a collection opens from its copy, which belongs to one prefix, room, app, server and secret', async () => {
  const first = await open({ room: 'one' });
  const todos = await openCollection(first, 'todo/');
  const edits = [todos.set('kept', {}), todos.set('deleted', {}).then(() => todos.delete('deleted'))];
  await Promise.all([...edits, todos.set('also', {})]);
  await first.close();
  const again = await open({ room: 'one' });
  expect([await copiedIn(again), await copiedIn(again, 'todo')]).toEqual([['also', 'kept'], []]);
  const others = [{ room: 'two' }, { app: 'app' }, { signaling: `${signaling}other` }, { secret: createSecret() }];
  for (const other of others) {
    const store = await open({ room: 'one', ...other });
    expect(await copiedIn(store)).toEqual([]);
    await store.close();
  }
});

test('[COLL-2] the watch corrects the copy, and the copy puts nothing', async () => {
  const store = await open({ room: 'corrected' });
  await fill(store, 3);
  await store.delete('todo/1');
  expect(await copiedIn(store)).toEqual(['0', '1', '2']);
  const put = vi.spyOn(store.bytes, 'put');
  const todos = await openCollection(store, 'todo/');
  await vi.waitFor(() => expect(todos.snapshot().status).toBe('live'), patience);
  await todos.close();
  expect([await copiedIn(store), put.mock.calls]).toEqual([['0', '2'], []]);
});

test('[COLL-2] the copy follows a new secret, and goes with `leave`', async () => {
  const before = await copyDatabases();
  const first = await open({ room: 'secret', secret: createSecret() });
  await fill(first, 1);
  const secret = await first.rotate();
  await first.close();
  const again = await open({ room: 'secret', secret });
  expect(await copiedIn(again)).toEqual(['0']);
  const todos = await openCollection(again, 'todo/');
  await todos.set('1', {});
  await again.leave();
  await vi.waitFor(async () => expect(await copyDatabases()).toEqual(before), patience);
});

test('[COLL-2] a damaged record costs its items until the watch has brought them', async () => {
  const store = await open({ room: 'damaged' });
  await fill(store, 3);
  const database = await openDB((await copyDatabases()).find((name) => name.includes('damaged')) ?? '');
  const [one = '', two = ''] = await database.getAllKeys('buckets');
  const record = await database.get('buckets', one);
  await database.put('buckets', { ...record, rows: record.rows.replace('at', 'xy') }, one);
  await database.put('buckets', 7, two);
  database.close();
  expect(await copiedIn(store)).toHaveLength(1);
  const todos = await openCollection(store, 'todo/');
  const values = () => [...todos.snapshot().items.values()];
  await vi.waitFor(() => expect(values()).toEqual([{ at: 0 }, { at: 1 }, { at: 2 }]), patience);
});

test('[COLL-2] a collection works if its database cannot be opened or written, and an edit rewrites one record', async () => {
  const store = await open({ room: 'full' });
  vi.spyOn(indexedDB, 'open').mockImplementationOnce(() => {
    throw new DOMException('broken', 'UnknownError');
  });
  await fill(store, 20);

  const { put } = IDBObjectStore.prototype;
  let [isFull, written] = [true, 0];
  vi.spyOn(IDBObjectStore.prototype, 'put').mockImplementation(function (this: IDBObjectStore, ...record) {
    if (this.name === 'buckets' && isFull) throw new DOMException('full', 'QuotaExceededError');
    if (this.name === 'buckets') written += 1;
    return put.apply(this, record);
  });
  await fill(store, 21);
  isFull = false;
  await fill(store, 22);
  expect(await copiedIn(store)).toHaveLength(22);

  const todos = await openCollection(store, 'todo/');
  await vi.waitFor(() => expect(todos.snapshot().status).toBe('live'), patience);
  written = 0;
  await todos.patch('7', { done: true });
  await todos.close();
  // The watch and the receipt may each change the item's context.
  expect([1, 2]).toContain(written);
});

test('[STO-20] a store whose room has a copy opens without its keys, and then has them all', async () => {
  const first = await open({ room: 'many' });
  await fill(first, 201);
  await first.close();
  const listing = vi.spyOn(IDBObjectStore.prototype, 'getAllKeys');
  const again = await open({ room: 'many' });
  // The opening only asks whether the keys are many.
  expect(listing.mock.calls[0]).toEqual([undefined, 201]);
  expect((await again.get('todo/200')).found).toBe('value');
  await vi.waitFor(() => expect(again.view().keys).toBe(201), patience);
  expect(await copiedIn(again)).toHaveLength(201);
});

const pageEvents = ['visibilitychange', 'beforeunload', 'pagehide'];

test.each(pageEvents)('[COLL-12] a page sends its edits at once at %s', async (type) => {
  const page = Object.assign(document, { hidden: true });
  vi.stubGlobal('addEventListener', page.addEventListener.bind(page));
  vi.stubGlobal('removeEventListener', page.removeEventListener.bind(page));
  const store = await open({ room: type });
  const todos = await openCollection(store, 'todo/');
  await todos.set('1', { title: '' });
  const put = vi.spyOn(store.bytes, 'put');
  const edits = [];
  for (const title of ['t', 'te']) {
    edits.push(todos.patch('1', { title }));
    page.dispatchEvent(new Event(type));
    expect(put).toHaveBeenCalledTimes(edits.length);
  }
  await Promise.all(edits);
  expect([todos.get('1'), todos.conflicts('1')]).toEqual([{ title: 'te' }, {}]);
});
