/** A long list crosses a slow connection: as an import, and to a new device. Each item should cross it once. */
import assert from 'node:assert/strict';
import type { CollectionStore } from '../../src/collection/surroundings.ts';
import { dotName } from '../../src/core/ids.ts';
import { statesIn } from '../../src/core/message-contents.ts';
import { holdPrefix, openCollection, openStore, pageInvitation } from '../../src/index.ts';
import { type Page, roomName } from './page.ts';
import { clock, sleep } from './platform/clock.ts';
import { until } from './sleep-stories.ts';
import { kept, type Story, unkept } from './story.ts';
import type { World } from './world.ts';

const items = 1500;
const slow = { up: 0.25, down: 0.25, roundTripMs: 60 };

/** Counts the values that nodes are sent from now on. */
function countValues({ wiretap }: World) {
  const names = new Set<string>();
  const counts = { all: 0, repeated: 0, inRounds: 0 };
  wiretap.listeners.push((node, _, { sends }) => {
    for (const { to, message } of sends.filter(({ to }) => to !== node.id)) {
      for (const { key, live } of statesIn(message)) {
        for (const { dot } of live.filter(({ value }) => value !== undefined)) {
          counts.all += 1;
          if (message.type === 'round') counts.inRounds += 1;
          names.add(`${to} ${key} ${dotName(dot)}`);
        }
      }
    }
    counts.repeated = counts.all - names.size;
  });
  return counts;
}

async function listOf({ tab, store }: { tab: Page['tab']; store: CollectionStore }) {
  return (await tab.do(() => openCollection(store, 'long/'))) ?? assert.fail('the tab has ended');
}

async function addAll(page: Page): Promise<void> {
  const list = await listOf(page);
  await sleep(4000);
  await page.tab.do(() => Promise.all(Array.from({ length: items }, (_, at) => list.set(`${at}`, { at }))));
}

async function assertSentOnce(world: World, page: Page, counts: ReturnType<typeof countValues>): Promise<void> {
  await world.synced(page);
  await sleep(12_000);
  assert.ok(counts.all >= items, `only ${counts.all} values were sent`);
  assert.ok(counts.repeated < items / 100, `${counts.repeated} of ${items} items were sent again`);
}

export const importStories: Readonly<Record<string, Story>> = {
  '[AE-11] [ROUND-1] a slow import reaches the keeper once, in rounds': kept(async (world) => {
    const page = await world.open(await world.found(world.addDevice(slow)));
    const counts = countValues(world);
    await addAll(page);
    await assertSentOnce(world, page, counts);
    assert.ok(counts.inRounds > 0.9 * items, `${counts.inRounds} of ${items} items were sent in rounds`);
  }),

  '[AE-11] a slow import reaches another device that shows the list once': unkept(async (world) => {
    const page = await world.open(await world.found(world.addDevice(slow)));
    const other = await world.open(world.addDevice(slow));
    const list = await listOf(other);
    const counts = countValues(world);
    await addAll(page);
    await assertSentOnce(world, page, counts);
    assert.equal(
      other.tab.call(() => list.snapshot().items.size),
      items,
    );
  }),

  '[OVR-1] an edit and a delete pass an import on its way to the keeper': kept(async (world) => {
    const page = await world.open(await world.found(world.addDevice(slow)));
    const other = (await page.tab.do(() => openCollection(page.store, 'other/'))) ?? assert.fail('the tab has ended');
    const imported = addAll(page);
    await sleep(7000);
    for (const edit of [() => other.set('late', {}), () => other.delete('late')]) {
      const began = clock.now;
      await page.tab.do(edit);
      assert.ok(clock.now - began < 4000, `the receipt took ${clock.now - began} ms`);
    }
    assert.ok(page.state.unsynced > items / 3, 'the import is over already');
    await imported;
  }),

  '[AE-11] [SYNC-13] a trickle of bulk puts is no import, so a device that arrives becomes current': unkept(
    async (world) => {
      const page = await world.open(await world.found());
      async function* trickle() {
        for (let at = 0; at < 100; at++) {
          yield [`log/${at}`, at] as const;
          await new Promise((resolve) => setTimeout(resolve, 200));
        }
      }
      const written = page.tab.do(async () => {
        await holdPrefix(page.store, 'log/');
        for await (const outcome of page.store.putMany(trickle())) assert.equal(outcome.status, 'fulfilled');
      });
      const other = await world.open(world.addDevice());
      await until('both are current', 12_000, () => [page, other].every(({ state }) => state.freshness === 'current'));
      await written;
    },
  ),

  '[OVR-1] the deletes of many moved items reach the keeper after their copies': kept(async (world) => {
    const page = await world.open(await world.found(world.addDevice(slow)));
    const list = await listOf(page);
    const archive = (await page.tab.do(() => openCollection(page.store, 'old/'))) ?? assert.fail('the tab has ended');
    const ids = Array.from({ length: 270 }, (_, at) => `${at}`);
    await page.tab.do(() => Promise.all(ids.map((id) => list.set(id, {}))));
    const [copied, passing] = [new Set<string>(), new Set<string>()];
    const move = (id: string) => [
      archive.set(id, {}).then(() => copied.add(id)),
      list.delete(id).then(() => copied.has(id) || passing.add(id)),
    ];
    await page.tab.do(() => Promise.all(ids.flatMap(move)));
    assert.deepEqual([...passing], []);
  }),

  '[AE-11] a new device gets a long list once from the only device that has it': unkept(async (world) => {
    const page = await world.open(await world.found(world.addDevice(slow)));
    await addAll(page);
    const counts = countValues(world);
    // A pull waits only for the lists that a page opens at its start.
    const tab = world.newTab(world.addDevice(slow));
    const options = () => ({ ...pageInvitation(roomName, { sealed: true }), signaling: `wss://${world.server.host}/` });
    const list = await listOf({
      tab,
      store: (await tab.do(() => openStore(options()))) ?? assert.fail('the tab has ended'),
    });
    await until('the list has come', 120_000, () => tab.call(() => list.snapshot().items.size) === items);
    await assertSentOnce(world, page, counts);
  }),
};
