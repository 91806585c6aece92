/**
 * Nearly all tabs are gone, or come and go together. The nodes that are left have all data, and none of them waits for
 * ever.
 */
import { describe, expect, test } from 'vitest';
import type { Host } from '../world/host.ts';
import { Cluster, must } from './cluster.ts';

const many = Array.from({ length: 60 }, (_, i) => `key${i}`);
const partitionOf = (host: Host, key: string) => must(host.core, 'a core').explain(key).partition;
const beside = (host: Host, key: string) =>
  must(
    Array.from({ length: 1000 }, (_, i) => `other${i}`).find((k) => partitionOf(host, k) === partitionOf(host, key)),
    'another key of that partition',
  );

test.each(['visit', 'auto', 'now'] as const)(
  '[XFER-1] a linked tab takes over from the last member that leaves, if closed tabs have no heirs (join: %s)',
  (join) => {
    const cluster = new Cluster(1, { join, times: { heirAfter: 0 } });
    const first = cluster.host(0);
    cluster.put(first, 'key', 'value');
    const second = cluster.world.addHost();
    cluster.world.start(second);
    cluster.until(() => cluster.world.network.whole(first.id, second.id), 'the link');
    if (join === 'visit') cluster.wait(3000);
    expect(cluster.answer(first, { kind: 'leave' })).toEqual({ kind: 'done' });
    cluster.world.stop(first, 'close');
    cluster.wait(10_000);
    expect(cluster.read(second, 'key')).toEqual(['value']);
  },
);

test.each([3, 6])(
  '[ID-2] [MEM-6] an heir hands over all but one of %i tabs that were closed at once, each within five minutes',
  (nodes) => {
    const cluster = new Cluster(nodes, { join: 'auto' });
    cluster.wait(700_000);
    const [stays, ...closed] = cluster.hosts as [Host, ...Host[]];
    for (const key of many) cluster.put(stays, key, key, { w: 3 });
    cluster.settle();
    for (const host of closed) cluster.world.stop(host, 'close');
    cluster.wait(30_000);
    for (const host of closed) {
      cluster.world.retire(host);
      cluster.until(() => host.state === 'gone', 'the heir to be done', 300_000);
    }
    expect(many.filter((key) => cluster.read(stays, key).length === 0)).toEqual([]);
  },
);

test.each([3, 5])(
  '[ID-2] one of %i tabs that were all closed opens, and has what the others left within a minute',
  (nodes) => {
    const cluster = new Cluster(nodes, { join: 'auto' });
    cluster.wait(700_000);
    const [opens, ...closed] = cluster.hosts as [Host, ...Host[]];
    for (const key of many) cluster.put(opens, key, key, { w: 3 });
    cluster.settle();
    for (const host of cluster.hosts) cluster.world.stop(host, 'close');
    cluster.restart(opens);
    cluster.wait(30_000);
    for (const host of closed) {
      cluster.world.retire(host);
      cluster.wait(2000);
    }
    cluster.until(() => closed.every(({ state }) => state === 'gone'), 'the heir to be done', 20_000);
    expect(many.filter((key) => cluster.get(opens, key).quorum === 'under')).toEqual([]);
    expect(many.filter((key) => cluster.read(opens, key).length === 0)).toEqual([]);
  },
);

test('[MEM-7] a visitor that holds nothing leaves, though the only member is away', () => {
  const cluster = new Cluster(0, { join: 'visit' });
  const [member, visitor] = [cluster.join(), cluster.join()];
  cluster.world.stop(member, 'close');
  cluster.wait(5000);
  const left = cluster.ask(visitor, { kind: 'leave' });
  cluster.wait(3_600_000);
  expect(left.replies).toEqual([{ kind: 'done' }]);
});

describe('while an old owner keeps its copy for an owner that is away, the other owners', () => {
  function waiting(n: number) {
    const replication = { n, r: n - 1, w: n - 1 };
    const cluster = new Cluster(5, { replication, partitions: n === 2 ? 64 : 16, times: { outAfter: 0 } });
    for (const key of many) cluster.put(cluster.host(0), key, key, { w: n });
    cluster.settle();
    const away = cluster.host(4);
    cluster.crash(away);
    cluster.join();
    cluster.wait(20_000);
    const isOld = (key: string) => cluster.hosts.some((host) => cluster.role(host, key) === 'extra');
    const key = must(
      many.find((each) => isOld(each) && cluster.owners(each).includes(away)),
      'a key that waits',
    );
    return { cluster, key, owners: cluster.owners(key).filter((host) => host !== away) as [Host] };
  }

  test('[XFER-1] [GET-1] count misses again after their database was closed for a moment', () => {
    const { cluster, key, owners } = waiting(3);
    const nothing = beside(owners[0], key);
    expect(cluster.get(owners[0], nothing).quorum).toBe('met');
    for (const owner of owners) owner.loseDisk('closed');
    cluster.wait(600_000);
    expect(cluster.get(owners[0], nothing).quorum).toBe('met');
  });

  test('[XFER-1] have their copy again after their database was cleared', () => {
    const { cluster, key, owners } = waiting(2);
    expect(cluster.onDisk(owners[0], key)).toHaveLength(1);
    cluster.wipe(owners[0]);
    cluster.wait(600_000);
    expect(cluster.onDisk(owners[0], key)).toHaveLength(1);
  });
});
