/** A hook that decides for each room, on any host. */

import { once } from 'node:events';
import { expect, vi } from 'vitest';
import { WebSocket } from 'ws';
import { ann } from '../../signaling-server/pair.fixture.ts';
import {
  createInvitation,
  createSecret,
  revocationOf,
  revokeInvitation,
  roomSpace,
  type Store,
} from '../../src/index.ts';
import { invitationIdOf } from '../../src/keeper/invitation-id.ts';
import { nameAtServer } from '../../src/keeper/same-room.ts';
import { addressOf } from '../../src/network/namespace.ts';
import { RevokingTransport } from '../../src/room/revocation/revoking-transport.ts';
import { successorOf } from '../../src/room/revocation/successor.ts';
import type { KeptRoom } from '../../src/server/admit.ts';
import { TestClient } from '../../src/server/test-client.ts';
import { protocolsOf } from '../../src/wire/signaling/link-request.ts';
import { keepKeys, openTab, type Place, repeatRevocation, valuesIn } from './kept-tabs.fixture.ts';

/** With `only=ID` in the URL, the server's hook admits to that room alone, and names the URL's `roomOwner`. */
export async function expectHookForEachRoom(
  url: string,
  path: string,
  roomsOf: (owner: string) => Promise<KeptRoom[]>,
) {
  const as = (user: string, place: Place, roomOwner: string) => ({
    url: `${url}${path}?user=${user}&roomOwner=${roomOwner}&only=${invitationIdOf(place)}`,
  });
  await fetch(`${url}/host`, { method: 'PUT', body: '{"rooms":1,"roomBytes":200000}' });
  await fetch(`${url}/guest`, { method: 'PUT', body: '{}' });

  // The guest comes first, and the room is the host's all the same.
  const list = { room: '~list', secret: createSecret() };
  {
    await using guest = await openTab(as('guest', list, 'host'), list);
    await guest.put('tea', 'tea');
    await expectNoNewSecret(guest);
    await guest.keep();
    await expectNoNewSecret(guest);
    expect(await roomSpace(guest)).toMatchObject({ limitBytes: 200_000 });
  }
  // The keeper also refuses a guest that ignores its welcome.
  expect(await repeatRevocation(as('guest', list, 'host'), list, await successorOf(list), Date.now())).toBe('replaced');
  expect([await roomsOf('guest'), await roomsOf('host')]).toMatchObject([[], [{ invitationId: invitationIdOf(list) }]]);
  await expect(keepKeys(as('guest', { room: 'shed' }, 'host'), { room: 'shed' }, [])).rejects.toThrow('account');

  // A client is admitted to another room of the same label, and has the list's invitation.
  const other = { ...list, secret: await successorOf(list) };
  const stranger = as('guest', other, 'guest');
  const name = nameAtServer({ app: '', ...list });
  const honest = addressOf({ signaling: stranger.url, room: name });
  await expect(TestClient.open(honest.href)).rejects.toThrow('403');
  const ofOther = addressOf({ signaling: stranger.url, room: nameAtServer({ app: '', ...other }) });
  expect([await isRefused(honest), await isRefused(ofOther)]).toEqual([true, false]);
  expect(await (await TestClient.join(ofOther.href, name, ann)).closed()).toBe(1008);
  const ofMember = addressOf({ signaling: as('guest', list, 'host').url, room: name });
  expect([await getsLink(ofMember, name), await getsLink(ofOther, name)]).toEqual([true, false]);
  expect(await repeatRevocation(stranger, list, other.secret, Date.now(), other)).toBe('replaced');

  // A client rotates a room of its own to the list's secret, from the same label and from another.
  await fetch(`${url}/barred`, { method: 'PUT', body: '{}' });
  for (const own of [other, { ...list, secret: createSecret() }]) {
    await using tab = await openTab(as('barred', own, 'barred'), own);
    await tab.put('rum', 'rum');
    await tab.keep();
    using _successor = vi.spyOn(RevokingTransport.prototype, 'successor').mockResolvedValue(list.secret);
    await tab.rotate().catch(() => undefined);
    expect(await valuesIn(as('guest', list, 'host'), list)).toEqual(['tea']);
  }
  expect(await valuesIn(as('barred', other, 'barred'), other)).toEqual(['rum']);

  // The backend gives the room to another account. Its node restarts with that account's limit.
  await using former = await openTab(as('host', list, 'guest'), list);
  await expect.poll(() => roomSpace(former)).toMatchObject({ limitBytes: 50_000_000 });
  await expect.poll(async () => (await former.get('tea')).values).toEqual(['tea']);
  await expect.poll(() => roomsOf('guest')).toHaveLength(1);
  expect(await roomsOf('host')).toEqual([]);

  // The keeper has only a part of a sealed secret, and finds the same id.
  const sealed = createInvitation('list');
  await using tab = await openTab(as('host', sealed, 'host'), sealed);
  await tab.keep();
  const secret = await revokeInvitation(tab);
  expect(await roomsOf('host')).toMatchObject([{ invitationId: invitationIdOf({ ...sealed, secret }) }]);
}

async function expectNoNewSecret(guest: Store<unknown>): Promise<void> {
  await expect(revokeInvitation(guest)).rejects.toThrow("only the room's owner");
  await expect(guest.rotate()).rejects.toThrow("only the room's owner");
  expect(revocationOf(guest)).toBeUndefined();
}

const isRefused = async (address: URL): Promise<boolean> => (await fetch(address, { method: 'HEAD' })).status === 403;

async function getsLink({ href, origin }: URL, room: string): Promise<boolean> {
  const protocols = protocolsOf({ room, nonce: 'one' });
  const socket = new WebSocket(href, protocols, { origin });
  await once(socket, 'open');
  socket.close();
  return socket.protocol === protocols[1];
}
