/** The last member leaves or is gone, while other nodes are there that were never members. */
import { describe, expect, test } from 'vitest';
import type { Host } from '../world/host.ts';
import { Cluster } from './cluster.ts';

const keys = ['key0', 'key1', 'key2', 'key3'];
const all = keys.map(() => 'value');

/** The first node leaves and closes its tab, some ms after the other one was linked with it. */
function leaveBeside(cluster: Cluster, other: Host, ms: number): void {
  const leaver = cluster.host(0);
  cluster.until(() => cluster.world.network.whole(leaver.id, other.id), 'the link');
  cluster.wait(ms);
  const left = cluster.ask(leaver, { kind: 'leave' });
  cluster.until(() => left.replies.length > 0, 'the leave');
  cluster.world.stop(leaver, 'close');
  cluster.wait(10_000);
}

describe('when the last member leaves', () => {
  test('[XFER-6] [MEM-7] a visitor takes over', () => {
    const cluster = new Cluster(0, { join: 'visit' });
    const [first, visitor] = [cluster.join(), cluster.join()];
    for (const key of keys) cluster.put(first, key, 'value');
    expect(cluster.answer(first, { kind: 'leave' })).toEqual({ kind: 'done' });
    cluster.world.stop(first, 'close');
    cluster.wait(20_000);
    expect(keys.map((key) => cluster.read(visitor, key).join())).toEqual(all);
  });

  test('[MEM-7] a visitor hears of it, though there is nothing to take over', () => {
    const cluster = new Cluster(0, { join: 'visit', times: { outAfter: 0 } });
    const [first, visitor] = [cluster.join(), cluster.join()];
    expect(cluster.answer(first, { kind: 'leave' })).toEqual({ kind: 'done' });
    cluster.world.stop(first, 'close');
    cluster.wait(20_000);
    expect(cluster.status(visitor, first)).toBe('left');
    expect(cluster.view(visitor).self.visits).toBe(false);
  });

  test('[XFER-1] [MEM-7] a visitor that is reloaded just then takes over', () => {
    const cluster = new Cluster(0, { join: 'visit' });
    const [first, visitor] = [cluster.join(), cluster.join()];
    for (const key of keys) cluster.put(first, key, 'value');
    const left = cluster.ask(first, { kind: 'leave' });
    cluster.crash(visitor);
    cluster.wait(5000);
    expect(left.replies).toEqual([]);
    cluster.world.start(visitor);
    cluster.until(() => left.replies.length > 0, 'the leave');
    cluster.world.stop(first, 'close');
    expect(keys.map((key) => cluster.read(visitor, key).join())).toEqual(all);
  });

  test.each(['auto', 'now'] as const)('[XFER-1] a tab that opens just then takes over (join: %s)', (join) => {
    for (const ms of [0, 5, 10, 20, 40, 80, 160, 320]) {
      const cluster = new Cluster(1, { join });
      const first = cluster.host(0);
      for (const key of keys) cluster.put(first, key, 'value');
      const second = cluster.world.addHost();
      cluster.world.start(second);
      leaveBeside(cluster, second, ms);
      expect(keys.map((key) => cluster.read(second, key).join())).toEqual(all);
    }
  });

  test('[XFER-1] [MEM-1] a removed member that is back just then takes over', () => {
    for (const ms of [0, 5, 10, 20, 40, 80, 160, 320]) {
      const cluster = new Cluster(2, { times: { outAfter: 0 } });
      const [first, second] = [cluster.host(0), cluster.host(1)];
      for (const key of keys) cluster.put(first, key, 'value');
      cluster.crash(second);
      expect(cluster.answer(first, { kind: 'remove', node: second.id })).toEqual({ kind: 'done' });
      for (const key of keys) cluster.put(first, key, 'new', cluster.get(first, key));
      cluster.world.start(second);
      leaveBeside(cluster, second, ms);
      expect(keys.map((key) => cluster.read(second, key).join())).toEqual(keys.map(() => 'new'));
    }
  });

  test('[XFER-1] [MEM-1] a node that had left and is back just then takes over', () => {
    for (const ms of [0, 5, 10, 20, 40, 80, 160, 320]) {
      const cluster = new Cluster(2, { join: 'auto' });
      const [first, second] = [cluster.host(0), cluster.host(1)];
      for (const key of keys) cluster.put(first, key, 'value');
      expect(cluster.answer(second, { kind: 'leave' })).toEqual({ kind: 'done' });
      cluster.world.stop(second, 'close');
      cluster.wait(1000);
      cluster.world.start(second);
      leaveBeside(cluster, second, ms);
      expect(keys.map((key) => cluster.read(second, key).join())).toEqual(all);
    }
  });
});

