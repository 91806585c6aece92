/** Gets and puts that come together share rounds, and end as they would have ended alone ([ROUND-1] to [ROUND-3]). */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import type { GetOutcome } from '../../src/core/client-requests.ts';
import { defaultTimes, ringTimesOf } from '../../src/core/config.ts';
import { keptZone } from '../../src/core/dynamo/ring/kept.ts';
import type { KeyContext } from '../../src/core/dynamo/version/state.ts';
import type { PutOutcome } from '../../src/core/message.ts';
import type { Input, Send } from '../../src/core/ready.ts';
import { messages } from '../../src/wire/messages.fixture.ts';
import type { Host } from '../world/host.ts';
import { Cluster, must, type Setup, valuesOf } from './cluster.ts';

const keys = Array.from({ length: 40 }, (_, at) => `key${at}`);

function ring(nodes: number, setup: Setup = {}): Cluster {
  const cluster = new Cluster(nodes, { isBulk: true, ...setup });
  cluster.settle();
  cluster.wait(3000);
  return cluster;
}

/** Each key gets its name as its value. */
const putAll = (cluster: Cluster, host: Host, some = keys, w = 0): PutOutcome[] =>
  some.map((key) => cluster.begin(host, key, key, { w })).map((asked) => cluster.outcome(asked));

function getAll(cluster: Cluster, host: Host, sessions = new Map<string, KeyContext>()): GetOutcome[] {
  const asked = keys.map((key) => cluster.beginGet(host, key, 0, sessions.get(key)));
  cluster.until(() => asked.every(({ replies }) => replies.length > 0), 'all gets to end');
  cluster.wait(defaultTimes.requestTimeout);
  return asked.map(({ replies }) => {
    const [reply] = replies;
    if (reply?.kind !== 'get' || replies.length > 1) throw new Error('a get has one reply');
    return reply.outcome;
  });
}

const isMet = (outcome: PutOutcome): boolean => outcome.ok && outcome.quorum === 'met';
const singlePuts = (cluster: Cluster) => cluster.sends('store').filter(({ message }) => message.reason === 'put');
/** The parts of one kind that rounds have brought to other nodes. */
const parts = <Name extends 'puts' | 'gets' | 'acks' | 'answers'>(cluster: Cluster, name: Name, since = 0) =>
  cluster
    .sends('round', since)
    .flatMap(({ to, message }) => (message[name] ? [{ to, message, ...message[name] }] : []));
const shown = (outcomes: readonly GetOutcome[]): string[] => outcomes.map(({ siblings }) => valuesOf(siblings).join());

test('[ROUND-2] each owner gets one message, commits once and acks once; a receipt names only nodes that have committed', () => {
  const cluster = ring(5);
  const since = cluster.world.now;
  for (const [at, asked] of keys.map((key) => cluster.begin(cluster.host(0), key, key)).entries()) {
    const key = must(keys[at], 'a key');
    const outcome = cluster.outcome(asked);
    expect(outcome).toMatchObject({ ok: true, quorum: 'met', durable: 2, hinted: [], acks: { length: 2 } });
    for (const node of outcome.acks) expect(cluster.onDisk(cluster.of(node), key)).toHaveLength(1);
  }
  cluster.wait(100);
  for (const key of keys) for (const owner of cluster.owners(key)) expect(cluster.onDisk(owner, key)).toHaveLength(1);
  const commits = cluster.committed.filter(({ batch }) => batch.writes.some(({ kind }) => kind === 'key'));
  expect(commits.map(({ batch }) => batch.strict)).toEqual([true, true, true, true, true]);
  expect(parts(cluster, 'puts', since)).toHaveLength(4);
  expect(parts(cluster, 'acks', since)).toHaveLength(4);
  expect(singlePuts(cluster)).toEqual([]);
});

test('[ROUND-1] a round has at most `pageKeys` calls, and a lone request has none', () => {
  const cluster = ring(2, { limits: { pageKeys: 16 } });
  putAll(cluster, cluster.host(0), ['alone']);
  expect(cluster.sends('round')).toEqual([]);
  expect(putAll(cluster, cluster.host(0), ['key0', ...keys]).every(isMet)).toBe(true);
  expect(parts(cluster, 'puts').map(({ message }) => message.puts?.states.length)).toEqual([16, 16, 9]);
  expect(cluster.dots(cluster.host(1), 'key0')).toHaveLength(2);
});

test('[ROUND-2] a slow third owner delays no receipt', () => {
  const cluster = ring(3);
  cluster.freeze(cluster.host(2));
  const since = cluster.world.now;
  expect(putAll(cluster, cluster.host(0)).every(isMet)).toBe(true);
  expect(cluster.world.now - since).toBeLessThan(defaultTimes.hedgeAfter);
});

