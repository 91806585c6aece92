/** Requests stay quick while tabs fall silent, and do not take a slow tab for a silent one ([REQ-4], [MEM-36]). */
import { describe, expect, test } from 'vitest';
import type { Host } from '../world/host.ts';
import { Cluster, must, type Setup, valuesOf } from './cluster.ts';
import { SmallCrowd } from './crowd.fixture.ts';
import { Club } from './group.fixture.ts';
import { fill, steadyLoad } from './steady-load.fixture.ts';

/** All tabs but the first are hidden, as in one window. */
function inOneWindow<C extends Cluster>(cluster: C, tabs: readonly Host[] = cluster.hosts): C {
  for (const tab of tabs.slice(1)) tab.feed({ type: 'hidden', hidden: true });
  fill(cluster);
  return cluster;
}

/** Runs a load on these tabs from now on, and checks the bounds. */
function expectQuick(cluster: Cluster, tabs: readonly Host[], seconds = 4): void {
  const from = cluster.world.now;
  const requests = steadyLoad(cluster, tabs, seconds);
  expect(requests.filter(({ end }) => end === 'failed')).toEqual([]);
  expect(requests.filter(({ kind, ms }) => ms > (kind === 'empty get' ? 2500 : 1000))).toEqual([]);
  expect(requests.filter(({ begunAt, ms }) => begunAt > from + 2500 && ms > 300)).toEqual([]);
}

function cutInHalves(cluster: Cluster): void {
  const half = cluster.hosts.filter((_, at) => at % 2 === 0);
  cluster.cut(half, cluster.except(...half));
}

function pause(cluster: Cluster, tabs: readonly Host[], ms: number): void {
  for (const tab of tabs) tab.pause();
  cluster.world.after(ms, () => {
    for (const tab of tabs) tab.resume();
  });
}

describe('[REQ-4] no request fails or takes over a second', () => {
  test.each([3, 5, 8, 16])('if %i members are cut in halves', (members) => {
    const cluster = inOneWindow(new Cluster(members));
    cutInHalves(cluster);
    expectQuick(cluster, cluster.hosts);
  });

  test.each([3, 8])('if two of %i members stop', (members) => {
    const cluster = inOneWindow(new Cluster(members));
    const stopped = cluster.hosts.slice(-2);
    pause(cluster, stopped, 10_000);
    expectQuick(cluster, cluster.except(...stopped));
  });

  test('if no tab is hidden, also after the suspicions', () => {
    const cluster = new Cluster(8);
    fill(cluster);
    cutInHalves(cluster);
    expectQuick(cluster, cluster.hosts, 6);
  });

  test.each([0, 500, 2000])('if a cut follows %i ms after two members have resumed', (ms) => {
    const cluster = inOneWindow(new Cluster(8));
    const stopped = cluster.hosts.slice(-2);
    for (const tab of stopped) tab.pause();
    steadyLoad(cluster, cluster.except(...stopped), 3);
    for (const tab of stopped) tab.resume();
    cluster.wait(ms + 50);
    cutInHalves(cluster);
    expectQuick(cluster, cluster.hosts);
  });

  test('if further members stop while others are silent', () => {
    const cluster = inOneWindow(new Cluster(8));
    pause(cluster, cluster.hosts.slice(6), 20_000);
    steadyLoad(cluster, cluster.hosts.slice(0, 6), 1);
    pause(cluster, cluster.hosts.slice(3, 6), 20_000);
    expectQuick(cluster, cluster.hosts.slice(0, 3));
  });

  test('if visitors are cut off from all members', () => {
    const cluster = inOneWindow(new Cluster(8, { join: 'auto' }));
    const visitors = cluster.hosts.filter(({ isMember }) => !isMember);
    expect(visitors).toHaveLength(3);
    cluster.cut(visitors, cluster.except(...visitors));
    expectQuick(cluster, cluster.hosts);
  });

  test('if a gateway and another member of a crowd stop', () => {
    const crowd = new SmallCrowd(4);
    crowd.keepVisiting();
    inOneWindow(crowd);
    const other = crowd.members.find((member) => !crowd.gatewaysOf(crowd.visitor).includes(member));
    const stopped = [crowd.homeOf(crowd.visitor), must(other, 'a member that is no gateway')];
    pause(crowd, stopped, 10_000);
    expectQuick(crowd, [crowd.visitor]);
  });

  test('if phones of a kept room lock', () => {
    const club = new Club(5, { join: 'now' });
    inOneWindow(club, club.tabs);
    pause(club, club.tabs.slice(2), 10_000);
    expectQuick(club, club.tabs.slice(0, 2));
  });

  test('if requests come in bulk', () => {
    const cluster = inOneWindow(new Cluster(8, { isBulk: true }));
    cutInHalves(cluster);
    const keys = Array.from({ length: 30 }, (_, at) => `key ${at}`);
    const puts = keys.map((key) => cluster.begin(cluster.host(0), key, 'pear'));
    cluster.until(() => puts.every(({ replies }) => replies.length > 0), 'the receipts', 1000);
    expect(cluster.mark('put-round')).toBeGreaterThan(0);
    expect(puts.filter((put) => !cluster.outcome(put).ok)).toEqual([]);
  });
});

