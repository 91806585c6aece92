/** Data keys, by stores whose transport takes each revocation at once. tests/servers/sealed.contract.ts has real keepers. */
import { hkdfSync } from 'node:crypto';
import { xchacha20poly1305 } from '@noble/ciphers/chacha.js';
import { describe, expect, test, vi } from 'vitest';
import * as Y from 'yjs';
import type { TransportPort } from '../../api/ports.ts';
import {
  createSealedSecret,
  DecodeError,
  exportRoom,
  openCollection,
  openPresence,
  openSync,
  revokeInvitation,
  type Store,
} from '../../index.ts';
import { sealingOf } from '../../room/sealed/sealing.ts';
import { recoveredWith } from '../../room/secret/later-secret.ts';
import { admissionOf, partsOf, withNewDataKey, withNextEpoch } from '../../room/secret/sealed-secret.ts';
import { type MemoryDisk, MemoryHub } from '../../testing/index.ts';
import { TabringProvider } from '../../yjs/index.ts';
import { type CartItems, newDisk, open, optionsOn, until, within } from '../store.fixture.ts';

const all = <T>(source: AsyncIterable<T>): Promise<T[]> => within(Array.fromAsync(source));
const valuesOf = async (store: Store<CartItems>, key: string) => (await within(store.get(key))).values.flat().sort();
const recovered = (old: string, present: string): string => recoveredWith(old, admissionOf(present)) ?? '';
const unreadableIn = (store: Store<CartItems>) =>
  store.view().alarms.find(({ code }) => code === 'unreadable')?.message;
const recordsOn = (disk: MemoryDisk) => [...disk.keys.keys()].filter((key) => key.startsWith('tabring.room/keys/'));

/** `noted`: the data keys in the device's records. */
function device(hub: MemoryHub, secret: string, disk = newDisk(), noted: string[] = []) {
  let present = secret;
  const { ports } = optionsOn(hub, disk);
  const secrets: Partial<TransportPort> = {
    secret: () => present,
    revoke: async (next) => (present = next),
    dataKeys: () => noted,
  };
  return open(hub, disk, { secret, ports: { ...ports, transport: Object.assign(hub.transport(), secrets) } });
}

/** A device writes the item and the key `n` under the first secret, and after each revocation. */
async function revokedRoom(first: string, revocations: number) {
  const [hub, disk, secrets] = [new MemoryHub(), newDisk(), [first]];
  const ada = await device(hub, first, disk);
  const list = await within(openCollection(ada, 'todo/'));
  for (let n = 0; n <= revocations; n++) {
    if (n > 0) secrets.push(await within(revokeInvitation(ada)));
    await within(Promise.all([list.set(`${n}`, { n }), ada.put(`${n}`, [`${n}`])]));
  }
  return { hub, disk, ada, list, secrets, newest: secrets.at(-1) ?? '' };
}

async function liveList(store: Store<CartItems>) {
  const onError = vi.fn();
  const list = await within(openCollection(store, 'todo/', { onError }));
  await until(() => list.snapshot().status === 'live');
  return Object.assign(list, { onError });
}

test('[SEAL-8] a value names its data key in its nonce, and its key is derived from root and data key', () => {
  const secret = withNewDataKey(createSealedSecret());
  const { root, dataKey } = partsOf(secret) ?? {};
  const derive = (use: string, length: number) =>
    Buffer.from(hkdfSync('sha256', `${root}${dataKey}`, 'tabring/1', JSON.stringify([use, '', 'r']), length));
  const sealed = Buffer.from(sealingOf({ secret, room: 'r' }).values.seal('cart', Uint8Array.of(7)));
  expect(sealed.subarray(0, 8)).toEqual(Buffer.concat([Buffer.from('tkey'), derive('key id', 4)]));
  const cipher = xchacha20poly1305(derive('sealed values', 32), sealed.subarray(0, 24), Buffer.from('cart'));
  expect([...cipher.decrypt(sealed.subarray(24))]).toEqual([7]);
});

