/** A keeper's room that sleeps while its tabs stay. */
import assert from 'node:assert/strict';
import { listDays, openPresence, openSync, revokeInvitation, roomSpace } from '../../src/index.ts';
import { patience } from './onlooker.ts';
import type { Page } from './page.ts';
import { clock, sleep, within } from './platform/clock.ts';
import { kept, type Story } from './story.ts';
import type { World } from './world.ts';

export async function until(what: string, mostMs: number, isSo: () => boolean): Promise<void> {
  for (const end = clock.now + mostMs; !isSo(); await sleep(50)) assert.ok(clock.now < end, `not in time: ${what}`);
}

export const asleep = ({ server }: World, mostMs = 40_000) => until('the room sleeps', mostMs, () => server.isAsleep);

/** Two phones with presence in a room that sleeps. A third member is away. */
async function restingPair(world: World, hasUdp: boolean) {
  await world.found();
  const open = async () => {
    const device = world.addDevice();
    device.connection.hasUdp = hasUdp;
    const page = await world.open(device);
    const presence = page.tab.call(() => openPresence(page.store));
    page.tab.call(() => presence.set({ at: 0 }));
    return Object.assign(page, { presence });
  };
  const pair = [await open(), await open()] as const;
  await sleep(60_000);
  await asleep(world);
  return pair;
}

/** Collects each state of the page's badge and list. */
function statesOf({ tab, store, list }: Page, states: Set<string>): void {
  tab.call(() => {
    openSync(store).subscribe(({ reach, freshness }) => void states.add(`${reach} ${freshness}`));
    list.subscribe(({ status }) => void states.add(status));
  });
}

async function isKeptAtOnce({ tab, store }: Page): Promise<void> {
  const since = clock.now;
  const receipt = await tab.do(() => store.put(`at/${since}`, 1));
  assert.deepEqual([receipt?.quorum, receipt?.kept], ['met', true]);
  assert.ok(clock.now - since < 3 * tab.device.connection.roundTripMs, `the put took ${clock.now - since} ms`);
}

const unnoticed = (hasUdp: boolean): Story =>
  kept(async (world) => {
    const [ada, bo] = await restingPair(world, hasUdp);
    const states = new Set<string>();
    for (const page of [ada, bo]) {
      statesOf(page, states);
      page.tab.call(() => page.presence.subscribe(({ size }) => void states.add(`${size} here`)));
    }
    const { wakes } = world.server;
    await sleep(130_000);
    assert.ok(await ada.tab.do(() => roomSpace(ada.store)));
    assert.equal(world.server.wakes, wakes);
    assert.equal(bo.provider.awareness.getStates().size, 2);

    ada.tab.call(() => ada.presence.set({ at: 1 }));
    await until('the cursor moves', 1000, () => bo.presence.snapshot().get(ada.presence.self)?.at === 1);
    await asleep(world);
    await sleep(10_000);
    const edit = await ada.add();
    await until('the edit is shown', 500, () => bo.shown.has(edit));
    await asleep(world, 12_000);
    await sleep(10_000);
    await isKeptAtOnce(bo);
    await asleep(world, 12_000);
    assert.deepEqual([...states], ['keeper current', 'live', '2 here']);

    await ada.tab.close();
    await until('the closed tab is gone', 5000, () => bo.presence.snapshot().size === 1);
  });

export const sleepStories: Readonly<Record<string, Story>> = {
  '[SLEEP-1] [SLEEP-2] two phones do not notice that their room sleeps': unnoticed(true),
  '[SLEEP-2] [SLEEP-6] nor do two phones that only the keeper connects': unnoticed(false),

  '[SLEEP-4] a put that crosses the start of a sleep is kept at once, and the last tab leaves without a wake': kept(
    async (world) => {
      // The end of a probation would change the ring, and so wake the room.
      const page = await world.open(await world.found(), undefined, { join: 'now' });
      await asleep(world, 10_000);
      for (let left = 3; left > 0; left--) {
        const putting = isKeptAtOnce(page);
        await sleep(20);
        world.server.putToSleep();
        await putting;
        await sleep(1000);
      }
      await asleep(world);
      const { wakes } = world.server;
      // The tab renews its socket of signaling within this time.
      await sleep(700_000);
      await page.tab.close();
      await sleep(1000);
      assert.equal(world.server.wakes, wakes);
    },
  ),

  '[SLEEP-3] a tab of a sleeping room notices a dead connection, and a restarted server': kept(async (world) => {
    const page = await world.open(await world.found());
    await asleep(world);
    page.tab.device.connection.state = 'silent';
    await until('the keeper is out of reach', 40_000, () => page.state.reach !== 'keeper');
    page.tab.device.connection.state = 'up';
    await until('the keeper is back', 10_000, () => page.state.reach === 'keeper');
    await asleep(world);
    await world.server.stop();
    await sleep(3000);
    await world.server.start();
    await until('the keeper is back', 10_000, () => page.state.freshness === 'current');
    await isKeptAtOnce(page);
  }),

  '[SLEEP-4] [KEEP-9] a sleeping room lists its snapshots, follows a new secret, and shuts out a tab that sleeps in it':
    kept(async (world) => {
      world.server.environment.TABRING_KEEPER_DAYS = '7';
      await world.emptyKeeper();
      const [ada, bo] = [await world.open(await world.found()), await world.open(world.addDevice())];
      const rested = () => asleep(world).then(() => sleep(6000));
      await rested();
      assert.ok(
        await within(
          1000,
          ada.tab.do(() => listDays(ada.store)),
        ),
      );
      await rested();
      await ada.tab.do(() => ada.store.rotate());
      await rested();
      await isKeptAtOnce(bo);
      await rested();
      await ada.tab.do(() => revokeInvitation(ada.store));
      await until('the other tab is told', 5000, () => Boolean(bo.state.replaced));
      await rested();
      await isKeptAtOnce(ada);
      assert.notEqual(bo.state.reach, 'keeper');
    }),

  '[SLEEP-5] a frozen tab keeps no room awake, and catches up': kept(async (world) => {
    const [ada, bo] = await restingPair(world, false);
    world.onlooker.excuse(150_000 + patience.linked);
    bo.tab.freeze();
    const edit = await ada.add();
    await asleep(world, 150_000);
    assert.equal(ada.presence.snapshot().size, 1);
    bo.tab.resume();
    await until('the edit is shown', 3000, () => bo.shown.has(edit));
  }),
};
