/**
 * Long values: answers only name them, and the reader loads them from a node that has them ([VER-14]). Links and disks
 * are slow here.
 */
import { describe, expect, test } from 'vitest';
import { covers } from '../../src/core/dynamo/version/seen.ts';
import type { Host } from '../world/host.ts';
import { type Asked, Cluster, must, type Setup, valuesOf } from './cluster.ts';

const long = (name: string, bytes = 100_000): string => name.padEnd(bytes, '.');
const short = (value: string): string => value.replace(/\.+$/, '');
const keysOf = (count: number): string[] => Array.from({ length: count }, (_, i) => `key${i}`);

/** All owners have an apple on disk, and not in memory. */
function onDisk(bytes: number, setup: Setup = {}) {
  const cluster = new Cluster(5, { limits: { cacheBytes: 0 }, ...setup });
  const owners = cluster.owners('cart') as [Host, ...Host[]];
  const outsider = must(cluster.others('cart').at(-1), 'an outsider');
  cluster.put(owners[0], 'cart', long('apple', bytes), { w: owners.length });
  for (const owner of owners) {
    cluster.crash(owner);
    cluster.restart(owner);
  }
  cluster.settle();
  cluster.wait(15_000);
  return { cluster, owners, outsider };
}

/** The answers to some gets, and the time in ms until the last one. */
function timed(cluster: Cluster, asked: readonly Asked[], since = cluster.world.now) {
  cluster.until(() => asked.every(({ replies }) => replies.length > 0), 'the answers', 600_000);
  const said = asked.flatMap(({ replies }) =>
    replies.map((reply) => (reply.kind === 'get' ? `${reply.outcome.quorum} ${reply.outcome.siblings.length}` : '')),
  );
  return { ms: cluster.world.now - since, said: new Set(said) };
}

describe('a long value', () => {
  test('[VER-14] is loaded from one of the owners that have named it', () => {
    const { cluster, outsider } = onDisk(1_000_000);
    const since = cluster.world.now;
    expect(cluster.read(outsider, 'cart', 3).map(short)).toEqual(['apple']);
    expect(cluster.sends('fetched', since).flatMap(({ message }) => message.live.filter(({ value }) => value))).toEqual(
      [],
    );
    expect(cluster.sends('loaded', since)).toHaveLength(1);
  });

  test('[GET-1] is not loaded by an owner that has it', () => {
    const { cluster, owners } = onDisk(100_000, { limits: {} });
    const since = cluster.world.now;
    for (const owner of owners) expect(cluster.read(owner, 'cart').map(short)).toEqual(['apple']);
    expect(cluster.sends('loaded', since).filter(({ from, to }) => from !== to)).toEqual([]);
  });

  test('is in an inspection with values', () => {
    const { cluster, owners, outsider } = onDisk(100_000);
    const reply = cluster.answer(outsider, { kind: 'inspect', key: 'cart', values: true });
    const replicas = reply.kind === 'inspect' ? reply.replicas : [];
    const withValue = replicas.filter(({ versions }) => versions.some((version) => 'value' in version));
    expect(withValue.map(({ node }) => node)).toEqual(owners.map(({ id }) => id));
  });

  test('[GET-1] [WATCH-1] that is replaced faster than it is loaded is read, and shown to watchers', () => {
    const cluster = new Cluster(5);
    const { first, second, third, outsider } = cluster.roles('cart');
    let { context } = cluster.put(first, 'cart', long('0'), { w: 3 });
    for (const owner of [first, second, third]) {
      cluster.world.network.slow(owner.id, outsider.id, 50);
      cluster.world.network.slow(outsider.id, owner.id, 50);
    }
    const watching = cluster.ask(outsider, { kind: 'watch', key: 'cart' });
    cluster.wait(1000);
    const shown = watching.replies.length;
    const asked = cluster.beginGet(outsider, 'cart');
    for (let i = 1; i <= 100; i++) {
      ({ context } = cluster.put(first, 'cart', long(`${i}`), { context }));
      cluster.wait(20);
    }
    expect(asked.replies).toMatchObject([{ outcome: { quorum: 'met', siblings: [{}] } }]);
    expect(watching.replies.length - shown).toBeGreaterThan(10);
  });

  test('[PUT-3] [OVR-1] goes only to its owners, even if links take more than 400 ms for it', () => {
    const cluster = new Cluster(8);
    const { first } = cluster.roles('cart');
    cluster.wait(5000);
    for (const other of cluster.except(first)) cluster.world.network.limit(first.id, other.id, 600);
    const since = cluster.world.now;
    expect(cluster.put(first, 'cart', long('apple', 1_000_000)).quorum).toBe('met');
    cluster.wait(20_000);
    expect(cluster.sends('store', since)).toHaveLength(2);
  });
});

