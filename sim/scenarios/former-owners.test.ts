/**
 * Keys that only former owners have, which are away. No node may say with a quorum that there never was such a key
 * ([GET-6], [GET-13]).
 */
import { describe, expect, test } from 'vitest';
import { defaultTimes, ringTimesOf } from '../../src/core/config.ts';
import type { Host } from '../world/host.ts';
import { Cluster, must } from './cluster.ts';

const one = { n: 1, r: 1, w: 1 };
const many = Array.from({ length: 60 }, (_, i) => `key${i}`);
const missed = { siblings: [], quorum: 'under' };

/** All owners of the cart are closed and out, and other nodes have their partitions. */
function ownersOut(nodes: number) {
  const cluster = new Cluster(nodes, { times: { outAfter: 20_000 } });
  const owners = cluster.owners('cart') as [Host, Host, Host];
  const others = cluster.except(...owners) as [Host, ...Host[]];
  cluster.put(owners[0], 'cart', 'apple', { w: 3 });
  cluster.settle();
  for (const host of owners) cluster.world.stop(host, 'close');
  cluster.wait(5000);
  expect(cluster.get(others[0], 'cart')).toMatchObject(missed);
  cluster.until(() => owners.every((host) => cluster.status(others[0], host) === 'out'), 'them to be out');
  cluster.wait(20_000);
  return { cluster, owners, others };
}

describe('if all owners of a key are closed and out, a miss is under quorum', () => {
  test('[GET-1] until an owner is back, which shows the key', () => {
    const { cluster, owners, others } = ownersOut(6);
    expect(cluster.get(others[0], 'cart')).toMatchObject(missed);
    cluster.restart(owners[0]);
    cluster.settle();
    expect(cluster.read(others[0], 'cart')).toEqual(['apple']);
    expect(cluster.get(others[0], 'another')).toMatchObject({ siblings: [], quorum: 'met' });
  });

  test.each([5, 6])('[GET-1] also after a new node has joined (%i nodes)', (nodes) => {
    const { cluster } = ownersOut(nodes);
    cluster.join();
    cluster.wait(20_000);
    for (const host of cluster.world.live()) expect(cluster.get(host, 'cart')).toMatchObject(missed);
  });

  test.each(['at once', 'one after the other'])('[GET-1] also after the new owners were reloaded %s', (how) => {
    const { cluster, others } = ownersOut(6);
    cluster.wait(60_000);
    for (const host of others) {
      cluster.world.stop(host, 'crash');
      if (how === 'at once') continue;
      cluster.world.start(host);
      cluster.wait(30_000);
    }
    if (how === 'at once') for (const host of others) cluster.world.start(host);
    cluster.wait(20_000);
    expect(cluster.get(others[0], 'cart')).toMatchObject(missed);
  });
});

describe('if a former member is gone for good, misses meet the quorum', () => {
  const missing = Array.from({ length: 40 }, (_, i) => `nothing${i}`);
  const under = (cluster: Cluster) =>
    missing.filter((key) => cluster.get(must(cluster.world.live()[0], 'a node'), key).quorum === 'under').length;

  /** All tabs are closed, and all but the last one are opened again. */
  function reopenAllButOne(cluster: Cluster): void {
    const open = cluster.world.live();
    for (const host of open) cluster.world.stop(host, 'close');
    cluster.wait(5000);
    for (const host of open.slice(0, -1)) cluster.world.start(host);
    cluster.wait(100_000);
  }

  test.each([4, 6])('[GET-1] also after repeated reloads of all members but one (%i nodes)', (nodes) => {
    const cluster = new Cluster(nodes, { times: { outAfter: 20_000 } });
    cluster.put(cluster.host(0), 'cart', 'apple', { w: 3 });
    cluster.settle();
    cluster.world.stop(cluster.host(nodes - 1), 'close');
    cluster.wait(100_000);
    expect(under(cluster)).toBe(0);
    while (cluster.world.live().length > 2) {
      reopenAllButOne(cluster);
      expect(under(cluster)).toBe(0);
    }
  });
});

