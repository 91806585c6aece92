import { describe, expect, test } from 'vitest';
import { defaultTimes, ringTimesOf } from '../../src/core/config.ts';
import { leafOf, positionOf } from '../../src/core/dynamo/ring/position.ts';
import { Cluster } from './cluster.ts';
import { onBothCores } from './dynamo-alone.fixture.ts';

const keys = Array.from({ length: 60 }, (_, i) => `key${i}`);

onBothCores(() => {
  describe('a comparison', () => {
    test('[AE-1] gives an owner that has lost everything all its data back, with the deletions', () => {
      const cluster = new Cluster(3);
      const [a, b] = [cluster.host(0), cluster.host(1)];
      for (const key of keys) cluster.put(a, key, key, { w: 3 });
      cluster.put(a, 'key0', undefined, cluster.get(a, 'key0'));
      cluster.settle();
      cluster.wipe(b);
      expect(cluster.view(b).keys).toBe(0);
      cluster.until(() => keys.every((key) => b.disk.entry(key) !== undefined), 'all keys', 25_000);
      cluster.settle();
      for (const { partitions } of [cluster.view(a).ring]) {
        for (let p = 0; p < partitions; p++) expect(b.core?.root(p)).toBe(a.core?.root(p));
      }
      expect(b.core?.state('key0')).toMatchObject({ seen: { length: 1 }, live: [] });
    });

    test('[AE-1] gives each of two owners what only the other has', () => {
      const cluster = new Cluster(3, { times: { hedgeAfter: 1e6 } });
      const [a, b, c] = [cluster.host(0), cluster.host(1), cluster.host(2)];
      cluster.isolate(a);
      for (const key of keys.slice(0, 20)) for (const host of [a, b]) cluster.begin(host, key, `${key} at ${host.id}`);
      cluster.wait(6000);
      cluster.heal();
      cluster.settle();
      for (const host of [a, b, c]) expect(cluster.read(host, 'key7', 1)).toHaveLength(2);
      expect(cluster.view(a).repair.sent + cluster.view(b).repair.sent + cluster.view(c).repair.sent).toBeGreaterThan(
        0,
      );
    });

    test('[AE-1] moves one key that differs alone, also among keys of the same leaf', () => {
      const cluster = new Cluster(3, { partitions: 1 });
      const [a, b, c] = [cluster.host(0), cluster.host(1), cluster.host(2)];
      const leaf = leafOf(positionOf('key7'));
      const neighbours = Array.from({ length: 2000 }, (_, i) => `key${i}`).filter(
        (key) => leafOf(positionOf(key)) === leaf,
      );
      expect(neighbours.length).toBeGreaterThan(3);
      for (const key of [...keys, ...neighbours]) cluster.put(a, key, key, { ...cluster.get(a, key), w: 3 });
      cluster.settle();
      cluster.wait(20_000);
      cluster.cut([a], [b, c], 'filter', true);
      cluster.put(a, 'key7', 'new', { ...cluster.get(a, 'key7', 1), w: 1 });
      cluster.wait(100);
      cluster.heal();
      const since = cluster.world.now;
      cluster.settle();
      cluster.wait(20_000);
      const moved = cluster.sends('store', since);
      expect(new Set(moved.map(({ message }) => message.key))).toEqual(new Set(['key7']));
      expect(moved.length).toBeLessThanOrEqual(4);
      expect(cluster.read(c, 'key7', 1)).toEqual(['new']);
    });

    test('[AE-4] gives a tab what it missed as soon as it is no longer frozen', () => {
      const cluster = new Cluster(3, { times: { syncInterval: 1e9 } });
      for (const frozen of cluster.hosts) {
        const others = cluster.except(frozen);
        frozen.pause();
        cluster.until(() => others.every((other) => cluster.status(other, frozen) !== 'up'), 'the suspicion');
        for (const other of others) cluster.put(other, frozen.id, other.id);
        frozen.resume();
        cluster.until(() => cluster.onDisk(frozen, frozen.id).length === 2, 'what it has missed', 1000);
      }
    });

    test('[AE-1] begins at once when a node has lost its storage, though no other node knows', () => {
      const cluster = new Cluster(3, { times: { syncInterval: 1e9 } });
      for (const key of keys) cluster.put(cluster.host(0), key, key, { w: 3 });
      for (const host of cluster.hosts) {
        cluster.wipe(host);
        cluster.until(() => keys.every((key) => cluster.onDisk(host, key).length > 0), 'all keys', 2000);
      }
    });

    test('[AE-1] still takes place under steady writes, and sends little twice', () => {
      const cluster = new Cluster(3, { partitions: 1 });
      const [a, b] = [cluster.host(0), cluster.host(1)];
      // One disk is slower: at any moment it lacks what the others have.
      b.disk.latency = 250;
      const since = cluster.world.now;
      const comparisons = () => cluster.hosts.reduce((sum, host) => sum + cluster.view(host).repair.rounds, 0);
      const before = comparisons();
      for (let i = 0; i < 900; i++) {
        cluster.begin(a, `key${i}`, 'apple');
        cluster.wait(33);
      }
      // Three pairs, three periods, and a few comparisons more at the beginning.
      expect(comparisons() - before).toBeGreaterThanOrEqual(6);
      expect(comparisons() - before).toBeLessThanOrEqual(3 * 8);
      // Keys that are on their way to the slow disk are not sent a second time.
      const synced = cluster.sends('store', since).filter(({ message }) => message.reason === 'sync');
      expect(synced.length).toBeLessThan(10);
      cluster.settle();
    });

    test('[AE-5] is repeated soon if it has moved data, until all owners are equal', () => {
      const cluster = new Cluster(3, { times: { syncInterval: 60_000 }, partitions: 4 });
      const [a, b] = [cluster.host(0), cluster.host(1)];
      for (const key of keys) cluster.put(a, key, key, { w: 3 });
      cluster.settle();
      cluster.wait(120_000);
      cluster.wipe(b);
      const since = cluster.world.now;
      cluster.until(() => cluster.isSettled(), 'all keys', 61_000);
      cluster.wait(50_000);
      const found = cluster.sends('listed', since).map(({ at }) => at);
      const compared = cluster.sends('compare', since).filter(({ to, from }) => to === b.id || from === b.id);
      const after = compared.filter(({ at }) => at > Math.max(...found));
      expect(after.length).toBeLessThanOrEqual(6);
      expect(after.some(({ at }) => at - Math.max(...found) < 2000)).toBe(true);
    });

    test('[AE-15] costs equal owners one digest, and sends the roots if it differs', () => {
      const cluster = new Cluster(3, { partitions: 256 });
      for (const key of keys) cluster.put(cluster.host(0), key, key, { w: 3 });
      cluster.settle();
      cluster.wait(5000);
      const since = cluster.world.now;
      const roots = () => new Set(cluster.sends('compare', since).map(({ message }) => message.roots.length));
      cluster.wait(20_000);
      expect(roots()).toEqual(new Set([0]));
      cluster.wipe(cluster.host(1));
      cluster.settle();
      expect(roots()).toContain(256);
    });

    test('[AE-3] asks for at most 64 keys and 4 MiB at a time', () => {
      const cluster = new Cluster(3, { partitions: 1 });
      // The owner with the smaller id begins to compare. It lacks all keys, and asks for them.
      const b = cluster.hosts.reduce((one, other) => (one.id < other.id ? one : other));
      const large = 'x'.repeat(1_000_000);
      for (const key of keys) cluster.put(b, key, key, { w: 3 });
      for (let i = 0; i < 16; i++) cluster.put(b, `large${i}`, large, { w: 3 });
      cluster.settle();
      const since = cluster.world.now;
      cluster.wipe(b);
      cluster.until(() => cluster.view(b).keys === keys.length + 16, 'all keys', 25_000);
      for (const host of cluster.except(b)) {
        // Keys that were asked for and have not come yet, in the order of events at the owner that asks.
        const asked = cluster.sends('want', since).filter(({ from, to }) => from === b.id && to === host.id);
        const accepted = new Set(cluster.sends('stored', since).map(({ message }) => message.id));
        const offers = cluster.arrivals('offer', since).filter(({ message }) => accepted.has(message.id));
        const came = [...cluster.arrivals('store', since), ...offers].filter(
          ({ from, to }) => from === host.id && to === b.id,
        );
        for (const { at } of asked) {
          const open = asked.filter((want) => want.at <= at).flatMap(({ message }) => message.keys.map(([key]) => key));
          for (const { message } of came.filter((store) => store.at <= at)) {
            const place = open.indexOf(message.key);
            if (place >= 0) open.splice(place, 1);
          }
          expect(open.length).toBeLessThanOrEqual(64);
          expect(open.filter((key) => key.startsWith('large')).length).toBeLessThanOrEqual(5);
        }
      }
      expect(cluster.sends('want', since).length).toBeGreaterThan(1);
      cluster.settle();
    });

    test('[AE-3] asks for many keys in each message', () => {
      const cluster = new Cluster(2, { partitions: 1 });
      const b = cluster.hosts.reduce((one, other) => (one.id < other.id ? one : other));
      for (let i = 0; i < 192; i++) cluster.put(b, `key${i}`, 'x');
      cluster.settle();
      const since = cluster.world.now;
      cluster.wipe(b);
      cluster.until(() => cluster.view(b).keys === 192, 'all keys', 25_000);
      expect(cluster.sends('want', since).map(({ message }) => message.keys.length)).toEqual([64, 32, 32, 32, 32]);
    });

    test('[AE-1] is made again after an interruption', () => {
      const cluster = new Cluster(3);
      const [a, b] = [cluster.host(0), cluster.host(1)];
      for (const key of keys) cluster.put(a, key, key, { w: 3 });
      cluster.settle();
      cluster.wipe(b);
      cluster.until(() => cluster.view(b).keys > 5, 'some keys', 25_000);
      cluster.isolate(b);
      cluster.wait(10_000);
      cluster.heal();
      cluster.settle();
      expect(cluster.view(b).keys).toBe(keys.length);
    });
  });

  test('[AE-1] [CFG-1] a comparison without an answer ends by the timeout that holds now', () => {
    const times = { ...defaultTimes, requestTimeout: 60_000, suspectAfter: 60_000 };
    const cluster = new Cluster(2, { times });
    const [first, second] = [cluster.host(0), cluster.host(1)];
    cluster.settle();
    const since = cluster.world.now + 2000;
    cluster.wait(2000);
    cluster.cut([second], [first], 'filter', true);
    cluster.until(() => cluster.sends('compared', since).length > 0, 'an answer to be lost');
    cluster.wait(100);
    cluster.heal();
    const config = { n: 3, r: 2, w: 2, times: ringTimesOf({ ...times, requestTimeout: 1000 }) };
    cluster.answer(first, { kind: 'configure', config });
    cluster.wait(2000);
    expect(cluster.mark('sync-interrupted')).toBe(1);
  });
});