test.each<[string, (cluster: Cluster, owner: Host) => void]>([
  ['has a full disk', (_, { disk }) => void Object.assign(disk, { full: true })],
  ['has a silent disk', (cluster, owner) => cluster.freeze(owner)],
  ['is cut off', (cluster, owner) => cluster.isolate(owner)],
])('[ROUND-2] if an owner %s, fallback nodes get its share of a round', (_, harm) => {
  const cluster = ring(5);
  const owner = cluster.host(1);
  const owned = keys.filter((key) => cluster.owners(key).includes(owner)).slice(0, 8);
  harm(cluster, owner);
  for (const outcome of putAll(cluster, cluster.host(0), owned, 3)) {
    expect(outcome).toMatchObject({ ok: true, quorum: 'met', durable: 2, hinted: [{ for: owner.id }] });
  }
  expect(cluster.mark('put-left-round')).toBe(owned.length);
});

test('[ROUND-2] [REQ-1] if no owner acks, each put ends in time with an unknown outcome', () => {
  const cluster = ring(3);
  for (const host of cluster.hosts) cluster.freeze(host);
  const since = cluster.world.now;
  for (const outcome of putAll(cluster, cluster.host(0))) expect(outcome).toMatchObject({ error: 'unknown' });
  expect(cluster.world.now - since).toBeLessThan(defaultTimes.requestTimeout + 100);
});

test('[ROUND-2] [VER-6] a key with too many siblings fails alone, also if the round comes again', () => {
  const cluster = ring(3, { limits: { siblingsMax: 2 } });
  const writer = cluster.host(0);
  cluster.put(writer, 'key3', 'one');
  const { context } = cluster.put(writer, 'key3', 'two');
  const outcomes = putAll(cluster, writer);
  expect(outcomes[3]).toMatchObject({ ok: false, error: 'siblings' });
  expect(outcomes.filter(isMet)).toHaveLength(keys.length - 1);
  cluster.put(writer, 'key3', undefined, { context });
  cluster.settle();
  const { to, message } = must(parts(cluster, 'puts')[0], 'a round');
  cluster.of(to).feed({ type: 'message', from: writer.id, message });
  cluster.settle();
  expect(cluster.read(writer, 'key3')).toEqual(['one']);
});

test.each([
  ['acks it when both writes are complete', false],
  ['wants its puts one by one if the earlier write fails', true],
])('[ROUND-2] an owner that is writing a key of a round already %s', (_, fails) => {
  const cluster = ring(2);
  const [writer, owner] = [cluster.host(0), cluster.host(1)];
  cluster.isolate(owner);
  putAll(cluster, writer, keys.slice(0, 2));
  const { message } = must(parts(cluster, 'puts')[0], 'a round');
  const puts = must(message.puts, 'puts');
  const step = (input: Input) => must(owner.core, 'a node').step(owner.localNow, input);
  const { writes: first } = step({
    type: 'message',
    from: writer.id,
    message: { type: 'round', puts: { ...puts, id: 0, states: puts.states.slice(0, 1) } },
  });
  const { writes: second, sends } = step({ type: 'message', from: writer.id, message });
  const answers = (all: readonly Send[]) =>
    all.flatMap(({ message }) => (message.type === 'round' && message.acks?.id === puts.id ? message.acks.count : []));
  expect(answers(sends)).toEqual([]);
  const afterFirst = step({ type: fails ? 'write-failed' : 'written', id: must(first, 'a write').id });
  expect(answers(afterFirst.sends)).toEqual(fails ? [0] : []);
  const afterSecond = step({ type: 'written', id: must(second, 'a write').id });
  expect(answers(afterSecond.sends)).toEqual(fails ? [] : [2]);
});

test('[ROUND-2] [KEEP-2] a receipt waits for the kept node', () => {
  const cluster = ring(3);
  const kept = cluster.world.addKeptNode(keptZone('server'));
  cluster.world.start(kept);
  cluster.wait(10_000);
  kept.disk.latency = 30;
  for (const outcome of putAll(cluster, cluster.host(0))) expect(outcome).toMatchObject({ quorum: 'met', kept: true });
  expect([cluster.mark('put-round'), cluster.mark('put-left-round')]).toEqual([1, 0]);
});

test('[ROUND-3] gets share one message for each owner: values from the disk, deleted keys and misses', () => {
  const cluster = ring(5, { limits: { cacheBytes: 0 } });
  putAll(cluster, cluster.host(1), keys.slice(1));
  cluster.put(cluster.host(1), 'key1', undefined, cluster.get(cluster.host(1), 'key1'));
  const since = cluster.world.now;
  const outcomes = getAll(cluster, cluster.host(0));
  expect(shown(outcomes)).toEqual(['', '', ...keys.slice(2)]);
  expect(outcomes.slice(0, 2).map(({ context }) => context.seen.length)).toEqual([0, 1]);
  for (const outcome of outcomes) expect(outcome).toMatchObject({ quorum: 'met', replicas: { length: 2 } });
  expect(parts(cluster, 'gets', since).length).toBeLessThanOrEqual(4);
  expect(cluster.sends('fetch', since)).toEqual([]);
});

