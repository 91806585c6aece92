/** The keeper returns to a backup, and hears of later overwrites only from a visitor that never stored the key. */
import assert from 'node:assert/strict';
import type { Page } from './page.ts';
import { sleep } from './platform/clock.ts';
import { kept, type Story } from './story.ts';

const overwrittenBy = (loads: number): Story =>
  kept(async (world) => {
    const [phone, visitor] = [await world.found(), world.addDevice()];
    const write = (value: string) => async (page: Page) => {
      await page.tab.do(() => page.store.update('cart', () => value));
      await world.synced(page);
    };
    const visit = async () => {
      const { tab, store } = await world.open(visitor, undefined, { join: 'visit' });
      await sleep(5000);
      const read = await tab.do(() => store.get('cart'));
      await world.pass(1);
      return read?.values;
    };
    await world.visit(phone, write('backed up'));
    await world.pass(1);
    await world.backUpKeeper();
    for (let load = 0; load < loads; load++) await world.visit(phone, write('newer'));
    await world.pass(20);
    assert.deepEqual(await visit(), ['newer']);
    await world.restoreKeeper();
    assert.deepEqual(await visit(), ['backed up']);
    await world.visit(phone, () => sleep(5000));
    assert.deepEqual(await visit(), ['newer']);
  });

export const overwriteStories: Readonly<Record<string, Story>> = {
  '[REAP-9] a restored keeper keeps a value that was overwritten weeks ago': overwrittenBy(1),
  '[REAP-9] a restored keeper keeps a value that 90 page loads have overwritten': overwrittenBy(90),
};
