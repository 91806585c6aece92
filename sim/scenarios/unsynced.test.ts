/** Plain keys in rings with more members than copies. `UnsyncedChecker` watches each scenario, and sim/histories has the collections. */
import { describe, expect, test } from 'vitest';
import { keeperZone } from '../../src/core/dynamo/ring/kept.ts';
import { copiedWrite } from '../../src/core/dynamo/version/copy.ts';
import type { Message } from '../../src/core/message.ts';
import { isUnsynced } from '../../src/core/notes/sync-note.ts';
import { UnsyncedChecker } from '../checkers/unsynced.ts';
import type { Host } from '../world/host.ts';
import { Cluster, must, type Setup } from './cluster.ts';
import { SmallCrowd } from './crowd.fixture.ts';
import { day, forgetOverwrites, keysOf, remembers, short } from './forgetting.fixture.ts';
import { holder } from './prefix.fixture.ts';

function room(nodes: number, setup: Setup = {}) {
  const observed = observe(new Cluster(0, { syncedBy: 'devices', ...setup }));
  for (let at = 0; at < nodes; at++) observed.cluster.join();
  return observed;
}

function observe<T extends Cluster>(cluster: T) {
  const { world } = cluster;
  const said = new Map<Host, Set<string>>();
  world.observe(new UnsyncedChecker(world), {
    stopped: (host) => said.delete(host),
    stepped(host, _, { notices }) {
      const keys = said.get(host) ?? new Set<string>();
      said.set(host, keys);
      for (const notice of notices)
        if (notice.kind === 'unsynced') keys[notice.isUnsynced ? 'add' : 'delete'](notice.key);
    },
  });
  const unsynced = (host: Host): string[] => [...(said.get(host) ?? [])].sort();
  const untilSynced = (host: Host, ms = 10_000) =>
    cluster.until(() => unsynced(host).length === 0, 'all to be synced', ms);
  const start = (host: Host): Host => {
    world.start(host);
    cluster.until(() => host.joined, 'the node to join');
    cluster.wait(3000);
    return host;
  };
  const reload = (host: Host): void => {
    cluster.wait(200);
    cluster.crash(host);
    start(host);
  };
  return { cluster, world, unsynced, untilSynced, start, reload };
}

const keys = Array.from({ length: 12 }, (_, at) => `key ${at + 10}`);

test.each([false, true])('[SYNC-4] a put with acks of other devices costs no message (in bulk: %s)', (isBulk) => {
  const { cluster, unsynced } = room(4, { isBulk });
  const writer = cluster.host(0);
  for (const asked of keys.map((key) => cluster.begin(writer, key, 'tea'))) cluster.outcome(asked);
  expect(unsynced(writer)).toEqual([]);
  cluster.wait(3000);
  expect([cluster.sends('unsynced'), cluster.hosts.flatMap(unsynced)]).toEqual([[], []]);
});

test('[SYNC-4] an offline put becomes synced at another member if its owners stay away', () => {
  const { cluster, unsynced, untilSynced, start } = room(5);
  const writer = cluster.host(0);
  for (const host of cluster.hosts.slice(1)) cluster.crash(host);
  cluster.wait(4000);
  for (const key of keys) cluster.put(writer, key, 'rum');
  expect(unsynced(writer)).toEqual(keys);
  start(cluster.host(1));
  untilSynced(writer);
  cluster.wait(30_000);
  expect(new Set(keys.map((key) => cluster.role(cluster.host(1), key)))).toEqual(new Set(['primary', 'extra']));
});