test('[XFER-1] [MEM-1] leave() waits for a removed member that is linked again', () => {
  const cluster = new Cluster(3, { replication: { n: 1, r: 1, w: 1 }, times: { outAfter: 10_000 } });
  const [one, leaver, gone] = [cluster.host(0), cluster.host(1), cluster.host(2)];
  const many = Array.from({ length: 20 }, (_, at) => `key${at}`).filter((key) => cluster.owners(key)[0] === leaver);
  expect(many.length).toBeGreaterThan(0);
  for (const key of many) cluster.put(leaver, key, 'value');
  cluster.settle();
  cluster.crash(gone);
  cluster.until(() => cluster.status(leaver, gone) === 'out', 'it to be out');
  cluster.cut([one], [leaver]);
  cluster.until(() => cluster.status(leaver, one) === 'unreachable', 'the cut');
  cluster.answer(leaver, { kind: 'remove', node: one.id });
  cluster.answer(one, { kind: 'remove', node: gone.id });
  const left = cluster.ask(leaver, { kind: 'leave' });
  cluster.wait(40_000);
  expect(left.replies).toEqual([]);
  cluster.heal();
  cluster.until(() => left.replies.length > 0, 'the leave', 60_000);
  cluster.world.stop(leaver, 'close');
  expect(many.map((key) => cluster.read(one, key).join())).toEqual(many.map(() => 'value'));
});

test('[XFER-1] [RING-2] members that all leave at once do not wait for each other', () => {
  const cluster = new Cluster(3, { limits: { historyLength: 4 } });
  const all = [cluster.host(0), cluster.host(1), cluster.host(2)];
  for (const key of keys) cluster.put(cluster.host(0), key, 'value');
  cluster.settle();
  const leaves = all.map((host) => cluster.ask(host, { kind: 'leave' }));
  cluster.until(() => leaves.every(({ replies }) => replies.length > 0), 'the leaves', 60_000);
});

test('[MEM-7] if the only member is gone, a tab that only visits joins in the end, and gets the writes of the others', () => {
  const cluster = new Cluster(0, { join: 'visit', times: { outAfter: 20_000 } });
  const [member, one, other] = [cluster.join(), cluster.join(), cluster.join()];
  cluster.crash(member);
  cluster.wait(15_000);
  expect([one, other].map((host) => cluster.view(host).self.visits)).toEqual([true, true]);
  for (const host of [one, other]) cluster.put(host, host.id, 'value');
  cluster.wait(60_000);
  // The tab that has first missed the member joins. The other one then reaches a member again.
  const [joined, visitor] = cluster.view(one).self.visits ? [other, one] : [one, other];
  expect(cluster.view(joined).self.visits).toBe(false);
  for (const { id } of [one, other]) expect(cluster.onDisk(joined, id)).toHaveLength(1);
  cluster.crash(visitor);
  cluster.wait(20_000);
  for (const { id } of [one, other]) expect(cluster.read(joined, id)).toEqual(['value']);
});

test('[XFER-4] leavers that have only told each other stay until the other linked nodes know', () => {
  const cluster = new Cluster(5);
  const [quick, slow] = [cluster.hosts.slice(0, 3), cluster.hosts.slice(3)];
  // Hidden tabs are not suspected during the cut.
  for (const host of slow) host.feed({ type: 'hidden', hidden: true });
  cluster.wait(1000);
  cluster.cut(quick, slow);
  for (const host of cluster.hosts) cluster.world.leave(host);
  cluster.wait(3000);
  expect(quick.map(({ state }) => state)).toEqual(['up', 'up', 'up']);
  cluster.heal();
  cluster.until(() => cluster.hosts.every(({ state }) => state === 'gone'), 'all to leave', 60_000);
});
