/** Collections in a page with IndexedDB, whose node is alone. */
import { afterEach, expect, test, vi } from 'vitest';
import type { Store, StoreOptions } from '../../../src/api/api.ts';
import { signaling } from '../../../src/browser/page.fixture.ts';
import { spyOnPuts } from '../../../src/collection/puts.fixture.ts';
import { createSecret, openCollection, openStore } from '../../../src/index.ts';
import { attachmentsOf } from '../../../src/store/internals.ts';
import { orderLimits } from '../../../src/store/requests/write-order.ts';

const stores: Store<Uint8Array>[] = [];
afterEach(async () => {
  vi.restoreAllMocks();
  await Promise.all(stores.splice(0).map((store) => store.close()));
});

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

/** The ids that a collection has when it opens. */
async function idsAtOpening(store: Store<Uint8Array>, prefix = 'todo/'): Promise<string[]> {
  const todos = await openCollection(store, prefix);
  const ids = [...todos.snapshot().items.keys()];
  await todos.close();
  return ids;
}

test('a collection opens with the stored items of its prefix, room, app, server and secret', async () => {
  const first = await open({ room: 'one' });
  const todos = await openCollection(first, 'todo/');
  const edits = [todos.set('kept', {}), todos.set('deleted', {}).then(() => todos.delete('deleted'))];
  await Promise.all([...edits, todos.set('also', {})]);
  await first.close();
  const again = await open({ room: 'one' });
  expect([await idsAtOpening(again), await idsAtOpening(again, 'note/')]).toEqual([['also', 'kept'], []]);
  const others = [{ room: 'two' }, { app: 'app' }, { signaling: `${signaling}other` }, { secret: createSecret() }];
  for (const other of others) {
    const store = await open({ room: 'one', ...other });
    expect(await idsAtOpening(store)).toEqual([]);
    await store.close();
  }
});

test('a collection opens with what has changed while it was closed, and puts nothing', async () => {
  const store = await open({ room: 'corrected' });
  await fill(store, 3);
  await store.delete('todo/1');
  const put = vi.spyOn(attachmentsOf(store).writes(), 'begin');
  expect([await idsAtOpening(store), put.mock.calls]).toEqual([['0', '2'], []]);
});

test('a collection opens with all of many items, also under a new secret', async () => {
  const first = await open({ room: 'secret', secret: createSecret() });
  await fill(first, 600);
  const secret = await first.rotate();
  await first.close();
  expect(await idsAtOpening(await open({ room: 'secret', secret }))).toHaveLength(600);
});

test('[STO-7] a collection opens without a read for each small item', async () => {
  const first = await open({ room: 'preloaded' });
  await fill(first, 20);
  await (await openCollection(first, 'todo/')).set('large', { text: 'x'.repeat(1000) });
  await first.close();
  const get = vi.spyOn(IDBObjectStore.prototype, 'get');
  const again = await open({ room: 'preloaded' });
  expect(await idsAtOpening(again)).toHaveLength(21);
  const keys = get.mock.calls.flatMap(([key]) => (Array.isArray(key) ? key[0] : []));
  expect(new Set(keys)).toEqual(new Set(['todo/large']));
});

test('a long import begins with few puts, and closing the store saves all of it', async () => {
  const store = await open({ room: 'import' });
  const todos = await openCollection(store, 'todo/');
  const put = spyOnPuts(store);
  const edits = Array.from({ length: 600 }, (_, at) => todos.set(`${at}`, { at }));
  await Promise.resolve();
  expect(put).toHaveBeenCalledTimes(orderLimits.putsAtOnce);
  await Promise.all([store.close(), ...edits]);
  expect(await idsAtOpening(await open({ room: 'import' }))).toHaveLength(600);
});

test('a get and a list of keys do not overtake a long import', async () => {
  const store = await open({ room: 'read' });
  const todos = await openCollection(store, 'todo/');
  const add = async (name: string) => {
    for (let at = 0; at < 600; at++) void todos.set(`${name}${at}`, { at });
  };
  await add('a');
  expect((await store.get('todo/a599')).values).toHaveLength(1);
  await add('b');
  const keys = [];
  for await (const key of store.keys({ prefix: 'todo/b' })) keys.push(key);
  expect(keys).toHaveLength(600);
});

const pageEvents = ['visibilitychange', 'beforeunload', 'pagehide'];

test.each(pageEvents)('a page sends its edits at once at %s', async (type) => {
  const page = Object.assign(document, { hidden: true });
  vi.stubGlobal('addEventListener', page.addEventListener.bind(page));
  vi.stubGlobal('removeEventListener', page.removeEventListener.bind(page));
  const store = await open({ room: type });
  const todos = await openCollection(store, 'todo/');
  await todos.set('1', { title: '' });
  const put = spyOnPuts(store);
  const edits = [];
  for (const title of ['t', 'te']) {
    edits.push(todos.patch('1', { title }));
    page.dispatchEvent(new Event(type));
    expect(put).toHaveBeenCalledTimes(edits.length);
  }
  await Promise.all(edits);
  expect([todos.get('1'), todos.conflicts('1')]).toEqual([{ title: 'te' }, {}]);
});

test('a page that returns paces its edits again, also if its lists have closed meanwhile', async () => {
  vi.stubGlobal('addEventListener', document.addEventListener.bind(document));
  vi.stubGlobal('removeEventListener', document.removeEventListener.bind(document));
  const store = await open({ room: 'returning' });
  const todos = await openCollection(store, 'todo/');
  const writes = attachmentsOf(store).writes();
  document.dispatchEvent(new Event('pagehide'));
  await todos.close();
  const wasLeft = writes.isPageLeft;
  document.dispatchEvent(new Event('pageshow'));
  expect([wasLeft, writes.isPageLeft]).toEqual([true, false]);
});
