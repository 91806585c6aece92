/** Two windows of one laptop stay visible side by side, and cannot link. */
import assert from 'node:assert/strict';
import { sleep } from './platform/clock.ts';
import { until } from './sleep-stories.ts';
import { kept, type Story } from './story.ts';

export const windowStories: Readonly<Record<string, Story>> = {
  '[ID-11] [SYNC-5] offline windows show and count each other’s edits, and one of them saves all': kept(
    async (world) => {
      const laptop = await world.found();
      const [left, right] = [await world.open(laptop), await world.open(laptop)];
      await sleep(10_000);
      laptop.connection.state = 'offline';
      await sleep(30_000);
      for (const [writer, reader] of [
        [left, right],
        [right, left],
      ] as const) {
        const edit = await writer.add();
        await until('the other window shows the edit', 4000, () => reader.shown.has(edit));
        assert.notEqual(reader.state.saved, 'server');
        await sleep(10_000);
      }
      const last = await left.add();
      left.tab.freeze();
      await sleep(10_000);
      laptop.connection.state = 'up';
      await world.synced(right);
      await world.pass(1);
      await world.visit(world.addDevice(), (page) =>
        until('the keeper has the edit', 5000, () => page.shown.has(last)),
      );
    },
  ),
};
