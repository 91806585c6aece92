/** A partition changes its owners while a hand-over or a comparison of it is under way. */
import { describe, expect, test } from 'vitest';
import { defaultTimes, ringTimesOf } from '../../src/core/config.ts';
import type { Message } from '../../src/core/message.ts';
import type { Host } from '../world/host.ts';
import { Cluster, must } from './cluster.ts';

function setCopies(cluster: Cluster, host: Host, n: number): void {
  cluster.ask(host, { kind: 'configure', config: { n, r: 1, w: 1, times: ringTimesOf(defaultTimes) } });
}

/** Two nodes own the key. With N = 1, only `heir` does. `old` has the smaller id, so it begins their comparisons. */
function twoOwners() {
  const cluster = new Cluster(2, { replication: { n: 2, r: 1, w: 1 }, partitions: 2 });
  const [old, heir] = [cluster.host(0), cluster.host(1)];
  const keys = Array.from({ length: 20 }, (_, at) => `key${at}`).filter((key) => cluster.owners(key)[0] === heir);
  const key = must(keys[0], 'a key of the heir');
  cluster.put(old, key, 'apple', { w: 2 });
  cluster.settle();
  return { cluster, old, heir, key, neighbour: must(keys[1], 'another key of its partition') };
}

describe('if a partition comes back while the old owner’s disk still removes it', () => {
  function removing() {
    const { cluster, old, heir, key } = twoOwners();
    setCopies(cluster, heir, 1);
    cluster.until(() => cluster.view(old).ring.n === 1, 'the new ring');
    old.disk.latency = 3000;
    cluster.until(() => cluster.dots(old, key).length === 0, 'the old owner to drop the key');
    cluster.thaw(old);
    expect(cluster.onDisk(old, key)).toHaveLength(1);
    return { cluster, old, heir, key };
  }

  test('[XFER-1] a leaver hands its keys back', () => {
    const { cluster, old, heir, key } = removing();
    cluster.world.leave(heir);
    cluster.until(() => heir.state === 'gone', 'the leave');
    cluster.settle();
    expect(cluster.read(old, key)).toEqual(['apple']);
  });

  test('[XFER-1] [GET-6] a get finds its keys', () => {
    const { cluster, old, heir, key } = removing();
    setCopies(cluster, heir, 2);
    cluster.wait(200);
    expect(cluster.read(old, key)).toEqual(['apple']);
  });
});

describe('a comparison that began before the node', () => {
  test('[XFER-10] [STO-1] lost a partition does not let it drop the keys', () => {
    const { cluster, old, heir, key } = twoOwners();
    const since = cluster.world.now + 1;
    cluster.world.network.slow(heir.id, old.id, 300);
    cluster.until(() => cluster.sends('compared', since).length > 0, 'an answer between the two owners');
    setCopies(cluster, old, 1);
    cluster.until(() => cluster.dots(old, key).length === 0, 'the old owner to drop the key');
    // Only a strict comparison makes the heir flush its disk.
    const asked = cluster.arrivals('compare', since).filter(({ to }) => to === heir.id);
    expect(asked.map(({ message }) => message.strict)).toContain(true);
  });

  test('[XFER-10] [GET-6] gained a partition does not make it complete', () => {
    const { cluster, old, heir, key, neighbour } = twoOwners();
    cluster.isolate(old);
    cluster.put(old, key, 'pear');
    setCopies(cluster, heir, 1);
    cluster.put(heir, neighbour, 'plum');
    cluster.wait(100);
    const since = cluster.world.now;
    cluster.heal();
    cluster.world.network.slow(heir.id, old.id, 300);
    cluster.until(() => cluster.dots(heir, key).length === 2, 'the hand-over to bring the pear');
    setCopies(cluster, old, 2);
    cluster.until(() => cluster.arrivals('stored', since).some(({ to }) => to === old.id), 'the hand-over to end');
    expect(cluster.dots(old, neighbour)).toEqual([]);
    expect(cluster.read(old, neighbour)).toEqual(['plum']);
  });

  test('[XFER-10] [GET-6] lost and regained a partition does not make it complete, if the peer began it', () => {
    const { cluster, old, heir, key } = twoOwners();
    const { partition } = must(old.core, 'a running node').explain(key);
    // The first and the last message of a long comparison.
    const hears = (message: Message) => old.feed({ type: 'message', from: heir.id, message });
    hears({ type: 'compare', id: 1, uptime: 0, roots: [[partition, '']], strict: false });
    setCopies(cluster, old, 1);
    cluster.until(() => cluster.onDisk(old, key).length === 0, 'the old owner to drop the key');
    cluster.world.network.slow(heir.id, old.id, 300);
    setCopies(cluster, old, 2);
    cluster.until(() => cluster.view(old).ring.n === 2, 'the partition to come back');
    hears({ type: 'synced', partitions: [partition] });
    expect(cluster.read(old, key)).toEqual(['apple']);
  });
});