/** Five hidden tabs, whose key `cart` has the value 'apple'. */
function cartRoom(setup: Setup = {}) {
  const cluster = new Cluster(5, setup);
  for (const tab of cluster.hosts) tab.feed({ type: 'hidden', hidden: true });
  const roles = cluster.roles('cart');
  const { context } = cluster.put(roles.first, 'cart', 'apple', { w: 3 });
  cluster.wait(15_000);
  return { cluster, context, owners: cluster.owners('cart'), ...roles };
}

describe('while peers are silent', () => {
  test.each(['now', 'visit'] as const)('[PUT-13] a tab that joins by `%s` keeps a put that no node answers', (join) => {
    const cluster = new Cluster(0, { join });
    for (let i = 0; i < 6; i++) cluster.join().feed({ type: 'hidden', hidden: true });
    const writer = cluster.host(5);
    const key = cluster.keyOwnedBy((owners) => !owners.includes(writer));
    cluster.wait(5000);
    cluster.isolate(writer);
    expect(cluster.put(writer, key, 'apple').acks).toEqual([writer.id]);
    cluster.heal();
    cluster.until(() => cluster.owners(key).every((owner) => cluster.onDisk(owner, key).length > 0), 'the hand-off');
  });

  test('[PUT-13] a tab keeps a put if the owners answer pings, but their disks hang', () => {
    const cluster = new Cluster(0, { join: 'auto' });
    for (let i = 0; i < 6; i++) cluster.join();
    const visitor = cluster.host(5);
    cluster.wait(5000);
    for (const member of cluster.except(visitor)) cluster.freeze(member);
    expect(cluster.put(visitor, 'cart', 'apple')).toMatchObject({ quorum: 'under', acks: [visitor.id] });
  });

  test('[REQ-4] an owner still gets each write, and the next request after its return waits for it', () => {
    const { cluster, context, first, second, third } = cartRoom();
    cluster.isolate(first);
    const receipt = cluster.put(first, 'cart', 'pear', { context });
    expect(receipt.quorum).toBe('under');
    cluster.heal();
    expect(cluster.put(first, 'cart', 'plum', receipt)).toMatchObject({ quorum: 'met', hinted: [] });
    cluster.wait(100);
    for (const owner of [second, third]) expect(cluster.onDisk(owner, 'cart')).toEqual(cluster.onDisk(first, 'cart'));
  });

  test('[REQ-4] [GET-4] a get waits longer for a write of its session, and for a key that it has not found', () => {
    const { cluster, context, owners, first, second, third, outsider } = cartRoom();
    pause(cluster, owners, 1500);
    expect(cluster.read(outsider, 'cart')).toEqual(['apple']);
    cluster.wait(10_000);
    cluster.cut([outsider], [third], 'filter', true);
    const receipt = cluster.put(outsider, 'cart', 'pear', { context });
    cluster.heal();
    pause(cluster, [first, second], 1500);
    expect(cluster.dots(third, 'cart')).not.toEqual(cluster.dots(first, 'cart'));
    expect(valuesOf(cluster.get(outsider, 'cart', 0, receipt.context).siblings)).toEqual(['pear']);
  });

  test('[REQ-4] a request with its own quorum waits, and so does a put that would fail', () => {
    for (const underQuorum of ['accept', 'reject'] as const) {
      const { cluster, first } = cartRoom({ underQuorum });
      pause(cluster, cluster.except(first), 1500);
      const get = cluster.beginGet(first, 'cart', 2);
      expect(cluster.put(first, 'cart', 'pear', { w: underQuorum === 'accept' ? 2 : 0 }).quorum).toBe('met');
      cluster.wait(100);
      expect(get.replies).toMatchObject([{ outcome: { quorum: 'met' } }]);
    }
  });

  test('[WATCH-1] [MEM-36] idle watchers soon see a put that only fallback nodes have', () => {
    const cluster = new Cluster(12);
    for (const tab of cluster.hosts) tab.feed({ type: 'hidden', hidden: true });
    const side = cluster.others('cart');
    const watches = side.map((tab) => cluster.watch(tab, 'cart'));
    cluster.wait(15_000);
    cluster.cut(cluster.owners('cart'), side);
    cluster.put(must(side.at(-1), 'a writer'), 'cart', 'pear');
    cluster.until(() => watches.every(({ latest }) => latest()?.join() === 'pear'), 'all to see the put', 1500);
  });

  test('[MEM-36] one late request finds all silent members, so the next ones are quick', () => {
    const cluster = inOneWindow(new Cluster(16));
    const tab = cluster.host(0);
    const running = cluster.hosts.slice(0, 3);
    pause(cluster, cluster.except(...running), 10_000);
    const key = cluster.keyOwnedBy((owners) => !owners.some((owner) => running.includes(owner)));
    const from = cluster.world.now;
    cluster.put(tab, key, 'pear');
    expect(cluster.world.now - from).toBeLessThan(1000);
    cluster.wait(300);
    expect(steadyLoad(cluster, [tab], 1, 10).filter(({ kind, ms }) => kind === 'put' && ms > 300)).toEqual([]);
  });

  test('[MEM-4] [MEM-36] a hidden tab is suspected no sooner for being silent', () => {
    const { cluster, first, second } = cartRoom();
    second.pause();
    steadyLoad(cluster, [first], 7);
    expect(cluster.mark('suspect')).toBe(0);
  });
});

