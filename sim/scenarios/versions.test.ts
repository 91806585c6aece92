/**
 * The names of writes: a writer, and the number of its write to that key ([VER-1]). If two writes have one name, the
 * log of the world reports it.
 */
import { expect, test } from 'vitest';
import { Cluster } from './cluster.ts';

test('[VER-1] a node counts its writes of each key from 1', () => {
  const cluster = new Cluster(3);
  const host = cluster.host(0);
  const { actor } = cluster.view(host).self;
  for (const key of ['a', 'b', 'a']) cluster.put(host, key, key);
  expect(cluster.dots(host, 'a')).toEqual([`${actor}:1`, `${actor}:2`]);
  expect(cluster.dots(host, 'b')).toEqual([`${actor}:1`]);
});

test('[VER-1] a node that is opened again has another name, and hides no write of its earlier one', () => {
  const cluster = new Cluster(3);
  const host = cluster.host(0);
  cluster.freeze(host);
  cluster.begin(host, 'cart', 'lost on its own disk');
  cluster.until(() => cluster.dots(cluster.host(1), 'cart').length > 0, 'another replica to have it');
  cluster.thaw(host);
  const { actor } = cluster.view(host).self;
  cluster.crash(host);
  cluster.restart(host);
  expect(cluster.view(host).self.actor).not.toBe(actor);
  cluster.put(host, 'cart', 'pear');
  cluster.settle();
  expect(cluster.read(host, 'cart', 3).toSorted()).toEqual(['lost on its own disk', 'pear']);
});

test('[VER-1] a node whose database was wiped, or replaced by an older copy, hides no write either', () => {
  const cluster = new Cluster(3);
  const host = cluster.host(0);
  cluster.put(host, 'cart', 'apple', { w: 3 });
  const older = host.disk.backup();
  cluster.put(host, 'cart', 'pear', { w: 3 });
  cluster.crash(host);
  cluster.world.restore(host, older);
  cluster.world.start(host);
  cluster.until(() => host.joined, 'it to be back');
  cluster.put(host, 'cart', 'plum', { w: 1 });
  // Until then, the wipe would destroy the only copy.
  cluster.until(() => cluster.dots(cluster.host(1), 'cart').length === 3, 'another replica to have it');
  cluster.wipe(host);
  cluster.put(host, 'cart', 'fig');
  cluster.settle();
  expect(cluster.read(host, 'cart', 3).toSorted()).toEqual(['apple', 'fig', 'pear', 'plum']);
});

test('[VER-11] a node that has written more keys than it counts goes on under another name', () => {
  const cluster = new Cluster(3, { limits: { countedKeys: 10 } });
  const host = cluster.host(0);
  const { actor } = cluster.view(host).self;
  for (let i = 0; i < 25; i++) cluster.put(host, `key${i % 13}`, `${i}`, cluster.get(host, `key${i % 13}`));
  expect(cluster.view(host).self.actor).not.toBe(actor);
  cluster.settle();
  for (let i = 12; i < 25; i++) expect(cluster.read(host, `key${i % 13}`, 3)).toEqual([`${i}`]);
});
