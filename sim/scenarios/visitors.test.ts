import { describe, expect, test } from 'vitest';
import { foldHistory } from '../../src/core/dynamo/ring/fold.ts';
import { checkpointOf } from '../../src/core/dynamo/ring/history.ts';
import type { Host } from '../world/host.ts';
import { Cluster, type Setup } from './cluster.ts';

const keys = Array.from({ length: 12 }, (_, i) => `key${i}`);
const probation = 30_000;

/** Five members are two more than N, so a new tab visits. */
function room({ times, ...options }: Setup = {}): Cluster {
  const cluster = new Cluster(0, { join: 'auto', ...options, times: { probation, ...times } });
  for (let i = 0; i < 5; i++) cluster.join();
  for (const key of keys) cluster.put(cluster.host(0), key, key, { w: 3 });
  return cluster;
}

const visits = (cluster: Cluster, host: Host): boolean => cluster.view(host).self.visits;
const isMember = (cluster: Cluster, host: Host): boolean => cluster.status(cluster.host(0), host) === 'up';
const copiesSent = (cluster: Cluster): number => cluster.sends('store').length;

describe('a new tab in a ring with enough members', () => {
  test('[MEM-7] visits: it reads, writes and watches, and owns nothing', () => {
    const cluster = room();
    cluster.settle();
    const [events, before] = [cluster.view(cluster.host(0)).ring.history, copiesSent(cluster)];
    const visitor = cluster.join();
    expect(visits(cluster, visitor)).toBe(true);
    expect(isMember(cluster, visitor)).toBe(false);
    cluster.wait(probation / 2);
    expect(copiesSent(cluster)).toBe(before);
    for (const key of keys) expect(cluster.read(visitor, key, 3)).toEqual([key]);
    const watching = cluster.watch(visitor, 'key0');
    const { acks, hinted, quorum } = cluster.put(visitor, 'key0', 'new', cluster.get(visitor, 'key0'));
    expect({ quorum, hinted, isHere: acks.includes(visitor.id) }).toEqual({ quorum: 'met', hinted: [], isHere: false });
    cluster.until(() => watching.latest()?.join() === 'new', 'the watcher to be told');
    expect(cluster.view(visitor).keys).toBe(0);
    expect(cluster.view(cluster.host(0)).ring.history).toBe(events);
  });

  test('[MEM-7] becomes a member after `probationMs`', () => {
    const cluster = room();
    const visitor = cluster.join();
    cluster.wait(probation - 5000);
    expect(isMember(cluster, visitor)).toBe(false);
    cluster.until(() => isMember(cluster, visitor), 'it to come in');
    cluster.settle();
    expect(cluster.view(visitor).keys).toBeGreaterThan(0);
  });

  test('[MEM-37] owns data at once, until the ring has `membersAtOnce` members', () => {
    const cluster = room({ membersAtOnce: 7 });
    const late = [cluster.join(), cluster.join(), cluster.join()];
    cluster.wait(probation / 3);
    expect(late.map((host) => isMember(cluster, host))).toEqual([true, true, false]);
    const primaries = new Set(cluster.view(cluster.host(0)).ring.primaries.flat());
    expect(late.map(({ id }) => primaries.has(id))).toEqual([true, true, false]);
  });

  test('[MEM-37] takes no data from members that are only cut off', () => {
    const cluster = room({ membersAtOnce: 7 });
    const far = [cluster.join(), cluster.join()];
    const visitor = cluster.join();
    const near = cluster.hosts.filter((host) => !far.includes(host));
    cluster.cut(near, far, 'wall');
    cluster.wait(probation / 2);
    expect(visits(cluster, visitor)).toBe(true);
  });

  test('[MEM-7] visits also if it hears of the members before it meets them', () => {
    const cluster = room();
    const [first, ...later] = cluster.hosts;
    const visitor = cluster.world.addHost();
    cluster.cut([visitor], later, 'wall');
    cluster.world.start(visitor);
    cluster.until(() => visitor.joined, 'it to be of use');
    expect(cluster.status(visitor, first ?? visitor)).toBe('up');
    cluster.wait(1000);
    cluster.heal();
    cluster.settle();
    expect(visits(cluster, visitor)).toBe(true);
  });

  test('[MEM-7] begins its probation again after a sleep', () => {
    const cluster = room();
    const visitor = cluster.join();
    cluster.wait(probation - 5000);
    visitor.sleep();
    cluster.wait(1000);
    visitor.wake(60_000);
    cluster.wait(probation - 5000);
    expect(isMember(cluster, visitor)).toBe(false);
    cluster.until(() => isMember(cluster, visitor), 'it to come in');
  });

  test('[MEM-7] leaves no event behind when it leaves', () => {
    const cluster = room();
    const visitor = cluster.join();
    const events = () => cluster.hosts.map((host) => cluster.view(host).ring.history);
    const before = events();
    expect(cluster.answer(visitor, { kind: 'leave' })).toEqual({ kind: 'done' });
    // The same holds for its own event, which the others would have a moment later.
    expect(events()).toEqual(before);
    expect(cluster.view(cluster.host(0)).members).toHaveLength(5);
  });
});

