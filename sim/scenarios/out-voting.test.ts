import { describe, expect, test } from 'vitest';
import { defaultTimes, ringTimesOf } from '../../src/core/config.ts';
import { checkpointOf } from '../../src/core/dynamo/ring/history.ts';
import type { Host } from '../world/host.ts';
import { Cluster, must, type Setup } from './cluster.ts';
import { SmallCrowd } from './crowd.fixture.ts';

const keys = Array.from({ length: 12 }, (_, i) => `key${i}`);
const outAfter = 20_000;

function ring(nodes: number, { times, ...options }: Setup = {}): Cluster {
  const cluster = new Cluster(nodes, { ...options, times: { outAfter, ...times } });
  for (const key of keys) cluster.put(cluster.host(0), key, key, { w: 3 });
  return cluster;
}

const isOut = (cluster: Cluster, of: Host, about: Host): boolean => cluster.status(of, about) === 'out';
/** How many events of this kind are in the history of the first member. */
const said = (cluster: Cluster, kind: string): number =>
  cluster.host(0).disk.history.filter((event) => event.kind === kind).length;

describe('a member of which no node has heard for `outAfterMs`', () => {
  test('[MEM-6] is out, and its copies are made elsewhere, until it is back', () => {
    const cluster = ring(5);
    const gone = cluster.host(4);
    cluster.crash(gone);
    cluster.wait(outAfter - 3000);
    expect(isOut(cluster, cluster.host(0), gone)).toBe(false);
    cluster.until(() => cluster.world.live().every((host) => isOut(cluster, host, gone)), 'it to be out');
    cluster.settle();
    for (const key of keys) {
      expect(cluster.owners(key)).not.toContain(gone);
      expect(cluster.owners(key).every((host) => cluster.onDisk(host, key).length > 0)).toBe(true);
    }
    cluster.put(cluster.host(1), 'key0', 'meanwhile', { ...cluster.get(cluster.host(1), 'key0') });
    cluster.restart(gone);
    expect(cluster.status(cluster.host(0), gone)).toBe('up');
    cluster.settle();
    for (const key of keys) expect(cluster.read(gone, key, 3)).toEqual([key === 'key0' ? 'meanwhile' : key]);
  });

  test('[MEM-6] is out also if only two members are left', () => {
    const cluster = ring(4);
    const [first, second, ...gone] = cluster.hosts;
    for (const host of gone) cluster.crash(host);
    cluster.until(() => gone.every((host) => first && isOut(cluster, first, host)), 'them to be out');
    cluster.settle();
    for (const key of keys) expect(new Set(cluster.owners(key))).toEqual(new Set([first, second]));
  });

  test.each([
    [3, 'a tenth of the time if fewer than N are left'],
    [4, 'all of it if N are left'],
  ])('[MEM-6] of %i is out after %s', (nodes) => {
    const outAfter = 200_000;
    const cluster = ring(nodes, { times: { outAfter } });
    const gone = cluster.host(nodes - 1);
    cluster.crash(gone);
    const from = cluster.world.now;
    cluster.until(() => isOut(cluster, cluster.host(0), gone), 'it to be out', 2 * outAfter);
    expect(Math.floor((cluster.world.now - from) / (outAfter / 10))).toBe(nodes === 3 ? 1 : 10);
  });

  test('[MEM-6] is not out while any member within reach has heard of it later', () => {
    const cluster = ring(7);
    const gone = cluster.host(6);
    cluster.cut(cluster.hosts.slice(0, 3), cluster.hosts.slice(3));
    cluster.wait(outAfter - 4000);
    cluster.crash(gone);
    cluster.wait(2000);
    cluster.heal();
    cluster.wait(outAfter / 2);
    expect(isOut(cluster, cluster.host(0), gone)).toBe(false);
    cluster.until(() => isOut(cluster, cluster.host(0), gone), 'it to be out', 2 * outAfter);
  });

  test.each([1, 2, 3])('[MEM-6] is voted on by one member after the other, so not all say it (seed %i)', (seed) => {
    const cluster = ring(7, { seed });
    const gone = cluster.host(6);
    const missedAt = new Map<string, number>();
    cluster.world.observe({
      stepped(host) {
        if (missedAt.has(host.id) || cluster.status(host, gone) !== 'unreachable') return;
        missedAt.set(host.id, cluster.world.now);
      },
    });
    cluster.crash(gone);
    // The links are so slow that each member would say it before it hears of it. A second event does no harm.
    cluster.world.network.delay = 250;
    cluster.wait(2 * outAfter);
    const voters = cluster
      .except(gone)
      .map(({ id }) => id)
      .sort();
    for (const { from, at } of cluster.sends('absence')) {
      const waitedMs = at - must(missedAt.get(from), 'the crash to be noticed');
      expect(waitedMs).toBeGreaterThan(outAfter + voters.indexOf(from) * defaultTimes.gossip);
    }
    expect(said(cluster, 'out')).toBeLessThan(voters.length);
    expect([isOut(cluster, cluster.host(0), gone), cluster.agreed()]).toEqual([true, true]);
  });

  test('[MEM-5] is dialled still', () => {
    const cluster = ring(5);
    const gone = cluster.host(4);
    cluster.crash(gone);
    cluster.until(() => cluster.world.live().every((host) => isOut(cluster, host, gone)), 'it to be out');
    for (const host of cluster.world.live()) expect([...host.dial]).toContain(gone.id);
  });

  test('[MEM-21] hands over what only it has when it is back', () => {
    const cluster = ring(5);
    const gone = cluster.host(4);
    cluster.isolate(gone);
    const lone = cluster.begin(gone, 'lone', 'written apart', { w: 1 });
    cluster.until(() => lone.replies.length > 0, 'the receipt');
    cluster.until(() => isOut(cluster, cluster.host(0), gone), 'it to be out');
    cluster.heal();
    cluster.settle();
    expect(cluster.read(cluster.host(0), 'lone', 3)).toEqual(['written apart']);
  });

  test('[DEL-2] brings back nothing that was deleted while it was out', () => {
    const cluster = ring(5);
    const gone = must(cluster.owners('key0')[0], 'an owner');
    cluster.crash(gone);
    const other = must(cluster.world.live()[0], 'another node');
    cluster.until(() => isOut(cluster, other, gone), 'it to be out');
    cluster.settle();
    cluster.put(other, 'key0', undefined, cluster.get(other, 'key0'));
    cluster.wait(60_000);
    cluster.restart(gone);
    cluster.settle();
    for (const host of cluster.hosts) expect(cluster.read(host, 'key0', 3)).toEqual([]);
  });

  test('[XFER-1] does not count misses before it has what was written meanwhile', () => {
    const cluster = new Cluster(5, { times: { outAfter, syncInterval: 1e9 } });
    cluster.wait(15_000);
    const gone = cluster.host(1);
    const others = cluster.except(gone);
    const all = (is: boolean) => others.every((host) => isOut(cluster, host, gone) === is);
    cluster.isolate(gone);
    cluster.until(() => all(true), 'it to be out');
    for (const key of keys) cluster.put(cluster.host(0), key, key);
    cluster.heal();
    cluster.until(() => all(false), 'it to be in again');
    const since = cluster.world.now;
    for (const key of keys) for (const host of others) cluster.beginGet(host, key);
    cluster.wait(100);
    const misses = cluster
      .sends('fetched', since)
      .filter(({ from, message }) => from === gone.id && message.live.length === 0);
    expect(misses.length).toBeGreaterThan(0);
    expect(misses.filter(({ message }) => message.settled)).toEqual([]);
  });

  test('[XFER-1] [XFER-3] takes over from the last member that leaves when it is back', () => {
    const cluster = ring(3, { replication: { n: 2, r: 1, w: 1 } });
    const [leaver, other, gone] = [cluster.host(0), cluster.host(1), cluster.host(2)];
    cluster.isolate(gone, 'wall');
    cluster.until(() => isOut(cluster, leaver, gone), 'it to be out', 60_000);
    cluster.wait(outAfter);
    expect(cluster.answer(other, { kind: 'leave' })).toEqual({ kind: 'done' });
    const leaving = cluster.ask(leaver, { kind: 'leave' });
    cluster.wait(30_000);
    expect(leaving.replies).toEqual([]);
    expect(cluster.view(leaver).alarms.find(({ code }) => code === 'leave-waits')?.message).toContain(gone.id);
    cluster.heal();
    cluster.until(() => leaving.replies.length > 0, 'the leave');
    for (const key of keys) expect(cluster.onDisk(gone, key)).toHaveLength(1);
  });

  test('[RING-2] does not keep the history from being folded', () => {
    const cluster = ring(5, { limits: { historyLength: 4 } });
    const gone = cluster.host(4);
    cluster.crash(gone);
    cluster.until(() => isOut(cluster, cluster.host(0), gone), 'it to be out');
    for (let i = 0; i < 3; i++) cluster.join();
    const newcomer = cluster.join();
    const isFolded = ({ disk }: Host): boolean => checkpointOf(disk.history)?.out?.includes(gone.id) === true;
    cluster.until(() => cluster.world.live().every(isFolded), 'the checkpoint');
    expect(isOut(cluster, newcomer, gone)).toBe(true);
    cluster.restart(gone);
    expect(cluster.status(newcomer, gone)).toBe('up');
  });

  test('[RING-16] [XFER-1] says once more that it leaves if the history was folded meanwhile', () => {
    const cluster = ring(5, { limits: { historyLength: 4 } });
    const gone = cluster.host(4);
    cluster.isolate(gone);
    const leaving = cluster.ask(gone, { kind: 'leave' });
    cluster.until(() => isOut(cluster, cluster.host(0), gone), 'it to be out');
    const { n, w, times: all } = cluster.view(cluster.host(0)).ring;
    const times = ringTimesOf(all);
    for (const r of [1, 2, 1, 2]) cluster.answer(cluster.host(0), { kind: 'configure', config: { n, r, w, times } });
    const others = cluster.except(gone);
    cluster.until(
      () => others.every(({ disk }) => checkpointOf(disk.history)?.out?.includes(gone.id)),
      'the checkpoint',
    );
    cluster.heal();
    cluster.until(() => leaving.replies.length > 0, 'the leave');
    cluster.until(() => cluster.status(cluster.host(0), gone) === 'left', 'the word of it', 1000);
  });

  test('[RING-8] keeps the history from being folded until that is half full, if members are never put out', () => {
    const cluster = ring(5, {
      limits: { historyLength: 4, historyEvents: 20, historyReserve: 2 },
      times: { outAfter: 0 },
    });
    const gone = cluster.host(4);
    const { history } = cluster.host(0).disk;
    cluster.crash(gone);
    let longest = history.length;
    for (let visit = 0; visit < 12; visit++) {
      cluster.answer(cluster.join(), { kind: 'leave' });
      cluster.wait(3000);
      longest = Math.max(longest, cluster.host(0).disk.history.length);
    }
    expect(longest).toBeGreaterThan(8);
    expect(longest).toBeLessThanOrEqual(14);
    cluster.restart(gone);
    cluster.settle();
    expect(cluster.status(cluster.host(0), gone)).toBe('up');
    expect(new Set(cluster.world.live().map((host) => cluster.view(host).ring.hash)).size).toBe(1);
  });

  test('[MEM-21] waits longer each time before it is in again', () => {
    const cluster = ring(5);
    const flapping = cluster.host(4);
    const pauses: number[] = [];
    for (let times = 0; times < 4; times++) {
      cluster.crash(flapping);
      cluster.until(() => isOut(cluster, cluster.host(0), flapping), 'it to be out');
      cluster.world.start(flapping);
      cluster.until(() => flapping.joined, 'it to be open');
      const from = cluster.world.now;
      cluster.until(() => !isOut(cluster, cluster.host(0), flapping), 'it to be in', 300_000);
      pauses.push(Math.round((cluster.world.now - from) / outAfter));
    }
    expect(pauses).toEqual([0, 1, 2, 4]);
    expect(cluster.read(flapping, 'key0', 3)).toEqual(['key0']);
  });

  test('[MEM-6] is in again at once each time if there are fewer than N without it', () => {
    const cluster = ring(3);
    const flapping = cluster.host(2);
    for (let times = 0; times < 4; times++) {
      cluster.crash(flapping);
      cluster.until(() => isOut(cluster, cluster.host(0), flapping), 'it to be out');
      cluster.restart(flapping);
      cluster.until(() => !isOut(cluster, cluster.host(0), flapping), 'it to be in', outAfter / 2);
    }
  });
});