test('[ROUND-3] long values are read one by one', () => {
  const cluster = ring(3, { limits: { answerBytes: 4 } });
  putAll(cluster, cluster.host(1));
  expect(shown(getAll(cluster, cluster.host(0)))).toEqual(keys);
  expect(cluster.mark('get-left-round')).toBeGreaterThan(0);
  expect(cluster.mark('get-left-round')).toBeLessThan(keys.length);
});

test('[ROUND-3] if an owner is silent, the gets ask another one', () => {
  const cluster = ring(3);
  putAll(cluster, cluster.host(1));
  cluster.wait(100);
  cluster.host(1).pause();
  const outcomes = getAll(cluster, cluster.host(0));
  expect(shown(outcomes)).toEqual(keys);
  expect(outcomes.every(({ quorum }) => quorum === 'met')).toBe(true);
  expect(cluster.mark('get-left-round')).toBeGreaterThan(0);
});

test('[ROUND-3] [REQ-4] a get that leaves its round does not wait for a silent owner again', () => {
  const cluster = ring(3);
  const reader = cluster.host(0);
  putAll(cluster, reader);
  cluster.wait(100);
  for (const owner of cluster.except(reader)) owner.pause();
  const asked: ReturnType<Cluster['beginGet']>[] = [];
  // The first get ends when the owners turn silent. The latest gets are still in their rounds then.
  while (!asked[0]?.replies.length) {
    asked.push(...keys.slice(0, 4).map((key) => cluster.beginGet(reader, key)));
    cluster.wait(40);
  }
  expect(cluster.mark('get-left-round')).toBe(asked.length);
  for (const { replies } of asked) expect(replies).toMatchObject([{ outcome: { quorum: 'under', hasGivenUp: true } }]);
});

test('[ROUND-3] [GET-4] a round that lacks a version of the session does not meet the quorum', () => {
  const cluster = ring(3);
  putAll(cluster, cluster.host(1));
  const session: KeyContext = { seen: [['aaaaaaaaaa', 0, [1, 1]]], live: [{ dot: ['aaaaaaaaaa', 1] }] };
  const outcomes = getAll(cluster, cluster.host(0), new Map([['key0', session]]));
  expect(outcomes.map(({ quorum }) => quorum)).toEqual(['under', ...keys.slice(1).map(() => 'met')]);
});

test('[ROUND-3] an owner that has lost its disk does not answer with misses', () => {
  const cluster = ring(3, { replication: { n: 3, r: 1, w: 3 } });
  putAll(cluster, cluster.host(1));
  cluster.world.network.cut(cluster.host(1).id, cluster.host(0).id, 'filter');
  cluster.world.network.cut(cluster.host(2).id, cluster.host(0).id, 'filter');
  cluster.wipe(cluster.host(0));
  expect(getAll(cluster, cluster.host(0)).filter(({ quorum }) => quorum === 'met')).toEqual([]);
  expect(cluster.mark('get-left-round')).toBe(keys.length);
});

test('[ROUND-1] a node behind a relay gets a message for each key', () => {
  const cluster = ring(3, { missingLinks: 1 });
  const client = cluster.host(1);
  expect(putAll(cluster, client).every(isMet)).toBe(true);
  expect(shown(getAll(cluster, client))).toEqual(keys);
  const relayed = cluster.sends('relay').map(({ message }) => message.message.type);
  expect(relayed.filter((type) => type === 'store').length).toBeGreaterThanOrEqual(keys.length);
  expect(relayed.filter((type) => type === 'round')).toEqual([]);
});

test('[ROUND-2] an ack counts only the puts before the first one that the owner refuses', () => {
  const cluster = ring(3, { limits: { siblingsMax: 1 } });
  const writer = cluster.host(0);
  cluster.put(writer, 'key3', 'one');
  const outcomes = putAll(cluster, writer, keys.slice(0, 6));
  expect(parts(cluster, 'acks').map(({ message }) => message.acks?.count)).toEqual([3, 3]);
  expect(outcomes.map(({ ok }) => ok)).toEqual([true, true, true, false, true, true]);
  for (const [at, { acks }] of outcomes.entries())
    for (const node of acks) expect(cluster.onDisk(cluster.of(node), `key${at}`)).toHaveLength(1);
});

