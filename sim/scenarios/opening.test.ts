/** A node reads its disk in parts, and answers requests meanwhile ([STO-7]). */
import { expect, test } from 'vitest';
import type { Host } from '../world/host.ts';
import { Cluster, type Setup, valuesOf } from './cluster.ts';

const names = Array.from({ length: 30 }, (_, i) => `key${i + 10}`);
const last = 'key39';

/** All nodes hold all keys. The first node has just started again, and knows two of them. */
function opening(nodes: number, setup: Setup = {}, latency = 50): { cluster: Cluster; host: Host } {
  const cluster = new Cluster(nodes, { keysAtOnce: 2, ...setup });
  const host = cluster.host(0);
  for (const key of names) cluster.put(host, key, 'old');
  cluster.wait(5000);
  cluster.world.stop(host, 'close');
  host.disk.latency = latency;
  cluster.world.start(host);
  cluster.until(() => host.joined, 'the node to be back');
  expect(cluster.view(host).keys).toBeLessThan(names.length);
  return { cluster, host };
}

const allRead = (cluster: Cluster, host: Host): void =>
  cluster.until(() => cluster.view(host).keys >= names.length, 'all to be read');

test('[STO-7] a node alone answers gets of keys that it has not read yet', () => {
  const { cluster, host } = opening(1, {}, 2);
  Object.assign(host.disk, { latency: 50, isSteady: true });
  const since = cluster.world.now;
  expect(cluster.read(host, last)).toEqual(['old']);
  expect(cluster.get(host, 'none')).toMatchObject({ quorum: 'met', siblings: [] });
  expect(cluster.world.now - since).toBeLessThan(300);
  expect(cluster.view(host).keys).toBeLessThan(names.length);
  allRead(cluster, host);
});

test('[STO-7] a put before all is read stands beside the stored version, or replaces what its writer has read', () => {
  const { cluster, host } = opening(1, { keysAtOnce: 1 });
  cluster.put(host, last, 'beside it');
  cluster.put(host, 'key38', 'new', cluster.get(host, 'key38'));
  cluster.put(host, 'key37', undefined, cluster.get(host, 'key37'));
  cluster.put(host, 'key395', 'another');
  expect(cluster.view(host).keys).toBeLessThan(names.length);
  allRead(cluster, host);
  cluster.wait(1000);
  const read = [last, 'key38', 'key37', 'key395'].map((key) => cluster.read(host, key).sort());
  expect(read).toEqual([['beside it', 'old'], ['new'], [], ['another']]);
});

test('[STO-7] a node joins before it has taken in all parts', () => {
  const { cluster, host } = opening(1, { keysAtOnce: 10, limits: { sliceKeys: 1 } }, 1);
  expect(cluster.view(host).keys).toBeLessThan(names.length);
  allRead(cluster, host);
});

test('[STO-7] [GET-1] a former owner finds keys that it alone has before it has read them', () => {
  const { cluster, host } = opening(1, { keysAtOnce: 1, replication: { n: 1, r: 1, w: 1 } }, 500);
  const others = [cluster.world.addHost(), cluster.world.addHost()];
  for (const other of others) cluster.world.start(other);
  cluster.until(() => others.every(({ joined }) => joined) && cluster.agreed(), 'the others');
  const foreign = names.filter((key) => !cluster.owners(key).includes(host) && cluster.dots(host, key).length === 0);
  expect(foreign.length).toBeGreaterThan(10);
  const gets = foreign.map((key) => cluster.beginGet(host, key));
  cluster.until(() => gets.every(({ replies }) => replies.length > 0), 'the answers');
  for (const { replies } of gets) expect(replies).toMatchObject([{ outcome: { siblings: [{}] } }]);
});

