import { expect, test, vi } from 'vitest';
import { Cluster } from '../scenarios/cluster.ts';
import { allFaultKinds } from '../world/plan.ts';
import { faults } from './faults.ts';

test.each(allFaultKinds)('after the end of %s, the ring is as whole as before', (kind) => {
  const cluster = new Cluster(4);
  const { world } = cluster;
  for (let at = 0; at < 5; at++) cluster.put(cluster.host(at % 4), `key${at}`, 'apple', { w: 3 });
  const end = faults[kind].begin(world);
  expect(end).toBeDefined();
  cluster.wait(3000);
  end?.();
  // One link stays broken on purpose, and the visiting tab has closed.
  if (world.oneWay) world.network.heal();
  if (kind === 'visit') for (const host of world.hosts) if (host.state === 'down') world.start(host);
  cluster.until(
    () => world.hosts.every(({ state, joined }) => state === 'gone' || (state === 'up' && joined)),
    'all up',
  );
  cluster.until(() => cluster.agreed() && world.live().every((host) => !host.leaving), 'one ring', 120_000);
  cluster.settle();
  for (let at = 0; at < 5; at++) {
    for (const host of world.live()) expect(cluster.read(host, `key${at}`, 3)).toEqual(['apple']);
  }
  expect(world.violations).toEqual([]);
});

test.each([
  [2, 1],
  [3, 0],
])('a restored profile in a ring of %i makes a user remove %i nodes whose leave is forgotten', (size, removals) => {
  const cluster = new Cluster(size);
  const { world } = cluster;
  const [witness, leaver] = [cluster.host(0), cluster.host(1)];
  const copy = witness.disk.backup();
  world.leave(leaver);
  cluster.until(() => leaver.state === 'gone', 'the leave');
  const remove = vi.spyOn(world, 'remove');
  world.stop(witness, 'close');
  world.restore(witness, copy);
  expect(remove).toHaveBeenCalledTimes(removals);
});