test.each([0, 4])(
  '[SYNC-2] [SYNC-4] offline puts and deletes become synced as hints and by anti-entropy (read at once: %i)',
  (keysAtOnce) => {
    const { cluster, unsynced, untilSynced, reload } = room(5, { keysAtOnce });
    const writer = cluster.host(0);
    cluster.put(writer, 'synced', 'tea');
    const { context } = cluster.put(writer, 'deleted', 'tea');
    cluster.isolate(writer);
    cluster.wait(4000);
    for (const key of keys) cluster.put(writer, key, 'rum');
    cluster.put(writer, 'deleted', undefined, { context });
    expect(new Set(keys.map((key) => cluster.role(writer, key)))).toEqual(new Set(['primary', 'hint']));
    reload(writer);
    expect(unsynced(writer)).toEqual(['deleted', ...keys]);
    cluster.heal();
    untilSynced(writer, 30_000);
    cluster.isolate(writer);
    reload(writer);
    expect(unsynced(writer)).toEqual([]);
  },
);

test('[SYNC-5] a tab counts the writes that only other tabs of its device store, and a new tab counts no synced key', () => {
  const { cluster, world, unsynced, untilSynced, start, reload } = room(5, { zones: 1 });
  const laptop = start(world.addHost({ zone: 'laptop' }));
  const tabs = cluster.except(laptop);
  const old = cluster.keyOwnedBy((owners) => owners.includes(laptop));
  cluster.put(cluster.host(0), old, 'tea');
  cluster.wait(1000);
  cluster.crash(laptop);
  cluster.wait(4000);
  const [writer = laptop] = cluster.others('cart').filter((host) => host !== laptop);
  cluster.put(writer, 'cart', 'rum');
  reload(writer);
  tabs.push(start(world.addHost(writer)));
  expect(tabs.map(unsynced)).toEqual(tabs.map(() => ['cart']));
  start(laptop);
  for (const tab of tabs) untilSynced(tab);
});

test('[SYNC-3] a put that other devices have waits for the keeper, also at a writer that does not own the key', () => {
  const { cluster, world, unsynced, untilSynced, start, reload } = room(5);
  const keeper = start(world.addKeptNode(keeperZone));
  cluster.crash(keeper);
  cluster.wait(4000);
  const writer = cluster.host(0);
  for (const key of keys) cluster.put(writer, key, 'rum');
  cluster.wait(10_000);
  reload(writer);
  expect([unsynced(writer), unsynced(cluster.host(1))]).toEqual([keys, []]);
  start(keeper);
  untilSynced(writer, 30_000);
});

/** Five members, whose room has no keeper yet, or one that is away. */
function withoutKeeper(keeperIs: 'away' | 'wished') {
  const observed = room(5, { syncedBy: 'keeper' });
  const { cluster, world, start } = observed;
  const keeper = world.addKeptNode(keeperZone);
  if (keeperIs === 'away') cluster.crash(start(keeper));
  cluster.wait(4000);
  /** The writer counts all keys after a reload. Once the keeper has them, the writer stores only those that it owns. */
  const expectRemembered = (writer: Host): void => {
    cluster.wait(30_000);
    observed.reload(writer);
    expect(observed.unsynced(writer)).toEqual(keys);
    start(keeper);
    observed.untilSynced(writer, 30_000);
    const isStray = (key: string): boolean =>
      !cluster.owners(key).includes(writer) && writer.disk.entry(key) !== undefined;
    cluster.until(() => !keys.some(isStray), 'the writer to drop its copies', 120_000);
  };
  return { ...observed, expectRemembered };
}

describe.each(['away', 'wished'] as const)('[SYNC-2] while the keeper is %s, a reload does not forget', (keeperIs) => {
  test('the puts of a member', () => {
    const { cluster, expectRemembered } = withoutKeeper(keeperIs);
    for (const key of keys) cluster.put(cluster.host(0), key, 'rum');
    expectRemembered(cluster.host(0));
  });

  test('offline puts that their owners have got as hints', () => {
    const { cluster, expectRemembered } = withoutKeeper(keeperIs);
    cluster.isolate(cluster.host(0));
    cluster.wait(4000);
    for (const key of keys) cluster.put(cluster.host(0), key, 'rum');
    cluster.heal();
    expectRemembered(cluster.host(0));
  });

  test('the puts of a tab that only visits', () => {
    const { cluster, world, start, expectRemembered } = withoutKeeper(keeperIs);
    const visitor = start(world.addHost(undefined, { onlyVisits: true }));
    for (const key of keys) cluster.put(visitor, key, 'rum');
    expectRemembered(visitor);
  });

  test('an import', () => {
    const { cluster, expectRemembered } = withoutKeeper(keeperIs);
    const other = new Cluster(1);
    for (const key of keys) {
      other.put(other.host(0), key, 'rum');
      const { context, siblings } = other.get(other.host(0), key);
      cluster.outcome(cluster.ask(cluster.host(0), { kind: 'put', key, w: 0, ...copiedWrite(context, siblings) }));
    }
    expectRemembered(cluster.host(0));
  });
});

