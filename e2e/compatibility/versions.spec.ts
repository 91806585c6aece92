/** Tabs of several builds in one room, and databases of earlier releases, in a real browser. */

import { encode } from '@msgpack/msgpack';
import { test as base, expect, type Page } from '@playwright/test';
import type { RunningServer } from '../../signaling-server/server.ts';
import { databaseVersion } from '../../src/browser/indexeddb/version.ts';
import { addWinsMap, createSecret, type NodeView } from '../../src/index.ts';
import { readDatabases, writeDatabases } from '../../tests/releases/databases.ts';
import {
  type BuildName,
  buildAll,
  firstRelease,
  oldestPeer,
  secondRelease,
  thirdRelease,
} from '../../tests/releases/other-builds.ts';
import { heldBy, recordingOf } from '../../tests/releases/recording.ts';
import { addressOf, serveBuilds } from '../../tests/releases/served.ts';
import { Cluster, nth } from '../support/cluster.ts';
import { seen } from '../support/faults/links.ts';
import { pageFolder } from '../support/fixtures.ts';
import { keepLinks } from '../support/page-scripts.ts';
import type { Tab } from '../support/tab.ts';

interface Fixtures {
  cluster: Cluster;
  /** A tab of this build, alone in its profile unless it is given the page of another one. */
  openBuild: (build: BuildName, page?: Page) => Promise<Tab>;
}

let rooms = 0;

const test = base.extend<Fixtures, { server: RunningServer }>({
  server: [
    // biome-ignore lint/correctness/noEmptyPattern: Playwright reads the dependencies from this pattern.
    async ({}, use) => {
      const server = await serveBuilds(await buildAll(), pageFolder());
      await use(server);
      await server.close();
    },
    { scope: 'worker', timeout: 120_000 },
  ],
  cluster: async ({ browser, server }, use) => {
    const cluster = new Cluster(browser, server.url, `versions-${++rooms}`);
    await use(cluster);
    await cluster.close();
    expect(cluster.errors).toEqual([]);
  },
  openBuild: ({ cluster, server }, use) =>
    use(async (build, page) => {
      const shown = page ?? (await (await cluster.newContext({ scripts: [keepLinks] })).newPage());
      await shown.goto(addressOf(server, build, cluster.room));
      return cluster.adopt(shown);
    }),
});

const alarmsOf = async (tab: Tab): Promise<NodeView['alarms']> =>
  (await tab.view()).alarms.filter(({ code }) => code === 'other-version');

async function expectAlarm(tab: Tab, message: RegExp): Promise<void> {
  await expect.poll(() => alarmsOf(tab)).toMatchObject([{ message: expect.stringMatching(message) }]);
}

/** All connections that the tab has ever made. If a link is made again, it has one more. */
const connectionsOf = (tab: Tab): Promise<string[]> =>
  tab.page.evaluate(() => links.connections.map(({ connectionState }) => connectionState));

/** Waits until the tab has received this many more frames. All come over its only link, and it has made no other. */
async function hears(tab: Tab, frames: number): Promise<void> {
  const heard = await tab.page.evaluateHandle(() => {
    const counted = { frames: 0 };
    for (const channel of links.channels) channel.addEventListener('message', () => counted.frames++);
    return counted;
  });
  await expect.poll(() => heard.evaluate((counted) => counted.frames), { timeout: 45_000 }).toBeGreaterThan(frames);
  expect(await connectionsOf(tab)).toEqual(['connected']);
}

const putAlone = async (tab: Tab, key: string, value: unknown): Promise<void> => {
  expect((await tab.put(key, value)).acks).toEqual([tab.id]);
};

/** If this many messages counted as malformed, they would end a link. */
const many = 50;

