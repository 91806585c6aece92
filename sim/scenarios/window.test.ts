/** A node commits its puts at once, and one window paces their messages ([OVR-1], [PUT-18], [PUT-19]). */
import { describe, expect, test } from 'vitest';
import { firstLimit } from '../../src/core/batching/concurrency-limit.ts';
import { nothing } from '../../src/core/dynamo/version/state.ts';
import { SHORT_BYTES, statesIn } from '../../src/core/message-contents.ts';
import type { Host } from '../world/host.ts';
import { Cluster } from './cluster.ts';

const keys = Array.from({ length: 3 * firstLimit }, (_, at) => `key${at}`);

function ring(nodes: number): Cluster {
  const cluster = new Cluster(nodes, { isBulk: true });
  cluster.wait(3000);
  return cluster;
}

/** In the order in which they were first sent. */
const sentKeys = (cluster: Cluster, host: Host, since = 0): string[] => [
  ...new Set(
    cluster.sent
      .slice(since)
      .flatMap(({ from, message }) => (from === host.id ? statesIn(message).map(({ key }) => key) : [])),
  ),
];

const putOf = (key: string) =>
  ({ kind: 'put', key, value: Uint8Array.of(1), deleted: false, w: 0, time: 1, context: nothing }) as const;

test('[OVR-1] [PUT-18] an owner commits all its puts at once, and sends only a window of them', () => {
  const cluster = ring(3);
  const writer = cluster.host(0);
  for (const host of cluster.except(writer)) host.pause();
  const asked = keys.map((key) => cluster.begin(writer, key, key));
  cluster.wait(100);
  expect(keys.filter((key) => cluster.onDisk(writer, key).length === 0)).toEqual([]);
  expect(sentKeys(cluster, writer)).toEqual(keys.slice(0, firstLimit));
  for (const host of cluster.except(writer)) host.resume();
  for (const each of asked) expect(cluster.outcome(each)).toMatchObject({ quorum: 'met' });
  expect(sentKeys(cluster, writer)).toEqual(keys);
});

test('[PUT-18] a node without links commits the puts that wait, whoever owns their keys', () => {
  const cluster = ring(5);
  const writer = cluster.host(0);
  for (const host of cluster.except(writer)) writer.feed({ type: 'peer-down', peer: host.id });
  cluster.freeze(writer);
  for (const key of keys) cluster.begin(writer, key, key);
  cluster.wait(60);
  expect(keys.filter((key) => cluster.dots(writer, key).length === 0)).toEqual([]);
});

test('[PUT-18] a node with links keeps no put of other owners', () => {
  const cluster = ring(5);
  const writer = cluster.host(0);
  for (const asked of keys.map((key) => cluster.begin(writer, key, key))) cluster.outcome(asked);
  const foreign = keys.filter((key) => !cluster.owners(key).includes(writer));
  expect(foreign.filter((key) => cluster.dots(writer, key).length > 0)).toEqual([]);
});

test.each([
  { pending: 'four puts', bytes: 1, versions: [1, 1, 1, 1, 3] },
  { pending: '2 KiB', bytes: SHORT_BYTES / 2, versions: [1, 1, 5] },
])('[PUT-19] further puts of a held key share one message while $pending are pending', ({ bytes, versions }) => {
  const cluster = new Cluster(3);
  const [writer, owner] = [cluster.host(0), cluster.host(1)];
  cluster.answer(writer, { kind: 'hold', prefix: 'cart' });
  for (const host of cluster.except(writer)) host.pause();
  const asked = [...'abcdefg'].map((letter) => {
    const put = cluster.begin(writer, 'cart', letter.repeat(bytes));
    cluster.wait(10);
    return put;
  });
  for (const host of cluster.except(writer)) host.resume();
  for (const each of asked) expect(cluster.outcome(each)).toMatchObject({ quorum: 'met' });
  const puts = cluster.sends('store').filter(({ to, message }) => to === owner.id && message.reason === 'put');
  expect(puts.map(({ message }) => message.live.length)).toEqual(versions);
});

test('[OVR-1] single requests and bulk work take turns', () => {
  const cluster = ring(3);
  const writer = cluster.host(0);
  writer.feed({ type: 'pause', isPaused: true });
  for (const [at, key] of ['b1', 'b2', 'b3', 's1', 's2'].entries())
    writer.feed({ type: 'request', id: 1e6 + at, request: putOf(key), isBulk: key.startsWith('b') });
  expect(sentKeys(cluster, writer)).toEqual([]);
  writer.feed({ type: 'pause', isPaused: false });
  expect(sentKeys(cluster, writer)).toEqual(['s1', 'b1', 's2', 'b2', 'b3']);
});

test('[OVR-1] [PUT-19] puts of bulk work that have waited for their key do not hold up a single request', () => {
  const cluster = ring(3);
  const writer = cluster.host(0);
  cluster.answer(writer, { kind: 'hold', prefix: 'b' });
  for (const key of ['b1', 'b2', 'b1', 'b2']) cluster.begin(writer, key, 'a'.repeat(SHORT_BYTES));
  cluster.until(() => sentKeys(cluster, writer).length === 2, 'the first puts');
  writer.feed({ type: 'pause', isPaused: true });
  // The first puts end, and the second ones enter the window.
  cluster.wait(1000);
  writer.feed({ type: 'request', id: 1e6, request: putOf('b3') });
  const since = cluster.sent.length;
  writer.feed({ type: 'pause', isPaused: false });
  expect(sentKeys(cluster, writer, since)).toEqual(['b3', 'b1', 'b2']);
});

