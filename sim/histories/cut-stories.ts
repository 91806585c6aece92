/** Injected cuts, as the Playwright fixture makes them. */
import assert from 'node:assert/strict';
import { type CutRule, type FaultPort, openingEvent } from '../../src/api/fault-port.ts';
import { faultPortOf } from '../../src/store/internals.ts';
import { sleep } from './platform/clock.ts';
import type { Device } from './platform/device.ts';
import { until } from './sleep-stories.ts';
import { kept, type Story } from './story.ts';

const upTo = (ms: number): number => Math.random() * ms;

export const cutStories: Readonly<Record<string, Story>> = {
  '[SYNC-13] tabs that load again during a cut are up to date soon after the heal': kept(async (world) => {
    let isCut = false;
    const rule: CutRule = { cuts: () => isCut };
    const open = async (device: Device, address?: string) => {
      const tab = world.newTab(device, address);
      let port: FaultPort | undefined;
      const follow = () => tab.call(() => port?.follow(rule));
      tab.call(() =>
        addEventListener(openingEvent, (event) => {
          port = (event as CustomEvent<FaultPort>).detail;
          follow();
        }),
      );
      const page = await world.load(tab);
      assert.ok(page && port);
      return Object.assign(page, { follow });
    };
    const device = () => world.addDevice({ up: 100, down: 100, roundTripMs: 1 + upTo(40) }, 1 + upTo(40));
    world.onlooker.excuse(60_000);
    const ada = await open(device());
    await sleep(upTo(1000));
    const first = [ada, await open(device(), ada.tab.device.lastAddress)];
    await sleep(upTo(300));
    isCut = true;
    for (const page of first) page.follow();
    await Promise.all(first.map((page) => page.add()));
    await Promise.all(first.map(({ tab }) => tab.close()));
    const pages = await Promise.all(first.map(({ tab }) => open(tab.device)));
    await sleep(3500 + upTo(1500));
    isCut = false;
    for (const page of pages) page.follow();
    await sleep(5000);
    for (const { state, items } of pages) assert.deepEqual([state.freshness, items.size], ['current', 2]);
  }),

  // The keeper follows no rule, so it notices the heal at its own time.
  '[SYNC-13] after a cut of any length, both tabs are soon current': kept(async (world) => {
    const device = (roundTripMs: number) => world.addDevice({ up: 2, down: 10, roundTripMs }, 5);
    const pages = [await world.open(await world.found(device(40))), await world.open(device(250))];
    let isCut = false;
    const rule = { cuts: () => isCut };
    const setCut = (isSo: boolean): void => {
      isCut = isSo;
      for (const { tab, store } of pages) tab.call(() => faultPortOf(store).follow(rule));
    };
    for (let cutMs = 3000; cutMs < 9000; cutMs += 290) {
      world.onlooker.excuse(cutMs + 20_000);
      await sleep(2000);
      setCut(true);
      for (const page of pages) await page.add();
      await sleep(cutMs);
      setCut(false);
      await until(`both are current after a cut of ${cutMs} ms`, 10_000, () =>
        pages.every(({ state }) => state.freshness === 'current' && state.unsynced === 0),
      );
    }
  }),
};
