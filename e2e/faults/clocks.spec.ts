/** Clocks that are wrong, or jump, while carts are edited everywhere. No order depends on them ([VER-2]). */
import { expect } from '@playwright/test';
import { nth } from '../support/cluster.ts';
import { test } from '../support/faults/fixtures.ts';
import { seen, sees } from '../support/faults/links.ts';
import { survive } from '../support/faults/survive.ts';

const minutes = 60_000;
const years = 365 * 24 * 60 * minutes;

// A tab cannot tell a jump ahead from a sleep of its device, so a long one raises an alarm ([DEL-7]).
for (const [what, jumps, alarmsAfterJump] of [
  ['five minutes', [5 * minutes, -5 * minutes], []],
  ['ten years', [10 * years, -10 * years], ['late-return']],
] as const) {
  test(`[VER-2] [MEM-3] the clocks of two tabs jump by ${what}, one ahead and one back`, ({ cluster }) =>
    // A clock that is installed in a running page would stop the node's own time for a while.
    survive(cluster, { prepare: (page) => page.clock.install() }, async ({ tabs, carts }) => {
      for (const [at, jump] of jumps.entries()) {
        const { page } = nth(tabs, at);
        await page.clock.setSystemTime(Date.now() + jump);
        expect(Math.abs((await page.evaluate(() => Date.now())) - Date.now() - jump)).toBeLessThan(minutes);
      }
      await carts.progress(10);
      for (const tab of tabs) await sees([tab], tabs, ['up', 'suspect']);
      // In the middle of a session, in the other direction.
      for (const [at, jump] of jumps.entries()) await nth(tabs, at).page.clock.setSystemTime(Date.now() - jump);
      await carts.progress(5);
      await expect
        .poll(() => Promise.all(tabs.map(async (tab) => (await tab.view()).alarms.map(({ code }) => code))))
        .toEqual(tabs.map((_, at) => (at < jumps.length ? alarmsAfterJump : [])));
    }));
}

test('[MEM-3] a lid is closed for an hour: the tab continues where it was, and calls no peer dead', ({ cluster }) =>
  survive(cluster, { prepare: (page) => page.clock.install() }, async ({ tabs, carts }) => {
    const victim = nth(tabs, 0);
    const others = tabs.slice(1);
    for (let round = 0; round < 3; round++) {
      const before = await victim.page.evaluate(() => performance.now());
      await victim.page.clock.fastForward('01:00:00');
      expect(await victim.page.evaluate(() => performance.now())).toBeGreaterThan(before + 60 * minutes);
      await sees([victim], others, ['up', 'suspect']);
      await carts.progress(5);
      await seen(cluster, [victim], others, ['up']);
    }
  }));
