/** A kept room in a real WebKit, which has no WebRTC, beside a Chromium. */
import { expect, test } from '@playwright/test';
import { prepareDeployment } from '../../tests/releases/deployment.ts';
import {
  attach,
  openHousehold,
  savedIn,
  shownIn,
  startHousehold,
  unsyncedCardsIn,
  write,
} from '../../tests/releases/household-page.ts';
import { addressOf } from '../../tests/releases/served.ts';
import { skip } from '../support/fixtures.ts';
import { lackingPrograms } from '../support/webkit.ts';
import { WebKitDevice } from '../support/webkit-device.ts';

test('WebKit shares items, photos and a note in a kept room, and has them after an offline restart', async ({
  page: laptop,
}) => {
  const lacking = lackingPrograms();
  if (lacking.length > 0) return skip(`needs ${lacking.join(' and ')}`);
  await using deployment = await prepareDeployment();
  const rooms = await deployment.newFolder();
  await using server = await deployment.serve('this', { rooms });
  await using phone = new WebKitDevice(server.url, await deployment.newFolder());
  const address = addressOf(server, 'this');

  await phone.restart(address);
  expect(await phone.evaluate(() => typeof RTCPeerConnection)).toBe('undefined');
  const invitation = await startHousehold(phone);
  await attach(phone, 'beach', 300_000);
  await write(phone, 'recipes', 'Tea. ');
  await expect.poll(savedIn(phone)).toBe('server');

  await openHousehold(laptop, address + invitation);
  await expect.poll(shownIn(laptop)).toEqual(await shownIn(phone)());
  await attach(laptop, 'hill', 310_000);
  await write(laptop, 'recipes', 'Jam. ');
  await expect.poll(shownIn(phone)).toEqual(await shownIn(laptop)());

  await server.stop('SIGTERM');
  await phone.evaluate(() => household.cards.patch('hill', { title: 'mountain' }));
  await attach(phone, 'lake', 320_000);
  await write(phone, 'recipes', 'Rum.');
  const shown = await shownIn(phone)();
  expect(shown).toMatchObject({ cards: { hill: { title: 'mountain' } }, notes: { recipes: 'Tea. Jam. Rum.' } });
  for (const id of ['beach', 'hill', 'lake']) expect(shown.files[id]).toContain(`${id}.png image/png `);

  await phone.restart(address + invitation);
  await startHousehold(phone);
  await expect.poll(shownIn(phone)).toEqual(shown);
  await expect.poll(unsyncedCardsIn(phone)).toEqual(['hill', 'lake']);

  await using _restarted = await deployment.serve('this', { rooms, after: server });
  await expect.poll(savedIn(phone)).toBe('server');
  await expect.poll(shownIn(laptop)).toEqual(shown);
  expect(await phone.evaluate(() => tabring.view().alarms.map(({ code }) => code))).not.toContain('no-links');
});
