/** A browser that drops the transactions of a page that has ended. */
import 'fake-indexeddb/auto';
import { deleteDB, openDB } from 'idb';
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import type { Dot } from '../../core/ids.ts';
import type { Write } from '../../core/storage.ts';
import { forgetRoom } from '../identity/room-notes.ts';
import { removeDatabase } from './contents.ts';
import { lastCommitsNote } from './notes.ts';
import { storageOfTest } from './storage.fixture.ts';
import { IdbStorage } from './storage.ts';
import { unsyncedIn } from './unsynced.ts';

const dotOf = (seq: number): Dot => ['aaaaaaaaaa', seq];
const bytesOf = (seq: number, size = 1000) => new Uint8Array(size).fill(seq);

/** A write of this device, which replaces the version before it. */
const writeOf = (key: string, seq: number, size = 1000) =>
  ({
    kind: 'key',
    key,
    entry: {
      seen: [['aaaaaaaaaa', 3, [1, seq]]],
      live: [{ dot: dotOf(seq), size, time: 1 }],
      hintFor: [],
      serial: seq,
    },
    values: [[dotOf(seq), bytesOf(seq, size)]],
    drop: [dotOf(seq - 1)],
  }) as const;

const texts = new Map<string, string>();
let page: EventTarget;
let prefix = '';
let name = '';
let storage: IdbStorage;

const write = (...writes: Write[]) => storage.write({ id: 0, writes, strict: true });

async function begin(...writes: Write[]): Promise<void> {
  write(...writes).catch(() => undefined);
  for (let turn = 0; turn < 10; turn++) await Promise.resolve();
}

/** The page hears of no later transaction. The browser commits the first `kept` of them, and drops the others. */
function endAfter(kept: number): void {
  const { commit } = IDBTransaction.prototype;
  let begun = 0;
  vi.spyOn(IDBTransaction.prototype, 'addEventListener').mockReturnValue();
  vi.spyOn(IDBTransaction.prototype, 'commit').mockImplementation(function (this: IDBTransaction) {
    return ++begun <= kept ? commit.call(this) : this.abort();
  });
}

const pagehide = () => page.dispatchEvent(new Event('pagehide'));

async function nextPage(make = storageOfTest) {
  page = new EventTarget();
  storage = make(name);
  return storage.open(() => undefined);
}

/** The key's versions, by the first byte of their values. */
async function valuesOf(key: string): Promise<unknown[]> {
  const { entry } = await storage.read({ id: 0, key, dots: [], withEntry: true });
  const dots = entry?.live.map(({ dot }) => dot) ?? [];
  return (await storage.read({ id: 0, key, dots, withEntry: false })).values.map((value) => value?.at(-1));
}

/** The page ends with these writes, which the browser drops. */
async function endWith(...writes: Write[]): Promise<void> {
  endAfter(0);
  pagehide();
  await begin(...writes);
  vi.restoreAllMocks();
}

beforeEach(async ({ task }) => {
  texts.clear();
  vi.stubGlobal('addEventListener', (...given: Parameters<EventTarget['addEventListener']>) =>
    page.addEventListener(...given),
  );
  vi.stubGlobal('localStorage', {
    get length() {
      return texts.size;
    },
    key: (at: number) => [...texts.keys()][at],
    getItem: (key: string) => texts.get(key) ?? null,
    setItem: (key: string, text: string) => texts.set(key, text),
    removeItem: (key: string) => texts.delete(key),
  });
  prefix = `tabring/${task.id}/`;
  name = `${prefix}nodenodenode`;
  // A page that has ended closes nothing.
  await nextPage((name) => new IdbStorage(name));
  await write(writeOf('note', 1), writeOf('old', 1));
});

afterEach(() => {
  vi.restoreAllMocks();
  vi.unstubAllGlobals();
});

test.for([0, 1, 2, 3])(
  '[STO-44] the next page has all of three last commits, of which the browser has kept %i',
  async (kept) => {
    const alive = { uptime: 7, at: 8 };
    endAfter(kept);
    await begin(writeOf('note', 2));
    await begin({ kind: 'key', key: 'old', entry: undefined, values: [], drop: [] }, { kind: 'alive', alive });
    pagehide();
    await begin();
    await begin(writeOf('note', 3), writeOf('ü😀 "values"', 4, 5));
    vi.restoreAllMocks();
    expect((await nextPage()).alive).toEqual(alive);
    expect(await Promise.all(['note', 'old', 'ü😀 "values"'].map(valuesOf))).toEqual([[3], [], [4]]);
    expect([texts.size, storage.damage.count]).toEqual([0, 0]);
  },
);

test('[STO-44] a copy that comes back after a crash replaces no later write', async () => {
  await endWith(...Array.from({ length: 100 }, (_, at) => writeOf(`${at}`, 1, 500)), writeOf('note', 2));
  const copies = [...texts];
  // The full disk refuses the copy's records, so their numbers stay free.
  vi.spyOn(IDBObjectStore.prototype, 'add').mockImplementationOnce(() => {
    throw new DOMException('', 'QuotaExceededError');
  });
  await nextPage();
  expect(await valuesOf('note')).toEqual([1]);
  await write(writeOf('note', 5));
  for (const [key, text] of copies) texts.set(key, text);
  await nextPage();
  expect([await valuesOf('note'), texts.size]).toEqual([[5], 0]);
});