test('[ROUND-2] [PUT-20] the put of a held key waits for a disk that stalls beyond the timeout', () => {
  const cluster = ring(1);
  const host = cluster.host(0);
  cluster.answer(host, { kind: 'hold', prefix: 'key' });
  host.disk.latency = 5 * defaultTimes.requestTimeout;
  const asked = keys.map((key) => cluster.begin(host, key, key));
  cluster.wait(100);
  cluster.thaw(host);
  expect(asked.map((each) => cluster.outcome(each)).every(isMet)).toBe(true);
});

test('[ROUND-3] only one owner of a key sends its values', () => {
  const cluster = ring(5);
  putAll(cluster, cluster.host(1));
  const since = cluster.world.now;
  expect(shown(getAll(cluster, cluster.host(0)))).toEqual(keys);
  const told = parts(cluster, 'answers', since).flatMap(({ message }) => message.answers?.states ?? []);
  const foreign = keys.filter((key) => !cluster.owners(key).includes(cluster.host(0)));
  expect(told.filter((state) => state !== false && state.live[0]?.value)).toHaveLength(foreign.length);
});

test('[ROUND-3] if the owner that sends the values is stale, the get begins again alone', () => {
  const cluster = ring(3, { times: { syncInterval: 600_000 } });
  const reader = cluster.host(0);
  reader.disk.full = true;
  putAll(cluster, cluster.host(1));
  reader.disk.full = false;
  expect(shown(getAll(cluster, reader))).toEqual(keys);
});

test('[ROUND-3] long answers come in parts, and the gets of a lost part begin again alone', () => {
  const cluster = ring(5, { limits: { pageBytes: 100 } });
  putAll(cluster, cluster.host(1));
  expect(shown(getAll(cluster, cluster.host(0)))).toEqual(keys);
  expect(cluster.mark('get-left-round')).toBe(0);
  const { network } = cluster.world;
  const send = network.send.bind(network);
  network.send = (from, to, message, lane) => {
    if (message.type !== 'round' || !message.answers?.first) send(from, to, message, lane);
  };
  expect(shown(getAll(cluster, cluster.host(0)))).toEqual(keys);
  expect(cluster.mark('get-left-round')).toBeGreaterThan(0);
});

test('[NET-3] with absurd counts, positions and ids in repeated rounds, each request gets one reply', async () => {
  const cluster = ring(3);
  const [host, peers] = [cluster.host(0), cluster.except(cluster.host(0))];
  const absurd = await fc.sample(messages.round, { seed: 20_071_014, numRuns: 200 });
  expect(absurd.some(({ puts, gets, acks, answers }) => puts && gets && acks && answers)).toBe(true);
  for (const [at, message] of absurd.entries()) {
    const since = cluster.world.now;
    const asked = [0, 1].flatMap((n) => [cluster.begin(host, `${at} ${n}`, 'tea'), cluster.beginGet(host, `key${n}`)]);
    cluster.until(() => parts(cluster, 'gets', since).length > 0, 'a round to leave');
    const ids = [must(parts(cluster, 'puts', since)[0], 'puts').id, must(parts(cluster, 'gets', since)[0], 'gets').id];
    // Each answer comes under its own id, under that of each open round, and at the last position that the wire allows.
    for (const more of [{}, ...ids.map((id) => ({ id })), ...ids.map((id) => ({ id, first: 256, count: 256 }))]) {
      const acks = message.acks && { acks: { ...message.acks, ...more } };
      const answers = message.answers && { answers: { ...message.answers, ...more } };
      for (const { id: from } of peers)
        host.feed({ type: 'message', from, message: { ...message, ...acks, ...answers } });
    }
    cluster.until(() => asked.every(({ replies }) => replies.length > 0), 'all requests to end');
    cluster.wait(50);
    expect(asked.map(({ replies }) => replies.length)).toEqual([1, 1, 1, 1]);
  }
});

test('[ROUND-3] over links with a long round trip, gets end in their round', () => {
  const cluster = ring(3);
  for (const from of cluster.hosts)
    for (const to of cluster.except(from)) cluster.world.network.slow(from.id, to.id, 300);
  cluster.wait(15_000);
  expect(getAll(cluster, cluster.host(0)).filter(({ quorum }) => quorum !== 'met')).toEqual([]);
  expect(cluster.sends('fetch')).toEqual([]);
});

test('[ROUND-2] a put gets its receipt although N shrinks during its round', () => {
  const cluster = ring(4);
  const writer = cluster.host(0);
  for (const host of cluster.except(writer)) host.disk.latency = 100;
  const asked = keys.map((key) => cluster.begin(writer, key, key, { w: 3 }));
  cluster.wait(55);
  cluster.answer(writer, { kind: 'configure', config: { n: 2, r: 1, w: 2, times: ringTimesOf(defaultTimes) } });
  expect(asked.map((each) => cluster.outcome(each)).every(isMet)).toBe(true);
});
