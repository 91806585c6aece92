/** Plain keys, the cart's merge function, and presence. */
import { type AddWinsMap, addWinsMap, createEditor, openPresence } from '../../src/index.ts';
import { MemoryDisk } from '../../src/testing/index.ts';
import {
  expectCount,
  gather,
  idsOf,
  pause,
  prefix,
  type Tab,
  taskOf,
  until,
  type Workload,
  type Workloads,
} from './workload.ts';

/** One tab has put the keys, and the other reads them. */
const reading = (does: string, read: (tab: Tab, keys: string[]) => Promise<void>): Workload => ({
  does,
  size: 2000,
  async prepare(room, count) {
    const [[writer, reader], keys] = [await room.pair(), idsOf(count).map((id) => prefix + id)];
    await gather(writer.putMany(keys.map((key) => [key, taskOf(key)] as const)));
    return () => read(reader, keys);
  },
});

const { add, addWins, emptyMap, entries } = addWinsMap;

function cartOf(lines: number): AddWinsMap {
  const editor = createEditor();
  return idsOf(lines).reduce((cart, line) => add(cart, line, 1, editor()), emptyMap());
}

async function addToCart(tab: Tab, lines: readonly string[]): Promise<void> {
  const editor = createEditor();
  for (const line of lines) await tab.update('cart', (carts) => add(addWins(carts as AddWinsMap[]), line, 1, editor()));
}

export const keys: Workloads = {
  'list-keys': reading('keys that are listed', async (tab, all) =>
    expectCount((await gather(tab.keys({ prefix }))).length, all.length),
  ),
  'list-few': reading('keys, and 100 listings of ten', async (tab) => {
    for (const id of idsOf(100)) expectCount((await gather(tab.keys({ prefix: prefix + id.slice(1) }))).length, 10);
  }),
  'get-many': reading('keys read by `getMany`', async (tab, all) =>
    expectCount((await gather(tab.getMany(all))).length, all.length),
  ),
  'watch-prefix': reading('keys read by `watchPrefix`', async (tab, all) => {
    let count = 0;
    for await (const { changes, status } of tab.watchPrefix(prefix)) {
      count += changes.size;
      if (status === 'live') break;
    }
    expectCount(count, all.length);
  }),
  'reload-key': {
    does: 'page loads that update a key',
    size: 50,
    async prepare(room, count) {
      const disk = new MemoryDisk();
      await room.open();
      return async () => {
        for (const id of idsOf(count)) {
          const page = await room.open(disk);
          await page.update('last visit', () => id);
          await pause(100);
          await page.close();
        }
      };
    },
  },
  'cart-lines': {
    does: 'lines of a cart that gets 50 edits',
    size: 200,
    async prepare(room, count) {
      const [tab] = await room.pair();
      await tab.put('cart', cartOf(count));
      return () => addToCart(tab, idsOf(50));
    },
  },
  'cart-edits': {
    does: 'edits of a cart with ten lines',
    size: 300,
    async prepare(room, count) {
      const [tab] = await room.pair();
      const lines = idsOf(count).map((id) => id.slice(-1));
      return () => addToCart(tab, lines);
    },
  },
  'cart-merge': {
    does: 'lines of a cart, and 20 merges of three versions',
    size: 200,
    hasOwnClock: true,
    async prepare(_, count) {
      const cart = cartOf(count);
      const versions = idsOf(3).map((line) => add(cart, line, 1, createEditor()()));
      return async () => {
        for (const _ of idsOf(20)) expectCount(entries(addWins(versions)).length, count);
      };
    },
  },
  presence: {
    does: 'tabs that see one pointer move 100 times',
    size: 4,
    async prepare(room, count) {
      const all: ReturnType<typeof openPresence<{ x: number }>>[] = [];
      while (all.length < count) all.push(openPresence<{ x: number }>(await room.open()));
      for (const presence of all) {
        presence.set({ x: 0 });
        presence.subscribe(() => undefined);
      }
      await until(() => all.every((presence) => presence.snapshot().size === count));
      return async () => {
        for (let x = 1; x <= 100; x++) {
          all[0]?.set({ x });
          await pause(50);
        }
      };
    },
  },
};
