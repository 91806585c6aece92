/** Stores whose room has run for weeks, by the public API. sim/scenarios/late-returns.test.ts has the cases of the core. */
import { expect, test, vi } from 'vitest';
import type { MemoryDisk } from '../testing/memory-storage.ts';
import { MemoryHub } from '../testing/memory-transport.ts';
import { newDisk, open, until, within } from './store.fixture.ts';

const weeks = 3 * 604_800_000;

/** The closed node on this disk has run for weeks. Its note of the room's time is all that shows it. */
function runForWeeks(disk: MemoryDisk): void {
  const { alive } = disk.attach(() => undefined);
  disk.detach();
  vi.setSystemTime(Date.now() + weeks);
  disk.apply({ kind: 'alive', alive: { uptime: (alive?.uptime ?? 0) + weeks, at: Date.now() } });
}

/** Opens the node after weeks, and waits until it has forgotten the key. */
async function afterWeeks(hub: MemoryHub, disk: MemoryDisk, key: string) {
  runForWeeks(disk);
  const store = await open(hub, disk);
  await until(() => !disk.keys.has(key));
  return store;
}

test('[REAP-1] [REAP-2] the deletes of both sides hold after weeks apart, and after a reload', async () => {
  const hub = new MemoryHub();
  const [keptDisk, laptopDisk] = [newDisk(), newDisk()];
  const kept = await open(hub, keptDisk);
  const laptop = await open(hub, laptopDisk, { join: 'now' });
  for (const key of ['by kept', 'by laptop', 'stays']) await within(laptop.put(key, ['tea']));
  await within(laptop.close());
  await within(kept.delete('by kept'));
  await within(kept.close());
  const offline = await open(hub, laptopDisk, { join: 'now' });
  await within(offline.delete('by laptop'));
  await within(offline.close());
  await within((await afterWeeks(hub, keptDisk, 'by kept')).close());
  const stores = [await open(hub, keptDisk), await open(hub, laptopDisk, { join: 'now' })];
  await vi.advanceTimersByTimeAsync(5000);
  for (const store of stores) {
    const read = async (key: string) => (await within(store.get(key))).values;
    expect([await read('by kept'), await read('by laptop'), await read('stays')]).toEqual([[], [], [['tea']]]);
  }
});

test('[REAP-5] [COPY-1] a copy of a value that was deleted weeks ago is stored again, once', async () => {
  const hub = new MemoryHub();
  const disk = newDisk();
  let store = await open(hub, disk);
  await within(store.put('cart', ['tea']));
  const copy = await within(store.getCopy('cart'));
  for (let round = 0; round < 2; round++) {
    await within(store.delete('cart'));
    await within(store.putCopy('cart', copy));
    expect((await within(store.get('cart'))).values).toEqual([]);
    await within(store.close());
    store = await afterWeeks(hub, disk, 'cart');
    for (let times = 0; times < 2; times++) await within(store.putCopy('cart', copy));
    expect((await within(store.get('cart'))).values).toEqual([['tea']]);
  }
});
