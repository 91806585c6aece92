import { describe, expect, test } from 'vitest';
import type { Found } from '../../src/core/storage.ts';
import type { Host } from '../world/host.ts';
import { Cluster, type Setup } from './cluster.ts';

describe('a disk that refuses', () => {
  test('[STO-2] keeps its node from acking a put, and the node from showing it', () => {
    const cluster = new Cluster(5);
    const { first, second, third, spare } = cluster.roles('cart');
    third.disk.full = true;
    const outcome = cluster.put(first, 'cart', 'apple', { w: 3 });
    expect(outcome.acks).not.toContain(third.id);
    expect(outcome.acks).toEqual(expect.arrayContaining([first.id, second.id, spare.id]));
    expect(cluster.dots(third, 'cart')).toEqual([]);
    expect(cluster.onDisk(third, 'cart')).toEqual([]);
    for (const host of cluster.hosts) expect(cluster.read(host, 'cart')).toEqual(['apple']);
    third.disk.full = false;
    cluster.settle();
    expect(cluster.read(third, 'cart', 1)).toEqual(['apple']);
  });

  test('[STO-2] leaves what was stored before as it was', () => {
    const cluster = new Cluster(5);
    const { first, third } = cluster.roles('cart');
    cluster.put(first, 'cart', 'apple', { w: 3 });
    cluster.settle();
    const before = cluster.dots(third, 'cart');
    third.disk.full = true;
    cluster.put(first, 'cart', 'pear', cluster.get(first, 'cart'));
    cluster.wait(3000);
    expect(cluster.dots(third, 'cart')).toEqual(before);
    expect(cluster.read(third, 'cart', 1).length).toBeGreaterThan(0);
    third.disk.full = false;
    cluster.settle();
    expect(cluster.read(third, 'cart', 1)).toEqual(['pear']);
  });

  test('[STO-2] does not count for the quorum of its own node’s puts', () => {
    const cluster = new Cluster(5);
    const { first } = cluster.roles('cart');
    first.disk.full = true;
    const outcome = cluster.put(first, 'cart', 'apple');
    expect(outcome).toMatchObject({ quorum: 'met' });
    expect(outcome.acks).not.toContain(first.id);
    expect(cluster.dots(first, 'cart')).toEqual([]);
    expect(cluster.onDisk(first, 'cart')).toEqual([]);
    first.disk.full = false;
    cluster.settle();
    expect(cluster.read(first, 'cart', 1)).toEqual(['apple']);
  });

  test('[STO-2] fails a put that no disk takes, and no node shows the value afterwards', () => {
    const cluster = new Cluster(3);
    for (const host of cluster.hosts) host.disk.full = true;
    const outcome = cluster.outcome(cluster.begin(cluster.host(0), 'cart', 'apple'));
    expect(outcome).toMatchObject({ ok: false, error: 'storage', acks: [] });
    cluster.wait(1000);
    for (const host of cluster.hosts) {
      host.disk.full = false;
      expect(cluster.dots(host, 'cart')).toEqual([]);
    }
    expect(cluster.get(cluster.host(0), 'cart', 3).siblings).toEqual([]);
  });

  test('[STO-12] [XFER-1] keeps its node from counting a miss for a write that it has refused', () => {
    const cluster = new Cluster(5, { times: { syncInterval: 1e9 } });
    const { first, third, outsider } = cluster.roles('cart');
    cluster.wait(15_000);
    third.disk.full = true;
    cluster.put(first, 'cart', 'apple');
    cluster.wait(1000);
    cluster.cut(cluster.except(third, outsider), [third, outsider]);
    cluster.until(() => cluster.status(outsider, first) === 'unreachable', 'the cut');
    expect(cluster.get(outsider, 'cart', 1)).toMatchObject({ siblings: [], quorum: 'under' });
  });

  test('[STO-2] [GET-1] leaves what it holds readable, also where all disks are full', () => {
    const cluster = new Cluster(3);
    const { hosts } = cluster;
    cluster.put(cluster.host(0), 'cart', 'apple', { w: 3 });
    cluster.settle();
    for (const host of hosts) {
      cluster.crash(host);
      cluster.restart(host);
    }
    cluster.wait(15_000);
    for (const host of hosts) host.disk.full = true;
    expect(cluster.outcome(cluster.begin(cluster.host(0), 'cart', 'pear')).ok).toBe(false);
    for (const host of [...hosts, ...hosts]) expect(cluster.read(host, 'cart')).toEqual(['apple']);
  });

  test('[STO-2] is sent hints and repairs after pauses that grow', () => {
    const cluster = new Cluster(5, { times: { syncInterval: 3000 } });
    const { first, third } = cluster.roles('cart');
    third.disk.full = true;
    const since = cluster.world.now;
    cluster.put(first, 'cart', 'apple', { w: 3 });
    // No fallback node waits for a silent owner here.
    expect(cluster.world.now - since).toBeLessThan(300);
    expect(cluster.sends('refused', since).map(({ from }) => from)).toContain(third.id);
    const pushes = () =>
      cluster.sends('store', since).filter(({ to, message }) => to === third.id && message.reason !== 'put');
    cluster.wait(60_000);
    const early = pushes().length;
    cluster.wait(60_000);
    // By now, two neighbours and a fallback node each ask every half a minute, and not at every comparison or scan.
    expect(pushes().length - early).toBeGreaterThan(0);
    expect(pushes().length - early).toBeLessThanOrEqual(9);
    third.disk.full = false;
    cluster.until(() => cluster.isSettled(), 'the write', 31_000);
  });

  test('[STO-2] stores a refused version with the next write of its key', () => {
    const cluster = new Cluster(1);
    const host = cluster.host(0);
    host.disk.full = true;
    const refused = cluster.begin(host, 'cart', 'apple');
    cluster.until(() => cluster.dots(host, 'cart').length > 0, 'the put to begin');
    host.disk.full = false;
    const taken = cluster.begin(host, 'cart', 'pear');
    expect(cluster.outcome(refused).ok).toBe(false);
    expect(cluster.outcome(taken).ok).toBe(true);
    cluster.crash(host);
    cluster.restart(host);
    expect(cluster.read(host, 'cart').toSorted()).toEqual(['apple', 'pear']);
  });
});

