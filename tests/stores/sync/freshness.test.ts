import { describe, expect, test, vi } from 'vitest';
import type { Store } from '../../../src/api/api.ts';
import { openCollection, openSync } from '../../../src/index.ts';
import { type CartItems, heal, isolate, newDisk, open, ring, until, within } from '../../../src/store/store.fixture.ts';
import { pass, Server, stateOf, synced } from '../../../src/store/sync/sync.fixture.ts';
import { MemoryHub } from '../../../src/testing/memory-transport.ts';

const current = (store: Store<CartItems>) => until(() => stateOf(store).freshness === 'current', 3000);

/** The values of `freshness` from now on, without repeats. */
function follow(store: Store<CartItems>): unknown[] {
  const values: unknown[] = [];
  openSync(store).subscribe(({ freshness }) => values.at(-1) === freshness || values.push(freshness));
  return values;
}

describe('without a keeper', () => {
  test.each(['now', 'visit'] as const)(
    '[SYNC-13] two devices are current, and stay so while they edit (join: %s)',
    async (join) => {
      const hub = new MemoryHub();
      const stores = [await open(hub), await open(hub, undefined, { join })];
      const lists = await within(Promise.all(stores.map((store) => openCollection(store, 'todo/'))));
      for (const store of stores) await current(store);
      const said = stores.map(follow);
      for (const list of lists) await within(list.set(list.newId(), {}));
      await pass(30_000);
      expect(said).toEqual([['current'], ['current']]);
    },
  );

  test('[SYNC-13] two devices of five are current, though their lists are offline', async () => {
    const { opened, a, b } = await ring(5);
    await within(Promise.all(opened.slice(2).map((store) => store.close())));
    const lists = await within(Promise.all([a, b].map((store) => openCollection(store, 'todo/'))));
    await until(() => lists.every((list) => list.snapshot().status === 'offline'));
    for (const store of [a, b]) await current(store);
  });

  test('[SYNC-13] neither another tab nor a visitor that stores nothing makes a device current', async () => {
    const hub = new MemoryHub();
    const tab = await open(hub, undefined, { zone: 'phone' });
    const said = follow(tab);
    await open(hub, undefined, { zone: 'phone' });
    await open(hub, undefined, { join: 'visit' });
    await pass(5000);
    expect([said, stateOf(tab).heardAt]).toEqual([['stale'], undefined]);
  });

  test('[SYNC-14] heardAt stands still from a cut on, also through a reload', async () => {
    const { hub, disks, opened, a, b } = await ring(2);
    await pass(100_000);
    const cutAt = Date.now();
    isolate(opened, a);
    await pass(10_000);
    const { freshness, heardAt = 0 } = stateOf(a);
    expect(freshness).toBe('stale');
    expect(cutAt - heardAt).toSatisfy((ms: number) => ms >= 0 && ms < 3000);
    await within(Promise.all([a.close(), b.close()]));
    vi.setSystemTime(Date.now() + 3_600_000);
    const again = await open(hub, disks[0]);
    expect(stateOf(again)).toMatchObject({ freshness: 'stale', heardAt });
    await open(hub, disks[1]);
    await current(again);
    expect(Date.now() - (stateOf(again).heardAt ?? 0)).toBeLessThan(1000);
  });

  test('[SYNC-13] a device whose disk refuses the writes of another one is not current', async () => {
    const { disks, opened, a, b } = await ring(2);
    isolate(opened, a);
    await pass(5000);
    await within(b.put('cart', ['tea']));
    disks[0]?.fill();
    heal(opened);
    await pass(5000);
    expect(stateOf(a).freshness).toBe('receiving');
    disks[0]?.free();
    await until(() => stateOf(a).freshness === 'current');
    expect(disks[0]?.keys.has('cart')).toBe(true);
  });
});

test('[SYNC-13] in a kept room, a device is stale without the keeper, though its writes are on the server', async () => {
  const server = new Server();
  const disk = newDisk();
  const ann = await server.tab({ keep: true }, disk);
  await server.tab({ keep: true });
  await within(ann.put('cart', ['tea']));
  await synced(ann);
  await current(ann);
  await server.stop();
  await pass(3000);
  expect(stateOf(ann)).toMatchObject({ saved: 'server', reach: 'devices', freshness: 'stale' });
  server.isUp = true;
  await until(() => stateOf(ann).reach === 'keeper');
  await current(ann);
});
