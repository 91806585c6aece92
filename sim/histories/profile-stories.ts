/** A browser profile is copied to another laptop. */
import assert from 'node:assert/strict';
import { sleep } from './platform/clock.ts';
import { copyProfile } from './platform/profile-backup.ts';
import { until } from './sleep-stories.ts';
import { type Story, unkept } from './story.ts';

/** The copy has so many tabs open when the server refuses one of them. The user closes the original, and reloads none. */
const editsBeside = (oldTabs: number): Story =>
  unkept(async (world) => {
    const [original, copy] = [await world.found(), world.addDevice()];
    await copyProfile(original, copy);
    world.onlooker.excuse(120_000);
    const there = await world.open(original);
    await sleep(3000);
    const pages = [];
    for (let left = oldTabs; left > 0; left--) pages.push(await world.open(copy));
    await sleep(20_000);
    await there.tab.close();
    await sleep(60_000);
    pages.push(await world.open(copy));
    await sleep(10_000);
    for (const author of pages) await author.add();
    await sleep(20_000);
    for (const { state, items } of pages) assert.deepEqual([state.saved, items.size], ['device', pages.length + 1]);

    await world.open(world.addDevice());
    for (const page of pages) await until('another device has the edits', 30_000, () => page.state.saved === 'devices');
  });

export const profileStories: Readonly<Record<string, Story>> = {
  '[ID-21] [SYNC-3] the old tab of a copied profile is no other device for a new tab': editsBeside(1),
  '[ID-21] [SYNC-3] two old tabs of a copied profile are no other devices for each other': editsBeside(2),
};
