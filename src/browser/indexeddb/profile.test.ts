import 'fake-indexeddb/auto';
import { IDBFactory } from 'fake-indexeddb';
import { openDB } from 'idb';
import { beforeEach, expect, test, vi } from 'vitest';
import { agreeOnProfile, type Profile } from './profile.ts';

const isSound = ({ zone }: Profile): boolean => /^[a-z]+$/.test(zone);
const made = (zone: string): Profile => ({ zone, secret: `of ${zone}` });

beforeEach(() => {
  vi.stubGlobal('indexedDB', new IDBFactory());
});

test('[ID-1] tabs that ask at the same time get the same profile, and so do all later ones', async () => {
  const zones = ['a', 'b', 'c', 'd', 'e'];
  const heard = await Promise.all(zones.map((zone) => agreeOnProfile(made(zone), isSound)));
  expect(new Set(heard.map(({ zone, secret }) => `${zone} ${secret}`)).size).toBe(1);
  expect(await agreeOnProfile(made('later'), isSound)).toEqual(heard[0]);
});

test('[SIG-4] a profile is on the disk before any tab uses it', async () => {
  const transaction = vi.spyOn(IDBDatabase.prototype, 'transaction');
  await agreeOnProfile(made('a'), isSound);
  expect(transaction.mock.calls).toContainEqual(['profile', 'readwrite', { durability: 'strict' }]);
});

test('an unsound profile is replaced', async () => {
  await agreeOnProfile(made('<script>'), () => true);
  expect(await agreeOnProfile(made('a'), isSound)).toEqual(made('a'));
  expect(await agreeOnProfile(made('b'), isSound)).toEqual(made('a'));
});

test('a database of a later build is left alone, and fails', async () => {
  (await openDB('tabring/profile', 2)).close();
  await expect(agreeOnProfile(made('a'), isSound)).rejects.toThrow(/version/);
});

test('[STO-6] if the browser breaks off a transaction as it clears the site’s data, it fails once', async () => {
  const unhandled = vi.fn();
  process.on('unhandledRejection', unhandled);
  const get = vi.spyOn(IDBObjectStore.prototype, 'get').mockImplementation(function (this: IDBObjectStore, key) {
    get.mockRestore();
    const request = this.get(key);
    this.transaction.abort();
    return request;
  });
  await expect(agreeOnProfile(made('a'), isSound)).rejects.toThrow();
  await new Promise((resolve) => setTimeout(resolve, 10));
  process.off('unhandledRejection', unhandled);
  expect(unhandled).not.toHaveBeenCalled();
});
