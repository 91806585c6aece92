/** A busy node pauses between its rounds ([ROUND-4] to [ROUND-7]). */
import { expect, test } from 'vitest';
import { ROUND_TRIP_WAIT_MS } from '../../src/core/batching/pace.ts';
import { defaultTimes } from '../../src/core/config.ts';
import { nothing, writeOf } from '../../src/core/dynamo/version/state.ts';
import { statesIn } from '../../src/core/message-contents.ts';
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

test('[ROUND-4] a client that awaits each reply is answered at once, even in a busy ring', () => {
  const cluster = new Cluster(4);
  const client = cluster.host(0);
  for (let at = 0; at < 50; at++) cluster.put(client, `key ${at}`, 'v');
  expect(cluster.sends('round').length).toBe(0);
  for (let at = 0; at < 5; at++) {
    load(cluster, cluster.except(client), 100);
    const since = cluster.world.now;
    cluster.put(client, `later ${at}`, 'v');
    expect(cluster.world.now - since).toBeLessThan(40);
  }
  expect(cluster.sends('round').length).toBeGreaterThan(0);
});

test('[ROUND-5] in a busy ring, a message carries many requests, and all requests meet their quorum in time', () => {
  const cluster = saturated(new Cluster(4));
  load(cluster, cluster.hosts, 200);
  const since = cluster.world.now;
  const asked = load(cluster, cluster.hosts, 600);
  cluster.world.pass(ROUND_TRIP_WAIT_MS);
  expect(asked.every(isMet)).toBe(true);
  const messages = cluster.sent.filter(({ at }) => at >= since);
  expect(asked.length / messages.length).toBeGreaterThan(4);
  expect(asked.length / cluster.committed.filter(({ at }) => at >= since).length).toBeGreaterThan(10);
});

test('[ROUND-6] the pauses make no owner late and no peer a suspect, with the shortest times that a ring allows', () => {
  const cluster = saturated(new Cluster(5, { times: { hedgeAfter: 10, suspectAfter: 1000 } }));
  const hosts = [cluster.host(0), cluster.host(1)];
  load(cluster, hosts, 400);
  const counts = () =>
    ['hedge', 'put-hedged', 'suspect', 'put-left-round', 'get-left-round'].map((mark) => count(cluster, mark));
  const before = counts();
  load(cluster, hosts, 1500);
  expect(counts()).toEqual(before);
});

test('[ROUND-6] a busy node hedges around a silent owner, and suspects it', () => {
  const cluster = new Cluster(5);
  const [busy, silent] = [cluster.host(0), cluster.host(1)];
  load(cluster, [busy], 200);
  silent.pause();
  const asked = load(cluster, [busy], 3000);
  expect(cluster.status(busy, silent)).not.toBe('up');
  expect(count(cluster, 'get-left-round')).toBeGreaterThan(0);
  cluster.world.pass(ROUND_TRIP_WAIT_MS);
  expect(asked.every(isMet)).toBe(true);
});

test('[ROUND-3] a round that gives up on an owner also ends the wait of earlier rounds', () => {
  const cluster = new Cluster(5);
  const [busy, owner] = [cluster.host(0), cluster.host(1)];
  load(cluster, [busy], 200);
  owner.pause();
  const missed = load(cluster, [busy], 100);
  busy.feed({ type: 'message', from: owner.id, message: { type: 'ping', seq: 1 } });
  load(cluster, [busy], ROUND_TRIP_WAIT_MS + 200);
  expect(missed.filter(({ replies }) => replies.length === 0)).toEqual([]);
});

test('[ROUND-7] a busy node that leaves loses none of its puts', () => {
  const cluster = new Cluster(4);
  const leaver = cluster.host(0);
  load(cluster, [leaver], 200);
  const last = cluster.begin(leaver, 'last', 'v');
  expect(cluster.answer(leaver, { kind: 'leave' }).kind).toBe('done');
  expect(cluster.outcome(last).ok).toBe(true);
  expect(cluster.read(cluster.host(1), 'last')).toEqual(['v']);
});

test('[AE-4] [OVR-6] saturated owners compare in every sixth interval, and in each one after their load', () => {
  const cluster = new Cluster(2);
  const comparisonsOf = (readers: readonly Host[]): number => {
    cluster.wait(3000);
    const since = cluster.world.now;
    while (cluster.world.now < since + 6 * defaultTimes.syncInterval) {
      for (const host of readers) cluster.beginGet(host, 'cart');
      cluster.wait(4);
    }
    return cluster.sends('compare', since).length;
  };
  expect([comparisonsOf([]), comparisonsOf(cluster.hosts), comparisonsOf([])]).toEqual([6, 1, 6]);
});

test('[ROUND-7] a busy node that is hidden sends its calls at once', () => {
  const cluster = saturated(new Cluster(4));
  const host = cluster.host(0);
  load(cluster, [host], 200);
  cluster.begin(host, 'last', 'v');
  cluster.world.pass(1);
  const isSent = (): boolean => cluster.sent.some(({ message }) => statesIn(message).some(({ key }) => key === 'last'));
  expect(isSent()).toBe(false);
  host.feed({ type: 'hidden', hidden: true });
  expect(isSent()).toBe(true);
});

test('[ROUND-2] a get that goes alone does not pass a put that waits in an inbox', () => {
  const cluster = saturated(new Cluster(3));
  const [writer, owner] = [cluster.host(0), cluster.host(1)];
  const dot = ['aaaaaaaaaa', 1] as const;
  const write = writeOf(nothing, dot, { dot, size: 1, time: 1, value: Uint8Array.of(1) }, 0);
  // The first put begins a round, during whose commit the second one waits.
  for (const [id, key] of ['first', 'last'].entries()) {
    const puts = { id, states: [{ key, ...write }], strict: true };
    owner.feed({ type: 'message', from: writer.id, message: { type: 'round', puts, mayWait: true } });
  }
  expect(cluster.dots(owner, 'last')).toEqual([]);
  owner.feed({ type: 'message', from: writer.id, message: { type: 'fetch', id: 2, key: 'last' } });
  expect(cluster.sends('fetched').at(-1)?.message.live).toHaveLength(1);
});

test('[MEM-3] peers that answer rounds get no pings', () => {
  const cluster = saturated(new Cluster(4));
  load(cluster, cluster.hosts, 1000);
  const since = cluster.world.now;
  load(cluster, cluster.hosts, 5000);
  expect(cluster.sends('ping', since)).toEqual([]);
});