for (const release of [firstRelease, thirdRelease] as const)
  test(`[NET-5] [STO-4] a tab of ${release} and a new one work apart, and unite when the old one is reloaded`, async ({
    cluster,
    openBuild,
  }) => {
    const old = await openBuild(release);
    await old.page.evaluate(() => {
      const { add, emptyMap } = library.addWinsMap;
      return tabring.put('cart/main', add(emptyMap(), 'loaf', 2, 'old.1#1'));
    });
    await putAlone(old, 'old', 'of the old tab');
    const context = await cluster.newContext({ scripts: [keepLinks] });
    const tab = await cluster.openIn(context, { url: cluster.shop });
    await expectAlarm(tab, new RegExp(`^Tab ${old.id} has an older version of this page: reload that tab\\.`));
    // The first release has no alarm for this.
    if (release !== firstRelease) await expectAlarm(old, /^This tab has an older version of this page than tab /);
    const banner = tab.page.locator('[data-testid=alarm][data-code=other-version]');
    await expect(banner).toContainText('Tabs have different versions of this page');
    await expect(banner).toContainText('reload that tab');

    await putAlone(tab, 'new', 'of the new tab');
    for (const each of [old, tab]) await putAlone(each, 'both', each.id);
    await tab.page.getByRole('button', { name: 'Add Lemons' }).click();
    await expect(tab.page.getByTestId('line-lemon')).toBeVisible();
    // A build that greets sends nothing else to a peer that it cannot talk with.
    if (release === firstRelease) await hears(tab, many);
    const oldView = await old.view();
    const view = await tab.view();
    expect([view.rejected, view.links, view.members.length]).toEqual([{}, [{ peer: old.id, state: 'open' }], 1]);
    expect([oldView.links, oldView.members.length]).toEqual([[{ peer: tab.id, state: 'open' }], 1]);
    // The first release takes greetings for malformed messages: 20 would end the link.
    expect(oldView.rejected.message ?? 0).toBeLessThan(10);
    expect(await connectionsOf(old)).toEqual(['connected']);
    for (const each of [old, tab]) await putAlone(each, `${each.id} goes on`, each.id);

    cluster.forget(old);
    const again = await openBuild('this', old.page);
    expect(again.id).toBe(old.id);
    expect(again.epoch).toBeGreaterThan(old.epoch);
    await cluster.agreed();
    await expect(banner).toBeHidden();
    for (const each of cluster.tabs) {
      expect(await alarmsOf(each)).toEqual([]);
      await expect.poll(async () => (await each.get('old')).values).toEqual(['of the old tab']);
      await expect.poll(async () => (await each.get('new')).values).toEqual(['of the new tab']);
      await expect.poll(async () => (await each.get('both')).values.toSorted()).toEqual(cluster.ids);
      for (const id of cluster.ids)
        await expect.poll(async () => (await each.get(`${id} goes on`)).values).toEqual([id]);
    }
    await expect(tab.page.getByTestId('line-loaf')).toBeVisible();
    await expect(tab.page.getByTestId('line-lemon')).toBeVisible();
    // The line in the cart that the old build wrote can be changed.
    await tab.page.getByRole('button', { name: 'One Sourdough more' }).click();
    await expect(tab.page.getByTestId('line-loaf').getByRole('spinbutton')).toHaveValue('3');
    await cluster.expectHeld(['old', 'new', 'both', 'cart/main']);
  });

