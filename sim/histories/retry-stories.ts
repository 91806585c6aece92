/** Tabs that wait for space, a photo or a readable value. The room sleeps meanwhile, and the wait ends with its cause. */
import assert from 'node:assert/strict';
import { listenToKey } from '../../src/bindings/shared-watch.ts';
import { openFiles } from '../../src/files/index.ts';
import { revokeInvitation } from '../../src/index.ts';
import { KeeperFolder } from '../../src/keeper/node/folder.ts';
import { listingOf } from '../../src/keeper/node/listing.ts';
import { copiesOf } from './audits.ts';
import { abandonUpload, expectSleep, limitRoom, showPhotos } from './idle.ts';
import type { Page, PageOptions } from './page.ts';
import { sleep, until } from './platform/clock.ts';
import type { Server } from './server.ts';
import { kept, type Story } from './story.ts';
import type { World } from './world.ts';

const putLong = ({ tab, store }: Page, key: string, length: number) => tab.do(() => store.put(key, '.'.repeat(length)));

/** Bo's ballast fills half of the room. Ada has more items than fit into the rest. */
async function fullRoom(world: World, options?: PageOptions) {
  await limitRoom(world, 300_000);
  const bo = await world.open(await world.found(), undefined, options);
  await putLong(bo, 'ballast', 150_000);
  await world.synced(bo);
  const ada = await world.open(world.addDevice(), undefined, options);
  for (let at = 0; at < 30; at++) await putLong(ada, `item/${at}`, 5000);
  await expectSleep(world);
  assert.equal(ada.state.keeper, 'full');
  return { ada, bo };
}

const diskOutage = (fault: Server['diskFault']): Story =>
  kept(async (world) => {
    const { server } = world;
    const [ada] = [await world.open(await world.found()), await world.open(world.addDevice())];
    const refuse = async (key: string): Promise<void> => {
      server.diskFault = fault;
      assert.notEqual((await putLong(ada, key, 10))?.kept, true);
      // After a short sleep, a room needs a longer silence for its next one.
      server.putToSleep();
      await expectSleep(world);
    };
    await refuse('first');
    const { wakes } = server;
    assert.ok(!(await until(() => ada.state.keeper !== 'refused' || ada.state.saved === 'server', 600_000)));
    assert.ok(server.wakes - wakes <= 4, `${server.wakes - wakes} wakes`);
    assert.equal(server.problems().length, 1);
    server.diskFault = undefined;
    await world.synced(ada, 35_000);
    await expectSleep(world);
    assert.deepEqual([ada.state.keeper, server.problems()], ['connected', []]);

    await refuse('second');
    server.diskFault = undefined;
    await putLong(ada, 'third', 10);
    await world.synced(ada, 3000);
  });

const refusedRevocation = (hasPeer: boolean): Story =>
  kept(async (world) => {
    const { server } = world;
    const ada = await world.open(await world.found(), undefined, { join: 'now' });
    const bo = hasPeer ? await world.open(world.addDevice(), undefined, { join: 'now' }) : undefined;
    await expectSleep(world);
    server.diskFault = 'full';
    server.refusesRecords = true;
    await putLong(ada, 'key', 10);
    await ada.tab.do(() => assert.rejects(revokeInvitation(ada.store), { reason: 'failed' }));
    await expectSleep(world);
    const { wakes } = server;
    assert.ok(!(await until(() => !ada.state.revoking, 600_000)));
    assert.ok(server.wakes - wakes <= 4, `${server.wakes - wakes} wakes`);
    await expectSleep(world);
    server.diskFault = undefined;
    server.refusesRecords = false;
    assert.ok(await until(() => !ada.state.revoking && (!bo || Boolean(bo.state.replaced)), 35_000));
    await world.synced(ada, 10_000);
  });

