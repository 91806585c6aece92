/** Full disks: other nodes keep what these refuse, and all reads show it. */
import { expect, test } from 'vitest';
import type { Host } from '../world/host.ts';
import { Cluster, must, valuesOf } from './cluster.ts';

/** The answers to gets during a minute, each with its quorum. */
function gets(cluster: Cluster, hosts: readonly Host[]): string[] {
  return Array.from({ length: 6 }).flatMap(() => {
    cluster.wait(10_000);
    return hosts.map((host) => {
      const { siblings, quorum } = cluster.get(host, 'cart');
      return `${valuesOf(siblings)} ${quorum}`;
    });
  });
}

test('[STO-2] [GET-1] owners whose disks have refused a delete do not count for R', () => {
  const cluster = new Cluster(6);
  const { first, second, third, outsider } = cluster.roles('cart');
  cluster.put(first, 'cart', 'apple', { w: 3 });
  cluster.settle();
  for (const host of [first, second]) host.disk.full = true;
  expect(cluster.put(third, 'cart', undefined, cluster.get(third, 'cart')).quorum).toBe('met');
  // The two owners that refused the delete answer first.
  cluster.world.network.slow(third.id, outsider.id, 100);
  expect(gets(cluster, [outsider])).not.toContain('apple met');
  for (const host of [first, second]) host.disk.full = false;
  cluster.settle();
  expect(gets(cluster, [outsider]).at(-1)).toBe(' met');
});

test.each([
  ['a value', 'pear'],
  ['a delete', undefined],
])('[STO-2] [GET-1] nor do all owners while only fallback nodes have taken %s', (_, value) => {
  const cluster = new Cluster(6);
  const owners = cluster.owners('cart') as [Host, ...Host[]];
  const asker = cluster.others('cart').at(-1) as Host;
  cluster.put(owners[0], 'cart', 'apple', { w: 3 });
  cluster.settle();
  for (const owner of owners) owner.disk.full = true;
  expect(cluster.put(asker, 'cart', value, cluster.get(asker, 'cart')).quorum).toBe('met');
  expect(gets(cluster, [asker, owners[0]])).not.toContain('apple met');
  for (const owner of owners) owner.disk.full = false;
  cluster.settle();
  expect(cluster.read(asker, 'cart', 3)).toEqual(value ? [value] : []);
});

test('[STO-2] [XFER-1] an old owner keeps its copy while the disk of the new owner refuses it', () => {
  const cluster = new Cluster(2, { replication: { n: 1, r: 1, w: 1 } });
  const [owner, heir] = [must(cluster.owners('cart')[0], 'an owner'), must(cluster.others('cart')[0], 'another node')];
  cluster.put(owner, 'cart', 'apple');
  heir.disk.full = true;
  cluster.ask(owner, { kind: 'leave' });
  cluster.wait(20_000);
  expect(cluster.onDisk(owner, 'cart')).toHaveLength(1);
  heir.disk.full = false;
  cluster.until(() => cluster.onDisk(heir, 'cart').length === 1, 'the new owner to have the key', 120_000);
});

test('[STO-2] [GET-2] a get sends no repair to an owner whose disk has just refused it', () => {
  const cluster = new Cluster(5);
  const { first, third, outsider } = cluster.roles('cart');
  cluster.put(first, 'cart', 'apple', { w: 3 });
  cluster.settle();
  third.disk.full = true;
  cluster.put(first, 'cart', 'pear', cluster.get(first, 'cart'));
  cluster.wait(20_000);
  const since = cluster.world.now;
  for (let i = 0; i < 50; i++) cluster.get(outsider, 'cart');
  cluster.wait(1000);
  expect(cluster.sends('store', since).filter(({ message }) => message.reason === 'repair')).toEqual([]);
});

test.each([0, 3])('[STO-2] [AE-1] owner %i asks for no data while its disk is full, and has all soon after', (at) => {
  const cluster = new Cluster(5, { seed: 3 });
  const keys = Array.from({ length: 40 }, (_, key) => `key${key}`);
  const full = cluster.host(at);
  full.disk.full = true;
  for (const key of keys) cluster.put(cluster.host(1), key, 'apple');
  cluster.wait(300_000);
  expect(cluster.sends('want').filter(({ from }) => from === full.id)).toEqual([]);
  full.disk.full = false;
  const owned = keys.filter((key) => cluster.owners(key).includes(full));
  cluster.until(() => owned.every((key) => cluster.onDisk(full, key).length > 0), 'all keys', 11_000);
});