describe('a member that has said goodbye', () => {
  test('[MEM-6] [NET-2] is out after a twentieth of the time', () => {
    const outAfter = 200_000;
    const cluster = ring(5, { times: { outAfter } });
    const [closed, crashed] = [cluster.host(4), cluster.host(3)];
    cluster.world.stop(closed, 'close');
    cluster.world.stop(crashed, 'crash');
    cluster.wait(outAfter / 20);
    expect(isOut(cluster, cluster.host(0), closed)).toBe(false);
    cluster.until(
      () => cluster.world.live().every((host) => isOut(cluster, host, closed)),
      'it to be out',
      outAfter / 20,
    );
    expect(isOut(cluster, cluster.host(0), crashed)).toBe(false);
    cluster.wait(3000);
    for (const key of keys) expect(cluster.owners(key)).not.toContain(closed);
    for (const key of keys) expect(cluster.read(cluster.host(0), key, 2)).toEqual([key]);
  });

  test('[MEM-6] [NET-2] and was opened again has all the time when it is cut off', () => {
    const cluster = ring(5);
    const reloaded = cluster.host(4);
    cluster.world.stop(reloaded, 'close');
    cluster.wait(1000);
    cluster.restart(reloaded);
    cluster.isolate(reloaded, 'wall');
    cluster.wait(outAfter - 3000);
    expect(said(cluster, 'out')).toBe(0);
    cluster.until(() => isOut(cluster, cluster.host(0), reloaded), 'it to be out');
  });

  test('[MEM-6] [NET-2] is not out while another member hears it', () => {
    const cluster = ring(5);
    const [hears, back] = [cluster.host(0), cluster.host(4)];
    cluster.world.stop(back, 'close');
    cluster.wait(1000);
    cluster.cut([hears], [back]);
    cluster.world.start(back);
    cluster.until(() => cluster.status(cluster.host(1), back) === 'up', 'it to be back');
    cluster.wait(3 * outAfter);
    expect(said(cluster, 'out')).toBe(0);
  });
});

