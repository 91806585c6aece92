/** Two tabs of a profile are two instances: what they share is the profile's IndexedDB, and their channel. */
import 'fake-indexeddb/auto';
import { afterEach, expect, test, vi } from 'vitest';
import { type Hold, hold } from '../identity/identity.ts';
import { forceClose } from '../identity/profile.fixture.ts';
import { DatabaseLocks } from './locks.ts';

/** The databases that a tab has open, by name; the browser closes them when it ends. */
const open = new Map<string, IDBDatabase>();
const { open: openDatabase } = indexedDB;
vi.spyOn(indexedDB, 'open').mockImplementation((name, version) => {
  const request = openDatabase.call(indexedDB, name, version);
  request.addEventListener('success', () => open.set(name.replace('lock of ', ''), request.result));
  return request;
});

const endsWith = (name: string): IDBDatabase => {
  const database = open.get(name);
  if (database === undefined) throw new Error(`nobody holds ${name}`);
  database.close();
  return database;
};

const holds: Hold[] = [];
async function take(...of: Parameters<typeof hold>): Promise<Hold | undefined> {
  const held = await hold(...of);
  if (held !== undefined) holds.push(held);
  return held;
}

const databases = async () => (await indexedDB.databases()).map(({ name }) => name);

const atOnce = { ifAvailable: true };
const within = (ms: number) => ({ signal: AbortSignal.timeout(ms) });
const heldBy = async (locks: DatabaseLocks) => ((await locks.query()).held ?? []).map(({ name }) => name);

afterEach(async () => {
  for (const { release } of holds.splice(0)) release();
  await vi.waitFor(async () => expect(await databases()).toEqual([]));
});

test('[ID-1] only one tab holds a lock, and a released one leaves no database', async () => {
  const [a, b] = [new DatabaseLocks(), new DatabaseLocks()];
  const held = await take(a, 'let go', atOnce);
  expect(held).toBeDefined();
  // The database of this name is its node's.
  expect(await databases()).toEqual(['lock of let go']);
  expect(await take(b, 'let go', atOnce)).toBeUndefined();
  expect(await take(a, 'let go', atOnce)).toBeUndefined();
  expect(await take(b, 'let go', within(50))).toBeUndefined();
  held?.release();
  const next = await take(b, 'let go', within(20_000));
  expect(next).toBeDefined();
  next?.release();
  await vi.waitFor(async () => expect(await databases()).toEqual([]));
});

test('[ID-1] of tabs that are opened at the same moment, one gets the lock', async () => {
  const tabs = Array.from({ length: 6 }, () => new DatabaseLocks());
  const holds = await Promise.all(tabs.map((tab) => take(tab, 'at once', atOnce)));
  expect(holds.filter((held) => held !== undefined)).toHaveLength(1);
});

test('[ID-1] a reloaded page waits for the closing one, and a crashed tab holds nothing', async () => {
  const [before, after] = [new DatabaseLocks(), new DatabaseLocks()];
  await take(before, 'reloaded', atOnce);
  const waiting = take(after, 'reloaded', within(20_000));
  expect(await take(new DatabaseLocks(), 'reloaded', atOnce)).toBeUndefined();
  endsWith('reloaded');
  expect(await waiting).toBeDefined();
});

test('[ID-1] a tab that stands still keeps its locks', async () => {
  const [still, other] = [new DatabaseLocks(), new DatabaseLocks()];
  const held = await take(still, 'still', atOnce);
  // The tab that stands still does not hear of the deletion.
  const deleting = vi.spyOn(indexedDB, 'deleteDatabase').mockImplementation(() => new IDBOpenDBRequest());
  try {
    expect(await take(other, 'still', atOnce)).toBeUndefined();
    expect(await take(other, 'still', atOnce)).toBeUndefined();
    expect(deleting).toHaveBeenCalledTimes(1);
  } finally {
    deleting.mockRestore();
  }
  held?.release();
});

test('[ID-1] tabs say what they hold, and a tab that has ended holds nothing', async () => {
  const [a, b] = [new DatabaseLocks(), new DatabaseLocks()];
  expect(await heldBy(b)).toEqual([]);
  const [one, two] = [await take(a, 'one', atOnce), await take(b, 'two', atOnce)];
  expect((await heldBy(a)).toSorted()).toEqual(['one', 'two']);
  one?.release();
  await vi.waitFor(async () => expect(await heldBy(new DatabaseLocks())).toEqual(['two']));
  two?.release();
});

test('[ID-1] a lock that the browser closes under a tab is taken again at once', async () => {
  const [a, b] = [new DatabaseLocks(), new DatabaseLocks()];
  const lost = vi.fn();
  const held = await take(a, 'cleared', atOnce);
  void held?.lost.then(lost);
  const before = endsWith('cleared');
  forceClose(before);
  await vi.waitFor(() => expect(open.get('cleared')).not.toBe(before));
  expect(await take(b, 'cleared', atOnce)).toBeUndefined();
  expect(lost).not.toHaveBeenCalled();
});

test('[ID-1] [STO-6] a lock is not lost while the browser clears the site’s data', async () => {
  const lost = vi.fn();
  const held = await take(new DatabaseLocks(), 'clearing', atOnce);
  void held?.lost.then(lost);
  const before = endsWith('clearing');
  vi.spyOn(indexedDB, 'deleteDatabase').mockImplementationOnce(() => {
    throw new DOMException('The connection was closed.', 'AbortError');
  });
  forceClose(before);
  await vi.waitFor(() => expect(open.get('clearing')).not.toBe(before));
  expect(lost).not.toHaveBeenCalled();
});

test('[ID-1] a tab that stood still learns on waking that another one has its lock', async () => {
  const [still, other] = [new DatabaseLocks(), new DatabaseLocks()];
  const lost = vi.fn();
  const held = await take(still, 'woken', atOnce);
  void held?.lost.then(lost);
  const before = endsWith('woken');
  expect(await take(other, 'woken', within(20_000))).toBeDefined();
  forceClose(before);
  await vi.waitFor(() => expect(lost).toHaveBeenCalledOnce());
  expect(await heldBy(other)).toEqual(['woken']);
});

test('[ID-1] a page that is back from the back/forward cache learns whether it still has its lock', async () => {
  const [page, other] = [new DatabaseLocks(), new DatabaseLocks()];
  await take(page, 'cached', atOnce);
  await page.renew('cached');
  // If another tab wants to delete a database, WebKit closes it for a page in the cache.
  forceClose(endsWith('cached'));
  await page.renew('cached');
  expect(await take(other, 'cached', atOnce)).toBeUndefined();
  const before = endsWith('cached');
  const taken = await take(other, 'cached', within(20_000));
  forceClose(before);
  await expect(page.renew('cached')).rejects.toThrow('another tab has cached');
  taken?.release();
  const again = await take(page, 'cached', within(20_000));
  await page.renew('cached');
  again?.release();
});