test('[NET-5] [STO-4] [HINT-1] tabs of 1.0.0 and of this build are one ring, and an upgraded tab keeps its hints', async ({
  cluster,
  openBuild,
}) => {
  const old = await openBuild(oldestPeer);
  const otherOld = await openBuild(oldestPeer);
  const tab = await openBuild('this');
  const away = await openBuild('this');
  await cluster.agreed();
  const expectEverywhere = async (key: string, values: readonly string[]): Promise<void> => {
    for (const reader of cluster.tabs)
      await expect.poll(async () => (await reader.get(key, { r: 3 })).values.toSorted()).toEqual(values);
  };

  // Each build replaces and deletes what the other one has written, with the context of its own get.
  for (const [one, other] of [
    [old, tab],
    [tab, old],
  ] as const) {
    const key = `from ${one.id}`;
    const long = 'x'.repeat(200_000);
    await one.put(key, long);
    await expectEverywhere(key, [long]);
    await other.put(key, 'replaced', { context: (await other.get(key)).context });
    await expectEverywhere(key, ['replaced']);
    await one.page.evaluate((key) => tabring.delete(key), key);
    await expectEverywhere(key, []);
  }

  await cluster.cut([old, otherOld], [tab, away]);
  await Promise.all([old.put('both', 'old'), tab.put('both', 'new')]);
  await cluster.heal();
  await cluster.agreed();
  await expectEverywhere('both', ['new', 'old']);
  for (const { rejected } of await cluster.all((each) => each.view())) expect(rejected).toEqual({});

  await cluster.hintsDrained();
  const profile = away.page.context();
  await cluster.closeTab(away);
  await seen(cluster, [tab], [away], ['unreachable']);
  const keys = Array.from({ length: 60 }, (_, at) => `meanwhile ${at}`);
  // With W = N, each receipt waits until a stand-in has the hint on disk.
  const receipts = await Promise.all(keys.map((key) => tab.put(key, key, { w: 3 })));
  // Only these hints must stay. An open put may leave another one for a tab that reloads, which then takes it.
  const hintsOf = ({ id }: Tab): string[] =>
    keys.filter((_, at) => receipts[at]?.hinted.some((hint) => hint.by === id && hint.for === away.id));
  for (const before of [old, otherOld]) {
    const hints = hintsOf(before);
    expect(hints).not.toEqual([]);
    cluster.forget(before);
    const upgraded = await openBuild('this', before.page);
    expect(upgraded.id).toBe(before.id);
    // A failure names each missing hint, and what the tab holds in its place.
    const missing = async (): Promise<string[]> => {
      const roles = new Map((await upgraded.held()).map(({ key, role }) => [key, role]));
      return hints.filter((key) => roles.get(key) !== 'hint').map((key) => `${key}: ${roles.get(key) ?? 'nothing'}`);
    };
    await expect.poll(missing).toEqual([]);
  }
  expect((await openBuild('this', await profile.newPage())).id).toBe(away.id);
  await cluster.agreed();
  await cluster.expectHeld(keys);
});

for (const release of [secondRelease, thirdRelease] as const)
  test(`[STO-4] a ring of ${release} that is reloaded tab by tab keeps its nodes and all their data`, async ({
    cluster,
    openBuild,
  }) => {
    const context = await cluster.newContext();
    for (let count = 0; count < 3; count++) await openBuild(release, await context.newPage());
    await cluster.agreed();
    const a = nth(cluster.tabs, 0);
    const b = nth(cluster.tabs, 1);
    await Promise.all([a.put('siblings', ['from a']), b.put('siblings', ['from b'])]);
    await a.put('receipt', 1);
    await a.put('receipt', 2, { context: (await a.put('receipt', 3)).context });
    await a.put('long', 'x'.repeat(200_000));
    await a.put('empty', '');
    const remove = (tab: Tab, key: string, context: string) =>
      tab.page.evaluate(([key, context]) => tabring.delete(key, { context }), [key, context] as const);
    await remove(b, 'deleted', (await a.put('deleted', 1)).context);
    const { context: earlier } = await a.put('deleted beside a version', 'seen');
    await b.put('deleted beside a version', 'not seen');
    await remove(a, 'deleted beside a version', earlier);
    const keys = ['siblings', 'receipt', 'long', 'empty', 'deleted', 'deleted beside a version'];
    const got = await a.getAll(keys, { r: 3 });

    for (const old of cluster.tabs.slice()) {
      cluster.forget(old);
      expect((await openBuild('this', old.page)).id).toBe(old.id);
    }
    await cluster.agreed();
    const told = ({ values, found, quorum }: (typeof got)[number]) => ({ values, found, quorum });
    for (const tab of cluster.tabs) expect((await tab.getAll(keys, { r: 3 })).map(told)).toEqual(got.map(told));
    for (const [at, key] of keys.entries())
      await nth(cluster.tabs, at % 3).put(key, 'replaced', { context: got[at]?.context ?? '' });
    for (const tab of cluster.tabs)
      expect((await tab.getAll(keys)).map(({ values }) => values)).toEqual(keys.map(() => ['replaced']));
  });

