/**
 * Wrong claims of a member about the ring. No history that peers accept may keep other members from changing it
 * ([MEM-13]).
 */
import { describe, expect, test } from 'vitest';
import { checkpoint, foldHistory } from '../../src/core/dynamo/ring/fold.ts';
import { digestOf, type RingEvent, type Stamp } from '../../src/core/dynamo/ring/history.ts';
import { limits } from '../../src/core/limits.ts';
import type { Host } from '../world/host.ts';
import { Cluster } from './cluster.ts';

const ghost = 'xxxxxxxxxxxx';

/** The last member sends this to that one. */
function tell(cluster: Cluster, host: Host | undefined, ...events: readonly RingEvent[]): void {
  host?.feed({ type: 'message', from: cluster.host(4).id, message: { type: 'history', events } });
}

/** It also claims to know nothing else. */
function believes(cluster: Cluster, host: Host, ...events: readonly RingEvent[]): void {
  const status = {
    stored: true,
    extras: [],
    hints: [],
    hidden: false,
    leaves: false,
    uptime: 0,
    digest: digestOf(events),
  };
  host.feed({ type: 'message', from: cluster.host(4).id, message: { type: 'status', ...status } });
  tell(cluster, host, ...events);
}

const tables = (cluster: Cluster): number =>
  new Set(cluster.world.live().map((host) => cluster.view(host).ring.hash)).size;

describe('a stamp after which no higher one is possible', () => {
  const last: Stamp = [limits.lamportMax, ghost];
  const lies: readonly RingEvent[] = [
    { stamp: last, kind: 'leave', node: ghost },
    { stamp: last, kind: 'found', partitions: 8, n: 3, r: 2, w: 2 },
    { stamp: last, kind: 'join', node: ghost, weight: 1, zone: '' },
  ];

  test.each(lies)('[MEM-13] is taken by no member ($kind)', (lie) => {
    const cluster = new Cluster(5);
    for (const host of cluster.hosts.slice(0, 4)) believes(cluster, host, lie);
    cluster.settle();
    cluster.crash(cluster.host(4));
    expect(cluster.answer(cluster.host(3), { kind: 'remove', node: cluster.host(4).id })).toEqual({ kind: 'done' });
    cluster.until(() => tables(cluster) === 1, 'one table');
    expect(cluster.status(cluster.host(0), cluster.host(4))).toBe('left');
    expect(cluster.join().joined).toBe(true);
  });

  test('[MEM-2] is given up by a new node that believed it when it meets the others', () => {
    const cluster = new Cluster(5);
    const host = cluster.world.addHost();
    cluster.world.start(host);
    // No node believes any event of a history that leaves no room at all.
    const stamp: Stamp = [Math.floor(0.8 * limits.lamportMax), ghost];
    believes(cluster, host, { stamp, kind: 'leave', node: ghost });
    expect(host.core?.view().ring.history).toBe(1);
    cluster.until(() => host.joined && tables(cluster) === 1, 'one table');
  });
});

test('[RING-2] [MEM-6] invented members that fill the history go out after a while', () => {
  const cluster = new Cluster(5, { limits: { historyEvents: 400, historyReserve: 10 }, times: { outAfter: 20_000 } });
  cluster.put(cluster.host(0), 'cart', 'apple', { w: 3 });
  const lamport = cluster.host(0).disk.history.at(-1)?.stamp[0] ?? 0;
  const ghosts = Array.from({ length: 385 }, (_, at): RingEvent => {
    const node = `ghost${String.fromCharCode(97 + Math.floor(at / 26), 97 + (at % 26))}aaaaa`;
    return { stamp: [lamport + 1 + at, node], kind: 'join', node, weight: 1, zone: '' };
  });
  tell(cluster, cluster.host(0), ...ghosts);
  const count = (): number => cluster.view(cluster.host(1)).members.filter(({ status }) => status !== 'out').length;
  cluster.until(() => count() > 385, 'all to believe it');
  cluster.crash(cluster.host(4));
  expect(cluster.read(cluster.host(1), 'cart', 1)).toEqual(['apple']);
  cluster.until(() => count() <= 5, 'them to be out', 300_000);
  expect(cluster.join().joined).toBe(true);
  expect(cluster.read(cluster.host(1), 'cart', 3)).toEqual(['apple']);
});

test.each([-1, 0])(
  '[RING-2] a checkpoint that deals out partitions unfairly is dealt out again (owner %i)',
  (owner) => {
    const cluster = new Cluster(5);
    cluster.until(() => foldHistory(cluster.host(0).disk.history).members.size === 5, 'the joins on disk');
    const [known] = checkpoint(cluster.host(0).disk.history);
    if (known?.kind !== 'checkpoint') throw new Error('a checkpoint');
    // A later event, so that it counts.
    const stamp: Stamp = [known.stamp[0] + 1, ghost];
    tell(cluster, cluster.host(0), { ...known, stamp, owners: known.owners.map(() => owner) });
    cluster.until(() => tables(cluster) === 1, 'one table');
    expect(new Set(cluster.view(cluster.host(0)).ring.owners)).toEqual(new Set(cluster.hosts.map(({ id }) => id)));
  },
);
