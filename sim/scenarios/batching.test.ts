import { expect, test } from 'vitest';
import { ROUND_TRIP_WAIT_MS } from '../../src/core/batching/batcher.ts';
import { defaultTimes } from '../../src/core/config.ts';
import type { Host } from '../world/host.ts';
import { type Asked, Cluster } from './cluster.ts';

/** Each host makes a request every 4 ms: puts of new keys and gets in turn. */
function load(cluster: Cluster, hosts: readonly Host[], ms: number): Asked[] {
  const asked: Asked[] = [];
  for (let turn = 0; turn < ms / 4; turn++) {
    for (const host of hosts) {
      const key = `key ${cluster.world.now} ${host.id}`;
      asked.push(turn % 2 === 0 ? cluster.begin(host, key, 'v') : cluster.beginGet(host, key));
    }
    cluster.world.pass(4);
  }
  return asked;
}

/** Commits as slow as those of a saturated machine, so that the nodes make their full pause. */
function saturated(cluster: Cluster): Cluster {
  for (const { disk } of cluster.hosts) disk.latency = 40;
  return cluster;
}

const isMet = ({ replies: [reply] }: Asked): boolean =>
  (reply?.kind === 'get' || reply?.kind === 'put') && 'quorum' in reply.outcome && reply.outcome.quorum === 'met';

const count = (cluster: Cluster, mark: string): number => cluster.world.marks.get(mark) ?? 0;

test('[BATCH-1] a client that awaits each reply is answered at once, even in a busy ring', () => {
  const cluster = new Cluster(4);
  const client = cluster.host(0);
  for (let at = 0; at < 50; at++) cluster.put(client, `key ${at}`, 'v');
  expect(count(cluster, 'gathered')).toBe(0);
  for (let at = 0; at < 5; at++) {
    load(cluster, cluster.except(client), 100);
    const since = cluster.world.now;
    cluster.put(client, `later ${at}`, 'v');
    expect(cluster.world.now - since).toBeLessThan(40);
  }
  expect(count(cluster, 'gathered')).toBeGreaterThan(0);
});

test('[BATCH-2] in a busy ring, messages share their moments, and all requests meet their quorum in time', () => {
  const cluster = saturated(new Cluster(4));
  load(cluster, cluster.hosts, 200);
  const moments = new Set<string>();
  const { network } = cluster.world;
  const send = network.send.bind(network);
  let messages = 0;
  network.send = (from, to, message) => {
    messages += 1;
    moments.add(`${from} ${to} ${cluster.world.now}`);
    send(from, to, message);
  };
  const asked = load(cluster, cluster.hosts, 600);
  cluster.world.pass(ROUND_TRIP_WAIT_MS);
  expect(asked.every(isMet)).toBe(true);
  expect(messages / moments.size).toBeGreaterThan(5);
});

test('[BATCH-3] batching makes no owner late and no peer a suspect, with the shortest times that a ring allows', () => {
  const cluster = saturated(new Cluster(5, { times: { hedgeAfter: 10, suspectAfter: 1000 } }));
  const hosts = [cluster.host(0), cluster.host(1)];
  load(cluster, hosts, 400);
  const counts = () => ['hedge', 'put-hedged', 'suspect'].map((mark) => count(cluster, mark));
  const before = counts();
  load(cluster, hosts, 1500);
  expect(counts()).toEqual(before);
});

test('[BATCH-3] a busy node hedges around a silent owner, and suspects it', () => {
  const cluster = new Cluster(5);
  const [busy, silent] = [cluster.host(0), cluster.host(1)];
  load(cluster, [busy], 200);
  silent.pause();
  const asked = load(cluster, [busy], 3000);
  expect(cluster.status(busy, silent)).not.toBe('up');
  expect(count(cluster, 'hedge')).toBeGreaterThan(0);
  cluster.world.pass(ROUND_TRIP_WAIT_MS);
  expect(asked.every(isMet)).toBe(true);
});

test('[BATCH-4] a busy node that leaves loses none of its puts', () => {
  const cluster = new Cluster(4);
  const leaver = cluster.host(0);
  load(cluster, [leaver], 200);
  const last = cluster.begin(leaver, 'last', 'v');
  expect(cluster.answer(leaver, { kind: 'leave' }).kind).toBe('done');
  expect(cluster.outcome(last).ok).toBe(true);
  expect(cluster.read(cluster.host(1), 'last')).toEqual(['v']);
});

test('[AE-4] busy owners compare in every sixth interval, and in each one after their load', () => {
  const cluster = new Cluster(2);
  const roundsOf = (readers: readonly Host[]): number => {
    cluster.wait(3000);
    const since = cluster.world.now;
    while (cluster.world.now < since + 6 * defaultTimes.syncInterval) {
      for (const host of readers) cluster.beginGet(host, 'cart');
      cluster.wait(4);
    }
    return cluster.sends('compare', since).length;
  };
  expect([roundsOf([]), roundsOf(cluster.hosts), roundsOf([])]).toEqual([6, 1, 6]);
});
