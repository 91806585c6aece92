/** A component that is taken down and put up again opens its room twice in one page: that page is one node ([ID-1]). */
import { afterEach, expect, test, vi } from 'vitest';
import type { Store } from '../../../src/api/api.ts';
import { signaling } from '../../../src/browser/page.fixture.ts';
import { openStore } from '../../../src/store/open-store.ts';

const stores: Store<Uint8Array>[] = [];
afterEach(async () => {
  await Promise.all(stores.splice(0).map((store) => store.close()));
});

/** A room in which this profile has a node, with a key. */
async function known(room: string) {
  const options = { room, signaling };
  const store = await openStore(options);
  await store.put('k', Uint8Array.of(1));
  await store.close();
  return { options, id: store.view().self.id };
}

const nodesOf = async (room: string): Promise<number> =>
  (await indexedDB.databases()).filter(({ name }) => name?.includes(`/${room}/`)).length;

/** How a component cleans up after itself, before the next one is mounted. */
const cleanUps: [string, (opening: Promise<Store<Uint8Array>>, stop: AbortController) => unknown][] = [
  ['aborts its signal at once', (_, stop) => stop.abort()],
  ['closes the store once it is open', (opening) => opening.then((store) => store.close())],
  [
    'does so some steps later',
    async (opening) => {
      const store = await opening;
      for (let step = 0; step < 20; step++) await Promise.resolve();
      await store.close();
    },
  ],
  [
    'does both',
    async (opening, stop) => {
      stop.abort();
      await (await opening).close();
    },
  ],
];

for (const isNew of [true, false])
  test.each(cleanUps)(
    `[ID-1] a clean-up that %s leaves one node (${isNew ? 'new' : 'known'} room)`,
    async (name, cleanUp) => {
      const room = `${name.length}${isNew}`;
      const { options, id } = isNew ? { options: { room, signaling }, id: undefined } : await known(room);
      for (let mount = 0; mount < 3; mount++) {
        const stop = new AbortController();
        const opening = openStore({ ...options, signal: stop.signal });
        Promise.resolve(cleanUp(opening, stop)).catch(() => undefined);
        opening.catch(() => undefined);
      }
      const store = await openStore(options);
      stores.push(store);
      await vi.waitFor(async () => expect(await nodesOf(room)).toBe(1));
      if (id === undefined) return;
      expect(store.view().self.id).toBe(id);
      expect((await store.get('k')).values).toEqual([Uint8Array.of(1)]);
    },
  );

test('[ID-2] of two stores of a page, the open one is at once the heir of the closed one', async () => {
  const options = { room: 'moved', signaling };
  const first = await openStore(options);
  const second = await openStore(options);
  stores.push(second);
  await first.close();
  // That is long before `heirAfterMs`.
  await vi.waitFor(async () => expect(await nodesOf('moved')).toBe(1), 12_000);
});

test('[ID-1] two stores that a page keeps open are two nodes, and both work', async () => {
  const options = { room: 'twice', signaling };
  const both = await Promise.all([openStore(options), openStore(options)]);
  stores.push(...both);
  expect(new Set(both.map((store) => store.view().self.id)).size).toBe(2);
  for (const store of both) {
    await store.put('k', Uint8Array.of(2));
    expect((await store.get('k')).values).toEqual([Uint8Array.of(2)]);
  }
});