test('[REQ-1] a get of a long value that all owners have lost is answered, even if a request got lost', () => {
  const { cluster, owners, outsider } = onDisk(100_000);
  const [first, second] = owners as [Host, Host];
  const [dot] = must(cluster.view(first) && first.disk.entry('cart'), 'the key').live.map((version) => version.dot);
  for (const { disk } of owners) while (dot && disk.value('cart', dot)) disk.rot();
  cluster.cut([outsider], [second]);
  const asked = cluster.beginGet(outsider, 'cart', 2);
  cluster.wait(100);
  cluster.heal();
  cluster.until(() => asked.replies.length > 0, 'the answer');
  expect(asked.replies).toMatchObject([{ outcome: { quorum: 'under', siblings: [] } }]);
});

describe('a long value is loaded from another owner', () => {
  test('[GET-3] if the disk of one hangs', () => {
    const { cluster, owners, outsider } = onDisk(100_000);
    for (const owner of owners) {
      cluster.freeze(owner);
      const since = cluster.world.now;
      expect(cluster.read(outsider, 'cart').map(short)).toEqual(['apple']);
      expect(cluster.world.now - since).toBeLessThan(1000);
      cluster.thaw(owner);
      owner.loseDisk('closed');
      // Until the owner knows again that it lacks nothing: before that, a get waits for all owners.
      cluster.wait(25_000);
    }
  });

  test('[GET-3] if the disk of one hangs after it has named the value, however many clients ask', () => {
    const { cluster, outsider } = onDisk(1_000_000);
    const since = cluster.world.now;
    const asked = Array.from({ length: 5 }, () => cluster.beginGet(outsider, 'cart'));
    cluster.until(() => cluster.sends('load', since).length > 0, 'the question');
    cluster.freeze(cluster.of(must(cluster.sends('load', since)[0], 'a question').to));
    const { ms, said } = timed(cluster, asked, since);
    expect(said).toEqual(new Set(['met 1']));
    expect(ms).toBeLessThan(6000);
  });

  test('[GET-3] if the link of one is slow', () => {
    const { cluster, owners, outsider } = onDisk(1_000_000);
    for (const owner of owners) {
      // The value comes from the owner that answers first. A load that makes progress is not hedged ([NET-14]).
      cluster.world.network.slow(owner.id, outsider.id, 100);
      cluster.world.network.limit(owner.id, outsider.id, 50);
      expect(timed(cluster, [cluster.beginGet(outsider, 'cart')]).ms).toBeLessThan(6000);
      cluster.world.network.limit(owner.id, outsider.id, undefined);
      cluster.world.network.slow(owner.id, outsider.id, 0);
      cluster.wait(30_000);
    }
  });

  test('[GET-1] if the tab that sends it closes, with R = 1', () => {
    const { cluster, owners, outsider } = onDisk(1_000_000, { replication: { n: 3, r: 1, w: 3 } });
    for (const owner of owners) cluster.world.network.limit(owner.id, outsider.id, 1000);
    const since = cluster.world.now;
    const asked = cluster.beginGet(outsider, 'cart');
    cluster.until(() => cluster.sends('load', since).length > 0, 'the question');
    cluster.world.stop(cluster.of(must(cluster.sends('load', since)[0], 'a question').to), 'close');
    const { ms, said } = timed(cluster, [asked]);
    expect(said).toEqual(new Set(['met 1']));
    expect(ms).toBeLessThan(1500);
  });

  test.each([1, 3])('[GET-1] if it is handed over while the get waits for its turn (N = %i)', (n) => {
    const replication = n === 1 ? { n, r: 1, w: 1 } : { n, r: 2, w: 2 };
    const cluster = new Cluster(n + 1, { replication });
    const asker = cluster.host(0);
    const keys = keysOf(200)
      .filter((key) => !cluster.owners(key).includes(asker))
      .slice(0, 30);
    for (const key of keys) cluster.put(cluster.host(1), key, long(key, 500_000), { w: n });
    cluster.wait(20_000);
    for (const other of cluster.except(asker)) cluster.world.network.limit(other.id, asker.id, 500);
    const asked = keys.map((key) => cluster.beginGet(asker, key, 1));
    cluster.join();
    expect(timed(cluster, asked).said).toEqual(new Set(['met 1']));
  });
});

