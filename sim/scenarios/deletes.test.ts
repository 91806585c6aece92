/** Deletes: a key that was deleted has a state like any other, without a version in it. */
import { expect, test } from 'vitest';
import { covers } from '../../src/core/dynamo/version/seen.ts';
import { Cluster } from './cluster.ts';

/** A ring whose owners of the cart have an apple in it. */
function withApple() {
  const cluster = new Cluster(5);
  const roles = cluster.roles('cart');
  cluster.put(roles.first, 'cart', 'apple', { w: 3 });
  return { cluster, ...roles };
}

test('[DEL-1] a get of a deleted key finds no value, and a context that covers the deleted one', () => {
  const { cluster, outsider } = withApple();
  const [apple] = cluster.get(outsider, 'cart').siblings;
  cluster.put(outsider, 'cart', undefined, cluster.get(outsider, 'cart'));
  const { siblings, context, quorum } = cluster.get(outsider, 'cart');
  expect([siblings, quorum]).toEqual([[], 'met']);
  expect(apple && covers(context.seen, apple.dot)).toBe(true);
});

test('[DEL-1] a put with the context of a deleted key makes the key again', () => {
  const { cluster, first, second } = withApple();
  cluster.put(first, 'cart', undefined, cluster.get(first, 'cart'));
  cluster.put(second, 'cart', 'pear', cluster.get(second, 'cart'));
  cluster.settle();
  expect(cluster.read(first, 'cart', 3)).toEqual(['pear']);
});

test('[DEL-1] a put that the deleter has not seen survives the delete', () => {
  const { cluster, first, second } = withApple();
  const seen = cluster.get(first, 'cart');
  cluster.put(second, 'cart', 'pear', seen);
  cluster.put(first, 'cart', undefined, seen);
  cluster.settle();
  for (const host of cluster.hosts) expect(cluster.read(host, 'cart', 3)).toEqual(['pear']);
});

test('[DEL-1] a delete replaces the writes that it has seen, even if they arrive later', () => {
  const cluster = new Cluster(5);
  const { first, second, third } = cluster.roles('cart');
  for (const other of [second, third]) cluster.world.network.slow(first.id, other.id, 300);
  const { context } = cluster.put(first, 'cart', 'apple', { w: 1 });
  cluster.put(second, 'cart', undefined, { context });
  cluster.wait(1000);
  cluster.settle();
  for (const host of cluster.hosts) expect(cluster.read(host, 'cart', 3)).toEqual([]);
});

test('[DEL-1] an owner that was away during a delete does not bring the value back', () => {
  const { cluster, first, third } = withApple();
  cluster.crash(third);
  cluster.put(first, 'cart', undefined, cluster.get(first, 'cart'));
  cluster.restart(third);
  cluster.settle();
  for (const r of [1, 3]) expect(cluster.read(third, 'cart', r)).toEqual([]);
});
