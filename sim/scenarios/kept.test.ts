import { expect, test, vi } from 'vitest';
import { keptZone } from '../../src/core/dynamo/ring/kept.ts';
import type { Host } from '../world/host.ts';
import { Cluster, must, type Setup, valuesOf } from './cluster.ts';
import { SmallCrowd } from './crowd.fixture.ts';

vi.setConfig({ testTimeout: 120_000 });

const keys = Array.from({ length: 40 }, (_, at) => `key${at}`);

/** `cluster.until` checks after each event. With many nodes, their views then cost more than the simulation. */
function poll(cluster: Cluster, done: () => boolean, what: string): void {
  for (let waitedMs = 0; !done(); waitedMs += 100) {
    if (waitedMs >= 60_000) throw new Error(`waited in vain for ${what}`);
    cluster.wait(100);
  }
}

function addKeptNode(cluster: Cluster): Host {
  const kept = cluster.world.addKeptNode(keptZone('server'));
  cluster.world.start(kept);
  const isKnown = (host: Host): boolean => cluster.status(host, kept) === 'up';
  poll(cluster, () => kept.joined && cluster.world.live().every(isKnown), 'all nodes to know the kept node');
  return kept;
}

function untilKept(cluster: Cluster, kept: Host, wanted: readonly string[]): void {
  poll(cluster, () => wanted.every((key) => cluster.onDisk(kept, key).length > 0), 'the kept node to have the keys');
}

/** A room in which the kept node is an owner of `key` only because it is kept. */
function roomOf(tabs: number, setup: Setup = {}) {
  const cluster = new Cluster(tabs, setup);
  const kept = addKeptNode(cluster);
  cluster.wait(3000);
  const key = cluster.keyOwnedBy((owners) => owners.length === 4);
  const owners = cluster.owners(key).filter((owner) => owner !== kept);
  return { cluster, kept, key, owners, other: must(cluster.others(key).at(-1), 'a node that is no owner') };
}

/** Closes all nodes, and starts the kept one again with a tab that has nothing. */
function freshTabAfterAllHaveGone(cluster: Cluster, kept: Host): Host {
  for (const host of cluster.world.live()) cluster.world.stop(host, 'crash');
  cluster.world.start(kept);
  cluster.until(() => kept.joined, 'the kept node to open');
  const fresh = cluster.world.addHost();
  cluster.world.start(fresh);
  cluster.until(() => fresh.joined && cluster.status(fresh, kept) === 'up', 'the fresh tab to meet the kept node');
  return fresh;
}

function coverageAt(cluster: Cluster, host: Host): number {
  const reply = cluster.answer(host, { kind: 'keys', prefix: '', after: '' });
  return reply.kind === 'keys' ? reply.coverage : Number.NaN;
}

test.each([1, 3])('[KEEP-1] [KEEP-3] with 16 members and N = %i, a fresh tab finds the room in the kept node', (n) => {
  const quorum = Math.min(n, 2);
  const cluster = new Cluster(0, { join: 'auto', times: { probation: 0 }, replication: { n, r: quorum, w: quorum } });
  const writer = cluster.join();
  for (let i = 1; i < 12; i++) cluster.world.start(cluster.world.addHost());
  poll(cluster, () => cluster.hosts.every(({ joined }) => joined) && cluster.agreed(), '12 members');
  for (const key of keys.slice(0, 20)) cluster.put(writer, key, key);
  const kept = addKeptNode(cluster);
  // The ring changes while the kept node fills.
  for (let i = 0; i < 4; i++) cluster.world.start(cluster.world.addKeptNode());
  poll(cluster, () => cluster.hosts.every(({ isMember }) => isMember) && cluster.agreed(), '17 members');
  for (const key of keys.slice(20)) expect(cluster.put(writer, key, key).kept).toBe(true);
  untilKept(cluster, kept, keys);
  cluster.wait(3000);
  cluster.put(writer, 'key0', undefined, cluster.get(writer, 'key0'));

  const fresh = freshTabAfterAllHaveGone(cluster, kept);
  for (const key of [...keys, 'never written']) {
    const { siblings, quorum } = cluster.get(fresh, key);
    const isThere = key !== 'key0' && key !== 'never written';
    expect([valuesOf(siblings), quorum], key).toEqual([isThere ? [key] : [], 'met']);
  }
  expect(coverageAt(cluster, fresh)).toBe(1);
  for (const key of ['key1', 'never written']) {
    const { replies } = cluster.ask(fresh, { kind: 'watch', key });
    const isMet = () => replies.some((reply) => reply.kind === 'watch' && reply.outcome.quorum === 'met');
    cluster.until(isMet, `a watch of ${key} to meet its quorum`, 500);
  }
  const watch = cluster.ask(fresh, { kind: 'watch-prefix', prefix: 'key', known: [] });
  const results = () => watch.replies.filter((reply) => reply.kind === 'prefix');
  cluster.until(() => results().at(-1)?.status === 'live', 'a watch of the prefix to be live', 1500);
  const shown = results().flatMap(({ changes }) => changes.flatMap(([, { live }]) => valuesOf(live)));
  expect(shown.sort()).toEqual(keys.slice(1).sort());
  expect(cluster.view(fresh).members.filter(({ status }) => status === 'out')).toEqual([]);
});