test('[STO-44] a copy replaces no later commit of its own page', async () => {
  endAfter(2);
  pagehide();
  await begin(writeOf('note', 2));
  const copies = [...texts];
  await begin(writeOf('note', 3));
  vi.restoreAllMocks();
  for (const [key, text] of copies) texts.set(key, text);
  await nextPage();
  expect(await valuesOf('note')).toEqual([3]);
});

test('[STO-44] a database that was made again takes no copy of the one before', async () => {
  await endWith(writeOf('note', 2));
  const copies = [...texts];
  await deleteDB(name);
  await nextPage();
  for (const [key, text] of copies) texts.set(key, text);
  expect((await nextPage()).entries).toEqual([]);
});

test('[STO-44] a damaged copy is left out', async () => {
  await endWith(writeOf('note', 2));
  for (const [key, text] of texts) texts.set(key, text.replace('AgIC"', 'AgID"').replace('Ag=="', 'Aw=="'));
  await nextPage();
  expect(await valuesOf('note')).toEqual([1]);
});

test('[STO-44] other tabs count a dropped write as unsynced', async () => {
  await write({ kind: 'alive', alive: { uptime: 0, at: 0, synced: { by: 'devices', upTo: 1, except: [] } } });
  await endWith(writeOf('note', 2));
  expect((await unsyncedIn(name)).states).toEqual([{ key: 'note', seen: writeOf('note', 2).entry.seen }]);
});

test.for([
  ['its database', () => removeDatabase(name)],
  ['its room', () => forgetRoom({ prefixes: [prefix] })],
] as const)('[STO-44] a copy is removed with %s', async ([, remove]) => {
  await endWith(writeOf('note', 2));
  expect(texts.size).toBe(1);
  await remove();
  expect(texts.size).toBe(0);
});

test('[STO-44] only the open commits of an ending page have a copy, with a write of this device and a limited size', async () => {
  const isCopied = async (...writes: Write[]): Promise<boolean> => {
    await begin(...writes);
    const { size } = texts;
    await write();
    expect(texts.size).toBe(0);
    return size > 0;
  };
  const own = writeOf('theirs', 1);
  const { serial, ...entry } = own.entry;
  expect(await isCopied(own)).toBe(false);
  pagehide();
  expect(await isCopied({ ...own, entry })).toBe(false);
  expect(await isCopied(writeOf('largest', 1, 2 ** 20))).toBe(true);
  expect(await isCopied(writeOf('a', 1, 2 ** 20), writeOf('b', 1, 2 ** 20))).toBe(false);
});

test('[STO-44] the copies of all rooms together leave the application most of localStorage', async () => {
  await endWith(writeOf('largest', 1, 2 ** 20));
  const endOtherRoom = async (room: string, ...writes: Write[]): Promise<void> => {
    name = `${prefix}${room}/nodenodenode`;
    await nextPage((name) => new IdbStorage(name));
    await endWith(...writes);
  };
  await endOtherRoom('long value', writeOf('photo', 1, 200_000));
  await endOtherRoom('many keys', ...Array.from({ length: 2000 }, (_, at) => writeOf(`${at}`, 1, 1)));
  expect(texts.size).toBe(1);
  await endOtherRoom('one edit', writeOf('note', 1));
  expect(texts.size).toBe(2);
});

describe('in Firefox', () => {
  const large = () => [writeOf('a', 2, 2 ** 20), writeOf('b', 3, 2 ** 20)];
  const note = async () => {
    const database = await openDB(name);
    return database.get('notes', lastCommitsNote).finally(() => database.close());
  };

  beforeEach(() => {
    Object.assign(Error.prototype, { fileName: '' });
    return () => void Reflect.deleteProperty(Error.prototype, 'fileName');
  });

  test('[STO-44] a copy that is too large for localStorage is a note until the next opening', async () => {
    const begun = vi.spyOn(IDBDatabase.prototype, 'transaction');
    const committed = vi.spyOn(IDBTransaction.prototype, 'commit');
    vi.spyOn(IDBTransaction.prototype, 'addEventListener').mockReturnValue();
    pagehide();
    await begin(...large());
    for (const { value } of begun.mock.results) if (!committed.mock.contexts.includes(value)) value.abort();
    vi.restoreAllMocks();
    expect([texts.size, typeof (await note())]).toEqual([0, 'string']);
    expect((await unsyncedIn(name)).states.map(({ key }) => key)).toEqual(['a', 'b', 'note', 'old']);
    await nextPage();
    expect([await valuesOf('a'), await valuesOf('b'), await note()]).toEqual([[2], [3], undefined]);
  });

  test('[STO-44] the note is removed when its commits have ended', async () => {
    pagehide();
    await write(...large());
    expect(await note()).toBeUndefined();
  });
});
