/**
 * Nodes remember deleted and replaced writes for `reapMemory`, in whole days in which the room runs, and then forget
 * them ([DEL-2], [DEL-3]). These rooms have short days.
 */
import { describe, expect, test } from 'vitest';
import { ringTimesOf } from '../../src/core/config.ts';
import { covers } from '../../src/core/dynamo/version/seen.ts';
import type { Host } from '../world/host.ts';
import { type Asked, Cluster, must, valuesOf } from './cluster.ts';
import { day, deleted, erase, keysOf, ownersRemember, remembers, short } from './forgetting.fixture.ts';

/** The cart is deleted for all nodes, also after all repairs. */
function expectGone(cluster: Cluster): void {
  cluster.settle();
  for (const host of cluster.world.live()) expect(cluster.read(host, 'cart', 3)).toEqual([]);
}

/** Closes a member, and lets another one remove it. */
function removed(cluster: Cluster, gone: Host, by: Host): void {
  cluster.crash(gone);
  expect(cluster.answer(by, { kind: 'remove', node: gone.id }).kind).toBe('done');
  cluster.until(() => cluster.agreed(), 'the removal');
  cluster.settle();
}

describe('a deletion', () => {
  test('[DEL-2] is remembered for its time, and forgotten by all owners a day later at most', () => {
    const cluster = new Cluster(5, short());
    deleted(cluster);
    cluster.wait(2 * day - 1000);
    expect(ownersRemember(cluster)).toEqual([true, true, true]);
    cluster.until(() => !ownersRemember(cluster).includes(true), 'the owners to forget it', day + 2000);
    expect(cluster.get(cluster.host(0), 'cart')).toMatchObject({
      quorum: 'met',
      siblings: [],
      context: { seen: [], live: [] },
    });
  });

  test('[DEL-2] [CFG-1] is forgotten at once if the ring gets a shorter time for remembering', () => {
    const cluster = new Cluster(3, short({ times: { reapMemory: 20 * day } }));
    deleted(cluster);
    cluster.until(() => cluster.world.now > 3 * day + 1000, 'the fourth day to begin');
    const shorter = { ...ringTimesOf(cluster.view(cluster.host(0)).ring.times), reapMemory: 1000 };
    cluster.answer(cluster.host(0), { kind: 'configure', config: { n: 3, r: 2, w: 2, times: shorter } });
    cluster.wait(2000);
    expect(ownersRemember(cluster)).toEqual([false, false, false]);
  });

  test('[DEL-2] is remembered after a restart', () => {
    const cluster = new Cluster(5, short());
    deleted(cluster);
    const { first } = cluster.roles('cart');
    cluster.crash(first);
    cluster.restart(first);
    expect(cluster.get(first, 'cart', 1).context.seen).toHaveLength(1);
    cluster.until(() => !remembers(first), 'it to be forgotten', 4 * day);
  });

  test('[DEL-2] moves no data while some owners have forgotten it and others have not', () => {
    const cluster = new Cluster(5, short({ times: { syncInterval: 200 } }));
    for (const key of keysOf(30)) deleted(cluster, key);
    cluster.settle();
    for (const a of cluster.hosts)
      for (const b of cluster.hosts) if (a !== b) cluster.world.network.slow(a.id, b.id, 400);
    const since = cluster.world.now;
    cluster.until(() => cluster.hosts.every((host) => [...host.disk.keys()].length === 0), 'all to forget', 4 * day);
    cluster.wait(day);
    expect(cluster.sends('store', since)).toEqual([]);
  });

  test('[DEL-2] [STO-2] is forgotten by an owner with a full disk as soon as that takes writes', () => {
    const cluster = new Cluster(3, short({ times: { day: 10 * day, reapMemory: 10 * day } }));
    for (const key of keysOf(20)) deleted(cluster, key);
    cluster.wait(15 * day);
    const full = cluster.host(1);
    full.disk.full = true;
    cluster.until(() => !remembers(cluster.host(0), 'key0'), 'the others to forget', 6 * day);
    cluster.wait(day);
    expect(remembers(full, 'key0')).toBe(true);
    full.disk.full = false;
    cluster.until(() => !keysOf(20).some((key) => remembers(full, key)), 'it to forget', 15_000);
    const since = cluster.world.now + 2000;
    cluster.wait(2 * day);
    expect(cluster.sends('store', since)).toEqual([]);
  });
});

test('[DEL-2] a live key remembers the writers of values that were replaced long ago', () => {
  const cluster = new Cluster(5, short());
  const { first, second, third } = cluster.roles('cart');
  for (const host of [first, second, third])
    cluster.put(host, 'cart', host.id, { ...cluster.get(host, 'cart', 3), w: 3 });
  const writers = () => cluster.owners('cart').map((host) => host.disk.entry('cart')?.seen.length);
  expect(writers()).toEqual([3, 3, 3]);
  cluster.wait(4 * day);
  expect(writers()).toEqual([3, 3, 3]);
  expect(cluster.read(first, 'cart', 3)).toEqual([third.id]);
});