describe.each([
  ['hides its names', createSealedSecret()],
  ['has plain names', createSealedSecret().replace('sealed.A', 'sealed.')],
])('a room that %s', (_, first) => {
  test('[SEAL-8] gives all values to the newest invitation alone, without an error in between', async () => {
    const { hub, newest } = await revokedRoom(first, 3);
    const ben = await device(hub, newest);
    const [list, read] = await Promise.all([liveList(ben), valuesOf(ben, '1')]);
    expect(read).toEqual(['1']);
    expect([...list.snapshot().items.keys()].sort()).toEqual(['0', '1', '2', '3']);
    expect([list.onError.mock.calls, unreadableIn(ben)]).toEqual([[], undefined]);
  });

  test('[SEAL-8] shows its records of keys in no listing, watch, export or set of unsynced keys', async () => {
    const { ada, disk } = await revokedRoom(first, 2);
    expect(recordsOn(disk)).toHaveLength(1);
    expect(await all(ada.keys({ prefix: 'tabring.room/' }))).toEqual([]);
    const watch = ada.watchPrefix('tabring.room/', { hold: true })[Symbol.asyncIterator]();
    expect((await within(watch.next())).value.changes.size).toBe(0);
    expect(await all(exportRoom(ada))).toHaveLength(6);
    expect([...openSync(ada).keys()].sort()).toEqual(['0', '1', '2', 'todo/0', 'todo/1', 'todo/2']);
  });

  test('[SEAL-8] merges the offline edit of a device that has missed several revocations', async () => {
    const { hub, ada, list, secrets } = await revokedRoom(first, 1);
    const disk = newDisk();
    const ben = await device(hub, secrets[1] ?? '', disk);
    await liveList(ben);
    await within(ben.close());
    const offline = await device(new MemoryHub(), secrets[1] ?? '', disk);
    await within((await within(openCollection(offline, 'todo/'))).patch('1', { by: 'Ben' }));
    await within(offline.close());
    await within(revokeInvitation(ada));
    const newest = await within(revokeInvitation(ada));
    await within(list.patch('1', { done: true }));

    const back = await liveList(await device(hub, newest, disk));
    await until(() => [list, back].every((each) => Object.keys(each.get('1') ?? {}).length === 3));
    expect(back.get('1')).toEqual({ n: 1, by: 'Ben', done: true });
  });

  test('[SEAL-9] gives a recovered invitation the earlier values, and counts the later ones', async () => {
    const { hub, secrets, newest } = await revokedRoom(first, 3);
    const member = await device(hub, recovered(secrets[2] ?? '', newest));
    const list = await liveList(member);
    expect([[...list.snapshot().items.keys()].sort(), [...list.invalid().keys()]]).toEqual([['0', '1', '2'], ['3']]);
    expect(unreadableIn(member)).toContain('cannot read 1 of');
    await expect(within(member.get('3'))).rejects.toThrow(/written with another invitation/);
    expect(unreadableIn(member)).toContain('cannot read 2 of');
  });

  test('[SEAL-9] exports the readable values of a key, and says that it has others', async () => {
    const { hub, newest } = await revokedRoom(first, 1);
    const member = await device(hub, recovered(first, newest));
    await within(member.put('1', ['mine']));
    const exported = exportRoom(member, { prefix: '1' });
    const [readable, rest] = await all(exported);
    expect([readable, exported.failed]).toEqual([expect.stringContaining('mine'), 1]);
    expect(JSON.parse(rest ?? '')).toEqual({ key: '1', error: expect.stringMatching(/invitation/), incomplete: true });
  });

  test('[SEAL-9] lets no write of a recovered invitation replace a value that it cannot read', async () => {
    const { hub, ada, list: ofAda, newest } = await revokedRoom(first, 1);
    await within(Promise.all([ada.put('2', ['2']), ofAda.set('2', { n: 2 })]));
    const text = new TabringProvider(ada, 'notes', new Y.Doc());
    text.doc.getText().insert(0, 'later');
    await within(text.flush());
    const member = await device(hub, recovered(first, newest));
    const list = await liveList(member);
    await within(Promise.all([list.set('1', { mine: true }), list.delete('2'), member.delete('2')]));
    const error = await within(member.get('1')).catch((thrown) => thrown);
    expect(error).toBeInstanceOf(DecodeError);
    await within(member.put('1', ['mine'], { context: error.context }));
    await within(member.update('1', (siblings) => [...siblings.flat(), 'again']));
    for (const key of await all(member.keys({ prefix: 'yjs/' }))) await within(member.delete(key));
    await vi.advanceTimersByTimeAsync(10_000);

    expect(await valuesOf(member, '1')).toEqual(['again', 'mine']);
    expect([await valuesOf(ada, '1'), await valuesOf(ada, '2')]).toEqual([['1', 'again', 'mine'], ['2']]);
    expect([ofAda.get('1'), ofAda.get('2')]).toEqual([{ n: 1, mine: true }, { n: 2 }]);
    const read = new TabringProvider(await device(hub, newest), 'notes', new Y.Doc());
    await until(() => read.doc.getText().toString() === 'later');
    await within(Promise.all([text.destroy(), read.destroy()]));
  });
});