test('[GET-1] [CFG-1] a miss is under quorum if a ring gets more copies while the only owner is away', () => {
  const times = { ...defaultTimes, outAfter: 0 };
  const cluster = new Cluster(5, { replication: one, times });
  const [owner] = cluster.owners('cart') as [Host];
  const [other] = cluster.others('cart') as [Host];
  cluster.put(owner, 'cart', 'apple');
  cluster.settle();
  cluster.crash(owner);
  cluster.answer(other, { kind: 'configure', config: { n: 3, r: 2, w: 2, times: ringTimesOf(times) } });
  cluster.wait(15_000);
  for (const host of cluster.world.live()) expect(cluster.get(host, 'cart')).toMatchObject({ quorum: 'under' });
});

test('[GET-1] a miss is under quorum if the only owner that is left has lost the key, with R = 1', () => {
  const cluster = new Cluster(5, { replication: { n: 3, r: 1, w: 2 } });
  const { first, second, third, outsider } = cluster.roles('cart');
  cluster.put(first, 'cart', 'apple', { w: 3 });
  cluster.crash(second);
  cluster.crash(third);
  cluster.wipe(first);
  cluster.wait(3000);
  expect(cluster.get(outsider, 'cart')).toMatchObject(missed);
});

test('[GET-1] an owner that has lost its storage does not count a miss while an owner with the key is away', () => {
  const cluster = new Cluster(3, { times: { outAfter: 0 } });
  const [first, second, third] = cluster.owners('cart') as [Host, Host, Host];
  cluster.crash(third);
  expect(cluster.put(first, 'cart', 'apple').quorum).toBe('met');
  cluster.crash(first);
  cluster.wipe(second);
  cluster.world.start(third);
  cluster.until(() => cluster.status(second, third) === 'up', 'the third owner to be back');
  cluster.wait(15_000);
  expect(cluster.get(second, 'cart')).toMatchObject(missed);
});

describe('with one copy of each key', () => {
  test('[GET-6] a miss of a new owner is under quorum while the only node with the key is away', () => {
    const cluster = new Cluster(3, { replication: one });
    const gone = cluster.host(0);
    const keys = many.filter((key) => cluster.owners(key)[0] === gone);
    for (const key of keys) cluster.put(gone, key, 'apple');
    cluster.crash(gone);
    const joiner = cluster.join();
    cluster.wait(20_000);
    const moved = keys.filter((key) => cluster.owners(key)[0] === joiner);
    expect(moved.length).toBeGreaterThan(0);
    for (const key of moved) expect(cluster.get(joiner, key)).toMatchObject(missed);
  });

  test('[GET-1] [XFER-1] a new owner that was reloaded before it met the old one does not hide its keys', () => {
    for (let seed = 1; seed < 6; seed++) {
      const cluster = new Cluster(5, { seed, replication: one, times: { outAfter: 0 } });
      const old = cluster.host(0);
      const keys = many.filter((key) => cluster.owners(key).includes(old));
      for (const key of keys) cluster.put(old, key, 'apple');
      cluster.settle();
      const newcomer = cluster.world.addHost();
      cluster.cut([newcomer], [old], 'wall');
      cluster.world.start(newcomer);
      cluster.until(() => newcomer.joined, 'it to join');
      cluster.wait(5000);
      cluster.crash(newcomer);
      cluster.world.start(newcomer);
      cluster.wait(6000);
      for (const key of keys) expect(cluster.read(cluster.host(1), key)).toEqual(['apple']);
    }
  });

  test('[GET-1] misses of a new owner that has taken over all meet the quorum, though a former member is gone', () => {
    const cluster = new Cluster(4, { replication: one });
    const keys = Array.from({ length: 200 }, (_, i) => `key${i}`);
    for (const key of keys) cluster.put(cluster.host(0), key, key);
    cluster.settle();
    cluster.wait(70_000);
    const gone = cluster.host(3);
    const partition = (key: string) => must(cluster.host(0).core, 'a core').explain(key).partition;
    const whole = new Set(keys.filter((key) => cluster.owners(key)[0] !== gone).map(partition));
    cluster.world.stop(gone, 'close');
    cluster.wait(700_000);
    cluster.join();
    cluster.wait(600_000);
    const missing = Array.from({ length: 100 }, (_, i) => `nothing${i}`).filter((key) => whole.has(partition(key)));
    expect(missing.filter((key) => cluster.get(cluster.host(0), key).quorum === 'under')).toEqual([]);
  });
});

