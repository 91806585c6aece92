/** Held prefixes through the public API, with a codec of the application. */
import { expect, test, vi } from 'vitest';
import type { Codec, Store } from '../../api/api.ts';
import { ClosedError, KeyError, StorageError } from '../../api/errors.ts';
import type { MemoryDisk } from '../../testing/memory-storage.ts';
import { MemoryHub } from '../../testing/memory-transport.ts';
import { type CartItems, newDisk, open, ring, until, within } from '../store.fixture.ts';
import { holdPrefix, releasePrefix } from './hold-prefix.ts';

/** Its bytes are no JSON. */
const codec: Codec<CartItems> = {
  encode: (items) => new TextEncoder().encode(items.join('\0')),
  decode: (bytes) => new TextDecoder().decode(bytes).split('\0'),
};

const visit = (hub: MemoryHub, disk: MemoryDisk) => open(hub, disk, { codec, join: 'visit' });
const valuesIn = async (store: Store<CartItems>, key: string) => (await within(store.get(key))).values;

/** One owner with a cart and another key, and a visitor that holds the carts on `disk`. */
async function shop(disk = newDisk()) {
  const { hub, a: owner, disks } = await ring(1, { codec });
  await within(Promise.all([owner.put('cart/1', ['tea', 'jam']), owner.put('other', ['rum'])]));
  const holder = await visit(hub, disk);
  await within(holdPrefix(holder, 'cart/'));
  await until(() => disk.keys.has('cart/1'));
  return { hub, owner, ownersDisk: disks[0], holder, disk };
}

test('[HOLD-1] [HOLD-4] a holder that returns alone reads its prefix, and claims no quorum', async () => {
  const { holder, disk } = await shop();
  await within(holder.close());
  const alone = await visit(new MemoryHub(), disk);
  expect(await within(alone.get('cart/1'))).toMatchObject({ values: [['tea', 'jam']], quorum: 'under' });
  expect(await valuesIn(alone, 'other')).toEqual([]);
  expect((await within(alone.keys()[Symbol.asyncIterator]().next())).value).toBe('cart/1');
  const watched = await within(alone.watch('cart/1')[Symbol.asyncIterator]().next());
  expect(watched.value.values).toEqual([['tea', 'jam']]);
  const listed = await within(alone.watchPrefix('cart/', { hold: true })[Symbol.asyncIterator]().next());
  expect([...listed.value.changes]).toMatchObject([['cart/1', { values: [['tea', 'jam']] }]]);
});

test('[HOLD-1] a hold lasts through a restart, and a release of another prefix', async () => {
  const { hub, owner, holder, disk } = await shop();
  await within(releasePrefix(holder, 'cart'));
  await within(holder.close());
  await within(owner.put('cart/2', ['salt']));
  await visit(hub, disk);
  await until(() => disk.keys.size === 2);
  expect([...disk.keys.keys()]).toEqual(['cart/1', 'cart/2']);
});

test('[HOLD-5] released keys stay until their owner has them', async () => {
  const { hub, owner, ownersDisk, holder, disk } = await shop();
  await within(owner.close());
  ownersDisk?.keys.clear();
  await within(releasePrefix(holder, 'cart/'));
  await vi.advanceTimersByTimeAsync(10_000);
  expect(disk.keys.size).toBe(1);
  const back = await open(hub, ownersDisk, { codec });
  await until(() => disk.keys.size === 0);
  expect(await valuesIn(back, 'cart/1')).toEqual([['tea', 'jam']]);
});

/** As a storage with a column for each field of 1.0.0. */
function diskWithout(fields: readonly string[]): MemoryDisk {
  const disk = newDisk();
  const { apply } = disk;
  const known = <T extends object>(record: T): T =>
    Object.fromEntries(Object.entries(record).filter(([name]) => !fields.includes(name))) as T;
  vi.spyOn(disk, 'apply').mockImplementation((write) => {
    if (write.kind === 'key') apply({ ...write, entry: write.entry && known(write.entry) });
    else apply(write.kind === 'alive' ? { ...write, alive: known(write.alive) } : write);
  });
  return disk;
}

test.each([[['heldOnly']], [['holds']], [['heldOnly', 'holds']]])(
  '[HOLD-5] a storage that drops %j loses no held key',
  async (fields) => {
    const { hub, owner, ownersDisk, holder, disk } = await shop(diskWithout(fields));
    await within(Promise.all([holder.close(), owner.close()]));
    ownersDisk?.keys.clear();
    const again = await visit(hub, disk);
    await vi.advanceTimersByTimeAsync(10_000);
    await within(holdPrefix(again, 'cart/'));
    expect(await valuesIn(again, 'cart/1')).toEqual([['tea', 'jam']]);

    const back = await open(hub, ownersDisk, { codec });
    await within(back.put('cart/2', ['salt']));
    await until(() => ownersDisk?.keys.size === 2 && again.view().keys === 0 && disk.keys.has('cart/2'));
    expect([...disk.keys.keys()]).toEqual(['cart/1', 'cart/2']);
  },
);

test.each([
  ['holdPrefix', holdPrefix],
  ['releasePrefix', releasePrefix],
])('%s rejects wrong arguments, a full disk and a closed store', async (name, call) => {
  const disk = newDisk();
  const store = await open(new MemoryHub(), disk);
  for (const wrong of [undefined, null, 'cart/', {}, Promise.resolve(store)])
    await expect(call(wrong as never, 'cart/')).rejects.toThrow(`${name}: the first argument is not a store`);
  for (const wrong of [undefined, null, 7, ['cart/'], 'x'.repeat(2000), '\ud800'])
    await expect(call(store, wrong as never)).rejects.toThrow(KeyError);
  await within(call(store, ''));
  disk.fill();
  await expect(within(call(store, 'cart/'))).rejects.toThrow(StorageError);
  await within(store.close());
  await expect(call(store, 'cart/')).rejects.toThrow(ClosedError);
});

test('watchPrefix rejects a hold that is no boolean, or comes with known keys', async () => {
  const store = await open(new MemoryHub());
  expect(() => store.watchPrefix('cart/', { hold: 'yes' as never })).toThrow('hold must be true or false');
  expect(() => store.watchPrefix('cart/', { hold: true, known: [] })).toThrow('leave known out');
});
