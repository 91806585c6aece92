import { expect, test } from 'vitest';
import { PAGES_ASKED, STREAMS } from '../../src/core/batching/pulls.ts';
import { limits } from '../../src/core/limits.ts';
import type { Host } from '../world/host.ts';
import { sizeOf } from '../world/pipe.ts';
import { Cluster, type Setup } from './cluster.ts';
import { fill, holder, PrefixWatcher, trafficOf, valuesIn } from './prefix.fixture.ts';

const keys = Array.from({ length: 120 }, (_, at) => `key${at}`);

/** A ring in which all owners have all keys. */
function filled(nodes: number, setup: Setup = {}): Cluster {
  const cluster = new Cluster(nodes, setup);
  for (const key of keys) cluster.put(cluster.host(0), key, key);
  cluster.settle();
  cluster.wait(3000);
  return cluster;
}

/** Starts a new node, and waits until it has sent its first pull. */
function pulling(cluster: Cluster): Host {
  const host = cluster.world.addHost();
  const since = cluster.world.now;
  cluster.world.start(host);
  cluster.until(() => cluster.sends('pull', since).some(({ from }) => from === host.id), 'a pull');
  return host;
}

const pagedKeys = (cluster: Cluster, to: Host, since: number): string[] =>
  cluster
    .arrivals('page', since)
    .filter((page) => page.to === to.id)
    .flatMap(({ message }) => message.states.map(({ key }) => key));

const singleCopies = (cluster: Cluster, since: number) =>
  cluster.sends('store', since).filter(({ message }) => message.reason === 'sync');

test.each([1, 2, 3, 4])('[AE-7] a new owner gets each key once, in a few pages (seed %i)', (seed) => {
  const cluster = filled(2, { seed });
  cluster.put(cluster.host(0), 'key0', undefined, cluster.get(cluster.host(0), 'key0'));
  cluster.settle();
  const since = cluster.world.now;
  const newcomer = cluster.join();
  cluster.settle();
  expect(pagedKeys(cluster, newcomer, since).sort()).toEqual(keys.toSorted());
  expect(cluster.sends('page', since).length).toBeLessThanOrEqual(STREAMS);
  expect(singleCopies(cluster, since)).toEqual([]);
  expect(cluster.sends('descend', since)).toEqual([]);
  expect(newcomer.core?.state('key0')).toMatchObject({ seen: { length: 1 }, live: [] });
});

test('[AE-7] if a peer has many keys, a new owner pulls without waiting for a comparison', () => {
  const cluster = filled(1, { limits: { pageKeys: keys.length - 1 } });
  const since = cluster.world.now;
  const { network } = cluster.world;
  const send = network.send.bind(network);
  network.send = (from, to, message) => {
    if (message.type !== 'compare') send(from, to, message);
  };
  pulling(cluster);
  expect(cluster.arrivals('compare', since)).toEqual([]);
  network.send = send;
  cluster.settle();
  expect(singleCopies(cluster, since)).toEqual([]);
});

test('[AE-7] a pull reads values from the disk, and goes on where a page has ended', () => {
  const cluster = filled(1, { partitions: 8, limits: { pageKeys: 4, cacheBytes: 0 } });
  const since = cluster.world.now;
  const newcomer = cluster.join();
  cluster.settle();
  expect(pagedKeys(cluster, newcomer, since).sort()).toEqual(keys.toSorted());
  expect(Math.max(...cluster.sends('page', since).map(({ message }) => message.states.length))).toBe(4);
  cluster.crash(cluster.host(0));
  for (const key of keys) expect(cluster.read(newcomer, key, 1)).toEqual([key]);
});

test('[AE-8] a page keeps its bound of bytes, and a longer key comes by the comparison', () => {
  const cluster = filled(1);
  const founder = cluster.host(0);
  for (let at = 0; at < 40; at++) cluster.put(founder, `middle${at}`, 'x'.repeat(50_000));
  cluster.put(founder, 'long', 'x'.repeat(limits.pageBytes));
  const since = cluster.world.now;
  cluster.join();
  cluster.settle();
  const lengths = cluster.sends('page', since).map(({ message }) => sizeOf(message));
  expect(Math.max(...lengths)).toBeGreaterThan(100_000);
  expect(Math.max(...lengths)).toBeLessThanOrEqual(limits.pageBytes);
  expect(singleCopies(cluster, since).map(({ message }) => message.key)).toEqual(['long']);
});

test('[AE-8] a node whose disk is behind asks for no further page', () => {
  const cluster = filled(1, { limits: { pageKeys: 2 } });
  const since = cluster.world.now;
  cluster.freeze(pulling(cluster));
  cluster.wait(3000);
  expect(cluster.sends('pull', since)).toHaveLength(STREAMS);
});

test('[AE-9] partitions whose keys fit no page are pulled only once', () => {
  const cluster = filled(1, { limits: { pageBytes: 1 } });
  cluster.join();
  cluster.settle();
  expect(cluster.mark('pull')).toBe(1);
});

