import 'fake-indexeddb/auto';
import { IDBFactory } from 'fake-indexeddb';
import { beforeEach, describe, expect, test, vi } from 'vitest';
import { createSecret } from '../../secret/keys.ts';
import { announcePlace, findPlace, notePlace, withFormer } from './former-namespaces.ts';
import { placeOf } from './namespace.ts';
import { fakeStorage } from './profile.fixture.ts';

const room = { room: 'kitchen', signaling: 'ws://a.example/' };
const placeWith = (secret: string) => placeOf({ ...room, secret });
const [first, second, third] = [createSecret(), createSecret(), createSecret()] as [string, string, string];
const onSecret = () => undefined;
const local = fakeStorage();
const find = (secret: string) => findPlace({ ...room, secret, onSecret }, () => local);

beforeEach(() => {
  vi.stubGlobal('indexedDB', new IDBFactory());
  local.items.clear();
});

describe('[SEC-3] the databases of a room whose secret was replaced', () => {
  test('are found by the newest secret, and by each older one', async () => {
    const once = withFormer(placeWith(second), placeWith(first).prefixes);
    await notePlace(once, second);
    await notePlace(withFormer(placeWith(third), once.prefixes), third);
    for (const secret of [first, second, third]) {
      const { place, options } = await find(secret);
      expect(options.secret).toBe(third);
      expect(place.prefixes).toEqual([third, second, first].map((each) => placeWith(each).prefix));
    }
  });

  test('are refused to an old secret if the application could not be told the new one', async () => {
    await notePlace(withFormer(placeWith(second), placeWith(first).prefixes), second);
    await expect(findPlace({ ...room, secret: first })).rejects.toThrow(/open it with the new one/);
  });

  test('are found by both secrets if the browser was killed before the members were told', async () => {
    await announcePlace(withFormer(placeWith(second), placeWith(first).prefixes));
    expect((await find(first)).place).toEqual(placeWith(first));
    expect((await find(second)).place.prefixes).toContain(placeWith(first).prefix);
  });

  test('are found if a room goes back to an earlier secret, as a faulty member can say', async () => {
    const there = withFormer(placeWith(second), placeWith(first).prefixes);
    await notePlace(there, second);
    await notePlace(withFormer(placeWith(first), there.prefixes), first);
    for (const secret of [first, second])
      expect((await find(secret)).place.prefixes.toSorted()).toEqual(there.prefixes.toSorted());
  });

  test('are found if an earlier build has noted them in localStorage', async () => {
    local.setItem(`tabring/former/${placeWith(second).prefix}`, JSON.stringify([placeWith(first).prefix]));
    local.setItem(`tabring/replaced/${placeWith(first).prefix}`, 'yes');
    expect((await find(second)).place.prefixes).toEqual([second, first].map((secret) => placeWith(secret).prefix));
    await expect(find(first)).rejects.toThrow(/open it with the new one/);
  });

  test('are noted on disk before any tab is told', async () => {
    const transaction = vi.spyOn(IDBDatabase.prototype, 'transaction');
    await announcePlace(withFormer(placeWith(second), placeWith(first).prefixes));
    expect(transaction.mock.lastCall).toEqual(['places', 'readwrite', { durability: 'strict' }]);
  });
});
