import 'fake-indexeddb/auto';
import { expect, test, vi } from 'vitest';
import { createSecret } from '../../secret/keys.ts';
import { markRevoked, voucherOf } from '../../secret/revocation.ts';
import { createSealedSecret, withNextEpoch } from '../../secret/sealed-secret.ts';
import { noteNamespace, withFormer } from './former-namespaces.ts';
import { describeNamespace, leftBehind, lineageOf } from './lineage.ts';
import { namespaceOf } from './namespace.ts';
import { fakeStorage } from './profile.fixture.ts';
import { noteRetired } from './retired.ts';

const roomWith = (secret: string) => ({ room: '~list', signaling: 'ws://127.0.0.1/', secret });
type Room = ReturnType<typeof roomWith>;

async function visited(secret: string): Promise<Room> {
  const room = roomWith(secret);
  await describeNamespace(namespaceOf(room), room, []);
  return room;
}

const found = async (room: Room, ...named: Room[]) =>
  (await leftBehind(namespaceOf(room), room, named.map(lineageOf))).prefixes;

test('[SEC-20] a new secret finds only the rooms whose lineage it is told, at its own server and with its own name', async () => {
  const old = await visited(createSecret());
  await visited(createSecret());
  const next = roomWith(createSecret());
  expect(await found(next, old)).toEqual([namespaceOf(old).prefix]);
  expect(await leftBehind(namespaceOf(next), next, ['', namespaceOf(old).room])).toMatchObject({ prefixes: [] });
  expect(await found({ ...next, signaling: 'ws://127.0.0.2/' }, old)).toEqual([]);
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

test("[SEC-22] the data of a revoked secret is trusted only with the revoking tab's voucher for this device", async () => {
  vi.stubGlobal('localStorage', fakeStorage());
  const [old, next] = [await visited(createSecret()), roomWith(createSecret())];
  const { prefix } = namespaceOf(old);
  const revokedWith = async (text: string) => {
    noteRetired(prefix, { node: 'ben', text });
    return (await leftBehind(namespaceOf(next), next, [markRevoked(lineageOf(old))])).revoked;
  };
  expect(await revokedWith(voucherOf(lineageOf(next), 'phone'))).toEqual([prefix]);
  expect(await revokedWith(voucherOf(lineageOf(roomWith(createSecret())), 'ben'))).toEqual([prefix]);
  expect(await revokedWith(voucherOf(lineageOf(next), 'ben'))).toEqual([]);
  vi.unstubAllGlobals();
});
