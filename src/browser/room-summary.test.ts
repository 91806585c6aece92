import { expect, test, vi } from 'vitest';
import { createInvitation, formatInvitation, openRoomName, openStore, pageInvitation, pageRooms } from '../index.ts';
import { fakeStorage } from './identity/profile.fixture.ts';
import { signaling } from './page.fixture.ts';

test('closed rooms are listed with their names, and an invitation whose data has not come is not unused', async () => {
  const address = new URL('https://a.example/');
  const { items, ...storage } = fakeStorage();
  vi.stubGlobal('localStorage', {
    ...storage,
    key: (at: number) => [...items.keys()][at],
    get length() {
      return items.size;
    },
  });
  vi.stubGlobal('location', address);
  vi.stubGlobal('history', { replaceState: () => undefined });
  const visit = (newRoom: boolean) => openStore({ ...pageInvitation('list', { newRoom }), signaling });

  await (await visit(true)).close();
  const written = await visit(true);
  await written.put('tea', Uint8Array.of(1));
  await written.delete('tea');
  await written.close();
  const named = await visit(true);
  await openRoomName(named).set('家'.repeat(60));
  await named.rotate();
  await named.close();
  address.hash = formatInvitation(createInvitation('list'));
  await (await visit(false)).close();

  expect((await pageRooms('list')).reverse().map(({ name, isUnused }) => [name, isUnused])).toEqual([
    [undefined, true],
    [undefined, undefined],
    ['家'.repeat(60), undefined],
    [undefined, undefined],
  ]);
}, 60_000);
