/** When a keeper's room wakes, it reads only the keys that it needs, unless its summary is out of date. */
import assert from 'node:assert/strict';
import { cpSync } from 'node:fs';
import { loadsBy } from './loads.ts';
import type { Page } from './page.ts';
import { sleep } from './platform/clock.ts';
import type { Device } from './platform/device.ts';
import { asleep, until } from './sleep-stories.ts';
import { kept, type Story } from './story.ts';
import type { World } from './world.ts';

/** After a shorter sleep, the room would stay awake for longer. */
const rested = (world: World) => asleep(world).then(() => sleep(6000));

const current = (page: Page) => until('the tab is current', 10_000, () => page.state.freshness === 'current');

/** Runs `act` in the sleeping room, and returns how often the keeper has loaded all entries until its next sleep. */
async function loadsOf(world: World, act: () => Promise<unknown>): Promise<number> {
  await rested(world);
  const [loads, { wakes }] = [loadsBy(world.server), world.server];
  await act();
  await sleep(1000);
  await asleep(world);
  assert.ok(world.server.wakes > wakes, 'the room has not woken');
  return loadsBy(world.server) - loads;
}

const showsSoon = async (page: Page, editing: ReturnType<Page['add']>): Promise<void> => {
  const edit = await editing;
  await until('the edit is shown', 1000, () => page.shown.has(edit));
};

async function listedKeys({ store }: Page, prefix: string): Promise<string[]> {
  const keys: string[] = [];
  for await (const key of store.keys({ prefix })) keys.push(key);
  return keys;
}

async function watchedKeys({ store }: Page, prefix: string): Promise<string[]> {
  const keys = new Set<string>();
  for await (const { changes, status } of store.watchPrefix(prefix)) {
    for (const [key] of changes) keys.add(key);
    if (status === 'live') break;
  }
  return [...keys];
}

const firstIdOf = (page: Page): string => [...page.items.keys()][0] ?? '';

const editsBeside = (join: 'now' | 'visit'): Story =>
  kept(async (world) => {
    const ada = await world.open(await world.found(), undefined, { join: 'now' });
    const bo = await world.open(world.addDevice(), undefined, { join });
    await ada.addPhoto(1000);
    await sleep(10_000);
    const acts = {
      add: () => showsSoon(bo, ada.add()),
      rename: () => showsSoon(ada, bo.rename(firstIdOf(ada))),
      delete: () => ada.delete(firstIdOf(ada)),
      typing: async () => {
        for (let left = 10; left > 0; left--) await Promise.all([ada.type(), sleep(200)]);
      },
      paste: () => showsSoon(bo, ada.type(5000)),
      photo: () => ada.addPhoto(20_000),
      'delete of a photo': () =>
        ada.deletePhoto([...ada.items.values()].flatMap(({ photo }) => photo ?? [])[0] ?? assert.fail()),
      put: () => ada.tab.do(() => ada.store.put('plain', 1)),
      get: async () => assert.deepEqual((await bo.tab.do(() => bo.store.get('plain')))?.values, [1]),
      listing: async () => assert.deepEqual(await bo.tab.do(() => listedKeys(bo, 'plain')), ['plain']),
      'new watch': async () => assert.deepEqual(await bo.tab.do(() => watchedKeys(bo, 'pl')), ['plain']),
    };
    for (const [name, act] of Object.entries(acts)) assert.equal(await loadsOf(world, act), 0, name);
    assert.deepEqual(bo.shown, ada.shown);
  });

const addMany = (page: Page, count: number) => Promise.all(Array.from({ length: count }, () => page.add()));

/** Two devices that have the whole room, with so many further items. */
async function regulars(world: World, items: number) {
  const [ada, bo] = [await world.found(), world.addDevice()];
  await world.visit(ada, (page) => addMany(page, items).then(() => world.synced(page)));
  for (const device of [ada, bo, ada, bo]) await world.visit(device, () => sleep(5000));
  return [ada, bo] as const;
}

const visitsTo = (items: number): Story =>
  kept(async (world) => {
    const [ada, bo] = await regulars(world, items);
    const acts: Record<string, (page: Page) => Promise<unknown>> = {
      put: ({ tab, store }) => tab.do(() => store.put('plain', 1)),
      photo: (page) => page.addPhoto(20_000),
      add: (page) => page.add(),
      rename: (page) => page.rename(firstIdOf(page)),
      delete: (page) => page.delete(firstIdOf(page)),
      many: (page) => addMany(page, 20),
      typing: (page) => page.type(),
      paste: (page) => page.type(5000),
    };
    /** Returns what the device shows when it is current, after a visit that has not loaded the room. */
    const visit = async (device: Device, name: string, act?: (page: Page) => Promise<unknown>) => {
      let shown: Page['shown'] | undefined;
      const use = async (page: Page): Promise<void> => {
        await current(page);
        await act?.(page);
        shown = page.shown;
        await sleep(4000);
      };
      assert.equal(await loadsOf(world, () => world.visit(device, use)), 0, name);
      return shown;
    };
    for (const [name, act] of Object.entries(acts)) {
      assert.deepEqual(await visit(bo, name, act), await visit(ada, `missed ${name}`));
      ada.connection.state = 'offline';
      await world.visit(ada, (page) => Promise.race([act(page), sleep(2000)]).then(() => sleep(2000)));
      ada.connection.state = 'up';
      await visit(bo, `concurrent ${name}`, act);
      assert.deepEqual(await visit(ada, `offline ${name}`), await visit(bo, `missed offline ${name}`));
    }
  });

