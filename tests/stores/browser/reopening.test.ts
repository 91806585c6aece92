/** A page is opened again after something happened to it or to its databases. */
import { deleteDB } from 'idb';
import { afterEach, expect, test, vi } from 'vitest';
import { edges, signaling } from '../../../src/browser/page.fixture.ts';
import { ServerAddress } from '../../../src/network/signaling/server-address.ts';
import { createSecret } from '../../../src/room/secret/keys.ts';
import { openStore } from '../../../src/store/open-store.ts';
import { MemoryDisk, MemoryStorage } from '../../../src/testing/memory-storage.ts';

/** `times`: how many openings of this database fail before one succeeds. */
const damaged = vi.hoisted(() => ({ name: '', times: Number.POSITIVE_INFINITY }));
vi.mock('idb', async (original) => {
  const idb = await original<typeof import('idb')>();
  const openDB = (name: string, ...of: [number, object]) =>
    name === damaged.name && damaged.times-- > 0
      ? Promise.reject(new DOMException('Internal error opening backing store for indexedDB.open.', 'UnknownError'))
      : idb.openDB(name, ...of);
  return { ...idb, openDB };
});
afterEach(() => {
  Object.assign(damaged, { name: '', times: Number.POSITIVE_INFINITY });
  vi.restoreAllMocks();
});

const databaseOf = async (node: string): Promise<string> =>
  (await indexedDB.databases()).find(({ name }) => name?.endsWith(`/${node}`))?.name ?? '';

/** A tab that has written a key in this room, and was closed. */
async function closedIn(room: string) {
  const options = { room, signaling };
  const store = await openStore(options);
  const { id } = store.view().self;
  await store.put('k', Uint8Array.of(1));
  await store.close();
  return { options, id };
}

test('[ID-1] if the browser cannot open a database any more, the tab is a new node', async () => {
  const { options, id } = await closedIn('damaged');
  damaged.name = await databaseOf(id);
  for (let reload = 0; reload < 3; reload++) {
    const again = await openStore(options);
    expect(again.view().self.id).not.toBe(id);
    await again.close();
  }
  expect(await databaseOf(id)).toBe(damaged.name);
});

test('[STO-6] [SEC-3] after site data was deleted in a room with a new secret, a reload finds the node', async () => {
  const room = { room: 'kitchen', signaling };
  const store = await openStore({ ...room, secret: createSecret() });
  const { id } = store.view().self;
  await store.put('k', Uint8Array.of(1));
  const secret = await store.rotate();
  for (const storage of [localStorage, sessionStorage]) Reflect.get(storage, 'items').clear();
  const name = await databaseOf(id);
  await new Promise((resolve) => indexedDB.deleteDatabase(name).addEventListener('success', resolve));
  await vi.waitFor(() => expect(store.view().alarms.map(({ code }) => code)).toContain('storage-cleared'));
  await store.put('k', Uint8Array.of(2));
  await store.close();
  const again = await openStore({ ...room, secret });
  const { values } = await again.get('k');
  expect([again.view().self.id, values]).toEqual([id, [Uint8Array.of(2)]]);
  await again.close();
});

test('[SIG-4] a tab with its own storage shows the signaling server the same token after a reload', async () => {
  const disk = new MemoryDisk();
  for (let load = 1; load <= 2; load++) {
    const store = await openStore({ room: 'own', signaling, ports: { storage: new MemoryStorage(disk) } });
    await vi.waitFor(() => expect(edges.tokens).toHaveLength(load));
    await store.close();
  }
  expect(edges.tokens[1]).toBe(edges.tokens[0]);
});

function fillDisk(): { mockRestore(): void } {
  const refuse = (): never => {
    throw new DOMException('', 'QuotaExceededError');
  };
  const spies = (['put', 'add'] as const).map((method) =>
    vi.spyOn(IDBObjectStore.prototype, method).mockImplementation(refuse),
  );
  return { mockRestore: () => spies.forEach((spy) => void spy.mockRestore()) };
}

