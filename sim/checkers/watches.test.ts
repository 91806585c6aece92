import { expect, test } from 'vitest';
import { Cluster } from '../scenarios/cluster.ts';
import { AcksChecker } from './acks.ts';
import { WatchesChecker } from './watches.ts';

test('[WATCH-1] a watcher that does not hear of the final state is found', () => {
  const cluster = new Cluster(3);
  cluster.world.observe(new AcksChecker(cluster.world));
  const watches = new WatchesChecker(cluster.world, ['k']);
  watches.started(cluster.host(0));
  cluster.put(cluster.host(1), 'k', 'apple');
  cluster.wait(30_000);
  expect(watches.behind()).toEqual([]);
  // From now on, messages to the watcher are lost.
  cluster.isolate(cluster.host(0));
  cluster.put(cluster.host(1), 'k', 'pear');
  expect(watches.behind()).toHaveLength(1);
});

test('[WATCH-1] a watcher that hears of a write on no disk is found', () => {
  const cluster = new Cluster(3);
  const watches = new WatchesChecker(cluster.world, ['k']);
  watches.started(cluster.host(1));
  cluster.put(cluster.host(0), 'k', 'apple');
  // No checker has noted the commits here.
  expect(() => cluster.wait(30_000)).toThrow(/WATCH-2.*which is on no disk/);
});