test('[OVR-1] [PUT-19] a put of bulk work that has waited for its key does not wait for a whole later import', () => {
  const cluster = ring(3);
  const writer = cluster.host(0);
  cluster.answer(writer, { kind: 'hold', prefix: 'key' });
  const putAll = (keys: string[]) => keys.map((key) => cluster.begin(writer, key, 'a'.repeat(SHORT_BYTES)));
  const few = ['key-a', 'key-b'];
  const many = Array.from({ length: 20 * firstLimit }, (_, at) => `key${at}`);
  const [twice, imported] = [putAll([...few, ...few]), putAll(many)];
  cluster.until(() => twice.every(({ replies }) => replies.length > 0), 'the second puts');
  expect(imported.filter(({ replies }) => replies.length > 0).length).toBeLessThan(many.length / 2);
});

describe('[OVR-1] [PUT-19] in a held prefix, where a put waits for an earlier one of its key', () => {
  function holder() {
    const cluster = ring(3);
    const writer = cluster.host(0);
    cluster.answer(writer, { kind: 'hold', prefix: 'b' });
    let id = 1e6;
    const putAll = (isBulk: boolean, keys: readonly string[]): void => {
      const value = new Uint8Array(SHORT_BYTES);
      for (const key of keys) writer.feed({ type: 'request', id: id++, request: { ...putOf(key), value }, isBulk });
    };
    return {
      single: (...keys: string[]) => putAll(false, keys),
      bulk: (...keys: string[]) => putAll(true, keys),
      hide: (hidden: boolean) => writer.feed({ type: 'hidden', hidden }),
      pause: () => writer.feed({ type: 'pause', isPaused: true }),
      /** Returns the keys that the node then sends. */
      resume(): string[] {
        const since = cluster.sent.length;
        writer.feed({ type: 'pause', isPaused: false });
        return sentKeys(cluster, writer, since);
      },
    };
  }

  test('a single put takes the bulk put of its key along', () => {
    const { single, bulk, pause, resume } = holder();
    pause();
    bulk('b1', 'b2', 'b3');
    single('b3');
    expect(resume()).toEqual(['b3', 'b1', 'b2']);
  });

  test('bulk puts that single ones take along do not hold up a single put of another key', () => {
    const { single, bulk, pause, resume } = holder();
    pause();
    bulk('b1', 'b2', 'b3');
    single('b1', 'b2', 'b3', 'b4');
    expect(resume()).toEqual(['b4', 'b1', 'b2', 'b3']);
  });

  test('a single put that has waited for its key does not pass one that waits in the window', () => {
    const { single, hide, pause, resume } = holder();
    single('b1', 'b1');
    pause();
    single('b2');
    hide(true);
    expect(resume()).toEqual(['b2', 'b1']);
  });

  test('a single put passes the bulk work that a hidden page has flushed', () => {
    const { single, bulk, hide, pause, resume } = holder();
    pause();
    bulk('b1', 'b2', 'b3', 'b1', 'b2', 'b3');
    hide(true);
    hide(false);
    single('b3');
    expect(resume()).toEqual(['b3', 'b1', 'b2']);
  });
});

test('[OVR-1] an abort drops a request that waits, unless the node has committed it', () => {
  const cluster = ring(5);
  const writer = cluster.host(0);
  const own = cluster.keyOwnedBy((owners) => owners.includes(writer));
  const foreign = cluster.keyOwnedBy((owners) => !owners.includes(writer));
  writer.feed({ type: 'pause', isPaused: true });
  const asked = [own, foreign].map((key) => cluster.begin(writer, key, key));
  cluster.wait(100);
  writer.feed({ type: 'abort', ids: asked.map(({ id }) => id) });
  writer.feed({ type: 'pause', isPaused: false });
  cluster.wait(100);
  expect(asked.map(({ replies }) => replies.map(({ kind }) => kind))).toEqual([['put'], ['done']]);
  expect(sentKeys(cluster, writer)).toEqual([own]);
});

test.each([true, false])('[OVR-1] a get passes no put of its key in the other lane (puts in bulk: %s)', (isBulk) => {
  const cluster = new Cluster(5, { isBulk, limits: { leastRoundCalls: 8 } });
  const writer = cluster.host(0);
  const key = cluster.keyOwnedBy((owners) => !owners.includes(writer));
  writer.feed({ type: 'pause', isPaused: true });
  for (const each of ['a', 'b', 'c', key]) cluster.begin(writer, each, each);
  cluster.wait(100);
  writer.feed({ type: 'request', id: 1e6, request: { kind: 'get', key, r: 0, session: nothing }, isBulk: !isBulk });
  writer.feed({ type: 'pause', isPaused: false });
  const types = cluster.sent.flatMap(({ message }) => ('key' in message && message.key === key ? message.type : []));
  expect(types).toEqual(['store', 'store', 'store', 'fetch', 'fetch']);
});