describe('no member is put out', () => {
  const stays = (cluster: Cluster): void => {
    cluster.wait(3 * outAfter);
    for (const host of cluster.world.live()) {
      for (const other of cluster.hosts) expect(isOut(cluster, host, other)).toBe(false);
    }
  };

  test('[MEM-19] by one that is left alone, or is cut off alone', () => {
    const two = ring(2);
    two.crash(two.host(1));
    stays(two);
    const three = ring(3);
    three.cut([three.host(0)], [three.host(1)]);
    three.cut([three.host(0)], [three.host(2)]);
    three.wait(3 * outAfter);
    expect(three.hosts.map((host) => isOut(three, three.host(0), host))).toEqual([false, false, false]);
  });

  test('[MEM-6] while one other hears it: over a bridge, or a link of one way', () => {
    const pair = ring(5);
    pair.cut([pair.host(0)], [pair.host(1)]);
    stays(pair);
    const oneWay = ring(5);
    oneWay.cut([oneWay.host(4)], oneWay.hosts.slice(0, 4), 'filter', true);
    oneWay.world.network.cut(oneWay.host(4).id, oneWay.host(3).id, undefined);
    stays(oneWay);
    const bridge = ring(7);
    bridge.cut(bridge.hosts.slice(0, 3), bridge.hosts.slice(4));
    stays(bridge);
  });

  test('[MEM-6] because the observer stood still', () => {
    const cluster = ring(5);
    const sleeper = cluster.host(0);
    sleeper.sleep();
    cluster.wait(outAfter / 2);
    sleeper.wake(10 * outAfter);
    cluster.wait(5000);
    for (const host of cluster.world.live()) expect(isOut(cluster, host, cluster.host(4))).toBe(false);
  });

  test('[MEM-6] because all others stood still', () => {
    const cluster = ring(5, { times: { outAfter: 3 * outAfter } });
    const gone = cluster.host(4);
    cluster.isolate(gone, 'wall');
    // Its links are down by then.
    cluster.wait(1.5 * outAfter);
    for (const host of cluster.hosts.slice(0, 4)) host.sleep();
    for (const host of cluster.hosts.slice(0, 4)) host.wake(10 * outAfter);
    cluster.wait(outAfter / 2);
    for (const host of cluster.hosts.slice(0, 4)) expect(isOut(cluster, host, gone)).toBe(false);
  });

  test('[MEM-6] if `outAfterMs` is 0', () => {
    const cluster = ring(5, { times: { outAfter: 0 } });
    cluster.crash(cluster.host(4));
    stays(cluster);
  });
});