describe('a long value that does not come', () => {
  test('[GET-1] leaves a get under quorum, with a context that does not cover it, if its only owner closes', () => {
    const { cluster, owners, outsider } = onDisk(1_000_000, { replication: { n: 1, r: 1, w: 1 } });
    cluster.world.network.limit(owners[0].id, outsider.id, 1000);
    const since = cluster.world.now;
    const asked = cluster.beginGet(outsider, 'cart');
    cluster.until(() => cluster.sends('load', since).length > 0, 'the question');
    cluster.world.stop(owners[0], 'close');
    expect(timed(cluster, [asked]).ms).toBeLessThan(1000);
    expect(asked.replies).toMatchObject([{ outcome: { quorum: 'under', siblings: [] } }]);
  });

  test('[REQ-2] is given up within seconds if its only owner falls silent', () => {
    const { cluster, owners, outsider } = onDisk(1_000_000, { replication: { n: 1, r: 1, w: 1 } });
    const since = cluster.world.now;
    const asked = cluster.beginGet(outsider, 'cart');
    cluster.until(() => cluster.sends('load', since).length > 0, 'the question');
    cluster.cut([outsider], owners);
    const { ms, said } = timed(cluster, [asked]);
    expect(said).toEqual(new Set(['under 0']));
    expect(ms).toBeLessThan(8000);
  });

  test('[REQ-1] delays no get because other clients ask for it, too', () => {
    const { cluster, owners, outsider } = onDisk(300_000, { replication: { n: 1, r: 1, w: 1 } });
    cluster.freeze(owners[0]);
    const asked = Array.from({ length: 80 }, () => {
      cluster.wait(1000);
      return cluster.beginGet(outsider, 'cart');
    });
    expect(asked.slice(0, 50).filter(({ replies }) => replies.length === 0)).toEqual([]);
  });
});

