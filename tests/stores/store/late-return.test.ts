/** Stores whose room has run for weeks, by the public API. sim/scenarios/late-returns.test.ts has the cases of the core. */

import { expect, test, vi } from 'vitest';
import { exportRoom, type ImportOptions, importRoom } from '../../../src/index.ts';
import { asRestore, type CopyOptions } from '../../../src/store/requests/copies.ts';
import { newDisk, open, until, within } from '../../../src/store/store.fixture.ts';
import type { MemoryDisk } from '../../../src/testing/memory-storage.ts';
import { MemoryHub } from '../../../src/testing/memory-transport.ts';

const weeks = 3 * 604_800_000;

async function gathered<T>(items: AsyncIterable<T>): Promise<T[]> {
  const found: T[] = [];
  for await (const item of items) found.push(item);
  return found;
}

const all = <T>(items: AsyncIterable<T>): Promise<T[]> => within(gathered(items));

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

test('[REAP-5] [COPY-1] a copy of a value that was deleted weeks ago is stored again only by a restore, and once', async () => {
  const hub = new MemoryHub();
  const disk = newDisk();
  let store = await open(hub, disk);
  const restoring: CopyOptions = { [asRestore]: true };
  for (const [key, options, expected] of [
    ['copied', {}, []],
    ['restored', restoring, [['tea']]],
  ] as const) {
    await within(store.put(key, ['tea']));
    const copy = await within(store.getCopy(key));
    for (let round = 0; round < 2; round++) {
      await within(store.delete(key));
      await within(store.putCopy(key, copy, options));
      expect((await within(store.get(key))).values).toEqual([]);
      await within(store.close());
      store = await afterWeeks(hub, disk, key);
      for (let times = 0; times < 2; times++) await within(store.putCopy(key, copy, options));
      expect((await within(store.get(key))).values).toEqual(expected);
    }
  }
});

test('[REAP-5] [COPY-1] a restore stores each sibling that was deleted weeks ago, and once', async () => {
  const hub = new MemoryHub();
  const disk = newDisk();
  const before = await open(hub, disk);
  for (const item of ['jam', 'rum', 'tea']) await within(before.put('cart', [item]));
  const copy = await within(before.getCopy('cart'));
  await within(before.delete('cart'));
  await within(before.close());
  const store = await afterWeeks(hub, disk, 'cart');
  const restoring: CopyOptions = { [asRestore]: true };
  for (let times = 0; times < 2; times++) {
    await within(store.putCopy('cart', copy, restoring));
    expect((await within(store.get('cart'))).values.toSorted()).toEqual([['jam'], ['rum'], ['tea']]);
  }
});

test.each([2, 40])('[REAP-14] [FILE-13] an import leaves %i keys deleted after weeks, and says so', async (count) => {
  const hub = new MemoryHub();
  const disk = newDisk();
  const before = await open(hub, disk);
  const keys = Array.from({ length: count }, (_, at) => `gone ${at}`);
  const byHand = '{"key":"by hand","value":["rum"]}\n';
  for (const key of [...keys, 'made again', 'stays']) await within(before.put(key, ['tea']));
  const file =
    (await all(exportRoom(before))).join('').replace('"gone 0","value":["tea"]', '"gone 0","value":["edit"]') + byHand;
  await all(importRoom(before, byHand));
  for (const key of [...keys, 'made again', 'by hand']) await within(before.delete(key));
  await within(before.close());
  const owner = await afterWeeks(hub, disk, 'by hand');
  await within(owner.put('made again', ['milk']));
  // As `tabring import` is. It has no reaped set of its own.
  const visitor = await open(hub, newDisk(), { join: 'visit' });
  const effectsOf = async (options: ImportOptions) =>
    (await all(importRoom(visitor, file, options)))
      .toSorted((one, other) => one.line - other.line)
      .map((outcome) => Object(outcome).effect);
  const valuesOf = async (key: string) => (await within(owner.get(key))).values;

  for (const dryRun of [true, false, false])
    expect(await effectsOf({ dryRun })).toEqual([...keys.map(() => 'newer'), 'newer', 'same', 'newer']);
  expect(await all(owner.keys())).toEqual(['made again', 'stays']);
  expect(await valuesOf('made again')).toEqual([['milk']]);
  expect(await effectsOf({ restore: true })).toEqual([...keys.map(() => 'added'), 'replaced', 'same', 'added']);
  expect(await valuesOf('gone 1')).toEqual([['tea']]);
});