test('[MEM-6] the halves of a long split put each other out, and become one ring again after it', () => {
  const cluster = ring(8);
  const [left, right] = [cluster.hosts.slice(0, 4), cluster.hosts.slice(4)];
  cluster.cut(left, right);
  cluster.until(() => left.every((host) => right.every((other) => isOut(cluster, host, other))), 'the right to be out');
  cluster.until(() => right.every((host) => left.every((other) => isOut(cluster, host, other))), 'the left to be out');
  for (const [half, value] of [
    [left, 'left'],
    [right, 'right'],
  ] as const) {
    const [host] = half;
    if (host === undefined) throw new Error('there is a half');
    const { quorum, hinted } = cluster.put(host, 'both', value);
    expect({ quorum, hinted }).toEqual({ quorum: 'met', hinted: [] });
  }
  cluster.heal();
  cluster.until(
    () => cluster.agreed() && cluster.hosts.every((host) => !isOut(cluster, cluster.host(0), host)),
    'one ring',
  );
  cluster.settle();
  expect(cluster.read(cluster.host(7), 'both', 3).toSorted()).toEqual(['left', 'right']);
  for (const key of keys) expect(cluster.read(cluster.host(3), key, 3)).toEqual([key]);
});

test('[MEM-1] [MEM-6] a member behind one broken link is not removed, even if it was removed before', () => {
  const cluster = ring(7, { times: { outAfter: 0, removeAfter: outAfter } });
  const [a, b] = [cluster.host(0), cluster.host(6)];
  cluster.cut([a], [b]);
  cluster.wait(4 * outAfter);
  expect(said(cluster, 'remove')).toBe(0);
  cluster.crash(b);
  cluster.until(() => cluster.status(a, b) === 'left', 'the removal');
  // It is back, but one member still cannot reach it.
  cluster.world.start(b);
  cluster.until(() => b.joined && cluster.status(cluster.host(1), b) === 'up', 'it to be back');
  cluster.wait(4 * outAfter);
  expect(cluster.status(cluster.host(1), b)).toBe('up');
  expect(said(cluster, 'remove')).toBe(1);
});

test('[MEM-19] a node does not call a member absent that it reaches through a gateway', () => {
  const crowd = new SmallCrowd();
  crowd.wait(10_000);
  const { visitor, members } = crowd;
  const gateway = must(crowd.linksOf(visitor)[0], 'a gateway');
  for (const { id } of members)
    visitor.feed({ type: 'message', from: gateway.id, message: { type: 'absence', node: id, ms: 1000 } });
  crowd.wait(100);
  expect(crowd.sends('absence-vote').map(({ message }) => message.agrees)).toEqual(members.map(() => false));
});