function keptCrowd() {
  const observed = observe(new SmallCrowd(16, short({ syncedBy: 'keeper' })));
  const { cluster, world, start } = observed;
  // The last member would call any other visitor to join.
  const visitor = world.addHost(undefined, { onlyVisits: true });
  world.start(visitor);
  const keeper = world.addKeptNode(keeperZone);
  cluster.cut([visitor], [keeper], 'wall');
  start(keeper);
  cluster.wait(20_000);
  holder(cluster, visitor).until('live');
  return { ...observed, keeper, visitor };
}

test.each(['before', 'after'])(
  '[SYNC-17] a visitor in a crowd brings the keeper an item that came %s it missed the keeper, and does not open its list',
  (when) => {
    const { cluster, world, start, keeper, visitor } = keptCrowd();
    const key = 'todo/a';
    const author = cluster.homeOf(visitor);
    const others = cluster.except(author).filter((host) => host !== visitor);
    world.closeStore(keeper);
    for (const host of others) if (host !== keeper) world.stop(host, 'close');
    cluster.until(() => others.every((host) => cluster.status(author, host) !== 'up'), 'the others to be gone');
    if (when === 'after')
      cluster.until(() => visitor.core?.env.reach.isUsable(keeper.id) === false, 'the visitor to miss the keeper');
    cluster.put(author, key, 'tea');
    cluster.until(() => visitor.disk.entry(key) !== undefined, 'the visitor to have the item', 60_000);
    for (const host of [author, visitor]) cluster.crash(host);
    for (const host of others) world.start(host);
    cluster.wait(10_000);
    expect([visitor.disk.entry(key)?.heldOnly, keeper.disk.entry(key)]).toEqual([true, undefined]);
    start(visitor);
    cluster.until(() => keeper.disk.entry(key) !== undefined, 'the keeper to have the item', 5000);
    expect(visitor.isMember).toBe(false);
  },
);

test('[SYNC-4] a keeper behind a gateway gets each write that it has missed within a second', () => {
  const { cluster, world, unsynced, untilSynced, keeper, visitor } = keptCrowd();
  const isPut = (message: Message): boolean =>
    message.type === 'relay' ? isPut(message.message) : message.type === 'store' && message.reason === 'put';
  world.lies.begin(keeper.id, { says: (message) => [message], hears: (_, message) => !isPut(message) });
  for (const key of ['todo/a', 'todo/b', 'todo/c']) {
    cluster.put(visitor, key, 'tea');
    expect(unsynced(visitor)).toEqual([key]);
    untilSynced(visitor, 1000);
  }
});

test.each([
  { what: 'replaced', value: 'rum' },
  { what: 'deleted', value: undefined },
])('[SYNC-4] a keeper behind a gateway confirms a write that was $what so long ago that it is reaped', ({ value }) => {
  const { cluster, unsynced, untilSynced, start, keeper, visitor } = keptCrowd();
  cluster.crash(keeper);
  cluster.wait(4000);
  const first = cluster.put(visitor, 'todo/milk', 'tea');
  const { dot } = must(first.context.live[0], 'a version');
  cluster.put(cluster.host(0), 'todo/milk', value, first);
  cluster.wait(day);
  if (value) forgetOverwrites(cluster, visitor, 'todo/milk');
  cluster.wait(4 * day);
  expect([unsynced(visitor), visitor.disk.hasReaped('todo/milk', dot)]).toEqual([['todo/milk'], true]);
  start(keeper);
  untilSynced(visitor);
  expect(cluster.linksOf(visitor)).not.toContain(keeper);
  expect(keeper.disk.hasReaped('todo/milk', dot)).toBe(true);
});

