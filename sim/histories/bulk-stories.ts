/** One click edits many items, and the page ends before all are on its disk. */
import assert from 'node:assert/strict';
import { openCollection } from '../../src/index.ts';
import { orderLimits } from '../../src/store/requests/write-order.ts';
import type { Page } from './page.ts';
import { sleep } from './platform/clock.ts';
import { kept, type Story } from './story.ts';

const ids = Array.from({ length: 2 * orderLimits.putsAtOnce + 50 }, (_, at) => `${at}`);

async function listsOf({ tab, store }: Page) {
  const lists = await tab.do(() => Promise.all([openCollection(store, 'left/'), openCollection(store, 'right/')]));
  return lists ?? assert.fail('the tab has ended');
}

export const bulkStories: Readonly<Record<string, Story>> = {
  'items that move to another list are in one of both, whenever the page ends': kept(async (world) => {
    const device = await world.found();
    device.connection.state = 'offline';
    let page = await world.open(device);
    let lists = await listsOf(page);
    await page.tab.do(() => Promise.all(ids.map((id) => lists[0].set(id, {}))));
    for (const isHidden of [false, true]) {
      for (const ms of [8, 16, 32]) {
        page.tab.call(() => {
          const moves = ids.map((id) => {
            const [from, to] = lists[0].get(id) ? lists : ([lists[1], lists[0]] as const);
            return { id, from, to };
          });
          for (const { id, to } of moves) void to.set(id, {});
          for (const { id, from } of moves) void from.delete(id);
        });
        await sleep(1);
        if (isHidden) page.tab.hide();
        await sleep(ms);
        page.tab.kill();
        await sleep(2000);
        page = await world.open(device);
        lists = await listsOf(page);
        const lost = page.tab.call(() => ids.filter((id) => !lists.some((list) => list.get(id))));
        assert.equal(lost.length, 0, `${lost.length} items are in neither list after ${ms} ms`);
        await sleep(1000);
      }
    }
  }),
};
