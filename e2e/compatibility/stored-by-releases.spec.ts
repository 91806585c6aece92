/** Everything that 1.3.0 to 2.0.0 store opens whole: profiles, a keeper's folder, Durable Objects, backup folders and exported files. */
import { expect, type Page } from '@playwright/test';
import type { TabRing } from '../../src/testing/playwright.ts';
import { earlierRecordsIn } from '../../tests/releases/databases.ts';
import { lastRelease } from '../../tests/releases/deployment.ts';
import { restored } from '../../tests/releases/devices.ts';
import { restoreFolder } from '../../tests/releases/family.ts';
import {
  isReplacedIn,
  openHousehold,
  savedIn,
  shownIn,
  startHousehold,
  unsyncedCardsIn,
  write,
} from '../../tests/releases/household-page.ts';
import { clockAt, hostNames, nodeHost, workerdHost } from '../../tests/releases/keeper-hosts.ts';
import { itemsIn, itemsOf, openList, setAll } from '../../tests/releases/list-page.ts';
import { addressOf } from '../../tests/releases/served.ts';
import {
  names,
  packedList,
  type Release,
  recordedDays,
  recordedPackedList,
  releases,
  type ThreeDays,
} from '../../tests/releases/three-days.ts';
import { versionedText, visitVersionedText } from '../../tests/releases/versioned-text.ts';
import { test } from '../support/deployed.ts';

const dayMs = 86_400_000;
const roomNameIn = (page: Page) => () => page.evaluate(() => library.openRoomName(tabring).snapshot());

interface Site {
  readonly url: string;
  /** A result of `clockAt`. */
  readonly clock: string;
}

async function open(page: Page, site: Site, invitation = ''): Promise<Page> {
  await page.addInitScript(site.clock);
  await openHousehold(page, addressOf(site, 'this') + invitation);
  return page;
}

const newGuest = async (ring: TabRing, site: Site, invitation = ''): Promise<Page> =>
  open(await (await ring.newContext()).newPage(), site, invitation);

/** The text is whole, and its `minVersion` is exactly the recorded one. The rooms before 1.6.0 have no such text. */
async function expectVersionedText(page: Page, build: Release): Promise<void> {
  if (releases.indexOf(build) < releases.indexOf('tabring-1.6.0')) return;
  const { text, minVersion } = versionedText;
  await expect.poll(() => visitVersionedText(page, { version: minVersion })).toEqual({ text, outdated: false });
  expect(await visitVersionedText(page, { version: minVersion - 1 })).toEqual({ text, outdated: true });
}

/** Restores each snapshot into an empty room, which then shows only that snapshot's content. */
async function expectSnapshots(page: Page, build: Release, { days }: ThreeDays): Promise<void> {
  const store = await page.evaluateHandle(() => tabring);
  const listed = await store.evaluate((store) => library.listDays(store));
  for (const { day, shown } of days) {
    expect(listed).toContainEqual(expect.objectContaining({ ...day }));
    await startHousehold(page, 'copy');
    const report = await store.evaluate(
      async (store, day) => library.restoreRoom(tabring, await library.fetchDay(store, day)),
      day,
    );
    expect(report.problems).toEqual([]);
    await expect.poll(shownIn(page)).toEqual(shown);
    await expectVersionedText(page, build);
  }
}

async function expectShutOut(ring: TabRing, site: Site, { formerInvitations }: ThreeDays): Promise<void> {
  for (const invitation of formerInvitations) {
    await using stranger = await newGuest(ring, site, invitation);
    await expect.poll(isReplacedIn(stranger)).toBe(true);
    expect((await shownIn(stranger)()).cards).toEqual({});
  }
}