/** The keeper is the only owner. With `areKnown`, it has read the keys of the gets, and must still read the other keys of the puts. */
const getsAfterPuts = (areKnown: boolean): Story =>
  kept(async (world) => {
    const founder = await world.open(await world.found(), undefined, { join: 'now' });
    const { tab, store } = await world.open(world.addDevice(), undefined, { join: 'visit' });
    await sleep(5000);
    await founder.tab.do(() => founder.store.leave());
    await founder.tab.close();
    await rested(world);
    const keys = Array.from({ length: 12 }, (_, at) => `key ${at}`);
    const getAll = () => Promise.all(keys.slice(0, 4).map(async (key) => (await store.get(key)).values));
    const found = await tab.do(async () => {
      if (areKnown) await getAll();
      const puts = Promise.all(keys.map((key) => store.put(key, key)));
      return (await Promise.all([getAll(), puts]))[0];
    });
    assert.deepEqual(found?.flat(), keys.slice(0, 4));
  });

export const wakeStories: Readonly<Record<string, Story>> = {
  '[WAKE-1] [WAKE-3] no edit beside another member loads the room': editsBeside('now'),
  '[WAKE-1] [WAKE-3] no edit beside a visitor loads the room': editsBeside('visit'),

  '[ROUND-1] a keeper that has woken answers a get after the earlier put of its key': getsAfterPuts(false),
  '[ROUND-1] a get of a loaded key does not pass a round that waits for other keys': getsAfterPuts(true),

  '[WAKE-5] a visit to a short list does not load the room for the edits of either side': visitsTo(5),
  '[WAKE-5] a visit to a long list does not load the room for the edits of either side': visitsTo(100),

  '[WAKE-5] a device that has missed more than the log has gets all of it': kept(async (world) => {
    const [ada, bo] = await regulars(world, 1);
    await world.visit(bo, (page) => addMany(page, 300).then(() => world.synced(page)));
    const read = (page: Page) => current(page).then(() => assert.equal(page.items.size, 302));
    assert.equal(await loadsOf(world, () => world.visit(ada, read)), 1);
  }),

  '[WAKE-2] a new day loads the room only if a delete expires': kept(async (world) => {
    const [ada] = await regulars(world, 2);
    await rested(world);
    await world.visit(ada, (page) => page.delete(firstIdOf(page)).then(() => world.synced(page)));
    const loads: number[] = [];
    for (const days of [1, 1, 40, 1]) {
      await world.pass(days);
      loads.push(await loadsOf(world, () => world.visit(ada, (page) => current(page).then(() => sleep(3000)))));
    }
    assert.deepEqual(loads, [0, 0, 1, 0]);
  }),

  '[WAKE-4] a device that has missed an edit of its list gets no Merkle roots': kept(async (world) => {
    const [ada, bo] = [await world.found(), world.addDevice()];
    for (const device of [ada, bo, ada, bo]) await world.visit(device, () => sleep(5000));
    await world.visit(bo, (page) => page.add().then(() => world.synced(page)));
    await rested(world);
    const roots: number[] = [];
    world.wiretap.listeners.push((_node, _input, { sends }) => {
      for (const { message } of sends) if (message.type === 'compare') roots.push(message.roots.length);
    });
    await world.visit(ada, (page) => current(page).then(() => assert.equal(page.items.size, 2)));
    assert.deepEqual(new Set(roots), new Set([0]));
  }),

  '[WAKE-2] a keeper that is killed right after a wake does not trust its summary': kept(async (world) => {
    const bo = await world.found();
    const ada = await world.open(world.addDevice());
    await world.visit(bo, () => sleep(5000));
    await rested(world);
    const edit = await ada.add();
    await world.synced(ada);
    world.server.program?.kill();
    await ada.tab.close();
    await world.server.start();
    await world.visit(bo, (page) => current(page).then(() => assert.ok(page.shown.has(edit))));
  }),

  '[WAKE-2] [SYNC-12] a device refills a keeper whose folder is put back to an earlier sleep': kept(async (world) => {
    const ada = await world.open(await world.found());
    await rested(world);
    world.backedUpAt = 0;
    cpSync(world.server.folder, `${world.server.folder}.backup`, { recursive: true });
    // No checksum covers the bytes of a photo.
    const photo = await ada.addPhoto(20_000);
    await rested(world);
    await world.restoreKeeper();
    await sleep(20_000);
    await ada.tab.close();
    await world.visit(world.addDevice(), async (page) => {
      await current(page);
      assert.ok(await page.openPhoto(photo));
    });
  }),
};