describe('a visitor', () => {
  test('[MEM-25] becomes a member when one is gone, and only one of several visitors', () => {
    const cluster = room();
    const visitors = [cluster.join(), cluster.join(), cluster.join()];
    // All notice the end at once. The links are so slow that each visitor would join before it hears of another one.
    cluster.wait(2000);
    cluster.world.network.delay = 400;
    cluster.world.stop(cluster.host(4), 'close');
    cluster.until(() => visitors.some((host) => isMember(cluster, host)), 'one to come in');
    cluster.wait(5000);
    expect(visitors.filter((host) => isMember(cluster, host))).toHaveLength(1);
  });

  test('[MEM-7] that is opened again waits until it has met the members', () => {
    const cluster = room();
    const visitor = cluster.join();
    cluster.world.stop(visitor, 'crash');
    cluster.wait(1000);
    cluster.world.start(visitor);
    cluster.wait(probation / 2);
    expect(visits(cluster, visitor)).toBe(true);
  });

  test('[MEM-7] stores a put that it takes alone, and hands it over when a member is back', () => {
    const cluster = room();
    const visitor = cluster.join();
    cluster.isolate(visitor);
    const others = cluster.except(visitor);
    cluster.until(() => others.every((host) => cluster.status(visitor, host) !== 'up'), 'the suspicions');
    const put = cluster.begin(visitor, 'lone', 'written alone', { w: 1 });
    expect(cluster.outcome(put)).toMatchObject({ ok: true });
    cluster.heal();
    cluster.settle();
    expect(cluster.read(cluster.host(0), 'lone', 3)).toEqual(['written alone']);
  });
});

test('[MEM-7] [PUT-4] a visitor that loses its network while it writes keeps the write', () => {
  const cluster = room();
  const visitor = cluster.join();
  cluster.isolate(visitor);
  const asked = keys.map((key) => cluster.begin(visitor, key, 'new', cluster.get(cluster.host(0), key)));
  const outcomes = asked.map((put) => cluster.outcome(put));
  expect(outcomes.map((outcome) => outcome.ok && outcome.quorum)).toEqual(keys.map(() => 'under'));
  cluster.heal();
  cluster.settle();
  for (const key of keys) expect(cluster.read(cluster.host(0), key, 3)).toEqual(['new']);
});

test('[MEM-7] [GET-4] [WATCH-1] a visitor sees what it took alone, also before an owner is back', () => {
  const cluster = room();
  const visitor = cluster.join();
  const sees = (hosts: readonly Host[], isUp: boolean): boolean =>
    hosts.every((host) => (cluster.status(visitor, host) === 'up') === isUp);
  // A tab that was here before does not become a member as soon as it is alone.
  cluster.world.stop(visitor, 'close');
  cluster.world.start(visitor);
  cluster.until(() => visitor.joined && sees(cluster.except(visitor), true), 'it to be back');
  const watching = cluster.watch(visitor, 'key0');
  const seen = cluster.get(visitor, 'key0');
  const owners = cluster.owners('key0');
  cluster.isolate(visitor);
  cluster.until(() => sees(cluster.except(visitor), false), 'the suspicions');
  cluster.put(visitor, 'key0', 'new', seen);
  cluster.until(() => watching.latest()?.join() === 'new', 'the watcher to be told', 100);
  cluster.heal();
  cluster.cut([visitor], owners);
  cluster.until(() => sees(cluster.except(visitor, ...owners), true), 'the others to be back');
  expect(visits(cluster, visitor)).toBe(true);
  expect(cluster.read(visitor, 'key0')).toEqual(['new']);
});

test('[MEM-7] [PUT-4] a tab that only visits takes puts alone, shows them, and hands them over', () => {
  const cluster = new Cluster(0, { join: 'visit' });
  const first = cluster.join();
  const visitor = cluster.join();
  cluster.put(visitor, 'old', 'value');
  cluster.crash(first);
  const watching = cluster.watch(visitor, 'lone');
  for (const key of ['lone', 'old']) {
    const { quorum, acks, hinted } = cluster.put(visitor, key, 'written alone');
    expect({ quorum, acks, hinted }).toEqual({
      quorum: 'met',
      acks: [visitor.id],
      hinted: [{ for: first.id, by: visitor.id }],
    });
    expect(cluster.read(visitor, key)).toEqual(['written alone']);
  }
  cluster.until(() => watching.latest()?.join() === 'written alone', 'the watcher to be told');
  expect(visits(cluster, visitor)).toBe(true);
  cluster.restart(first);
  cluster.until(() => cluster.view(visitor).keys === 0, 'the hand-over');
  expect(cluster.read(first, 'lone')).toEqual(['written alone']);
  expect(cluster.read(first, 'old').toSorted()).toEqual(['value', 'written alone']);
});