test('[SEAL-8] a revocation that reaches no server stores no record, which would count as an unsynced write', async () => {
  const [hub, disk] = [new MemoryHub(), newDisk()];
  const secret = withNewDataKey(withNextEpoch(createSealedSecret()));
  const offline: Partial<TransportPort> = {
    secret: () => secret,
    signaling: () => 'closed',
    revoke: () => Promise.reject(new Error('no server')),
  };
  const transport = Object.assign(hub.transport(), offline);
  const ada = await open(hub, disk, { secret, ports: { ...optionsOn(hub, disk).ports, transport } });
  await expect(within(revokeInvitation(ada))).rejects.toThrow('no server');
  expect([recordsOn(disk), openSync(ada).snapshot().unsynced]).toEqual([[], 0]);
});

test('[SEAL-8] a device that knows the key of another branch stores it, and open lists, texts and presence then show that branch', async () => {
  const first = createSealedSecret();
  const [theirs = '', ours = ''] = [1, 2].map(() => withNewDataKey(withNextEpoch(first)));
  const hub = new MemoryHub();
  const branch = await device(hub, theirs);
  await within((await within(openCollection(branch, 'todo/'))).set('tea', { title: 'tea' }));
  const written = new TabringProvider(branch, 'notes', new Y.Doc());
  written.doc.getText().insert(0, 'text');
  await within(written.destroy());
  openPresence(branch).set({ name: 'Ada' });
  const ben = await device(hub, ours);
  const [text, presence, onError] = [new TabringProvider(ben, 'notes', new Y.Doc()), openPresence(ben), vi.fn()];
  text.on('error', onError);
  const list = await liveList(ben);
  await until(() => onError.mock.calls.length > 0);
  expect([[...list.invalid().keys()], presence.snapshot().size]).toEqual([['tea'], 0]);

  await device(hub, ours, undefined, [partsOf(theirs)?.dataKey ?? '']);
  await until(() => list.get('tea') !== undefined);
  await until(() => text.doc.getText().toString() === 'text');
  expect([...presence.snapshot().values()]).toEqual([{ name: 'Ada' }]);
  expect(unreadableIn(ben)).toBeUndefined();
  await within(text.destroy());
});

test('[SEAL-8] a revocation before the records have loaded stores no later key under the revoked one', async () => {
  const { hub, disk, ada, newest: revoked } = await revokedRoom(createSealedSecret(), 1);
  const absent = [await device(hub, revoked), await device(hub, revoked), await device(hub, revoked)];
  await vi.advanceTimersByTimeAsync(10_000);
  await within(Promise.all([ada, ...absent].map((store) => store.close())));
  const again = await device(hub, revoked, disk);
  await vi.advanceTimersByTimeAsync(1000);
  await within(revokeInvitation(again));
  await within(again.put('later', ['tea']));
  await vi.advanceTimersByTimeAsync(10_000);
  expect(recordsOn(disk)).toHaveLength(1);
  await within(again.close());
  await expect(within((await device(hub, revoked, disk)).get('later'))).rejects.toThrow(DecodeError);
});

test('[SEAL-9] a device stores no later key under a recovered one', async () => {
  const { hub, secrets, newest } = await revokedRoom(createSealedSecret(), 2);
  const old = recovered(secrets[1] ?? '', withNextEpoch(newest));
  const member = await device(hub, old, undefined, [partsOf(newest)?.dataKey ?? '']);
  expect(await valuesOf(member, '2')).toEqual(['2']);
  await vi.advanceTimersByTimeAsync(10_000);
  await expect(within((await device(hub, old)).get('2'))).rejects.toThrow(DecodeError);
});