test('[KEEP-1] a kept node joins a full crowd, and has the writes of its visitors', () => {
  const crowd = new SmallCrowd(6);
  const kept = addKeptNode(crowd);
  crowd.wait(10_000);
  for (const key of keys) expect(crowd.put(crowd.visitor, key, key).acks).toContain(kept.id);
  expect(kept.isMember).toBe(true);
});

test('[KEEP-1] a hint for an absent owner reaches the kept node, which the writer could not reach', () => {
  const { cluster, kept, key, owners } = roomOf(7, { times: { outAfter: 0 } });
  const fallback = must(cluster.others(key)[0], 'a fallback node');
  for (const host of [kept, ...owners]) cluster.crash(host);
  cluster.put(fallback, key, 'apple');
  // A put that is still open would itself send the write to the kept node.
  cluster.wait(10_000);
  // This fallback node alone stays, and its hint is for a tab.
  expect(fallback.disk.entry(key)?.hintFor).not.toContain(kept.id);
  for (const host of cluster.world.live()) if (host !== fallback) cluster.world.stop(host, 'crash');
  cluster.restart(kept);
  untilKept(cluster, kept, [key]);
  cluster.wait(3000);
  const since = cluster.world.now;
  cluster.wait(10_000);
  expect([cluster.role(fallback, key), cluster.sends('store', since)]).toEqual(['hint', []]);
});

test('[KEEP-1] a kept node compares with every tab by itself', () => {
  const { cluster, kept } = roomOf(5);
  const since = cluster.world.now;
  cluster.wait(11_000);
  const asked = cluster.sends('compare', since).flatMap(({ from, to }) => (from === kept.id ? [to] : []));
  expect(new Set(asked)).toEqual(new Set(cluster.except(kept).map(({ id }) => id)));
});

test('[KEEP-2] a put waits for a slow kept node, so that the last tabs may close at once', () => {
  const { cluster, kept, key, other } = roomOf(5);
  kept.disk.latency = 100;
  expect(cluster.put(other, key, 'apple')).toMatchObject({ kept: true, quorum: 'met' });
  expect(cluster.read(freshTabAfterAllHaveGone(cluster, kept), key)).toEqual(['apple']);
});

test('[KEEP-2] a put goes on without a kept node that does not answer, and its receipt says so', () => {
  const { cluster, kept, key, other } = roomOf(5);
  cluster.freeze(kept);
  const outcome = cluster.put(other, key, 'apple');
  expect([outcome.quorum, outcome.kept]).toEqual(['met', undefined]);
});

test('[KEEP-2] a kept node does not take the place of one of the W owners', () => {
  const { cluster, key, owners, other } = roomOf(5);
  for (const owner of owners.slice(1)) owner.disk.latency = 100;
  const { acks } = cluster.put(other, key, 'apple');
  expect(owners.filter(({ id }) => acks.includes(id)).length).toBeGreaterThanOrEqual(2);
});

test('[KEEP-2] a receipt names the kept node as a fallback node if W is met only with it', () => {
  const { cluster, kept, key, owners, other } = roomOf(5);
  expect(cluster.put(other, key, 'apple').hinted).toEqual([]);
  const late = owners.slice(1);
  for (const owner of late) cluster.freeze(owner);
  const { quorum, hinted } = cluster.put(other, key, 'pear');
  expect([quorum, hinted]).toEqual(['met', [{ for: late[0]?.id, by: kept.id }]]);
});

