/** Which commits must reach the disk itself ([STO-9], [STO-10]). */
import { describe, expect, test } from 'vitest';
import { seenOf } from '../../src/core/dynamo/version/seen.ts';
import type { MessageOf } from '../../src/core/message.ts';
import type { Host } from '../world/host.ts';
import { bytesOf } from '../world/text.ts';
import { Cluster } from './cluster.ts';

const keys = Array.from({ length: 24 }, (_, i) => `key${i}`);
const dot = ['xxxxxxxxxx', 1] as const;

/** A write of an apple, in the form that every member may send. */
const store = (id: number, strict: boolean): MessageOf<'store'> => {
  const live = [{ dot, size: 5, time: 0, value: bytesOf('apple') }];
  return { type: 'store', id, key: 'cart', seen: seenOf([dot], 0), live, hintFor: [], reason: 'put', strict };
};

/** Whether the key on this host survives a power cut. A strict commit also saves all commits before it. */
function isDurable(cluster: Cluster, host: Host, key: string): boolean {
  let dots: string | undefined;
  let isKept = false;
  for (const { batch } of cluster.committed.filter(({ node }) => node === host.id)) {
    for (const write of batch.writes) {
      if (write.kind !== 'key' || write.key !== key) continue;
      const written = write.entry?.live.map((version) => version.dot).join();
      // Writing the same state again does not make it less durable.
      if (written !== dots) isKept = false;
      dots = written;
    }
    if (batch.strict) isKept = true;
  }
  return dots !== undefined && isKept;
}

describe('an owner that has a write by a relaxed commit', () => {
  /** The last member has sent the write without asking for a strict commit, as happens with mixed settings. */
  function toldRelaxed() {
    const cluster = new Cluster(3);
    const host = cluster.host(1);
    // The last join is still on its way to the disks, in a strict commit.
    cluster.wait(100);
    const since = cluster.committed.length;
    host.feed({ type: 'message', from: cluster.host(0).id, message: store(1, false) });
    cluster.until(() => cluster.onDisk(host, 'cart').length > 0, 'the commit');
    const isStrict = () => cluster.committed.slice(since).some(({ node, batch }) => node === host.id && batch.strict);
    expect(isStrict()).toBe(false);
    const answer = (type: 'stored' | 'compared') =>
      cluster.until(
        () => cluster.arrivals(type).some(({ from, message }) => from === host.id && message.id === 7),
        'the answer',
      );
    return { cluster, host, from: cluster.host(2).id, isStrict, answer };
  }

  test('[STO-1] commits it strictly when another member asks for that', () => {
    const { cluster, host, from, isStrict, answer } = toldRelaxed();
    host.feed({ type: 'message', from, message: store(7, true) });
    answer('stored');
    expect(isStrict()).toBe(true);
    cluster.world.stop(host, 'power-cut');
    expect(cluster.onDisk(host, 'cart')).toHaveLength(1);
  });

  test('[STO-1] [XFER-1] commits it strictly before it tells an old owner that it has all', () => {
    const { cluster, host, from, isStrict, answer } = toldRelaxed();
    const partition = host.core?.explain('cart').partition ?? 0;
    const { uptime = 0 } = cluster.sends('status').at(-1)?.message ?? {};
    const compare = { type: 'compare', id: 7, uptime, roots: [[partition, '']], strict: true } as const;
    host.feed({ type: 'message', from, message: compare });
    answer('compared');
    expect(isStrict()).toBe(true);
  });
});

// With one new owner, all data are pushed. With a second one, it already has much of them, committed relaxed.
test.each([1, 2])('[STO-10] [XFER-1] an old owner drops only what the new owners have made durable (N = %i)', (n) => {
  const cluster = new Cluster(3, { durability: 'relaxed', replication: { n, r: 1, w: 1 } });
  for (const key of keys) cluster.put(cluster.host(0), key, key);
  cluster.wait(5000);
  const held = new Map(cluster.hosts.map((host) => [host, keys.filter((key) => cluster.onDisk(host, key).length > 0)]));
  const gone = new Set<string>();
  cluster.world.start(cluster.world.addHost());
  cluster.until(() => {
    for (const [host, had] of held) {
      for (const key of had.filter((each) => cluster.onDisk(host, each).length === 0 && !gone.has(each))) {
        gone.add(key);
        expect(cluster.owners(key).filter((owner) => !isDurable(cluster, owner, key))).toEqual([]);
      }
    }
    return gone.size > 3 && cluster.isSettled();
  }, 'the hand-over');
});

test('[STO-1] [HINT-1] a hint is deleted only when its owner has made it durable', () => {
  const cluster = new Cluster(3, { durability: 'relaxed', replication: { n: 1, r: 1, w: 1 } });
  const owner = cluster.host(0);
  const mine = keys.filter((key) => cluster.owners(key).includes(owner));
  expect(mine.length).toBeGreaterThan(3);
  cluster.isolate(owner);
  cluster.wait(5000);
  for (const key of mine) cluster.put(cluster.host(1), key, key);
  cluster.heal();
  cluster.until(() => cluster.except(owner).every((host) => cluster.view(host).hints.held === 0), 'all hints to go');
  expect(mine.filter((key) => !isDurable(cluster, owner, key))).toEqual([]);
});

test('[STO-9] in mode one-strict one of the owners commits a put strictly, and none in mode relaxed', () => {
  for (const [durability, strict] of [
    ['strict', 3],
    ['one-strict', 1],
    ['relaxed', 0],
  ] as const) {
    const cluster = new Cluster(5, { durability });
    cluster.wait(5000);
    expect(cluster.put(cluster.host(0), 'cart', 'apple', { w: 3 }).durable).toBe(strict);
  }
});
