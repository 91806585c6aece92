import 'fake-indexeddb/auto';
import { IDBFactory } from 'fake-indexeddb';
import { beforeEach, describe, expect, test, vi } from 'vitest';
import { namespaceOf } from '../../network/namespace.ts';
import { createSecret } from '../../room/secret/keys.ts';
import { announceNamespace, findNamespace, noteNamespace, withFormer } from './former-namespaces.ts';
import { fakeStorage } from './profile.fixture.ts';

const room = { room: 'kitchen', signaling: 'ws://a.example/' };
const namespaceWith = (secret: string) => namespaceOf({ ...room, secret });
const [first, second, third] = [createSecret(), createSecret(), createSecret()] as [string, string, string];
const onSecret = () => undefined;
const local = fakeStorage();
const find = (secret: string) => findNamespace({ ...room, secret, onSecret }, () => local);

beforeEach(() => {
  vi.stubGlobal('indexedDB', new IDBFactory());
  local.items.clear();
});

describe('[SEC-3] the databases of a room whose secret was replaced', () => {
  test('are found by the newest secret, and by each older one', async () => {
    const once = withFormer(namespaceWith(second), namespaceWith(first).prefixes);
    await noteNamespace(once, second);
    await noteNamespace(withFormer(namespaceWith(third), once.prefixes), third);
    for (const secret of [first, second, third]) {
      const { namespace, options } = await find(secret);
      expect(options.secret).toBe(third);
      expect(namespace.prefixes).toEqual([third, second, first].map((each) => namespaceWith(each).prefix));
    }
  });

  test('are refused to an old secret if the application could not be told the new one', async () => {
    await noteNamespace(withFormer(namespaceWith(second), namespaceWith(first).prefixes), second);
    await expect(findNamespace({ ...room, secret: first })).rejects.toThrow(/ask a member for the new one/);
  });

  test('are found by both secrets if the browser was killed before the members were told', async () => {
    await announceNamespace(withFormer(namespaceWith(second), namespaceWith(first).prefixes), second);
    expect((await find(first)).namespace).toEqual(namespaceWith(first));
    expect((await find(second)).namespace.prefixes).toContain(namespaceWith(first).prefix);
  });

  test('are found if a room goes back to an earlier secret, as a faulty member can say', async () => {
    const there = withFormer(namespaceWith(second), namespaceWith(first).prefixes);
    await noteNamespace(there, second);
    await noteNamespace(withFormer(namespaceWith(first), there.prefixes), first);
    for (const secret of [first, second])
      expect((await find(secret)).namespace.prefixes.toSorted()).toEqual(there.prefixes.toSorted());
  });

  test('are found if an earlier build has noted them in localStorage', async () => {
    local.setItem(`tabring/former/${namespaceWith(second).prefix}`, JSON.stringify([namespaceWith(first).prefix]));
    local.setItem(`tabring/replaced/${namespaceWith(first).prefix}`, 'yes');
    expect((await find(second)).namespace.prefixes).toEqual(
      [second, first].map((secret) => namespaceWith(secret).prefix),
    );
    await expect(find(first)).rejects.toThrow(/ask a member for the new one/);
  });

  test('are noted on disk before any tab is told', async () => {
    const transaction = vi.spyOn(IDBDatabase.prototype, 'transaction');
    await announceNamespace(withFormer(namespaceWith(second), namespaceWith(first).prefixes), second);
    expect(transaction.mock.lastCall).toEqual(['places', 'readwrite', { durability: 'strict' }]);
  });
});
