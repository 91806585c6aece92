/** Stories of plain keys beside phones that are locked. */
import assert from 'node:assert/strict';
import { json, openCollection, openPresence, openStore, pageInvitation } from '../../src/index.ts';
import { patience } from './onlooker.ts';
import { type Page, roomName } from './page.ts';
import { clock, sleep, until } from './platform/clock.ts';
import { kept, type Story, unkept } from './story.ts';
import { phoneConnection, type World } from './world.ts';

const keys = ['theme', 'cart', 'motto', 'score', 'title', 'turn'];

/** All phones own keys, as after their probation. */
async function gather(world: World, phones: number, speed = phoneConnection): Promise<[Page, Page, ...Page[]]> {
  await world.found();
  while (world.devices.length < phones) world.addDevice(speed);
  const [first, second, ...rest] = await Promise.all(
    world.devices.map((device, at) => sleep(500 * at).then(() => world.open(device))),
  );
  assert.ok(first && second);
  await first.tab.do(() => first.store.configure({ probationMs: 0 }));
  await sleep(10_000);
  return [first, second, ...rest];
}

const writeAll = ({ tab, store }: Page, value: string) =>
  tab.do(() => Promise.all(keys.map((key) => store.update(key, () => value))));

async function expectAll({ tab, store }: Page, value: string): Promise<void> {
  const gets = await tab.do(() => Promise.all(keys.map((key) => store.get(key))));
  assert.deepEqual(
    gets?.map(({ values, quorum }) => `${values} ${quorum}`),
    keys.map(() => `${value} met`),
  );
}

/** Safari has no event `freeze`, and a phone that enters a tunnel gets no event at all. */
const ways = {
  freezes: ({ tab }: Page) => tab.freeze(),
  'is hidden and stops': ({ tab }: Page) => tab.freeze({ isAnnounced: false }),
  'stops without an event': ({ tab }: Page) => tab.freeze({ isAnnounced: false, isHidden: false }),
  'loses its network': ({ tab }: Page) => {
    tab.device.connection.state = 'silent';
  },
};

const staysQuick = (way: keyof typeof ways): Story =>
  kept(async (world) => {
    const [page, ...others] = await gather(world, 6);
    const { tab, store } = page;
    await writeAll(page, 'old');
    assert.ok(await until(() => world.server.isAsleep, 60_000));
    for (const other of others.slice(0, 3)) ways[way](other);
    await sleep(500);
    const since = clock.now;
    await tab.do(() =>
      Promise.all([expectAll(page, 'old'), ...keys.flatMap((key) => [store.put(`new ${key}`, 1), page.add()])]),
    );
    assert.ok(clock.now - since < 1000, `the slowest request took ${clock.now - since} ms`);
  });

const staysWhole = (way: keyof typeof ways, afterMs: number): Story =>
  kept(async (world) => {
    const [first, ...pages] = await gather(world, 7);
    assert.ok(await until(() => world.server.isAsleep, 60_000));
    ways[way](first);
    await sleep(afterMs);
    world.server.program?.kill();
    for (const page of pages) void page.add();
    assert.ok(await until(() => pages.every(({ items }) => items.size > pages.length), 10_000), 'the class is split');
  });