for (const build of releases) {
  test(`[STO-4] each profile of ${build} opens whole by itself`, async ({ ring, deployment }) => {
    await using server = await deployment.serve('this');
    const { at, laptop, phone } = recordedDays(build, 'node', server.url);
    const site = { url: server.url, clock: clockAt(at + 90 * dayMs) };
    for (const device of [laptop, phone]) {
      await using page = await restored(ring, server, device);
      for (const opening of ['first opening', 'second opening']) {
        await open(page, site);
        await expect.poll(shownIn(page), opening).toEqual(device.shown);
        await expect.poll(unsyncedCardsIn(page), opening).toEqual(device.unsyncedCards);
        expect(await page.evaluate(() => tabring.view().self.id)).toBe(device.node);
        expect(await page.evaluate(() => library.openUserName().snapshot())).toBe(device === laptop ? names.user : '');
        await expectVersionedText(page, build);
        await expect.poll(() => page.evaluate(earlierRecordsIn)).toBe(0);
        await page.evaluate(() => tabring.close());
      }
    }
  });

  test(`[STO-4] a packed list of ${build} opens whole, also after an edit`, async ({ ring, deployment }) => {
    await using server = await deployment.serve('this');
    const page = await restored(ring, server, recordedPackedList(build, server.url));
    const { room, length } = packedList;
    const edited = { 7: { title: 'edited', likes: 1 } };
    await openList(page, addressOf(server, 'this'), { room });
    expect(await itemsIn(page)()).toEqual(itemsOf(length));
    await setAll(page, edited);
    await expect.poll(() => page.evaluate(earlierRecordsIn)).toBe(0);
    await openList(page, addressOf(server, 'this'), { room });
    expect(await itemsIn(page)()).toEqual({ ...itemsOf(length), ...edited });
  });

  for (const hostName of hostNames)
    test(`[KEEP-20] a kept room of ${build} opens whole on ${hostName}, with its snapshots and its revocation`, async ({
      ring,
      deployment,
    }) => {
      await using host = await (hostName === 'node' ? nodeHost : workerdHost)(deployment);
      const recording = recordedDays(build, hostName);
      await restoreFolder(recording, host.folder);
      const clock = clockAt(recording.at + dayMs);
      const site = { url: (await host.start(clock)).url, clock };
      const { invitation, laptop, phone } = recordedDays(build, hostName, site.url);
      await expectShutOut(ring, site, recording);
      {
        await using guest = await newGuest(ring, site, invitation);
        await expect.poll(shownIn(guest)).toEqual(laptop.shown);
        await expect.poll(roomNameIn(guest)).toBe(names.room);
        await expectVersionedText(guest, build);
      }
      {
        await using returned = await open(await restored(ring, site, phone), site);
        await expect.poll(savedIn(returned)).toBe('server');
      }
      await host.start(clock);
      await using guest = await newGuest(ring, site, invitation);
      await expect.poll(shownIn(guest)).toEqual(phone.shown);
      await expectSnapshots(guest, build, recording);
    });

  test(`backup folders of ${build} restore whole, and take a further backup`, async ({ ring, deployment }) => {
    const recording = recordedDays(build, 'node');
    const clock = clockAt(recording.at + dayMs);
    for (const backup of recording.backups) {
      await using host = await nodeHost(deployment);
      const folder = await deployment.newFolder();
      await restoreFolder(backup, folder);
      const site = { url: (await host.start(clock)).url, clock };
      expect(await deployment.run('this', 'restore', folder, '--data', host.folder)).toMatch(/exit 0$/);
      await using guest = await newGuest(ring, site, backup.invitation);
      await expect.poll(shownIn(guest)).toEqual(backup.shown);
      await expectVersionedText(guest, build);
      expect(await deployment.run('this', 'backup', folder, '--data', host.folder)).toMatch(/exit 0$/);
      if (backup !== recording.backups[1]) continue;
      await expectShutOut(ring, site, recording);
      await expectSnapshots(guest, build, recording);
    }
  });

  test(`a file of ${build} fills a new room, by a restore and by an import`, async ({ ring, deployment }) => {
    await using server = await deployment.serve('this');
    const { exported, shown } = recordedDays(build, 'node').backups[1];
    const page = await newGuest(ring, { url: server.url, clock: clockAt(Date.now()) });
    expect((await page.evaluate((text) => library.restoreRoom(tabring, text), exported)).problems).toEqual([]);
    await expect.poll(shownIn(page)).toEqual(shown);
    await expectVersionedText(page, build);

    for (const restore of [false, true]) {
      await startHousehold(page, 'imported');
      await page.evaluate(
        async ({ exported, restore }) => {
          for await (const line of library.importRoom(tabring, exported, { restore }))
            if (line.status === 'rejected') throw line.reason;
        },
        { exported, restore },
      );
      await expect.poll(shownIn(page)).toEqual(shown);
      await expectVersionedText(page, build);
    }
  });

  test(`text that ${build} has restored is not duplicated by the same backup`, async ({ ring, deployment }) => {
    await using server = await deployment.serve('this');
    const { at, laptop, backups } = recordedDays(build, 'node', server.url);
    const site = { url: server.url, clock: clockAt(at + dayMs) };
    const page = await open(await restored(ring, server, laptop), site);
    await expect.poll(shownIn(page)).toEqual(laptop.shown);
    await page.evaluate((text) => library.restoreRoom(tabring, text, { keepChanges: true }), backups[0].exported);
    await write(page, 'book', ' The end.');
    await open(page, site);
    await expect.poll(shownIn(page)).toMatchObject({
      files: backups[0].shown.files,
      notes: { ...laptop.shown.notes, book: 'It was a dark night. It rained. The end.' },
    });
  });
}

test(`[YJS-15] a minVersion of ${lastRelease} refuses the edits of an older editor, and outlasts those of a newer one`, async ({
  ring,
  deployment,
}) => {
  await using server = await deployment.serve('this');
  const { at, laptop } = recordedDays(lastRelease, 'node', server.url);
  const site = { url: server.url, clock: clockAt(at + dayMs) };
  const page = await open(await restored(ring, server, laptop), site);
  const { text, minVersion } = versionedText;
  const [older, newer] = [{ version: minVersion - 1 }, { version: minVersion }];
  const typed = ' Wednesday: what is left over.';
  expect(await visitVersionedText(page, { ...older, typed })).toEqual({ text, outdated: true, error: 'OutdatedError' });
  expect(await visitVersionedText(page, { ...newer, typed })).toEqual({ text, outdated: false });
  await open(page, site);
  expect(await visitVersionedText(page, older)).toEqual({ text: text + typed, outdated: true });
});