describe('[MEM-36] slow is not silent:', () => {
  const link = (cluster: Cluster, some: readonly Host[], ms: number): void => {
    for (const one of some)
      for (const other of cluster.except(one)) {
        cluster.world.network.slow(one.id, other.id, ms);
        cluster.world.network.slow(other.id, one.id, ms);
      }
    // Until the rare pings of hidden tabs have measured the new round trip.
    cluster.wait(60_000);
  };
  const conditions: Record<string, (cluster: Cluster) => void> = {
    'a round trip of 400 ms': (cluster) => link(cluster, cluster.hosts, 200),
    'a round trip of a second': (cluster) => link(cluster, cluster.hosts, 500),
    'one slow peer': (cluster) => link(cluster, [cluster.host(0)], 400),
    'stalls of 300 ms': (cluster) => {
      for (let at = 0; at < 4; at++) cluster.world.after(1000 * at, () => pause(cluster, cluster.hosts.slice(1), 300));
    },
  };

  test.each(Object.entries(conditions))('with %s, all requests of three members are met', (_, begin) => {
    const cluster = inOneWindow(new Cluster(3));
    begin(cluster);
    expect(steadyLoad(cluster, cluster.hosts, 4).filter(({ end }) => end !== 'met')).toEqual([]);
  });

  test.each(['a round trip of 400 ms', 'stalls of 300 ms'])('with %s, no put leaves a hint', (condition) => {
    const cluster = inOneWindow(new Cluster(6));
    conditions[condition]?.(cluster);
    const since = cluster.world.now;
    steadyLoad(cluster, cluster.hosts, 4);
    expect(cluster.sends('store', since).filter(({ message }) => message.hintFor.length > 0)).toEqual([]);
  });

  test('in a ring of two, a stall of a second costs no quorum', () => {
    const cluster = inOneWindow(new Cluster(2));
    pause(cluster, [cluster.host(1)], 1200);
    expect(steadyLoad(cluster, [cluster.host(0)], 2).filter(({ end }) => end !== 'met')).toEqual([]);
  });

  test('in an overload, all requests are met, and pings are few', () => {
    const cluster = inOneWindow(new Cluster(8));
    for (const tab of cluster.hosts) tab.stepMs = 7;
    const since = cluster.world.now;
    const requests = steadyLoad(cluster, cluster.hosts, 3, 62);
    expect(Math.max(...requests.map(({ ms }) => ms))).toBeGreaterThan(2000);
    expect(requests.filter(({ end }) => end !== 'met')).toEqual([]);
    expect(cluster.sends('ping', since).length).toBeLessThan(requests.length / 4);
  });

  test('a pause of a peer does not become its round-trip time', () => {
    const cluster = inOneWindow(new Cluster(3));
    const [tab, paused] = [cluster.host(0), cluster.host(1)];
    pause(cluster, [paused], 14_000);
    // It then needs a while for its backlog, and gets to the recent pings last.
    paused.stepMs = 5;
    steadyLoad(cluster, [tab], 13, 20);
    cluster.wait(3000);
    expect(cluster.view(tab).members.find(({ id }) => id === paused.id)?.rttMs).toBeLessThan(200);
  });
});