test('[PUT-4] if the disks of the owner and of the next node are full, a further node takes the write', () => {
  const cluster = new Cluster(4, { replication: { n: 1, r: 1, w: 1 } });
  const owner = must(cluster.owners('cart')[0], 'an owner');
  const [spare, other] = cluster.others('cart') as [Host, Host];
  cluster.put(owner, 'cart', 'pear');
  cluster.settle();
  for (const host of [owner, spare]) host.disk.full = true;
  for (const host of [owner, spare, other]) {
    const { acks, hinted } = cluster.put(host, 'cart', 'apple', cluster.get(host, 'cart'));
    expect(hinted).toEqual([{ for: owner.id, by: acks[0] }]);
  }
  for (const host of [owner, spare]) host.disk.full = false;
  cluster.settle();
  expect(new Set(cluster.read(owner, 'cart'))).toEqual(new Set(['apple']));
});

test('[PUT-13] [STO-2] a put of a node alone waits until its database is open again', () => {
  const cluster = new Cluster(1, { limits: { sliceKeys: 1 } });
  const [host] = cluster.hosts as [Host];
  for (let i = 0; i < 50; i++) cluster.put(host, `key${i}`, 'pear');
  host.loseDisk('closed');
  cluster.until(() => cluster.view(host).keys < 40, 'the storage to be opened again');
  const put = cluster.begin(host, 'cart', 'apple');
  expect(cluster.view(host).keys).toBeLessThan(50);
  expect(cluster.outcome(put)).toMatchObject({ ok: true, acks: [host.id] });
});

test.each(['is full for a while', 'is closed, and opened again'])(
  '[STO-2] [XFER-1] all hear what a node holds of others if the disk that was to keep the new ring %s',
  (how) => {
    const cluster = new Cluster(8);
    cluster.settle();
    const [former] = cluster.hosts as [Host];
    former.disk.full = true;
    cluster.join();
    cluster.until(() => cluster.agreed(), 'one ring');
    const told = new Set<Host>();
    cluster.world.observe({
      stepped: (host, input) => {
        if (input.type === 'message' && input.from === former.id && input.message.type === 'status') told.add(host);
      },
    });
    former.disk.full = false;
    if (how !== 'is full for a while') former.loseDisk('closed');
    cluster.wait(1500);
    expect(told.size).toBe(8);
  },
);

test('[XFER-1] leave() does not wait for an owner whose disk is full if W others have all', () => {
  const cluster = new Cluster(5);
  const keys = Array.from({ length: 60 }, (_, i) => `key${i}`);
  for (const key of keys) cluster.put(cluster.host(0), key, key, { w: 3 });
  cluster.settle();
  cluster.host(2).disk.full = true;
  const left = cluster.ask(cluster.host(1), { kind: 'leave' });
  cluster.wait(600_000);
  expect(left.replies).toEqual([{ kind: 'done' }]);
});

test.each([2, 5])('[XFER-1] leave() ends even if the node’s own disk refuses deletes (%i nodes)', (nodes) => {
  const cluster = new Cluster(nodes);
  const keys = Array.from({ length: 30 }, (_, i) => `key${i}`);
  for (const key of keys) cluster.put(cluster.host(0), key, key, { w: 3 });
  cluster.settle();
  const leaver = cluster.host(1);
  leaver.disk.full = true;
  const left = cluster.ask(leaver, { kind: 'leave' });
  cluster.until(() => left.replies.length > 0, 'the leave');
  cluster.world.destroy(leaver, 'handed-over');
  cluster.settle();
  for (const key of keys) expect(cluster.read(cluster.host(0), key)).toEqual([key]);
});

test.each([
  ['the only node', 1],
  ['the only owner', 3],
])('[STO-12] [GET-6] %s trusts its misses again a minute after its disk has refused a new key', (_, nodes) => {
  const cluster = new Cluster(nodes, { replication: { n: 1, r: 1, w: 1 }, partitions: 1 });
  const owner = must(cluster.owners('cart')[0], 'an owner');
  for (const host of cluster.hosts) host.disk.full = true;
  expect(cluster.outcome(cluster.begin(owner, 'cart', 'apple')).ok).toBe(false);
  for (const host of cluster.hosts) host.disk.full = false;
  expect(cluster.get(owner, 'other').quorum).toBe('under');
  cluster.wait(61_000);
  for (const key of ['cart', 'other']) expect(cluster.get(owner, key).quorum).toBe('met');
});
