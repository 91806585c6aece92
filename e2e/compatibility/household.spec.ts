/** 1.2.0 and the last build of protocol 9 in a real browser: their profiles, keepers' folders and exported files. */
import { type BrowserContext, expect, type Page } from '@playwright/test';
import { type TabRing, test } from '../../src/testing/playwright.ts';
import { type Deployment, prepareDeployment } from '../../tests/releases/deployment.ts';
import { restored } from '../../tests/releases/devices.ts';
import { restoreFolder } from '../../tests/releases/family.ts';
import { recordedHousehold, recordedReplacedRoom, replacements } from '../../tests/releases/household.ts';
import {
  attach,
  isReplacedIn,
  openHousehold,
  type Shown,
  savedIn,
  shownIn,
  unsyncedCardsIn,
} from '../../tests/releases/household-page.ts';
import { addressOf } from '../../tests/releases/served.ts';
import type { Served } from '../../tests/servers/keeper.fixture.ts';

let deployment: Deployment;
test.beforeAll(async () => {
  deployment = await prepareDeployment();
});
test.afterAll(() => deployment?.[Symbol.asyncDispose]());

const dayMs = 86_400_000;
const newDevice = async (ring: TabRing): Promise<Page> => (await ring.newContext()).newPage();
const open = (page: Page, server: Served, hash = '') => openHousehold(page, addressOf(server, 'this') + hash);
const close = (page: Page) => page.evaluate(() => tabring.close());

for (const days of [1, 90])
  test(`[STO-4] profiles of protocol 9 find their room on day ${days}, open whole, and merge`, async ({ ring }) => {
    await using server = await deployment.serve('this');
    const { at, phone, laptop, united } = recordedHousehold(server.url);
    const pages: Page[] = [];
    for (const device of [phone, laptop]) {
      const page = await restored(ring, server, device);
      pages.push(page);
      await page.clock.setSystemTime(at + days * dayMs);
      for (const opening of ['first opening', 'second opening']) {
        await open(page, server);
        await expect.poll(shownIn(page), opening).toEqual(device.shown);
        await expect.poll(unsyncedCardsIn(page), opening).toEqual(device.unsyncedCards);
        expect(await page.evaluate(() => tabring.view().self.id)).toBe(device.node);
        await close(page);
      }
    }
    for (const page of pages) await open(page, server);
    for (const page of pages) await expect.poll(shownIn(page)).toEqual(united);
  });

test('[KEEP-20] [BLOB-5] a keeper’s folder of protocol 9 opens whole, and takes the unsynced writes of a profile', async ({
  ring,
}) => {
  const rooms = await deployment.newFolder();
  await restoreFolder(recordedHousehold(), rooms);
  await using server = await deployment.serve('this', { rooms });
  const { invitation, formerInvitation, united, ...devices } = recordedHousehold(server.url);
  const guest = await newDevice(ring);
  await open(guest, server, invitation);
  await expect.poll(shownIn(guest)).toEqual(devices.laptop.shown);
  await close(guest);

  const phone = await restored(ring, server, devices.phone);
  await open(phone, server);
  await expect.poll(shownIn(phone)).toEqual(united);
  expect(await phone.evaluate(() => household.cards.conflicts('tea'))).toEqual({ title: ['tea of the phone'] });
  // The phone frees the upload that it has not finished.
  const files = () => phone.evaluate(async () => (await household.files.list()).map(({ name }) => name).sort());
  await expect.poll(files).toEqual(['empty.png', 'photo.png', 'receipt.png']);
  await expect.poll(savedIn(phone)).toBe('server');
  await close(phone);

  await using restarted = await deployment.serve('this', { rooms, after: server });
  const late = await newDevice(ring);
  await open(late, restarted, formerInvitation);
  await late.waitForFunction(() => household.sync.snapshot().replaced);
  await open(late, restarted, invitation);
  await expect.poll(shownIn(late)).toEqual(united);
});

