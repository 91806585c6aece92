/** One of two phones of a kept room is locked. */
import { expect } from '@playwright/test';
import type { RingTab } from '../../src/testing/playwright.ts';
import { test } from '../support/kept-list.ts';

const write = ({ store }: RingTab, value: number) =>
  store.evaluate((store, value) => store.update('volume', () => Uint8Array.of(value)), value);

const enter = ({ store }: RingTab) =>
  store.evaluateHandle((store) => {
    const presence = invitedPage.library.openPresence(store);
    presence.set({});
    return presence;
  });

test('[NET-24] [KEEP-14] a locked phone leaves the room, and reads a kept put when it is unlocked', async ({
  ring,
  url,
}) => {
  const [ada] = await ring.open(1, { url });
  await write(ada, 1);
  await ring.synced(ada);
  const [ben] = await ring.open(1, { url: ada.page.url() });
  await ring.agreed();
  const [presence] = await Promise.all([enter(ada), enter(ben)]);
  const present = () => presence.evaluate((presence) => presence.snapshot().size);
  await expect.poll(present).toBe(2);
  const atResume = await ben.store.evaluateHandle((store) => ({
    get: new Promise((resolve) => document.addEventListener('resume', resolve)).then(() => store.get('volume')),
  }));

  // A sleeping keeper would get no goodbye, only the end of the socket.
  await write(ben, 1);
  await ring.freeze(ben);
  await expect.poll(present).toBe(1);
  // A timeout would end the presence too. Only a goodbye marks the member as closed.
  await expect
    .poll(() => ada.store.evaluate((store) => store.view().members))
    .toContainEqual(expect.objectContaining({ id: ben.id, closed: true }));
  expect(await write(ada, 2)).toMatchObject({ quorum: 'met', kept: true });

  await ring.resume(ben);
  expect(await atResume.evaluate(({ get }) => get)).toMatchObject({ quorum: 'met', values: [Uint8Array.of(2)] });
  await expect.poll(present).toBe(2);
});