test('[STO-30] [STO-45] on a full disk, a node shows its data, and refuses writes until there is space', async () => {
  const { options } = await closedIn('full');
  const filling = fillDisk();
  await using store = await openStore(options);
  const { values, context } = await store.get('k');
  expect(values).toEqual([Uint8Array.of(1)]);
  await expect(store.put('k', Uint8Array.of(2), { context })).rejects.toMatchObject({
    code: 'storage',
    reason: 'full',
  });
  await expect(store.delete('k', { context })).rejects.toThrow('no space left even for a delete');
  filling.mockRestore();
  await store.put('k', Uint8Array.of(3), { context });
  expect((await store.get('k')).values).toEqual([Uint8Array.of(3)]);
});

test('[STO-45] in an origin that is too full for a reserve, a delete fails as full, and says where to free space', async () => {
  const { options } = await closedIn('no reserve');
  await deleteDB('tabring/reserve');
  const filling = fillDisk();
  await using store = await openStore(options);
  await expect(store.delete('k')).rejects.toMatchObject({
    reason: 'full',
    message: expect.stringContaining('outside this room'),
  });
  await expect(store.put('more', Uint8Array.of(2))).rejects.toMatchObject({ reason: 'full' });
  expect((await store.get('k')).values).toEqual([Uint8Array.of(1)]);
  filling.mockRestore();
  await store.delete('k');
  expect((await store.get('k')).values).toEqual([]);
});

const refuseOpenings = (error: DOMException) => () =>
  vi.spyOn(indexedDB, 'open').mockImplementation(() => {
    throw error;
  });

test.each([
  ['full', fillDisk],
  ['forbidden', refuseOpenings(new DOMException('The operation is insecure.', 'SecurityError'))],
  ['forbidden', refuseOpenings(new DOMException('The user denied permission to access the database.', 'UnknownError'))],
  ['newer', refuseOpenings(new DOMException('', 'VersionError'))],
])('caller and window learn that an opening has failed for the reason "%s"', async (reason, spoil) => {
  const dispatch = vi.fn();
  vi.stubGlobal('dispatchEvent', dispatch);
  spoil();
  await expect(openStore({ room: 'failing', signaling })).rejects.toMatchObject({ code: 'storage', reason });
  await expect(openStore({ room: 'failing', signaling, signal: AbortSignal.abort() })).rejects.toThrow();
  const events = dispatch.mock.calls.filter(([{ type }]) => type !== 'tabring-fault-port');
  expect(events.map(([{ type, detail }]) => [type, detail.reason])).toEqual([['tabring-open-failed', reason]]);
});

test.each([{}, { secret: createSecret() }])(
  'a function finds the data of its address, also if it fails (%#)',
  async (more) => {
    const options = { room: 'token', ...more };
    const ids = new Set<string>();
    for (const given of [
      signaling,
      async () => `${signaling}?token=1`,
      () => Promise.reject(new TypeError('offline')),
    ]) {
      await using store = await openStore({ ...options, signaling: given });
      ids.add(store.view().self.id);
    }
    expect(ids.size).toBe(1);
  },
);

test('a prerendered page is in no room, and opens its store when it is shown', async () => {
  const page = Object.assign(new EventTarget(), { hidden: false, prerendering: true });
  vi.stubGlobal('document', page);
  const locks = vi.spyOn(navigator.locks, 'request');
  const opened = vi.fn();
  const opening = openStore({ room: 'prerendered', signaling }).then((store) => {
    opened();
    return store;
  });
  await vi.waitFor(async () => expect((await indexedDB.databases()).length).toBeGreaterThanOrEqual(0));
  expect([locks.mock.calls.length, edges.sockets, opened.mock.calls.length]).toEqual([0, 0, 0]);
  page.prerendering = false;
  page.dispatchEvent(new Event('prerenderingchange'));
  await (await opening).close();
});