test('[GET-6] a new owner trusts a miss as soon as a cut ends in which the word of a peer was lost', () => {
  const cluster = new Cluster(3, { replication: one, times: { gossip: 600_000, outAfter: 0 } });
  const [owner, peer] = [cluster.host(0), cluster.host(1)];
  cluster.cut([peer], [owner], 'filter', true);
  cluster.world.stop(cluster.host(2), 'close');
  cluster.answer(owner, { kind: 'remove', node: cluster.host(2).id });
  cluster.wait(10_000);
  cluster.heal();
  cluster.wait(5000);
  expect(many.filter((key) => cluster.get(owner, key).quorum === 'under')).toEqual([]);
});

test('[GET-13] an owner that lacks the keys of absent nodes does not make its successor complete', () => {
  const cluster = new Cluster(3, { replication: one, times: { outAfter: 20_000 } });
  const gone = cluster.host(0);
  const keys = many.filter((key) => cluster.owners(key)[0] === gone);
  for (const key of keys) cluster.put(gone, key, 'apple');
  cluster.crash(gone);
  cluster.until(() => cluster.status(cluster.host(1), gone) === 'out', 'the owner to be out');
  for (const key of many) cluster.put(cluster.host(1), `new ${key}`, 'pear');
  for (let joins = 0; joins < 3; joins++) cluster.join();
  cluster.wait(20_000);
  expect(keys.filter((key) => cluster.get(cluster.host(1), key).quorum === 'met')).toEqual([]);
});

test('[GET-13] a node that joins after the only owner of a key went out does not count a miss', () => {
  const cluster = new Cluster(3, { replication: one, times: { outAfter: 20_000 } });
  const gone = cluster.host(0);
  const keys = many.filter((key) => cluster.owners(key)[0] === gone);
  for (const key of keys) cluster.put(gone, key, 'apple');
  cluster.crash(gone);
  cluster.until(() => cluster.status(cluster.host(1), gone) === 'out', 'the owner to be out');
  for (let joins = 0; joins < 3; joins++) cluster.join();
  cluster.wait(20_000);
  expect(keys.filter((key) => cluster.get(cluster.host(1), key).quorum === 'met')).toEqual([]);
});

test('[GET-9] a node that has founded a ring apart does not count a miss in the ring that it meets', () => {
  const cluster = new Cluster(3, { replication: one, times: { outAfter: 0 } });
  const gone = cluster.host(0);
  const keys = many.filter((key) => cluster.owners(key)[0] === gone);
  for (const key of keys) cluster.put(gone, key, 'apple');
  cluster.crash(gone);
  const founder = cluster.world.addHost();
  cluster.isolate(founder, 'wall');
  cluster.world.start(founder);
  cluster.until(() => founder.joined, 'it to found a ring');
  cluster.heal();
  cluster.until(() => cluster.agreed(), 'the rings to unite');
  cluster.wait(15_000);
  const moved = keys.filter((key) => cluster.owners(key)[0] === founder);
  expect(moved.length).toBeGreaterThan(0);
  for (const key of moved) expect(cluster.get(founder, key)).toMatchObject(missed);
});