describe('on slow links', () => {
  test('[REQ-2] a get waits for a value that takes ten seconds', () => {
    const { cluster, owners, outsider } = onDisk(1_000_000, { replication: { n: 1, r: 1, w: 1 } });
    cluster.world.network.limit(owners[0].id, outsider.id, 100);
    expect(timed(cluster, [cluster.beginGet(outsider, 'cart')]).said).toEqual(new Set(['met 1']));
  });

  test('[REQ-2] a get waits for a value while all its links stand still for three seconds', () => {
    const { cluster, owners, outsider } = onDisk(1_000_000);
    const since = cluster.world.now;
    const asked = cluster.beginGet(outsider, 'cart');
    cluster.until(() => cluster.sends('load', since).length > 0, 'the question');
    for (const owner of owners) cluster.world.network.slow(owner.id, outsider.id, 3000);
    cluster.until(() => owners.some((owner) => cluster.status(outsider, owner) !== 'up'), 'the suspicion');
    expect(timed(cluster, [asked]).said).toEqual(new Set(['met 1']));
  });

  test('[GET-2] [NET-1] 60 values of 1 MB are read beside an owner that was away, and no link overflows', () => {
    const cluster = new Cluster(3);
    const [reader, away, other] = cluster.hosts as [Host, Host, Host];
    cluster.world.stop(away, 'close');
    cluster.wait(3000);
    const keys = keysOf(60);
    for (const key of keys) cluster.put(reader, key, long(key, 1_000_000));
    for (const host of [reader, other]) cluster.world.network.limit(host.id, away.id, 5000);
    cluster.restart(away);
    timed(
      cluster,
      keys.map((key) => cluster.beginGet(reader, key)),
    );
    cluster.wait(10_000);
    expect(cluster.mark('link overflowed')).toBe(0);
  });

  test('[VER-4] [NET-1] 100 values of 1 MB are read at once, and no link overflows', () => {
    const cluster = new Cluster(4, { replication: { n: 1, r: 1, w: 1 } });
    const reader = cluster.host(0);
    const keys = keysOf(200)
      .filter((key) => !cluster.owners(key).includes(reader))
      .slice(0, 100);
    for (const key of keys) cluster.put(reader, key, long(key, 1_000_000));
    for (const other of cluster.except(reader)) cluster.world.network.limit(other.id, reader.id, 5000);
    expect(
      timed(
        cluster,
        keys.map((key) => cluster.beginGet(reader, key)),
      ).said,
    ).toEqual(new Set(['met 1']));
    expect(cluster.mark('link overflowed')).toBe(0);
  });

  describe('a reader with 60 values of 1 MB to load from one owner', () => {
    function reading() {
      const cluster = new Cluster(2, { replication: { n: 1, r: 1, w: 1 }, limits: { cacheBytes: 0 } });
      const [reader, owner] = cluster.hosts as [Host, Host];
      const keys = keysOf(200)
        .filter((key) => cluster.owners(key).includes(owner))
        .slice(0, 60);
      for (const key of keys) cluster.put(owner, key, long(key, 1_000_000));
      const since = cluster.world.now;
      const asked = keys.map((key) => cluster.beginGet(reader, key));
      cluster.until(() => cluster.arrivals('fetched', since).length === keys.length, 'the names of the values');
      return { cluster, reader, owner, asked };
    }

    test('[VER-4] [NET-1] does not ask for all of them at once when it suspects the owner', () => {
      const { cluster, reader, owner } = reading();
      // The link stalls in one direction, as it does after a burst of lost packets.
      cluster.world.network.limit(owner.id, reader.id, 5000);
      cluster.world.network.slow(owner.id, reader.id, 4000);
      cluster.until(() => cluster.status(reader, owner) !== 'up', 'the suspicion');
      cluster.wait(1000);
      expect(cluster.mark('link overflowed')).toBe(0);
    });

    test('[VER-4] [NET-1] does not ask for all of them at once when it gives them up', () => {
      const { cluster, reader, owner, asked } = reading();
      // The owner answers pings, and sends no value.
      cluster.freeze(owner);
      cluster.world.network.limit(owner.id, reader.id, 5000);
      timed(cluster, asked);
      expect(cluster.sends('load').length - cluster.sends('loaded').length).toBeLessThanOrEqual(4);
    });
  });

  test('[WATCH-1] a watcher loads a value of 1 MB once, even if that takes longer than half a lease', () => {
    const { cluster, owners, outsider } = onDisk(1_000_000);
    for (const owner of owners) cluster.world.network.limit(owner.id, outsider.id, 50);
    const since = cluster.world.now;
    const watching = cluster.watch(outsider, 'cart');
    cluster.wait(60_000);
    expect(watching.latest()?.map(short)).toEqual(['apple']);
    expect(cluster.sends('loaded', since)).toHaveLength(1);
  });

  test('[WATCH-1] a watcher does not go back to an older value while the new one is on its way', () => {
    const cluster = new Cluster(7);
    const { first, second, third, spare, outsider } = cluster.roles('cart');
    const owners = [first, second, third];
    cluster.put(first, 'cart', long('old', 1_000_000), { w: 3 });
    const watching = cluster.ask(outsider, { kind: 'watch', key: 'cart' });
    cluster.settle();
    cluster.wait(12_000);
    const seen = cluster.get(first, 'cart');
    for (const owner of owners) cluster.crash(owner);
    cluster.put(spare, 'cart', long('new', 1_000_000), seen);
    cluster.wait(2000);
    for (const owner of owners) cluster.world.network.limit(owner.id, outsider.id, 50);
    for (const owner of owners) cluster.world.start(owner);
    cluster.wait(60_000);
    const shown = watching.replies.map(
      (reply) => reply.kind === 'watch' && valuesOf(reply.outcome.siblings).map(short),
    );
    expect(shown.map(String).join()).toMatch(/^(old,)+(new,?)+$/);
  });

  test('[WATCH-1] a watcher does not hear of a replacement before that is on disk', () => {
    const cluster = new Cluster(5);
    const { first, outsider } = cluster.roles('cart');
    const watching = cluster.watch(outsider, 'cart');
    const old = cluster.put(first, 'cart', long('old'), { w: 3 });
    cluster.until(() => watching.latest()?.map(short).join() === 'old', 'the first value');
    for (const owner of cluster.owners('cart')) cluster.world.network.slow(outsider.id, owner.id, 200);
    const next = cluster.put(first, 'cart', long('next'), { ...old, w: 3 });
    cluster.until(() => cluster.sends('load', cluster.world.now - 50).length > 0, 'the watcher to ask for it');
    for (const owner of cluster.owners('cart')) cluster.freeze(owner);
    cluster.begin(first, 'cart', long('last'), next);
    cluster.wait(3000);
    expect(watching.latest()?.map(short)).not.toContain('last');
  });

  test('[WATCH-1] no more values are loaded once a watch has ended', () => {
    const cluster = new Cluster(5);
    const keys = keysOf(20);
    for (const key of keys) cluster.put(cluster.host(0), key, long(key, 1_000_000), { w: 3 });
    cluster.settle();
    cluster.wait(15_000);
    const watcher = cluster.host(4);
    for (const host of cluster.except(watcher)) cluster.world.network.limit(host.id, watcher.id, 1000);
    const watches = keys.map((key) => cluster.watch(watcher, key));
    cluster.wait(500);
    for (const { id } of watches) cluster.ask(watcher, { kind: 'unwatch', watch: id });
    const since = cluster.world.now + 1;
    cluster.wait(60_000);
    expect(cluster.sends('watch', since).filter(({ message }) => message.lease > 0)).toEqual([]);
  });
});

test('[GET-4] a get asks all nodes for what its session has seen, also while it loads a long value', () => {
  const { cluster, owners } = onDisk(100_000);
  const [first, ...others] = owners;
  first.disk.latency = 100;
  for (const other of others) cluster.world.network.limit(other.id, first.id, 500);
  const { context } = cluster.get(first, 'cart');
  expect(context.live.every(({ dot }) => covers(context.seen, dot))).toBe(true);
  const unknown = ['zzzzzzzzzz', 1] as const;
  const session = {
    seen: [...context.seen, [unknown[0], 0, [1, 1]] as const],
    live: [...context.live, { dot: unknown }],
  };
  const { ms } = timed(cluster, [cluster.beginGet(first, 'cart', 0, session)]);
  expect(cluster.mark('session-widened')).toBe(1);
  expect(ms).toBeLessThan(1000);
});
