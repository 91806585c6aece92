import { afterEach, expect, test, vi } from 'vitest';
import { Doc } from 'yjs';
import { openFiles } from '../files/index.ts';
import { eraseRoom, exportRoom, importRoom, openCollection, openStore, openSync, type Store } from '../index.ts';
import { TabringProvider } from '../yjs/index.ts';
import { IdbStorage } from './indexeddb/storage.ts';
import { signaling } from './page.fixture.ts';

vi.setConfig({ testTimeout: 60_000 });
afterEach(() => void vi.restoreAllMocks());

/** Returns a test of whether the page would ask before it closes. */
function newPage(): () => boolean {
  const page = new EventTarget();
  vi.stubGlobal('addEventListener', page.addEventListener.bind(page));
  vi.stubGlobal('removeEventListener', page.removeEventListener.bind(page));
  return () => !page.dispatchEvent(new Event('beforeunload', { cancelable: true }));
}

/** Returns the function that lets the disk go on. */
function stallDisk(): () => void {
  const { write } = IdbStorage.prototype;
  let goOn = (): void => undefined;
  const stall = new Promise<void>((resolve) => {
    goOn = resolve;
  });
  vi.spyOn(IdbStorage.prototype, 'write').mockImplementation(function (this: IdbStorage, batch) {
    return stall.then(() => write.call(this, batch));
  });
  return goOn;
}

/** Each prepares an edit. */
const edits: Record<string, (store: Store<Uint8Array>) => Promise<() => Promise<unknown>>> = {
  photo: async (store) => () => openFiles(store).put(new Blob(['photo'])),
  put: async (store) => () => store.put('tea', Uint8Array.of(1)),
  delete: async (store) => {
    await store.put('tea', Uint8Array.of(1));
    return () => store.delete('tea');
  },
  update: async (store) => () => Promise.all([1, 2].map((n) => store.update('tea', () => Uint8Array.of(n)))),
  async item(store) {
    const todos = await openCollection(store, 'todo/');
    return () => todos.set('tea', {});
  },
  async keystroke(store) {
    const provider = new TabringProvider(store, 'notes', new Doc());
    await provider.whenSynced;
    return () => {
      provider.doc.getText().insert(0, 'a');
      return provider.flush();
    };
  },
  async import(store) {
    await using other = await openStore<Uint8Array>({ room: 'exported', signaling });
    await other.put('tea', Uint8Array.of(1));
    let file = '';
    for await (const line of exportRoom(other)) file += line;
    return async () => {
      for await (const { status } of importRoom(store, new Blob([file]))) expect(status).toBe('fulfilled');
    };
  },
};

test.each(Object.entries(edits))('until the disk has the %s, closing and erasing ask', async (room, prepare) => {
  const asks = newPage();
  await using store = await openStore<Uint8Array>({ room, signaling });
  const state = () => [openSync(store).snapshot().saving, asks()];
  const edit = await prepare(store);
  const goOn = stallDisk();
  const edited = edit();
  expect(state()).toEqual([true, true]);
  await expect(eraseRoom({ room, signaling })).rejects.toMatchObject({ code: 'unsynced' });
  expect(state()).toEqual([true, true]);
  goOn();
  await edited;
  await expect.poll(state).toEqual([false, false]);
});

test('a page does not ask after its store has closed', async () => {
  const asks = newPage();
  const store = await openStore<Uint8Array>({ room: 'plain', signaling });
  void importRoom(store, new ReadableStream()).next();
  expect(asks()).toBe(true);
  await store.close();
  expect(asks()).toBe(false);
});

test("Tabring's own write does not make the page ask, and a put beside it does", async () => {
  const asks = newPage();
  await using store = await openStore<Uint8Array>({ room: 'upkeep', signaling });
  const goOn = stallDisk();
  await openCollection(store, 'todo/', { version: 2, minVersion: 2 });
  await vi.waitUntil(() => openSync(store).snapshot().saving, 30_000);
  const alone = asks();
  const put = store.put('tea', Uint8Array.of(1));
  const beside = asks();
  goOn();
  await put;
  expect([alone, beside, asks()]).toEqual([false, true, false]);
});