test('[SIG-3] a tab whose database opens slowly does not count as refused', async () => {
  vi.useFakeTimers();
  const { SignalingClient } = await import('../../../src/network/signaling/client.ts');
  /** Like the real signaling server, it closes a socket that has not joined within 5 s. */
  class Impatient extends EventTarget {
    static readonly OPEN = 1;
    readyState = 0;
    readonly #timer: ReturnType<typeof setTimeout>;
    constructor() {
      super();
      setTimeout(() => {
        this.readyState = 1;
        this.dispatchEvent(new Event('open'));
      }, 10);
      this.#timer = setTimeout(() => {
        this.readyState = 3;
        this.dispatchEvent(Object.assign(new Event('close'), { code: 1008, reason: 'no join' }));
      }, 5000);
    }
    close(): void {
      clearTimeout(this.#timer);
    }
  }
  vi.stubGlobal('WebSocket', Impatient);
  const none = () => undefined;
  const events = { welcome: none, joined: none, left: none, signal: none, changed: none, rejected: none };
  const client = new SignalingClient(new ServerAddress(new URL(signaling)), events);
  await vi.advanceTimersByTimeAsync(18_000);
  expect([client.refused, client.trouble?.message]).toEqual([false, undefined]);
  client.stop();
  vi.useRealTimers();
});

test('[ID-1] a database that cannot be opened for a moment stays the tab’s own', async () => {
  const { options, id } = await closedIn('moment');
  Object.assign(damaged, { name: await databaseOf(id), times: 2 });
  const again = await openStore(options);
  const { values } = await again.get('k');
  await again.close();
  expect([again.view().self.id, values]).toEqual([id, [Uint8Array.of(1)]]);
});

test('[SIG-4] a tab with its own storage keeps its token when its room has another secret', async () => {
  const disk = new MemoryDisk();
  const room = { room: 'own', signaling };
  const open = (secret: string) => openStore({ ...room, secret, ports: { storage: new MemoryStorage(disk) } });
  const store = await open(createSecret());
  const secret = await store.rotate();
  await vi.waitFor(() => expect(edges.tokens).toHaveLength(2));
  await store.close();
  const again = await open(secret);
  await vi.waitFor(() => expect(edges.tokens).toHaveLength(3));
  await again.close();
  expect(edges.joined[2]).toBe(edges.joined[1]);
  expect(edges.tokens[2]).toBe(edges.tokens[1]);
});

test('an opening that is aborted before the page is shown frees its storage', async () => {
  const page = Object.assign(new EventTarget(), { hidden: false, prerendering: true });
  vi.stubGlobal('document', page);
  const storage = new MemoryStorage(new MemoryDisk());
  const options = { room: 'prerendered twice', signaling, ports: { storage } };
  const stop = new AbortController();
  const first = openStore({ ...options, signal: stop.signal });
  stop.abort(new Error('enough'));
  await expect(first).rejects.toThrow('enough');
  await new Promise((resolve) => setTimeout(resolve, 50));
  const second = openStore(options);
  second.catch(() => undefined);
  page.prerendering = false;
  page.dispatchEvent(new Event('prerenderingchange'));
  await (await second).close();
});

test('[ID-1] a page that opens its room twice before it is shown, and aborts the first, keeps its node', async () => {
  const options = { room: 'strict', signaling };
  const before = await openStore(options);
  const { id } = before.view().self;
  await before.close();
  const page = Object.assign(new EventTarget(), { hidden: false, prerendering: true });
  vi.stubGlobal('document', page);
  const stop = new AbortController();
  const first = openStore({ ...options, signal: stop.signal });
  stop.abort(new Error('enough'));
  await expect(first).rejects.toThrow('enough');
  const second = openStore(options);
  page.prerendering = false;
  page.dispatchEvent(new Event('prerenderingchange'));
  const store = await second;
  expect(store.view().self.id).toBe(id);
  await store.close();
});