describe('a deleted value does not come back', () => {
  test('[DEL-2] with a node that was away, was removed, and joins again', () => {
    const cluster = new Cluster(5);
    const { first, outsider, third } = cluster.roles('cart');
    cluster.put(first, 'cart', 'apple', { w: 3 });
    removed(cluster, third, outsider);
    erase(cluster, first);
    cluster.restart(third);
    expectGone(cluster);
  });

  test('[DEL-2] with an older copy of a profile, not even for a get before the first comparison', () => {
    const cluster = new Cluster(5);
    const { first, third } = cluster.roles('cart');
    cluster.put(first, 'cart', 'apple', { w: 3 });
    const older = third.disk.backup();
    erase(cluster, first);
    cluster.crash(third);
    cluster.world.restore(third, older);
    // Anti-entropy must not repair the node before a get has reached it.
    cluster.world.lies.begin(third.id, {
      says: (message) => [message],
      hears: (_, message) => message.type !== 'store' || message.reason !== 'sync',
    });
    cluster.world.start(third);
    const gets: Asked[] = [];
    for (let ms = 0; ms < 2000; ms += 5) {
      gets.push(cluster.beginGet(first, 'cart', 3));
      cluster.wait(5);
    }
    cluster.until(() => gets.every(({ replies }) => replies.length > 0), 'all answers');
    const found = gets.flatMap(({ replies: [reply] }) =>
      reply?.kind === 'get' ? valuesOf(reply.outcome.siblings) : [],
    );
    expect(found).toEqual([]);
    const told = cluster
      .arrivals('fetched')
      .filter(({ from, message }) => from === third.id && message.live.length > 0);
    expect(told).not.toEqual([]);
  });

  test('[DEL-2] [XFER-1] after each owner that knew of the deletion has left', () => {
    const cluster = new Cluster(5);
    const { first, outsider, third } = cluster.roles('cart');
    cluster.put(first, 'cart', 'apple', { w: 3 });
    removed(cluster, third, outsider);
    erase(cluster, first);
    for (const host of cluster.owners('cart')) {
      cluster.join();
      expect(cluster.answer(host, { kind: 'leave' }).kind).toBe('done');
      cluster.world.destroy(host, 'handed-over');
    }
    cluster.restart(third);
    expectGone(cluster);
  });

  test('[DEL-2] [HINT-1] with a fallback node that kept the value for an owner', () => {
    const cluster = new Cluster(5, { times: { outAfter: 0 } });
    const { first, third, spare } = cluster.roles('cart');
    cluster.crash(third);
    cluster.put(first, 'cart', 'apple', { w: 3 });
    expect(cluster.role(spare, 'cart')).toBe('hint');
    cluster.crash(spare);
    cluster.restart(third);
    cluster.settle();
    erase(cluster, first);
    cluster.restart(spare);
    expectGone(cluster);
  });

  test('[XFER-1] leave() ends when the new owners know of each deletion', () => {
    const cluster = new Cluster(3, { replication: { n: 1, r: 1, w: 1 } });
    const host = cluster.host(0);
    const keys = keysOf(400).filter((key) => cluster.owners(key)[0] === host);
    for (const key of keys) cluster.put(host, key, undefined);
    expect(cluster.answer(host, { kind: 'leave' }).kind).toBe('done');
    cluster.world.destroy(host, 'handed-over');
    cluster.until(() => cluster.agreed(), 'the others to agree');
    expect(keys.filter((key) => !cluster.owners(key).every((owner) => remembers(owner, key)))).toEqual([]);
  });
});

test('[VER-5] [VER-16] a key with too many writers forgets the oldest, has an alarm, and can be written and read', () => {
  const cluster = new Cluster(3, { limits: { writersMax: 10, writersAlarm: 10 } });
  const [host, other] = [cluster.host(0), cluster.host(1)];
  for (let load = 0; load < 20; load++) {
    cluster.put(host, 'cart', `load ${load}`, { ...cluster.get(host, 'cart'), w: 3 });
    cluster.wait(15_000);
    cluster.world.stop(host, 'crash');
    cluster.restart(host);
  }
  const { seen } = must(other.disk.entry('cart'), 'an entry');
  // Ten writers, and those of the minute before them.
  expect(seen.length).toBeLessThanOrEqual(15);
  cluster.wait(1000);
  expect(cluster.view(other).alarms).toMatchObject([{ code: 'clock-size', message: expect.stringContaining('cart') }]);
  const { siblings, context } = cluster.get(host, 'cart', 3);
  expect(valuesOf(siblings)).toEqual(['load 19']);
  expect(siblings.every(({ dot }) => covers(context.seen, dot))).toBe(true);
  cluster.settle();
});
