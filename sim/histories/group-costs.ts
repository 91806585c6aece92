/** Counts the bytes on the connections of phones in a group. The phones do the same as in bench/phone/group.ts. */
import assert from 'node:assert/strict';
import { createRelativePositionFromTypeIndex } from 'yjs';
import { loadPage, type Page } from './page.ts';
import { sleep } from './platform/clock.ts';
import type { Device } from './platform/device.ts';
import { Tab } from './platform/tab.ts';
import type { World } from './world.ts';

const speed = { up: 2, down: 10, roundTripMs: 150 };
const counts = { items: 200, edits: 20, letters: 100 };

/** The world's checks would take most of the processor time, so they do not see these tabs. */
async function open(world: World, device: Device): Promise<Page> {
  const { host, hasKeeper } = world.server;
  const options = { signaling: `wss://${host}/`, ...(hasKeeper && { keep: true }) };
  const page = await loadPage(new Tab(device.name, device, world.invitation), options, world);
  assert.ok(page, `${device.name} does not open the room`);
  return page;
}

const add = ({ tab, list }: Page, id: string) => tab.do(() => list.set(id, { title: id.padEnd(40, '.') }));

async function type({ tab, provider }: Page): Promise<void> {
  const text = provider.doc.getText();
  for (let left = counts.letters; left > 0; left--) {
    await tab.do(async () => {
      text.insert(text.length, 'x');
      provider.awareness.setLocalStateField('cursor', createRelativePositionFromTypeIndex(text, text.length - 1));
    });
    await sleep(200);
  }
}

/** Returns one phone's bytes for each work, in both directions. */
export async function groupCosts(world: World, devices: number): Promise<Record<string, number>> {
  const first = await open(world, await world.found(world.addDevice(speed)));
  await Promise.all(Array.from({ length: counts.items - 1 }, (_, at) => add(first, `item ${at}`)));
  const phone = world.addDevice(speed);
  const earlier = await open(world, phone);
  await sleep(6000);
  await earlier.tab.close();
  const arrivals = Array.from({ length: devices - 2 }, (_, at) => sleep(500 * at));
  const others = [
    first,
    ...(await Promise.all(arrivals.map((due) => due.then(() => open(world, world.addDevice(speed)))))),
  ];
  await sleep(10_000);

  const costs: Record<string, number> = {};
  const carried = (): number => phone.connection.up.bytes + phone.connection.down.bytes;
  let before = carried();
  const note = async (work: string, afterMs: number): Promise<void> => {
    await sleep(afterMs);
    costs[work] = carried() - before;
    before = carried();
  };
  const page = await open(world, phone);
  await note('a visit of 20 s', 20_000);
  await note('30 s at rest', 30_000);
  for (let at = 0; at < counts.edits; at++) await Promise.all([add(page, `edit ${at}`), sleep(500)]);
  await note('20 edits', 1500);
  await type(page);
  await note('typing 100 letters', 1500);
  await type(others.at(-1) ?? first);
  await note('watching 100 letters', 1500);
  for (const { tab, items, provider } of [page, ...others]) {
    assert.deepEqual([items.size, provider.doc.getText().length], [counts.items + counts.edits, 2 * counts.letters]);
    tab.kill();
  }
  return costs;
}