test('[SYNC-5] tabs of one device hear of a key once from its writer, and ask nothing more at rest', () => {
  const { cluster, unsynced } = room(6, { zones: 1 });
  const [writer = cluster.host(0)] = cluster.owners('cart');
  cluster.put(writer, 'cart', 'tea');
  cluster.wait(20_000);
  expect(cluster.hosts.map(unsynced)).toEqual(cluster.hosts.map(() => ['cart']));
  const questions = cluster.sends('unsynced').length;
  cluster.put(writer, 'list', 'tea');
  cluster.wait(20_000);
  // Each owner may also ask the writer about its copy.
  expect(cluster.sends('unsynced').length - questions).toBeLessThanOrEqual(5 + 3);
});

test('[SYNC-5] a tab with many unsynced keys names further ones to another tab about once a second', () => {
  const { cluster, world, unsynced } = room(2, { zones: 1 });
  const [writer, other] = [cluster.host(0), cluster.host(1)];
  for (let at = 0; at < 900; at++) cluster.put(writer, `old ${at}`, 'tea');
  cluster.wait(3000);
  const since = world.now;
  for (let at = 0; at < 100; at++) {
    cluster.begin(writer, `new ${at}`, 'tea');
    cluster.wait(50);
  }
  cluster.wait(1500);
  expect(unsynced(other)).toHaveLength(1000);
  expect(cluster.sends('unsynced', since).length).toBeLessThanOrEqual(2 * 7);
});

test('[SYNC-5] a busy tab without a witness names its first keys at once, and the rest after its load', () => {
  const { cluster, world, unsynced } = room(5, { zones: 1 });
  for (const { disk } of cluster.hosts) disk.latency = 40;
  for (let at = 0; at < 250; at++) {
    cluster.begin(cluster.host(0), `key ${at}`, 'tea');
    world.pass(10);
  }
  expect(cluster.sends('unsynced', world.now - 1500)).toEqual([]);
  expect(cluster.hosts.filter((host) => !unsynced(host).includes('key 0'))).toHaveLength(0);
  cluster.wait(4000);
  expect(cluster.hosts.map((host) => unsynced(host).length)).toEqual([250, 250, 250, 250, 250]);
});

test('[SYNC-5] all tabs count a key whose owners ask its writer before the writer names it', () => {
  const { cluster, unsynced } = room(6, { zones: 1 });
  cluster.put(cluster.host(0), 'cart', 'tea');
  cluster.wait(3000);
  for (const { disk } of cluster.hosts) disk.latency = 40;
  cluster.put(must(cluster.others('list')[0], 'a tab that is no owner'), 'list', 'tea');
  cluster.wait(3000);
  expect(cluster.hosts.map(unsynced)).toEqual(cluster.hosts.map(() => ['cart', 'list']));
});

test('[SYNC-5] a tab repeats only the question that another tab has not answered', () => {
  const { cluster, world, unsynced } = room(2, { zones: 1 });
  const writer = cluster.host(0);
  for (const key of keys) cluster.put(writer, key, 'tea');
  cluster.wait(3000);
  const since = world.now;
  const send = world.network.send.bind(world.network);
  world.network.send = (from, to, message) => {
    if (message.type !== 'confirmed') send(from, to, message);
  };
  cluster.put(writer, 'cart', 'tea');
  cluster.wait(6000);
  const questions = cluster.sends('unsynced', since).filter(({ from }) => from === writer.id);
  expect(questions.map(({ message }) => message.states.map(({ key }) => key))).toEqual([['cart'], ['cart']]);
  expect(unsynced(writer)).toEqual(['cart', ...keys]);
});

