import { expect, test } from 'vitest';
import type { Message, StoreReason } from '../../src/core/message.ts';
import type { Host } from '../world/host.ts';
import { Cluster, must } from './cluster.ts';
import { bytesIn, holder, PrefixWatcher, trafficOf, valuesIn } from './prefix.fixture.ts';

const key = 'todo/a';

/** One owner, a holder that writes siblings, and a watcher. */
function typing(holds: boolean, alter = (message: Message) => message) {
  const cluster = new Cluster(3, { replication: { n: 1, r: 1, w: 1 } });
  const { network } = cluster.world;
  const send = network.send.bind(network);
  network.send = (from, to, message) => send(from, to, alter(message));
  const [writer = cluster.host(0), reader = cluster.host(0)] = cluster.others(key);
  holder(cluster, writer).until('live');
  const watcher = new PrefixWatcher(cluster, reader, 'todo/', [], holds).until('live');
  cluster.wait(1000);
  /** Returns the pushes that the letter has caused. */
  const type = (letter: string) => {
    const since = cluster.world.now;
    cluster.put(writer, key, letter);
    cluster.wait(100);
    return trafficOf(cluster, since).filter((each) => each.type === 'prefix-changed' && each.states.length > 0);
  };
  return { watcher, type };
}

test.each([true, false])('[PREFIX-15] each further sibling costs one push of one size (held: %s)', (holds) => {
  const { watcher, type } = typing(holds);
  const letters = [...'abcdefghijklmno'];
  const pushes = letters.map(type);
  expect(watcher.items).toEqual([`${key}=${letters}`]);
  expect(pushes.map((each) => [each.length, valuesIn(each)])).toEqual(letters.map(() => [1, 1]));
  const sizes = pushes.slice(1).map(bytesIn);
  expect(Math.max(...sizes) - Math.min(...sizes)).toBeLessThan(16);
});

test('[PREFIX-15] a watcher that lacks an omitted version shows no part of the state', () => {
  let isLosing = true;
  const { watcher, type } = typing(true, (message) =>
    isLosing && message.type === 'prefix-changed' ? { ...message, states: [] } : message,
  );
  type('a');
  isLosing = false;
  type('b');
  expect(watcher.log).toEqual([`${key}=a,b`]);
});

test('[PREFIX-15] [HOLD-6] a holder whose disk refuses an omitted version shows no part of the state', () => {
  const cluster = new Cluster(3, { replication: { n: 2, r: 1, w: 1 } });
  const [source, full] = cluster.owners(key) as [Host, Host];
  const old = cluster.put(source, key, 'old');
  const watcher = holder(cluster, full).until('live');
  cluster.wait(1000);
  Object.assign(full.disk, { full: true, isSteady: true, latency: 2500 });
  cluster.put(source, key, 'new', old);
  cluster.put(must(cluster.others(key)[0], 'a third node'), key, 'sibling');
  watcher.shows([`${key}=new,sibling`]);
  expect(watcher.log).not.toContain(`${key}=sibling`);
});

/**
 * An owner has the version that has replaced its old one, and lacks a sibling. Its disk refuses that version while a `store` with only the sibling
 * is on its way.
 */
test('[VER-26] a read repair replaces nothing at an owner that has lost an omitted version', () => {
  const cluster = new Cluster(3);
  const [writer, , stale] = cluster.owners(key) as [Host, Host, Host];
  const old = cluster.put(writer, key, 'old', { w: 3 });
  cluster.cut([writer], [stale]);
  cluster.put(writer, key, 'sibling');
  cluster.heal();
  Object.assign(stale.disk, { full: true, isSteady: true, latency: 100 });
  const release = holdBack(cluster, 'repair');
  cluster.put(writer, key, 'new', old);
  cluster.get(writer, key, 3);
  cluster.wait(300);
  stale.disk.full = false;
  expect(release()).toBe(1);
  expect(statesUntilSettled(cluster, stale)).toEqual([2]);
});

test('[VER-26] a copy is sent again, whole, to an owner that has lost an omitted version', () => {
  const cluster = new Cluster(2, { replication: { n: 2, r: 1, w: 1 } });
  const [writer, stale] = cluster.owners(key) as [Host, Host];
  cluster.put(writer, key, 'first', { w: 2 });
  stale.disk.full = true;
  cluster.put(writer, key, 'sibling');
  cluster.wait(50);
  stale.disk.full = false;
  const release = holdBack(cluster, 'sync');
  cluster.until(() => cluster.sends('store').some(({ message }) => message.reason === 'sync'), 'a copy');
  cluster.wipe(stale);
  expect(release()).toBeGreaterThan(0);
  expect(statesUntilSettled(cluster, stale)).toEqual([2]);
});

/** Holds back the `store` messages with this reason. The result sends them, and counts them. */
function holdBack(cluster: Cluster, reason: StoreReason): () => number {
  const { network } = cluster.world;
  const send = network.send.bind(network);
  const held: Parameters<typeof send>[] = [];
  network.send = (from, to, message) =>
    message.type === 'store' && message.reason === reason
      ? void held.push([from, to, message])
      : send(from, to, message);
  return () => {
    network.send = send;
    for (const each of held) send(...each);
    return held.length;
  };
}

/** The different numbers of siblings that the host commits from now on. */
function statesUntilSettled(cluster: Cluster, host: Host): number[] {
  const from = cluster.committed.length;
  cluster.settle();
  const writes = cluster.committed.slice(from).flatMap(({ node, batch }) => (node === host.id ? batch.writes : []));
  return [...new Set(writes.flatMap((write) => (write.kind === 'key' ? (write.entry?.live.length ?? []) : [])))];
}
