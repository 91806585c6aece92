/** A disk loses the value of one sibling, and keeps those of the others ([VER-13]). */
import { describe, expect, test } from 'vitest';
import { defaultTimes, ringTimesOf } from '../../src/core/config.ts';
import type { Host } from '../world/host.ts';
import { textOf } from '../world/text.ts';
import { Cluster, valuesOf } from './cluster.ts';

/** The siblings of an owner, which had read them; some cannot be read any more, and `left` can. */
function halfLost(nodes: number, seed: number, n = 3, leavers = 0) {
  const replication = { n, r: Math.min(n, 2), w: Math.min(n, 2) };
  const cluster = new Cluster(nodes, {
    seed,
    limits: { cacheBytes: 0 },
    replication,
    times: { scrub: 1e9, syncInterval: 1e9 },
  });
  for (const host of cluster.hosts.slice(0, leavers)) {
    cluster.answer(host, { kind: 'leave' });
    cluster.crash(host);
  }
  // Until it is noticed that they are gone.
  if (leavers > 0) cluster.wait(5000);
  const [owner] = cluster.owners('cart') as [Host];
  for (const value of ['apple', 'pear', 'plum']) cluster.put(owner, 'cart', value, { w: Math.min(n, nodes - leavers) });
  cluster.settle();
  const { context } = cluster.get(owner, 'cart');
  cluster.world.damage(owner, 'rotten');
  const values = (owner.core?.state('cart').live ?? []).flatMap(({ dot }) => owner.disk.value('cart', dot) ?? []);
  return { cluster, owner, context, left: values.map(textOf), isHalf: values.length > 0 && values.length < 3 };
}

function halves(nodes: number, n?: number, leavers?: number): ReturnType<typeof halfLost>[] {
  const all = Array.from({ length: 12 }, (_, i) => halfLost(nodes, i + 1, n, leavers)).filter(({ isHalf }) => isHalf);
  expect(all.length).toBeGreaterThan(3);
  return all;
}

describe('if no other node has the key', () => {
  test.each([
    ['there is no other node', 1, 3, 0],
    ['each key has one owner', 4, 1, 0],
    ['the other two have left', 3, 3, 2],
  ])('[STO-4] the other siblings stay if %s', (_, nodes, n, leavers) => {
    for (const { cluster, owner, left } of halves(nodes, n, leavers)) {
      for (let i = 0; i < 2; i++) expect(cluster.read(owner, 'cart').toSorted()).toEqual(left.toSorted());
      cluster.wait(20_000);
      expect(cluster.read(owner, 'cart').toSorted()).toEqual(left.toSorted());
    }
  });

  test('[STO-4] the other siblings stay while a member without the key is away', () => {
    for (let seed = 1; seed < 12; seed++) {
      const times = { scrub: 1e9, syncInterval: 1e9 };
      const cluster = new Cluster(4, { seed, limits: { cacheBytes: 0 }, replication: { n: 1, r: 1, w: 1 }, times });
      const [owner] = cluster.owners('cart') as [Host];
      const [other] = cluster.others('cart') as [Host];
      for (const value of ['apple', 'pear', 'plum']) cluster.put(owner, 'cart', value);
      cluster.settle();
      cluster.crash(other);
      cluster.wait(5000);
      cluster.world.damage(owner, 'rotten');
      const left = (owner.core?.state('cart').live ?? []).flatMap(({ dot }) => owner.disk.value('cart', dot) ?? []);
      cluster.get(owner, 'cart');
      cluster.wait(5000);
      cluster.restart(other);
      cluster.wait(20_000);
      expect(cluster.read(owner, 'cart').toSorted()).toEqual(left.map(textOf).toSorted());
    }
  });

  test('[STO-4] a put after a read of the rest does not replace the lost sibling, which a former owner may have', () => {
    for (let seed = 1; seed < 12; seed++) {
      const times = { ...defaultTimes, scrub: 1e9, syncInterval: 1e9, outAfter: 0 };
      const cluster = new Cluster(3, { seed, limits: { cacheBytes: 0 }, times });
      const [owner, ...others] = cluster.owners('cart') as [Host, ...Host[]];
      for (const value of ['apple', 'pear', 'plum']) cluster.put(owner, 'cart', value, { w: 3 });
      for (const other of others) cluster.crash(other);
      cluster.wait(5000);
      cluster.answer(owner, { kind: 'configure', config: { n: 1, r: 1, w: 1, times: ringTimesOf(times) } });
      cluster.crash(owner);
      cluster.restart(owner);
      cluster.wait(5000);
      cluster.world.damage(owner, 'rotten');
      const { siblings, context } = cluster.get(owner, 'cart', 1);
      cluster.put(owner, 'cart', 'kiwi', { context });
      for (const other of others) cluster.restart(other);
      cluster.settle();
      const unread = ['apple', 'pear', 'plum'].filter((value) => !valuesOf(siblings).includes(value));
      expect(cluster.read(owner, 'cart').toSorted()).toEqual([...unread, 'kiwi'].toSorted());
    }
  });

  test('[STO-4] [DEL-1] a client that had read all siblings deletes them all', () => {
    for (const { cluster, owner, context } of halves(1)) {
      cluster.read(owner, 'cart');
      cluster.wait(1000);
      cluster.put(owner, 'cart', undefined, { context });
      expect(cluster.read(owner, 'cart')).toEqual([]);
    }
  });
});