test.each([
  ['put', false],
  ['bulk put', true],
])(
  '[SYNC-5] a writer does not call its %s synced when another device has shown it the key before the receipt',
  (_, isBulk) => {
    const { cluster, world, unsynced, start } = room(0, { syncedBy: 'keeper', isBulk, times: { hedgeAfter: 2000 } });
    const [writer, tab, laptop, phone] = ['here', 'here', 'laptop', 'phone'].map((zone) =>
      start(world.addHost({ zone })),
    );
    if (!writer || !tab || !laptop || !phone) throw new Error('there are four nodes');
    const key = Array.from({ length: 100 }, (_, at) => `todo/${at}`).find(
      (each) => !cluster.owners(each).includes(writer),
    );
    if (key === undefined) throw new Error('there is such a key');
    holder(cluster, writer).until('live');
    world.network.slow(tab.id, writer.id, 60);
    world.network.slow(phone.id, writer.id, 1000);
    const asked = cluster.begin(writer, key, 'tea', { w: 3 });
    // A page has two keys or more.
    cluster.begin(writer, 'other', 'rum', { w: 3 });
    cluster.wait(800);
    expect([asked.replies, unsynced(tab).includes(key)]).toEqual([[], true]);
    cluster.wait(3000);
    expect([writer, tab].map((host) => unsynced(host).includes(key))).toEqual([true, true]);
  },
);

test.each([
  ['before the writer asks that tab', 100],
  ['while the writer asks that tab', 400],
])('[SYNC-5] a write that returns by a laptop and another tab stays unsynced, with a receipt %s', (_, ms) => {
  const { cluster, world, unsynced, start } = room(0, { syncedBy: 'keeper', times: { hedgeAfter: 3000 } });
  const [writer, tab, laptop, phone] = ['here', 'here', 'laptop', 'phone'].map((zone) =>
    start(world.addHost({ zone })),
  );
  if (!writer || !tab || !laptop || !phone) throw new Error('there are four nodes');
  const key = must(
    keysOf(100)
      .map((each) => `todo/${each}`)
      .find((each) => cluster.owners(each).includes(tab) && !cluster.owners(each).includes(writer)),
    'a key of the other tab',
  );
  for (const host of [writer, tab]) holder(cluster, host).until('live');
  world.network.slow(writer.id, tab.id, 700);
  for (const host of [laptop, phone]) world.network.slow(host.id, writer.id, ms);
  const asked = cluster.begin(writer, key, 'tea');
  cluster.until(() => unsynced(writer).includes(key), 'the other tab to show the write');
  expect(asked.replies).toEqual([]);
  cluster.wait(6000);
  expect([writer, tab].map((host) => unsynced(host))).toEqual([[key], [key]]);
});

test('[SYNC-6] a write that the old keeper had is unsynced when the ring gets another one', () => {
  const { cluster, world, unsynced, untilSynced, start } = room(1, { syncedBy: 'keeper' });
  const tab = cluster.host(0);
  const first = start(world.addKeptNode(keeperZone));
  cluster.put(tab, 'cart', 'tea');
  untilSynced(tab);
  world.destroy(first, 'removed');
  cluster.wait(4000);
  const second = world.addKeptNode(keeperZone);
  world.start(second);
  cluster.until(() => unsynced(tab).length === 1, 'the key to be unsynced');
  untilSynced(tab);
  expect(cluster.onDisk(second, 'cart')).toEqual(cluster.dots(tab, 'cart'));
});