/** Two of three owners have replaced 'apple' by 'pear'. The third owner and the kept node still have 'apple'. */
function roomWithStaleKeptNode() {
  const room = roomOf(5);
  const { cluster, kept, key, owners, other } = room;
  const { context } = cluster.put(other, key, 'apple');
  cluster.wait(1000);
  const stale = must(owners[0], 'an owner');
  const fresh = owners.slice(1);
  // For the failure detector, these links stay whole for a while.
  cluster.cut([...fresh, other], [stale, kept], 'filter');
  expect(cluster.put(other, key, 'pear', { context })).toMatchObject({ quorum: 'met', hinted: [] });
  cluster.heal();
  expect(cluster.onDisk(kept, key)).toEqual(cluster.onDisk(stale, key));
  expect(cluster.onDisk(kept, key)).not.toEqual(cluster.onDisk(must(fresh[0], 'an owner'), key));
  return { ...room, fresh };
}

test('[KEEP-3] a get waits for R owners while they are within reach, and so sees a put that the kept node missed', () => {
  const { cluster, kept, key, fresh } = roomWithStaleKeptNode();
  cluster.cut(cluster.except(...fresh), fresh, 'wall');
  // A first get finds the fresh owners late, so the next one asks the stale nodes first.
  cluster.beginGet(kept, key);
  cluster.wait(900);
  const { replies } = cluster.beginGet(kept, key);
  cluster.wait(100);
  cluster.heal();
  cluster.until(() => replies.length > 0, 'the answer to the get');
  expect(replies.map((reply) => reply.kind === 'get' && valuesOf(reply.outcome.siblings))).toEqual([['pear']]);
});

test('[KEEP-3] a watch says met only when R owners have answered, while they are within reach', () => {
  const { cluster, kept, key, fresh } = roomWithStaleKeptNode();
  // The stale nodes answer first.
  cluster.cut([kept], fresh, 'wall');
  const { replies } = cluster.ask(kept, { kind: 'watch', key });
  cluster.wait(100);
  cluster.heal();
  const firstMet = () =>
    replies.flatMap((reply) => (reply.kind === 'watch' && reply.outcome.quorum === 'met' ? [reply.outcome] : []))[0];
  cluster.until(() => firstMet() !== undefined, 'the watch to meet its quorum');
  expect(valuesOf(firstMet()?.siblings ?? [])).toEqual(['pear']);
});

test('[KEEP-3] a get is met by the kept node when all owners stay silent', () => {
  const { cluster, key, owners, other } = roomOf(5, { times: { requestTimeout: 1000 } });
  cluster.put(other, key, 'apple');
  cluster.cut([other], owners, 'filter');
  const { siblings, quorum } = cluster.get(other, key);
  expect([valuesOf(siblings), quorum]).toEqual([['apple'], 'met']);
});

test('[KEEP-3] a kept node does not meet an R that the client has named', () => {
  const { cluster, kept, key, other } = roomOf(5, { join: 'auto', times: { probation: 0 } });
  cluster.put(other, key, 'apple');
  const fresh = freshTabAfterAllHaveGone(cluster, kept);
  expect([1, 3].map((r) => cluster.get(fresh, key, r).quorum)).toEqual(['met', 'under']);
});

test('[KEEP-3] a kept node that is out again and again keeps its data, and learns the deletes of that time', () => {
  const { cluster, kept, other } = roomOf(5, { times: { outAfter: 3000 } });
  for (const key of keys) cluster.put(other, key, key);
  for (const key of keys.slice(0, 3)) {
    cluster.world.stop(kept, 'crash');
    cluster.until(() => cluster.status(other, kept) === 'out', 'the kept node to be out');
    cluster.put(other, key, undefined, cluster.get(other, key));
    const since = cluster.committed.length;
    cluster.restart(kept);
    expect(kept.isMember).toBe(true);
    cluster.until(() => cluster.onDisk(kept, key).length === 0, 'the delete to arrive');
    const writes = cluster.committed.slice(since).flatMap(({ node, batch }) => (node === kept.id ? batch.writes : []));
    expect(writes.filter((write) => write.kind === 'key' && write.entry === undefined)).toEqual([]);
  }
  const fresh = freshTabAfterAllHaveGone(cluster, kept);
  expect(keys.flatMap((key) => cluster.read(fresh, key))).toEqual(keys.slice(3));
  expect(coverageAt(cluster, fresh)).toBe(1);
});
