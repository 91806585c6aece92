/**
 * The database's connection goes and returns between any two steps of a real driver, as it does on a phone that has slept. The
 * simulator has a driver of its own, so it cannot find faults of this one.
 */

import * as fc from 'fast-check';
import { afterEach, expect, test, vi } from 'vitest';
import type { Store } from '../../../src/api/api.ts';
import type { StoragePort, Stored } from '../../../src/api/ports.ts';
import type { Context } from '../../../src/api/request-options.ts';
import { sleep } from '../../../src/async/sleep.ts';
import { RingNode } from '../../../src/core/node.ts';
import type { Read, WriteBatch } from '../../../src/core/storage.ts';
import { type CartItems, idOf, newDisk, open, optionsOn, within } from '../../../src/store/store.fixture.ts';
import { holdPrefix } from '../../../src/store/watches/hold-prefix.ts';
import { type MemoryDisk, MemoryStorage } from '../../../src/testing/memory-storage.ts';
import { MemoryHub } from '../../../src/testing/memory-transport.ts';

afterEach(() => {
  vi.restoreAllMocks();
});

const keys = ['a', 'b', 'c'];
const ms = fc.constantFrom(0, 0, 1, 20, 300);

const plans = fc.record({
  /** Each edit adds its number to the list of a key. With `isRemote`, another node coordinates it. */
  edits: fc.array(fc.record({ key: fc.constantFrom(...keys), isRemote: fc.boolean(), after: ms }), { minLength: 2 }),
  /** After this step of the node, the connection goes. Meanwhile, the node stands still for `pause`. */
  losses: fc.array(fc.record({ step: fc.nat(12), pause: fc.constantFrom(0, 50, 400), after: ms }), {
    minLength: 1,
    maxLength: 4,
  }),
  diskMs: fc.constantFrom(0, 1, 20),
  hasPeer: fc.boolean(),
  isHeld: fc.boolean(),
});

type Plan = typeof plans extends fc.Arbitrary<infer T> ? T : never;

const wait = async (ms: number): Promise<void> => (ms > 0 ? sleep(ms) : undefined);

/** Its answers come late, so that a lost connection may have committed a write. An opening gives all but one key later. */
function slowStorage(disk: MemoryDisk, ms: number): StoragePort {
  const storage = new MemoryStorage(disk);
  const late = <T>(answer: Promise<T>): Promise<T> => answer.finally(() => wait(ms));
  async function* oneByOne({ entries }: Stored) {
    for (const entry of entries.slice(1)) yield await late(Promise.resolve([entry]));
  }
  return {
    open: (onLost) =>
      late(storage.open(onLost)).then((all) => ({ ...all, entries: all.entries.slice(0, 1), rest: oneByOne(all) })),
    write: (batch: WriteBatch) => late(storage.write(batch)),
    read: (read: Read) => late(storage.read(read)),
    close: storage.close,
    destroy: storage.destroy,
  };
}

function loseBetweenSteps(store: Store<CartItems>, disk: MemoryDisk, losses: Plan['losses']): void {
  const { step } = RingNode.prototype;
  const self = idOf(store);
  let steps = 0;
  vi.spyOn(RingNode.prototype, 'step').mockImplementation(function (this: RingNode, now, input) {
    const ready = step.call(this, now, input);
    if (this.env.self !== self) return ready;
    for (const { pause, after } of losses.filter((loss) => loss.step === steps)) {
      if (pause > 0) queueMicrotask(() => store.faults.pause(pause));
      if (after > 0) setTimeout(disk.lose, after);
      else disk.lose();
    }
    steps += 1;
    return ready;
  });
}

async function run({ edits, losses, diskMs, hasPeer, isHeld }: Plan): Promise<void> {
  const [hub, disk] = [new MemoryHub(), newDisk()];
  const store = await open(hub, disk, { ports: { ...optionsOn(hub).ports, storage: slowStorage(disk, diskMs) } });
  const peer = hasPeer ? await open(hub) : store;
  if (isHeld) await within(holdPrefix(store, ''));
  const self = idOf(store);
  const promised: string[] = [];
  const last = new Map<string, { items: CartItems; context: Context }>();
  const add = async (writer: Store<CartItems>, key: string, item: string): Promise<void> => {
    const { items = [], ...read } = last.get(key) ?? {};
    const receipt = await writer.put(key, [...items, item], read).catch(() => undefined);
    if (receipt) last.set(key, { items: [...items, item], context: receipt.context });
    if (receipt?.acks.includes(self)) promised.push(item);
  };
  await within(Promise.all(keys.map((key) => add(store, key, `first of ${key}`))));
  expect(promised).toHaveLength(keys.length);

  loseBetweenSteps(store, disk, losses);
  const adding: Promise<void>[] = [];
  for (const [at, { key, isRemote, after }] of edits.entries()) {
    if (after > 0) await vi.advanceTimersByTimeAsync(after);
    adding.push(add(isRemote ? peer : store, key, `edit ${at}`));
  }
  await within(Promise.all(adding));
  vi.restoreAllMocks();
  // The peer would mend what this node has lost.
  if (hasPeer) await within(peer.close());
  await vi.advanceTimersByTimeAsync(3000);

  const itemsAt = async (reader: Store<CartItems>) =>
    (await within(Promise.all(keys.map((key) => reader.get(key))))).flatMap(({ values }) => values.flat());
  expect(await itemsAt(store)).toEqual(expect.arrayContaining(promised));
  await within(store.close());
  const reloaded = await open(new MemoryHub(), disk);
  expect(await itemsAt(reloaded)).toEqual(expect.arrayContaining(promised));
  await within(reloaded.close());
}

test('[STO-2] a node keeps each write that it has acknowledged, whenever its database goes and returns', async () => {
  await fc.assert(fc.property(plans, run), { seed: 1, numRuns: 60 });
});