test('[GET-13] a new owner that stored the ring, but not what it lacks, does not count a miss after a reload', () => {
  const cluster = new Cluster(3, { replication: one, times: { outAfter: 20_000 } });
  const [gone, host] = [cluster.host(0), cluster.host(1)];
  const keys = many.filter((key) => cluster.owners(key)[0] === gone);
  for (const key of keys) cluster.put(gone, key, 'apple');
  cluster.settle();
  cluster.crash(gone);
  host.disk.full = true;
  cluster.until(() => cluster.status(host, gone) === 'out', 'the owner to be out');
  cluster.wait(1000);
  host.disk.full = false;
  cluster.wait(1000);
  cluster.crash(host);
  cluster.restart(host);
  const moved = keys.filter((key) => cluster.owners(key)[0] === host);
  expect(moved.length).toBeGreaterThan(0);
  for (const key of moved) expect(cluster.get(host, key)).toMatchObject(missed);
});

describe('an owner that was complete does not vouch for the writes of its absent successor', () => {
  test.each([0, 60])(
    '[GET-13] after it has handed over its %i keys, and has got others as a fallback node',
    (count) => {
      const cluster = new Cluster(1, { replication: one, times: { outAfter: 20_000 } });
      for (const key of many.slice(0, count)) cluster.put(cluster.host(0), `old ${key}`, 'plum');
      const [, successor] = [cluster.join(), cluster.join()];
      const keys = many.filter((key) => cluster.owners(key)[0] === successor);
      for (const key of keys) cluster.put(successor, key, 'apple');
      cluster.settle();
      cluster.crash(successor);
      cluster.cut([cluster.host(0)], [cluster.host(1)], 'wall');
      cluster.wait(5000);
      for (const key of many) cluster.put(cluster.host(0), `new ${key}`, 'pear');
      cluster.heal();
      cluster.until(() => cluster.status(cluster.host(1), successor) === 'out', 'the successor to be out');
      cluster.wait(20_000);
      expect(keys.length).toBeGreaterThan(0);
      for (const key of keys) expect(cluster.get(cluster.host(1), key)).toMatchObject(missed);
    },
  );

  test('[GET-13] if the successor went away before it had the old keys', () => {
    const cluster = new Cluster(1, { replication: one, times: { outAfter: 0 } });
    const old = cluster.host(0);
    for (const key of many) cluster.put(old, `old ${key}`, 'plum');
    const successor = cluster.world.addHost();
    cluster.world.start(successor);
    cluster.until(() => successor.joined && cluster.agreed(), 'the successor to join');
    cluster.isolate(old);
    const keys = many.filter((key) => cluster.owners(key)[0] === successor);
    for (const key of keys) cluster.put(successor, key, 'apple');
    cluster.crash(successor);
    cluster.heal();
    const newcomer = cluster.join();
    cluster.wait(20_000);
    const moved = keys.filter((key) => cluster.owners(key)[0] === newcomer);
    expect(moved.length).toBeGreaterThan(0);
    for (const key of moved) expect(cluster.get(newcomer, key)).toMatchObject(missed);
  });
});

test('[GET-13] a new owner does not count a miss before it has compared with the old owner that is back', () => {
  const cluster = new Cluster(3, { replication: one, times: { outAfter: 20_000 } });
  const [gone, host] = [cluster.host(0), cluster.host(1)];
  const keys = many.filter((key) => cluster.owners(key)[0] === gone);
  for (const key of keys) cluster.put(gone, key, 'apple');
  cluster.settle();
  cluster.crash(gone);
  const times = ringTimesOf({ ...defaultTimes, outAfter: 20_000 });
  cluster.answer(host, { kind: 'configure', config: { n: 2, r: 1, w: 1, times } });
  cluster.until(() => cluster.status(host, gone) === 'out', 'the owner to be out');
  cluster.wait(20_000);
  cluster.world.start(gone);
  const gets = [];
  for (let round = 0; round < 100; round++) {
    for (const reader of cluster.except(gone)) gets.push(...keys.map((key) => cluster.beginGet(reader, key)));
    cluster.wait(5);
  }
  cluster.settle();
  const outcomes = gets.flatMap(({ replies }) =>
    replies.flatMap((reply) => (reply.kind === 'get' ? [reply.outcome] : [])),
  );
  expect(outcomes.filter(({ siblings, quorum }) => siblings.length === 0 && quorum === 'met').length).toBe(0);
  expect(outcomes.at(-1)).toMatchObject({ quorum: 'met' });
});
