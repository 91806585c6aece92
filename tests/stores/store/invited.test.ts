import { expect, test, vi } from 'vitest';
import type { Store } from '../../../src/api/api.ts';
import { keeperZone } from '../../../src/core/dynamo/ring/kept.ts';
import { type CartItems, newDisk, open, until, within } from '../../../src/store/store.fixture.ts';
import { MemoryHub } from '../../../src/testing/memory-transport.ts';

/** Watches all keys. `statuses` has each status that the watch has had. */
function follow(store: Store<CartItems>) {
  const seen = { statuses: [] as string[], keys: new Set<string>(), keysWhenLive: [] as string[] };
  const loop = async (): Promise<void> => {
    for await (const { changes, status } of store.watchPrefix('', { hold: true })) {
      for (const key of changes.keys()) seen.keys.add(key);
      if (status === 'live' && !seen.statuses.includes('live')) seen.keysWhenLive = [...seen.keys].sort();
      seen.statuses.push(status);
    }
  };
  loop().catch(() => undefined);
  return seen;
}

async function expectWaiting(store: Store<CartItems>): Promise<void> {
  const seen = follow(store);
  await vi.advanceTimersByTimeAsync(10_000);
  expect(seen.statuses).not.toContain('live');
  expect(seen.statuses.at(-1)).toBe('offline');
  expect(store.view().waiting).toBe(true);
  expect(await within(store.get('of ann'))).toMatchObject({ found: 'never', quorum: 'under' });
}

const ben = { invited: true, zone: 'ben' };

test('[INV-3] a guest writes, and is not live until the owner comes, also after a reload', async () => {
  const hub = new MemoryHub();
  const [annsDisk, bensDisk] = [newDisk(), newDisk()];
  const ann = await open(hub, annsDisk, { zone: 'ann', replication: { n: 2 } });
  await within(ann.put('of ann', ['tea']));
  await within(ann.close());

  const first = await open(hub, bensDisk, ben);
  expect((await within(first.put('of ben', ['rum']))).quorum).toBe('under');
  await expectWaiting(first);
  await within(first.close());
  const reloaded = await open(hub, bensDisk, ben);
  await expectWaiting(reloaded);

  const seen = follow(reloaded);
  const back = await open(hub, annsDisk, { invited: true, zone: 'ann' });
  await until(() => seen.statuses.includes('live'));
  expect(seen.keysWhenLive).toEqual(['of ann', 'of ben']);
  expect(reloaded.view()).not.toHaveProperty('waiting');
  expect(reloaded.view().ring.n).toBe(2);
  expect((await within(back.get('of ben'))).values).toEqual([['rum']]);
  await within(back.close());
  await within(reloaded.close());
  expect((await open(hub, bensDisk, ben)).view()).not.toHaveProperty('waiting');
});

test('[INV-3] further tabs of the guest, and a keeper that has only its data, do not end the wait', async () => {
  const hub = new MemoryHub();
  const tabs = [await open(hub, undefined, ben), await open(hub, undefined, ben), await open(hub, undefined, ben)];
  await open(hub, undefined, { zone: keeperZone, join: 'now' });
  for (const tab of tabs) await expectWaiting(tab);
});

test('[INV-3] a keeper that has the room ends the wait', async () => {
  const hub = new MemoryHub();
  const ann = await open(hub, undefined, { zone: 'ann' });
  await open(hub, undefined, { zone: keeperZone, join: 'now' });
  await within(ann.put('of ann', ['tea']));
  await within(ann.close());
  const guest = await open(hub, undefined, ben);
  const seen = follow(guest);
  await until(() => seen.statuses.includes('live'));
  expect([guest.view().waiting, seen.keysWhenLive]).toEqual([undefined, ['of ann']]);
});

test('[INV-3] another device ends the wait for good, also if both are guests', async () => {
  const hub = new MemoryHub();
  const guest = await open(hub, undefined, ben);
  const other = await open(hub, undefined, { invited: true, zone: 'cat' });
  const seen = follow(guest);
  await until(() => seen.statuses.includes('live'));
  await within(other.leave());
  expect(guest.view()).not.toHaveProperty('waiting');
});

test('[INV-3] the founder of a room does not wait when it returns by its own link', async () => {
  const hub = new MemoryHub();
  const disk = newDisk();
  await within((await open(hub, disk)).close());
  const seen = follow(await open(hub, disk, { invited: true }));
  await until(() => seen.statuses.includes('live'));
});

test('[XFER-11] leave() ends promptly if a kept node has everything, though all other members are away', async () => {
  const hub = new MemoryHub();
  const [ann, ...absent] = [await open(hub), await open(hub), await open(hub), await open(hub)];
  const keeper = await open(hub, undefined, { zone: keeperZone, join: 'now' });
  follow(ann);
  await vi.advanceTimersByTimeAsync(5000);
  for (const store of absent) await within(store.close());
  const keys = Array.from({ length: 20 }, (_, at) => `key ${at}`);
  for (const key of keys) await within(ann.put(key, [key]));
  await within(ann.leave(), 3000);
  for (const key of keys) expect((await within(keeper.get(key))).values).toEqual([[key]]);
});
