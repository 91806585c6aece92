/** The databases of 0.1.0 to 1.0.0 in a real browser: whole rings with their hints, and the names of rooms. */
import { test as base, expect } from '@playwright/test';
import type { RunningServer } from '../../signaling-server/server.ts';
import { databaseVersion } from '../../src/browser/indexeddb/version.ts';
import { addWinsMap } from '../../src/index.ts';
import { readDatabases, writeDatabases } from '../../tests/releases/databases.ts';
import { restored } from '../../tests/releases/devices.ts';
import { bundleLibrary } from '../../tests/releases/library.ts';
import { heldBy, recordedRings, recordingOf } from '../../tests/releases/recording.ts';
import { buildsWithRooms, recordedRooms } from '../../tests/releases/rooms.ts';
import { addressOf, serveBuilds } from '../../tests/releases/served.ts';
import { Cluster, nth } from '../support/cluster.ts';

let rooms = 0;

const test = base.extend<{ cluster: Cluster }, { server: RunningServer }>({
  server: [
    // biome-ignore lint/correctness/noEmptyPattern: Playwright reads the dependencies from this pattern.
    async ({}, use) => {
      const server = await serveBuilds({ this: await bundleLibrary(process.cwd()) });
      await use(server);
      await server.close();
    },
    { scope: 'worker', timeout: 120_000 },
  ],
  cluster: async ({ browser, server }, use) => {
    const cluster = new Cluster(browser, server.url, `recorded-${++rooms}`);
    await use(cluster);
    await cluster.close();
    expect(cluster.errors).toEqual([]);
  },
});

/** Runs in the page. A tab copies the data of nodes that have no tab yet ([ID-11]), which would hide what its own database has lost. */
function hideOtherDatabases(prefix: string): void {
  const open = indexedDB.open.bind(indexedDB);
  let own: string | undefined;
  indexedDB.open = (name, version) => {
    if (name.startsWith(prefix) && version !== undefined) own ??= name;
    const isOther = name.startsWith(prefix) && own !== undefined && name !== own;
    return open(isOther && version === undefined ? 'missing' : name, version);
  };
}

for (const build of recordedRings)
  test(`[STO-4] [ID-1] [MAP-1] the ring of ${build}, opened by this build: the same nodes, with all that they had`, async ({
    cluster,
    server,
  }) => {
    const { at, zone, away, got, inspected, nodes } = recordingOf(build);
    const context = await cluster.newContext();
    // A tab that comes a week later has missed the writes that were reaped ([DEL-2]).
    await context.clock.setSystemTime(at + 60_000);
    const page = await context.newPage();
    await page.goto(addressOf(server, 'this'));
    await page.evaluate(writeDatabases, [`tabring/${cluster.room}/`, nodes] as const);
    await page.evaluate((zone) => localStorage.setItem('tabring/zone', zone), zone);
    await context.addInitScript(hideOtherDatabases, `tabring/${cluster.room}/`);
    for (const _ of nodes) await cluster.openIn(context, { url: addressOf(server, 'this', cluster.room) });
    expect(cluster.ids).toEqual(nodes.map(({ node }) => node));
    await cluster.agreed();
    const databases = await page.evaluate(readDatabases, `tabring/${cluster.room}/`);
    expect(databases.map(({ version }) => version)).toEqual(nodes.map(() => databaseVersion));

    const epochs = nodes.map(({ stores }) => Number(stores.meta?.find(([name]) => name === 'epoch')?.[1]) + 1);
    expect(cluster.tabs.map(({ epoch }) => epoch)).toEqual(epochs);

    const keys = Object.keys(got);
    for (const tab of cluster.tabs) {
      const now = await tab.getAll(keys);
      for (const [at, key] of keys.entries()) {
        const was = got[key];
        const is = now[at];
        expect({ key, values: is?.values, found: is?.found }).toEqual({ key, values: was?.values, found: was?.found });
        // A miss may be under quorum while an owner is away ([GET-6]).
        if (is?.values.length) expect(is.quorum).toBe('met');
        if (was?.dots) expect(is?.dots).toEqual(was.dots);
      }
    }
    for (const [key, replicas] of Object.entries(inspected)) {
      // If two coordinators took a write, only one copy of it is left.
      if (key.startsWith('retried')) continue;
      const held = heldBy(await nth(cluster.tabs, 0).inspect(key));
      expect({ key, held }).toEqual({ key, held: heldBy(replicas) });
    }
    const carts = (await nth(cluster.tabs, 0).get('cart/main')).values;
    expect(carts.filter(addWinsMap.isAddWinsMap).map(addWinsMap.entries)).toEqual([
      [
        { item: 'lemon', quantity: 3 },
        { item: 'loaf', quantity: 1 },
        { item: 'plums', quantity: 1 },
      ],
    ]);
    const { ring, alarms } = await nth(cluster.tabs, 0).view();
    expect(ring.config).toMatchObject({ n: 3, reapMemoryMs: 604_800_000 });
    expect(alarms).toEqual([]);
    const held = await cluster.all(async (tab) => (await tab.view()).hints.held);
    expect(held.reduce((sum, count) => sum + count, 0)).toBeGreaterThan(0);
    expect((await nth(cluster.tabs, 0).view()).members.find(({ id }) => id === away)?.status).toBe('unreachable');

    // A context that the earlier build returned replaces the versions seen with it, siblings and tombstones too.
    for (const key of keys) {
      const tab = nth(cluster.tabs, keys.indexOf(key) % cluster.tabs.length);
      await tab.put(key, 'replaced', { context: got[key]?.context ?? '' });
    }
    for (const tab of cluster.tabs) {
      expect((await tab.getAll(keys)).map(({ values }) => values)).toEqual(keys.map(() => ['replaced']));
    }
  });

for (const build of buildsWithRooms)
  test(`[STO-4] [ID-1] [SEC-1] this build finds the nodes of ${build}, also in rooms with an application or a secret`, async ({
    cluster,
    server,
  }) => {
    const { at, rooms: kinds, ...profile } = recordedRooms(build, server.url);
    const page = await restored(cluster, server, profile);
    await page.clock.setSystemTime(at + 60_000);
    await page.goto(addressOf(server, 'this'));
    await page.waitForFunction(() => 'library' in globalThis);
    for (const { options, node } of kinds) {
      const found = await page.evaluate(async (options) => {
        const store = await library.openStore({
          ...options,
          signaling: `ws://${location.host}/`,
          codec: library.json(),
        });
        const found = { node: store.view().self.id, carts: (await store.get('cart')).values };
        await store.close();
        return found;
      }, options);
      expect(found).toEqual({ node, carts: [['tea']] });
    }
  });

test('[STO-4] a database of a newer build is not touched, and the error says to reload the page', async ({
  cluster,
  server,
}) => {
  const page = await (await cluster.newContext()).newPage();
  await page.goto(addressOf(server, 'this'));
  const prefix = `tabring/${cluster.room}/`;
  const newer = { node: 'aaaaaaaaaaaa', version: 9, stores: { 'of nine': [['key', 'value']] } } as const;
  await page.evaluate(writeDatabases, [prefix, [newer]] as const);
  await page.waitForFunction(() => 'openRoom' in globalThis);
  const error = await page.evaluate((room) => openRoom(room).then(String, String), cluster.room);
  expect(error).toMatch(/^StorageError: .*written by a newer version of this page: reload this page/);
  expect(await page.evaluate(readDatabases, prefix)).toEqual([newer]);
});
