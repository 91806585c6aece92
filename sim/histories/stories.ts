/** Scripted histories. All checks of open tabs apply to them too. Each story must pass with every seed. */

import assert from 'node:assert/strict';
import { eraseRoom, listRooms, pageLink, revokeInvitation } from '../../src/index.ts';
import { auditDevice, auditSynced, copiesOf, reunion } from './audits.ts';
import { bulkStories } from './bulk-stories.ts';
import { crowdStories } from './crowd-stories.ts';
import { cutStories } from './cut-stories.ts';
import { everydayStories } from './everyday/stories.ts';
import { familyStories } from './family-stories.ts';
import { groupStories } from './group-stories.ts';
import { importStories } from './import-stories.ts';
import type { Edit } from './ledger.ts';
import { lockStories } from './lock-stories.ts';
import { overwriteStories } from './overwrite-stories.ts';
import { type Page, roomName, storedAfterMs } from './page.ts';
import { sleep, within } from './platform/clock.ts';
import { profileStories } from './profile-stories.ts';
import { rescueStories } from './rescue-stories.ts';
import { retryStories } from './retry-stories.ts';
import { sleepStories } from './sleep-stories.ts';
import { snapshotStories } from './snapshot-stories.ts';
import { kept, type Story, unkept } from './story.ts';
import { wakeStories } from './wake-stories.ts';
import { windowStories } from './window-stories.ts';
import type { World } from './world.ts';

const photoBytes = 600_000;

async function uploadPhoto(world: World, page: Page): Promise<Edit> {
  const photo = await page.addPhoto(photoBytes);
  await world.synced(page);
  return photo;
}

async function interruptedUpload(world: World): Promise<void> {
  const [author, other] = [await world.found(), world.addDevice()];
  for (const isFirst of [true, false]) {
    const [page] = await Promise.all([world.open(author), world.open(other)]);
    if (isFirst) await page.addPhoto(2 * photoBytes);
    await (isFirst ? sleep(4000) : world.synced(page));
    await world.pass(1);
    await auditSynced(world);
  }
}

