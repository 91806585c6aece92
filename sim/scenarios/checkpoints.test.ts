/** Both sides of a network partition change the ring, and the checkpoint of one side replaces the events of the other. */
import { describe, expect, test } from 'vitest';
import { type RingSettings, ringTimesOf } from '../../src/core/config.ts';
import { checkpointOf } from '../../src/core/dynamo/ring/history.ts';
import type { Host } from '../world/host.ts';
import { Cluster } from './cluster.ts';

const setup = { limits: { historyLength: 4 }, times: { outAfter: 5000 } };

function configure(cluster: Cluster, host: Host, changes: Partial<RingSettings> = {}): void {
  const { n, r, w, times } = cluster.view(host).ring;
  cluster.answer(host, { kind: 'configure', config: { n, r, w, times: ringTimesOf(times), ...changes } });
}

/** Adds events that change nothing, and waits until the host has folded the first of them. */
function fold(cluster: Cluster, host: Host, events: number): void {
  const before = host.disk.history.at(-1)?.stamp[0] ?? 0;
  const stranger = 'zzzzzzzzzzzz';
  for (let i = 0; i < events; i++) cluster.answer(host, { kind: 'remove', node: stranger });
  const foldedUpTo = (): number => checkpointOf(host.disk.history)?.stamp[0] ?? 0;
  cluster.until(() => foldedUpTo() > before + events - setup.limits.historyLength, 'the checkpoint');
}

/** Three nodes on one side and two on the other. Each side has voted the other one out. */
function partitioned() {
  const cluster = new Cluster(5, setup);
  const [stayer, leaver, remote] = [cluster.host(0), cluster.host(2), cluster.host(3)];
  const near = cluster.hosts.slice(0, 3);
  const far = cluster.hosts.slice(3);
  cluster.cut(near, far);
  const areOut = (hosts: readonly Host[], at: Host) => hosts.every((host) => cluster.status(at, host) === 'out');
  cluster.until(() => areOut(far, stayer) && areOut(near, remote), 'both sides to go on alone');
  return { cluster, stayer, leaver, remote };
}

function heal(cluster: Cluster): void {
  cluster.heal();
  const isMemberEverywhere = (host: Host) => cluster.world.live().every((at) => cluster.status(at, host) === 'up');
  cluster.until(() => cluster.agreed() && cluster.world.live().every(isMemberEverywhere), 'one ring');
}

describe.each([
  ['has not folded it', 0],
  ['has folded it as well', 5],
])('after the checkpoint of the other side has dropped an event, and its own side %s', (_, events) => {
  test.each(['leave', 'remove'])('[RING-16] a node stays gone after its %s', (kind) => {
    const { cluster, stayer, leaver, remote } = partitioned();
    if (kind === 'leave') cluster.answer(leaver, { kind: 'leave' });
    else cluster.answer(stayer, { kind: 'remove', node: leaver.id });
    cluster.world.destroy(leaver, 'handed-over');
    if (events > 0) fold(cluster, stayer, events);
    fold(cluster, remote, 20);
    heal(cluster);
    for (const host of cluster.world.live()) expect(cluster.status(host, leaver)).toMatch(/left|unknown/);
  });

  test('[RING-16] the last change of the settings holds', () => {
    const { cluster, stayer, remote } = partitioned();
    configure(cluster, stayer, { r: 1 });
    if (events > 0) fold(cluster, stayer, events);
    fold(cluster, remote, 20);
    heal(cluster);
    for (const host of cluster.world.live()) expect(cluster.view(host).ring.r).toBe(1);
  });
});

test('[RING-16] a node that comes back with an old history repeats no event that later ones have undone', () => {
  const cluster = new Cluster(5, setup);
  const [stayer, rejoiner, sleeper] = [cluster.host(0), cluster.host(1), cluster.host(2)];
  configure(cluster, stayer, { r: 1 });
  cluster.crash(rejoiner);
  cluster.answer(stayer, { kind: 'remove', node: rejoiner.id });
  cluster.wait(1000);
  cluster.crash(sleeper);
  cluster.restart(rejoiner);
  configure(cluster, stayer, { r: 3 });
  cluster.crash(rejoiner);
  cluster.until(() => cluster.status(stayer, rejoiner) === 'out', 'the second absence');
  fold(cluster, stayer, 10);
  cluster.restart(sleeper);
  cluster.wait(3000);
  expect(cluster.status(sleeper, rejoiner)).toBe('out');
  expect(cluster.view(sleeper).ring.r).toBe(3);
});