test('[BLOB-1] [BLOB-2] a photo goes up in three interrupted visits, and comes down in three', async ({ ring }) => {
  await using server = await deployment.serve('this', { rooms: await deployment.newFolder() });
  let invitation = '';
  /** A tab whose sockets stall in a direction after three chunks and a half. */
  async function visit(phone: BrowserContext): Promise<Page> {
    const page = await phone.newPage();
    await page.addInitScript(() => {
      const left = { up: 920_000, down: 920_000 };
      globalThis.WebSocket = class extends WebSocket {
        constructor(...given: ConstructorParameters<typeof WebSocket>) {
          super(...given);
          this.addEventListener('message', (event) => {
            left.down -= new Blob([event.data]).size;
            if (left.down < 0) event.stopImmediatePropagation();
          });
        }
        override send(data: BlobPart): void {
          left.up -= new Blob([data]).size;
          if (left.up >= 0) super.send(data);
        }
      };
    });
    invitation = await open(page, server, invitation);
    return page;
  }
  const [ada, ben] = [await ring.newContext(), await ring.newContext()];
  let photo: string | undefined;
  for (const unsynced of [5, 2, 0]) {
    await using page = await visit(ada);
    if (photo === undefined) await attach(page, 'photo', 8 * 262_144);
    photo ??= (await shownIn(page)()).files.photo;
    await expect
      .poll(() => page.evaluate(() => household.sync.snapshot()))
      .toMatchObject({ unsynced, saved: unsynced > 0 ? 'device' : 'server' });
  }
  for (const stored of [3, 6, 8]) {
    await using page = await visit(ben);
    await page.waitForFunction(() => household.cards.get('photo'));
    const shown = shownIn(page)().catch(() => undefined);
    const committed = () =>
      page.evaluate(async () => {
        let chunks = 0;
        for await (const { key } of tabring.held()) if (key.includes('/chunk/')) chunks++;
        // This resolves after all earlier commits.
        await library.holdPrefix(tabring, 'card/');
        return chunks;
      });
    await expect.poll(committed).toBe(stored);
    if (stored === 8) expect((await shown)?.files.photo).toBe(photo);
  }
  expect(photo).toContain('photo.png image/png ');
});

for (const build of ['tabring-336c95d3', 'tabring-1.2.0'])
  test(`a file that ${build} has exported fills a new room`, async ({ ring }) => {
    await using server = await deployment.serve('this');
    const { exported, laptop } = build === 'tabring-1.2.0' ? recordedReplacedRoom('revoked') : recordedHousehold();
    const page = await newDevice(ring);
    await open(page, server);
    await page.evaluate(async (text) => {
      for await (const line of library.importRoom(tabring, text)) if (line.status === 'rejected') throw line.reason;
      // The file has the tombstone of this seed.
      await household.cards.seed('unwanted', { title: 'unwanted' });
    }, exported);
    await expect.poll(shownIn(page)).toEqual(laptop.shown);
  });

for (const how of replacements) {
  test(`[STO-4] each profile of a ${how} room of 1.2.0 opens whole by itself`, async ({ ring }) => {
    await using server = await deployment.serve('this');
    const { at, laptop, tablet, phone, desktop } = recordedReplacedRoom(how, server.url);
    for (const [name, device] of Object.entries({ laptop, tablet, phone, desktop })) {
      await using page = await restored(ring, server, device);
      await page.clock.setSystemTime(at + 90 * dayMs);
      for (const opening of [`first opening of the ${name}`, `second opening of the ${name}`]) {
        await open(page, server);
        await expect.poll(shownIn(page), opening).toEqual(device.shown);
        await expect.poll(unsyncedCardsIn(page), opening).toEqual(device.unsyncedCards);
        await expect.poll(isReplacedIn(page), opening).toBe(device === desktop);
        await close(page);
      }
    }
  });

  test(`[KEEP-20] [SEC-20] a ${how} room of 1.2.0 takes the edits of its late members only by the new invitation`, async ({
    ring,
  }) => {
    const rooms = await deployment.newFolder();
    await restoreFolder(recordedReplacedRoom(how), rooms);
    await using server = await deployment.serve('this', { rooms });
    const { invitation, formerInvitations, united, ...devices } = recordedReplacedRoom(how, server.url);
    async function expectAtKeeper(shown: Shown): Promise<void> {
      await using guest = await newDevice(ring);
      await open(guest, server, invitation);
      await expect.poll(shownIn(guest)).toEqual(shown);
    }

    for (const former of formerInvitations) {
      await using stranger = await newDevice(ring);
      await open(stranger, server, former);
      await expect.poll(isReplacedIn(stranger)).toBe(true);
      expect((await shownIn(stranger)()).cards).toEqual({});
    }
    const phone = await restored(ring, server, devices.phone);
    await open(phone, server);
    await expect.poll(isReplacedIn(phone)).toBe(true);
    await expectAtKeeper(devices.laptop.shown);
    await expect.poll(shownIn(phone)).toEqual(devices.phone.shown);

    const late = [phone, await restored(ring, server, devices.desktop)];
    for (const page of late) await open(page, server, invitation);
    for (const page of late) await expect.poll(shownIn(page)).toEqual(united);
    for (const page of late) await expect.poll(savedIn(page)).toBe('server');
    for (const page of late) await page.close();

    await using restarted = await deployment.serve('this', { rooms, after: server });
    await expectAtKeeper(united);
    for (const [name, device] of Object.entries({ laptop: devices.laptop, tablet: devices.tablet })) {
      const page = await restored(ring, restarted, device);
      await open(page, restarted);
      await expect.poll(shownIn(page), name).toEqual(united);
      await expect.poll(savedIn(page), name).toBe('server');
    }
  });
}