export const stories: Readonly<Record<string, Story>> = {
  ...rescueStories,
  ...snapshotStories,
  ...everydayStories,
  ...groupStories,
  ...crowdStories,
  ...lockStories,
  ...sleepStories,
  ...wakeStories,
  ...familyStories,
  ...windowStories,
  ...overwriteStories,
  ...retryStories,
  ...cutStories,
  ...bulkStories,
  ...importStories,
  ...profileStories,

  '[PUT-18] [YJS-3] in a group, edits on a silent connection outlast a killed tab': kept(async (world) => {
    await world.found();
    await Promise.all(Array.from({ length: 6 }, () => world.open(world.addDevice())));
    const page = await world.open(world.addDevice());
    await sleep(5000);
    page.tab.device.connection.state = 'silent';
    for (let left = 10; left > 0; left--) void page.add();
    void page.type();
    void page.addPhoto(photoBytes);
    await sleep(1.5 * storedAfterMs);
    await world.pass(1);
    await auditDevice(world, page.tab.device);
  }),

  '[SYNC-17] the keeper gets from a reader what it has missed, though the author never returns': kept(async (world) => {
    const [author, reader] = [await world.open(await world.found()), await world.open(world.addDevice())];
    await reader.add();
    await sleep(15_000);
    await world.server.stop();
    const [photo] = await Promise.all([author.addPhoto(photoBytes), author.type()]);
    await sleep(10_000);
    assert.ok(await reader.openPhoto(photo));
    await sleep(2 * storedAfterMs);
    await world.pass(1);
    world.retire(author.tab.device);
    const empty = world.newTab(reader.tab.device);
    await empty.do(() => assert.rejects(eraseRoom(reader.options), /keeper may lack/));
    await empty.close();
    await reunion(world);
  }),

  '[BLOB-11] the next visit ends an upload to the keeper': kept(interruptedUpload),
  '[BLOB-11] the next visit ends an upload to another device': unkept(interruptedUpload),

  '[BLOB-10] beside a keeper, a device that opens no photo stores none': kept(async (world) => {
    const [author, bystander] = [await world.open(await world.found()), await world.open(world.addDevice())];
    const photo = await uploadPhoto(world, author);
    await sleep(60_000);
    assert.equal((await copiesOf(bystander, photo)).length, 2);
    assert.ok(bystander.tab.device.indexedDB.bytes < photoBytes / 10);
  }),

  'a photo is not called saved before the disk has it': kept(async (world) => {
    const device = await world.found();
    for (let steps = 1; steps < 100; steps *= 2) {
      const page = await world.open(device);
      page.tab.afterSteps(steps);
      await page.addPhoto(20_000);
      await world.pass(1);
    }
    await auditDevice(world, device);
  }),

  'an emptied keeper gets all from a reader, though the author never returns': kept(async (world) => {
    const author = await world.found();
    const photo = await world.visit(author, (page) => page.type().then(() => uploadPhoto(world, page)));
    world.retire(author);
    await world.visit(world.addDevice(), async (page) => {
      assert.ok(await page.openPhoto(photo));
      await sleep(2 * storedAfterMs);
    });
    await world.emptyKeeper();
    await reunion(world);
  }),

  '[ID-11] offline, a new tab shows the list of a tab that dies before they have compared': kept(async (world) => {
    await world.found();
    // The connection fails at some step of the new tab's opening.
    for (let ms = 200; ms <= 600; ms += 200) {
      const device = world.addDevice();
      const first = await world.open(device);
      await sleep(2000);
      const opening = world.open(device);
      await sleep(ms);
      device.connection.state = 'offline';
      const second = await opening;
      await sleep(20);
      first.tab.kill();
      // The first look at the other tabs may come before the link has timed out.
      world.ledger.forgetDevice(device);
      await sleep(7000);
      assert.equal(second.shown.size, 1, `offline after ${ms} ms`);
      await world.pass(1);
    }
  }),

  '[ID-11] a new tab shows the list of an open tab whose link dies with the network': kept(async (world) => {
    const device = await world.found();
    await world.open(device);
    await sleep(2000);
    const opening = world.open(device);
    // The two tabs have linked, and have not compared their lists yet.
    await sleep(130);
    device.connection.state = 'offline';
    const second = await opening;
    await sleep(4000);
    assert.equal(second.shown.size, 1);
  }),

  '[ID-11] a frozen tab costs no second copy of a synced photo': kept(async (world) => {
    const device = await world.found();
    const frozen = await world.open(device);
    await uploadPhoto(world, frozen);
    await sleep(5000);
    frozen.tab.freeze();
    await world.visit(device, () => sleep(30_000));
    assert.equal(Math.round(device.indexedDB.bytes / photoBytes), 1);
  }),

  '[ID-11] a tab that freezes at any step blocks no write of another tab': kept(async (world) => {
    const device = await world.found();
    for (let steps = 1; steps < 300; steps = Math.ceil(1.5 * steps)) {
      const tab = world.newTab(device);
      tab.afterSteps(steps, () => tab.freeze());
      void world.load(tab).then((page) => page?.addPhoto(20_000));
      await sleep(3000);
      const page = await world.open(device);
      assert.ok(await within(storedAfterMs, page.add()), `a write waits for a tab that froze at step ${steps}`);
      await world.pass(1);
    }
  }),

  '[SEC-21] after a revocation, a lost phone neither reads nor writes': kept(async (world) => {
    const [owner, lost] = [await world.found(), world.addDevice()];
    await world.visit(lost, (page) => uploadPhoto(world, page));
    world.retire(lost);
    const page = await world.open(owner);
    await page.tab.do(() => revokeInvitation(page.store));
    world.invitation = page.tab.call(() => pageLink(roomName));
    const outside = await world.open(lost);
    const [ofOwner, ofFinder] = [await page.add(), await outside.add()];
    await sleep(20_000);
    assert.deepEqual([outside.shown.has(ofOwner), page.shown.has(ofFinder)], [false, false]);
    await world.pass(1);
    await reunion(world);
  }),

  '[KEEP-20] a device that has missed a rotation brings its edits along': kept(async (world) => {
    const [owner, absent] = [await world.found(), world.addDevice()];
    await world.visit(absent, () => sleep(3000));
    await world.visit(owner, async ({ tab, store }) => {
      await sleep(3000);
      await tab.do(() => store.rotate());
      world.invitation = tab.call(() => pageLink(roomName));
    });
    await world.pass(1);
    await world.visit(absent, (page) => Promise.all([page.type(), page.addPhoto(photoBytes), sleep(3000)]));
    await reunion(world);
  }),

  'a log-out empties the device, and the room keeps its edits': kept(async (world) => {
    const device = await world.found();
    await world.visit(device, async (page) => {
      await uploadPhoto(world, page);
      await page.tab.do(() => eraseRoom(page.options));
      assert.deepEqual(await page.tab.do(() => listRooms()), []);
    });
    assert.ok(device.indexedDB.bytes < 1000);
    world.ledger.forgetDevice(device);
    await reunion(world);
  }),
};