test('[SYNC-3] a forgotten write is unsynced again if a new keeper has the version that it has replaced', () => {
  const { cluster, world, unsynced, untilSynced, start } = room(2, short({ syncedBy: 'keeper' }));
  const [phone, laptop] = [cluster.host(0), cluster.host(1)];
  const first = start(world.addKeptNode(keeperZone));
  const tea = cluster.put(phone, 'cart', 'tea');
  cluster.settle();
  world.closeStore(laptop);
  cluster.put(phone, 'cart', undefined, cluster.put(phone, 'cart', 'rum', tea));
  cluster.until(() => !remembers(phone, 'cart'), 'the phone to forget the cart', 4 * day);
  world.closeStore(phone);
  world.destroy(first, 'removed');
  start(laptop);
  const second = start(world.addKeptNode(keeperZone));
  cluster.until(() => cluster.onDisk(second, 'cart').length === 1, 'the keeper to have the old version');
  world.closeStore(laptop);
  world.start(phone);
  cluster.until(() => unsynced(phone).includes('cart'), 'the key to be unsynced');
  untilSynced(phone);
  cluster.until(() => cluster.onDisk(second, 'cart').length === 0, 'the keeper to drop the old version');
});

test('[SYNC-3] a forgotten delete is unsynced again if a hold brings the deleted version from a new keeper', () => {
  const { cluster, world, unsynced, untilSynced, start } = room(1, short({ syncedBy: 'keeper', join: 'visit' }));
  const laptop = cluster.host(0);
  const first = start(world.addKeptNode(keeperZone));
  const phone = start(world.addHost());
  holder(cluster, phone).until('live');
  const tea = cluster.put(phone, 'todo/tea', 'tea');
  cluster.until(() => cluster.onDisk(laptop, 'todo/tea').length === 1, 'the laptop to have the item');
  world.closeStore(laptop);
  cluster.put(phone, 'todo/tea', undefined, tea);
  cluster.until(() => !remembers(phone, 'todo/tea'), 'the phone to forget the item', 4 * day);
  world.closeStore(phone);
  world.destroy(first, 'removed');
  start(laptop);
  const second = start(world.addKeptNode(keeperZone));
  cluster.until(() => cluster.onDisk(second, 'todo/tea').length === 1, 'the keeper to have the old version');
  world.closeStore(laptop);
  world.start(phone);
  cluster.until(() => unsynced(phone).includes('todo/tea'), 'the key to be unsynced', 10_000);
  untilSynced(phone);
  expect(cluster.onDisk(second, 'todo/tea')).toEqual([]);
});

test('[SYNC-6] a tab passes no confirmation of another device on as that of a keeper that has just come', () => {
  const { cluster, world, unsynced, untilSynced, start } = room(0);
  const [writer, tab, laptop] = ['here', 'here', 'laptop'].map((zone) => start(world.addHost({ zone })));
  if (!writer || !tab || !laptop) throw new Error('there are three nodes');
  const status = cluster.sends('status', 0).findLast(({ from }) => from === laptop.id)?.message;
  if (!status) throw new Error('the laptop has sent its status');
  laptop.disk.latency = 600;
  world.network.slow(laptop.id, writer.id, 1500);
  cluster.put(writer, 'cart', 'tea');
  cluster.until(() => unsynced(tab).length === 1, 'the other tab to count the key');
  untilSynced(tab);
  cluster.freeze(laptop);
  // The laptop stands in for a keeper, which both tabs meet before the confirmation is passed on.
  for (const host of [writer, tab])
    host.feed({ type: 'message', from: laptop.id, message: { ...status, zone: keeperZone } });
  const since = world.now;
  cluster.wait(300);
  const passedOn = cluster.sends('confirmed', since).filter(({ from }) => from === tab.id);
  expect(passedOn.flatMap(({ message }) => message.states)).toEqual([]);
});

test('[SYNC-1] a put that no disk has taken is not unsynced', () => {
  const { cluster, unsynced } = room(1);
  const tab = cluster.host(0);
  tab.disk.full = true;
  expect(cluster.outcome(cluster.begin(tab, 'cart', 'tea')).ok).toBe(false);
  expect(unsynced(tab)).toEqual([]);
});

test('[SYNC-2] a note names the unsynced serials, and all later ones', () => {
  const note = { by: 'devices', upTo: 9, except: [2, 4, 7, 7] };
  const serials = Array.from({ length: 11 }, (_, serial) => serial);
  expect(serials.filter((serial) => isUnsynced({ serial }, note))).toEqual([2, 3, 4, 7, 10]);
  expect([isUnsynced({}, note), isUnsynced({}, undefined)]).toEqual([false, true]);
});

