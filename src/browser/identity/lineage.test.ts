import 'fake-indexeddb/auto';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { namespaceOf } from '../../network/namespace.ts';
import { type Lineage, lineageKeyOf, voucherOf, withReplaced } from '../../room/revocation/lineage.ts';
import { createSecret } from '../../room/secret/keys.ts';
import { createSealedSecret, withNextEpoch } from '../../room/secret/sealed-secret.ts';
import { contactNotesOf, noteRetired } from './contact-notes.ts';
import { noteNamespace, withFormer } from './former-namespaces.ts';
import { descriptionOf, relativesOf } from './lineage.ts';
import { fakeStorage } from './profile.fixture.ts';

beforeEach(() => void vi.stubGlobal('localStorage', fakeStorage()));
afterEach(() => void vi.unstubAllGlobals());

const roomWith = (secret: string) => ({ room: '~list', signaling: 'ws://127.0.0.1/', secret });
type Room = ReturnType<typeof roomWith>;

async function visited(secret: string, lineage: Lineage = {}): Promise<Room> {
  const room = roomWith(secret);
  await noteNamespace(namespaceOf(room), secret, { ...descriptionOf(room), ...lineage });
  return room;
}

const found = async (room: Room, ...named: Room[]) =>
  (await relativesOf(namespaceOf(room), room, { earlier: named.map(lineageKeyOf) })).prefixes;

test('[SEC-20] a new secret finds only the rooms whose lineage it is told, at any server and with its own name', async () => {
  const old = await visited(createSecret());
  await visited(createSecret());
  const next = roomWith(createSecret());
  expect(await found(next, old)).toEqual([namespaceOf(old).prefix]);
  expect(await relativesOf(namespaceOf(next), next, { earlier: ['', namespaceOf(old).room] })).toMatchObject({
    prefixes: [],
  });
  expect(await found({ ...next, signaling: 'ws://127.0.0.2/' }, old)).toEqual([namespaceOf(old).prefix]);
  expect(await found({ ...next, room: '~other' }, old)).toEqual([]);
});

test('[SEC-20] the keeper of two sealed rooms cannot join them, nor one of them and an ordinary room', async () => {
  const old = await visited(createSealedSecret());
  expect(await found(roomWith(withNextEpoch(old.secret)), old)).toHaveLength(1);
  for (const other of [createSealedSecret(), createSecret()]) expect(await found(roomWith(other), old)).toEqual([]);
});

test('[SEC-20] a member who was shut out cannot claim the data of a device that has followed the new secret', async () => {
  const old = await visited(createSecret());
  const next = await visited(createSecret());
  await noteNamespace(withFormer(namespaceOf(next), [namespaceOf(old).prefix]), next.secret);
  expect(await found(roomWith(createSecret()), old)).toEqual([]);
});

test('[SEC-22] after a contact since the revocation, data is trusted only with the voucher for this device', async () => {
  const [old, next] = [await visited(createSecret()), roomWith(createSecret())];
  const { prefix } = namespaceOf(old);
  contactNotesOf(prefix).met(true);
  const revokedWith = async (text: string, at = Date.now() - 60_000) => {
    noteRetired(prefix, { node: 'ben', text });
    return (await relativesOf(namespaceOf(next), next, withReplaced({}, lineageKeyOf(old), at))).revoked;
  };
  expect(await revokedWith('none', Date.now() + 1)).toEqual([]);
  expect(await revokedWith(voucherOf(lineageKeyOf(next), 'phone'))).toEqual([prefix]);
  expect(await revokedWith(voucherOf(lineageKeyOf(roomWith(createSecret())), 'ben'))).toEqual([prefix]);
  expect(await revokedWith(voucherOf(lineageKeyOf(next), 'ben'))).toEqual([]);
});

test('[SEC-27] a room that continues the same secret is only offered, and a later one is not', async () => {
  const lineage = withReplaced({}, lineageKeyOf(roomWith(createSecret())), 1);
  const other = roomWith(createSecret());
  await visited(createSecret(), withReplaced(lineage, lineageKeyOf(other), 2));
  const own = await visited(createSecret(), lineage);
  expect(await relativesOf(namespaceOf(other), other, lineage)).toMatchObject({
    prefixes: [],
    branches: [{ earlier: [...lineage.earlier, `${lineageKeyOf(own)}!`] }],
  });
});
