import { describe, expect, test } from 'vitest';
import type { Times } from '../../src/core/config.ts';
import type { Host } from '../world/host.ts';
import { Cluster, type Watching } from './cluster.ts';

const sorted = (values: string[] | undefined): string[] => (values ?? []).toSorted();

/** A watcher has heard of a value, and is cut off while the key is deleted. */
function missedDelete(times: Partial<Times>): { cluster: Cluster; first: Host; watching: Watching } {
  const cluster = new Cluster(5, { times });
  const { first, outsider } = cluster.roles('cart');
  const watching = cluster.watch(outsider, 'cart');
  cluster.put(first, 'cart', 'apple', { w: 3 });
  cluster.until(() => watching.latest()?.join() === 'apple', 'the value');
  cluster.isolate(outsider, 'wall');
  cluster.put(first, 'cart', undefined, { ...cluster.get(first, 'cart'), w: 3 });
  return { cluster, first, watching };
}

describe('a watcher', () => {
  test('[WATCH-1] is told what is there, and each new version', () => {
    const cluster = new Cluster(5);
    const { first, second, outsider } = cluster.roles('cart');
    cluster.put(first, 'cart', 'apple');
    const watching = cluster.watch(outsider, 'cart');
    cluster.until(() => sorted(watching.latest()).join() === 'apple', 'what is there', 500);
    cluster.put(second, 'cart', 'pear', cluster.get(second, 'cart'));
    cluster.until(() => sorted(watching.latest()).join() === 'pear', 'the new version', 500);
    cluster.put(second, 'cart', undefined, cluster.get(second, 'cart'));
    cluster.until(() => watching.latest()?.length === 0, 'the delete', 500);
  });

  test('[WATCH-2] is told only of what is on disk', () => {
    const cluster = new Cluster(3);
    const [a, b] = [cluster.host(0), cluster.host(1)];
    const watching = cluster.watch(b, 'cart');
    for (const host of cluster.hosts) cluster.freeze(host);
    cluster.begin(a, 'cart', 'apple');
    cluster.until(() => cluster.dots(b, 'cart').length > 0, 'the write to arrive');
    cluster.wait(1000);
    expect(watching.latest() ?? []).toEqual([]);
  });

  test.each([1, 2, 4, 8])('[WATCH-2] loads a long sibling without a write that came %i ms after it', (ms) => {
    const cluster = new Cluster(1, { limits: { answerBytes: 2 } });
    const host = cluster.host(0);
    const { context } = cluster.put(host, 'cart', 'apple');
    const watching = cluster.watch(host, 'cart');
    cluster.until(() => watching.latest()?.join() === 'apple', 'the first version');
    cluster.begin(host, 'cart', 'pear');
    cluster.wait(ms);
    cluster.begin(host, 'cart', 'plum', { context });
    cluster.until(() => watching.latest()?.includes('plum') === true, 'the replacement');
    expect(cluster.onDisk(host, 'cart')).toEqual(cluster.dots(host, 'cart'));
  });

  for (const how of ['filter', 'wall'] as const) {
    test(`[WATCH-3] is told the final state after a cut (${how}) that outlasts its leases`, () => {
      const cluster = new Cluster(5);
      const { first, outsider } = cluster.roles('cart');
      const watching = cluster.watch(outsider, 'cart');
      cluster.put(first, 'cart', 'apple');
      cluster.until(() => watching.latest()?.join() === 'apple', 'the first version');
      cluster.isolate(outsider, how);
      cluster.wait(15_000);
      cluster.put(first, 'cart', 'pear', cluster.get(first, 'cart'));
      cluster.wait(15_000);
      expect(watching.latest()).toEqual(['apple']);
      cluster.heal();
      cluster.until(() => watching.latest()?.join() === 'pear', 'the final state', 10_000);
    });
  }

  test('[WATCH-1] is told a write that only fallback nodes have', () => {
    const cluster = new Cluster(5);
    const { first, second, third, spare, outsider } = cluster.roles('cart');
    const watching = cluster.watch(outsider, 'cart');
    cluster.wait(100);
    for (const owner of [first, second, third]) cluster.crash(owner);
    cluster.put(spare, 'cart', 'apple');
    cluster.until(() => watching.latest()?.join() === 'apple', 'the write to the fallback nodes', 1000);
  });

  test('[WATCH-1] turns to fallback nodes as soon as the owners have said goodbye', () => {
    const cluster = new Cluster(5);
    const { first, second, third, spare, outsider } = cluster.roles('cart');
    const watching = cluster.watch(outsider, 'cart');
    cluster.wait(100);
    const since = cluster.world.now;
    for (const owner of [first, second, third]) cluster.world.stop(owner, 'close');
    for (const host of [spare, outsider]) {
      cluster.until(
        () => [first, second, third].every((owner) => cluster.status(host, owner) !== 'up'),
        'the goodbyes',
      );
    }
    cluster.put(spare, 'cart', 'apple');
    cluster.until(() => watching.latest()?.join() === 'apple', 'the write to the fallback nodes');
    expect(cluster.world.now - since).toBeLessThan(1000);
  });

  test('[WATCH-1] follows its key to new owners', () => {
    const cluster = new Cluster(4);
    const key = 'cart';
    const watching = cluster.watch(cluster.host(0), key);
    for (let i = 0; i < 6; i++) {
      cluster.join();
      cluster.settle();
    }
    const [owner] = cluster.owners(key);
    if (owner === undefined) throw new Error('there are owners');
    cluster.put(owner, key, 'apple');
    cluster.until(() => watching.latest()?.join() === 'apple', 'the write at the new owner', 500);
  });

  test('[WATCH-1] is told the writes of both halves of a split', () => {
    const cluster = new Cluster(5);
    const { first, second, outsider } = cluster.roles('cart');
    const watching = cluster.watch(outsider, 'cart');
    cluster.cut([first], cluster.except(first));
    cluster.wait(4000);
    cluster.put(first, 'cart', 'apple');
    cluster.put(second, 'cart', 'pear');
    cluster.heal();
    cluster.until(() => sorted(watching.latest()).join() === 'apple,pear', 'both halves’ writes', 15_000);
  });

  test.each([
    ['no value', undefined, ''],
    ['the next value', 'pear', 'pear'],
  ])('[WATCH-1] [DEL-2] that missed a delete shows %s after it', (_, later, shown) => {
    const { cluster, first, watching } = missedDelete({});
    cluster.wait(30_000);
    if (later !== undefined) cluster.put(first, 'cart', later, { w: 3 });
    cluster.heal();
    cluster.until(() => watching.latest()?.join() === shown, 'the final state', 10_000);
  });

  test('[WATCH-1] [DEL-2] drops the value if it missed the delete until that was forgotten', () => {
    const { cluster, watching } = missedDelete({ day: 5000, reapMemory: 5000, alive: 1000 });
    const isForgotten = () => cluster.owners('cart').every((owner) => owner.disk.entry('cart') === undefined);
    cluster.until(isForgotten, 'the delete to be forgotten', 120_000);
    expect(watching.latest()).toEqual(['apple']);
    cluster.heal();
    cluster.until(() => watching.latest()?.length === 0, 'the final state', 20_000);
  });

  test('[WATCH-1] goes back to the older value if the only member with a newer one is removed', () => {
    const cluster = new Cluster(5, { limits: { hintBytes: 0 } });
    const { first, second, outsider } = cluster.roles('cart');
    const watching = cluster.watch(outsider, 'cart');
    cluster.put(first, 'cart', 'apple', { w: 3 });
    cluster.cut([first], cluster.except(first, outsider));
    cluster.wait(4000);
    cluster.put(first, 'cart', 'pear', { ...cluster.get(first, 'cart'), w: 1 });
    cluster.until(() => watching.latest()?.join() === 'pear', 'what it alone has');
    cluster.crash(first);
    cluster.wait(30_000);
    expect(watching.latest()).toEqual(['pear']);
    cluster.ask(second, { kind: 'remove', node: first.id });
    cluster.until(() => watching.latest()?.join() === 'apple', 'what the others have', 20_000);
  });

  test('[WATCH-1] goes back to what is left if the only owner has lost a value', () => {
    const cluster = new Cluster(2, { replication: { n: 1, r: 1, w: 1 } });
    const [owner] = cluster.owners('cart');
    if (owner === undefined) throw new Error('there is an owner');
    const [outsider] = cluster.except(owner);
    if (outsider === undefined) throw new Error('there is another one');
    const watching = cluster.watch(outsider, 'cart');
    cluster.put(owner, 'cart', 'apple');
    cluster.until(() => watching.latest()?.join() === 'apple', 'the value');
    // So the value is not in memory.
    cluster.crash(owner);
    cluster.restart(owner);
    for (let tries = 0; tries < 50 && !owner.disk.hasLost('cart'); tries++) owner.disk.rot();
    cluster.until(() => watching.latest()?.length === 0, 'what is left', 60_000);
  });

  test('[WATCH-1] costs leases alone while nothing changes', () => {
    const cluster = new Cluster(5);
    const { first, outsider } = cluster.roles('cart');
    cluster.put(first, 'cart', 'apple', { w: 3 });
    cluster.watch(outsider, 'cart');
    cluster.settle();
    cluster.wait(10_000);
    const since = cluster.world.now;
    cluster.wait(20_000);
    expect(cluster.sends('watch', since).length).toBeGreaterThan(9);
    expect(cluster.sends('changed', since)).toEqual([]);
  });

  test('[WATCH-1] is told nothing after its end', () => {
    const cluster = new Cluster(5);
    const { first, outsider } = cluster.roles('cart');
    const watching = cluster.watch(outsider, 'cart');
    cluster.wait(100);
    cluster.ask(outsider, { kind: 'unwatch', watch: watching.id });
    cluster.wait(100);
    const since = cluster.world.now;
    cluster.put(first, 'cart', 'apple');
    cluster.wait(20_000);
    expect(watching.latest() ?? []).toEqual([]);
    expect([...cluster.sends('changed', since), ...cluster.sends('watch', since)]).toEqual([]);
  });
});

test('[WATCH-1] [VER-5] a watcher can replace a key with many writers by the context that it was told', () => {
  const cluster = new Cluster(5, { limits: { writersMax: 10 } });
  const { first, outsider } = cluster.roles('cart');
  const asked = cluster.ask(outsider, { kind: 'watch', key: 'cart' });
  for (let load = 0; load < 20; load++) {
    cluster.put(first, 'cart', `load ${load}`, { ...cluster.get(first, 'cart'), w: 3 });
    cluster.wait(15_000);
    cluster.world.stop(first, 'crash');
    cluster.restart(first);
  }
  cluster.wait(5000);
  const reply = asked.replies.at(-1);
  if (reply?.kind !== 'watch') throw new Error('nothing was watched');
  const { context } = reply.outcome;
  // Ten writers, and those of the minute before them.
  expect(context.seen.length).toBeLessThanOrEqual(15);
  cluster.put(outsider, 'cart', 'by the watcher', { context });
  cluster.settle();
  expect(cluster.read(first, 'cart', 3)).toEqual(['by the watcher']);
});