describe('if other nodes have the key', () => {
  test('[PUT-3] a put beside the loss is acked by its quorum, and loses nothing', () => {
    for (const { cluster, owner } of halves(3)) {
      const { context, quorum } = cluster.put(owner, 'cart', 'kiwi');
      expect(quorum).toBe('met');
      cluster.wait(30_000);
      expect(cluster.read(owner, 'cart').toSorted()).toEqual(['apple', 'kiwi', 'pear', 'plum']);
      cluster.put(owner, 'cart', 'lemon', { context });
      expect(cluster.read(owner, 'cart').toSorted()).toEqual(['apple', 'lemon', 'pear', 'plum']);
    }
  });

  test('[PUT-3] two puts at once beside the loss are acked within a second', () => {
    for (const { cluster, owner } of halves(3)) {
      const since = cluster.world.now;
      const asked = ['kiwi', 'lemon'].map((value) => cluster.begin(owner, 'cart', value));
      for (const put of asked) expect(cluster.outcome(put)).toMatchObject({ ok: true, quorum: 'met' });
      expect(cluster.world.now - since).toBeLessThan(1000);
      cluster.wait(30_000);
      expect(cluster.read(owner, 'cart').toSorted()).toEqual(['apple', 'kiwi', 'lemon', 'pear', 'plum']);
      expect(cluster.put(owner, 'cart', 'melon', { w: 3 }).acks).toContain(owner.id);
    }
  });

  test('[AE-1] a lost value that a peer asks for does not delay the other keys', () => {
    const cluster = new Cluster(3, { limits: { cacheBytes: 0 }, times: { scrub: 1e9 } });
    const [a, b, c] = cluster.hosts as [Host, Host, Host];
    const keys = Array.from({ length: 8 }, (_, i) => `key${i}`);
    for (const key of keys) cluster.put(a, key, key.padEnd(500_000, 'x'), { w: 3 });
    cluster.settle();
    cluster.wait(11_000);
    cluster.world.damage(b, 'rotten');
    cluster.wipe(c);
    const since = cluster.world.now;
    cluster.settle();
    expect(cluster.world.now - since).toBeLessThan(25_000);
  });
});

/** The disk loses one of two siblings. Returns whether it was the first. */
function losesFirst(cluster: Cluster, host: Host): boolean {
  const left = () =>
    (host.core?.state('cart').live ?? []).flatMap(({ dot }) => host.disk.value('cart', dot) ?? []).map(textOf);
  for (let i = 0; i < 60 && left().length > 1; i++) cluster.world.damage(host, 'rotten');
  return left().join() === 'pear';
}

const seeds = Array.from({ length: 15 }, (_, i) => i + 1);
const times = { scrub: 1e9, syncInterval: 1e9, outAfter: 0 };

test.each([
  { n: 2, r: 1, w: 1 },
  { n: 3, r: 2, w: 2 },
])('[STO-4] the sound sibling stays, and the lost one comes back with nodes that were away: %o', (replication) => {
  const ends = seeds.flatMap((seed) => {
    const cluster = new Cluster(replication.n, { seed, limits: { cacheBytes: 0 }, replication, times });
    const [owner, ...others] = cluster.hosts as [Host, ...Host[]];
    cluster.put(owner, 'cart', 'apple', { w: replication.n });
    for (const other of others) cluster.crash(other);
    cluster.put(owner, 'cart', 'pear');
    cluster.wait(5000);
    if (!losesFirst(cluster, owner)) return [];
    cluster.get(owner, 'cart');
    for (const other of others) cluster.restart(other);
    cluster.settle();
    return [cluster.read(owner, 'cart').toSorted().join()];
  });
  expect(new Set(ends)).toEqual(new Set(['apple,pear']));
});

test('[STO-4] a client does not replace a lost sibling that it was not shown, and that only a fallback node has', () => {
  const ends = seeds.flatMap((seed) => {
    const cluster = new Cluster(4, { seed, limits: { cacheBytes: 0 }, replication: { n: 1, r: 1, w: 1 }, times });
    const [owner] = cluster.owners('cart') as [Host];
    const [fallback] = cluster.others('cart') as [Host];
    cluster.wait(5000);
    owner.disk.latency = 1500;
    const { acks } = cluster.put(owner, 'cart', 'apple');
    owner.disk.latency = 2;
    if (!acks.includes(fallback.id)) return [];
    cluster.world.stop(fallback, 'crash');
    cluster.wait(8000);
    cluster.put(owner, 'cart', 'pear');
    cluster.wait(5000);
    if (!losesFirst(cluster, owner)) return [];
    cluster.put(owner, 'cart', 'plum', cluster.get(owner, 'cart'));
    cluster.restart(fallback);
    cluster.wait(20_000);
    return [cluster.read(owner, 'cart').toSorted().join()];
  });
  expect(new Set(ends)).toEqual(new Set(['apple,plum']));
});