test('[STO-7] a node takes puts and answers gets of other nodes before all is read', () => {
  const { cluster, host } = opening(2, { replication: { n: 2, r: 2, w: 2 } });
  const other = cluster.host(1);
  cluster.until(() => cluster.agreed(), 'the link');
  const { acks, quorum } = cluster.put(other, last, 'new', cluster.get(other, last));
  expect([acks.length, quorum]).toEqual([2, 'met']);
  expect(cluster.view(host).keys).toBeLessThan(names.length);
  allRead(cluster, host);
  cluster.settle();
  expect(cluster.read(host, last)).toEqual(['new']);
});

test('[STO-7] [REQ-1] a get goes on when the database is closed and opened again', () => {
  const { cluster, host } = opening(1);
  host.disk.latency = 400;
  const get = cluster.beginGet(host, last);
  cluster.wait(1);
  host.loseDisk('closed');
  cluster.until(() => get.replies.length > 0, 'the answer');
  expect(get.replies).toMatchObject([{ outcome: { quorum: 'met', siblings: [{}] } }]);
});

/** The node with the smaller id begins a comparison. */
const inOrder = ({ hosts }: Cluster) => [...hosts].sort((x, y) => (x.id < y.id ? -1 : 1)) as [Host, Host];

const keys = (count: number) => Array.from({ length: count }, (_, i) => `key${i + 100}`);

test('[STO-7] [XFER-1] other nodes find the keys of a node that leaves while it still reads its disk', () => {
  const cluster = new Cluster(4, { keysAtOnce: 2, replication: { n: 2, r: 1, w: 1 } });
  const [host, other] = [cluster.host(0), cluster.host(1)];
  const own = keys(200).filter((key) => cluster.owners(key).includes(host));
  cluster.isolate(host);
  cluster.wait(4000);
  for (const key of own) cluster.put(host, key, 'old');
  cluster.wait(2000);
  cluster.world.stop(host, 'close');
  cluster.heal();
  host.disk.latency = 60;
  cluster.world.start(host);
  cluster.until(() => host.joined && cluster.agreed(), 'it to be back');
  const left = cluster.ask(host, { kind: 'leave' });
  cluster.until(() => cluster.view(other).ring.owners.every((owner) => owner !== host.id), 'the word of it');
  const [read, updated] = [own.slice(-20, -10), own.slice(-10)];
  expect(read.map((key) => cluster.read(other, key).join())).toEqual(read.map(() => 'old'));
  for (const key of updated) cluster.put(other, key, 'new', cluster.get(other, key));
  expect(left.replies).toEqual([]);
  cluster.until(() => left.replies.length > 0, 'it to have left');
  expect(updated.map((key) => cluster.read(other, key, 2).join())).toEqual(updated.map(() => 'new'));
});

test('[STO-7] [AE-1] a comparison with a node that still reads its disk does not make misses count', () => {
  const cluster = new Cluster(2, { keysAtOnce: 1, replication: { n: 2, r: 1, w: 1 } });
  const [a, b] = inOrder(cluster);
  for (const key of keys(400)) cluster.put(b, key, 'old');
  cluster.settle();
  cluster.wait(12_000);
  const since = cluster.world.now;
  cluster.wipe(a);
  // The tab is slow, so the comparison takes a while.
  a.stepMs = 40;
  cluster.until(() => cluster.arrivals('compared', since).some(({ to }) => to === a.id), 'a comparison');
  b.disk.latency = 300;
  b.loseDisk('closed');
  cluster.wait(10_000);
  a.stepMs = 0;
  cluster.wait(1);
  const lacking = keys(400).filter((key) => cluster.dots(a, key).length === 0);
  const found = lacking.slice(0, 50).map((key) => cluster.get(a, key));
  expect(found.filter(({ quorum, siblings }) => quorum === 'met' && siblings.length === 0)).toEqual([]);
});