test.each([
  { what: 'a few short keys unasked', count: 3, value: 'tea', unasked: 3 },
  { what: 'many keys when it asks for them', count: 257, value: 'tea', unasked: 0 },
  { what: 'a long value when it asks for it', count: 1, value: 'x'.repeat(70_000), unasked: 0 },
])('[AE-14] an owner that meets a witness sends $what', ({ count, value, unasked }) => {
  const { cluster, world, untilSynced, start } = room(2);
  const [writer, witness] = [cluster.host(0), cluster.host(1)];
  world.stop(witness, 'close');
  cluster.wait(100);
  for (let at = 0; at < count; at++) cluster.put(writer, `key ${at}`, value);
  cluster.wait(200);
  const since = world.now;
  start(witness);
  untilSynced(writer);
  const [firstList] = cluster.sent.filter(
    ({ at, message }) => at >= since && ['listed', 'confirmed'].includes(message.type),
  );
  const early = cluster.sends('store', since).filter(({ at }) => at < (firstList?.at ?? Number.POSITIVE_INFINITY));
  expect(early).toHaveLength(unasked);
});

test("[SYNC-1] another device's write is not unsynced if it comes while the node reads its disk", () => {
  const { cluster, world, unsynced } = room(2, { keysAtOnce: 2 });
  const [tab, other] = [cluster.host(0), cluster.host(1)];
  for (let at = 10; at < 70; at++) cluster.put(other, `key ${at}`, 'old');
  cluster.wait(5000);
  world.stop(tab, 'close');
  tab.disk.latency = 100;
  world.start(tab);
  cluster.until(() => tab.joined && cluster.status(other, tab) === 'up', 'the link');
  cluster.wait(600);
  cluster.put(other, 'key 69', 'new');
  expect(tab.core?.state('key 68').live).toEqual([]);
  world.stop(other, 'close');
  cluster.wait(20_000);
  expect(unsynced(tab)).toEqual([]);
});

test("[SYNC-1] another device's write is not unsynced if a view gives it to a disk that has refused it", () => {
  const { cluster, world, unsynced } = room(2);
  const [tab, other] = [cluster.host(0), cluster.host(1)];
  holder(cluster, tab);
  cluster.wait(2000);
  tab.disk.full = true;
  cluster.put(other, 'todo/tea', 'green');
  cluster.wait(1000);
  world.stop(other, 'close');
  tab.disk.full = false;
  cluster.until(() => tab.core?.state('todo/tea').live.length === 1, 'the view to give the key back', 120_000);
  expect(unsynced(tab)).toEqual([]);
});

test.each([
  { end: 'has ended', counted: [] },
  { end: 'has lost', counted: ['cart'] },
])(
  '[SYNC-12] an heir counts $counted as unsynced if the keeper $end the run that has confirmed it',
  ({ end, counted }) => {
    const { cluster, world, unsynced, untilSynced, start } = room(2, { zones: 1, syncedBy: 'keeper' });
    const [heir, closed] = [cluster.host(0), cluster.host(1)];
    const keeper = start(world.addKeptNode(keeperZone));
    for (const host of [heir, keeper]) world.closeStore(host);
    start(keeper);
    cluster.put(closed, 'cart', undefined, cluster.put(closed, 'cart', 'tea'));
    untilSynced(closed);
    world.closeStore(closed);
    if (end === 'has ended') world.closeStore(keeper);
    else cluster.crash(keeper);
    for (const host of [keeper, heir]) start(host);
    const { seen } = must(closed.disk.entry('cart'), 'the entry');
    const state = { key: 'cart', seen, live: [], heldOnly: false, syncedBy: closed.disk.open().alive?.synced };
    world.ask(heir, { kind: 'inherit', states: [state], reaped: [] }, () => undefined);
    cluster.wait(20);
    expect(unsynced(heir)).toEqual(counted);
    untilSynced(heir);
  },
);
