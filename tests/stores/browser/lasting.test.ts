/** A page's store reports whether the browser keeps its storage, and what follows when it is deleted ([STO-6]). */
import 'fake-indexeddb/auto';
import { afterEach, beforeEach, expect, onTestFinished, test, vi } from 'vitest';
import type { Store } from '../../../src/api/api.ts';
import { json } from '../../../src/api/codec.ts';
import { ClosedError } from '../../../src/api/errors.ts';
import { FakeLocks, fakeStorage } from '../../../src/browser/identity/profile.fixture.ts';
import { openStore } from '../../../src/store/open-store.ts';
import { MemoryHub } from '../../../src/testing/memory-transport.ts';

const bucket = {
  estimate: async () => ({ usage: 1_000_000, quota: 1_000_000_000 }),
  persisted: async () => false,
  persist: (): Promise<boolean> => Promise.resolve(false),
};

let profile: { session: ReturnType<typeof fakeStorage>; local: ReturnType<typeof fakeStorage> };
const stores: Store<string>[] = [];
let rooms = 0;

/** A new profile. */
function inBrowser(storage: typeof bucket | undefined): void {
  profile = { session: fakeStorage(), local: fakeStorage() };
  vi.stubGlobal('navigator', { locks: new FakeLocks(), storage });
  vi.stubGlobal('sessionStorage', profile.session);
  vi.stubGlobal('localStorage', profile.local);
}

async function open(room: string, hub = new MemoryHub()): Promise<Store<string>> {
  const store = await openStore<string>({
    room,
    signaling: 'ws://127.0.0.1',
    codec: json<string>(),
    ports: { transport: hub.transport() },
  });
  stores.push(store);
  return store;
}

const codes = (store: Store<string>): string[] => store.view().alarms.map(({ code }) => code);

beforeEach(() => {
  inBrowser(bucket);
});

afterEach(async () => {
  await Promise.all(stores.splice(0).map((store) => store.close()));
  vi.restoreAllMocks();
  vi.unstubAllGlobals();
});

test('a view says how much the page stores and may store', async () => {
  const store = await open(`room ${++rooms}`);
  await vi.waitFor(() => expect(store.view().storage).toBeDefined());
  const { estimatedMsAgo = -1, ...space } = store.view().storage ?? {};
  expect(space).toEqual({ usageBytes: 1_000_000, quotaBytes: 1_000_000_000, persisted: false });
  expect(estimatedMsAgo).toBeGreaterThanOrEqual(0);
  expect(codes(store)).toEqual([]);
});

test.for([
  ['a browser without a prompt', undefined, 1],
  ['Firefox', 'prompt', 0],
  ['Firefox whose user has agreed', 'granted', 1],
] as const)(
  'the first unsynced write asks to keep the data only if that shows no prompt: %s',
  async ([room, state, times]) => {
    const persist = vi.spyOn(bucket, 'persist');
    // A page may have such a global in any browser.
    vi.stubGlobal('InternalError', Error);
    if (state) {
      Object.defineProperty(Error.prototype, 'fileName', { value: '', writable: true, configurable: true });
      onTestFinished(() => void Reflect.deleteProperty(Error.prototype, 'fileName'));
      Object.assign(navigator, { permissions: { query: async () => ({ state }) } });
    }
    const store = await open(room);
    expect(persist).not.toHaveBeenCalled();
    for (const key of ['a', 'b']) await store.put(key, 'value');
    expect([persist.mock.calls.length, codes(store)]).toEqual([times, []]);
  },
);

test('persist asks the browser, and rejects if the store is closed meanwhile', async () => {
  const store = await open(`room ${++rooms}`);
  expect([await store.persist(), codes(store)]).toEqual([false, ['storage-evictable']]);
  vi.spyOn(bucket, 'persist').mockResolvedValueOnce(true);
  expect([await store.persist(), codes(store)]).toEqual([true, []]);
  vi.spyOn(bucket, 'persist').mockReturnValueOnce(new Promise(() => undefined));
  const asking = expect(store.persist()).rejects.toThrow(ClosedError);
  await store.close();
  await asking;
});

test('a page that is not served securely opens its store, and knows nothing of its storage', async () => {
  inBrowser(undefined);
  const store = await open(`room ${++rooms}`);
  expect((await store.put('key', 'value')).quorum).toBe('met');
  expect([await store.persist(), store.view().storage, codes(store)]).toEqual([false, undefined, []]);
});

test('[STO-6] after site data was deleted under an open tab, the same node goes on as a new store', async () => {
  const room = `room ${++rooms}`;
  const hub = new MemoryHub();
  const store = await open(room, hub);
  const other = await open(room, hub);
  const { id, zone } = store.view().self;
  await store.put('key', 'value');
  await vi.waitFor(async () => expect((await other.get('key')).values).toEqual(['value']));
  const known = new Map(profile.local.items);
  for (const { items } of [profile.session, profile.local]) items.clear();
  const databases = await indexedDB.databases();
  const name = databases.flatMap((database) => (database.name?.endsWith(`/${id}`) ? [database.name] : [])).join();
  await new Promise((resolve) => {
    indexedDB.deleteDatabase(name).addEventListener('success', resolve);
  });
  await vi.waitFor(() => expect(codes(store)).toEqual(['storage-cleared']));
  expect(store.view().self).toMatchObject({ id, zone });
  expect([...profile.session.items.values()]).toEqual([id]);
  expect(profile.local.items).toEqual(known);
  await vi.waitFor(async () => expect((await store.get('key')).values).toEqual(['value']), 20_000);
  expect(codes(other)).toEqual([]);
});
