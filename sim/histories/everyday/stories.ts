/** Visits that few everyday rooms draw. */
import assert from 'node:assert/strict';
import { defaultOptions } from '../../../src/core/config.ts';
import { openCollection, openSync } from '../../../src/index.ts';
import { lengthOnWire } from '../../world/wire.ts';
import { auditDevice, auditSynced, reunion } from '../audits.ts';
import { type Page, storedAfterMs } from '../page.ts';
import { sleep } from '../platform/clock.ts';
import type { Device } from '../platform/device.ts';
import { kept, type Story, unkept } from '../story.ts';
import type { World } from '../world.ts';
import { checkGrowth } from './growth.ts';
import { checkPromptSync } from './prompt-sync.ts';

/** Founds a room with the ring size and the checks of an everyday room. */
async function found(world: World, items = 1): Promise<Device> {
  Object.assign(defaultOptions, { partitions: 16 });
  checkGrowth(world);
  checkPromptSync(world);
  const founder = await world.found();
  await meet(world, [founder], 1000, (page) => Promise.all(Array.from({ length: items - 1 }, () => page.add())));
  return founder;
}

/** Each device opens a tab, acts, and stays for so many ms. Then the day ends. */
async function meet(
  world: World,
  devices: readonly Device[],
  ms: number,
  act?: (page: Page) => unknown,
): Promise<void> {
  const pages = await Promise.all(devices.map((device, at) => sleep(100 * at).then(() => world.open(device))));
  await Promise.all([sleep(ms), ...pages.map((page) => act?.(page))]);
  await Promise.all(pages.map(({ tab }) => tab.close()));
  await world.pass(1);
}

/** Unlike `Page.count`, this always increments the same item. Resolves with the count before. */
const countVisit = ({ tab, store }: Page) =>
  tab.do(async () => {
    const totals = await openCollection<{ count: number }>(store, 'totals/');
    await totals.seed('visits', { count: 0 });
    const before = totals.get('visits')?.count;
    await totals.increment('visits', 'count');
    return before;
  });

export const everydayStories: Readonly<Record<string, Story>> = {
  '[COLL-7] [COLL-9] everyday: a counter is exact and small after 200 visits of three devices': unkept(
    async (world) => {
      const devices = [await found(world), world.addDevice(), world.addDevice()];
      await meet(world, devices, 8000, countVisit);
      for (let round = 1; round < 67; round++) {
        for (const device of devices) await meet(world, [device], 500, countVisit);
        if (round % 22 === 0) await meet(world, devices, 8000);
      }
      for (const device of devices) assert.equal(await world.visit(device, countVisit), 201);
    },
  ),

  '[MEM-34] everyday: one-timers who each meet one regular do not pile up in its ring': unkept(async (world) => {
    const regular = await found(world);
    for (let left = 25; left > 0; left--) {
      const oneTimer = world.addDevice();
      await meet(world, [regular, oneTimer], 8000, (page) => page.count());
      world.retire(oneTimer);
    }
  }),

  '[ID-2] everyday: edits and deletes of a second tab show in the next visit': unkept(async (world) => {
    const device = await found(world, 8);
    const [first, second] = [await world.open(device), await world.open(device)];
    await sleep(2500);
    // Each tab has edits that the other lacks, so the next tab must inherit some, whichever node it takes.
    const { id } = second.tab.call(() => second.store.view().self);
    first.tab.call(() => first.store.faults.cut([id]));
    const ids = [...first.items.keys()];
    for (const page of [first, second])
      for (const edit of ['delete', 'rename'] as const) void page[edit](ids.pop() ?? '');
    await sleep(1.5 * storedAfterMs);
    assert.notDeepEqual([...first.items.keys()], [...second.items.keys()]);
    await world.pass(1);
    await meet(world, [device], 6000);
    await auditDevice(world, device);
  }),

  '[MEM-35] everyday: sixteen phones that have used a room apart agree within 8 s on thin uplinks': unkept(
    async (world) => {
      await found(world, 20);
      for (let left = 5; left > 0; left--)
        for (const up of [0.5, 1, 2]) world.addDevice({ up, down: 8, roundTripMs: 150 });
      for (const device of world.devices) {
        // Each phone founds a ring of its own, so the meeting merges sixteen histories.
        const page = await world.open(device, undefined, { invited: false });
        await Promise.all([page.count(), sleep(2000)]);
        await world.pass(1);
      }
      let gossipBytes = 0;
      world.wiretap.listeners.push((_node, _input, { sends }) => {
        for (const { message } of sends)
          if (['status', 'history', 'news'].includes(message.type)) gossipBytes += lengthOnWire(message);
      });
      // The handshakes of 120 links share the uplinks, so `same-list` waits 3 s longer.
      await meet(world, world.devices, 9000, () => world.onlooker.excuse(3000));
      assert.ok(world.log.counts['lists compared']);
      // Without a budget, the phones send about 2.8 MB; with it, half of that.
      if (gossipBytes > 2_000_000) world.log.report('traffic', `the phones have sent ${gossipBytes} bytes of gossip`);
    },
  ),

  '[SYNC-4] [SYNC-5] everyday: the edits of two offline tabs are unsynced until another device comes': unkept(
    async (world) => {
      const device = await found(world);
      device.connection.state = 'offline';
      await meet(world, [device, device], 12_000, (page) => Promise.all([page.count(), page.add()]));
      const { unsynced } = await world.visit(device, (page) => sleep(12_000).then(() => page.state));
      if (unsynced !== 4)
        world.log.report('says-synced', `${unsynced} keys are unsynced, of three items and a counter`);
      await meet(world, [device, world.addDevice()], 12_000);
      assert.ok(world.log.counts['sync state checked beside a witness']);
      await auditSynced(world);
    },
  ),

  '[SYNC-6] everyday: a keeper that has lost its folder gets all keys again': kept(async (world) => {
    const device = await found(world, 3);
    await meet(world, [device], 8000);
    await world.emptyKeeper();
    const page = await world.open(device);
    page.tab.call(() =>
      openSync(page.store).subscribe(({ saved, reach }) => {
        if (saved === 'server' && reach === 'keeper') page.tab.kill();
      }),
    );
    await sleep(12_000);
    assert.equal(page.tab.state, 'ended', 'the tab never says that the keeper has its keys');
    await world.pass(1);
    await auditSynced(world);
    await reunion(world);
  }),

  'everyday: devices with equal lists send little in a long meeting': unkept(async (world) => {
    const devices = [await found(world, 30), world.addDevice()];
    await meet(world, devices, 8000);
    await meet(world, devices, 60_000);
  }),
};