describe('a database that is lost', () => {
  test('[STO-2] is opened as a new store, and filled by the other owners', () => {
    const cluster = new Cluster(3);
    const [a, b] = [cluster.host(0), cluster.host(1)];
    cluster.put(a, 'cart', 'apple', { w: 3 });
    const { actor } = cluster.view(b).self;
    cluster.wipe(b);
    expect(cluster.view(b).self.actor).not.toBe(actor);
    expect(cluster.read(b, 'cart')).toEqual(['apple']);
    cluster.settle();
    expect(cluster.onDisk(b, 'cart')).toHaveLength(1);
  });

  test('[STO-2] does not fail a put that is under way if other disks take it', () => {
    const cluster = new Cluster(3);
    const [a, b, c] = [cluster.host(0), cluster.host(1), cluster.host(2)];
    cluster.freeze(a);
    const put = cluster.begin(a, 'cart', 'apple');
    cluster.wait(1);
    cluster.thaw(a);
    cluster.wipe(a);
    const outcome = cluster.outcome(put);
    expect(outcome.acks).not.toContain(a.id);
    expect(outcome.acks.toSorted()).toEqual([b.id, c.id].toSorted());
    cluster.settle();
    expect(cluster.read(a, 'cart', 3)).toEqual(['apple']);
  });
});