test('[MEM-26] a tab with join `visit` is a member only if there is no other, and one with `now` always', () => {
  const cluster = new Cluster(0, { join: 'visit' });
  const first = cluster.join();
  const second = cluster.join();
  expect([visits(cluster, first), visits(cluster, second)]).toEqual([false, true]);
  cluster.put(second, 'key', 'value', { w: 1 });
  expect(cluster.view(first).keys).toBe(1);
  const now = new Cluster(6, { join: 'now' });
  expect(now.hosts.some((host) => visits(now, host))).toBe(false);
});

test('[MEM-7] [RING-3] members that have stayed keep their keys when a tab of another zone comes for a minute', () => {
  const cluster = new Cluster(1, { join: 'auto', times: { probation } });
  const first = cluster.host(0);
  for (let i = 0; i < 2; i++) {
    const host = cluster.world.addHost(first);
    cluster.world.start(host);
    cluster.until(() => host.joined && cluster.agreed(), 'it to be in');
  }
  cluster.wait(probation + 15_000);
  for (const key of keys) cluster.put(first, key, key, { w: 3 });
  cluster.settle();
  const owners = () => keys.map((key) => new Set(cluster.owners(key).map(({ id }) => id)));
  const before = owners();
  cluster.join();
  cluster.wait(10_000);
  expect(owners()).toEqual(before);
});

test('[MEM-6] [MEM-7] a former member that is opened again visits if members are enough', () => {
  const cluster = room({ times: { outAfter: 20_000 } });
  const extra = cluster.join();
  cluster.until(() => isMember(cluster, extra), 'the sixth to come in');
  cluster.crash(extra);
  cluster.until(() => cluster.status(cluster.host(0), extra) === 'out', 'it to be out');
  cluster.world.start(extra);
  cluster.until(() => extra.joined, 'it to be open');
  cluster.wait(10_000);
  expect(cluster.status(cluster.host(0), extra)).toBe('out');
  expect(visits(cluster, extra)).toBe(true);
  cluster.until(() => isMember(cluster, extra), 'it to come in again');
});

test('[MEM-6] [XFER-1] a former member that visits keeps its copies for an owner that is away', () => {
  const cluster = room({ times: { outAfter: 20_000 } });
  const [extra, seventh] = [cluster.join(), cluster.join()];
  cluster.until(() => isMember(cluster, extra) && isMember(cluster, seventh), 'both to come in');
  cluster.settle();
  cluster.crash(extra);
  cluster.until(() => cluster.status(cluster.host(0), extra) === 'out', 'it to be out');
  const held = keys.filter((key) => cluster.onDisk(extra, key).length > 0);
  const [away, lacking] = cluster.hosts.flatMap((host) => {
    const lacks = held.find((key) => cluster.owners(key).includes(host) && host !== cluster.host(0));
    return lacks === undefined ? [] : [[host, lacks] as const];
  })[0] ?? [extra, ''];
  cluster.crash(away);
  cluster.put(cluster.host(0), lacking, 'new', cluster.get(cluster.host(0), lacking));
  cluster.world.start(extra);
  cluster.until(() => extra.joined, 'it to be open');
  cluster.wait(10_000);
  expect(visits(cluster, extra)).toBe(true);
  expect(cluster.onDisk(extra, lacking)).not.toEqual([]);
  cluster.restart(away);
  cluster.until(() => cluster.onDisk(extra, lacking).length === 0, 'the hand-over');
});

test('[MEM-7] [XFER-1] a lasting member keeps copies of keys that short-lived tabs have taken over', () => {
  const cluster = new Cluster(1, { join: 'auto' });
  const stays = cluster.host(0);
  cluster.wait(cluster.view(stays).ring.times.probation);
  for (const key of keys) cluster.put(stays, key, key);
  const visitors = [cluster.join(), cluster.join(), cluster.join(), cluster.join()];
  cluster.settle();
  for (const visitor of visitors) cluster.world.stop(visitor, 'close');
  cluster.wait(10_000);
  expect(keys.filter((key) => cluster.read(stays, key).length === 0)).toEqual([]);
});

