/** Stories of edits that are made while a line or the server is down. */
import assert from 'node:assert/strict';
import { auditDevice, reunion } from './audits.ts';
import { storedAfterMs } from './page.ts';
import { sleep } from './platform/clock.ts';
import type { World } from './world.ts';

const photoBytes = 600_000;

export const outageStories = {
  '[PUT-18] [YJS-3] in a group, edits on a silent line outlast a killed tab': {
    hasKeeper: true,
    async play(world: World): Promise<void> {
      await world.found();
      await Promise.all(Array.from({ length: 6 }, () => world.open(world.addDevice())));
      const page = await world.open(world.addDevice());
      await sleep(5000);
      page.tab.device.line.state = 'silent';
      for (let left = 10; left > 0; left--) void page.add();
      void page.type();
      void page.addPhoto(photoBytes);
      await sleep(1.5 * storedAfterMs);
      await world.pass(1);
      await auditDevice(world, page.tab.device);
    },
  },

  '[SYNC-17] the keeper gets from a reader what it has missed, though the author never returns': {
    hasKeeper: true,
    async play(world: World): Promise<void> {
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
      await reunion(world);
    },
  },
};
