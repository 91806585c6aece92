/**
 * Keys with many writers: messages name only the last writers. Nodes that do not know the others are told about them
 * ([VER-9]).
 */
import { expect, test } from 'vitest';
import { joinSeen, type Sighting } from '../../src/core/dynamo/version/seen.ts';
import type { Host } from '../world/host.ts';
import { Cluster, type PutOptions } from './cluster.ts';

/** All nodes have written the key, one after the other. The next write names only one of them. */
function written() {
  const cluster = new Cluster(6, { limits: { writersTold: 1 } });
  for (const host of cluster.hosts) update(cluster, host, host.id);
  cluster.settle();
  return { cluster, ...cluster.roles('cart') };
}

/** Each write is a second later than the last one. */
function update(cluster: Cluster, host: Host, value: string) {
  cluster.wait(1000);
  return cluster.put(host, 'cart', value, { ...cluster.get(host, 'cart'), w: 3 });
}

const refusals = (cluster: Cluster, since: number) => cluster.sends('refused', since).map(({ from }) => from);

test('[VER-9] a put names the last writers, and no owner asks for more', () => {
  const { cluster, outsider } = written();
  const since = cluster.world.now;
  expect(update(cluster, outsider, 'apple').quorum).toBe('met');
  expect(cluster.sends('store', since).map(({ message }) => message.seen.length)).toEqual([2, 2, 2]);
  expect(refusals(cluster, since)).toEqual([]);
});

/** A reader's context that covers more than the owners have: they have missed the writes of three other nodes. */
const ahead = ({ context }: ReturnType<Cluster['get']>): PutOptions => {
  const missed = ['a', 'b', 'c'].map((name): Sighting => [name.repeat(10), 0, [1, 2]]);
  return { context: { ...context, seen: joinSeen(context.seen, missed) }, w: 3 };
};

test('[VER-9] owners that have missed writes ack after they were told all that the writer had seen', () => {
  const { cluster, first, outsider } = written();
  const options = ahead(cluster.get(first, 'cart', 3));
  const since = cluster.world.now;
  const { acks, context } = cluster.put(outsider, 'cart', 'apple', options);
  const owners = cluster.owners('cart');
  expect(acks.toSorted()).toEqual(owners.map(({ id }) => id).toSorted());
  expect(refusals(cluster, since).toSorted()).toEqual(acks.toSorted());
  for (const { disk } of owners) expect(disk.entry('cart')?.seen).toEqual(context.seen);
});

test('[VER-9] two writes at the same time stand side by side at each owner', () => {
  const { cluster, first, spare, outsider } = written();
  const context = cluster.get(first, 'cart', 3);
  const puts = [spare, outsider].map((host) => cluster.begin(host, 'cart', host.id, { ...context, w: 3 }));
  for (const put of puts) expect(cluster.outcome(put)).toMatchObject({ ok: true, quorum: 'met' });
  for (const owner of cluster.owners('cart')) expect(cluster.onDisk(owner, 'cart')).toHaveLength(2);
});

test('[VER-9] a writer that goes when one owner has asked for more leaves its write to the others', () => {
  const { cluster, first, second, third, outsider } = written();
  const options = cluster.get(first, 'cart', 3);
  // The third owner has seen a write that the others do not know yet.
  cluster.cut([third], [first, second]);
  cluster.put(third, 'cart', 'pear', { ...options, w: 1 });
  cluster.heal();
  const since = cluster.world.now;
  cluster.begin(outsider, 'cart', 'apple', options);
  cluster.until(() => refusals(cluster, since).length > 0, 'an owner to ask for more');
  const arrived = () => cluster.arrivals('store', since).filter(({ from }) => from === outsider.id);
  cluster.until(() => arrived().some(({ to }) => to !== third.id), 'the write to reach another owner');
  cluster.cut([outsider], [third]);
  cluster.crash(outsider);
  cluster.settle();
  expect(cluster.read(third, 'cart', 3).toSorted()).toEqual(['apple', 'pear']);
});

test('[VER-9] a reader is not told again what its node or session has seen', () => {
  const { cluster, first, outsider } = written();
  const session = cluster.get(outsider, 'cart', 3).context;
  const since = cluster.world.now;
  for (const got of [cluster.get(first, 'cart', 3), cluster.get(outsider, 'cart', 3, session)])
    expect(got).toMatchObject({ quorum: 'met', context: session });
  const answers = cluster.sends('fetched', since).filter(({ from, to }) => from !== to);
  expect(new Set(answers.map(({ message }) => message.seen.length))).toEqual(new Set([0]));
});

test('[VER-9] a watcher is told only the news, or everything if it has missed some', () => {
  const { cluster, first, second, third, spare, outsider } = written();
  const watching = cluster.watch(outsider, 'cart');
  cluster.until(() => cluster.arrivals('changed').length === 3, 'the first state of each owner');
  const told = (since: number) => cluster.sends('changed', since).map(({ message }) => message.seen.length);
  const since = cluster.world.now;
  update(cluster, first, 'apple');
  cluster.until(() => watching.latest()?.join() === 'apple', 'the watcher to see it');
  expect(Math.max(...told(since))).toBe(2);
  cluster.cut([first, second, third], [outsider], 'filter', true);
  for (const host of [second, spare]) update(cluster, host, host.id);
  cluster.heal();
  const healed = cluster.world.now;
  update(cluster, first, 'pear');
  cluster.until(() => watching.latest()?.join() === 'pear', 'the watcher to see the last');
  expect(Math.max(...told(healed))).toBeGreaterThan(2);
});