export const retryStories: Readonly<Record<string, Story>> = {
  '[RETRY-5] [RETRY-6] a room sleeps while its disk is full, and takes the refused keys afterwards': diskOutage('full'),
  '[RETRY-5] [RETRY-6] a room sleeps while its disk fails, and takes the refused keys afterwards': diskOutage('broken'),
  '[RETRY-5] [RETRY-8] a room with one device sleeps while its keeper refuses a revocation': refusedRevocation(false),
  '[RETRY-5] [RETRY-8] a room with two devices sleeps while its keeper refuses a revocation': refusedRevocation(true),

  '[KEEP-9] rotate() changes nothing while the keeper refuses the record': kept(async (world) => {
    const { server } = world;
    const ada = await world.open(await world.found());
    const before = ada.tab.address;
    server.refusesRecords = true;
    await ada.tab.do(() => assert.rejects(ada.store.rotate(), { reason: 'failed', message: /is still valid/ }));
    assert.equal(ada.tab.address, before);
    server.refusesRecords = false;
    await ada.tab.do(() => ada.store.rotate());
    assert.notEqual(ada.tab.address, before);
  }),

  'the status counts the keys of a sleeping room while its keeper refuses the record': kept(async (world) => {
    const { server } = world;
    const listed = () => listingOf(new KeeperFolder(server.folder)).rooms[0];
    const ada = await world.open(await world.found());
    await expectSleep(world);
    const before = listed()?.keys ?? 0;
    server.refusesRecords = true;
    await putLong(ada, 'key', 10);
    await expectSleep(world);
    assert.deepEqual([listed()?.state, listed()?.keys], ['failed', before + 1]);
  }),

  '[RETRY-7] an idle tab in a full room with snapshots writes few rows in its first hour': kept(async (world) => {
    const { server } = world;
    server.environment.TABRING_KEEPER_DAYS = '7';
    await limitRoom(world, 150_000);
    const ada = await world.open(await world.found());
    for (let at = 0; at < 400; at += 20)
      await Promise.all(Array.from({ length: 20 }, (_, more) => putLong(ada, `item/${at + more}`, 200)));
    await expectSleep(world);
    const before = server.writtenRows;
    await sleep(3_600_000);
    assert.equal(ada.state.keeper, 'full');
    // Cloudflare also bills the row of an index, so it counts up to twice as many.
    assert.ok(server.writtenRows - before <= 50, `${server.writtenRows - before} rows`);
  }),

  '[RETRY-2] [RETRY-5] a full room sleeps, and takes the refused keys when another device frees space': kept(
    async (world) => {
      const { ada, bo } = await fullRoom(world);
      // The wake has caused an attempt before there is space.
      const ballast = await bo.tab.do(() => bo.store.get('ballast'));
      await sleep(4000);
      assert.equal(ada.state.keeper, 'full');
      await bo.tab.do(() => ballast && bo.store.delete('ballast', { context: ballast.context }));
      await world.synced(ada, 4000);
      assert.ok(await until(() => ada.state.keeper === 'connected', 2000));
    },
  ),

  '[RETRY-1] an idle tab in a full room tries a few keys in ten minutes, and goes on saying why': kept(
    async (world) => {
      // The end of a probation would change the ring, and so wake the room.
      const { ada, bo } = await fullRoom(world, { join: 'now' });
      await bo.tab.close();
      await expectSleep(world);
      const { wakes } = world.server;
      let refusals = 0;
      world.wiretap.listeners.push((_node, _input, { sends }) => {
        refusals += sends.filter(({ message }) => message.type === 'refused').length;
      });
      assert.ok(!(await until(() => ada.state.keeper !== 'full', 600_000)));
      assert.ok(world.server.wakes - wakes <= 2 && refusals <= 4, `${refusals} refusals`);
      for (let left = 2; left > 0; left--)
        await ada.tab.do(() => assert.rejects(ada.store.keep(), { reason: 'too-large' }));
      await limitRoom(world, 1_000_000);
      await world.synced(ada, 10_000);
    },
  ),

  '[RETRY-5] a room sleeps while a shown photo is missing, which shows when its phone returns': kept(async (world) => {
    const tablet = await world.open(await world.found());
    const { device, photo } = await abandonUpload(world);
    const photos = showPhotos(tablet);
    await expectSleep(world);
    assert.equal(Object(photos.get(photo.name)?.error).reason, 'unreachable');
    await world.synced(await world.open(device));
    assert.ok(await until(() => photos.get(photo.name)?.url !== undefined, 5000));
  }),

  '[RETRY-5] a full room sleeps with a group of tabs, which miss a photo and have refused values': kept(
    async (world) => {
      await limitRoom(world, 150_000);
      await world.found();
      await abandonUpload(world);
      const pages: Page[] = [];
      for (let left = 8; left > 0; left--) pages.push(await world.open(world.addDevice()));
      for (const page of pages) {
        await putLong(page, page.tab.name, 50_000);
        assert.equal(page.items.size, 2);
        showPhotos(page);
        await sleep(700);
      }
      await expectSleep(world);
      assert.equal(pages.at(-1)?.state.keeper, 'full');
    },
  ),

  'a room sleeps while a held photo is missing, which is fetched when its phone returns': kept(async (world) => {
    const tablet = await world.open(await world.found());
    const { device, photo } = await abandonUpload(world);
    const hold = async () => photo.file && openFiles(tablet.store).hold(photo.file);
    await tablet.tab.do(() => assert.rejects(hold, { reason: 'unreachable' }));
    await expectSleep(world);
    await world.synced(await world.open(device));
    assert.ok(await until(async () => (await copiesOf(tablet, photo)).some(({ isHere }) => isHere), 5000));
  }),

  'a room sleeps while a shown key cannot be decoded, which shows when it is replaced': kept(async (world) => {
    const [ada, bo] = [await world.open(await world.found()), await world.open(world.addDevice())];
    const receipt = await bo.tab.do(() => bo.store.bytes.put('key', Uint8Array.of(123)));
    const states: string[] = [];
    ada.tab.call(() => listenToKey(ada.store, 'key', ({ state }) => states.push(state)));
    await expectSleep(world);
    assert.equal(states.at(-1), 'failed');
    await bo.tab.do(() => receipt && bo.store.put('key', 1, { context: receipt.context }));
    assert.ok(await until(() => states.at(-1) === 'ready', 2000));
  }),
};
