/** Five phones take turns in a kept room. The keeper should read only the keys that a visit needs. */
import assert from 'node:assert/strict';
import { limits } from '../../src/core/limits.ts';
import type { Message } from '../../src/core/message.ts';
import { loadsBy } from './loads.ts';
import type { Page } from './page.ts';
import { clock, sleep } from './platform/clock.ts';
import type { Device } from './platform/device.ts';
import { asleep, until } from './sleep-stories.ts';
import { kept, type Story } from './story.ts';
import type { World } from './world.ts';

const hourMs = 3_600_000;

/** Five phones that have the whole list. */
async function family(world: World): Promise<Device[]> {
  const founder = await world.found();
  const phones = [founder, ...Array.from({ length: 4 }, () => world.addDevice())];
  await world.visit(founder, async (page) => {
    await Promise.all(Array.from({ length: 60 }, () => page.add()));
    await world.synced(page);
  });
  for (const phone of [...phones, ...phones]) await world.visit(phone, () => sleep(5000));
  return phones;
}

/** A visit with one edit, after so many quiet hours. Returns how often it has made the keeper load all entries. */
async function loadsOfVisit(world: World, hours: number, phone: Device, edit: (page: Page) => Promise<unknown>) {
  await asleep(world);
  clock.skip(hours * hourMs);
  await sleep(100);
  const loads = loadsBy(world.server);
  await world.visit(phone, async (page) => {
    await until('the tab is current', 10_000, () => page.state.freshness === 'current');
    await edit(page);
    await world.synced(page);
    await sleep(2000);
  });
  await asleep(world);
  return loadsBy(world.server) - loads;
}

const idAt = (page: Page, at: number): string => [...page.items.keys()][at % page.items.size] ?? '';

export const familyStories: Readonly<Record<string, Story>> = {
  '[WAKE-2] [WAKE-6] in a month of five phones, the keeper loads the room only when a delete expires': kept(
    async (world) => {
      const phones = await family(world);
      const deleteDays = [3, 11];
      const loadedOn: number[] = [];
      let [visits, quietHours] = [0, 1];
      for (let day = 0; day < 30; day++) {
        const isWeekend = day % 7 >= 5;
        // Three phones a day, two hours apart.
        for (let turn = 0; turn < (isWeekend ? 0 : 3); turn++) {
          const at = visits++;
          const deletes = turn === 0 && deleteDays.includes(day);
          const edit = (page: Page) => (deletes ? page.delete(idAt(page, at)) : page.rename(idAt(page, at)));
          if ((await loadsOfVisit(world, quietHours, phones[at % phones.length] ?? assert.fail(), edit)) > 0)
            loadedOn.push(day);
          quietHours = 2;
        }
        quietHours += isWeekend ? 24 : 18;
      }
      assert.equal(
        loadedOn.length,
        deleteDays.length,
        `of ${visits} visits, those on the days ${loadedOn} load the room`,
      );
    },
  ),

  '[WAKE-6] the keeper loads nothing for phones that close right after they have edited the same items': kept(
    async (world) => {
      const phones = await family(world);
      await asleep(world);
      const loads = loadsBy(world.server);
      for (const phone of [...phones, ...phones, ...phones]) {
        await world.visit(phone, async (page) => {
          await sleep(3000);
          await Promise.all([0, 1, 2, 3].map((at) => page.rename(idAt(page, at))));
          await world.synced(page);
        });
        await asleep(world);
      }
      assert.equal(loadsBy(world.server) - loads, 0);
    },
  ),

  '[VER-9] [PREFIX-14] [PREFIX-15] of items with many writers, a visit gets only the changed one, and sends its edit once':
    kept(async (world) => {
      const phones = [await world.found(), world.addDevice()];
      await world.visit(phones[0] ?? assert.fail(), (page) => Promise.all([page.add(), page.add(), page.add()]));
      const visit = (at: number, edited: number[]) =>
        world.visit(phones[at % 2] ?? assert.fail(), async (page) => {
          await until('the tab is current', 10_000, () => page.state.freshness === 'current');
          await Promise.all(edited.map((item) => page.rename(idAt(page, item))));
          await world.synced(page);
          await sleep(1000);
        });
      const visits = limits.writersMax + 10;
      for (let at = 0; at < visits; at++) await visit(at, at < visits - 2 ? [0, 1, 2] : [0]);
      const sent: Message[] = [];
      world.wiretap.listeners.push((node, _, { sends }) => {
        for (const { to, message } of sends) if (to !== node.id) sent.push(message);
      });
      await visit(visits, [0]);
      const pushed = sent.flatMap((message) => (message.type === 'prefix-changed' ? message.states : []));
      assert.equal(pushed.length, 1, `the keeper pushes ${pushed.map(({ key }) => key)}`);
      assert.equal(sent.filter(({ type }) => type === 'store').length, 1);
    }),
};
