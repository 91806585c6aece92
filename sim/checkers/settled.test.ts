import { expect, test } from 'vitest';
import { Clients } from '../load/clients.ts';
import { Cluster } from '../scenarios/cluster.ts';
import { unsettled } from './settled.ts';

test('[AE-1] a ring is not at rest until a node that is gone for good is removed', () => {
  const cluster = new Cluster(5);
  const clients = new Clients(cluster.world);
  const dead = cluster.host(4);
  const other = cluster.host(0);
  for (let i = 0; i < 20; i++) cluster.put(other, `key${i}`, 'apple');
  cluster.settle();
  expect(unsettled(cluster.world, clients)).toEqual([]);
  cluster.world.destroy(dead, 'removed');
  cluster.until(() => cluster.status(other, dead) === 'unreachable', 'the silence to be noticed');
  expect(unsettled(cluster.world, clients)).toMatchObject([{ checker: 'join' }]);
  const sent = () => cluster.world.live().reduce((sum, host) => sum + cluster.view(host).repair.sent, 0);
  const before = sent();
  cluster.answer(other, { kind: 'remove', node: dead.id });
  cluster.settle();
  expect(sent()).toBeGreaterThan(before);
  expect(unsettled(cluster.world, clients)).toEqual([]);
});

test('[VER-8] a ring is not at rest until members that a liar has made up are removed', () => {
  const cluster = new Cluster(3);
  const clients = new Clients(cluster.world);
  const liar = cluster.host(0);
  const other = cluster.host(1);
  cluster.settle();
  expect(unsettled(cluster.world, clients)).toEqual([]);
  const last = other.disk.history.at(-1)?.stamp[0] ?? 0;
  const join = { stamp: [last + 1, liar.id], kind: 'join', node: 'ghost2222222', weight: 1, zone: 'ghost' } as const;
  cluster.world.lie(liar.id, other.id, { type: 'history', events: [...other.disk.history, join] });
  cluster.until(() => cluster.view(liar).members.length === 4 && cluster.agreed(), 'all to believe it');
  expect(unsettled(cluster.world, clients)).toMatchObject([{ checker: 'join' }]);
  cluster.answer(other, { kind: 'remove', node: 'ghost2222222' });
  cluster.settle();
  expect(unsettled(cluster.world, clients)).toEqual([]);
});