describe('the slow pass over storage', () => {
  const keys = Array.from({ length: 30 }, (_, i) => `key${i}`);

  /** Every key is on every disk, so no read, comparison or request would find a loss. */
  function filled(options: Partial<Setup> = {}) {
    const cluster = new Cluster(3, {
      limits: { cacheBytes: 0 },
      ...options,
      times: { syncInterval: 1e9, ...options.times },
    });
    for (const key of keys) cluster.put(cluster.host(0), key, key, { w: 3 });
    cluster.settle();
    cluster.wait(10_000);
    return { cluster, a: cluster.host(0), b: cluster.host(1) };
  }

  /** The answer of the disk if it is asked now. */
  function stored(cluster: Cluster, host: Host, key: string): Found {
    const dots = host.core?.state(key).live.map(({ dot }) => dot) ?? [];
    let answer: Found | undefined;
    host.disk.read({ id: 0, key, dots, withEntry: true }, (found) => {
      answer = found;
    });
    cluster.until(() => answer !== undefined, 'the disk’s answer');
    return answer ?? { entry: undefined, values: [] };
  }

  const isWhole = ({ entry, values }: Found) => entry !== undefined && values.length > 0 && !values.includes(undefined);

  test('[AE-1] reads a small store within two minutes, a few keys at a time', () => {
    const { cluster, b } = filled();
    const since = cluster.world.now;
    const reads: number[] = [];
    cluster.world.observe({ stepped: (host, _input, ready) => void (host === b && reads.push(ready.reads.length)) });
    cluster.until(() => cluster.mark('scrubbed') >= 3, 'a pass on each node', 120_000);
    expect(Math.max(...reads)).toBe(8);
    expect(reads.reduce((sum, count) => sum + count)).toBeGreaterThanOrEqual(keys.length);
    expect([cluster.mark('rot-found'), cluster.mark('value-lost')]).toEqual([0, 0]);
    expect(cluster.sends('store', since)).toEqual([]);
  });

  test('[AE-6] finds lost values before a request needs them, and the other owners bring them back', () => {
    const { cluster, a, b } = filled();
    cluster.world.damage(b, 'rotten');
    const lost = keys.filter((key) => !isWhole(stored(cluster, b, key)));
    expect(lost.length).toBeGreaterThan(3);
    cluster.until(() => cluster.mark('rot-found') === lost.length, 'all of it to be found', 120_000);
    // Once more over each link, as every syncInterval would.
    cluster.cut([b], cluster.except(b));
    cluster.until(() => cluster.status(a, b) !== 'up', 'the cut');
    cluster.heal();
    cluster.until(() => keys.every((key) => isWhole(stored(cluster, b, key))), 'all values');
    for (const key of keys) expect(cluster.read(b, key, 1)).toEqual([key]);
  });

  test('[AE-1] writes lost values again from memory', () => {
    const { cluster, b } = filled({ limits: { cacheBytes: 1_000_000 } });
    cluster.world.damage(b, 'rotten');
    expect(keys.every((key) => isWhole(stored(cluster, b, key)))).toBe(false);
    cluster.until(() => keys.every((key) => isWhole(stored(cluster, b, key))), 'all values', 120_000);
    expect(cluster.mark('value-lost')).toBe(0);
  });

  test('[AE-1] keeps the siblings whose values are there beside one whose value is lost', () => {
    const cluster = new Cluster(2, { replication: { n: 1, r: 1, w: 1 }, limits: { cacheBytes: 0 } });
    for (const key of keys) for (const value of ['apple', 'pear']) cluster.put(cluster.host(0), key, value);
    cluster.settle();
    for (const host of cluster.hosts) cluster.world.damage(host, 'rotten');
    const readable = (host: Host, key: string): string[] =>
      cluster.onDisk(host, key).filter((_, at) => stored(cluster, host, key).values[at] !== undefined);
    const left = cluster.hosts.flatMap((host) => keys.map((key) => ({ host, key, dots: readable(host, key) })));
    expect(left.filter(({ dots }) => dots.length === 1).length).toBeGreaterThan(3);
    const found = left.filter(({ host, key, dots }) => cluster.onDisk(host, key).length > dots.length).length;
    cluster.until(() => cluster.mark('rot-found') >= found, 'all of it to be found', 120_000);
    cluster.wait(1000);
    for (const { host, key, dots } of left) expect(cluster.onDisk(host, key)).toEqual(dots);
  });

  test('[AE-1] waits while the disk is busy with reads', () => {
    const { cluster, a, b } = filled();
    b.disk.latency = 1e9;
    cluster.beginGet(a, 'key1', 3);
    cluster.wait(1000);
    const reads: number[] = [];
    cluster.world.observe({ stepped: (host, _input, ready) => void (host === b && reads.push(ready.reads.length)) });
    cluster.wait(100_000);
    expect(Math.max(...reads)).toBe(0);
    cluster.thaw(b);
  });
});

describe('a disk that neither takes nor refuses what it is given', () => {
  /** Longer than a request and all its attempts may take. */
  const patience = 65_000;

  test('[REQ-1] each kind of request ends', () => {
    const cluster = new Cluster(5);
    const [host] = cluster.hosts;
    if (host === undefined) throw new Error('there are hosts');
    const { id } = cluster.host(4);
    cluster.crash(cluster.host(4));
    const config = { ...cluster.view(host).ring, times: cluster.view(host).ring.times };
    cluster.freeze(host);
    const asked = [
      cluster.beginGet(host, 'cart', 5),
      cluster.begin(host, 'cart', 'apple', { w: 5 }),
      cluster.ask(host, { kind: 'inspect', key: 'cart', values: false }),
      cluster.ask(host, { kind: 'inspect', key: 'cart', values: true }),
      cluster.ask(host, { kind: 'join', time: 1 }),
      cluster.ask(host, { kind: 'remove', node: id }),
      cluster.ask(host, { kind: 'configure', config: { n: config.n, r: config.r, w: config.w, times: config.times } }),
    ];
    cluster.until(() => asked.every(({ replies }) => replies.length > 0), 'the end of all requests', patience);
    expect(asked.map(({ replies }) => replies.length)).toEqual(asked.map(() => 1));
  });
});