export const lockStories: Readonly<Record<string, Story>> = {
  '[KEEP-14] phones that unlock together read the kept puts': kept(async (world) => {
    const [ada, ...others] = await gather(world, 4);
    await world.plainKeys.update(ada);
    for (const { tab } of others) tab.freeze();
    await world.plainKeys.update(ada);
    await ada.tab.close();
    await sleep(2000);
    for (const { tab } of others) tab.resume();
    await Promise.all(others.map((page) => world.plainKeys.read(page)));
    assert.ok(world.log.counts['gets after a kept put']);
  }),

  '[KEEP-14] [KEEP-16] the first get after an unlock or an opening sees the kept puts': kept(async (world) => {
    const [ada, ben, ...rest] = await gather(world, 3);
    await writeAll(ada, 'old');
    // After more than a minute, the server has closed the socket of a page that has said nothing.
    for (const [way, ms] of [
      ['freezes', 5000],
      ['is hidden and stops', 100_000],
    ] as const) {
      for (const page of [ben, ...rest]) ways[way](page);
      await writeAll(ada, way);
      await sleep(ms);
      world.onlooker.excuse(patience.linked);
      for (const { tab } of [ben, ...rest]) tab.resume();
      const putting = ben.tab.do(() => ben.store.put(way, 1));
      await expectAll(ben, way);
      if (way === 'freezes') assert.equal((await putting)?.kept, true);
      await sleep(3000);
    }
    await ben.tab.close();
    await writeAll(ada, 'last');
    await expectAll(await world.open(ben.tab.device), 'last');
  }),

  '[NET-24] the presence of a page ends when it freezes, and returns with it': kept(async (world) => {
    const [ada, ben] = await gather(world, 2);
    const presence = ada.tab.call(() => openPresence(ada.store));
    ben.tab.call(() => openPresence(ben.store).set({ name: 'Ben' }));
    const shows = (count: number) => until(() => presence.snapshot().size === count, 2000);
    assert.ok(await shows(1));
    assert.ok(await until(() => world.server.isAsleep, 60_000));
    ben.tab.freeze();
    assert.ok(await shows(0));
    ben.tab.resume();
    assert.ok(await shows(1));
  }),

  '[NET-24] phones that are locked while the server dies meet the others again': kept(async (world) => {
    const pages = await gather(world, 3);
    for (const { tab } of pages.slice(0, 2)) await sleep(500).then(() => tab.freeze());
    await sleep(20_000);
    world.server.program?.kill();
    for (const { tab } of pages.slice(0, 2)) await sleep(2000).then(() => tab.resume());
    for (const page of pages) void page.add();
    assert.ok(await until(() => pages.every(({ items }) => items.size > pages.length), 10_000), 'the room is split');
  }),

  '[KEEP-16] [GROUP-10] on slow connections, the room sleeps, and a get waits for the link to the keeper': kept(
    async (world) => {
      const [ada, ben] = await gather(world, 3, { ...phoneConnection, roundTripMs: 700 });
      await sleep(50_000);
      assert.ok(!(await until(() => !world.server.isAsleep, 60_000)), 'the room is awake');
      ben.tab.freeze();
      await writeAll(ada, 'new');
      ben.tab.resume();
      await expectAll(ben, 'new');
    },
  ),

  '[KEEP-14] a phone that was invited offline reads the kept puts as soon as it reaches the keeper': kept(
    async (world) => {
      await world.visit(await world.found(), (page) => writeAll(page, 'old'));
      const device = world.addDevice();
      device.connection.state = 'offline';
      const page = await world.open(device);
      device.connection.state = 'up';
      assert.ok(await until(() => page.state.keeper === 'connected', 10_000, 5));
      await expectAll(page, 'old');
    },
  ),

  '[KEEP-16] a get that is under way when its tab joins the ring of the keeper sees the kept puts': kept(
    async (world) => {
      const many = Array.from({ length: 150 }, (_, at) => `key${at}`);
      const putAll = ({ tab, store }: Page, value: string) =>
        tab.do(() => store.putMany(many.map((key) => [key, value])));
      await world.visit(await world.found(), (page) => putAll(page, 'kept').then(() => world.synced(page)));
      const device = world.addDevice();
      device.connection.state = 'offline';
      // The first get of a long value waits for the disk.
      await world.visit(device, (page) => putAll(page, '.'.repeat(600)));
      const page = await world.open(device);
      device.connection.state = 'up';
      assert.ok(await until(() => page.state.reach === 'keeper', 10_000, 1));
      const get = (key: string, ms: number) => sleep(ms).then(() => page.tab.do(() => page.store.get(key)));
      const gets = await Promise.all(many.map(get));
      assert.equal(gets.filter((each) => !each?.values.includes('kept')).length, 0);
    },
  ),

  '[KEEP-16] a get does not wait for a silent keeper if its key becomes held meanwhile': kept(async (world) => {
    const device = await world.found();
    await world.visit(device, async (page) => {
      await page.tab.do(() => page.store.put('settings/theme', { name: '.'.repeat(600) }));
      await world.synced(page);
    });
    device.connection.state = 'silent';
    await world.newTab(device).do(async () => {
      const invitation = pageInvitation(roomName, { sealed: true });
      const store = await openStore({ ...invitation, signaling: 'wss://server.invalid/', keep: true, codec: json() });
      const began = clock.now;
      const [getting, opening] = [store.get('settings/theme'), openCollection(store, 'settings/')];
      assert.equal((await getting).values.length, 1);
      assert.ok(clock.now - began < 500, `the get took ${clock.now - began} ms`);
      await opening;
    });
  }),

  '[WATCH-6] a watch that began offline says met when the keeper confirms its value': kept(async (world) => {
    const device = await world.found();
    await world.visit(device, (page) => writeAll(page, 'old'));
    device.connection.state = 'offline';
    const { tab, store } = await world.open(device);
    const shown: string[] = [];
    void tab.do(async () => {
      for await (const { values, quorum } of store.watch('cart')) shown.push(`${values} ${quorum}`);
    });
    await until(() => shown.length === 1, 1000);
    device.connection.state = 'up';
    await until(() => shown.length === 2, 5000);
    assert.deepEqual(shown, ['old under', 'old met']);
  }),

  '[NET-24] without a keeper, the links of a frozen page outlast the server': unkept(async (world) => {
    const [ada, ben] = await gather(world, 2);
    ben.tab.freeze();
    world.server.program?.kill();
    await sleep(3000);
    ben.tab.resume();
    const edit = await ada.add();
    assert.ok(await until(() => ben.shown.has(edit), 5000));
  }),

  '[WATCH-8] watched keys let the room sleep, and follow the next put': kept(async (world) => {
    const [ada, ben, ...absent] = await gather(world, 4);
    await absent[0]?.tab.close();
    const shown = new Map<string, unknown>();
    for (const key of keys)
      void ben.tab.do(async () => {
        for await (const { values } of ben.store.watch(key)) shown.set(key, values[0]);
      });
    // The members first vote the absent phone out.
    await sleep(70_000);
    assert.ok(!(await until(() => !world.server.isAsleep, 60_000)), 'the room is awake');
    await writeAll(ada, 'new');
    assert.ok(await until(() => keys.every((key) => shown.get(key) === 'new'), 1000));
  }),

  '[KEEP-15] requests take under a second when half of the phones freeze': staysQuick('freezes'),
  '[KEEP-15] requests take under a second when half of the phones stop unannounced': staysQuick('is hidden and stops'),
  '[GROUP-10] a class outlasts its server after the first phone freezes': staysWhole('freezes', 3000),
  '[GROUP-10] a class outlasts its server after the first phone stops unannounced': staysWhole(
    'is hidden and stops',
    3000,
  ),
  '[GROUP-10] a class outlasts its server after the first phone hangs': staysWhole('stops without an event', 35_000),
  '[GROUP-10] a class outlasts its server after the first phone loses its network': staysWhole(
    'loses its network',
    25_000,
  ),
};