describe('a member on probation', () => {
  const isOwner = (cluster: Cluster, host: Host): boolean[] => keys.map((key) => cluster.owners(key).includes(host));
  const onProbation = (cluster: Cluster): string[] => {
    const { members } = foldHistory(cluster.host(0).disk.history);
    return [...members].flatMap(([node, member]) => (member.onProbation ? [node] : []));
  };

  /** One member has stayed, and four are new. */
  function visited(options: Setup = {}): Cluster {
    const cluster = new Cluster(1, { join: 'auto', ...options, times: { probation } });
    cluster.wait(probation + 1000);
    for (let i = 0; i < 4; i++) cluster.join();
    for (const key of keys) cluster.put(cluster.host(0), key, key, { w: 3 });
    return cluster;
  }

  test('[MEM-7] [RING-3] owns keys like a full member if no member has stayed', () => {
    const cluster = room();
    expect(onProbation(cluster)).toHaveLength(5);
    const first = cluster.host(0);
    expect(isOwner(cluster, first)).toContain(false);
    const walks = keys.map((key) => first.core?.explain(key).walk.filter(({ role }) => role === 'skipped'));
    expect(walks.flat().map((step) => step && 'reason' in step && step.reason)).not.toContain('on probation');
  });

  test('[MEM-24] [RING-3] comes last in preference lists, until it has stayed', () => {
    const cluster = visited();
    const [stays, ...others] = cluster.hosts;
    if (stays === undefined) throw new Error('there is a first one');
    cluster.settle();
    expect(onProbation(cluster)).toEqual(others.map(({ id }) => id));
    expect(isOwner(cluster, stays)).not.toContain(false);
    expect(others.every((host) => isOwner(cluster, host).includes(true))).toBe(true);
    cluster.until(() => onProbation(cluster).length === 0, 'all to have stayed');
    expect(isOwner(cluster, stays)).toContain(false);
    cluster.settle();
    for (const key of keys) expect(cluster.read(stays, key, 3)).toEqual([key]);
  });

  test('[MEM-7] begins again after a sleep', () => {
    const cluster = room();
    const sleeper = cluster.host(4);
    sleeper.sleep();
    cluster.wait(1000);
    sleeper.wake(60_000);
    cluster.until(() => onProbation(cluster).length === 1, 'the others to have stayed');
    expect(onProbation(cluster)).toEqual([sleeper.id]);
    cluster.until(() => onProbation(cluster).length === 0, 'it to have stayed as well');
  });

  test('[MEM-7] is still on probation after it was closed, and never if `probationMs` is 0', () => {
    const cluster = room();
    const closed = cluster.host(4);
    cluster.wait(probation - 5000);
    cluster.world.stop(closed, 'close');
    cluster.wait(1000);
    cluster.world.start(closed);
    cluster.wait(probation / 2);
    expect(onProbation(cluster)).toEqual([closed.id]);
    expect(onProbation(room({ times: { probation: 0 } }))).toEqual([]);
    expect(onProbation(new Cluster(5))).toEqual([]);
  });

  test('[MEM-7] [RING-2] is on probation for a new node, too, which knows only the checkpoint', () => {
    const cluster = visited({ limits: { historyLength: 4 } });
    cluster.until(() => checkpointOf(cluster.host(0).disk.history) !== undefined, 'the checkpoint');
    const visitor = cluster.join();
    expect(onProbation(cluster)).toHaveLength(4);
    expect(cluster.view(visitor).ring.hash).toBe(cluster.view(cluster.host(0)).ring.hash);
    for (const key of keys) {
      const walk = (host: Host) => host.core?.explain(key).walk;
      expect(walk(visitor)).toEqual(walk(cluster.host(0)));
    }
  });

  test('[XFER-1] hands over what it has when it leaves', () => {
    const cluster = room();
    cluster.settle();
    expect(cluster.answer(cluster.host(4), { kind: 'leave' })).toEqual({ kind: 'done' });
    for (const key of keys) expect(cluster.read(cluster.host(1), key, 3)).toEqual([key]);
  });

  test('[MEM-7] [PUT-3] stands in for an owner only after members that have stayed', () => {
    const cluster = room();
    cluster.until(() => onProbation(cluster).length === 0, 'all to have stayed');
    cluster.crash(cluster.host(4));
    const early = cluster.join();
    cluster.until(() => onProbation(cluster).includes(early.id), 'it to come in');
    const others = cluster.hosts.slice(0, 4);
    cluster.until(() => others.every((host) => cluster.status(early, host) === 'up'), 'its links');
    for (const key of keys) {
      expect(cluster.put(early, key, 'new', cluster.get(early, key)).acks).not.toContain(early.id);
    }
  });
});