test('[STO-4] [ID-1] [SEC-1] this build finds the nodes of earlier builds in rooms with an application or a secret', async ({
  cluster,
  server,
}) => {
  const page = await (await cluster.newContext()).newPage();
  const secret = createSecret();
  const kinds = [{ app: 'shop' }, { secret }, { app: 'shop', secret }];
  /** Opens each kind of room, adds the build's name to a list in it, and returns the node and the list. */
  const visitAs = async (build: BuildName, room: string) => {
    await page.goto(addressOf(server, build));
    await page.waitForFunction(() => 'openRoom' in globalThis);
    return page.evaluate(
      ({ build, room, kinds }) => {
        const visit = async (options: (typeof kinds)[number]) => {
          const codec = library.json<string[]>();
          const store = await library.openStore({ room, signaling: `ws://${location.host}/`, codec, ...options });
          await store.update('builds', (lists) => [...lists.flat(), build]);
          const found = { node: store.view().self.id, lists: (await store.get('builds')).values };
          await store.close();
          return found;
        };
        return Promise.all(kinds.map(visit));
      },
      { build, room, kinds },
    );
  };
  for (const release of [secondRelease, thirdRelease] as const) {
    const room = `${cluster.room}-${release}`;
    const before = await visitAs(release, room);
    expect(await visitAs('this', room)).toEqual(before.map(({ node }) => ({ node, lists: [[release, 'this']] })));
  }
});

test('[NET-5] two builds that both greet, and cannot talk, each say so, and what to do there', async ({
  cluster,
  openBuild,
}) => {
  const tab = await openBuild('this');
  const newer = await openBuild('newer');
  await expectAlarm(
    tab,
    new RegExp(`^This tab has an older version of this page than tab ${newer.id}: reload this tab`),
  );
  await expectAlarm(newer, new RegExp(`^Tab ${tab.id} has an older version of this page: reload that tab`));
  for (const each of [tab, newer]) {
    await putAlone(each, 'key', each.id);
    expect((await each.get('key')).values).toEqual([each.id]);
    const { rejected, links, members } = await each.view();
    expect([rejected, links.map(({ state }) => state), members.length]).toEqual([{}, ['open'], 1]);
    expect(await connectionsOf(each)).toEqual(['connected']);
  }
  await cluster.closeTab(newer);
  await expect.poll(() => alarmsOf(tab)).toEqual([]);
});

test('[NET-5] a newer build may send unknown messages, and no tab is cut off', async ({ cluster, openBuild }) => {
  const tab = await openBuild('this');
  const newer = await openBuild('talks');
  await cluster.agreed();
  const unknown = encode({ type: 'of a later build', id: 1 });
  const frame = [0b1100, 0, 0, unknown.length, ...unknown];
  await newer.page.evaluate(
    ([frame, count]) => {
      for (let sent = 0; sent < count; sent++)
        for (const channel of links.channels) channel.send(Uint8Array.from(frame));
    },
    [frame, many] as const,
  );
  await hears(tab, 5);
  for (const each of cluster.tabs) {
    const receipt = await each.put(each.id, each.id);
    expect([receipt.quorum, receipt.acks.toSorted()]).toEqual(['met', cluster.ids]);
  }
  for (const each of cluster.tabs) {
    for (const id of cluster.ids) expect((await each.get(id)).values).toEqual([id]);
    const { rejected, links, alarms } = await each.view();
    expect([rejected, links.map(({ state }) => state), alarms]).toEqual([{}, ['open'], []]);
    expect(await connectionsOf(each)).toEqual(['connected']);
  }
  // Only a newer peer may send an unknown type. From any other peer, the message is rejected and counted.
  await tab.page.evaluate((frame) => {
    for (const channel of links.channels) channel.send(Uint8Array.from(frame));
  }, frame);
  await expect.poll(async () => (await newer.view()).rejected).toEqual({ message: 1 });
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

for (const build of ['tabring-0.1.0', 'tabring-12d161e'] as const)
  test(`[STO-4] [ID-1] [MAP-1] the ring of ${build}, opened by this build: the same nodes, with all that they had`, async ({
    cluster,
    server,
    openBuild,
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
    for (const _ of nodes) await openBuild('this', await context.newPage());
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