test.each(['get', 'put'])(
  '[STO-7] [REQ-1] a %s under way goes on when the database is closed and opened again',
  (kind) => {
    const cluster = new Cluster(1, { keysAtOnce: 1, limits: { cacheBytes: 0 } });
    const host = cluster.host(0);
    for (const key of keys(60)) cluster.put(host, key, 'old');
    cluster.wait(5000);
    host.disk.latency = 200;
    const asked = kind === 'get' ? cluster.beginGet(host, 'key100') : cluster.begin(host, 'key100', 'new');
    cluster.wait(1);
    host.loseDisk('closed');
    cluster.until(() => asked.replies.length > 0, 'the answer');
    const [reply] = asked.replies;
    if (reply?.kind === 'get') expect(valuesOf(reply.outcome.siblings)).toEqual(['old']);
    else expect(reply).toMatchObject({ outcome: { ok: true } });
  },
);

test('[STO-7] [AE-1] a node gets what it missed soon after it has read all', () => {
  const cluster = new Cluster(2, { keysAtOnce: 10, replication: { n: 2, r: 1, w: 1 } });
  const [other, host] = inOrder(cluster);
  for (const key of keys(100)) cluster.put(host, key, 'old');
  cluster.settle();
  cluster.world.stop(host, 'close');
  cluster.wait(3000);
  for (const key of keys(30)) cluster.put(other, key, 'new', cluster.get(other, key));
  host.disk.latency = 100;
  cluster.world.start(host);
  cluster.until(() => cluster.view(host).keys >= 100, 'all to be read');
  cluster.thaw(host);
  const since = cluster.world.now;
  cluster.settle();
  expect(cluster.world.now - since).toBeLessThan(3000);
});

test('[STO-7] [MEM-4] a hidden tab says so while it still reads its disk', () => {
  const cluster = new Cluster(3, { keysAtOnce: 1 });
  const [host, other] = [cluster.host(0), cluster.host(1)];
  for (const key of keys(60)) cluster.put(host, key, 'old', { w: 3 });
  cluster.world.stop(host, 'close');
  host.disk.latency = 500;
  cluster.world.start(host);
  cluster.until(() => host.joined && cluster.agreed(), 'it to be back');
  host.feed({ type: 'hidden', hidden: true });
  cluster.wait(3000);
  expect(cluster.view(host).keys).toBeLessThan(60);
  expect(cluster.status(other, host)).toBe('hidden');
});

/** A single node whose database was closed under it, and is read again, some keys at a time. */
function alone(): { cluster: Cluster; host: Host } {
  const cluster = new Cluster(1, { limits: { sliceKeys: 1 } });
  const host = cluster.host(0);
  for (let i = 0; i < 100; i++) cluster.put(host, `key${i}`, 'value');
  cluster.put(host, 'last', 'value');
  host.loseDisk('closed');
  cluster.until(() => host.core?.state('last').live.length === 0, 'the storage to be opened again');
  return { cluster, host };
}

test('[GET-1] [STO-2] answers a get once it has read the key', () => {
  const { cluster, host } = alone();
  expect(cluster.get(host, 'last')).toMatchObject({ quorum: 'met', siblings: [{}] });
});

test('[DEL-1] [STO-2] deletes what it had stored before', () => {
  const { cluster, host } = alone();
  cluster.put(host, 'last', undefined, cluster.get(host, 'last'));
  cluster.wait(2000);
  expect(cluster.read(host, 'last')).toEqual([]);
});

test('[GET-1] [REQ-1] reads a value again that it was reading', () => {
  const cluster = new Cluster(1, { limits: { cacheBytes: 0 } });
  const host = cluster.host(0);
  for (const key of ['key', 'other']) cluster.put(host, key, 'value');
  cluster.wait(1000);
  host.disk.latency = 400;
  const get = cluster.beginGet(host, 'key');
  cluster.until(() => cluster.mark('read-from-disk') > 0, 'the read');
  host.loseDisk('closed');
  cluster.until(() => get.replies.length > 0, 'the answer');
  expect(get.replies).toMatchObject([{ outcome: { quorum: 'met', siblings: [{}] } }]);
});