test('[AE-9] if the peer of a pull closes, the other owners bring the rest', () => {
  const cluster = filled(2, { limits: { pageKeys: 2 } });
  const since = cluster.world.now;
  const newcomer = pulling(cluster);
  cluster.until(() => cluster.view(newcomer).keys > 0, 'the first page');
  expect(cluster.view(newcomer).keys).toBeLessThan(keys.length);
  cluster.crash(cluster.of(cluster.arrivals('page', since)[0]?.from ?? ''));
  cluster.until(() => keys.every((key) => cluster.onDisk(newcomer, key).length > 0), 'all keys', 2000);
  expect(pagedKeys(cluster, newcomer, since).length).toBeLessThan(keys.length);
});

test('[AE-9] a peer whose pages get no further is not asked again', () => {
  const cluster = filled(1);
  const since = cluster.world.now;
  const newcomer = pulling(cluster);
  const id = cluster.sends('pull', since)[0]?.message.id ?? 0;
  const message = { type: 'page', id, states: [], done: 0, after: '' } as const;
  newcomer.feed({ type: 'message', from: cluster.host(0).id, message });
  cluster.settle();
  expect(cluster.sends('pull', since)).toHaveLength(PAGES_ASKED);
  expect(singleCopies(cluster, since).length).toBeGreaterThanOrEqual(keys.length);
});

test('[AE-9] [XFER-1] an old owner keeps a partition that was pulled until the new owner has it on disk', () => {
  const cluster = filled(1, { partitions: 64, replication: { n: 1, r: 1, w: 1 } });
  const since = cluster.world.now;
  const newcomer = pulling(cluster);
  cluster.freeze(newcomer);
  cluster.wait(20_000);
  expect(pagedKeys(cluster, newcomer, since).length).toBeGreaterThan(0);
  expect(keys.filter((key) => cluster.onDisk(cluster.host(0), key).length === 0)).toEqual([]);
});

test('[AE-7] a new owner pulls only from the node to which it has a direct link', () => {
  const cluster = filled(2, { missingLinks: 1 });
  const since = cluster.world.now;
  const newcomer = pulling(cluster);
  cluster.settle();
  expect(cluster.view(newcomer)).toMatchObject({ keys: keys.length, relayed: [{ peer: cluster.host(1).id }] });
  expect(new Set(cluster.sends('pull', since).map(({ to }) => to))).toEqual(new Set([cluster.host(0).id]));
});

test('[AE-11] a pull asks for no page while a watch of its node loads, and goes on afterwards', () => {
  const cluster = filled(2, { limits: { pageKeys: 4, prefixPageKeys: 4 } });
  const newcomer = pulling(cluster);
  const watcher = new PrefixWatcher(cluster, newcomer, 'key');
  cluster.wait(1);
  const since = cluster.world.now;
  cluster.until(() => watcher.items.length === keys.length, 'the watch to have all keys');
  expect(cluster.sends('pull', since)).toEqual([]);
  cluster.settle();
  expect(cluster.sends('pull', since).length).toBeGreaterThan(0);
  expect(singleCopies(cluster, since)).toEqual([]);
});

test('[AE-7] [HOLD-8] a new owner that holds a prefix gets its values once, and sends none back', () => {
  const cluster = new Cluster(1, { limits: { pageKeys: 4 } });
  fill(cluster, 120);
  cluster.put(cluster.host(0), 'other', 'tea');
  holder(cluster, cluster.host(0)).until('live');
  const since = cluster.world.now;
  const newcomer = pulling(cluster);
  holder(cluster, newcomer).until('live');
  cluster.settle();
  // The first pages were asked for before the hold began.
  const early = 4 * PAGES_ASKED;
  expect(pagedKeys(cluster, newcomer, since).length).toBeLessThanOrEqual(early + 1);
  expect(valuesIn(trafficOf(cluster, since))).toBeLessThanOrEqual(120 + early);
  const pushed = cluster.sends('prefix-changed', since).filter(({ from }) => from === newcomer.id);
  expect(valuesIn(pushed.map(({ message }) => message))).toBe(0);
  expect([...newcomer.disk.keys()]).toHaveLength(121);
  expect(singleCopies(cluster, since)).toEqual([]);
});

test('[AE-11] [HOLD-3] a tab that opens its list right after its store gets each item once, by its watch', () => {
  const cluster = new Cluster(1, { limits: { pageKeys: 4 } });
  fill(cluster, 120);
  holder(cluster, cluster.host(0)).until('live');
  const since = cluster.world.now;
  const newcomer = cluster.world.addHost();
  cluster.world.start(newcomer);
  for (let ms = 0; ms < 5000 && !newcomer.joined; ms++) cluster.world.pass(1);
  holder(cluster, newcomer).until('live');
  cluster.settle();
  expect(pagedKeys(cluster, newcomer, since)).toEqual([]);
  expect(valuesIn(trafficOf(cluster, since))).toBe(120);
});
